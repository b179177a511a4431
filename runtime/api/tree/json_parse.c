// JSON text -> tree (RFC 8259). The text is copied into the arena once; strings are unescaped in
// that copy and end in a NUL where their closing quote stood, so a string costs no allocation.
#include "runtime/api/tree/node_outline.h"
#include "runtime/base/budget.h"
#include "runtime/base/nul.h"
#include "runtime/base/utf8.h"
#include "runtime/format/byte_vector.h"
#include "runtime/format/number.h"

typedef struct {
    arena_t *arena;
    const node_sink_t *sink; // NULL: whole values are wanted
    arena_t items;           // of one item at a time
    char *at, *end;          // end[0] is a NUL
    uint32_t line;
    size_t nodes, nodes_max;
    size_t string_len; // the length of the string that was read last
    int depth;
    bool is_outline;     // see node_parse_outline
    const node_t *known; // see node_parse_changed; the first field whose key may still follow
    why_t *why;
} parser_t;

static err_t refuse(const parser_t *p, err_t err, const char *what) {
    return why_set(p->why, err, "line %u: %s", p->line, what);
}

// `where` as Go says it: "looking for …", "after …".
[[gnu::cold, gnu::noinline]] static err_t unexpected(const parser_t *p, const char *where) {
    if (p->at >= p->end)
        return why_set(p->why, ERR_MALFORMED, "line %u: unexpected end of JSON input", p->line);
    char shown[8];
    size_t len;
    utf8_at(p->at, (size_t)(p->end - p->at), &len);
    snprintf(shown, sizeof shown, "%.*s", (int)len, p->at);
    return why_set(p->why, ERR_MALFORMED, "line %u: invalid character '%s' %s", p->line, shown,
                   where);
}

static inline void skip_space(parser_t *p) {
    if (*p->at > ' ') return;
    for (; p->at < p->end; p->at++) {
        if (*p->at == '\n')
            p->line++;
        else if (*p->at != ' ' && *p->at != '\t' && *p->at != '\r')
            return;
    }
}

// ---- strings ------------------------------------------------------------------------------------
// What stops
// the fast walk through a string: quote, backslash, control characters.
static const bool STOPS[256] = {['"'] = true, ['\\'] = true, [0 ... 0x1f] = true};

static inline char *find_stop(char *at, const char *end) {
    for (; end - at >= BYTE_VECTOR_LEN; at += BYTE_VECTOR_LEN) {
        byte_vector_t c = byte_vector_load(at);
        size_t first = byte_vector_first((c == '"') | (c == '\\') | ((c & ~0x1f) == 0));
        if (first < BYTE_VECTOR_LEN) return at + first;
    }
    while (!STOPS[(uint8_t)*at]) at++; // the NUL at the end stops it as well
    return at;
}

static bool read_hex4(const char *s, uint32_t *ret_v) {
    uint32_t v = 0;
    for (int i = 0; i < 4; i++) {
        int digit = number_hex_digit(s[i]);
        if (digit < 0) return false;
        v = v << 4 | (uint32_t)digit;
    }
    *ret_v = v;
    return true;
}

// \uXXXX, or a pair of them; a lone half becomes U+FFFD, as in Go.
static err_t read_unicode(parser_t *p, char **out) {
    uint32_t c, low;
    if (p->end - p->at < 4 || !read_hex4(p->at, &c))
        return refuse(p, ERR_MALFORMED, "invalid \\u escape in a string");
    p->at += 4;
    if (c == 0) {
        *out = mempcpy(*out, NUL_ENCODED, strlen(NUL_ENCODED));
        return ERR_OK;
    }
    if (c >= 0xd800 && c < 0xe000) {
        bool pair = c < 0xdc00 && p->end - p->at >= 6 && p->at[0] == '\\' && p->at[1] == 'u' &&
                    read_hex4(p->at + 2, &low) && low >= 0xdc00 && low < 0xe000;
        c = pair ? 0x10000 + ((c - 0xd800) << 10) + (low - 0xdc00) : 0xfffd;
        if (pair) p->at += 6;
    }
    *out += utf8_put(c, *out); // never longer than its escape
    return ERR_OK;
}

static err_t read_escape(parser_t *p, char **out) {
    static const char FROM[] = "\"\\/bfnrt", TO[] = "\"\\/\b\f\n\r\t";
    char c = p->at < p->end ? *p->at++ : 0;
    if (c == 'u') return read_unicode(p, out);
    const char *found = c ? strchr(FROM, c) : NULL;
    if (!found) return refuse(p, ERR_MALFORMED, "invalid escape in a string");
    *(*out)++ = TO[found - FROM];
    return ERR_OK;
}

// Moves the rest of a string over its escapes, up to the closing quote. It is not inlined, because
// its locals would give each caller a stack canary.
[[gnu::noinline]] static err_t read_escaped(parser_t *p) {
    char *const start = p->at, *out = start;
    while (p->at < p->end && *p->at != '"') {
        if (*p->at++ != '\\') return refuse(p, ERR_MALFORMED, "a control character in a string");
        err_t err = read_escape(p, &out);
        if (err) return err;
        size_t plain = (size_t)(find_stop(p->at, p->end) - p->at);
        memmove(out, p->at, plain);
        out += plain;
        p->at += plain;
    }
    p->string_len += (size_t)(out - start);
    return p->at < p->end ? ERR_OK : refuse(p, ERR_MALFORMED, "unexpected end of JSON input");
}

// Leaves the string's length in p->string_len. p->at is behind the opening quote.
static inline err_t read_string(parser_t *p, const char **ret_text) {
    char *start = p->at;
    p->at = find_stop(start, p->end);
    p->string_len = (size_t)(p->at - start);
    err_t err = *p->at == '"' ? ERR_OK : read_escaped(p);
    if (err) return err;
    p->at++; // the quote; the string ends at or before it
    start[p->string_len] = 0;
    *ret_text = start;
    return ERR_OK;
}

// ---- values -------------------------------------------------------------------------------------
static bool is_digit(char c) { return c >= '0' && c <= '9'; }

static err_t read_number(parser_t *p, node_t *n) {
    const char *start = p->at;
    if (*p->at == '-') p->at++;
    if (!is_digit(*p->at)) return unexpected(p, "in numeric literal");
    if (*p->at == '0')
        p->at++;
    else
        while (is_digit(*p->at)) p->at++;
    if (*p->at == '.') {
        p->at++;
        if (!is_digit(*p->at)) return unexpected(p, "after decimal point in numeric literal");
        while (is_digit(*p->at)) p->at++;
    }
    if (*p->at == 'e' || *p->at == 'E') {
        p->at++;
        if (*p->at == '+' || *p->at == '-') p->at++;
        if (!is_digit(*p->at)) return unexpected(p, "in exponent of numeric literal");
        while (is_digit(*p->at)) p->at++;
    }
    n->type = NODE_NUMBER;
    n->text = start;
    n->text_len = (size_t)(p->at - start);
    return ERR_OK;
}

static err_t read_word(parser_t *p, node_t *n) {
    static const struct {
        const char *word;
        uint8_t type;
        bool is_true;
    } WORDS[] = {{"true", NODE_BOOL, true},
                 {"false", NODE_BOOL, false},
                 {"null", NODE_NULL, false}};
    for (size_t i = 0; i < LENGTH_OF(WORDS); i++) {
        size_t len = strlen(WORDS[i].word);
        if ((size_t)(p->end - p->at) < len || memcmp(p->at, WORDS[i].word, len) != 0) continue;
        p->at += len;
        n->type = WORDS[i].type;
        n->is_true = WORDS[i].is_true;
        return ERR_OK;
    }
    return unexpected(p, "looking for beginning of value");
}

// ---- values that stay text ----------------------------------------------------------------------
// Returns the end of the map or list at `at`, or NULL. Only quotes and brackets are checked.
static char *skip_container(char *at, const char *end) {
    size_t depth = 0;
    do {
        char c = *at++;
        if (!c) return NULL;
        depth += c == '{' || c == '[';
        depth -= c == '}' || c == ']';
        if (c != '"') continue;
        for (at = find_stop(at, end); at[0] == '\\' && at[1];) at = find_stop(at + 2, end);
        if (*at++ != '"') return NULL;
    } while (depth);
    return at;
}

// Returns the end of the value of `field` if the known field has the same text, or NULL.
static char *skip_known(parser_t *p, const node_t *field) {
    const node_t *same = field->key ? node_seek(&p->known, field->key) : NULL;
    bool is_same = same && node_is_text(same) && (size_t)(p->end - p->at) >= same->text_len &&
                   memcmp(p->at, same->text, same->text_len) == 0;
    return is_same ? p->at + same->text_len : NULL;
}

static bool keep_as_text(parser_t *p, node_t *n) {
    enum { BYTES_PER_STEP = 8 };
    char *end = p->is_outline ? skip_container(p->at, p->end) : skip_known(p, n);
    if (!end) return false;
    n->type = NODE_NUMBER;
    n->text = p->at;
    n->text_len = (size_t)(end - p->at);
    p->at = end;
    budget_spend(n->text_len / BYTES_PER_STEP);
    return true;
}

// ---- maps and lists -----------------------------------------------------------------------------
static err_t read_value(parser_t *p, node_t *n);

static err_t read_key(parser_t *p, node_t *n) {
    if (*p->at != '"') return unexpected(p, "looking for beginning of object key string");
    p->at++;
    err_t err = read_string(p, &n->key);
    if (err) return err;
    n->key_len = (uint32_t)p->string_len;
    skip_space(p);
    if (*p->at != ':') return unexpected(p, "after object key");
    p->at++;
    skip_space(p);
    return ERR_OK;
}

// One element of the top-level list "items", in an arena of its own unless it stays.
static err_t read_item(parser_t *p, node_t *list) {
    arena_t *outer = p->arena;
    size_t nodes = p->nodes;
    p->arena = &p->items;
    p->nodes = 0;
    node_t *item = node_new(p->arena, NODE_NULL);
    err_t err = read_value(p, item);
    p->arena = outer;
    if (err) return err;
    if (p->sink->item(p->sink->data, &p->items, item)) {
        p->nodes = nodes;
        if (!list->first) arena_clear(&p->items);
        return ERR_OK;
    }
    p->nodes += nodes;
    node_add(list, item);
    list->weight += item->weight;
    return ERR_OK;
}

// An element of a list, or a key with its value.
static err_t read_child(parser_t *p, node_t *n) {
    bool is_map = n->type == NODE_MAP;
    bool is_item = p->sink && p->depth == 2 && !is_map && n->key && streq(n->key, "items");
    if (is_item) return read_item(p, n);
    node_t *child = node_new(p->arena, NODE_NULL);
    if (!child) return refuse(p, ERR_TOO_LARGE, "needs too much memory");
    err_t err = is_map ? read_key(p, child) : ERR_OK;
    if (err || (err = read_value(p, child))) return err;
    node_add(n, child);
    n->weight += child->weight;
    return ERR_OK;
}

static err_t read_children(parser_t *p, node_t *n) {
    bool is_map = *p->at++ == '{';
    char close = is_map ? '}' : ']';
    n->type = is_map ? NODE_MAP : NODE_LIST;
    if (++p->depth > NODE_DEPTH_MAX) return refuse(p, ERR_TOO_LARGE, "nested too deeply");
    skip_space(p);
    bool first = true;
    while (*p->at != close || p->at >= p->end) {
        if (!first) {
            if (*p->at != ',')
                return unexpected(p,
                                  is_map ? "after object key:value pair" : "after array element");
            p->at++;
            skip_space(p);
        }
        first = false;
        err_t err = read_child(p, n);
        if (err) return err;
        skip_space(p);
    }
    p->at++;
    p->depth--;
    return ERR_OK;
}

static err_t read_value(parser_t *p, node_t *n) {
    if (++p->nodes > p->nodes_max) return refuse(p, ERR_TOO_LARGE, "too many values");
    n->line = p->line;
    switch (*p->at) {
    case '{':
    case '[':
        if (p->depth == 1 && (p->is_outline || p->known) && keep_as_text(p, n)) return ERR_OK;
        return read_children(p, n);
    case '"': {
        p->at++;
        n->type = NODE_STRING;
        const err_t err = read_string(p, &n->text);
        n->text_len = p->string_len;
        return err;
    }
    case '-':
    case '0' ... '9': return read_number(p, n);
    default: return read_word(p, n);
    }
}

static err_t start(parser_t *p, arena_t *arena, const char *text, size_t len, size_t nodes_max,
                   why_t *why) {
    *p = (parser_t){.arena = arena, .line = 1, .nodes_max = nodes_max, .why = why};
    if (!utf8_is_valid(text, len)) return refuse(p, ERR_MALFORMED, "the text is not UTF-8");
    p->at = arena_strndup(arena, text, len);
    if (!p->at) return refuse(p, ERR_TOO_LARGE, "needs too much memory");
    p->end = p->at + len;
    skip_space(p);
    return ERR_OK;
}

static err_t read_root(parser_t *p, node_t **ret_node) {
    node_t *root = node_new(p->arena, NODE_NULL);
    if (!root) return refuse(p, ERR_TOO_LARGE, "needs too much memory");
    p->nodes = 0;
    err_t err = read_value(p, root);
    if (err) return err;
    skip_space(p);
    *ret_node = root;
    return ERR_OK;
}

static err_t read_only_value(parser_t *p, node_t **ret_node) {
    node_t *root;
    err_t err = read_root(p, &root);
    if (err) return err;
    if (p->at < p->end) return unexpected(p, "after top-level value");
    *ret_node = root;
    return ERR_OK;
}

err_t node_parse_json(arena_t *arena, const char *text, size_t len, size_t nodes_max,
                      node_t **ret_node, why_t *why) {
    parser_t p;
    err_t err = start(&p, arena, text, len, nodes_max, why);
    return err ? err : read_only_value(&p, ret_node);
}

err_t node_parse_outline(arena_t *arena, const char *text, size_t len, node_t **ret_node) {
    parser_t p;
    err_t err = start(&p, arena, text, len, SIZE_MAX, NULL);
    p.is_outline = true;
    return err ? err : read_only_value(&p, ret_node);
}

err_t node_parse_changed(arena_t *arena, const char *text, size_t len, const node_t *outline,
                         node_t **ret_node) {
    parser_t p;
    err_t err = start(&p, arena, text, len, SIZE_MAX, NULL);
    p.known = outline ? outline->first : NULL;
    return err ? err : read_only_value(&p, ret_node);
}

void node_expand(arena_t *arena, node_t *n) {
    if (!node_is_text(n)) return;
    parser_t p;
    node_t null = {.type = NODE_NULL, .weight = 1}, *value = &null;
    if (!start(&p, arena, n->text, n->text_len, SIZE_MAX, NULL)) (void)read_only_value(&p, &value);
    node_assign(n, value);
}

err_t node_read_json(const char *text, size_t len, size_t nodes_max, const node_sink_t *sink,
                     why_t *why) {
    arena_t whole = {0}, document = {0};
    parser_t p;
    node_t *root;
    err_t err = start(&p, &whole, text, len, nodes_max, why);
    p.arena = &document;
    p.sink = sink;
    while (!err && p.at < p.end) {
        if ((err = read_root(&p, &root))) break;
        sink->document(sink->data, &document, root);
        arena_clear(&document);
        arena_clear(&p.items);
    }
    arena_done(&p.items);
    arena_done(&document);
    arena_done(&whole);
    return err;
}
