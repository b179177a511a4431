// device_demand - finds the claims of a pending pod, and decides what they would get on a node.
// Pure.
//
// A container may also ask for devices as an extended resource that a DeviceClass names. On a node
// that does not have this resource itself, the pod then gets one more claim (KEP-5004).
#pragma once
#include "actors/scheduler/devices/device_alloc.h"

#define DEVICE_NOT_ON_NODE "resourceclaim not available on the node"
enum { DEVICE_BINDING_TIMEOUT_MS = 600 * 1000 }; // for binding conditions, as in Kubernetes

// Returns a claim or NULL. A claim has its allocation from the moment that it is decided.
typedef const Resource__ResourceClaim *device_find_fn(void *arg, const char *ns, const char *name);

typedef struct {
    const Core__Pod *pod;
    bool is_early;                          // a generated claim does not exist yet
    const char *why;                        // no node will do; NULL: some may
    const Resource__ResourceClaim **claims; // each once
    size_t claims_len;
} device_demand_t;

// Returns whether the pod has claims, or requests that a class could serve. Cheap.
bool device_may_be_needed(const Core__Pod *pod);
// Returns the class whose devices are this resource, or NULL. Of several, the newest counts.
const Resource__DeviceClass *device_class_of(const device_view_t *view, const char *resource);
device_demand_t device_demand(arena_t *arena, const device_view_t *view, const Core__Pod *pod,
                              device_find_fn *find, void *arg);
// Returns a text that is equal for pods that fit on the same nodes. NULL: the pod needs no devices.
const char *device_demand_key(arena_t *arena, const device_view_t *view,
                              const device_demand_t *demand);

typedef struct {
    device_verdict_t verdict;
    const char *why;
    int rank;
    // FIT: the pod's claims with their new allocations, or NULL where a claim has one already.
    const Resource__ResourceClaim **claims;
    Resource__AllocationResult **allocations;
    size_t len;
    // Not NULL: the last claim serves extended resources, and is to be created.
    Core__PodExtendedResourceClaimStatus *extended;
} device_placement_t;
device_placement_t device_place(arena_t *arena, const device_view_t *view,
                                const device_demand_t *demand, const Core__Node *node);

// The state of the binding conditions of an allocated claim.
typedef struct {
    bool is_met;
    const char *failure;      // not NULL: they have failed or timed out
    int64_t deadline_wall_ms; // if they are still open
} device_conditions_t;
device_conditions_t device_conditions(arena_t *arena, const Resource__ResourceClaim *claim,
                                      int64_t now_wall_ms);
