// pod_grants - asks the kubelet for the pod's devices, before a sandbox or a container is created.
#include "actors/kubelet/pod/plan/pod_devices.h"
#include "actors/kubelet/pod/pod_state.h"
#include "runtime/base/backoff.h"

static const backoff_t retry_backoff = {.first_ms = POD_RETRY_FIRST_MS, .max_ms = 10 * 1000};

static op_t *ask(actor_t *me, const char *sandbox_id, const char *container) {
    pod_t *self = actor_state(me);
    op_t *op = pod_op(self, OP_DEVICES, sandbox_id, container);
    Devices__Wanted wanted = {.base.descriptor = &devices__wanted__descriptor,
                              .uid = self->args->uid,
                              .container = or_empty(container)};
    actor_ask(me, self->kubelet, &wanted.base, POD_START_TIMEOUT_MS, POD_TAG_OP + op->number);
    return op;
}

bool pod_grants_hold_sandbox(actor_t *me) {
    pod_t *self = actor_state(me);
    bool are_ready = self->has_devices;
    self->has_devices = false;
    if (are_ready || self->args->kubelet->simulated || !pod_may_have_devices(self->pod->spec))
        return false;
    self->sandbox_busy = true;
    ask(me, NULL, NULL);
    return true;
}

bool pod_grants_hold_container(actor_t *me, size_t member, uint32_t attempt,
                               const char *sandbox_id) {
    const pod_t *self = actor_state(me);
    if (self->granted || self->args->kubelet->simulated ||
        !container_may_have_devices(self->members.at[member].spec))
        return false;
    ask(me, sandbox_id, self->more.at[member].name)->attempt = attempt;
    return true;
}

void pod_grants_apply(actor_t *me, Cri__ContainerConfig *config) {
    const pod_t *self = actor_state(me);
    if (self->granted) grant_apply(actor_arena(me), self->granted, config);
}

void pod_grants_answered(actor_t *me, const op_t *op, const void *body) {
    pod_t *self = actor_state(me);
    if (!op->member) {
        self->has_devices = true;
        self->sandbox_busy = false;
        return;
    }
    size_t member = pod_member_at(self, op->member);
    if (member == SIZE_MAX) return;
    self->granted = body;
    if (self->more.at[member].has_new_image)
        self->members.at[member].busy = false;
    else
        pod_create_now(me, member, op->attempt, op->id);
    self->granted = NULL;
}

void pod_grants_refused(actor_t *me, const char *why) {
    pod_t *self = actor_state(me);
    self->sandbox_busy = false;
    self->sandbox_delay_ms = backoff_next_ms(retry_backoff, self->sandbox_delay_ms);
    self->sandbox_retry_ms = actor_wall_ms(me) + self->sandbox_delay_ms;
    pod_set_text((const char **)&self->sandbox_error, why);
}
