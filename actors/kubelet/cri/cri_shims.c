// cri_shims - puts the group of a pod's shim into the calls that start its sandbox and containers.
//
// A call without the group only gets a shim of its own. So no call waits for the list of groups.
#include "actors/kubelet/cri/cri_state.h"
#include "actors/kubelet/pod/plan/pod_annotations.h"
#include "actors/kubelet/pod/plan/pod_shim.h"
#include "actors/shared/bundle/bundle.h"
#include "cri/cri.pb-c.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include "runtime/linux/dev_machine.h"
#include "runtime/linux/program.h"
#include <elf.h>

// The working folder of a shim is deleted with its first pod. A shell then prints a warning, which
// containerd 2 takes for output of `runc ps`. It kills the shim's pods when it restarts.
static bool has_binary_runtime(const runtime_t *self) {
    CLEANUP(free_charp)
    char *path = program_find(containerd_oci_runtime(self->args, &self->machine));
    char start[SELFMAG + 1];
    return path && fs_read_start(path, start, sizeof start) && streq(start, ELFMAG);
}

// A machine of `troupe dev` may have no cgroups, and then finds a pod's processes by its shim. The
// release to which a trial may return kills a shim whose first pod is gone.
static bool shares_shims(const runtime_t *self) {
    return self->args->shim_pods_max > 1 && is_empty(self->args->socket) && self->version &&
           !dev_machine_is() && !bundle_is_on_trial(self->args->run_dir) &&
           has_binary_runtime(self);
}

// A shim keeps its program in use, so pods of a new version must not join it.
static const char *group_prefix(actor_t *me) {
    const runtime_t *self = actor_state(me);
    return arena_printf(actor_arena(me), "%s %s ", self->version, or_empty(bundle_folder()));
}

static bool join_group(actor_t *me, Cri__PodSandboxConfig *config, uint64_t call) {
    runtime_t *self = actor_state(me);
    const char *workload = NULL;
    for (size_t i = 0; config && config->metadata && i < config->n_annotations; i++)
        if (streq(config->annotations[i]->key, ANNOTATION_WORKLOAD))
            workload = config->annotations[i]->value;
    if (!workload || !shares_shims(self)) return false;
    const shim_request_t request = {.namespace_name = config->metadata->namespace_,
                                    .workload = workload,
                                    .prefix = group_prefix(me),
                                    .now_ms = actor_now_ms(me),
                                    .pods_max = (size_t)self->args->shim_pods_max};
    const char *group = shim_groups_choose(&self->shim_groups, &request);
    if (!group)
        group = arena_printf(actor_arena(me), "%s%016llx", request.prefix,
                             (unsigned long long)rng_next(actor_rng(me)));
    pod_annotations_put(config, ANNOTATION_SHIM_GROUP, group, actor_arena(me));
    shim_groups_add(&self->shim_groups, group, &request, NULL, call);
    return true;
}

static bool follow_sandbox(actor_t *me, Cri__CreateContainerRequest *request) {
    const runtime_t *self = actor_state(me);
    const char *group = shim_groups_find(&self->shim_groups, request->pod_sandbox_id);
    if (!group || !request->sandbox_config) return false;
    pod_annotations_put(request->sandbox_config, ANNOTATION_SHIM_GROUP, group, actor_arena(me));
    return true;
}

bytes_t cri_shims_amend(actor_t *me, const ProtobufCMessageDescriptor *type, bytes_t request,
                        uint64_t call) {
    runtime_t *self = actor_state(me);
    const bool runs = type == &cri__run_pod_sandbox_request__descriptor;
    const bool stops = type == &cri__stop_pod_sandbox_request__descriptor;
    const bool creates = type == &cri__create_container_request__descriptor;
    void *body;
    if (!(runs || (self->shim_groups.len && (stops || creates))) ||
        msg_unpack(actor_arena(me), type, request, &body, NULL))
        return request;
    if (stops)
        shim_groups_remove(&self->shim_groups,
                           ((const Cri__StopPodSandboxRequest *)body)->pod_sandbox_id);
    const bool has_changed = runs
                                 ? join_group(me, ((Cri__RunPodSandboxRequest *)body)->config, call)
                                 : creates && follow_sandbox(me, body);
    return has_changed ? msg_pack(actor_arena(me), body) : request;
}

void cri_shims_end_start(actor_t *me, uint64_t call, const grpc_result_t *result) {
    runtime_t *self = actor_state(me);
    void *reply;
    const bool runs =
        !result->err && !msg_unpack(actor_arena(me), &cri__run_pod_sandbox_response__descriptor,
                                    result->body, &reply, NULL);
    shim_groups_end_start(&self->shim_groups, call,
                          runs ? ((const Cri__RunPodSandboxResponse *)reply)->pod_sandbox_id
                               : NULL);
}

static const char *annotation_of(const Cri__PodSandbox *sandbox, const char *key) {
    for (size_t i = 0; i < sandbox->n_annotations; i++)
        if (streq(sandbox->annotations[i]->key, key)) return sandbox->annotations[i]->value;
    return NULL;
}

static void on_listed(void *arg, const grpc_result_t *result) {
    runtime_t *self = actor_state(arg);
    void *unpacked;
    if (result->err || msg_unpack(actor_arena(arg), &cri__list_pod_sandbox_response__descriptor,
                                  result->body, &unpacked, NULL))
        return;
    const Cri__ListPodSandboxResponse *list = unpacked;
    for (size_t i = 0; i < list->n_items; i++) {
        const Cri__PodSandbox *sandbox = list->items[i];
        const char *group = annotation_of(sandbox, ANNOTATION_SHIM_GROUP);
        const char *workload = annotation_of(sandbox, ANNOTATION_WORKLOAD);
        if (!group || !workload || !sandbox->metadata ||
            sandbox->state != CRI__POD_SANDBOX_STATE__SANDBOX_READY)
            continue;
        const shim_request_t member = {.namespace_name = sandbox->metadata->namespace_,
                                       .workload = workload};
        shim_groups_add(&self->shim_groups, group, &member, sandbox->id, 0);
    }
}

void cri_shims_list(actor_t *me) {
    runtime_t *self = actor_state(me);
    if (!is_empty(self->args->socket)) return;
    shim_groups_remove(&self->shim_groups, NULL);
    (void)grpc_call(self->grpc, "/runtime.v1.RuntimeService/ListPodSandbox",
                    msg_new(actor_arena(me), &cri__list_pod_sandbox_request__descriptor),
                    CALL_TIMEOUT_MS, on_listed, me);
}
