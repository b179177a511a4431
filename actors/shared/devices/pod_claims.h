// pod_claims - answers questions about ResourceClaims and the pods that use them, for the API
// server, the controllers, the scheduler and the kubelet. Pure.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "k8s/resource_v1.pb-c.h"
#include "runtime/base/arena.h"

// The scheduler adds it before it allocates. The controller frees only claims that have it.
#define DEVICE_FINALIZER      "resource.kubernetes.io/delete-protection"
// Annotations of generated claims: the name in spec.resourceClaims; "true".
#define DEVICE_POD_CLAIM_NAME "resource.kubernetes.io/pod-claim-name"
#define DEVICE_EXTENDED_CLAIM "resource.kubernetes.io/extended-resource-claim"
enum { CLAIM_DEVICES_MAX = 32, CLAIM_USERS_MAX = 256 };

// ---- pods ---------------------------------------------------------------------------------------
// Returns the name of the claim for one item of spec.resourceClaims. NULL: it is not generated yet.
// "": the status says that the pod needs none.
const char *pod_device_claim_name(const Core__Pod *pod, const Core__PodResourceClaim *item);
// Returns the name of the claim that serves the pod's extended resources, or NULL.
const char *pod_extended_claim_name(const Core__Pod *pod);
// Returns whether that claim serves this resource.
bool pod_extended_claim_has(const Core__Pod *pod, const char *resource);
// Returns the name that the scheduler gives that claim.
const char *extended_claim_name(arena_t *arena, const Core__Pod *pod);

// ---- claims -------------------------------------------------------------------------------------
const Resource__ResourceClaimStatus *claim_status(const Resource__ResourceClaim *claim); // not NULL
const Resource__DeviceClaim *claim_devices(const Resource__ResourceClaim *claim);        // not NULL
bool claim_is_owned_by(const Resource__ResourceClaim *claim, const Core__Pod *pod);
bool claim_is_reserved_for(const Resource__ResourceClaim *claim, const char *pod_uid);
bool claim_has_finalizer(const Resource__ResourceClaim *claim);
// Adds the pod to status.reservedFor of a claim that the caller may change.
void claim_reserve(arena_t *arena, Resource__ResourceClaim *claim, const Core__Pod *pod);
// Removes a user from such a claim. If none is left and the claim has the finalizer, this also
// removes its allocation.
void claim_unreserve(Resource__ResourceClaim *claim, const char *uid);

// ---- allocations --------------------------------------------------------------------------------
// Returns the devices and their configurations, never NULL. `allocation` may be NULL.
const Resource__DeviceAllocationResult *
allocation_devices(const Resource__AllocationResult *allocation);
// Returns the node's name if the allocation is for exactly one node, else NULL.
const char *allocation_node(const Resource__AllocationResult *allocation);
// Returns whether a result for "gpu" or "gpu/small" belongs to the request with this name.
bool result_is_for(const char *result_request, const char *request);
bool device_tolerates(const Resource__DeviceToleration *toleration,
                      const Resource__DeviceTaint *taint);
