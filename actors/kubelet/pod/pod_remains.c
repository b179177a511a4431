// pod_remains - kills the processes of a container that the runtime has lost.
//
// After the exit of a shim, containerd 2 reports its containers as ended, but leaves them running.
// So their cgroups are removed before the pod gets another sandbox or container.
#include "actors/kubelet/pod/pod_state.h"

static void ask_removal(actor_t *me, const char *id) {
    pod_t *self = actor_state(me);
    const pod_scene_t scene = pod_scene_of(self, me);
    arena_t *arena = actor_arena(me);
    const char *cgroup = arena_printf(arena, "%s/%s", pod_cgroup(&scene, arena), id);
    const Node__HostRemove request = {.base.descriptor = &node__host_remove__descriptor,
                                      .n_cgroups = 1,
                                      .cgroups = &cgroup};
    pod_ask_runtime(me, pod_op(self, OP_REMAINS, id, NULL), &request.base, POD_CALL_TIMEOUT_MS);
}

// These are the codes that containerd makes up. The shim may also have died during the start.
void pod_remains_end(actor_t *me, size_t at) {
    enum { EXIT_START_ERROR = 128, EXIT_KILLED = 137, EXIT_UNKNOWN = 255 };
    pod_t *self = actor_state(me);
    const int code = self->containers.at[at].exit_code;
    if (self->args->kubelet->simulated || self->containers_more.at[at].ended_remains) return;
    if (code != EXIT_START_ERROR && code != EXIT_KILLED && code != EXIT_UNKNOWN) return;
    self->containers_more.at[at].ended_remains = true;
    ask_removal(me, self->containers.at[at].id);
}

void pod_remains_failed(actor_t *me, const op_t *op) {
    const op_t *pause = pod_op(actor_state(me), OP_REMAINS_PAUSE, op->id, NULL);
    actor_timer(me, POD_TAG_OP + pause->number, POD_EXIT_LOOK_MS);
}

void pod_remains_retry(actor_t *me, const op_t *pause) { ask_removal(me, pause->id); }

bool pod_remains_may_run(const pod_t *self) {
    for (size_t i = 0; i < self->ops.len; i++)
        if (self->ops.at[i].kind == OP_REMAINS || self->ops.at[i].kind == OP_REMAINS_PAUSE)
            return true;
    return false;
}
