// Lists and sets; indexOf, which strings have, too.
#include "runtime/api/cel/cel_parts.h"
#include "runtime/base/utf8.h"

// ---- places -------------------------------------------------------------------------------------
static int64_t characters_before(const char *text, const char *at) {
    int64_t count = 0;
    for (; text < at; text++) count += ((uint8_t)*text & 0xc0) != 0x80;
    return count;
}

// Returns the last place of `what` that begins at `from` or before it, or NULL.
static const char *last_place(const cel_value_t *in, const cel_value_t *what, const char *from) {
    if (what->len > in->len) return NULL;
    if (from > in->text + in->len - what->len) from = in->text + in->len - what->len;
    for (const char *at = from; at >= in->text; at--)
        if (memcmp(at, what->text, what->len) == 0) return at;
    return NULL;
}

static cel_value_t index_in_text(cel_run_t *run, const cel_value_t *a, size_t len, bool is_last) {
    if (a[1].type != CEL_STRING || (len > 2 && a[2].type != CEL_INT)) return cel_no_overload(run);
    if (!cel_pay(run, is_last ? a->len / 4 + a->len * a[1].len / 100 : 0))
        return cel_error(run, CEL_COSTLY);
    if (len > 2 && !a[1].len) return a[2];
    if (len > 2 && a[2].integer < 0)
        return cel_error(run, "index out of range: %lld", (long long)a[2].integer);
    const char *end = a->text + a->len, *from = is_last && len == 2 ? end : a->text;
    for (int64_t skip = len > 2 ? a[2].integer : 0; skip > 0 && from < end; skip--) {
        size_t used;
        (void)utf8_at(from, (size_t)(end - from), &used);
        from += used;
    }
    if (len > 2 && from == end) return cel_int(-1);
    const char *at = is_last ? last_place(a, &a[1], from)
                             : memmem(from, (size_t)(end - from), a[1].text, a[1].len);
    return cel_int(at ? characters_before(a->text, at) : -1);
}

static cel_value_t index_in_list(cel_run_t *run, const cel_value_t *a, bool is_last) {
    if (a[0].type != CEL_LIST) return cel_no_overload(run);
    const cel_items_t *items = cel_items(run, a);
    for (size_t i = 0; i < items->len; i++) {
        size_t at = is_last ? items->len - 1 - i : i;
        if (cel_is_equal(run, &items->at[at], &a[1])) return cel_int((int64_t)at);
    }
    return cel_int(-1);
}

static cel_value_t index_of(cel_run_t *run, const cel_value_t *a, size_t len) {
    return a->type == CEL_STRING ? index_in_text(run, a, len, false) : index_in_list(run, a, false);
}
static cel_value_t last_index_of(cel_run_t *run, const cel_value_t *a, size_t len) {
    return a->type == CEL_STRING ? index_in_text(run, a, len, true) : index_in_list(run, a, true);
}

// ---- order and sums -----------------------------------------------------------------------------
static cel_value_t is_sorted(cel_run_t *run, const cel_value_t *a, size_t len) {
    if (a->type != CEL_LIST) return cel_no_overload(run);
    const cel_items_t *items = cel_items(run, a);
    if (!cel_pay(run, cel_compare_steps(items->at, items->len))) return cel_error(run, CEL_COSTLY);
    for (size_t i = 1; i < items->len; i++) {
        int order;
        if (!cel_compare(&items->at[i - 1], &items->at[i], &order)) return cel_no_overload(run);
        if (order > 0) return cel_of_bool(false);
    }
    return cel_of_bool(true);
}

static cel_value_t extreme(cel_run_t *run, const cel_value_t *a, const char *name, int wanted) {
    if (a->type != CEL_LIST) return cel_no_overload(run);
    const cel_items_t *items = cel_items(run, a);
    if (!items->len) return cel_error(run, "%s called on empty list", name);
    if (!cel_pay(run, cel_compare_steps(items->at, items->len))) return cel_error(run, CEL_COSTLY);
    const cel_value_t *best = &items->at[0];
    for (size_t i = 1; i < items->len; i++) {
        int order;
        if (!cel_compare(&items->at[i], best, &order)) return cel_no_overload(run);
        if (order == wanted) best = &items->at[i];
    }
    return *best;
}
static cel_value_t min(cel_run_t *run, const cel_value_t *a, size_t len) {
    return extreme(run, a, "min", -1);
}
static cel_value_t max(cel_run_t *run, const cel_value_t *a, size_t len) {
    return extreme(run, a, "max", 1);
}

static cel_value_t sum(cel_run_t *run, const cel_value_t *a, size_t len) {
    bool is_known;
    const cel_function_t *add = cel_find_function("_+_", false, 2, &is_known);
    if (a->type != CEL_LIST) return cel_no_overload(run);
    const cel_items_t *items = cel_items(run, a);
    cel_value_t total = items->len ? items->at[0] : cel_int(0);
    for (size_t i = 1; i < items->len && total.type != CEL_ERROR && cel_pay(run, 1); i++)
        total = add->call(run, (cel_value_t[]){total, items->at[i]}, 2);
    return total;
}

// ---- sets ---------------------------------------------------------------------------------------
static bool has_item(cel_run_t *run, const cel_items_t *items, const cel_value_t *v) {
    for (size_t i = 0; i < items->len; i++)
        if (cel_is_equal(run, &items->at[i], v)) return true;
    return false;
}

static size_t common(cel_run_t *run, const cel_value_t *in, const cel_value_t *of) {
    const cel_items_t *x = cel_items(run, in), *y = cel_items(run, of);
    size_t count = 0;
    for (size_t i = 0; i < y->len && cel_pay(run, 1); i++) count += has_item(run, x, &y->at[i]);
    return count;
}

#define SET_FUNCTION(name, expression)                                                   \
    static cel_value_t name(cel_run_t *run, const cel_value_t *a, size_t len) {          \
        if (a[0].type != CEL_LIST || a[1].type != CEL_LIST) return cel_no_overload(run); \
        return cel_of_bool(expression);                                                  \
    }
SET_FUNCTION(contains_all, common(run, &a[0], &a[1]) == cel_items(run, &a[1])->len)
SET_FUNCTION(intersects, common(run, &a[0], &a[1]) > 0)
SET_FUNCTION(are_equivalent, common(run, &a[0], &a[1]) == cel_items(run, &a[1])->len &&
                                 common(run, &a[1], &a[0]) == cel_items(run, &a[0])->len)

const cel_function_t cel_list_functions[] = {
    {"indexOf", index_of, 2, 3, .is_method = true},
    {"lastIndexOf", last_index_of, 2, 3, .is_method = true},
    {"isSorted", is_sorted, 1, 1, .is_method = true},
    {"min", min, 1, 1, .is_method = true},
    {"max", max, 1, 1, .is_method = true},
    {"sum", sum, 1, 1, .is_method = true},
    {"sets.contains", contains_all, 2, 2, .is_global = true},
    {"sets.intersects", intersects, 2, 2, .is_global = true},
    {"sets.equivalent", are_equivalent, 2, 2, .is_global = true},
    {0},
};
