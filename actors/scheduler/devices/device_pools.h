// device_pools - indexes the devices of all ResourceSlices by node, and counts which are in use.
// Pure.
#pragma once
#include "actors/shared/devices/pod_claims.h"
#include "runtime/api/values/quantity.h"
#include "runtime/base/map.h"

// ---- what drivers offer -------------------------------------------------------------------------
typedef struct {
    size_t counter; // in its pool
    quantity_t amount;
} device_draw_t;

typedef struct device_pool device_pool_t;
typedef struct {
    const Resource__Device *spec;
    const device_pool_t *pool;
    const char *id; // "driver/pool/device"
    // The nodes that have access to it. Both are NULL for all nodes.
    const char *node;
    const Core__NodeSelector *selector;
    const device_draw_t *draws; // what it takes from the pool's counters while it is in use
    size_t draws_len;
} device_t;

// The slices of one driver and pool name that have the highest generation.
struct device_pool {
    const char *driver, *name;
    bool is_incomplete;  // a slice is missing
    bool is_invalid;     // a name repeats, or a device names an unknown counter
    bool has_conditions; // a device has binding conditions
    device_t *devices;
    size_t devices_len;
    quantity_t *counters;
    size_t counters_len;
};

typedef struct device_pools device_pools_t;
// The slices are borrowed for as long as the index is used.
device_pools_t *device_pools_new(const Resource__ResourceSlice *const *slices, size_t len) MUST_USE;
void device_pools_destroy(device_pools_t **pools);
// Returns the pools that may have devices for the node, in the order in which they are tried: by
// name, those with binding conditions last.
const device_pool_t **device_pools_near(const device_pools_t *pools, const char *node,
                                        arena_t *arena, size_t *ret_len);
// Returns whether the node matches a term. Every node matches NULL.
bool device_selector_has(const Core__NodeSelector *selector, const Core__Node *node);
quantity_t device_quantity(const Resource__Quantity *quantity); // NULL is 0

// ---- what claims hold ---------------------------------------------------------------------------
typedef struct {
    map_t by_id;
} device_use_t;
// Counts the devices of an allocation in (sign 1) or out (-1). Admin access does not count.
// `allocation` may be NULL.
void device_use_add(device_use_t *use, const Resource__AllocationResult *allocation, int sign);
void device_use_done(device_use_t *use);
typedef enum { DEVICE_FREE, DEVICE_SHARED, DEVICE_HELD } device_state_t;
device_state_t device_use_state(const device_use_t *use, const char *id);
// Returns how much of one capacity the shares of a device take.
quantity_t device_use_amount(const device_use_t *use, const char *id, const char *capacity);
