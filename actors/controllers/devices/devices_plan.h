// devices_plan - decides about ResourceClaims: which to generate for a pod, when to free their
// devices, and when a taint of a device evicts its pods. Pure.
#pragma once
#include "actors/shared/devices/pod_claims.h"

// ---- claims of a pod ----------------------------------------------------------------------------
// Returns whether the pod will never use its devices again.
bool pod_is_done_with_devices(const Core__Pod *pod);
// Returns the claim for one item of the pod's spec. Its name depends only on the pod, the item and
// `attempt`, so a creation that is repeated collides with itself.
Resource__ResourceClaim *claim_from_template(arena_t *arena, const Core__Pod *pod,
                                             const Core__PodResourceClaim *item,
                                             const Resource__ResourceClaimTemplate *template,
                                             unsigned attempt);

// ---- the end of a claim -------------------------------------------------------------------------
typedef struct {
    const Resource__ResourceClaim *claim;
    const bool *has_left; // for each of status.reservedFor
    bool was_freed;       // the last write was one that this plan asked for
    bool is_orphan;       // the pod that it was generated for is done
} device_claim_end_view_t;

typedef struct {
    enum { CLAIM_END_NONE, CLAIM_END_STATUS, CLAIM_END_FINALIZER, CLAIM_END_DELETE } kind;
    const Resource__ResourceClaim *claim; // STATUS, FINALIZER: to be written
} device_claim_end_t;
device_claim_end_t device_claim_end_plan(arena_t *arena, const device_claim_end_view_t *view);

// ---- taints -------------------------------------------------------------------------------------
// Returns the wall time at which a NoExecute taint in the slice evicts the pods of the claim;
// INT64_MAX: never.
int64_t device_eviction_wall_ms(const Resource__ResourceClaim *claim,
                                const Resource__ResourceSlice *slice);
