#include "actors/controllers/common/pod_disruption.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/repeated.h"

enum { STALE_AFTER_MS = 2 * 60 * 1000 }; // as in Kubernetes

static const Core__PodCondition *true_condition(const Core__Pod *pod) {
    const Core__PodCondition *condition = pod_condition(pod, POD_DISRUPTION_TARGET);
    return condition && streq(or_empty(condition->status), "True") ? condition : NULL;
}

static Core__PodCondition *set_condition(arena_t *arena, Core__Pod *pod, const char *status,
                                         int64_t now_wall_ms) {
    Core__PodCondition *condition = (Core__PodCondition *)pod_condition(pod, POD_DISRUPTION_TARGET);
    if (!condition) {
        condition = msg_new(arena, &core__pod_condition__descriptor);
        REPEATED_ADD(arena, pod->status, conditions, condition);
    }
    condition->type = POD_DISRUPTION_TARGET;
    condition->status = status;
    condition->reason = condition->message = NULL;
    condition->lasttransitiontime = time_new(arena, now_wall_ms / 1000 * 1000);
    return condition;
}

Core__Pod *pod_disruption_mark(arena_t *arena, const Core__Pod *pod, const pod_disruption_t *cause,
                               int64_t now_wall_ms) {
    bool lacks_condition = cause->reason && !true_condition(pod);
    if (pod_has_ended(pod) || (!lacks_condition && !cause->fails)) return NULL;
    Core__Pod *next = msg_dup(arena, &pod->base);
    if (!next->status) next->status = msg_new(arena, &core__pod_status__descriptor);
    if (cause->fails) next->status->phase = "Failed";
    if (lacks_condition) {
        Core__PodCondition *condition = set_condition(arena, next, "True", now_wall_ms);
        condition->reason = cause->reason;
        condition->message = cause->message;
    }
    return next;
}

// A kubelet ends a pod without deleting it.
int64_t pod_disruption_stale_wall_ms(const Core__Pod *pod) {
    const Core__PodCondition *condition = true_condition(pod);
    if (!condition || object_meta_read(&pod->base)->deletiontimestamp || pod_has_ended(pod) ||
        streq(or_empty(condition->reason), "TerminationByKubelet"))
        return INT64_MAX;
    return time_wall_ms(condition->lasttransitiontime) + STALE_AFTER_MS;
}

Core__Pod *pod_disruption_clear(arena_t *arena, const Core__Pod *pod, int64_t now_wall_ms) {
    assert(true_condition(pod));
    Core__Pod *next = msg_dup(arena, &pod->base);
    (void)set_condition(arena, next, "False", now_wall_ms);
    return next;
}
