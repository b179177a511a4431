#include "actors/controllers/scaling/disruption_plan.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/conditions.h"
#include "runtime/api/message/fill.h"

enum { EVICTION_TIMEOUT_MS = 2 * 60 * 1000 };

// ---- how many there should be -------------------------------------------------------------------
static int by_uid(const void *a, const void *b) {
    return strcmp((*(const budget_pod_t *const *)a)->owner_uid,
                  (*(const budget_pod_t *const *)b)->owner_uid);
}

// The sum of what the owners want. -1: an owner is not known.
static int64_t wanted(const disruption_view_t *v, arena_t *arena, disruption_plan_t *plan) {
    const budget_pod_t **owned = ARENA_ARRAY(arena, const budget_pod_t *, v->pods_len + 1);
    size_t len = 0;
    int64_t sum = 0;
    for (size_t i = 0; i < v->pods_len; i++) {
        if (!v->pods[i].owner_uid) {
            plan->has_unmanaged = true;
            continue;
        }
        if (v->pods[i].scale < 0) {
            plan->failure = arena_printf(arena, "found no controllers for pod \"%s\"",
                                         or_empty(v->pods[i].pod->metadata->name));
            return -1;
        }
        owned[len++] = &v->pods[i];
    }
    if (len) qsort(owned, len, sizeof *owned, by_uid);
    for (size_t i = 0; i < len; i++)
        if (!i || !streq(owned[i]->owner_uid, owned[i - 1]->owner_uid)) sum += owned[i]->scale;
    return sum;
}

// Of `all`, rounded up.
static int64_t scaled(const Intstr__IntOrString *v, int64_t all) {
    if (!intstr_is_str(v)) return v->intval;
    return (strtoll(or_empty(v->strval), NULL, 10) * all + 99) / 100;
}

// False: not known.
static bool count_expected(const disruption_view_t *v, arena_t *arena, disruption_plan_t *plan,
                           int64_t *ret_expected, int64_t *ret_desired) {
    const Policy__PodDisruptionBudgetSpec *spec = v->budget->spec;
    const Intstr__IntOrString *least = spec->minavailable, *most = spec->maxunavailable;
    *ret_expected = *ret_desired = 0;
    if (!most && !least) return true;
    if (!most && !intstr_is_str(least)) {
        *ret_expected = (int64_t)v->pods_len;
        *ret_desired = least->intval;
        return true;
    }
    *ret_expected = wanted(v, arena, plan);
    if (*ret_expected < 0) return false;
    *ret_desired =
        most ? *ret_expected - scaled(most, *ret_expected) : scaled(least, *ret_expected);
    if (*ret_desired < 0) *ret_desired = 0;
    return true;
}

// ---- how many there are -------------------------------------------------------------------------
static int64_t allowed_at_ms(const Policy__PodDisruptionBudgetStatus *status, const char *pod) {
    size_t low = 0, high = status ? status->n_disruptedpods : 0;
    while (low < high) {
        size_t middle = (low + high) / 2;
        int order = strcmp(or_empty(status->disruptedpods[middle]->key), pod);
        if (!order) return time_wall_ms(status->disruptedpods[middle]->value);
        if (order < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return 0;
}

// Ready pods, without those whose eviction was allowed a moment ago: these are kept in `status`.
static int64_t count_healthy(const disruption_view_t *v, arena_t *arena, disruption_plan_t *plan,
                             Policy__PodDisruptionBudgetStatus *status) {
    int64_t healthy = 0;
    for (size_t i = 0; i < v->pods_len; i++) {
        const Core__Pod *pod = v->pods[i].pod;
        const char *name = or_empty(pod->metadata->name);
        if (pod->metadata->deletiontimestamp) continue;
        int64_t allowed_ms = allowed_at_ms(v->budget->status, name);
        int64_t left_ms = allowed_ms + EVICTION_TIMEOUT_MS - v->now_wall_ms;
        if (allowed_ms && left_ms > 0) {
            budget_add_disrupted(arena, status, name, allowed_ms);
            if (left_ms < plan->again_in_ms) plan->again_in_ms = left_ms;
        } else if (CONDITION_IS_TRUE(pod->status, "Ready")) {
            healthy++;
        }
    }
    return healthy;
}

// ---- the status ---------------------------------------------------------------------------------
static void copy_conditions(arena_t *arena, const Policy__PodDisruptionBudgetStatus *was,
                            Policy__PodDisruptionBudgetStatus *status) {
    if (!was || !was->n_conditions) return;
    status->conditions = ARENA_ARRAY(arena, Meta__Condition *, was->n_conditions);
    for (size_t i = 0; i < was->n_conditions; i++)
        status->conditions[i] = msg_dup(arena, &was->conditions[i]->base);
    status->n_conditions = was->n_conditions;
}

static void fill(Policy__PodDisruptionBudgetStatus *s, int64_t expected, int64_t desired,
                 int64_t healthy) {
    int64_t allowed = expected > 0 && healthy > desired ? healthy - desired : 0;
    s->has_expectedpods = s->has_desiredhealthy = s->has_currenthealthy =
        s->has_disruptionsallowed = true;
    s->expectedpods = (int32_t)expected;
    s->desiredhealthy = (int32_t)desired;
    s->currenthealthy = (int32_t)healthy;
    s->disruptionsallowed = (int32_t)allowed;
}

void disruption_plan(const disruption_view_t *v, arena_t *arena, disruption_plan_t *plan) {
    *plan = (disruption_plan_t){.again_in_ms = INT64_MAX};
    const Policy__PodDisruptionBudgetStatus *was = v->budget->status;
    Policy__PodDisruptionBudget changed = *v->budget;
    int64_t expected, desired;
    bool is_known = count_expected(v, arena, plan, &expected, &desired);
    if (is_known) {
        changed.status = MSG_NEW(arena, Policy__PodDisruptionBudgetStatus,
                                 policy__pod_disruption_budget_status__descriptor);
        copy_conditions(arena, was, changed.status);
        fill(changed.status, expected, desired, count_healthy(v, arena, plan, changed.status));
        changed.status->has_observedgeneration = true;
        changed.status->observedgeneration = v->budget->metadata->generation;
    } else { // allow none until it is known
        changed.status = was ? msg_dup(arena, &was->base)
                             : MSG_NEW(arena, Policy__PodDisruptionBudgetStatus,
                                       policy__pod_disruption_budget_status__descriptor);
        changed.status->disruptionsallowed = 0;
    }
    budget_set_condition(arena, &changed, v->now_wall_ms);
    for (size_t i = 0; !is_known && i < changed.status->n_conditions; i++) {
        Meta__Condition *condition = changed.status->conditions[i];
        if (!streq(or_empty(condition->type), "DisruptionAllowed")) continue;
        condition->reason = "SyncFailed";
        condition->message = plan->failure;
    }
    if (!was || !msg_equal(&changed.status->base, &was->base)) plan->status = changed.status;
}
