#include "runtime/api/shares.h"
#include "runtime/api/kinds.h"
#include "runtime/base/map.h"
#include "runtime/base/vec.h"

typedef VEC(share_item_t *) share_items_t;

share_item_t shares_item_of(const Meta__ObjectMeta *meta) {
    return (share_item_t){.namespace_name = or_empty(meta->namespace_),
                          .rank = time_wall_ms(meta->creationtimestamp),
                          .is_exempt = streq(or_empty(meta->namespace_), "kube-system")};
}

share_item_t shares_item_of_service(const Meta__ObjectMeta *meta) {
    share_item_t item = shares_item_of(meta);
    item.is_exempt |=
        streq(item.namespace_name, "default") && streq(or_empty(meta->name), "kubernetes");
    return item;
}

static int rank_order(const void *left, const void *right) {
    const share_item_t *a = *(share_item_t *const *)left, *b = *(share_item_t *const *)right;
    if (a->rank != b->rank) return a->rank < b->rank ? -1 : 1;
    return (a > b) - (a < b);
}

static int amount_order(const void *left, const void *right) {
    uint64_t a = *(const uint64_t *)left, b = *(const uint64_t *)right;
    return (a > b) - (a < b);
}

// Returns the largest share with which all namespaces together stay within `max`. Sorts `wanted`.
static uint64_t find_share(uint64_t *wanted, size_t len, uint64_t max) {
    qsort(wanted, len, sizeof *wanted, amount_order);
    for (size_t i = 0; i < len; i++) {
        if (wanted[i] > max / (len - i)) return max / (len - i);
        max -= wanted[i];
    }
    return UINT64_MAX;
}

// `items` are sorted by rank, and exceed the limit together.
static void leave_out(const share_items_t *items, const share_limit_t *limit, size_t column) {
    uint64_t *amounts = mem_new(items->len * sizeof *amounts), free_amount = limit->max;
    map_t namespaces = {.borrows_keys = true}; // name -> its place in `amounts`
    for (size_t i = 0; i < items->len; i++) {
        uint64_t *wanted = map_get(&namespaces, items->at[i]->namespace_name);
        if (!wanted) {
            wanted = &amounts[map_len(&namespaces)];
            map_put(&namespaces, items->at[i]->namespace_name, wanted);
        }
        *wanted += items->at[i]->costs[column];
    }
    uint64_t share = find_share(amounts, map_len(&namespaces), limit->max);
    memset(amounts, 0, items->len * sizeof *amounts);
    for (size_t i = 0; i < items->len; i++) {
        share_item_t *item = items->at[i];
        uint64_t *used = map_get(&namespaces, item->namespace_name), cost = item->costs[column];
        if (*used + cost > share) {
            item->exceeded = limit;
            continue;
        }
        assert(cost <= free_amount);
        *used += cost;
        free_amount -= cost;
    }
    for (size_t i = 0; i < items->len; i++) {
        share_item_t *item = items->at[i];
        if (!item->exceeded || item->costs[column] > free_amount) continue;
        item->exceeded = NULL;
        free_amount -= item->costs[column];
    }
    map_done(&namespaces);
    free(amounts);
}

static bool competes(const share_item_t *item) { return !item->is_exempt && !item->exceeded; }

static void divide_limit(share_item_t *items, size_t len, const share_limit_t *limit,
                         size_t column) {
    uint64_t total = 0;
    for (size_t i = 0; i < len; i++) total += competes(&items[i]) ? items[i].costs[column] : 0;
    if (total <= limit->max) return;
    share_items_t competing = {0};
    for (size_t i = 0; i < len; i++)
        if (competes(&items[i])) vec_push(&competing, &items[i]);
    assert(competing.len > 0);
    qsort(competing.at, competing.len, sizeof(void *), rank_order);
    leave_out(&competing, limit, column);
    vec_done(&competing);
}

void shares_divide(share_item_t *items, size_t len, const share_limit_t *limits,
                   size_t limits_len) {
    assert(limits_len <= SHARES_LIMITS_MAX);
    for (size_t i = 0; i < len; i++) {
        items[i].exceeded = NULL;
        for (size_t k = 0; k < limits_len && !items[i].exceeded; k++)
            if (items[i].costs[k] > limits[k].max) items[i].exceeded = &limits[k];
    }
    for (size_t k = 0; k < limits_len; k++) divide_limit(items, len, &limits[k], k);
}
