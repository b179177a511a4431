#include "runtime/api/tree/kyaml.h"
#include "runtime/api/tree/node_map.h"
#include "runtime/base/budget.h"
#include "runtime/base/nul.h"
#include "runtime/base/utf8.h"
#include <ctype.h>

// ---- strings ------------------------------------------------------------------------------------
static void add_char(const char *at, size_t len, uint32_t c, text_t *out) {
    static const struct {
        uint32_t c;
        const char *escape;
    } named[] = {{'"', "\\\""},   {'\\', "\\\\"},  {'\r', "\\r"},      {'\a', "\\a"}, {'\b', "\\b"},
                 {'\v', "\\v"},   {'\f', "\\f"},   {0x1b, "\\e"},      {0x85, "\\N"}, {0xa0, "\\_"},
                 {0x2028, "\\L"}, {0x2029, "\\P"}, {0xfeff, "\\uFEFF"}};
    for (size_t i = 0; i < LENGTH_OF(named); i++) {
        if (named[i].c != c) continue;
        text_add(out, named[i].escape);
        return;
    }
    if ((c < ' ' && c != '\t') || c == 0x7f)
        text_addf(out, "\\x%02X", (unsigned)c);
    else
        text_addn(out, at, len);
}

static void add_part(const char *text, size_t len, text_t *out) {
    arena_t arena = {0};
    bytes_t decoded = nul_decode(&arena, text, len);
    size_t step;
    for (size_t i = 0; i < decoded.len; i += step) {
        const char *at = (const char *)decoded.at + i;
        uint32_t c = utf8_at(at, decoded.len - i, &step);
        add_char(at, step, c, out);
    }
    arena_done(&arena);
}

static void add_spaces(size_t count, text_t *out) {
    for (size_t i = 0; i < count; i++) text_addc(out, ' ');
}

// Lines stay lines: each ends with an escaped line break, which the reader takes out.
static void add_lines(const char *text, size_t len, size_t indent, text_t *out) {
    text_add(out, "\"\\\n");
    while (len) {
        const char *end = memchr(text, '\n', len);
        size_t line = end ? (size_t)(end - text) : len;
        // A reader skips the white space that a line begins with, unless it is escaped.
        bool is_escaped = line && (*text == ' ' || *text == '\t');
        add_spaces(indent + 2, out);
        text_addc(out, is_escaped ? '\\' : ' ');
        add_part(text, line, out);
        text_add(out, end ? "\\n\\\n" : "\\\n");
        text += line + (end != NULL);
        len -= line + (end != NULL);
    }
    add_spaces(indent + 2, out);
    text_addc(out, '"');
}

static void add_string(const char *text, size_t len, size_t indent, text_t *out) {
    if (memchr(text, '\n', len)) {
        add_lines(text, len, indent, out);
        return;
    }
    text_addc(out, '"');
    add_part(text, len, out);
    text_addc(out, '"');
}

// ---- keys ---------------------------------------------------------------------------------------
static bool is_key_char(char c, bool is_edge) {
    return isalnum((unsigned char)c) || c == '_' || (c & 0x80) || (!is_edge && strchr("-./", c));
}

// Some readers take y, n, t and f for booleans.
static bool is_plain_key(const char *key, size_t len) {
    if (!len || (len == 1 && strchr("yYnNtTfF", *key))) return false;
    for (size_t i = 0; i < len; i++)
        if (!key[i] || !is_key_char(key[i], i == 0 || i + 1 == len)) return false;
    char *end;
    strtod(key, &end); // also NaN and Inf, which YAML writes with a dot
    return *end && node_yaml_is_plain_string(key, len);
}

// ---- values -------------------------------------------------------------------------------------
static void add_value(const node_t *n, size_t indent, text_t *out);

static void add_map(const node_t *n, size_t indent, text_t *out) {
    arena_t arena = {0};
    size_t len = node_len(n), at = 0;
    const node_t **fields = ARENA_ARRAY(&arena, const node_t *, len + 1);
    for (const node_t *c = n->first; c; c = c->next) fields[at++] = c;
    budget_sort(fields, len, sizeof *fields, node_key_order);
    text_add(out, len ? "{\n" : "{");
    for (size_t i = 0; i < len; i++) {
        add_spaces(indent + 2, out);
        if (is_plain_key(fields[i]->key, fields[i]->key_len))
            text_addn(out, fields[i]->key, fields[i]->key_len);
        else
            add_string(fields[i]->key, fields[i]->key_len, indent + 2, out);
        text_add(out, ": ");
        add_value(fields[i], indent + 2, out);
        text_add(out, ",\n");
    }
    if (len) add_spaces(indent, out);
    text_addc(out, '}');
    arena_done(&arena);
}

// Brackets of a list of maps or lists stand beside those of its items.
static void add_list(const node_t *n, size_t indent, text_t *out) {
    bool is_tight = n->first && (n->first->type == NODE_MAP || n->first->type == NODE_LIST);
    text_addc(out, '[');
    for (const node_t *c = n->first; c; c = c->next) {
        if (!is_tight) {
            text_addc(out, '\n');
            add_spaces(indent + 2, out);
        }
        add_value(c, is_tight ? indent : indent + 2, out);
        if (!is_tight || c->next) text_add(out, is_tight ? ", " : ",");
    }
    if (n->first && !is_tight) {
        text_addc(out, '\n');
        add_spaces(indent, out);
    }
    text_addc(out, ']');
}

static void add_value(const node_t *n, size_t indent, text_t *out) {
    switch ((node_type_t)n->type) {
    case NODE_NULL: text_add(out, "null"); break;
    case NODE_BOOL: text_add(out, n->is_true ? "true" : "false"); break;
    case NODE_NUMBER: text_addn(out, n->text, n->text_len); break;
    case NODE_STRING: add_string(n->text, n->text_len, indent, out); break;
    case NODE_LIST: add_list(n, indent, out); break;
    case NODE_MAP: add_map(n, indent, out); break;
    }
}

void kyaml_write(const node_t *n, text_t *out) {
    text_add(out, "---\n");
    add_value(n, 0, out);
    text_addc(out, '\n');
}
