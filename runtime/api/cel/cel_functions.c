// Operators, conversions between types, and optional values.
#include "runtime/api/cel/cel_net.h"
#include "runtime/api/cel/cel_parts.h"
#include "runtime/api/values/quantity.h"
#include "runtime/base/hash.h"
#include "runtime/base/utf8.h"
#include "runtime/format/rfc3339.h"
#include <errno.h>
#include <math.h>

#define NANOS 1000000000ll

// ---- comparing ----------------------------------------------------------------------------------
static cel_value_t equal(cel_run_t *run, const cel_value_t *a, size_t len) {
    return cel_of_bool(cel_is_equal(run, &a[0], &a[1]));
}
static cel_value_t not_equal(cel_run_t *run, const cel_value_t *a, size_t len) {
    return cel_of_bool(!cel_is_equal(run, &a[0], &a[1]));
}

#define ORDER(name, condition)                                                  \
    static cel_value_t name(cel_run_t *run, const cel_value_t *a, size_t len) { \
        int order;                                                              \
        if (!cel_compare(&a[0], &a[1], &order)) return cel_no_overload(run);    \
        return cel_of_bool(condition);                                          \
    }
ORDER(less, order < 0)
ORDER(more, order > 0)
ORDER(at_most, order <= 0)
ORDER(at_least, order >= 0)

static cel_value_t in(cel_run_t *run, const cel_value_t *a, size_t len) {
    cel_value_t found;
    if (a[1].type == CEL_MAP) return cel_of_bool(cel_map_get(run, &a[1], &a[0], &found));
    if (a[1].type != CEL_LIST) return cel_no_overload(run);
    const cel_items_t *items = cel_items(run, &a[1]);
    for (size_t i = 0; i < items->len; i++)
        if (cel_is_equal(run, &items->at[i], &a[0])) return cel_of_bool(true);
    return cel_of_bool(false);
}

static cel_value_t not(cel_run_t *run, const cel_value_t *a, size_t len) {
    return a->type == CEL_BOOL ? cel_of_bool(!a->is_true) : cel_no_overload(run);
}

// ---- calculating --------------------------------------------------------------------------------
static cel_value_t overflow(cel_run_t *run) { return cel_error(run, "return error for overflow"); }

static cel_value_t timestamp_of(cel_run_t *run, __int128 nanos) {
    __int128 seconds = nanos / NANOS, rest = nanos % NANOS;
    if (rest < 0) rest += NANOS, seconds--;
    // From the year 1 to the year 9999.
    if (seconds < -62135596800ll || seconds > 253402300799ll)
        return cel_error(run, "timestamp overflow");
    return (
        cel_value_t){.type = CEL_TIMESTAMP, .seconds = (int64_t)seconds, .nanos = (int32_t)rest};
}

static __int128 nanos_of(const cel_value_t *v) {
    return v->type == CEL_DURATION ? v->integer : (__int128)v->seconds * NANOS + v->nanos;
}

static cel_value_t duration_of(cel_run_t *run, __int128 nanos) {
    if (nanos > INT64_MAX || nanos < INT64_MIN) return overflow(run);
    return (cel_value_t){.type = CEL_DURATION, .integer = (int64_t)nanos};
}

static cel_value_t joined(cel_run_t *run, const cel_value_t *a, const cel_value_t *b) {
    cel_pay(run, (a->len + b->len) / 10);
    char *text = arena_alloc(run->arena, a->len + b->len + 1);
    memcpy(text, a->text, a->len);
    memcpy(text + a->len, b->text, b->len);
    return (cel_value_t){.type = a->type, .text = text, .len = a->len + b->len};
}

static bool is_same_item(cel_run_t *run, const char *const *keys, const cel_value_t *a,
                         const cel_value_t *b) {
    if (!keys || a->type != CEL_MAP || b->type != CEL_MAP) return cel_is_equal(run, a, b);
    for (; *keys; keys++) {
        const cel_value_t key = cel_of_text(*keys);
        cel_value_t x = {.type = CEL_NULL}, y = x;
        (void)cel_map_get(run, a, &key, &x);
        (void)cel_map_get(run, b, &key, &y);
        if (!cel_is_equal(run, &x, &y)) return false;
    }
    return true;
}

// Equal items have equal hashes. Only texts and numbers count.
static uint32_t item_hash(cel_run_t *run, const char *const *keys, const cel_value_t *v) {
    uint32_t hash = 0;
    for (; keys && v->type == CEL_MAP && *keys; keys++) {
        const cel_value_t key = cel_of_text(*keys);
        cel_value_t part;
        if (cel_map_get(run, v, &key, &part)) hash = hash * 31 + item_hash(run, NULL, &part);
    }
    if (v->type == CEL_STRING && cel_pay(run, v->len / 64)) return hash_fnv32a(v->text, v->len);
    if (v->type == CEL_INT || v->type == CEL_UINT) return (uint32_t)v->natural;
    if (v->type == CEL_DOUBLE && fabs(v->real) < (double)INT64_MAX)
        return (uint32_t)(int64_t)v->real;
    return hash;
}

// `at` has the items of `x`, and room for those of `y`. These take the place of the same item.
static cel_value_t merged_lists(cel_run_t *run, cel_value_t *at, const cel_items_t *x,
                                const cel_items_t *y) {
    const size_t all = x->len + y->len;
    // Chains of the items with one hash. They hold places plus 1, and end with 0.
    uint32_t *first = ARENA_ARRAY(run->arena, uint32_t, all + 1);
    uint32_t *next = ARENA_ARRAY(run->arena, uint32_t, all + 1);
    uint32_t len = 0;
    for (size_t i = 0; i < all; i++) {
        const cel_value_t item = i < x->len ? at[i] : y->at[i - x->len];
        uint32_t *chain = &first[item_hash(run, x->identity, &item) % all];
        uint32_t found = i < x->len ? 0 : *chain;
        while (found && run->cost > 0 && !is_same_item(run, x->identity, &at[found - 1], &item))
            found = next[found];
        if (run->cost <= 0) return cel_error(run, CEL_COSTLY);
        if (!found) {
            next[found = ++len] = *chain;
            *chain = found;
        }
        at[found - 1] = item;
    }
    return cel_set(run->arena, at, len, x->identity);
}

static cel_value_t joined_lists(cel_run_t *run, const cel_value_t *a, const cel_value_t *b) {
    const cel_items_t *x = cel_items(run, a), *y = cel_items(run, b);
    if (!cel_pay(run, (x->len + y->len) * 2)) return cel_error(run, CEL_COSTLY);
    cel_value_t *at = ARENA_ARRAY(run->arena, cel_value_t, x->len + y->len + 1);
    if (x->len) memcpy(at, x->at, x->len * sizeof *at);
    if (x->is_unordered) return merged_lists(run, at, x, y);
    if (y->len) memcpy(at + x->len, y->at, y->len * sizeof *at);
    return cel_list(run->arena, at, x->len + y->len);
}

static cel_value_t add_others(cel_run_t *run, const cel_value_t *a) {
    bool is_time = a[0].type == CEL_TIMESTAMP || a[1].type == CEL_TIMESTAMP;
    if ((a[0].type == CEL_DURATION || a[1].type == CEL_DURATION) &&
        (is_time || a[0].type == a[1].type))
        return is_time ? timestamp_of(run, nanos_of(&a[0]) + nanos_of(&a[1]))
                       : duration_of(run, nanos_of(&a[0]) + nanos_of(&a[1]));
    if (a[0].type != a[1].type) return cel_no_overload(run);
    if (a[0].type == CEL_STRING || a[0].type == CEL_BYTES) return joined(run, &a[0], &a[1]);
    return a[0].type == CEL_LIST ? joined_lists(run, &a[0], &a[1]) : cel_no_overload(run);
}

static cel_value_t subtract_others(cel_run_t *run, const cel_value_t *a) {
    bool are_times = a[0].type == CEL_TIMESTAMP && a[1].type == CEL_TIMESTAMP;
    if (a[1].type != CEL_DURATION && !are_times) return cel_no_overload(run);
    if (a[0].type == CEL_TIMESTAMP && !are_times)
        return timestamp_of(run, nanos_of(&a[0]) - nanos_of(&a[1]));
    return are_times || a[0].type == CEL_DURATION
               ? duration_of(run, nanos_of(&a[0]) - nanos_of(&a[1]))
               : cel_no_overload(run);
}

static cel_value_t other_types(cel_run_t *run, const cel_value_t *a) {
    return cel_no_overload(run);
}

// A whole number in JSON may stand for a double: beside one it is one.
static bool make_doubles(const cel_value_t *a, double ret[2]) {
    if (a[0].type != CEL_DOUBLE && a[1].type != CEL_DOUBLE) return false;
    for (int i = 0; i < 2; i++) {
        if (a[i].type != CEL_INT && a[i].type != CEL_DOUBLE) return false;
        ret[i] = a[i].type == CEL_INT ? (double)a[i].integer : a[i].real;
    }
    return true;
}

#define CALCULATION(name, sign, checked, others)                                        \
    static cel_value_t name(cel_run_t *run, const cel_value_t *a, size_t len) {         \
        cel_value_t v = {.type = a[0].type};                                            \
        double reals[2];                                                                \
        if (a[0].type == a[1].type && v.type == CEL_INT)                                \
            return checked(&v.integer, a[0].integer, a[1].integer) ? overflow(run) : v; \
        if (a[0].type == a[1].type && v.type == CEL_UINT)                               \
            return checked(&v.natural, a[0].natural, a[1].natural) ? overflow(run) : v; \
        if (!make_doubles(a, reals)) return others(run, a);                             \
        return (cel_value_t){.type = CEL_DOUBLE, .real = reals[0] sign reals[1]};       \
    }
CALCULATION(add, +, ckd_add, add_others)
CALCULATION(subtract, -, ckd_sub, subtract_others)
CALCULATION(multiply, *, ckd_mul, other_types)

static cel_value_t divide(cel_run_t *run, const cel_value_t *a, size_t len) {
    double reals[2];
    if (make_doubles(a, reals))
        return (cel_value_t){.type = CEL_DOUBLE, .real = reals[0] / reals[1]};
    if (a[0].type != a[1].type) return cel_no_overload(run);
    if (a[0].type != CEL_INT && a[0].type != CEL_UINT) return cel_no_overload(run);
    if (!a[1].natural) return cel_error(run, "division by zero");
    if (a[0].type == CEL_UINT)
        return (cel_value_t){.type = CEL_UINT, .natural = a[0].natural / a[1].natural};
    bool is_too_large = a[0].integer == INT64_MIN && a[1].integer == -1;
    return is_too_large ? overflow(run) : cel_int(a[0].integer / a[1].integer);
}

static cel_value_t modulo(cel_run_t *run, const cel_value_t *a, size_t len) {
    if (a[0].type != a[1].type || (a[0].type != CEL_INT && a[0].type != CEL_UINT))
        return cel_no_overload(run);
    if (!a[1].natural) return cel_error(run, "modulus by zero");
    if (a[0].type == CEL_UINT)
        return (cel_value_t){.type = CEL_UINT, .natural = a[0].natural % a[1].natural};
    return a[1].integer == -1 ? cel_int(0) : cel_int(a[0].integer % a[1].integer);
}

static cel_value_t negate(cel_run_t *run, const cel_value_t *a, size_t len) {
    if (a->type == CEL_DOUBLE) return (cel_value_t){.type = CEL_DOUBLE, .real = -a->real};
    if (a->type != CEL_INT && a->type != CEL_DURATION) return cel_no_overload(run);
    if (a->integer == INT64_MIN) return overflow(run);
    return (cel_value_t){.type = a->type, .integer = -a->integer};
}

const cel_function_t cel_operators[] = {
    {"_==_", equal, 2, 2, .is_global = true},
    {"_!=_", not_equal, 2, 2, .is_global = true},
    {"_<_", less, 2, 2, .is_global = true},
    {"_<=_", at_most, 2, 2, .is_global = true},
    {"_>_", more, 2, 2, .is_global = true},
    {"_>=_", at_least, 2, 2, .is_global = true},
    {"@in", in, 2, 2, .is_global = true},
    {"!_", not, 1, 1, .is_global = true},
    {"_+_", add, 2, 2, .is_global = true},
    {"_-_", subtract, 2, 2, .is_global = true},
    {"_*_", multiply, 2, 2, .is_global = true},
    {"_/_", divide, 2, 2, .is_global = true},
    {"_%_", modulo, 2, 2, .is_global = true},
    {"-_", negate, 1, 1, .is_global = true},
    {0},
};

// ---- conversions --------------------------------------------------------------------------------
static cel_value_t to_int(cel_run_t *run, const cel_value_t *a, size_t len) {
    char *end;
    errno = 0;
    switch (a->type) {
    case CEL_INT: return *a;
    case CEL_UINT: return a->natural > INT64_MAX ? overflow(run) : cel_int(a->integer);
    case CEL_TIMESTAMP: return cel_int(a->seconds);
    case CEL_DURATION: return cel_int(a->integer);
    case CEL_DOUBLE:
        return a->real > -9223372036854775808.0 && a->real < 9223372036854775808.0
                   ? cel_int((int64_t)a->real)
                   : overflow(run);
    case CEL_STRING: {
        int64_t v = strtoll(a->text, &end, 10);
        bool is_number = a->len && !*end && !errno && !strchr(" \t\n\r\v\f", *a->text);
        return is_number
                   ? cel_int(v)
                   : cel_error(run, "strconv.ParseInt: parsing \"%s\": invalid syntax", a->text);
    }
    default: return cel_no_overload(run);
    }
}

static cel_value_t to_uint(cel_run_t *run, const cel_value_t *a, size_t len) {
    char *end;
    cel_value_t v = {.type = CEL_UINT};
    errno = 0;
    switch (a->type) {
    case CEL_UINT: return *a;
    case CEL_INT: v.natural = a->natural; return a->integer < 0 ? overflow(run) : v;
    case CEL_DOUBLE:
        if (!(a->real >= 0 && a->real < 18446744073709551616.0)) return overflow(run);
        v.natural = (uint64_t)a->real;
        return v;
    case CEL_STRING:
        v.natural = strtoull(a->text, &end, 10);
        return a->len && !*end && !errno && *a->text >= '0' && *a->text <= '9'
                   ? v
                   : cel_error(run, "strconv.ParseUint: parsing \"%s\": invalid syntax", a->text);
    default: return cel_no_overload(run);
    }
}

static cel_value_t to_double(cel_run_t *run, const cel_value_t *a, size_t len) {
    char *end;
    cel_value_t v = {.type = CEL_DOUBLE};
    switch (a->type) {
    case CEL_DOUBLE: return *a;
    case CEL_INT: v.real = (double)a->integer; return v;
    case CEL_UINT: v.real = (double)a->natural; return v;
    case CEL_STRING:
        v.real = strtod(a->text, &end);
        return a->len && !*end && !strchr(" \t\n\r\v\f", *a->text)
                   ? v
                   : cel_error(run, "strconv.ParseFloat: parsing \"%s\": invalid syntax", a->text);
    default: return cel_no_overload(run);
    }
}

static cel_value_t to_bool(cel_run_t *run, const cel_value_t *a, size_t len) {
    static const char *const yes[] = {"1", "t", "T", "true", "TRUE", "True"};
    static const char *const no[] = {"0", "f", "F", "false", "FALSE", "False"};
    if (a->type == CEL_BOOL) return *a;
    if (a->type != CEL_STRING) return cel_no_overload(run);
    for (size_t i = 0; i < LENGTH_OF(yes); i++)
        if (streq(a->text, yes[i]) || streq(a->text, no[i]))
            return cel_of_bool(streq(a->text, yes[i]));
    return cel_error(run, "strconv.ParseBool: parsing \"%s\": invalid syntax", a->text);
}

// Returns the shortest text that reads back as the same number, as Go's %g does.
static const char *double_text(cel_run_t *run, double v) {
    enum { DIGITS_MAX = 17, DIGIT_STEPS = 25, EXPONENT_MIN = -4, EXPONENT_END = 6 };
    char text[32];
    if (isnan(v)) return "NaN";
    if (isinf(v)) return v < 0 ? "-Inf" : "+Inf";
    int decimals = 0;
    for (; decimals < DIGITS_MAX; decimals++) {
        cel_pay(run, DIGIT_STEPS);
        snprintf(text, sizeof text, "%.*e", decimals, v);
        if (strtod(text, NULL) == v) break;
    }
    int exponent = (int)strtol(strchr(text, 'e') + 1, NULL, 10);
    if (exponent < EXPONENT_MIN || exponent >= EXPONENT_END) return arena_strdup(run->arena, text);
    return arena_printf(run->arena, "%.*f", decimals > exponent ? decimals - exponent : 0, v);
}

static const char *time_text(arena_t *arena, const cel_value_t *v) {
    char text[TIME_TEXT_MAX];
    if (v->type == CEL_DURATION)
        return arena_printf(arena, "%s%lld.%09llds", v->integer < 0 ? "-" : "",
                            llabs(v->integer / NANOS), llabs(v->integer % NANOS));
    rfc3339_print(v->seconds, v->nanos, v->nanos ? 9 : 0, text);
    return arena_strdup(arena, text);
}

// "1.500000000s" -> "1.5s"
static const char *without_zeros(arena_t *arena, const char *text) {
    size_t len = strlen(text) - 1;
    while (text[len - 1] == '0') len--;
    if (text[len - 1] == '.') len--;
    return arena_printf(arena, "%.*s%c", (int)len, text, text[strlen(text) - 1]);
}

static cel_value_t to_string(cel_run_t *run, const cel_value_t *a, size_t len) {
    enum { PRINT_STEPS = 8 };
    arena_t *arena = run->arena;
    cel_pay(run, PRINT_STEPS);
    switch (a->type) {
    case CEL_STRING: return *a;
    case CEL_BYTES:
        return utf8_is_valid(a->text, a->len) ? cel_string(a->text, a->len)
                                              : cel_error(run, "invalid UTF-8 in bytes, cannot "
                                                               "convert to string");
    case CEL_BOOL: return cel_of_text(a->is_true ? "true" : "false");
    case CEL_INT: return cel_of_text(arena_printf(arena, "%lld", (long long)a->integer));
    case CEL_UINT: return cel_of_text(arena_printf(arena, "%llu", (unsigned long long)a->natural));
    case CEL_DOUBLE: return cel_of_text(double_text(run, a->real));
    case CEL_DURATION: return cel_of_text(without_zeros(arena, time_text(arena, a)));
    case CEL_TIMESTAMP:
        return cel_of_text(a->nanos ? without_zeros(arena, time_text(arena, a))
                                    : time_text(arena, a));
    case CEL_IP:
    case CEL_CIDR: return cel_of_text(cel_net_text(arena, a));
    default: return cel_no_overload(run);
    }
}

static cel_value_t to_bytes(cel_run_t *run, const cel_value_t *a, size_t len) {
    if (a->type != CEL_STRING && a->type != CEL_BYTES) return cel_no_overload(run);
    return (cel_value_t){.type = CEL_BYTES, .text = a->text, .len = a->len};
}

static cel_value_t to_dyn(cel_run_t *run, const cel_value_t *a, size_t len) { return *a; }

static cel_value_t type_of(cel_run_t *run, const cel_value_t *a, size_t len) {
    const char *name = cel_type_name(a);
    return (cel_value_t){.type = CEL_TYPE, .text = name, .len = strlen(name)};
}

// ---- optional values ----------------------------------------------------------------------------
static cel_value_t optional_of(cel_run_t *run, const cel_value_t *a, size_t len) {
    return cel_optional(run->arena, a);
}
static cel_value_t optional_none(cel_run_t *run, const cel_value_t *a, size_t len) {
    return cel_optional(run->arena, NULL);
}

static bool is_zero(cel_run_t *run, const cel_value_t *v) {
    switch (v->type) {
    case CEL_NULL: return true;
    case CEL_BOOL: return !v->is_true;
    case CEL_INT:
    case CEL_UINT:
    case CEL_DURATION: return !v->integer;
    case CEL_DOUBLE: return v->real == 0;
    case CEL_STRING:
    case CEL_BYTES: return !v->len;
    case CEL_LIST:
    case CEL_MAP: return !cel_items(run, v)->len;
    default: return false;
    }
}

static cel_value_t optional_of_value(cel_run_t *run, const cel_value_t *a, size_t len) {
    return cel_optional(run->arena, is_zero(run, a) ? NULL : a);
}
static cel_value_t has_value(cel_run_t *run, const cel_value_t *a, size_t len) {
    return a->type == CEL_OPTIONAL ? cel_of_bool(a->of != NULL) : cel_no_overload(run);
}
static cel_value_t value_of(cel_run_t *run, const cel_value_t *a, size_t len) {
    if (a->type != CEL_OPTIONAL) return cel_no_overload(run);
    return a->of ? *a->of : cel_error(run, "optional.none() dereference");
}
// As in cel-go, both return a target that is not optional. Published policies rely on that.
static cel_value_t or_value(cel_run_t *run, const cel_value_t *a, size_t len) {
    return len == 1 && a->type == CEL_OPTIONAL ? *a->of : a[len - 1];
}
static cel_value_t or_other(cel_run_t *run, const cel_value_t *a, size_t len) { return a[len - 1]; }

const cel_function_t cel_conversions[] = {
    {"int", to_int, 1, 1, .is_global = true},
    {"uint", to_uint, 1, 1, .is_global = true},
    {"double", to_double, 1, 1, .is_global = true},
    {"bool", to_bool, 1, 1, .is_global = true},
    {"string", to_string, 1, 1, .is_global = true},
    {"bytes", to_bytes, 1, 1, .is_global = true},
    {"dyn", to_dyn, 1, 1, .is_global = true},
    {"type", type_of, 1, 1, .is_global = true},
    {"optional.of", optional_of, 1, 1, .is_global = true},
    {"optional.none", optional_none, 0, 0, .is_global = true},
    {"optional.ofNonZeroValue", optional_of_value, 1, 1, .is_global = true},
    {"hasValue", has_value, 1, 1, .is_method = true},
    {"value", value_of, 1, 1, .is_method = true},
    {"orValue", or_value, 2, 2, .is_method = true, .takes_default = true},
    {"or", or_other, 2, 2, .is_method = true, .takes_default = true},
    {0},
};
