// pod_sizes - how much cpu and memory a pod takes while it is being resized (KEP-1287).
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"

// Conditions of a pod that is being resized, and reasons.
#define POD_RESIZE_PENDING     "PodResizePending"
#define POD_RESIZE_IN_PROGRESS "PodResizeInProgress"
#define POD_RESIZE_DEFERRED    "Deferred"   // there may be room later
#define POD_RESIZE_INFEASIBLE  "Infeasible" // the node is too small

// The pod's spec, with the larger of what a container wants and what it has: a container that
// shrinks still has the old size, and room for one that grows is kept. A size that its node can
// never give does not count. Without a resize this is the spec itself.
const Core__PodSpec *pod_spec_in_use(arena_t *arena, const Core__Pod *pod);
// Does a container not have yet, or no more, what the spec wants?
bool pod_is_resizing(const Core__Pod *pod);
// May the pod take more or less than it did?
bool pod_is_resized(const Core__Pod *was, const Core__Pod *is);
