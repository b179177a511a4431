// device_writes - decides the next write between the choice of a node and the binding of a pod with
// claims, and the writes that undo these. Pure.
//
//     for each claim: [create it] ─► finalizer ─► allocation and reservation, in one write
//     then:           binding conditions ─► done
//
// Each write has the claim's revision as its precondition. The next step is decided from the cache
// alone, so a write that failed is simply decided again.
#pragma once
#include "actors/scheduler/devices/device_demand.h"

typedef struct {
    const Resource__ResourceClaim *cached;     // NULL: there is none of that name
    const Resource__ResourceClaim *chosen;     // as it was when the node was chosen
    const Resource__AllocationResult *planned; // NULL: it had an allocation, or has got one since
} device_claim_view_t;

typedef struct {
    enum {
        DEVICE_CREATE,
        DEVICE_UPDATE,
        DEVICE_UPDATE_STATUS,
        DEVICE_DELETE,
        DEVICE_WAIT,       // for a change of a claim
        DEVICE_CONDITIONS, // wait for binding conditions, at most until the deadline
        DEVICE_FAIL,
        DEVICE_DONE,
    } kind;
    const Resource__ResourceClaim *claim; // to be written
    const char *why;                      // FAIL
    int64_t deadline_wall_ms;             // CONDITIONS
} device_write_t;

device_write_t device_reserve_next(arena_t *arena, const Core__Pod *pod, const Core__Node *node,
                                   const device_claim_view_t *claims, size_t len,
                                   int64_t now_wall_ms);
// Gives back what a pod without a node has reserved. A claim without other users loses its
// allocation. The claim of extended resources is deleted, because its spec depends on the node.
device_write_t device_release_next(arena_t *arena, const Core__Pod *pod, device_find_fn *find,
                                   void *arg);
