// Strings. Positions and lengths count characters, not bytes.
#include "runtime/api/cel/cel_parts.h"
#include "runtime/api/tree/node.h"
#include "runtime/api/values/pattern.h"
#include "runtime/base/utf8.h"
#include "runtime/format/hex.h"
#include <ctype.h>
#include <math.h>

static bool are_strings(const cel_value_t *a, size_t len) {
    for (size_t i = 0; i < len; i++)
        if (a[i].type != CEL_STRING) return false;
    return true;
}
#define NEEDS_STRINGS(count) \
    if (!are_strings(a, count)) return cel_no_overload(run)

// ---- characters ---------------------------------------------------------------------------------
// The byte where character `index` begins; false: there is none, not even the end.
static bool byte_of(const cel_value_t *s, int64_t index, size_t *ret) {
    size_t at = 0;
    for (; index > 0 && at < s->len; index--) do
            at++;
        while (at < s->len && ((uint8_t)s->text[at] & 0xc0) == 0x80);
    *ret = at;
    return index == 0;
}

static cel_value_t size(cel_run_t *run, const cel_value_t *a, size_t len) {
    switch (a->type) {
    case CEL_STRING: return cel_int((int64_t)utf8_count(a->text, a->len));
    case CEL_BYTES: return cel_int((int64_t)a->len);
    case CEL_LIST:
    case CEL_MAP: return cel_int((int64_t)cel_items(run, a)->len);
    default: return cel_no_overload(run);
    }
}

static cel_value_t char_at(cel_run_t *run, const cel_value_t *a, size_t len) {
    size_t at, used = 0;
    if (a[0].type != CEL_STRING || a[1].type != CEL_INT) return cel_no_overload(run);
    if (!byte_of(&a[0], a[1].integer, &at))
        return cel_error(run, "index out of range: %lld", (long long)a[1].integer);
    if (at < a->len) (void)utf8_at(a->text + at, a->len - at, &used);
    return cel_string(arena_strndup(run->arena, a->text + at, used), used);
}

static cel_value_t substring(cel_run_t *run, const cel_value_t *a, size_t len) {
    size_t from, to = a->len;
    if (a[0].type != CEL_STRING || a[1].type != CEL_INT || (len > 2 && a[2].type != CEL_INT))
        return cel_no_overload(run);
    if (!byte_of(&a[0], a[1].integer, &from) || (len > 2 && !byte_of(&a[0], a[2].integer, &to)))
        return cel_error(
            run, "index out of range: %lld",
            (long long)a[len > 2 && byte_of(&a[0], a[1].integer, &from) ? 2 : 1].integer);
    if (to < from)
        return cel_error(run, "invalid substring range. start: %lld, end: %lld",
                         (long long)a[1].integer, (long long)a[2].integer);
    return cel_string(arena_strndup(run->arena, a->text + from, to - from), to - from);
}

// ---- looking ------------------------------------------------------------------------------------
static cel_value_t contains(cel_run_t *run, const cel_value_t *a, size_t len) {
    NEEDS_STRINGS(2);
    return cel_of_bool(memmem(a[0].text, a[0].len, a[1].text, a[1].len) != NULL);
}
static cel_value_t starts_with(cel_run_t *run, const cel_value_t *a, size_t len) {
    NEEDS_STRINGS(2);
    return cel_of_bool(a[0].len >= a[1].len && memcmp(a[0].text, a[1].text, a[1].len) == 0);
}
static cel_value_t ends_with(cel_run_t *run, const cel_value_t *a, size_t len) {
    NEEDS_STRINGS(2);
    return cel_of_bool(a[0].len >= a[1].len &&
                       memcmp(a[0].text + a[0].len - a[1].len, a[1].text, a[1].len) == 0);
}

// A pattern can come from the object, so compiling it has a cost.
static err_t open_pattern(cel_run_t *run, const cel_value_t *a, pattern_t **ret, why_t *why) {
    enum { COST_PER_STEP = 20, OPEN_COST = 10 };
    size_t steps = 0;
    if (!cel_pay(run, OPEN_COST + a[0].len / 10 * (a[1].len / 4 + 1))) // as in Kubernetes
        return why_set(why, ERR_INVALID, CEL_COSTLY);
    err_t err = pattern_open(a[1].text, ret, &steps, why);
    cel_pay(run, steps * COST_PER_STEP);
    return err;
}

static cel_value_t matches(cel_run_t *run, const cel_value_t *a, size_t len) {
    why_t why;
    NEEDS_STRINGS(2);
    pattern_t *pattern CLEANUP(pattern_close) = NULL;
    if (open_pattern(run, a, &pattern, &why))
        return cel_error(run, "error parsing regexp: %s", why.text);
    return cel_of_bool(pattern_has_match(pattern, a[0].text, a[0].len));
}

// Up to `max` matches of the whole pattern.
static cel_value_t find_matches(cel_run_t *run, const cel_value_t *a, int64_t max) {
    enum { BYTES_PER_COST = 256 };
    why_t why;
    pattern_t *pattern CLEANUP(pattern_close) = NULL;
    if (open_pattern(run, a, &pattern, &why))
        return cel_error(run, "error parsing regexp: %s", why.text);
    size_t found_max = max < 0 || (size_t)max > a[0].len ? a[0].len + 1 : (size_t)max;
    text_t found = {.arena = run->arena}; // holds cel_value_t
    size_t found_len = 0, from = 0, last_end = SIZE_MAX, at, size, used = 0;
    // Each search may read the rest of the text.
    while (from <= a[0].len && found_len < found_max &&
           cel_pay(run, 4 + (a[0].len - from) / BYTES_PER_COST) &&
           pattern_find(pattern, a[0].text, a[0].len, from, &at, &size)) {
        if (size || at != last_end) { // Go skips an empty match directly after another match
            cel_value_t one = cel_string(arena_strndup(run->arena, a[0].text + at, size), size);
            text_addn(&found, &one, sizeof one);
            found_len++;
        }
        last_end = from = at + size;
        if (size) continue;
        if (from < a[0].len) (void)utf8_at(a[0].text + from, a[0].len - from, &used);
        from += from < a[0].len ? used : 1;
    }
    return run->cost ? cel_list(run->arena, (const void *)found.at, found_len)
                     : cel_error(run, CEL_COSTLY);
}
static cel_value_t find(cel_run_t *run, const cel_value_t *a, size_t len) {
    NEEDS_STRINGS(2);
    cel_value_t found = find_matches(run, a, 1);
    if (found.type == CEL_ERROR) return found;
    return found.items->len ? found.items->at[0] : cel_of_text("");
}
static cel_value_t find_all(cel_run_t *run, const cel_value_t *a, size_t len) {
    NEEDS_STRINGS(2);
    if (len > 2 && a[2].type != CEL_INT) return cel_no_overload(run);
    return find_matches(run, a, len > 2 ? a[2].integer : -1);
}

// ---- changing -----------------------------------------------------------------------------------
static cel_value_t in_case(cel_run_t *run, const cel_value_t *a, int (*of)(int c)) {
    NEEDS_STRINGS(1);
    char *text = arena_strndup(run->arena, a->text, a->len);
    for (size_t i = 0; i < a->len; i++)
        if ((uint8_t)text[i] < 0x80) text[i] = (char)of((uint8_t)text[i]);
    return cel_string(text, a->len);
}
static cel_value_t lower(cel_run_t *run, const cel_value_t *a, size_t len) {
    return in_case(run, a, tolower);
}
static cel_value_t upper(cel_run_t *run, const cel_value_t *a, size_t len) {
    return in_case(run, a, toupper);
}

// Returns whether Unicode counts the character as white space.
static bool is_space(uint32_t c) {
    return (c >= 9 && c <= 13) || c == ' ' || c == 0x85 || c == 0xa0 || c == 0x1680 ||
           (c >= 0x2000 && c <= 0x200a) || c == 0x2028 || c == 0x2029 || c == 0x202f ||
           c == 0x205f || c == 0x3000;
}

static cel_value_t trim(cel_run_t *run, const cel_value_t *a, size_t len) {
    NEEDS_STRINGS(1);
    size_t from = 0, to = 0, used;
    for (size_t at = 0; at < a->len; at += used) {
        if (is_space(utf8_at(a->text + at, a->len - at, &used))) continue;
        if (!to) from = at;
        to = at + used;
    }
    return cel_string(arena_strndup(run->arena, a->text + from, to - from), to - from);
}

// The next place of `what`, which is "" between any two characters; NULL: none.
static const char *next_place(const char *at, const char *end, const cel_value_t *what) {
    if (what->len) return memmem(at, (size_t)(end - at), what->text, what->len);
    size_t used = 1;
    if (at < end) (void)utf8_at(at, (size_t)(end - at), &used);
    return at + used < end ? at + used : NULL;
}

static cel_value_t split(cel_run_t *run, const cel_value_t *a, size_t len) {
    NEEDS_STRINGS(2);
    if (len > 2 && a[2].type != CEL_INT) return cel_no_overload(run);
    int64_t max = len > 2 && a[2].integer >= 0 ? a[2].integer : INT64_MAX;
    const char *at = a[0].text, *end = at + a[0].len, *place;
    size_t count = 0;
    for (place = at; (int64_t)count < max && (place = next_place(place, end, &a[1])); count++)
        place += a[1].len;
    if (!cel_pay(run, count * 4)) return cel_error(run, CEL_COSTLY);
    cel_value_t *parts = ARENA_ARRAY(run->arena, cel_value_t, count + 1);
    count = 0;
    if (!max || (!a[0].len && !a[1].len)) return cel_list(run->arena, parts, 0);
    while ((int64_t)count + 1 < max && (place = next_place(at, end, &a[1]))) {
        parts[count++] =
            cel_string(arena_strndup(run->arena, at, (size_t)(place - at)), (size_t)(place - at));
        at = place + a[1].len;
    }
    parts[count++] = cel_string(at, (size_t)(end - at));
    return cel_list(run->arena, parts, count);
}

static cel_value_t replace(cel_run_t *run, const cel_value_t *a, size_t len) {
    NEEDS_STRINGS(3);
    if (len > 3 && a[3].type != CEL_INT) return cel_no_overload(run);
    int64_t max = len > 3 && a[3].integer >= 0 ? a[3].integer : INT64_MAX;
    const char *at = a[0].text, *end = at + a[0].len, *place;
    text_t out = {.arena = run->arena};
    if (!a[1].len && max-- > 0) text_addn(&out, a[2].text, a[2].len);
    for (; max > 0 && cel_pay(run, 1 + a[2].len / 10) && (place = next_place(at, end, &a[1]));
         max--) {
        text_addn(&out, at, (size_t)(place - at));
        text_addn(&out, a[2].text, a[2].len);
        at = place + a[1].len;
    }
    text_addn(&out, at, (size_t)(end - at));
    if (!a[1].len && a[0].len && max > 0) text_addn(&out, a[2].text, a[2].len);
    return cel_string(text_str(&out), out.len);
}

static cel_value_t join(cel_run_t *run, const cel_value_t *a, size_t len) {
    if (a[0].type != CEL_LIST || (len > 1 && a[1].type != CEL_STRING)) return cel_no_overload(run);
    const cel_items_t *items = cel_items(run, a);
    text_t out = {.arena = run->arena};
    for (size_t i = 0; i < items->len; i++) {
        if (items->at[i].type != CEL_STRING) return cel_no_overload(run);
        if (i && len > 1) text_addn(&out, a[1].text, a[1].len);
        text_addn(&out, items->at[i].text, items->at[i].len);
        if (!cel_pay(run, 1 + items->at[i].len / 10)) break;
    }
    return cel_string(text_str(&out), out.len);
}

static cel_value_t reverse(cel_run_t *run, const cel_value_t *a, size_t len) {
    if (a->type == CEL_LIST) return cel_reversed(run, a);
    NEEDS_STRINGS(1);
    char *text = arena_alloc(run->arena, a->len + 1);
    size_t used;
    for (size_t at = 0; at < a->len; at += used) {
        (void)utf8_at(a->text + at, a->len - at, &used);
        memcpy(text + a->len - at - used, a->text + at, used);
    }
    return cel_string(text, a->len);
}

// ---- printing -----------------------------------------------------------------------------------
static bool add_integer(text_t *out, char verb, const cel_value_t *v) {
    const bool is_flag = v->type == CEL_BOOL && verb == 'b';
    if (v->type != CEL_INT && v->type != CEL_UINT && !is_flag) return false;
    const bool is_negative = v->type == CEL_INT && v->integer < 0;
    uint64_t rest = is_flag ? v->is_true : is_negative ? -v->natural : v->natural;
    const unsigned base = verb == 'b' ? 2 : verb == 'o' ? 8 : verb == 'd' ? 10 : 16;
    char digits[64], *first = digits + sizeof digits;
    do *--first = (verb == 'X' ? "0123456789ABCDEF" : "0123456789abcdef")[rest % base];
    while (rest /= base);
    if (is_negative) text_addc(out, '-');
    text_addn(out, first, (size_t)(digits + sizeof digits - first));
    return true;
}

static bool add_number(text_t *out, char verb, int precision, const cel_value_t *v) {
    const bool is_text = v->type == CEL_STRING || v->type == CEL_BYTES;
    if (is_text && (verb == 'x' || verb == 'X')) {
        hex_add(out, v->text, v->len, verb == 'x' ? HEX_LOWER : HEX_UPPER);
        return true;
    }
    if (verb != 'f' && verb != 'e') return add_integer(out, verb, v);
    if (v->type == CEL_DOUBLE)
        text_addf(out, verb == 'f' ? "%.*f" : "%.*e", precision < 0 ? 6 : precision, v->real);
    return v->type == CEL_DOUBLE;
}

static void add_value(cel_run_t *run, text_t *out, const cel_value_t *v);

// In a list or a map, a value is printed as in an expression.
static void add_item(cel_run_t *run, text_t *out, const cel_value_t *v) {
    const bool is_time = v->type == CEL_TIMESTAMP || v->type == CEL_DURATION;
    if (v->type == CEL_BYTES) text_addc(out, 'b');
    if (is_time) text_add(out, v->type == CEL_DURATION ? "duration(\"" : "timestamp(\"");
    if (v->type == CEL_STRING || v->type == CEL_BYTES)
        json_write_string(out, v->text, v->len);
    else if (v->type == CEL_DOUBLE)
        text_addf(out, "%f", v->real);
    else
        add_value(run, out, v);
    if (is_time) text_add(out, "\")");
}

// Returns the entries of a map as texts, sorted.
static const cel_items_t *printed_entries(cel_run_t *run, const cel_items_t *map) {
    cel_value_t *entries = ARENA_ARRAY(run->arena, cel_value_t, map->len + 1);
    size_t len = 0;
    for (; len < map->len && cel_pay(run, 1); len++) {
        text_t entry = {.arena = run->arena};
        add_item(run, &entry, &map->keys[len]);
        text_addc(&entry, ':');
        add_item(run, &entry, &map->at[len]);
        entries[len] = cel_string(text_str(&entry), entry.len);
    }
    const cel_value_t sorted = cel_sorted_by(run, entries, entries, len);
    return sorted.type == CEL_LIST ? sorted.items : map;
}

static void add_value(cel_run_t *run, text_t *out, const cel_value_t *v) {
    if (v->type == CEL_LIST || v->type == CEL_MAP) {
        const bool is_list = v->type == CEL_LIST;
        const cel_items_t *items =
            is_list ? cel_items(run, v) : printed_entries(run, cel_items(run, v));
        text_addc(out, is_list ? '[' : '{');
        for (size_t i = 0; i < items->len && cel_pay(run, 1); i++) {
            if (i) text_add(out, ", ");
            (is_list ? add_item : add_value)(run, out, &items->at[i]);
        }
        text_addc(out, is_list ? ']' : '}');
        return;
    }
    enum { LOOKUP_STEPS = 8 };
    cel_pay(run, LOOKUP_STEPS);
    bool is_known;
    const cel_function_t *to_string = cel_find_function("string", false, 1, &is_known);
    cel_value_t text = v->type == CEL_NULL ? cel_of_text("null") : to_string->call(run, v, 1);
    text_addn(out, text.text, text.len);
}

// "%s is %d".format([a, b])
static cel_value_t format(cel_run_t *run, const cel_value_t *a, size_t len) {
    if (a[0].type != CEL_STRING || a[1].type != CEL_LIST) return cel_no_overload(run);
    const cel_items_t *items = cel_items(run, &a[1]);
    text_t out = {.arena = run->arena};
    size_t used = 0;
    for (const char *c = a[0].text; *c; c++) {
        if (*c != '%' || c[1] == '%') {
            text_addc(&out, *c);
            c += *c == '%';
            continue;
        }
        int precision = -1;
        if (*++c == '.') precision = (int)strtol(c + 1, (char **)&c, 10);
        if (!cel_pay(run, 20)) return cel_error(run, CEL_COSTLY);
        if (used == items->len) return cel_error(run, "index %zu out of range", used);
        const cel_value_t *v = &items->at[used++];
        if (*c == 's')
            add_value(run, &out, v);
        else if (!*c || !strchr("bdfexXo", *c) || precision > 100 ||
                 !add_number(&out, *c, precision, v))
            return cel_error(run,
                             "could not parse formatting clause: unrecognized formatting "
                             "clause \"%.1s\"",
                             c);
    }
    return cel_string(text_str(&out), out.len);
}

static cel_value_t quote(cel_run_t *run, const cel_value_t *a, size_t len) {
    NEEDS_STRINGS(1);
    text_t out = {.arena = run->arena};
    json_write_string(&out, a->text, a->len);
    return cel_string(text_str(&out), out.len);
}

// Writes a key as a part of a JSON pointer (RFC 6901).
static cel_value_t escape_key(cel_run_t *run, const cel_value_t *a, size_t len) {
    NEEDS_STRINGS(1);
    text_t out = {.arena = run->arena};
    for (size_t i = 0; i < a->len; i++) {
        if (a->text[i] == '~' || a->text[i] == '/')
            text_add(&out, a->text[i] == '~' ? "~0" : "~1");
        else
            text_addc(&out, a->text[i]);
    }
    return cel_string(text_str(&out), out.len);
}

const cel_function_t cel_text_functions[] = {
    {"size", size, 1, 1, .is_method = true, .is_global = true},
    {"contains", contains, 2, 2, .is_method = true},
    {"startsWith", starts_with, 2, 2, .is_method = true},
    {"endsWith", ends_with, 2, 2, .is_method = true},
    {"matches", matches, 2, 2, .is_method = true, .is_global = true},
    {"find", find, 2, 2, .is_method = true},
    {"findAll", find_all, 2, 3, .is_method = true},
    {"charAt", char_at, 2, 2, .is_method = true},
    {"substring", substring, 2, 3, .is_method = true},
    {"lowerAscii", lower, 1, 1, .is_method = true},
    {"upperAscii", upper, 1, 1, .is_method = true},
    {"trim", trim, 1, 1, .is_method = true},
    {"split", split, 2, 3, .is_method = true},
    {"replace", replace, 3, 4, .is_method = true},
    {"join", join, 1, 2, .is_method = true},
    {"reverse", reverse, 1, 1, .is_method = true},
    {"format", format, 2, 2, .is_method = true},
    {"strings.quote", quote, 1, 1, .is_global = true},
    {"jsonpatch.escapeKey", escape_key, 1, 1, .is_global = true},
    {0},
};
