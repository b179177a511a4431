// pod_mounts - asks the kubelet for the volumes of drivers before each new sandbox.
//
//     prepared ─► PodMounts ─► its files get the fsGroup ─► a sandbox may be made
//
// A pod whose sandbox runs asks once, too, and does not wait: a new kubelet needs its volumes'
// specs.
#include "actors/kubelet/pod/plan/pod_driver_volumes.h"
#include "actors/kubelet/pod/pod_state.h"

enum { MOUNTS_TIMEOUT_MS = 24 * 3600 * 1000 }; // the kubelet reports errors as events, and retries
enum { MOUNTS_MAX = 256 };

static bool may_have_mounts(actor_t *me) {
    const pod_t *self = actor_state(me);
    for (size_t i = 0; !self->args->kubelet->simulated && i < self->pod->spec->n_volumes; i++) {
        const Core__VolumeSource *s = self->pod->spec->volumes[i]->volumesource;
        if (s && (s->csi || s->nfs || s->persistentvolumeclaim || s->ephemeral)) return true;
    }
    return false;
}

static bool has_sandbox(actor_t *me) {
    const pod_view_t view = pod_view_of(actor_state(me), me);
    return pod_sandbox(&view) != NULL;
}

static void ask_kubelet(actor_t *me, op_kind_t kind, const Node__PodMounts *request) {
    pod_t *self = actor_state(me);
    actor_ask(me, self->kubelet, &request->base, MOUNTS_TIMEOUT_MS,
              POD_TAG_OP + pod_op(self, kind, NULL, NULL)->number);
}

void pod_mounts_ask(actor_t *me) {
    pod_t *self = actor_state(me);
    if (!self->prepared || self->is_halted || self->mounts == POD_MOUNTS_NONE) return;
    if (self->mounts == POD_MOUNTS_RELEASED) self->mounts = POD_MOUNTS_UNKNOWN;
    if (self->mounts == POD_MOUNTS_READY && has_sandbox(me)) self->mounts = POD_MOUNTS_IN_USE;
    if (self->mounts == POD_MOUNTS_IN_USE && !has_sandbox(me)) self->mounts = POD_MOUNTS_UNKNOWN;
    if (self->mounts != POD_MOUNTS_UNKNOWN) return;
    self->mounts = POD_MOUNTS_NONE;
    if (!may_have_mounts(me)) return;
    pod_scene_t scene = pod_scene_of(self, me);
    const Node__PodMounts *request = pod_driver_volumes(&scene, actor_arena(me));
    if (!request->n_mounts) return;
    if (request->n_mounts > MOUNTS_MAX) {
        self->mounts = POD_MOUNTS_UNKNOWN;
        self->prepare_retry_ms = actor_wall_ms(me) + POD_RETRY_MAX_MS;
        pod_event(me, NULL, "Warning", "FailedMount",
                  "a pod may have at most %d volumes of drivers", MOUNTS_MAX);
        return;
    }
    self->mounts = POD_MOUNTS_ASKED;
    ask_kubelet(me, OP_MOUNTS, request);
}

void pod_mounts_release(actor_t *me) {
    const pod_t *self = actor_state(me);
    Node__PodMounts request = {.base.descriptor = &node__pod_mounts__descriptor,
                               .uid = self->args->uid,
                               .releases = true};
    if (may_have_mounts(me)) ask_kubelet(me, OP_RELEASE_MOUNTS, &request);
}

void pod_mounts_unmount(actor_t *me) {
    pod_t *self = actor_state(me);
    self->mounts = POD_MOUNTS_RELEASED;
    if (!may_have_mounts(me)) return;
    pod_scene_t scene = pod_scene_of(self, me);
    pod_ask_runtime(me, pod_op(self, OP_VOLUMES, NULL, NULL),
                    &pod_subpath_folder(&scene, actor_arena(me))->base, POD_START_TIMEOUT_MS);
}

static void set_group(actor_t *me, const Node__PodMountsReply *reply) {
    pod_t *self = actor_state(me);
    const Core__PodSecurityContext *security = self->pod->spec->securitycontext;
    Node__VolumeGroup group = {.base.descriptor = &node__volume_group__descriptor,
                               .id = security->fsgroup,
                               .only_if_top_differs = streq(or_empty(security->fsgroupchangepolicy),
                                                            "OnRootMismatch")};
    Node__HostMount request = {.base.descriptor = &node__host_mount__descriptor,
                               .kind = NODE__HOST_MOUNT__KIND__SET_GROUP,
                               .n_paths = reply->n_group_paths,
                               .paths = reply->group_paths,
                               .group = &group};
    pod_ask_runtime(me, pod_op(self, OP_MOUNTS_GROUP, NULL, NULL), &request.base,
                    POD_GROUP_TIMEOUT_MS);
}

void pod_mounts_answered(actor_t *me, const op_t *op, const void *body) {
    pod_t *self = actor_state(me);
    const Node__PodMountsReply *mounted = op->kind == OP_MOUNTS ? body : NULL;
    const Node__HostMountReply *changed = mounted ? NULL : body;
    if (self->mounts == POD_MOUNTS_RELEASED) return;
    if (mounted && mounted->n_group_paths && !has_sandbox(me) && !self->leaving && !self->gone) {
        set_group(me, mounted);
        return;
    }
    if (changed && *changed->warning)
        pod_event(me, NULL, "Warning", "VolumePermissionChangeFailed",
                  "not all files of its volumes could be given to the fsGroup: %s",
                  changed->warning);
    self->mounts = POD_MOUNTS_READY;
}

void pod_mounts_failed(actor_t *me, const op_t *op, err_t err, const char *why) {
    pod_t *self = actor_state(me);
    if (self->mounts == POD_MOUNTS_RELEASED) return;
    self->mounts = POD_MOUNTS_UNKNOWN;
    self->prepare_retry_ms = actor_wall_ms(me) + POD_HOLD_MS * 2;
    if (err == ERR_CANCELLED) return;
    pod_event(me, NULL, "Warning", "FailedMount", "Unable to attach or mount volumes: %s", why);
    if (err == ERR_EXHAUSTED && op->kind == OP_MOUNTS && !has_sandbox(me))
        pod_fail(self, "VolumeAttachmentLimitExceeded", why);
}
