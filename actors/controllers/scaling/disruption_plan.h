// disruption_plan - the status of a PodDisruptionBudget: how many of its pods are ready, how many
// must be, and so how many may be evicted. Pure.
#pragma once
#include "runtime/api/helpers/budget.h"

// A pod that the budget selects, with the workload that it belongs to.
typedef struct {
    const Core__Pod *pod;
    const char *owner_uid; // NULL: it has no controller
    int64_t scale;         // pods that the owner wants; -1: the owner is not known
} budget_pod_t;

typedef struct {
    const Policy__PodDisruptionBudget *budget;
    const budget_pod_t *pods;
    size_t pods_len;
    int64_t now_wall_ms;
} disruption_view_t;

typedef struct {
    Policy__PodDisruptionBudgetStatus *status; // NULL: it is right as it is
    const char *failure; // why the pods that there should be cannot be counted; NULL: they can
    bool has_unmanaged;  // the budget needs owners, and some pods have none
    int64_t again_in_ms; // an allowed eviction that does not happen stops counting; INT64_MAX: none
} disruption_plan_t;

void disruption_plan(const disruption_view_t *view, arena_t *arena, disruption_plan_t *ret_plan);
