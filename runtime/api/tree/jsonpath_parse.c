#include "runtime/api/tree/jsonpath_parse.h"
#include "runtime/base/utf8.h"
#include <ctype.h>

typedef struct {
    arena_t *arena;
    const char *at, *end;
    bool is_inner; // a part of an action: ends without a brace
} jsonpath_parser_t;

static const char *parse_steps(jsonpath_parser_t *p, jsonpath_steps_t *steps);

static step_t *add_step(jsonpath_parser_t *p, jsonpath_steps_t *steps, step_type_t type) {
    step_t *s = ARENA_NEW(p->arena, step_t);
    s->type = type;
    if (steps->last)
        steps->last->next = s;
    else
        steps->first = s;
    steps->last = s;
    return s;
}

static bool at_prefix(const jsonpath_parser_t *p, const char *prefix) {
    size_t len = strlen(prefix);
    return (size_t)(p->end - p->at) >= len && memcmp(p->at, prefix, len) == 0;
}

static bool is_line_end(char c) { return c == '\n' || c == '\r'; }
static bool is_letter(char c) { return c == '_' || isalnum((uint8_t)c) || (uint8_t)c >= 0x80; }
static bool ends_word(char c) { return c == 0 || strchr(" \t\r\n.,[]$@{}", c); }

// Steps of a text that stands inside an action.
static const char *parse_inner(jsonpath_parser_t *p, const char *text, jsonpath_steps_t *steps) {
    jsonpath_parser_t inner = {p->arena, text, text + strlen(text), true};
    return parse_steps(&inner, steps);
}

// ---- words and values ---------------------------------------------------------------------------
// Behind the dot. A backslash takes the next character as it is:
// ".labels.app\.kubernetes\.io/name".
static const char *parse_field(jsonpath_parser_t *p, jsonpath_steps_t *steps) {
    char *name = arena_alloc(p->arena, (size_t)(p->end - p->at) + 1);
    size_t len = 0;
    for (; p->at < p->end && !ends_word(*p->at); p->at++) {
        if (*p->at == '\\' && p->at + 1 < p->end) p->at++;
        if (*p->at != '\\') name[len++] = *p->at;
    }
    step_t *s = add_step(p, steps, streq(name, "*") ? STEP_CHILDREN : STEP_FIELD);
    s->value = (node_t){.key = name, .key_len = (uint32_t)len};
    return NULL;
}

static const char *parse_word(jsonpath_parser_t *p, jsonpath_steps_t *steps) {
    const char *from = p->at;
    while (p->at < p->end && !ends_word(*p->at)) p->at++;
    char *word = arena_strndup(p->arena, from, (size_t)(p->at - from));
    bool is_true = streq(word, "true");
    if (is_true || streq(word, "false")) {
        add_step(p, steps, STEP_VALUE)->value = (node_t){.type = NODE_BOOL, .is_true = is_true};
        return NULL;
    }
    step_type_t type = streq(word, "range") ? STEP_RANGE
                       : streq(word, "end") ? STEP_END
                                            : STEP_UNKNOWN;
    add_step(p, steps, type)->value = (node_t){.key = word};
    return NULL;
}

static const char *parse_number(jsonpath_parser_t *p, jsonpath_steps_t *steps) {
    const char *from = p->at;
    if (*p->at == '+' || *p->at == '-') p->at++;
    while (p->at < p->end && (isdigit((uint8_t)*p->at) || *p->at == '.')) p->at++;
    char *text = arena_strndup(p->arena, from, (size_t)(p->at - from)), *end;
    (void)strtod(text, &end);
    if (*end || end == text) return arena_printf(p->arena, "cannot parse number %s", text);
    text += *text == '+';
    add_step(p, steps, STEP_VALUE)->value =
        (node_t){.type = NODE_NUMBER, .text = text, .text_len = strlen(text)};
    return NULL;
}

// The character that an escape stands for: Go's. `*at` is behind the backslash.
static bool unescape(const char **at, char quote, char **out) {
    static const char FROM[] = "abfnrtv\\", TO[] = "\a\b\f\n\r\t\v\\";
    char c = *(*at)++;
    const char *found = c ? strchr(FROM, c) : NULL;
    if (found || c == quote) {
        *(*out)++ = found ? TO[found - FROM] : c;
        return true;
    }
    bool is_octal = c >= '0' && c <= '7';
    int digits = c == 'x' ? 2 : c == 'u' ? 4 : c == 'U' ? 8 : is_octal ? 3 : 0;
    if (is_octal) (*at)--;
    char number[9] = {0}, *end;
    for (int i = 0; i < digits && **at; i++) number[i] = *(*at)++;
    unsigned long v = strtoul(number, &end, is_octal ? 8 : 16);
    if (!digits || *end || end - number != digits || v == 0 || v > 0x10ffff) return false;
    if (c == 'x' || is_octal)
        *(*out)++ = (char)v;
    else
        *out += utf8_put((uint32_t)v, *out);
    return true;
}

static const char *parse_quoted(jsonpath_parser_t *p, jsonpath_steps_t *steps) {
    const char *from = p->at++;
    while (p->at < p->end && *p->at != '\n' && (*p->at != *from || p->at[-1] == '\\')) p->at++;
    if (p->at >= p->end || *p->at == '\n') return "unterminated quoted string";
    char *text = arena_strndup(p->arena, from + 1, (size_t)(p->at++ - from - 1)), *out = text;
    for (const char *at = text; *at;) {
        if (*at != '\\')
            *out++ = *at++;
        else if (at++, !unescape(&at, *from, &out))
            return arena_printf(p->arena, "unquote string %.*s error invalid syntax",
                                (int)(p->at - from), from);
    }
    *out = 0;
    add_step(p, steps, STEP_VALUE)->value =
        (node_t){.type = NODE_STRING, .text = text, .text_len = (size_t)(out - text)};
    return NULL;
}

// ---- brackets -----------------------------------------------------------------------------------
// "1", "0:2", "::2": each number may be missing.
static const char *parse_slice(jsonpath_parser_t *p, const char *text, jsonpath_steps_t *steps) {
    long numbers[3] = {0, 0, 1};
    bool known[3] = {false};
    size_t n = 0;
    for (const char *at = text;; at++) {
        char *end = (char *)at;
        if (n < LENGTH_OF(numbers) && (isdigit((uint8_t)*at) || *at == '-')) {
            numbers[n] = strtol(at, &end, 10);
            known[n] = true;
        }
        bool is_good = n < LENGTH_OF(numbers) && (!*end || *end == ':') && (end > at || *at != '-');
        if (!is_good) return arena_printf(p->arena, "invalid array index %s", text);
        n++;
        at = end;
        if (!*at) break;
    }
    step_t *s = add_step(p, steps, STEP_SLICE);
    s->slice.from = numbers[0];
    s->slice.to = n == 1 ? numbers[0] + 1 : numbers[1];
    s->slice.stride = numbers[2];
    s->slice.has_from = known[0];
    s->slice.is_index = n == 1;
    s->slice.has_to = n == 1 || known[1];
    return NULL;
}

static const char *trim(arena_t *arena, const char *text, size_t len) {
    while (len && *text == ' ') text++, len--;
    while (len && text[len - 1] == ' ') len--;
    return arena_strndup(arena, text, len);
}

static const char *parse_union(jsonpath_parser_t *p, const char *text, jsonpath_steps_t *steps) {
    step_t *s = add_step(p, steps, STEP_UNION);
    size_t commas = 0;
    for (const char *c = text; *c; c++) commas += *c == ',';
    s->branches = ARENA_ARRAY(p->arena, jsonpath_steps_t, commas + 1);
    while (s->branches_len <= commas) {
        size_t len = strcspn(text, ",");
        const char *one = arena_printf(p->arena, "[%s]", trim(p->arena, text, len));
        const char *problem = parse_inner(p, one, &s->branches[s->branches_len++]);
        if (problem) return problem;
        text += len + 1;
    }
    return NULL;
}

static const char *parse_array(jsonpath_parser_t *p, jsonpath_steps_t *steps) {
    const char *from = ++p->at;
    while (p->at < p->end && *p->at != ']' && *p->at != '\n') p->at++;
    if (p->at >= p->end || *p->at != ']') return "unterminated array";
    size_t len = (size_t)(p->at++ - from);
    const char *text = arena_strndup(p->arena, from, len);
    if (streq(text, "*")) text = ":";
    if (strchr(text, ',')) return parse_union(p, text, steps);
    bool is_quoted = len >= 2 && (*text == '\'' || *text == '"') && text[len - 1] == *text &&
                     !memchr(text + 1, *text, len - 2);
    if (!is_quoted) return parse_slice(p, text, steps);
    // ['a.b'] is .a.b
    return parse_inner(p, arena_printf(p->arena, ".%.*s", (int)len - 2, text + 1), steps);
}

// The parenthesis that ends a filter; those inside a quoted string do not.
static const char *filter_end(const jsonpath_parser_t *p) {
    char quote = 0;
    bool closed = false;
    for (const char *at = p->at; at < p->end && *at != '\n'; at++) {
        if (*at == ')' && (!quote || closed)) return at;
        if (*at != '"' && *at != '\'') continue;
        if (!quote)
            quote = *at;
        else if (at[-1] != '\\' && *at == quote)
            closed = true;
    }
    return NULL;
}

static const char *parse_filter(jsonpath_parser_t *p, jsonpath_steps_t *steps) {
    static const char OPERATORS[] = "!<>=";
    p->at += strlen("[?(");
    const char *end = filter_end(p);
    if (!end) return "unterminated filter";
    if (end + 1 >= p->end || end[1] != ']') return "unclosed array expect ]";
    const char *text = arena_strndup(p->arena, p->at, (size_t)(end - p->at));
    p->at = end + 2;
    step_t *s = add_step(p, steps, STEP_FILTER);
    size_t left = strcspn(text, OPERATORS), op = strspn(text + left, OPERATORS);
    if (op > 1 && !text[left + op]) op--; // "==": an operator, and "=" to its right
    if (!left || !op || !text[left + op]) return parse_inner(p, text, &s->left);
    s->operator = arena_strndup(p->arena, text + left, op);
    const char *problem = parse_inner(p, arena_strndup(p->arena, text, left), &s->left);
    return problem ? problem : parse_inner(p, text + left + op, &s->right);
}

// ---- actions ------------------------------------------------------------------------------------
static const char *parse_step(jsonpath_parser_t *p, jsonpath_steps_t *steps) {
    if (at_prefix(p, "[?(")) return parse_filter(p, steps);
    if (at_prefix(p, "..")) {
        if (steps->last && steps->last->type == STEP_DEEP)
            return "invalid multiple recursive descent";
        p->at += 2;
        add_step(p, steps, STEP_DEEP);
        return p->at < p->end && is_letter(*p->at) ? parse_field(p, steps) : NULL;
    }
    char c = *p->at;
    if (c == ' ' || c == '@' || c == '$') return p->at++, NULL; // the current value in any case
    if (c == '[') return parse_array(p, steps);
    if (c == '"' || c == '\'') return parse_quoted(p, steps);
    if (c == '.') return p->at++, parse_field(p, steps);
    if (c == '+' || c == '-' || isdigit((uint8_t)c)) return parse_number(p, steps);
    if (is_letter(c)) return parse_word(p, steps);
    if (is_line_end(c)) return "unclosed action";
    return arena_printf(p->arena, "unrecognized character in action: U+%04X '%c'", (uint8_t)c, c);
}

// Up to the closing brace, which is passed.
static const char *parse_steps(jsonpath_parser_t *p, jsonpath_steps_t *steps) {
    while (p->at < p->end && *p->at != '}') {
        const char *problem = parse_step(p, steps);
        if (problem) return problem;
    }
    if (p->at >= p->end) return p->is_inner ? NULL : "unclosed action";
    p->at++;
    return NULL;
}

const char *jsonpath_parse(arena_t *arena, const char *template_, jsonpath_parts_t *ret_parts) {
    jsonpath_parser_t p = {arena, template_, template_ + strlen(template_), false};
    size_t braces = 0;
    for (const char *c = template_; *c; c++) braces += *c == '{';
    jsonpath_parts_t parts = {ARENA_ARRAY(arena, jsonpath_part_t, 2 * braces + 1), 0};
    while (p.at < p.end) {
        jsonpath_part_t *part = &parts.at[parts.len++];
        size_t len = strcspn(p.at, "{");
        if (len) {
            *part = (jsonpath_part_t){.text = p.at, .len = len};
            p.at += len;
            continue;
        }
        p.at++;
        const char *problem = parse_steps(&p, &part->steps);
        if (problem) return problem;
    }
    *ret_parts = parts;
    return NULL;
}
