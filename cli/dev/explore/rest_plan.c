#include "cli/dev/explore/rest_plan.h"

// The fault lasts until the program has acted on what it knows.
static rest_action_t plan_fault(const rest_times_t *times, const rest_view_t *v) {
    if (!v->has_watches && v->fault_ms < times->timeout_ms) return REST_WAIT;
    const bool has_lasted = v->fault_ms >= 2 * times->quiet_ms;
    return has_lasted || v->request_ms >= times->quiet_ms ? REST_END_FAULT : REST_WAIT;
}

rest_action_t rest_plan(const rest_times_t *times, const rest_view_t *v) {
    if (!v->has_requested) return v->waited_ms < REST_START_MS ? REST_WAIT : REST_NO_REQUEST;
    if (v->fault_ms >= 0) return plan_fault(times, v);
    if (v->has_command) return v->step_ms < REST_COMMAND_MS ? REST_WAIT : REST_COMMAND_HANGS;
    const bool may_go_on = v->has_reference || v->has_ending_pod;
    if (v->had_fault && v->may_retry && v->request_ms < REST_RETRY_FACTOR * times->quiet_ms &&
        v->waited_ms < times->timeout_ms)
        return REST_WAIT;
    if (v->change_ms >= times->quiet_ms && (!may_go_on || v->waited_ms >= times->timeout_ms))
        return REST_REACHED;
    const int64_t needed_ms = v->had_fault || v->is_tested_next ? times->quiet_ms : times->short_ms;
    if (v->has_reference && v->has_watches && !v->is_different && v->change_ms >= needed_ms)
        return REST_COMPARE;
    return v->waited_ms - v->change_ms > times->timeout_ms ? REST_NEVER : REST_WAIT;
}
