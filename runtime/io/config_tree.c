#include "runtime/io/config_tree.h"
#include "runtime/base/fs.h"
#include "runtime/base/map.h"
#include "runtime/io/typed_file.h"
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <strings.h>
#include <sys/stat.h>
#include <yaml.h>

typedef struct {
    arena_t *arena;
    const char *file, *text;
    yaml_parser_t yaml;
    why_t *why;
    map_t *anchors; // name -> node_t; NULL: they are refused
} reader_t;

err_t config_error(why_t *why, err_t e, const char *file, size_t line, const char *fmt, ...) {
    why_t inner;
    va_list args;
    va_start(args, fmt);
    vsnprintf(inner.text, sizeof inner.text, fmt, args);
    va_end(args);
    if (!line) return why_set(why, e, "%s: %s", file, inner.text);
    return why_set(why, e, "%s:%zu: %s", file, line, inner.text);
}

static size_t line_of(const yaml_mark_t *mark) { return mark->line + 1; }

// Returns the mistake in a line that libyaml would describe only by its effect, or NULL.
static const char *likely_cause(const char *line) {
    if (line[strspn(line, " ")] == '\t')
        return "a tab stands in the indentation, where YAML takes spaces only";
    return has_prefix(line, "```") ? "the line is a Markdown fence, not YAML" : NULL;
}

static err_t syntax_error(reader_t *r) {
    const char *problem = r->yaml.problem ? r->yaml.problem : "not YAML";
    const char *context = r->yaml.context, *at = r->text;
    bool has_offset = r->yaml.error == YAML_READER_ERROR; // it has no mark
    size_t line = 1;
    for (const char *end; (end = strchr(at, '\n')); at = end + 1, line++)
        if (has_offset ? (size_t)(end - r->text) >= r->yaml.problem_offset
                       : line == line_of(&r->yaml.problem_mark))
            break;
    const char *cause = likely_cause(at);
    if (cause) return config_error(r->why, ERR_MALFORMED, r->file, line, "%s", cause);
    return config_error(r->why, ERR_MALFORMED, r->file, line, "%s%s%s", problem, context ? " " : "",
                        or_empty(context));
}

static err_t next_event(reader_t *r, yaml_event_t *event) {
    if (!yaml_parser_parse(&r->yaml, event)) return syntax_error(r);
    return ERR_OK;
}

static err_t read_node(reader_t *r, const yaml_event_t *event, int depth, node_t **ret);

static err_t read_list(reader_t *r, node_t *list, int depth) {
    for (;;) {
        CLEANUP(yaml_event_delete) yaml_event_t event = {0};
        err_t e = next_event(r, &event);
        if (e) return e;
        if (event.type == YAML_SEQUENCE_END_EVENT) return ERR_OK;
        node_t *element;
        e = read_node(r, &event, depth + 1, &element);
        if (e) return e;
        node_add(list, element);
    }
}

// The map's own keys win, then those of the first merged map.
static void merge_maps(reader_t *r, node_t *map) {
    const node_t *merged = r->anchors ? node_get(map, "<<") : NULL;
    if (!merged || config_is_scalar(merged)) return;
    node_remove(map, "<<");
    bool is_list = merged->type == NODE_LIST;
    for (const node_t *from = is_list ? merged->first : merged; from;
         from = is_list ? from->next : NULL)
        for (const node_t *n = from->type == NODE_MAP ? from->first : NULL; n; n = n->next) {
            node_t copy = *n;
            copy.next = NULL;
            if (!node_get(map, n->key)) node_add(map, arena_dup(r->arena, &copy, sizeof copy));
        }
}

static err_t read_map(reader_t *r, node_t *map, int depth) {
    for (;;) {
        CLEANUP(yaml_event_delete) yaml_event_t key = {0};
        err_t e = next_event(r, &key);
        if (e) return e;
        if (key.type == YAML_MAPPING_END_EVENT) {
            merge_maps(r, map);
            return ERR_OK;
        }
        size_t key_line = line_of(&key.start_mark);
        if (key.type != YAML_SCALAR_EVENT)
            return config_error(r->why, ERR_MALFORMED, r->file, key_line,
                                "a key must be a plain word");
        const char *name = (const char *)key.data.scalar.value;
        if (strlen(name) != key.data.scalar.length)
            return config_error(r->why, ERR_MALFORMED, r->file, key_line, "a key holds a NUL byte");
        const node_t *twin = node_get(map, name);
        if (twin)
            return config_error(r->why, ERR_MALFORMED, r->file, key_line,
                                "%s: given twice (first in line %u)", name, twin->key_line);
        CLEANUP(yaml_event_delete) yaml_event_t value = {0};
        e = next_event(r, &value);
        if (e) return e;
        node_t *member;
        e = read_node(r, &value, depth + 1, &member);
        if (e) return e;
        member->key = arena_strdup(r->arena, name);
        member->key_len = (uint32_t)strlen(name);
        member->key_line = (uint32_t)key_line;
        node_add(map, member);
    }
}

// A plain word that YAML takes for a number: 5, -1.5, 1e3.
static bool is_number_word(const char *text) {
    char *end;
    return (*text == '-' || *text == '.' || (*text >= '0' && *text <= '9')) &&
           (strtod(text, &end), end != text && !*end);
}

static node_type_t type_of_plain(const char *text) {
    if (!*text || streq(text, "~") || streq(text, "null")) return NODE_NULL;
    if (streq(text, "true") || streq(text, "false")) return NODE_BOOL;
    return is_number_word(text) ? NODE_NUMBER : NODE_STRING;
}

static err_t read_scalar(reader_t *r, const yaml_event_t *event, node_t *n) {
    const char *text = (const char *)event->data.scalar.value;
    if (strlen(text) != event->data.scalar.length)
        return config_error(r->why, ERR_MALFORMED, r->file, n->line, "a value holds a NUL byte");
    n->text = arena_strdup(r->arena, text);
    n->text_len = event->data.scalar.length;
    if (event->data.scalar.style == YAML_PLAIN_SCALAR_STYLE) n->type = (uint8_t)type_of_plain(text);
    n->is_true = n->type == NODE_BOOL && streq(text, "true");
    return ERR_OK;
}

static err_t read_alias(reader_t *r, const char *name, node_t *n) {
    const node_t *named = r->anchors ? map_get(r->anchors, name) : NULL;
    if (!named) // the name is not printed, since it may be a password
        return config_error(r->why, ERR_MALFORMED, r->file, n->line,
                            "%s; quote a value that begins with *",
                            r->anchors ? "an alias has no anchor" : "aliases are not allowed here");
    node_assign(n, named);
    return ERR_OK;
}

static err_t read_node(reader_t *r, const yaml_event_t *event, int depth, node_t **ret) {
    size_t line = line_of(&event->start_mark);
    if (depth > CONFIG_DEPTH_MAX)
        return config_error(r->why, ERR_TOO_LARGE, r->file, line, "nested deeper than %d levels",
                            CONFIG_DEPTH_MAX);
    node_t *n = node_new(r->arena, NODE_STRING);
    n->line = (uint32_t)line;
    *ret = n;
    const yaml_char_t *anchor = NULL, *tag = NULL;
    switch (event->type) {
    case YAML_SCALAR_EVENT: anchor = event->data.scalar.anchor, tag = event->data.scalar.tag; break;
    case YAML_SEQUENCE_START_EVENT:
        anchor = event->data.sequence_start.anchor, tag = event->data.sequence_start.tag;
        break;
    case YAML_MAPPING_START_EVENT:
        anchor = event->data.mapping_start.anchor, tag = event->data.mapping_start.tag;
        break;
    case YAML_ALIAS_EVENT: return read_alias(r, (const char *)event->data.alias.anchor, n);
    default: return config_error(r->why, ERR_MALFORMED, r->file, line, "a value is missing");
    }
    if (anchor && !r->anchors)
        return config_error(r->why, ERR_MALFORMED, r->file, line,
                            "&%s: anchors are not allowed here", (const char *)anchor);
    if (tag)
        return config_error(r->why, ERR_MALFORMED, r->file, line, "%s: tags are not allowed here",
                            (const char *)tag);
    if (event->type != YAML_SCALAR_EVENT)
        n->type = event->type == YAML_MAPPING_START_EVENT ? NODE_MAP : NODE_LIST;
    err_t err = n->type == NODE_MAP    ? read_map(r, n, depth)
                : n->type == NODE_LIST ? read_list(r, n, depth)
                                       : read_scalar(r, event, n);
    if (!err && anchor)
        map_put(r->anchors, (const char *)anchor, n); // now, so no node contains itself
    return err;
}

// stream start · (document start · node · document end)* · stream end
// Empty documents do not count: people put "---" above and below their text.
static err_t read_stream(reader_t *r, node_t **ret_root) {
    node_t *root = NULL, *document;
    size_t start_line = 1;
    for (;;) {
        CLEANUP(yaml_event_delete) yaml_event_t event = {0};
        err_t e = next_event(r, &event);
        if (e) return e;
        switch (event.type) {
        case YAML_STREAM_START_EVENT:
        case YAML_DOCUMENT_END_EVENT: break;
        case YAML_DOCUMENT_START_EVENT: start_line = line_of(&event.start_mark); break;
        case YAML_STREAM_END_EVENT:
            if (!root) {
                root = node_new(r->arena, NODE_MAP);
                root->line = 1;
            }
            *ret_root = root;
            return ERR_OK;
        default:
            e = read_node(r, &event, 1, &document);
            if (e) return e;
            if (document->type == NODE_NULL) break;
            if (root)
                return config_error(r->why, ERR_MALFORMED, r->file, start_line,
                                    "a second document; only one is allowed");
            root = document;
        }
    }
}

static err_t parse(arena_t *arena, const char *file, const char *text, size_t len, map_t *anchors,
                   node_t **ret_root, why_t *why) {
    assert(arena && file && ret_root);
    if (len > CONFIG_TEXT_MAX_BYTES)
        return why_set(why, ERR_TOO_LARGE, "%s: %zu bytes; at most %d are read", file, len,
                       CONFIG_TEXT_MAX_BYTES);
    const text_t typed = typed_text(arena, text, len);
    if (strlen(text_str(&typed)) < typed.len)
        return why_set(why, ERR_MALFORMED, "%s: " TYPED_FILE_HAS_NUL, file);
    reader_t r = {
        .arena = arena, .file = file, .text = text_str(&typed), .why = why, .anchors = anchors};
    if (!yaml_parser_initialize(&r.yaml)) abort(); // out of memory
    yaml_parser_set_input_string(&r.yaml, (const unsigned char *)r.text, typed.len);
    err_t e = read_stream(&r, ret_root);
    yaml_parser_delete(&r.yaml);
    return e;
}

err_t config_tree_parse(arena_t *arena, const char *file, const char *text, size_t len,
                        node_t **ret_root, why_t *why) {
    return parse(arena, file, text, len, NULL, ret_root, why);
}

err_t config_tree_parse_shared(arena_t *arena, const char *file, const char *text, size_t len,
                               node_t **ret_root, why_t *why) {
    CLEANUP(map_done) map_t anchors = {0};
    return parse(arena, file, text, len, &anchors, ret_root, why);
}

err_t config_tree_load_map(arena_t *arena, const char *path, node_t **ret_map, why_t *why) {
    CLEANUP(free_charp) char *text = NULL;
    size_t len = 0;
    node_t *root = NULL;
    err_t e = config_load_file(path, &text, &len, why);
    if (!e) e = config_tree_parse(arena, path, text, len, &root, why);
    if (e) return e;
    if (root->type != NODE_MAP)
        return config_error(why, ERR_INVALID, path, root->line,
                            "must be keys and values, but is %s", config_type_text(root));
    *ret_map = root;
    return ERR_OK;
}

err_t config_tree_check_kind(const node_t *root, const char *file, const char *kind, why_t *why) {
    const node_t *n = node_get(root, "kind");
    if (!n)
        return config_error(why, ERR_INVALID, file, root->line,
                            "kind: missing; this file needs \"kind: %s\"", kind);
    const char *found = "";
    err_t e = config_as_string(n, file, &found, why);
    if (e) return e;
    if (!streq(found, kind))
        return config_error(why, ERR_INVALID, file, n->line, "kind: must be %s, but is %.80s", kind,
                            found);
    return ERR_OK;
}

// ---- variables ---
static err_t expand_scalar(arena_t *arena, const char *file, node_t *n,
                           const char *(*value_of)(void *arg, const char *name), void *arg,
                           why_t *why) {
    text_t out = {.arena = arena};
    const char *at = n->text, *start;
    while ((start = strstr(at, "${"))) {
        const char *end = strchr(start, '}');
        if (!end)
            return config_error(why, ERR_INVALID, file, n->line, "%.80s: ${ without }", n->text);
        const char *name = arena_strndup(arena, start + 2, (size_t)(end - start) - 2);
        const char *value = value_of(arg, name);
        if (!value)
            return config_error(why, ERR_INVALID, file, n->line, "${%.80s}: no such variable",
                                name);
        text_addn(&out, at, (size_t)(start - at));
        text_add(&out, value);
        at = end + 1;
    }
    if (at == n->text) return ERR_OK;
    text_add(&out, at);
    n->text = text_str(&out);
    n->text_len = out.len;
    n->type = NODE_STRING;
    return ERR_OK;
}

err_t config_tree_expand(arena_t *arena, const char *file, node_t *root,
                         const char *(*value_of)(void *arg, const char *name), void *arg,
                         why_t *why) {
    if (config_is_scalar(root)) return expand_scalar(arena, file, root, value_of, arg, why);
    err_t e = ERR_OK;
    for (node_t *n = root->first; n && !e; n = n->next)
        e = config_tree_expand(arena, file, n, value_of, arg, why);
    return e;
}

// ---- scalars ------------------------------------------------------------------------------------
const char *config_type_text(const node_t *n) {
    static const char *const texts[] = {
        [NODE_NULL] = "empty",      [NODE_BOOL] = "a boolean", [NODE_NUMBER] = "a number",
        [NODE_STRING] = "a string", [NODE_LIST] = "a list",    [NODE_MAP] = "a map"};
    return texts[n->type];
}

static const char *label(const node_t *n) { return n->key ? n->key : "element"; }

static err_t wants(const node_t *n, const char *file, const char *what, why_t *why) {
    const char *shown = config_is_scalar(n) && n->type != NODE_NULL ? n->text : NULL;
    if (!shown)
        return config_error(why, ERR_INVALID, file, n->line, "%s: must be %s, but is %s", label(n),
                            what, config_type_text(n));
    return config_error(why, ERR_INVALID, file, n->line, "%s: must be %s, but \"%.80s\" is %s",
                        label(n), what, shown, config_type_text(n));
}

err_t config_as_string(const node_t *n, const char *file, const char **ret, why_t *why) {
    if (n->type == NODE_NULL) return wants(n, file, "a string (\"\" for an empty one)", why);
    if (!config_is_scalar(n)) return wants(n, file, "a string", why);
    *ret = n->text;
    return ERR_OK;
}

err_t config_as_bool(const node_t *n, const char *file, bool *ret, why_t *why) {
    static const char *const words[] = {"false", "true", "no", "yes", "off", "on"};
    for (size_t i = 0; config_is_scalar(n) && i < LENGTH_OF(words); i++) {
        if (strcasecmp(n->text, words[i]) != 0) continue;
        *ret = i % 2;
        return ERR_OK;
    }
    return wants(n, file, "true or false", why);
}

// A decimal number: `digits` divided by `scale`, a power of ten.
typedef struct {
    int64_t digits, scale;
} config_decimal_t;

static bool is_digit(char c) { return c >= '0' && c <= '9'; }

// Reads "15", "1.5" or "1_000" and moves *text behind it. False: no number, or past INT64_MAX.
static bool take_decimal(const char **text, config_decimal_t *ret) {
    const char *at = *text;
    bool has_point = false;
    *ret = (config_decimal_t){0, 1};
    for (; is_digit(*at) || (is_digit(at[!!*at]) && strchr(has_point ? "_" : "._", *at)); at++) {
        has_point |= *at == '.';
        if (!is_digit(*at)) continue;
        if (ckd_mul(&ret->digits, ret->digits, 10) ||
            ckd_add(&ret->digits, ret->digits, *at - '0') ||
            ckd_mul(&ret->scale, ret->scale, has_point ? 10 : 1))
            return false;
    }
    bool is_number = at != *text;
    *text = at;
    return is_number;
}

// "10.000" is refused: in many countries it means ten thousand.
err_t config_as_int(const node_t *n, const char *file, int64_t *ret, why_t *why) {
    const char *at = config_is_scalar(n) ? n->text : "";
    bool is_negative = *at == '-';
    config_decimal_t number;
    at += is_negative || *at == '+';
    if (!take_decimal(&at, &number) || *at || number.scale > 10 || number.digits % number.scale)
        return wants(n, file, "a whole number", why);
    *ret = number.digits / number.scale * (is_negative ? -1 : 1);
    return ERR_OK;
}

#define UNIT_LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"

// Reads a number and one of the suffixes, and moves *text behind both. A fraction is rounded up.
// False: not so, or past INT64_MAX.
typedef struct {
    const char *suffix;
    int64_t factor;
} unit_t;
static bool take_amount(const char **text, const unit_t *units, int64_t *ret) {
    const char *end = *text;
    config_decimal_t count;
    if (!take_decimal(&end, &count)) return false;
    end += strspn(end, " ");
    size_t suffix_len = strspn(end, UNIT_LETTERS);
    for (const unit_t *u = units; u->suffix; u++) {
        if (strlen(u->suffix) != suffix_len || strncmp(end, u->suffix, suffix_len) != 0) continue;
        *text = end + suffix_len + strspn(end + suffix_len, " ");
        if (ckd_mul(ret, count.digits, u->factor)) return false;
        *ret = *ret / count.scale + (*ret % count.scale != 0);
        return count.scale == 1 || u->factor > 1;
    }
    return false;
}

// Refuses an amount; `text` is the part that could not be read. For an unknown unit it gives the
// advice of the first row of `guesses` that the unit begins with, in any letter case.
static err_t wants_unit(const node_t *n, const char *file, const char *text, const unit_t *units,
                        const char *const (*guesses)[2], const char *what, why_t *why) {
    config_decimal_t count;
    if (!take_decimal(&text, &count)) return wants(n, file, what, why);
    text += strspn(text, " ");
    size_t len = strspn(text, UNIT_LETTERS);
    while (units->suffix &&
           (strlen(units->suffix) != len || strncmp(units->suffix, text, len) != 0))
        units++;
    if (!len || units->suffix) return wants(n, file, what, why);
    while (*(*guesses)[0] && strncasecmp(text, (*guesses)[0], strlen((*guesses)[0])) != 0)
        guesses++;
    return config_error(why, ERR_INVALID, file, n->line,
                        "%s: \"%.80s\" has the unknown unit %.*s; write %s", label(n), n->text,
                        (int)len, text, (*guesses)[1]);
}

err_t config_as_duration_ms(const node_t *n, const char *file, int64_t *ret, why_t *why) {
    static const unit_t units[] = {{"ms", 1},      {"s", 1000},     {"m", 60000}, {"min", 60000},
                                   {"h", 3600000}, {"d", 86400000}, {NULL, 0}};
    static const char *const guesses[][2] = {
        {"ms", "ms"}, {"mil", "ms"}, {"min", "m"}, {"m", "m for minutes, or d for days"},
        {"s", "s"},   {"h", "h"},    {"d", "d"},   {"", "ms, s, m, h or d"}};
    if (!config_is_scalar(n)) return wants(n, file, "a duration such as 500ms or 1m30s", why);
    const char *at = n->text;
    int64_t total = 0, part;
    if (streq(at, "0")) {
        *ret = 0;
        return ERR_OK;
    }
    do {
        const char *from = at;
        if (!take_amount(&at, units, &part) || ckd_add(&total, total, part))
            return wants_unit(n, file, from, units, guesses, "a duration such as 500ms or 1m30s",
                              why);
    } while (*at);
    *ret = total;
    return ERR_OK;
}

// "MB" and "GB" are refused: people use them for powers of 1000 and of 1024.
err_t config_as_bytes(const node_t *n, const char *file, int64_t *ret, why_t *why) {
    static const unit_t units[] = {
        {"", 1},         {"k", 1000},      {"M", 1000000},    {"G", 1000000000},
        {"Ki", 1 << 10}, {"KiB", 1 << 10}, {"Mi", 1 << 20},   {"MiB", 1 << 20},
        {"Gi", 1 << 30}, {"GiB", 1 << 30}, {"Ti", 1ll << 40}, {"TiB", 1ll << 40},
        {NULL, 0}};
    static const char *const guesses[][2] = {
        {"k", "Ki (1024) or k (1000)"},     {"m", "Mi (1024 Ki) or M (1000 k)"},
        {"g", "Gi (1024 Mi) or G (1000 M)"}, {"t", "Ti"},
        {"b", "bytes without a unit"},       {"", "Ki, Mi, Gi or Ti"}};
    if (!config_is_scalar(n)) return wants(n, file, "a size such as 64Mi or 1500000", why);
    const char *at = n->text;
    if (!take_amount(&at, units, ret) || *at)
        return wants_unit(n, file, n->text, units, guesses, "a size such as 64Mi or 1500000", why);
    return ERR_OK;
}

// ---- help for the one who mistyped --------------------------------------------------------------
enum { NEAREST_WORD_MAX = 64, NEAREST_DISTANCE_MAX = 3 };

// Levenshtein's distance, one row at a time; letter case does not count.
static size_t distance(const char *a, const char *b) {
    size_t row[NEAREST_WORD_MAX + 1], b_len = strlen(b);
    if (strlen(a) > NEAREST_WORD_MAX || b_len > NEAREST_WORD_MAX) return SIZE_MAX;
    for (size_t j = 0; j <= b_len; j++) row[j] = j;
    for (size_t i = 0; a[i]; i++) {
        size_t diagonal = row[0];
        row[0] = i + 1;
        for (size_t j = 0; j < b_len; j++) {
            size_t best = diagonal + ((a[i] | 32) != (b[j] | 32));
            diagonal = row[j + 1];
            if (diagonal + 1 < best) best = diagonal + 1;
            if (row[j] + 1 < best) best = row[j] + 1;
            row[j + 1] = best;
        }
    }
    return row[b_len];
}

const char *config_nearest(const char *wrong, const char *const *known, size_t known_len) {
    const char *best = NULL;
    size_t best_distance = NEAREST_DISTANCE_MAX + 1;
    for (size_t i = 0; i < known_len; i++) {
        size_t d = distance(wrong, known[i]);
        if (d < best_distance && d * 2 <= strlen(known[i])) best = known[i], best_distance = d;
    }
    return best;
}

err_t config_load_file(const char *path, char **ret_text, size_t *ret_len, why_t *why) {
    CLEANUP(close_fdp) int fd = fs_open(path, O_RDONLY | O_NONBLOCK, 0); // a FIFO: refused
    if (fd < 0) return why_errno(why, errno, "%s", path);
    struct stat st;
    if (fstat(fd, &st) < 0) return why_errno(why, errno, "%s", path);
    if (!S_ISREG(st.st_mode)) return why_set(why, ERR_INVALID, "%s: not a file", path);
    CLEANUP(text_done) text_t text = TEXT_HEAP;
    err_t e = fs_read_fd(fd, path, CONFIG_TEXT_MAX_BYTES, &text, why);
    if (e) return e;
    *ret_len = text.len;
    *ret_text = text_steal(&text);
    return ERR_OK;
}

bool config_file_is_absent(const char *path) { return fs_find(path) && errno != EIO; }
