// pod_remains - confirms the end of a container: it has ended only when its cgroup is gone.
//
// The runtime's report is not enough. After the exit of a shim, containerd 2 reports its containers
// as ended, but leaves them running. So host/NODE removes the cgroup of each container that the
// runtime reports as ended. That kills the processes in it.
//
//     UNCHECKED ──► CHECKING ──────────────────► NONE
//                      └── has processes ──► FOUND ──┘
//
// During CHECKING the pod performs and reports nothing. That takes one message if the runtime has
// removed the cgroup, as it usually has. During FOUND the container counts as one that is being
// stopped, and the rest of the pod goes on.
//
// A missing entry in the runtime's list is no report of an end. Such a container is killed only if
// containerd says that it has no running task, or if the pod stops it anyway. This actor may never
// have seen it. So the pod's cgroup is searched once for each actor, and after a sandbox has gone.
// The pod waits while it has a container that it does not know.
#include "actors/kubelet/pod/pod_state.h"
#include "cri/containerd_tasks.pb-c.h"

enum { SEARCH_AGAIN_MS = 2000 };

static op_t *new_op(pod_t *self, op_kind_t kind, const char *id, bool of_search) {
    op_t *op = pod_op(self, kind, id, NULL);
    op->of_search = of_search;
    return op;
}

static const char *cgroup_of(actor_t *me) {
    const pod_scene_t scene = pod_scene_of(actor_state(me), me);
    return pod_cgroup(&scene, actor_arena(me));
}

static void ask_removal(actor_t *me, const char *id, bool of_search) {
    const char *cgroup = arena_printf(actor_arena(me), "%s/%s", cgroup_of(me), id);
    Node__HostRemove request = {.base.descriptor = &node__host_remove__descriptor,
                                .n_cgroups = 1,
                                .cgroups = &cgroup};
    pod_ask_runtime(me, new_op(actor_state(me), OP_REMAINS, id, of_search), &request.base,
                    POD_CALL_TIMEOUT_MS);
}

static void ask_task(actor_t *me, const char *id, bool of_search) {
    Containerd__GetRequest request = {.base.descriptor = &containerd__get_request__descriptor,
                                      .container_id = id};
    pod_ask_runtime(me, new_op(actor_state(me), OP_TASK, id, of_search), &request.base,
                    POD_CALL_TIMEOUT_MS);
}

void pod_remains_check(actor_t *me, size_t at) {
    pod_t *self = actor_state(me);
    const pod_container_t *c = &self->containers.at[at];
    pod_remains_t *remains = &self->containers_more.at[at].remains;
    if (*remains != POD_REMAINS_UNCHECKED) return;
    *remains = self->args->kubelet->simulated ? POD_REMAINS_NONE : POD_REMAINS_CHECKING;
    if (*remains == POD_REMAINS_CHECKING)
        (c->state == CONTAINER_EXITED ? ask_removal : ask_task)(me, c->id, false);
}

void pod_remains_check_task(actor_t *me, const char *id) {
    const pod_t *self = actor_state(me);
    if (!self->args->kubelet->simulated) ask_task(me, id, false);
}

// ---- containers that the runtime does not list --------------------------------------------------
static bool is_known(const pod_t *self, const char *id) {
    return pod_container_at(self, id) != SIZE_MAX || pod_sandbox_at(self, id) != SIZE_MAX;
}

static void search_again_later(actor_t *me) {
    const op_t *pause = new_op(actor_state(me), OP_SEARCH_PAUSE, NULL, true);
    actor_timer(me, POD_TAG_OP + pause->number, SEARCH_AGAIN_MS);
}

// `task` is NULL after an error. `c` is NULL for a container that this actor does not know.
static bool may_kill_unlisted(const pod_t *self, const pod_container_t *c,
                              const Containerd__Process *task, err_t err) {
    return err == ERR_NOT_FOUND ||
           (task && (task->status == CONTAINERD__STATUS__STOPPED ||
                     task->status == CONTAINERD__STATUS__CREATED)) ||
           self->leaving || self->gone || self->final_ || self->is_halted || (c && c->stopping);
}

static void check_unlisted(actor_t *me, size_t at, const Containerd__Process *task, err_t err) {
    pod_t *self = actor_state(me);
    pod_container_t *c = &self->containers.at[at];
    if (task && task->status == CONTAINERD__STATUS__STOPPED && c->state == CONTAINER_RUNNING) {
        c->state = CONTAINER_EXITED;
        c->exit_code = (int)task->exit_status;
        c->finished_ms = actor_wall_ms(me);
    }
    if (c->state == CONTAINER_EXITED || may_kill_unlisted(self, c, task, err))
        return ask_removal(me, c->id, false);
    self->containers_more.at[at].remains = POD_REMAINS_UNCHECKED;
    actor_timer(me, POD_TAG_LOOK, SEARCH_AGAIN_MS);
}

void pod_remains_on_task(actor_t *me, const op_t *op, const void *body, err_t err) {
    const pod_t *self = actor_state(me);
    const Containerd__Process *task = err ? NULL : ((const Containerd__GetResponse *)body)->process;
    const size_t at = pod_container_at(self, op->id);
    if (op->of_search) {
        if (is_known(self, op->id)) return;
        if (may_kill_unlisted(self, NULL, task, err)) return ask_removal(me, op->id, true);
        search_again_later(me); // it may be a sandbox that an earlier actor is still starting
    } else if (at != SIZE_MAX && self->containers_more.at[at].remains == POD_REMAINS_CHECKING) {
        check_unlisted(me, at, task, err);
    } else if (err == ERR_NOT_FOUND || (task && task->status == CONTAINERD__STATUS__STOPPED)) {
        pod_expect_end(me, op->id);
    }
}

void pod_remains_on_cgroups(actor_t *me, const Node__HostListCgroupsReply *list) {
    if (!list) return search_again_later(me);
    for (size_t i = 0; i < list->n_ids; i++)
        if (!is_known(actor_state(me), list->ids[i])) ask_task(me, list->ids[i], true);
}

void pod_remains_search_again(actor_t *me) {
    pod_t *self = actor_state(me);
    self->is_searched = false;
    pod_look(me);
}

static bool is_searching(const pod_t *self) {
    for (size_t i = 0; i < self->ops.len; i++)
        if (self->ops.at[i].of_search) return true;
    return false;
}

bool pod_remains_clear_unlisted(actor_t *me) {
    pod_t *self = actor_state(me);
    if (self->args->kubelet->simulated || !self->looked || self->sandbox_busy) return true;
    const bool has_lists = !self->looking && !self->look_failed;
    if (!self->is_searched && has_lists && !is_searching(self)) {
        self->is_searched = true;
        Node__HostListCgroups request = {.base.descriptor = &node__host_list_cgroups__descriptor,
                                         .cgroup = cgroup_of(me)};
        pod_ask_runtime(me, new_op(self, OP_SEARCH, NULL, true), &request.base,
                        POD_CALL_TIMEOUT_MS);
    }
    if (!self->is_searched || is_searching(self)) return false;
    if (self->sandboxes.len || !self->containers.len) return true;
    for (size_t i = 0; i < self->containers.len; i++) // they have gone with their sandbox
        if (self->containers.at[i].state != CONTAINER_EXITED &&
            self->containers_more.at[i].is_unlisted)
            return false;
    return has_lists;
}

// ---- the removal of a cgroup --------------------------------------------------------------------
void pod_remains_removed(actor_t *me, const op_t *op) {
    pod_t *self = actor_state(me);
    const size_t at = pod_container_at(self, op->id);
    if (op->of_search || at == SIZE_MAX) return;
    self->containers_more.at[at].remains = POD_REMAINS_NONE;
    // The runtime's report of the end was ignored, so it is requested again.
    if (self->containers.at[at].state != CONTAINER_EXITED ||
        self->containers_more.at[at].is_unlisted)
        pod_ask_container(me, op->id);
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
    if (at == SIZE_MAX && !op->of_search) return;
    if (op->of_search && err == ERR_CONFLICT && !self->has_reported_remains) {
        self->has_reported_remains = true;
        pod_event(me, NULL, "Warning", "Killing",
                  "The container runtime has lost its record of a container. The pod waits until "
                  "its processes have exited");
    }
    if (!op->of_search && err == ERR_CONFLICT) count_as_stopping(me, at);
    const op_t *pause = new_op(self, OP_REMAINS_PAUSE, op->id, op->of_search);
    actor_timer(me, POD_TAG_OP + pause->number, POD_EXIT_LOOK_MS);
}

void pod_remains_retry(actor_t *me, const op_t *pause) {
    ask_removal(me, pause->id, pause->of_search);
}

bool pod_remains_is_checking(const pod_t *self) {
    for (size_t i = 0; i < self->containers_more.len; i++)
        if (self->containers_more.at[i].remains == POD_REMAINS_CHECKING) return true;
    return false;
}
