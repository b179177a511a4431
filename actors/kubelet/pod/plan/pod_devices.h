// pod_devices - decides which devices the containers of a pod get, and adds them to a container's
// configuration. Pure.
#pragma once
#include "cri/cri.pb-c.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"
#include "runtime/base/map.h"
#include "runtime/base/why.h"
#include "troupe/devices.pb-c.h"

#define DEVICE_HEALTHY "Healthy"

// Returns the init containers, then the others; NULL after the last one.
const Core__Container *pod_device_container(const Core__PodSpec *spec, size_t at);
// Return whether claims are named, or resources that may be devices.
bool container_may_have_devices(const Core__Container *c);
bool pod_may_have_devices(const Core__PodSpec *spec);

// ---- device plugins -----------------------------------------------------------------------------
Devices__Assignment *pod_assignment(const Devices__Pod *pod, const char *container,
                                    const char *resource); // NULL: none
// Returns what a container can get of a resource. It must use the devices of init containers that
// have ended before it starts. `taken` has the ids that any pod has.
Deviceplugin__ContainerPreferredAllocationRequest *
device_options(arena_t *arena, const Core__PodSpec *spec, const Devices__Pod *pod,
               const char *resource, int32_t count, const Deviceplugin__ListAndWatchResponse *list,
               const map_t *taken);
// Returns the ids: those that must be used, then the preferred ones that are available, then any.
// Returns NULL if there are too few. `preferred` may be NULL.
const char **device_choose(arena_t *arena,
                           const Deviceplugin__ContainerPreferredAllocationRequest *options,
                           const Deviceplugin__DeviceIds *preferred);

// ---- claims -------------------------------------------------------------------------------------
// A prepared device that a container uses.
typedef struct {
    const char *name; // as in allocatedResourcesStatus: "claim:gpu", "claim:gpu/small"
    const Devices__Prepared *claim;
    const Dra__Device *device;
} claimed_device_t;
claimed_device_t *claimed_devices(arena_t *arena, const Core__Pod *pod, const Devices__Pod *saved,
                                  const Core__Container *c, size_t *ret_len);

// ---- the container ------------------------------------------------------------------------------
// Returns all that the plugins and drivers want for the container. It shares parts with `saved`.
Devices__Granted *container_grant(arena_t *arena, const Core__Pod *pod, const Devices__Pod *saved,
                                  const Core__Container *c);
// Returns why the runtime cannot give the container these devices, or NULL.
const char *grant_refusal(arena_t *arena, const Devices__Granted *granted, const char *runtime,
                          const char *version);
// The container's own variables, mounts and annotations win over those of the devices.
void grant_apply(arena_t *arena, const Devices__Granted *granted, Cri__ContainerConfig *config);
