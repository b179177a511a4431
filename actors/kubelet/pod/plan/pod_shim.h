// pod_shim - decides whether a pod may share its shim with other pods. Pure.
//
// A killed shim ends all its pods. A shim also holds a lock while it creates a container or starts
// a command, so one pod can delay these steps for the others. So a pod keeps its own shim if it
// has lasting data, if its steps may hang, or if a delay would restart it.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"

// A sandbox that may share a shim has this annotation, with the name of its workload.
#define ANNOTATION_WORKLOAD   "troupe.io/workload"
// containerd gives one shim to the containers that have one value of this annotation.
#define ANNOTATION_SHIM_GROUP "io.containerd.runc.v2.group"

// Returns a name that the replicas of one workload have in common, or NULL if the pod needs its own
// shim.
const char *pod_shim_workload(const Core__Pod *pod, arena_t *arena);
