// Lists in another order, or in parts: [3, 1, 2].sort(), lists.range(3), l.slice(0, 2).
#include "runtime/api/cel/cel_parts.h"
#include "runtime/base/budget.h"

enum { RANGE_STEPS = 10 }; // what an item of lists.range costs: it needs memory
// ---- sorted -------------------------------------------------------------------------------------
typedef struct {
    const cel_value_t *key, *value;
    size_t at; // before: equal ones keep their order
} sorted_t;

static int by_key(const void *a, const void *b) {
    const sorted_t *x = a, *y = b;
    int order = 0;
    (void)cel_compare(x->key, y->key, &order); // all can be: see below
    return order ? order : (x->at > y->at) - (x->at < y->at);
}

cel_value_t cel_sorted_by(cel_run_t *run, const cel_value_t *values, const cel_value_t *keys,
                          size_t len) {
    enum { COMPARISONS = 16 }; // about so many for each value
    if (!cel_pay(run, cel_compare_steps(keys, len) * COMPARISONS))
        return cel_error(run, CEL_COSTLY);
    sorted_t *all = ARENA_ARRAY(run->arena, sorted_t, len + 1);
    cel_value_t *out = ARENA_ARRAY(run->arena, cel_value_t, len + 1);
    for (size_t i = 0; i < len; i++) {
        int order;
        if (keys[i].type != keys[0].type)
            return cel_error(run, "list elements must have the same type");
        if (!cel_compare(&keys[i], &keys[i], &order))
            return cel_error(run, "list elements must be comparable");
        all[i] = (sorted_t){&keys[i], &values[i], i};
    }
    budget_sort(all, len, sizeof *all, by_key);
    for (size_t i = 0; i < len; i++) out[i] = *all[i].value;
    return cel_list(run->arena, out, len);
}

static cel_value_t sort(cel_run_t *run, const cel_value_t *a, size_t len) {
    if (a->type != CEL_LIST) return cel_no_overload(run);
    const cel_items_t *items = cel_items(run, a);
    return cel_sorted_by(run, items->at, items->at, items->len);
}

cel_value_t cel_reversed(cel_run_t *run, const cel_value_t *list) {
    const cel_items_t *items = cel_items(run, list);
    cel_value_t *out = ARENA_ARRAY(run->arena, cel_value_t, items->len + 1);
    cel_pay(run, items->len);
    for (size_t i = 0; i < items->len; i++) out[i] = items->at[items->len - 1 - i];
    return cel_list(run->arena, out, items->len);
}

// ---- parts --------------------------------------------------------------------------------------
static cel_value_t slice(cel_run_t *run, const cel_value_t *a, size_t len) {
    if (a[0].type != CEL_LIST || a[1].type != CEL_INT || a[2].type != CEL_INT)
        return cel_no_overload(run);
    const cel_items_t *items = cel_items(run, a);
    int64_t from = a[1].integer, to = a[2].integer;
    if (from < 0 || to < 0)
        return cel_error(run, "cannot slice(%lld, %lld), negative indexes not supported",
                         (long long)from, (long long)to);
    if (from > to)
        return cel_error(run,
                         "cannot slice(%lld, %lld), start index must be less than or equal to "
                         "end index",
                         (long long)from, (long long)to);
    if ((size_t)to > items->len)
        return cel_error(run, "cannot slice(%lld, %lld), list is length %zu", (long long)from,
                         (long long)to, items->len);
    return cel_list(run->arena, items->at + from, (size_t)(to - from));
}

static cel_value_t one_end(cel_run_t *run, const cel_value_t *a, bool is_last) {
    if (a->type != CEL_LIST) return cel_no_overload(run);
    const cel_items_t *items = cel_items(run, a);
    return cel_optional(run->arena, items->len ? &items->at[is_last ? items->len - 1 : 0] : NULL);
}
static cel_value_t first(cel_run_t *run, const cel_value_t *a, size_t len) {
    return one_end(run, a, false);
}
static cel_value_t last(cel_run_t *run, const cel_value_t *a, size_t len) {
    return one_end(run, a, true);
}

static cel_value_t distinct(cel_run_t *run, const cel_value_t *a, size_t len) {
    if (a->type != CEL_LIST) return cel_no_overload(run);
    const cel_items_t *items = cel_items(run, a);
    cel_value_t *out = ARENA_ARRAY(run->arena, cel_value_t, items->len + 1);
    size_t kept = 0;
    for (size_t i = 0; i < items->len && run->cost > 0; i++) {
        bool is_there = false;
        for (size_t k = 0; k < kept && !is_there; k++)
            is_there = cel_is_equal(run, &out[k], &items->at[i]);
        if (!is_there) out[kept++] = items->at[i];
    }
    return cel_list(run->arena, out, kept);
}

static cel_value_t unwrap(cel_run_t *run, const cel_value_t *a, size_t len) {
    if (a->type != CEL_LIST) return cel_no_overload(run);
    const cel_items_t *items = cel_items(run, a);
    cel_value_t *out = ARENA_ARRAY(run->arena, cel_value_t, items->len + 1);
    size_t kept = 0;
    for (size_t i = 0; i < items->len; i++) {
        if (items->at[i].type != CEL_OPTIONAL) return cel_no_overload(run);
        if (items->at[i].of) out[kept++] = *items->at[i].of;
    }
    return cel_list(run->arena, out, kept);
}

// ---- flat ---------------------------------------------------------------------------------------
// One list may stand in another many times: the steps that are left limit the length.
static size_t flat_len(cel_run_t *run, const cel_items_t *items, int64_t depth) {
    size_t len = 0;
    cel_pay(run, items->len);
    for (size_t i = 0; i < items->len && run->cost > 0; i++)
        len += depth > 0 && items->at[i].type == CEL_LIST
                   ? flat_len(run, cel_items(run, &items->at[i]), depth - 1)
                   : 1;
    return len;
}

static cel_value_t *flatten_into(cel_run_t *run, const cel_items_t *items, int64_t depth,
                                 cel_value_t *out) {
    for (size_t i = 0; i < items->len; i++) {
        if (depth > 0 && items->at[i].type == CEL_LIST)
            out = flatten_into(run, cel_items(run, &items->at[i]), depth - 1, out);
        else
            *out++ = items->at[i];
    }
    return out;
}

static cel_value_t flatten(cel_run_t *run, const cel_value_t *a, size_t len) {
    if (a[0].type != CEL_LIST || (len > 1 && a[1].type != CEL_INT)) return cel_no_overload(run);
    int64_t depth = len > 1 ? a[1].integer : 1;
    if (depth < 0) return cel_error(run, "level must be non-negative");
    const cel_items_t *items = cel_items(run, a);
    size_t out_len = flat_len(run, items, depth);
    if (!cel_pay(run, out_len * 2)) return cel_error(run, CEL_COSTLY);
    cel_value_t *out = ARENA_ARRAY(run->arena, cel_value_t, out_len + 1);
    flatten_into(run, items, depth, out);
    return cel_list(run->arena, out, out_len);
}

static cel_value_t range(cel_run_t *run, const cel_value_t *a, size_t len) {
    if (a->type != CEL_INT) return cel_no_overload(run);
    int64_t count = a->integer > 0 ? a->integer : 0;
    if (count > run->cost || !cel_pay(run, (size_t)count * RANGE_STEPS))
        return cel_error(run, CEL_COSTLY);
    cel_value_t *out = ARENA_ARRAY(run->arena, cel_value_t, (size_t)count + 1);
    for (int64_t i = 0; i < count; i++) out[i] = cel_int(i);
    return cel_list(run->arena, out, (size_t)count);
}

const cel_function_t cel_order_functions[] = {
    {"sort", sort, 1, 1, .is_method = true},
    {"slice", slice, 3, 3, .is_method = true},
    {"first", first, 1, 1, .is_method = true},
    {"last", last, 1, 1, .is_method = true},
    {"distinct", distinct, 1, 1, .is_method = true},
    {"flatten", flatten, 1, 2, .is_method = true},
    {"unwrapOpt", unwrap, 1, 1, .is_method = true},
    {"optional.unwrap", unwrap, 1, 1, .is_global = true},
    {"lists.range", range, 1, 1, .is_global = true},
    {0},
};
