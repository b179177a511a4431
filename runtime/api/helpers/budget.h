// budget - what evictions, the disruption controller and preemption ask about PodDisruptionBudgets.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "k8s/policy_v1.pb-c.h"
#include "runtime/api/selector.h"

const selector_t *budget_selector(arena_t *arena,
                                  const Policy__PodDisruptionBudget *budget); // NULL: selects none
bool budget_selects(arena_t *arena, const Policy__PodDisruptionBudget *budget,
                    const ProtobufCMessage *pod); // of the same namespace
// Sets the condition DisruptionAllowed by what the status allows.
void budget_set_condition(arena_t *arena, Policy__PodDisruptionBudget *budget, int64_t now_wall_ms);
// Remembers that this pod's eviction was allowed, so that it is not counted as available.
void budget_add_disrupted(arena_t *arena, Policy__PodDisruptionBudgetStatus *status,
                          const char *pod, int64_t now_wall_ms);
