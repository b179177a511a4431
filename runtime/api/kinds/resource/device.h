// device - what the kinds of resource.k8s.io share: names, selectors and configurations of devices,
// and the spec of a claim, which templates have, too.
#pragma once
#include "k8s/resource_v1.pb-c.h"
#include "runtime/api/kinds/kind.h"

enum { DEVICE_REQUESTS_MAX = 32, DEVICE_CONFIGS_MAX = 32, DEVICE_JSON_MAX_BYTES = 10 << 10 };

// ---- parts (device_validate.c) ------------------------------------------------------------------
// false: the list has too many items, which is told.
bool check_list_len(field_errors_t *e, const path_t *path, size_t len, int max);
void check_pool_name(field_errors_t *e, const path_t *path, const char *name);
void check_attribute_name(field_errors_t *e, const path_t *path, const char *name); // "a.com/speed"
void check_json_object(field_errors_t *e, const path_t *path, const Runtime__RawExtension *data);
void check_device_selectors(field_errors_t *e, const path_t *path,
                            Resource__DeviceSelector *const *at, size_t len);
void check_device_configuration(field_errors_t *e, const path_t *path,
                                const Resource__DeviceConfiguration *configuration);

// ---- taints, counters, shares and binding conditions (device_sharing.c) -------------------------
void check_device_tolerations(field_errors_t *e, const path_t *path,
                              Resource__DeviceToleration *const *at, size_t len);
void check_device_taints(field_errors_t *e, const path_t *path, const Resource__Device *device);
void check_counter_sets(field_errors_t *e, const path_t *path,
                        const Resource__ResourceSliceSpec *spec);
void check_consumed_counters(field_errors_t *e, const path_t *path, const Resource__Device *device);
void check_request_policy(field_errors_t *e, const path_t *path, const Resource__Device *device,
                          const Resource__DeviceCapacity *capacity);
void check_share_id(field_errors_t *e, const path_t *path, const char *id); // NULL is valid
// `path` is that of the device or the result that has both lists.
void check_binding_conditions(field_errors_t *e, const path_t *path, const char *const *wanted,
                              size_t wanted_len, const char *const *failures, size_t failures_len);

// ---- the spec of a claim (device_claim.c) -------------------------------------------------------
void device_claim_defaults(arena_t *arena, Resource__ResourceClaimSpec *spec);
void check_device_claim(field_errors_t *e, const path_t *path,
                        const Resource__ResourceClaimSpec *spec);
// Names of requests of the claim, "gpu" or "gpu/small", as other fields refer to them.
void check_request_reference(field_errors_t *e, const path_t *path,
                             const Resource__DeviceClaim *devices, const char *name);
void check_request_references(field_errors_t *e, const path_t *path,
                              const Resource__DeviceClaim *devices, const char *const *names,
                              size_t len);

// ---- the status of a claim (device_status.c) ----------------------------------------------------
void check_claim_status(field_errors_t *e, const Resource__ResourceClaim *claim,
                        const Resource__ResourceClaimStatus *old);
// Forgets reports about devices that the claim had and does not have any more.
void drop_released_devices(arena_t *arena, Resource__ResourceClaimStatus *status,
                           const Resource__ResourceClaimStatus *old);
