#include "cli/troupectl/gotemplate/gotemplate_functions.h"
#include "runtime/api/tree/node_map.h"
#include "runtime/base/utf8.h"
#include "runtime/format/base64.h"
#include "runtime/format/hex.h"
#include "runtime/format/percent.h"
#include <ctype.h>
#include <math.h>

// ---- values -------------------------------------------------------------------------------------
node_t *go_string(arena_t *arena, const char *text, size_t len) {
    node_t *n = node_new(arena, NODE_STRING);
    n->text = arena_strndup(arena, text, len);
    n->text_len = len;
    return n;
}

node_t *go_number(arena_t *arena, int64_t number) {
    node_t *n = node_new(arena, NODE_NUMBER);
    n->text = arena_printf(arena, "%lld", (long long)number);
    n->text_len = strlen(n->text);
    return n;
}

node_t *go_bool(arena_t *arena, bool is_true) {
    node_t *n = node_new(arena, NODE_BOOL);
    n->is_true = is_true;
    return n;
}

static bool is_of(const node_t *n, node_type_t type) { return n && n->type == type; }

static bool is_nil(const node_t *n) { return !n || n->type == NODE_NULL; }

static double float_of(const node_t *n) {
    char text[64];
    snprintf(text, sizeof text, "%.*s", (int)n->text_len, n->text);
    return strtod(text, NULL);
}

static bool is_zero(const node_t *n) { return float_of(n) == 0; }

bool go_is_true(const node_t *n) {
    if (!n) return false;
    switch ((node_type_t)n->type) {
    case NODE_NULL: return false;
    case NODE_BOOL: return n->is_true;
    case NODE_NUMBER: return !is_zero(n);
    case NODE_STRING: return n->text_len > 0;
    case NODE_LIST:
    case NODE_MAP: return n->first != NULL;
    }
    return false;
}

const char *go_type(const node_t *n) {
    int64_t whole;
    if (!n) return "interface {}";
    switch ((node_type_t)n->type) {
    case NODE_NULL: return "interface {}";
    case NODE_BOOL: return "bool";
    case NODE_NUMBER: return node_is_int(n, &whole) ? "int64" : "float64";
    case NODE_STRING: return "string";
    case NODE_LIST: return "[]interface {}";
    case NODE_MAP: return "map[string]interface {}";
    }
    return "";
}

// The shortest digits that read back as the same number, with an exponent as Go sets it.
static void print_float(double v, text_t *out) {
    char text[64];
    for (int digits = 1; digits <= 17; digits++) {
        snprintf(text, sizeof text, "%.*g", digits, v);
        if (strtod(text, NULL) == v) break;
    }
    if (strchr(text, 'e') && fabs(v) >= 1 && fabs(v) < 1e21) snprintf(text, sizeof text, "%.0f", v);
    text_add(out, text);
}

static const node_t **children(arena_t *arena, const node_t *n, size_t *ret_len) {
    size_t len = node_len(n), i = 0;
    const node_t **all = ARENA_ARRAY(arena, const node_t *, len + 1);
    for (const node_t *c = n->first; c; c = c->next) all[i++] = c;
    if (n->type == NODE_MAP) qsort(all, len, sizeof(const node_t *), node_key_order);
    *ret_len = len;
    return all;
}

void go_print(arena_t *arena, const node_t *n, text_t *out) {
    int64_t whole;
    if (!n || n->type == NODE_NULL) {
        text_add(out, "<nil>");
    } else if (n->type == NODE_BOOL) {
        text_add(out, n->is_true ? "true" : "false");
    } else if (n->type == NODE_STRING || (n->type == NODE_NUMBER && node_is_int(n, &whole))) {
        text_addn(out, n->text, n->text_len);
    } else if (n->type == NODE_NUMBER) {
        print_float(float_of(n), out);
    } else {
        size_t len;
        const node_t **all = children(arena, n, &len);
        text_add(out, n->type == NODE_MAP ? "map[" : "[");
        for (size_t i = 0; i < len; i++) {
            if (i) text_addc(out, ' ');
            if (n->type == NODE_MAP) text_addf(out, "%s:", all[i]->key);
            go_print(arena, all[i], out);
        }
        text_addc(out, ']');
    }
}

static const node_t *as_string(const arguments_t *a, const text_t *text) {
    return go_string(a->arena, text_str(text), text->len);
}

// ---- print, printf, println ---------------------------------------------------------------------
// Between two values that are no strings stands a space.
static err_t print(const arguments_t *a, const node_t **ret, why_t *why) {
    text_t out = {.arena = a->arena};
    for (size_t i = 0; i < a->len; i++) {
        if (i && !is_of(a->at[i], NODE_STRING) && !is_of(a->at[i - 1], NODE_STRING))
            text_addc(&out, ' ');
        go_print(a->arena, a->at[i], &out);
    }
    *ret = as_string(a, &out);
    return ERR_OK;
}

static err_t println(const arguments_t *a, const node_t **ret, why_t *why) {
    text_t out = {.arena = a->arena};
    for (size_t i = 0; i < a->len; i++) {
        if (i) text_addc(&out, ' ');
        go_print(a->arena, a->at[i], &out);
    }
    text_addc(&out, '\n');
    *ret = as_string(a, &out);
    return ERR_OK;
}

typedef struct {
    char flags[8];
    int width, precision; // -1: none
} format_t;

static const char *read_number(const char *at, int *ret) {
    int number = 0;
    while (isdigit((unsigned char)*at))
        if ((number = number * 10 + (*at++ - '0')) > 10000) number = 10000;
    *ret = number;
    return at;
}

static const char *read_format(const char *at, format_t *f) {
    *f = (format_t){.width = -1, .precision = -1};
    for (size_t i = 0; *at && strchr("+-# 0", *at) && i + 1 < sizeof f->flags; i++)
        f->flags[i] = *at++;
    if (isdigit((unsigned char)*at)) at = read_number(at, &f->width);
    if (*at == '.') at = read_number(at + 1, &f->precision);
    return at;
}

// `text` in a field of f's width, counted in characters.
static void add_padded(const format_t *f, const char *text, text_t *out) {
    int chars = 0;
    for (const char *c = text; *c; c++) chars += (*c & 0xc0) != 0x80;
    int pad = f->width > chars ? f->width - chars : 0;
    bool is_left = strchr(f->flags, '-') != NULL;
    char with = strchr(f->flags, '0') && !is_left ? '0' : ' ';
    for (int i = 0; i < pad && !is_left; i++) text_addc(out, with);
    text_add(out, text);
    for (int i = 0; i < pad && is_left; i++) text_addc(out, ' ');
}

static void add_quoted(const node_t *value, text_t *out) {
    json_write_string(out, value->text, value->text_len);
}

static const char *cut_chars(arena_t *arena, const char *text, int max) {
    size_t len = 0;
    for (int i = 0; text[len] && (i < max || (text[len] & 0xc0) == 0x80); len++)
        i += (text[len + 1] & 0xc0) != 0x80;
    return arena_strndup(arena, text, len);
}

// A number by C's printf, whose flags and verbs are the same.
static const char *number_text(arena_t *arena, const format_t *f, char verb, const node_t *value) {
    format_t bare = *f;
    char spec[64];
    int at = snprintf(spec, sizeof spec, "%%%s", bare.flags);
    if (f->width >= 0) at += snprintf(spec + at, sizeof spec - (size_t)at, "%d", f->width);
    if (f->precision >= 0) at += snprintf(spec + at, sizeof spec - (size_t)at, ".%d", f->precision);
    int64_t whole = 0;
    bool is_float = strchr("eEfFgG", verb) != NULL;
    snprintf(spec + at, sizeof spec - (size_t)at, is_float ? "%c" : "ll%c", verb);
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wformat-nonliteral"
    if (is_float) return arena_printf(arena, spec, float_of(value));
    node_is_int(value, &whole);
    return arena_printf(arena, spec, (long long)whole);
#pragma GCC diagnostic pop
}

static void add_wrong(const arguments_t *a, char verb, const node_t *value, text_t *out) {
    int64_t whole;
    const char *type =
        is_of(value, NODE_NUMBER) && node_is_int(value, &whole) ? "int" : go_type(value);
    if (!value || value->type == NODE_NULL) {
        text_addf(out, "%%!%c(<nil>)", verb);
        return;
    }
    text_addf(out, "%%!%c(%s=", verb, type);
    go_print(a->arena, value, out);
    text_addc(out, ')');
}

static void add_verb(const arguments_t *a, const format_t *f, char verb, const node_t *value,
                     text_t *out) {
    int64_t whole = 0;
    bool is_number = is_of(value, NODE_NUMBER), is_int = is_number && node_is_int(value, &whole);
    bool is_string = is_of(value, NODE_STRING);
    text_t plain = {.arena = a->arena};
    if (verb == 'v' || (verb == 's' && !is_number && !is_of(value, NODE_BOOL) && !is_nil(value))) {
        go_print(a->arena, value, &plain);
        const char *text = text_str(&plain);
        add_padded(f,
                   f->precision >= 0 && is_string ? cut_chars(a->arena, text, f->precision) : text,
                   out);
    } else if ((is_int && strchr("dxXo", verb)) ||
               (is_number && !is_int && strchr("eEfFgG", verb))) {
        text_add(out, number_text(a->arena, f, verb, value));
    } else if (is_int && verb == 'c') {
        char bytes[5] = "";
        utf8_put(whole < 0 || whole > 0x10ffff ? 0xfffd : (uint32_t)whole, bytes);
        add_padded(f, bytes, out);
    } else if (is_string && verb == 'q') {
        add_quoted(value, &plain);
        add_padded(f, text_str(&plain), out);
    } else if (is_string && (verb == 'x' || verb == 'X')) {
        hex_add(&plain, value->text, value->text_len, verb == 'x' ? HEX_LOWER : HEX_UPPER);
        add_padded(f, text_str(&plain), out);
    } else if (is_of(value, NODE_BOOL) && verb == 't') {
        add_padded(f, value->is_true ? "true" : "false", out);
    } else {
        add_wrong(a, verb, value, out);
    }
}

static err_t printf_(const arguments_t *a, const node_t **ret, why_t *why) {
    if (!a->len || !is_of(a->at[0], NODE_STRING))
        return why_set(why, ERR_INVALID, "error calling printf: want a format");
    text_t out = {.arena = a->arena};
    size_t next = 1;
    for (const char *at = a->at[0]->text; *at; at++) {
        if (*at != '%') {
            text_addc(&out, *at);
            continue;
        }
        format_t format;
        at = read_format(at + 1, &format);
        if (*at == '%')
            text_addc(&out, '%');
        else if (!*at)
            text_add(&out, "%!(NOVERB)");
        else if (next >= a->len)
            text_addf(&out, "%%!%c(MISSING)", *at);
        else
            add_verb(a, &format, *at, a->at[next++], &out);
        if (!*at) break;
    }
    for (size_t i = next; i < a->len; i++) {
        text_add(&out, i == next ? "%!(EXTRA " : ", ");
        int64_t whole;
        bool is_int = is_of(a->at[i], NODE_NUMBER) && node_is_int(a->at[i], &whole);
        text_addf(&out, "%s=", is_int ? "int" : go_type(a->at[i]));
        go_print(a->arena, a->at[i], &out);
        if (i + 1 == a->len) text_addc(&out, ')');
    }
    *ret = as_string(a, &out);
    return ERR_OK;
}

// ---- comparing ----------------------------------------------------------------------------------
static err_t incompatible(const char *name, why_t *why) {
    return why_set(why, ERR_INVALID, "error calling %s: incompatible types for comparison", name);
}

// ret_order: below, at or above 0. Lists and maps have no order, and are not compared.
static err_t compare(const char *name, const node_t *x, const node_t *y, int *ret_order,
                     why_t *why) {
    if (!x || !y || x->type == NODE_NULL || y->type == NODE_NULL) {
        *ret_order = (!x || x->type == NODE_NULL) != (!y || y->type == NODE_NULL);
        return ERR_OK;
    }
    if (x->type != y->type || x->type == NODE_LIST || x->type == NODE_MAP)
        return incompatible(name, why);
    int64_t a, b;
    if (x->type == NODE_STRING) {
        *ret_order = strcmp(x->text, y->text);
    } else if (x->type == NODE_BOOL) {
        *ret_order = x->is_true - y->is_true;
    } else if (node_is_int(x, &a) && node_is_int(y, &b)) {
        *ret_order = (a > b) - (a < b);
    } else if (node_is_int(x, &a) || node_is_int(y, &b)) {
        return incompatible(name, why);
    } else {
        double v = float_of(x), w = float_of(y);
        *ret_order = (v > w) - (v < w);
    }
    return ERR_OK;
}

static err_t eq(const arguments_t *a, const node_t **ret, why_t *why) {
    if (a->len < 2)
        return why_set(why, ERR_INVALID, "error calling eq: missing argument for comparison");
    bool is_equal = false;
    for (size_t i = 1; i < a->len && !is_equal; i++) {
        int order = 0;
        err_t err = compare("eq", a->at[0], a->at[i], &order, why);
        if (err) return err;
        is_equal = order == 0;
    }
    *ret = go_bool(a->arena, is_equal);
    return ERR_OK;
}

static err_t compare_two(const char *name, const arguments_t *a, int *ret_order, why_t *why) {
    if (a->len != 2)
        return why_set(why, ERR_INVALID, "wrong number of args for %s: want 2 got %zu", name,
                       a->len);
    return compare(name, a->at[0], a->at[1], ret_order, why);
}

#define COMPARISON(name, test)                                                \
    static err_t name(const arguments_t *a, const node_t **ret, why_t *why) { \
        int order = 0;                                                        \
        err_t err = compare_two(#name, a, &order, why);                       \
        *ret = go_bool(a->arena, order test 0);                               \
        return err;                                                           \
    }
COMPARISON(ne, !=)
COMPARISON(lt, <)
COMPARISON(le, <=)
COMPARISON(gt, >)
COMPARISON(ge, >=)

// ---- truth --------------------------------------------------------------------------------------
static err_t pick(const arguments_t *a, bool stops_at, const node_t **ret, why_t *why) {
    if (!a->len) return why_set(why, ERR_INVALID, "wrong number of args: want at least 1 got 0");
    for (size_t i = 0; i < a->len; i++) {
        *ret = a->at[i];
        if (go_is_true(a->at[i]) == stops_at) break;
    }
    return ERR_OK;
}
static err_t and_(const arguments_t *a, const node_t **ret, why_t *why) {
    return pick(a, false, ret, why);
}
static err_t or_(const arguments_t *a, const node_t **ret, why_t *why) {
    return pick(a, true, ret, why);
}
static err_t not_(const arguments_t *a, const node_t **ret, why_t *why) {
    if (a->len != 1)
        return why_set(why, ERR_INVALID, "wrong number of args for not: want 1 got %zu", a->len);
    *ret = go_bool(a->arena, !go_is_true(a->at[0]));
    return ERR_OK;
}

// ---- parts --------------------------------------------------------------------------------------
static err_t len_(const arguments_t *a, const node_t **ret, why_t *why) {
    const node_t *n = a->len ? a->at[0] : NULL;
    if (!n || n->type == NODE_NULL)
        return why_set(why, ERR_INVALID, "error calling len: len of nil pointer");
    if (n->type == NODE_NUMBER || n->type == NODE_BOOL)
        return why_set(why, ERR_INVALID, "error calling len: len of type %s", go_type(n));
    *ret = go_number(a->arena, (int64_t)(n->type == NODE_STRING ? n->text_len : node_len(n)));
    return ERR_OK;
}

static err_t item_at(const node_t *list, int64_t at, const node_t **ret, why_t *why) {
    const node_t *item = at < 0 ? NULL : list->first;
    for (int64_t i = 0; item && i < at; i++) item = item->next;
    *ret = item;
    return item ? ERR_OK
                : why_set(why, ERR_INVALID, "error calling index: index out of range: %lld",
                          (long long)at);
}

static err_t index_(const arguments_t *a, const node_t **ret, why_t *why) {
    const node_t *n = a->len ? a->at[0] : NULL;
    err_t err = ERR_OK;
    for (size_t i = 1; i < a->len && !err; i++) {
        const node_t *key = a->at[i];
        int64_t at;
        if (!n || n->type == NODE_NULL)
            err = why_set(why, ERR_INVALID, "error calling index: index of untyped nil");
        else if (n->type == NODE_MAP && is_of(key, NODE_STRING))
            n = node_get(n, key->text);
        else if (n->type == NODE_LIST && is_of(key, NODE_NUMBER) && node_is_int(key, &at))
            err = item_at(n, at, &n, why);
        else if (n->type == NODE_STRING && is_of(key, NODE_NUMBER) && node_is_int(key, &at) &&
                 at >= 0 && at < (int64_t)n->text_len)
            n = go_number(a->arena, (uint8_t)n->text[at]);
        else if (n->type == NODE_MAP || n->type == NODE_LIST)
            err = why_set(why, ERR_INVALID, "error calling index: cannot index %s with type %s",
                          n->type == NODE_MAP ? "map" : "slice/array", go_type(key));
        else
            err = why_set(why, ERR_INVALID, "error calling index: can't index item of type %s",
                          go_type(n));
    }
    *ret = n;
    return err;
}

static err_t slice_(const arguments_t *a, const node_t **ret, why_t *why) {
    const node_t *n = a->len ? a->at[0] : NULL;
    if (!is_of(n, NODE_STRING) && !is_of(n, NODE_LIST))
        return why_set(why, ERR_INVALID, "error calling slice: can't slice item of type %s",
                       go_type(n));
    int64_t len = (int64_t)(n->type == NODE_STRING ? n->text_len : node_len(n));
    int64_t edges[2] = {0, len};
    for (size_t i = 1; i < a->len && i <= 2; i++)
        if (!is_of(a->at[i], NODE_NUMBER) || !node_is_int(a->at[i], &edges[i - 1]) ||
            edges[i - 1] < 0 || edges[i - 1] > len)
            return why_set(why, ERR_INVALID, "error calling slice: index out of range");
    if (edges[0] > edges[1])
        return why_set(why, ERR_INVALID, "error calling slice: invalid slice index: %lld > %lld",
                       (long long)edges[0], (long long)edges[1]);
    if (n->type == NODE_STRING) {
        *ret = go_string(a->arena, n->text + edges[0], (size_t)(edges[1] - edges[0]));
        return ERR_OK;
    }
    node_t *list = node_new(a->arena, NODE_LIST);
    int64_t i = 0;
    for (const node_t *item = n->first; item; item = item->next, i++)
        if (i >= edges[0] && i < edges[1]) node_add(list, node_dup(a->arena, item));
    *ret = list;
    return ERR_OK;
}

// kubectl's own: does this path of keys and indexes lead anywhere?
static err_t exists(const arguments_t *a, const node_t **ret, why_t *why) {
    const node_t *found = NULL;
    why_t ignored;
    *ret = go_bool(a->arena, index_(a, &found, &ignored) == ERR_OK && found);
    return ERR_OK;
}

static err_t base64decode(const arguments_t *a, const node_t **ret, why_t *why) {
    if (!a->len || !is_of(a->at[0], NODE_STRING))
        return why_set(why, ERR_INVALID, "error calling base64decode: want a string");
    const node_t *n = a->at[0];
    size_t len = 0;
    char *bytes = base64_decode(a->arena, n->text, n->text_len, &len);
    if (!bytes) return why_set(why, ERR_INVALID, "error calling base64decode: illegal base64 data");
    *ret = go_string(a->arena, bytes, len);
    return ERR_OK;
}

// ---- escaping -----------------------------------------------------------------------------------
static const node_t *printed(const arguments_t *a) {
    const node_t *all;
    (void)print(a, &all, NULL);
    return all;
}

static err_t html(const arguments_t *a, const node_t **ret, why_t *why) {
    text_t out = {.arena = a->arena};
    const node_t *in = printed(a);
    static const char *const names[128] = {
        ['"'] = "&#34;", ['\''] = "&#39;", ['&'] = "&amp;", ['<'] = "&lt;", ['>'] = "&gt;"};
    for (size_t i = 0; i < in->text_len; i++) {
        const char *name = in->text[i] > 0 ? names[(uint8_t)in->text[i]] : NULL;
        if (name)
            text_add(&out, name);
        else
            text_addc(&out, in->text[i]);
    }
    *ret = as_string(a, &out);
    return ERR_OK;
}

static err_t js(const arguments_t *a, const node_t **ret, why_t *why) {
    text_t out = {.arena = a->arena};
    const node_t *in = printed(a);
    for (size_t i = 0; i < in->text_len; i++) {
        char c = in->text[i];
        if (strchr("\\'\"", c) && c)
            text_addf(&out, "\\%c", c);
        else if ((unsigned char)c < ' ' || strchr("<>&=", c))
            text_addf(&out, "\\u%04X", c);
        else
            text_addc(&out, c);
    }
    *ret = as_string(a, &out);
    return ERR_OK;
}

static err_t urlquery(const arguments_t *a, const node_t **ret, why_t *why) {
    text_t out = {.arena = a->arena};
    const node_t *in = printed(a);
    for (size_t i = 0; i < in->text_len; i++)
        if (in->text[i] == ' ')
            text_addc(&out, '+');
        else
            percent_encode(&out, &in->text[i], 1, "-_.~");
    *ret = as_string(a, &out);
    return ERR_OK;
}

// ---- by name ------------------------------------------------------------------------------------
typedef err_t function_fn(const arguments_t *args, const node_t **ret_value, why_t *why);
static const struct {
    const char *name;
    function_fn *call;
} functions[] = {
    {"and", and_},       {"base64decode", base64decode},
    {"eq", eq},          {"exists", exists},
    {"ge", ge},          {"gt", gt},
    {"html", html},      {"index", index_},
    {"js", js},          {"le", le},
    {"len", len_},       {"lt", lt},
    {"ne", ne},          {"not", not_},
    {"or", or_},         {"print", print},
    {"printf", printf_}, {"println", println},
    {"slice", slice_},   {"urlquery", urlquery},
};

static function_fn *function_of(const char *name) {
    for (size_t i = 0; i < LENGTH_OF(functions); i++)
        if (streq(functions[i].name, name)) return functions[i].call;
    return NULL;
}

bool gotemplate_has_function(const char *name) { return function_of(name) != NULL; }

err_t gotemplate_call(const char *name, const arguments_t *args, const node_t **ret_value,
                      why_t *why) {
    function_fn *call = function_of(name);
    if (!call) return why_set(why, ERR_INVALID, "function \"%s\" not defined", name);
    return call(args, ret_value, why);
}
