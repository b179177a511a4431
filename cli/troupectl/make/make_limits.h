// make_limits - what short commands build to limit and rank pods: quotas, disruption budgets,
// priority classes, autoscalers. Pure, with kubectl's texts for what is wrong.
#pragma once
#include "cli/troupectl/make/make.h"
#include "k8s/autoscaling_v2.pb-c.h"
#include "k8s/policy_v1.pb-c.h"
#include "k8s/scheduling_v1.pb-c.h"

// NULL: `why` says what is wrong.
Core__ResourceQuota *make_quota(arena_t *arena, const char *name, const flags_t *o, why_t *why);
Policy__PodDisruptionBudget *make_budget(arena_t *arena, const char *name, const flags_t *o,
                                         why_t *why);
Scheduling__PriorityClass *make_priority_class(arena_t *arena, const char *name, const flags_t *o,
                                               why_t *why);
// Of the object `name` of this kind.
AutoscalingV2__HorizontalPodAutoscaler *
make_autoscaler(arena_t *arena, const kind_t *kind, const char *name, const flags_t *o, why_t *why);
