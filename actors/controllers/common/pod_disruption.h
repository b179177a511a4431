// pod_disruption - makes the status that a pod gets before a controller deletes it. Pure.
//
// A Job with a podFailurePolicy reads the condition DisruptionTarget, and replaces a pod only when
// its phase is final. So the status is written first, and the pod is deleted by a later sync.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"

#define POD_DISRUPTION_TARGET "DisruptionTarget"

typedef struct {
    const char *reason, *message; // the condition's texts; NULL: the pod gets none
    bool fails;                   // no kubelet will write the final phase
} pod_disruption_t;

// Returns a copy of the pod with that status. NULL: nothing must be written, also if it has ended.
Core__Pod *pod_disruption_mark(arena_t *arena, const Core__Pod *pod, const pod_disruption_t *cause,
                               int64_t now_wall_ms);
// Returns when the condition is taken back because no deletion has followed. INT64_MAX: never.
int64_t pod_disruption_stale_wall_ms(const Core__Pod *pod);
// Returns a copy of the pod whose condition is False. The pod must have the condition.
Core__Pod *pod_disruption_clear(arena_t *arena, const Core__Pod *pod, int64_t now_wall_ms);
