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
// The runtime may also have lost its record of a container that this actor has never seen. So the
// pod's cgroup is cleared of all containers that are not listed: once for each actor, and after a
// sandbox has gone. That waits while all containers run, because nothing starts or ends then.
#include "actors/kubelet/pod/pod_state.h"

#define UNLISTED "" // in place of a container's id

static void add_listed_ids(const pod_t *self, arena_t *arena, Node__HostRemove *request) {
    request->removes_only_unknown = true;
    request->known_ids =
        ARENA_ARRAY(arena, const char *, self->sandboxes.len + self->containers.len + 1);
    for (size_t i = 0; i < self->sandboxes.len; i++)
        request->known_ids[request->n_known_ids++] = self->sandboxes.at[i].id;
    for (size_t i = 0; i < self->containers.len; i++)
        if (!is_empty(self->containers.at[i].sandbox_id)) // else it was only recalled
            request->known_ids[request->n_known_ids++] = self->containers.at[i].id;
}

static void ask_removal(actor_t *me, const char *id) {
    pod_t *self = actor_state(me);
    const pod_scene_t scene = pod_scene_of(self, me);
    arena_t *arena = actor_arena(me);
    const char *cgroup = pod_cgroup(&scene, arena);
    Node__HostRemove request = {.base.descriptor = &node__host_remove__descriptor,
                                .n_cgroups = 1,
                                .cgroups = &cgroup};
    if (streq(id, UNLISTED))
        add_listed_ids(self, arena, &request);
    else
        cgroup = arena_printf(arena, "%s/%s", cgroup, id);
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

static bool runs_all(actor_t *me) {
    pod_t *self = actor_state(me);
    const pod_view_t view = pod_view_of(self, me);
    for (size_t i = 0; i < view.members_len; i++) {
        const pod_member_t *m = &view.members[i];
        const pod_container_t *c = pod_newest(&view, m);
        const bool may_end = m->is_ephemeral || (m->is_init && !m->is_sidecar);
        if (!may_end && (!c || c->state != CONTAINER_RUNNING)) return false;
    }
    return pod_sandbox(&view) != NULL;
}

bool pod_remains_clear_unlisted(actor_t *me) {
    pod_t *self = actor_state(me);
    if (self->args->kubelet->simulated || !self->looked || self->sandbox_busy) return true;
    const bool has_lists = !self->looking && !self->look_failed;
    if (self->remains == POD_REMAINS_UNCHECKED && !runs_all(me)) {
        if (!has_lists) return false;
        self->remains = POD_REMAINS_CHECKING;
        ask_removal(me, UNLISTED);
    }
    if (self->remains == POD_REMAINS_CHECKING || self->remains == POD_REMAINS_FOUND) return false;
    if (self->sandboxes.len || !self->containers.len) return true;
    for (size_t i = 0; i < self->containers.len; i++) // they have gone with their sandbox
        if (awaits_report(self, i)) return false;
    return has_lists;
}

void pod_remains_removed(actor_t *me, const op_t *op) {
    pod_t *self = actor_state(me);
    if (streq(op->id, UNLISTED)) {
        self->remains = POD_REMAINS_NONE;
        if (!self->sandboxes.len && self->containers.len) pod_look(me);
        return;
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
    if (at == SIZE_MAX && !streq(op->id, UNLISTED)) return;
    if (at == SIZE_MAX && err == ERR_CONFLICT && self->remains != POD_REMAINS_FOUND) {
        self->remains = POD_REMAINS_FOUND;
        pod_event(me, NULL, "Warning", "Killing",
                  "The container runtime has lost its record of a container. The pod waits until "
                  "its processes have exited");
    }
    if (at != SIZE_MAX && err == ERR_CONFLICT) count_as_stopping(me, at);
    const op_t *pause = pod_op(self, OP_REMAINS_PAUSE, op->id, NULL);
    actor_timer(me, POD_TAG_OP + pause->number, POD_EXIT_LOOK_MS);
}

void pod_remains_retry(actor_t *me, const op_t *pause) { ask_removal(me, pause->id); }

bool pod_remains_is_checking(const pod_t *self) {
    for (size_t i = 0; i < self->containers_more.len; i++)
        if (self->containers_more.at[i].remains == POD_REMAINS_CHECKING) return true;
    return false;
}
