// pod_status - what the API is told about a pod, from the same view that plans are made of.
//
// Pure: the same view and the same old status give the same new one; times of conditions move only
// with their status.
#pragma once
#include "actors/kubelet/pod/plan/pod_plan.h"

typedef struct {
    const char *host_ip;
    const char *pod_ip;            // "" or NULL: none yet
    const char *second_host_ip, *second_pod_ip; // with dual stack; else NULL
    const Core__PodStatus *old;    // as last written or read; NULL: none
    const Core__PodStatus *stored; // as the API has it: other parts add conditions of their own
    const char *reason, *message;  // of the pod as a whole (DeadlineExceeded …); NULL: none
    bool failed;                   // the pod has failed for `reason`
    const char *pending_reason, *pending_message; // a size that is not granted; NULL: none
    const char *resize_error; // why containers do not have their size yet; NULL: under way
    const char *sandbox_error; // why the pod has no sandbox; NULL: no error
    const char *policy_message; // why its containers wait for network policies; NULL: they do not
    bool has_recursive_mounts; // the runtime can make mounts recursively read-only
} pod_facts_t;

// Why a container that is not there has no log, in Kubernetes' words.
const char *pod_waiting_text(const Core__Pod *pod, const char *container, arena_t *arena);
// In the arena; shares parts with the view and `old`.
Core__PodStatus *pod_status(const pod_view_t *view, const pod_facts_t *facts, arena_t *arena);
// Replaces the conditions that other parts of the cluster own by those of `stored` (may be NULL).
void pod_status_take_foreign(arena_t *arena, Core__PodStatus *status,
                             const Core__PodStatus *stored);
