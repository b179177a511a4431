#include "actors/scheduler/devices/device_pools.h"
#include "runtime/api/helpers/placement.h"
#include "runtime/api/kinds.h"
#include "runtime/base/vec.h"

typedef const Resource__ResourceSlice *pool_slice_t;

typedef struct pool_link {
    const device_pool_t *pool;
    struct pool_link *next;
} pool_link_t;

struct device_pools {
    arena_t arena;
    map_t by_node; // its name -> pool_link_t; "": pools with devices for several nodes
};

quantity_t device_quantity(const Resource__Quantity *quantity) {
    quantity_t q;
    return !quantity || quantity_parse(or_empty(quantity->string), &q) ? (quantity_t){0} : q;
}

bool device_selector_has(const Core__NodeSelector *selector, const Core__Node *node) {
    for (size_t i = 0; selector && i < selector->n_nodeselectorterms; i++)
        if (node_term_matches(selector->nodeselectorterms[i], node)) return true;
    return !selector;
}

// ---- one pool -----------------------------------------------------------------------------------
// Fills `names`: "set/counter" -> its amount in the pool, and "set" -> the pool.
static void add_counters(arena_t *arena, device_pool_t *pool, const pool_slice_t *slices,
                         size_t len, map_t *names) {
    size_t max = 0;
    for (size_t i = 0; i < len; i++)
        for (size_t k = 0; k < slices[i]->spec->n_sharedcounters; k++)
            max += slices[i]->spec->sharedcounters[k]->n_counters;
    pool->counters = ARENA_ARRAY(arena, quantity_t, max + 1);
    for (size_t i = 0; i < len; i++)
        for (size_t k = 0; k < slices[i]->spec->n_sharedcounters; k++) {
            const Resource__CounterSet *set = slices[i]->spec->sharedcounters[k];
            pool->is_invalid |= map_put(names, or_empty(set->name), pool) != NULL;
            for (size_t c = 0; c < set->n_counters; c++) {
                const Resource__Counter *counter = set->counters[c]->value;
                quantity_t *amount = &pool->counters[pool->counters_len++];
                *amount = device_quantity(counter ? counter->value : NULL);
                map_put(names, arena_printf(arena, "%s/%s", set->name, set->counters[c]->key),
                        amount);
            }
        }
}

static void add_draws(arena_t *arena, device_pool_t *pool, device_t *device, const map_t *names) {
    const Resource__Device *spec = device->spec;
    size_t max = 0;
    for (size_t i = 0; i < spec->n_consumescounters; i++)
        max += spec->consumescounters[i]->n_counters;
    if (!max) return;
    device_draw_t *draws = ARENA_ARRAY(arena, device_draw_t, max);
    device->draws = draws;
    for (size_t i = 0; i < spec->n_consumescounters; i++) {
        const Resource__DeviceCounterConsumption *set = spec->consumescounters[i];
        for (size_t k = 0; k < set->n_counters; k++) {
            const Resource__Counter *counter = set->counters[k]->value;
            const quantity_t *place = map_get(names, arena_printf(arena, "%s/%s", set->counterset,
                                                                  set->counters[k]->key));
            pool->is_invalid |= !place;
            if (place)
                draws[device->draws_len++] =
                    (device_draw_t){(size_t)(place - pool->counters),
                                    device_quantity(counter ? counter->value : NULL)};
        }
    }
}

static void link_pool(device_pools_t *pools, const char *node, const device_pool_t *pool) {
    pool_link_t *first = map_get(&pools->by_node, node);
    if (first && first->pool == pool) return;
    pool_link_t *link = ARENA_NEW(&pools->arena, pool_link_t);
    *link = (pool_link_t){pool, first};
    map_put(&pools->by_node, node, link);
}

static void add_pool(device_pools_t *pools, const pool_slice_t *slices, size_t len) {
    arena_t *arena = &pools->arena;
    const Resource__ResourceSliceSpec *first = slices[0]->spec;
    device_pool_t *pool = ARENA_NEW(arena, device_pool_t);
    map_t counters = {0}, names = {.borrows_keys = true};
    size_t max = 0;
    pool->driver = first->driver;
    pool->name = first->pool->name;
    pool->is_incomplete = first->pool->resourceslicecount != (int64_t)len;
    add_counters(arena, pool, slices, len, &counters);
    for (size_t i = 0; i < len; i++) max += slices[i]->spec->n_devices;
    pool->devices = ARENA_ARRAY(arena, device_t, max + 1);
    for (size_t i = 0; i < len; i++) {
        const Resource__ResourceSliceSpec *slice = slices[i]->spec;
        for (size_t k = 0; k < slice->n_devices; k++) {
            const Resource__Device *spec = slice->devices[k];
            bool is_own = slice->perdevicenodeselection;
            device_t *device = &pool->devices[pool->devices_len++];
            *device = (device_t){.spec = spec,
                                 .pool = pool,
                                 .id = arena_printf(arena, "%s/%s/%s", pool->driver, pool->name,
                                                    spec->name),
                                 .node = is_own ? spec->nodename : slice->nodename,
                                 .selector = is_own ? spec->nodeselector : slice->nodeselector};
            pool->is_invalid |= map_put(&names, spec->name, device) != NULL;
            pool->has_conditions |= spec->n_bindingconditions > 0;
            add_draws(arena, pool, device, &counters);
            link_pool(pools, or_empty(device->node), pool);
        }
    }
    map_done(&counters);
    map_done(&names);
}

// ---- all pools ----------------------------------------------------------------------------------
static int order_pools(pool_slice_t a, pool_slice_t b) {
    int order = strcmp(a->spec->driver, b->spec->driver);
    return order ? order : strcmp(a->spec->pool->name, b->spec->pool->name);
}

// By pool, then the highest generation first, then by name.
static int order_slices(const void *x, const void *y) {
    pool_slice_t a = *(const pool_slice_t *)x, b = *(const pool_slice_t *)y;
    int order = order_pools(a, b);
    if (order) return order;
    if (a->spec->pool->generation != b->spec->pool->generation)
        return a->spec->pool->generation > b->spec->pool->generation ? -1 : 1;
    return strcmp(or_empty(object_meta_read(&a->base)->name),
                  or_empty(object_meta_read(&b->base)->name));
}

device_pools_t *device_pools_new(const Resource__ResourceSlice *const *slices, size_t len) {
    device_pools_t *pools = NEW(device_pools_t);
    if (!len) return pools;
    pool_slice_t *all = arena_dup(&pools->arena, slices, len * sizeof *all);
    qsort(all, len, sizeof *all, order_slices);
    for (size_t first = 0, end = 0; first < len; first = end) {
        size_t newest = 0;
        for (; end < len && !order_pools(all[first], all[end]); end++)
            newest += all[end]->spec->pool->generation == all[first]->spec->pool->generation;
        add_pool(pools, all + first, newest);
    }
    return pools;
}

void device_pools_destroy(device_pools_t **pools_p) {
    device_pools_t *pools = x_steal(pools_p);
    if (!pools) return;
    map_done(&pools->by_node);
    arena_done(&pools->arena);
    free(pools);
}

static int order_tries(const void *x, const void *y) {
    const device_pool_t *a = *(const device_pool_t *const *)x,
                        *b = *(const device_pool_t *const *)y;
    if (a->has_conditions != b->has_conditions) return a->has_conditions ? 1 : -1;
    int order = strcmp(a->driver, b->driver);
    return order ? order : strcmp(a->name, b->name);
}

const device_pool_t **device_pools_near(const device_pools_t *pools, const char *node,
                                        arena_t *arena, size_t *ret_len) {
    const pool_link_t *lists[] = {map_get(&pools->by_node, node), map_get(&pools->by_node, "")};
    size_t len = 0;
    for (size_t i = 0; i < LENGTH_OF(lists); i++)
        for (const pool_link_t *link = lists[i]; link; link = link->next) len++;
    const device_pool_t **all = ARENA_ARRAY(arena, const device_pool_t *, len + 1);
    len = *ret_len = 0;
    for (size_t i = 0; i < LENGTH_OF(lists); i++)
        for (const pool_link_t *link = lists[i]; link; link = link->next) all[len++] = link->pool;
    qsort(all, len, sizeof *all, order_tries);
    for (size_t i = 0; i < len; i++)
        if (!i || all[i] != all[i - 1]) all[(*ret_len)++] = all[i];
    return all;
}

// ---- devices in use -----------------------------------------------------------------------------
typedef struct {
    char *name;
    quantity_t amount;
} used_capacity_t;

typedef struct {
    int64_t holders, shares;
    VEC(used_capacity_t) capacities;
} used_device_t;

static used_capacity_t *find_capacity(const used_device_t *device, const char *name) {
    for (size_t i = 0; device && i < device->capacities.len; i++)
        if (streq(device->capacities.at[i].name, name)) return &device->capacities.at[i];
    return NULL;
}

static void used_free(used_device_t *device) {
    for (size_t i = 0; i < device->capacities.len; i++) free(device->capacities.at[i].name);
    vec_done(&device->capacities);
    free(device);
}

static void use_result(device_use_t *use, const Resource__DeviceRequestAllocationResult *result,
                       int sign) {
    char *id CLEANUP(free_charp) = str_printf("%s/%s/%s", or_empty(result->driver),
                                              or_empty(result->pool), or_empty(result->device));
    used_device_t *device = map_get(&use->by_id, id);
    if (!device) map_put(&use->by_id, id, device = NEW(used_device_t));
    *(result->shareid ? &device->shares : &device->holders) += sign;
    for (size_t i = 0; result->shareid && i < result->n_consumedcapacity; i++) {
        const char *name = or_empty(result->consumedcapacity[i]->key);
        if (!find_capacity(device, name))
            vec_push(&device->capacities, (used_capacity_t){.name = str_dup(name)});
        find_capacity(device, name)->amount.nano +=
            sign * device_quantity(result->consumedcapacity[i]->value).nano;
    }
    if (!device->holders && !device->shares) used_free(map_remove(&use->by_id, id));
}

void device_use_add(device_use_t *use, const Resource__AllocationResult *allocation, int sign) {
    const Resource__DeviceAllocationResult *devices = allocation_devices(allocation);
    for (size_t i = 0; i < devices->n_results; i++)
        if (!devices->results[i]->adminaccess) use_result(use, devices->results[i], sign);
}

void device_use_done(device_use_t *use) {
    size_t at = 0;
    void *device;
    while (map_next(&use->by_id, &at, NULL, &device)) used_free(device);
    map_done(&use->by_id);
}

device_state_t device_use_state(const device_use_t *use, const char *id) {
    const used_device_t *device = map_get(&use->by_id, id);
    if (!device) return DEVICE_FREE;
    return device->holders ? DEVICE_HELD : DEVICE_SHARED;
}

quantity_t device_use_amount(const device_use_t *use, const char *id, const char *capacity) {
    const used_capacity_t *used = find_capacity(map_get(&use->by_id, id), capacity);
    return used ? used->amount : (quantity_t){0};
}
