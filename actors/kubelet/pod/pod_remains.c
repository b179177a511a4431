// pod_remains - confirms the end of a container: it has ended only when its cgroup is gone.
//
// The runtime's report is not enough. After the exit of a shim, containerd 2 reports its containers
// as ended, but leaves them running. So host/NODE removes the cgroup of each container that the
// runtime reports as ended or no longer has. That kills the processes in it.
//
//     UNCHECKED ──► CHECKING ──────────────────► NONE
//                      └── has processes ──► FOUND ──┘
//
// During CHECKING the pod performs and reports nothing. That takes one message if the runtime has
// removed the cgroup, as it usually has. During FOUND the container counts as one that is being
// stopped, and the rest of the pod goes on.
//
// A runtime that has lost its records of a whole pod names no container. Then the pod's own cgroup
// is removed, and the pod waits for that.
#include "actors/kubelet/pod/pod_state.h"

#define WHOLE_POD "" // in place of a container's id

static void ask_removal(actor_t *me, const char *id) {
    pod_t *self = actor_state(me);
    const pod_scene_t scene = pod_scene_of(self, me);
    arena_t *arena = actor_arena(me);
    const char *cgroup = pod_cgroup(&scene, arena);
    if (!streq(id, WHOLE_POD)) cgroup = arena_printf(arena, "%s/%s", cgroup, id);
    const Node__HostRemove request = {.base.descriptor = &node__host_remove__descriptor,
                                      .n_cgroups = 1,
                                      .cgroups = &cgroup};
    pod_ask_runtime(me, pod_op(self, OP_REMAINS, id, NULL), &request.base, POD_CALL_TIMEOUT_MS);
}

void pod_remains_check(actor_t *me, size_t at) {
    pod_t *self = actor_state(me);
    pod_remains_t *remains = &self->containers_more.at[at].remains;
    if (*remains != POD_REMAINS_UNCHECKED) return;
    *remains = self->args->kubelet->simulated ? POD_REMAINS_NONE : POD_REMAINS_CHECKING;
    if (*remains == POD_REMAINS_CHECKING) ask_removal(me, self->containers.at[at].id);
}

static bool awaits_report(const pod_t *self, size_t at) {
    const pod_container_t *c = &self->containers.at[at];
    return self->containers_more.at[at].remains != POD_REMAINS_UNCHECKED &&
           c->state != CONTAINER_EXITED;
}

bool pod_remains_clear_lost(actor_t *me) {
    pod_t *self = actor_state(me);
    if (self->args->kubelet->simulated) return true;
    if (self->remains == POD_REMAINS_UNCHECKED && !self->looking) {
        self->remains = POD_REMAINS_CHECKING;
        ask_removal(me, WHOLE_POD);
    }
    for (size_t i = 0; i < self->containers.len; i++)
        if (awaits_report(self, i)) return false;
    return self->remains == POD_REMAINS_NONE && !self->looking && !self->look_failed;
}

void pod_remains_removed(actor_t *me, const op_t *op) {
    pod_t *self = actor_state(me);
    if (streq(op->id, WHOLE_POD)) {
        self->remains = POD_REMAINS_NONE;
        self->prepared = false; // makes the cgroup again
        return pod_look(me);
    }
    const size_t at = pod_container_at(self, op->id);
    if (at == SIZE_MAX) return;
    self->containers_more.at[at].remains = POD_REMAINS_NONE;
    // The runtime's report of the end was ignored, so it is requested again.
    if (self->containers.at[at].state != CONTAINER_EXITED) pod_ask_container(me, op->id);
}

static void count_as_stopping(actor_t *me, size_t at) {
    pod_t *self = actor_state(me);
    pod_container_t *c = &self->containers.at[at];
    self->containers_more.at[at].remains = POD_REMAINS_FOUND;
    c->state = CONTAINER_RUNNING;
    c->busy = c->stopping = true;
    c->cut_off = false;
    c->hooking |= !c->started_ms; // a start that has failed is never reported as running
    const size_t member = pod_member_at(self, c->name);
    const pod_view_t view = pod_view_of(self, me);
    if (member != SIZE_MAX && pod_newest(&view, &self->members.at[member]) == c)
        self->members.at[member].ready = false;
}

void pod_remains_failed(actor_t *me, const op_t *op, err_t err) {
    pod_t *self = actor_state(me);
    const size_t at = pod_container_at(self, op->id);
    if (at == SIZE_MAX && !streq(op->id, WHOLE_POD)) return;
    if (at != SIZE_MAX && err == ERR_CONFLICT) count_as_stopping(me, at);
    const op_t *pause = pod_op(self, OP_REMAINS_PAUSE, op->id, NULL);
    actor_timer(me, POD_TAG_OP + pause->number, POD_EXIT_LOOK_MS);
}

void pod_remains_retry(actor_t *me, const op_t *pause) { ask_removal(me, pause->id); }

bool pod_remains_is_checking(const pod_t *self) {
    for (size_t i = 0; i < self->containers_more.len; i++)
        if (self->containers_more.at[i].remains == POD_REMAINS_CHECKING) return true;
    return self->remains == POD_REMAINS_CHECKING;
}
