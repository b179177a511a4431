// pod_level - resources that a pod declares as a whole, in spec.resources (KEP-2837).
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"

// Returns whether spec.resources may name the resource: cpu, memory and huge pages.
bool pod_level_supports(const char *resource);
// Returns whether spec.resources has a request or a limit of such a resource.
bool pod_level_is_set(const Core__PodSpec *spec);
// Returns spec.resources with the defaults of a pod; NULL if it is NULL. The spec stays unchanged.
Core__ResourceRequirements *pod_level_defaulted(arena_t *arena, const Core__PodSpec *spec);

// Returns the QoS class that the pod runs in: status.qosClass, if it is set. The class is part of
// the cgroup's path, so it must not change in an upgrade. A static pod has no stored status and
// therefore always gets the class of its containers.
const char *pod_running_qos_class(const Core__Pod *pod);
// Returns spec.resources if a node must enforce it, else NULL. A pod whose class does not fit its
// spec is from an earlier release. It runs without these limits, and setting them could kill it.
const Core__ResourceRequirements *pod_level_enforced(const Core__Pod *pod);
