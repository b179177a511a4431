// cri_starts - makes sure that a restart of Troupe or containerd starts no container twice.
//
// Starts have a connection of their own, which outlives this actor (start_keeper.h). A container
// that may have run (unrecorded_runs.h) is not started, and is reported as ended.
#include "actors/kubelet/cri/cri_state.h"
#include "actors/kubelet/cri/start_keeper.h"
#include "actors/kubelet/cri/unrecorded_runs.h"
#include "actors/kubelet/pod/plan/pod_plan.h"
#include "cri/cri.pb-c.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/log.h"

// The keeper has limited room, so it gets only connections that are used.
static void keep_connection(actor_t *me) {
    runtime_t *self = actor_state(me);
    cri_starts_t *s = &self->starts;
    if (s->fd < 0 || s->is_kept || !s->is_used || !is_empty(self->args->socket)) return;
    s->is_kept = true;
    why_t why;
    if (start_keeper_keep(self->args->run_dir, s->fd, &why))
        log_warn(actor_address(me),
                 "%s; until containerd restarts, a restart of Troupe can fail starting containers",
                 why.text);
}

static void loop_watch(void *me, int fd, uint32_t events) {
    ((runtime_t *)actor_state(me))->starts.fd = fd;
    keep_connection(me);
    actor_watch_fd(me, fd, events);
}

static void loop_unwatch(void *me, int fd) {
    cri_starts_t *s = &((runtime_t *)actor_state(me))->starts;
    s->fd = -1;
    s->is_kept = false;
    actor_unwatch_fd(me, fd);
}

static void loop_timer(void *me, int64_t delay_ms) {
    if (delay_ms < 0)
        actor_timer_cancel(me, TAG_STARTS);
    else
        actor_timer(me, TAG_STARTS, delay_ms);
}

void cri_starts_init(actor_t *me, const char *socket, grpc_loop_t loop) {
    cri_starts_t *s = &((runtime_t *)actor_state(me))->starts;
    loop.watch = loop_watch;
    loop.unwatch = loop_unwatch;
    loop.timer = loop_timer;
    loop.on_connection = nullptr;
    s->fd = -1;
    s->grpc = grpc_new(socket, &loop, 0);
}

void cri_starts_done(actor_t *me) {
    cri_starts_t *s = &((runtime_t *)actor_state(me))->starts;
    grpc_destroy(&s->grpc);
    map_done(&s->unrecorded);
}

err_t cri_starts_prepare(actor_t *me, bytes_t request, why_t *why) {
    runtime_t *self = actor_state(me);
    void *start;
    // The call must not wait for the next containerd, because its container may be marked by then.
    if (!grpc_is_connected(self->grpc))
        return why_set(why, ERR_UNAVAILABLE, "container runtime is down");
    if (map_len(&self->starts.unrecorded) &&
        !msg_unpack(actor_arena(me), &cri__start_container_request__descriptor, request, &start,
                    nullptr) &&
        map_get(&self->starts.unrecorded, ((Cri__StartContainerRequest *)start)->container_id))
        return why_set(why, ERR_CONFLICT, POD_START_INTERRUPTED);
    self->starts.is_used = true;
    keep_connection(me);
    return ERR_OK;
}

void cri_starts_on_answer(actor_t *me, bytes_t request, const grpc_result_t *result) {
    runtime_t *self = actor_state(me);
    void *start;
    if (!result->err || !unrecorded_runs_may_have_begun(result->err, result->message) ||
        msg_unpack(actor_arena(me), &cri__start_container_request__descriptor, request, &start,
                   nullptr))
        return;
    const char *id = ((Cri__StartContainerRequest *)start)->container_id;
    if (is_empty(self->args->socket)) unrecorded_runs_mark(self->args->run_dir, id);
    map_put(&self->starts.unrecorded, id, self);
}

bytes_t cri_starts_amend_status(actor_t *me, bytes_t reply) {
    const runtime_t *self = actor_state(me);
    void *body;
    if (msg_unpack(actor_arena(me), &cri__container_status_response__descriptor, reply, &body,
                   nullptr))
        return reply;
    Cri__ContainerStatus *s = ((Cri__ContainerStatusResponse *)body)->status;
    if (s && unrecorded_runs_amend_end(self->args->run_dir, actor_wall_ms(me), s))
        return msg_pack(actor_arena(me), body);
    if (!s || s->started_at || !map_get(&self->starts.unrecorded, s->id)) return reply;
    if (streq(or_empty(s->reason), "StartError")) return reply; // its message says how far it came
    s->started_at = s->created_at;
    if (s->state == CRI__CONTAINER_STATE__CONTAINER_CREATED) {
        s->state = CRI__CONTAINER_STATE__CONTAINER_EXITED;
        s->finished_at = s->created_at;
        s->exit_code = POD_EXIT_KILLED;
        s->reason = POD_REASON_UNKNOWN;
        s->message = POD_START_INTERRUPTED;
    }
    return msg_pack(actor_arena(me), body);
}
