#include "actors/kubelet/drivers/mount_plan.h"
#include "runtime/base/backoff.h"

static const backoff_t retry_backoff = {.first_ms = MOUNT_RETRY_FIRST_MS,
                                        .max_ms = MOUNT_RETRY_MAX_MS};

void mount_retry_later(mount_retry_t *retry, int64_t now_ms) {
    retry->pause_ms = backoff_next_ms(retry_backoff, retry->pause_ms);
    retry->at_ms = now_ms + retry->pause_ms;
}

static mount_step_t step_to_remove(const mount_t *m, mount_step_t undo, mount_step_t drop) {
    return m->may_exist ? undo : m->is_saved ? MOUNT_STEP_FORGET : drop;
}

static mount_step_t step_to_mount(const mount_state_t *s, const mount_t *m, const mount_view_t *v) {
    if (m->is_done && !(v->is_known && v->republishes)) return MOUNT_STEP_NONE;
    if (!v->is_known) return MOUNT_STEP_PUBLISH; // it fails, and the pod gets the reason
    if (v->awaits_attachment)
        return v->checks_limit && !m->may_exist ? MOUNT_STEP_CHECK_LIMIT : MOUNT_STEP_NONE;
    return v->stages && !s->stage.is_done ? MOUNT_STEP_STAGE : MOUNT_STEP_PUBLISH;
}

static bool can_expand(const mount_state_t *s, const mount_t *m, const mount_view_t *v) {
    return v->expands && v->wanted_bytes > s->bytes && m->want == MOUNT_WANTED && m->is_done &&
           !m->wish->read_only;
}

static void offer(mount_plan_t *plan, mount_step_t step, mount_t *m, int64_t at_ms,
                  const mount_view_t *v) {
    if (!step || plan->step) return;
    if (at_ms <= v->now_ms)
        *plan = (mount_plan_t){step, m, INT64_MAX};
    else if (at_ms < plan->wake_ms)
        plan->wake_ms = at_ms;
}

mount_plan_t mount_plan(mount_state_t *s, const mount_view_t *v) {
    mount_plan_t plan = {.wake_ms = INT64_MAX};
    if (!s->pods.len)
        offer(&plan, step_to_remove(&s->stage, MOUNT_STEP_UNSTAGE, MOUNT_STEP_DROP_VOLUME),
              &s->stage, s->stage.retry.at_ms, v);
    for (size_t i = 0; i < s->pods.len; i++) {
        mount_t *m = s->pods.at[i];
        if (m->want == MOUNT_RELEASED)
            offer(&plan, step_to_remove(m, MOUNT_STEP_UNPUBLISH, MOUNT_STEP_DROP), m,
                  m->retry.at_ms, v);
    }
    for (size_t i = 0; i < s->pods.len; i++) {
        mount_t *m = s->pods.at[i];
        if (m->want == MOUNT_WANTED) offer(&plan, step_to_mount(s, m, v), m, m->retry.at_ms, v);
        if (can_expand(s, m, v))
            offer(&plan, MOUNT_STEP_EXPAND, m,
                  s->tried_bytes == v->wanted_bytes ? s->growth.at_ms : 0, v);
    }
    return plan;
}

bool mount_is_ready(const mount_state_t *s, const mount_t *m, const mount_view_t *v) {
    return m->is_done && !(can_expand(s, m, v) && s->tried_bytes != v->wanted_bytes);
}
