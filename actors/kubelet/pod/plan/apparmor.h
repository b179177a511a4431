// apparmor - chooses the AppArmor profile of a container, and finds out whether the host has any.
//
// Where the host has AppArmor, a container gets the runtime's default profile unless its spec says
// otherwise. A named profile is applied, or the container does not start.
#pragma once
#include "cri/cri.pb-c.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"

// Is AppArmor enabled in the kernel?
bool apparmor_is_enabled(void);
// Is it enabled, and are the program and the file present by which the runtime loads its profile?
bool apparmor_can_load(void);

// Returns the profile by the container's field, else its annotation, else the pod's field. NULL:
// the runtime's default, which is none on a host without AppArmor. Pure.
Cri__SecurityProfile *apparmor_profile(const Core__Pod *pod, const Core__Container *c,
                                       arena_t *arena);
// Does a container of the pod ask for a named profile? Pure.
bool apparmor_is_named(const Core__Pod *pod, arena_t *arena);
