// device_alloc - chooses devices of one node for the claims of a pod. Pure.
//
// First it lists, for each request and each of its alternatives, the devices that could serve it.
// Then a depth-first search takes devices in that order, and goes back when a constraint, a counter
// or a capacity allows no more. So the first alternative that can be met is taken (KEP-4381).
#pragma once
#include "actors/scheduler/devices/device_select.h"
#include "runtime/base/rng.h"

enum {
    DEVICE_SEARCH_STEPS_MAX = 2 * 1000 * 1000, // for one node; a step takes 5 to 10 ns
    DEVICE_PICKS_MAX = 1024,                   // requests, and devices, of one pod
};

typedef struct {
    const device_pools_t *pools;
    const device_use_t *use;
    const Resource__DeviceClass *const *classes;
    size_t classes_len;
    device_matches_t *matches;
    int64_t *steps; // the work that the caller still allows; all work is subtracted
    rng_t *rng;     // for the ids of shares
    int64_t now_wall_ms;
} device_view_t;

typedef enum {
    DEVICES_FIT,
    DEVICES_NOT_HERE, // another node may do
    DEVICES_NOWHERE,  // the claims or their classes are wrong
    DEVICES_LATER,    // *steps ran out; `matches` keeps the work that was done
} device_verdict_t;

typedef struct {
    device_verdict_t verdict;
    const char *why;                          // NOT_HERE, NOWHERE: in Kubernetes' words
    Resource__AllocationResult **allocations; // FIT: one for each claim; they share parts with it
    int rank;                                 // FIT: the alternatives that were passed over
} device_allocations_t;

device_allocations_t device_allocate(arena_t *arena, const device_view_t *view,
                                     const Core__Node *node,
                                     const Resource__DeviceClaim *const *claims, size_t len);
// Returns why a class of the claim does not exist, or NULL.
const char *device_missing_class(arena_t *arena, const device_view_t *view,
                                 const Resource__DeviceClaim *claim);
