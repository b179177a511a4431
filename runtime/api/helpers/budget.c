#include "runtime/api/helpers/budget.h"
#include "runtime/api/message/conditions.h"
#include "runtime/api/message/repeated.h"

#define CONDITION "DisruptionAllowed"

const selector_t *budget_selector(arena_t *arena, const Policy__PodDisruptionBudget *budget) {
    const selector_t *selector;
    if (!budget->spec || !budget->spec->selector) return NULL;
    return selector_from_message(arena, budget->spec->selector, &selector, NULL) ? NULL : selector;
}

bool budget_selects(arena_t *arena, const Policy__PodDisruptionBudget *budget,
                    const ProtobufCMessage *pod) {
    const selector_t *selector = budget_selector(arena, budget);
    return selector && selector_matches(selector, pod);
}

static Meta__Condition *condition_of(arena_t *arena, Policy__PodDisruptionBudgetStatus *status) {
    Meta__Condition *condition = CONDITION_OF(status, CONDITION);
    if (condition) return condition;
    condition = MSG_NEW(arena, Meta__Condition, meta__condition__descriptor);
    condition->type = CONDITION;
    REPEATED_ADD(arena, status, conditions, condition);
    return condition;
}

void budget_set_condition(arena_t *arena, Policy__PodDisruptionBudget *budget,
                          int64_t now_wall_ms) {
    Policy__PodDisruptionBudgetStatus *status = budget->status;
    Meta__Condition *condition = condition_of(arena, status);
    const char *is_allowed = status->disruptionsallowed > 0 ? "True" : "False";
    if (!streq(or_empty(condition->status), is_allowed))
        condition->lasttransitiontime = time_new(arena, now_wall_ms / 1000 * 1000);
    condition->status = is_allowed;
    condition->reason = status->disruptionsallowed > 0 ? "SufficientPods" : "InsufficientPods";
    condition->message = "";
    condition->has_observedgeneration = true;
    condition->observedgeneration = status->observedgeneration;
}

void budget_add_disrupted(arena_t *arena, Policy__PodDisruptionBudgetStatus *status,
                          const char *pod, int64_t now_wall_ms) {
    typedef Policy__PodDisruptionBudgetStatus__DisruptedPodsEntry entry_t;
    entry_t **more = ARENA_ARRAY(arena, entry_t *, status->n_disruptedpods + 1);
    size_t at = 0, len = 0; // maps are kept sorted and unique
    while (at < status->n_disruptedpods &&
           strcmp(or_empty(status->disruptedpods[at]->key), pod) < 0)
        more[len++] = status->disruptedpods[at++];
    if (at < status->n_disruptedpods && streq(or_empty(status->disruptedpods[at]->key), pod)) at++;
    entry_t *entry =
        MSG_NEW(arena, entry_t,
                policy__pod_disruption_budget_status__disrupted_pods_entry__descriptor);
    entry->key = pod;
    entry->value = time_new(arena, now_wall_ms / 1000 * 1000);
    more[len++] = entry;
    while (at < status->n_disruptedpods) more[len++] = status->disruptedpods[at++];
    status->disruptedpods = more;
    status->n_disruptedpods = len;
}
