// The pod actor's hands: each action of the plan becomes a question to the runtime.
#include "actors/kubelet/pod/plan/pod_annotations.h"
#include "actors/kubelet/pod/plan/pod_build.h"
#include "actors/kubelet/pod/plan/pod_mount_options.h"
#include "actors/kubelet/pod/plan/pod_resolver.h"
#include "actors/kubelet/pod/plan/pod_shim.h"
#include "actors/kubelet/pod/pod_state.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/backoff.h"
#include "runtime/base/utf8.h"
#include "runtime/client/api_client.h"
#include <stdarg.h>

static const backoff_t retry_backoff = {.first_ms = POD_RETRY_FIRST_MS, .max_ms = POD_RETRY_MAX_MS};

// ---- questions under way ----------------------------------------------------------------------
op_t *pod_op(pod_t *self, op_kind_t kind, const char *id, const char *member) {
    op_t op = {
        .number = self->op_next++, .kind = kind, .id = str_dup(id), .member = str_dup(member)};
    vec_push(&self->ops, op);
    return &self->ops.at[self->ops.len - 1];
}

void pod_op_done(op_t *op) {
    free(op->id);
    free(op->member);
    op->id = op->member = NULL;
}

void pod_fail_op(actor_t *me, const op_t *op, const char *why) {
    op_t failed;
    bool found = pod_take_op(actor_state(me), POD_TAG_OP + op->number, &failed);
    assert(found);
    pod_heard_failure(me, &failed, ERR_INVALID, why);
    pod_op_done(&failed);
}

bool pod_take_op(pod_t *self, uint64_t tag, op_t *ret_op) {
    for (size_t i = 0; i < self->ops.len; i++) {
        if (self->ops.at[i].number + POD_TAG_OP != tag) continue;
        *ret_op = self->ops.at[i];
        vec_remove(&self->ops, i);
        if (!self->ops.len) vec_done(&self->ops); // most pods stand still most of the time
        return true;
    }
    return false;
}

void pod_ask_runtime(actor_t *me, const op_t *op, const ProtobufCMessage *body,
                     int64_t timeout_ms) {
    const pod_t *self = actor_state(me);
    bool may_block = has_prefix(body->descriptor->name, "troupe.node.Host");
    actor_ask(me, may_block ? self->host : self->runtime, body, timeout_ms,
              POD_TAG_OP + op->number);
}

void pod_tell_blob(actor_t *me, const ProtobufCMessageDescriptor *type, blob_t *body) {
    pod_t *self = actor_state(me);
    const op_t *op = pod_op(self, OP_TELL, NULL, NULL);
    actor_ask_blob(me, self->kubelet, type, body, POD_HEARD_TIMEOUT_MS, POD_TAG_OP + op->number);
}

void pod_tell(actor_t *me, const ProtobufCMessage *body) {
    blob_t *blob = msg_blob(body);
    pod_tell_blob(me, body->descriptor, blob);
    blob_unref(&blob);
}

void pod_event(actor_t *me, const char *member, const char *type, const char *reason,
               const char *fmt, ...) {
    pod_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    text_t text = {.arena = arena};
    va_list args;
    va_start(args, fmt);
    text_addv(&text, fmt, args);
    va_end(args);
    char *mended CLEANUP(free_charp) = utf8_mend(text_str(&text)); // it may quote a container
    if (member && has_prefix(member, IMAGE_VOLUME_PREFIX)) member = NULL;
    size_t at = member ? pod_member_at(self, member) : SIZE_MAX;
    const pod_member_t *m = at != SIZE_MAX ? &self->members.at[at] : NULL;
    const char *list = m && m->is_init        ? "initContainers"
                       : m && m->is_ephemeral ? "ephemeralContainers"
                                              : "containers";
    Node__PodEvent event = {.base.descriptor = &node__pod_event__descriptor,
                            .uid = self->args->uid,
                            .type = type,
                            .reason = reason,
                            .message = mended ? mended : text_str(&text),
                            .field_path =
                                member ? arena_printf(arena, "spec.%s{%s}", list, member) : ""};
    actor_tell(me, self->kubelet, &event.base);
}

// ---- looking ----------------------------------------------------------------------------------
op_t *pod_ask_container(actor_t *me, const char *id) {
    op_t *op = pod_op(actor_state(me), OP_CONTAINER_STATUS, id, NULL);
    Cri__ContainerStatusRequest request = {.base.descriptor =
                                               &cri__container_status_request__descriptor,
                                           .container_id = op->id};
    pod_ask_runtime(me, op, &request.base, POD_CALL_TIMEOUT_MS);
    return op;
}

op_t *pod_ask_sandbox(actor_t *me, const char *id) {
    op_t *op = pod_op(actor_state(me), OP_SANDBOX_STATUS, id, NULL);
    Cri__PodSandboxStatusRequest request = {.base.descriptor =
                                                &cri__pod_sandbox_status_request__descriptor,
                                            .pod_sandbox_id = op->id};
    pod_ask_runtime(me, op, &request.base, POD_CALL_TIMEOUT_MS);
    return op;
}

void pod_look(actor_t *me) {
    pod_t *self = actor_state(me);
    // The answers that are coming may be older than what made us look again.
    self->looks_again = self->looking;
    if (self->looking) return;
    self->looking = 2;
    self->look_failed = false;
    Cri__PodSandboxFilter__LabelSelectorEntry by_uid = {
        .base.descriptor = &cri__pod_sandbox_filter__label_selector_entry__descriptor,
        .key = LABEL_POD_UID,
        .value = self->args->uid};
    Cri__PodSandboxFilter__LabelSelectorEntry *entries[] = {&by_uid};
    Cri__PodSandboxFilter filter = {.base.descriptor = &cri__pod_sandbox_filter__descriptor,
                                    .n_label_selector = 1,
                                    .label_selector = entries};
    Cri__ListPodSandboxRequest sandboxes = {.base.descriptor =
                                                &cri__list_pod_sandbox_request__descriptor,
                                            .filter = &filter};
    pod_ask_runtime(me, pod_op(self, OP_LIST_SANDBOXES, NULL, NULL), &sandboxes.base,
                    POD_CALL_TIMEOUT_MS);
    Cri__ContainerFilter__LabelSelectorEntry of_uid = {
        .base.descriptor = &cri__container_filter__label_selector_entry__descriptor,
        .key = LABEL_POD_UID,
        .value = self->args->uid};
    Cri__ContainerFilter__LabelSelectorEntry *of_entries[] = {&of_uid};
    Cri__ContainerFilter of = {.base.descriptor = &cri__container_filter__descriptor,
                               .n_label_selector = 1,
                               .label_selector = of_entries};
    Cri__ListContainersRequest containers = {.base.descriptor =
                                                 &cri__list_containers_request__descriptor,
                                             .filter = &of};
    pod_ask_runtime(me, pod_op(self, OP_LIST_CONTAINERS, NULL, NULL), &containers.base,
                    POD_CALL_TIMEOUT_MS);
}

// ---- before anything starts -------------------------------------------------------------------
static bool objects_are_known(const pod_t *self) {
    for (size_t i = 0; i < self->objects.len; i++)
        if (!self->objects.at[i].known) return false;
    return self->objects_listed;
}

void pod_prepare(actor_t *me) {
    pod_t *self = actor_state(me);
    if (self->prepared || self->preparing || !self->objects_listed || !objects_are_known(self))
        return;
    size_t first = self->steps_done;
    self->steps_done = 0; // after a failure it begins again
    pod_scene_t scene = pod_scene_of(self, me);
    // A pod that was being resized when its actor ended has larger containers than it wants.
    const pod_view_t view = pod_view_of(self, me);
    self->resizing.limits = pod_cgroup_wanted(&view, actor_arena(me));
    scene.limits = &self->resizing.limits;
    pod_build_t host = {POD_PART_HOST_STEPS, &scene}, files = {POD_PART_FILE_STEPS, &scene};
    why_t why;
    if (pod_build(&host, actor_arena(me), &why) || pod_build(&files, actor_arena(me), &why)) {
        pod_event(me, NULL, "Warning", "FailedMount",
                  "MountVolume.SetUp failed for volume \"%s\" : %s", host.volume, why.text);
        // What is missing may appear: everything is fetched again.
        for (size_t i = 0; i < self->objects.len; i++) self->objects.at[i].known = false;
        self->objects_listed = true;
        self->sandbox_delay_ms = backoff_next_ms(retry_backoff, self->sandbox_delay_ms);
        self->prepare_retry_ms = actor_wall_ms(me) + self->sandbox_delay_ms;
        return;
    }
    self->preparing = true;
    if (first >= host.steps->n_steps) first = 0;
    if (!first) pod_files_written(self, files.steps);
    const Node__HostPrepare part = pod_steps_from(host.steps, first);
    op_t *op = pod_op(self, OP_PREPARE, NULL, NULL);
    if (first + part.n_steps < host.steps->n_steps) op->steps_done = first + part.n_steps;
    pod_ask_runtime(me, op, &part.base, POD_CALL_TIMEOUT_MS);
}

void pod_report_mount_options(actor_t *me) {
    pod_t *self = actor_state(me);
    pod_scene_t scene = pod_scene_of(self, me);
    for (size_t i = 0; !self->sandboxes.len && i < self->pod->spec->n_volumes; i++) {
        const Core__Volume *volume = self->pod->spec->volumes[i];
        const char *ignored = pod_volume_ignored_options(&scene, volume, actor_arena(me));
        if (ignored)
            pod_event(me, NULL, "Warning", "UnsupportedMountOptions",
                      "volume \"%s\" is mounted without \"%.200s\": only \"ro\" is supported; set "
                      "other options on the node's file system",
                      or_empty(volume->name), ignored);
    }
}

// A pod with a sandbox has done it before. Its programs may have set stricter modes since.
void pod_change_group(actor_t *me) {
    pod_t *self = actor_state(me);
    pod_scene_t scene = pod_scene_of(self, me);
    bool is_new = !self->sandboxes.len && !self->args->kubelet->simulated;
    const Node__HostMeasure *walk = is_new ? pod_group_change(&scene, actor_arena(me)) : NULL;
    if (walk)
        pod_ask_runtime(me, pod_op(self, OP_GROUP, NULL, NULL), &walk->base, POD_GROUP_TIMEOUT_MS);
    else
        pod_read_node_files(me);
}

static bool ask_node_file(actor_t *me, const char *path) {
    Node__HostRead request = {.base.descriptor = &node__host_read__descriptor,
                              .path = path,
                              .max_bytes = POD_NODE_FILE_MAX_BYTES,
                              .follows_links = true};
    pod_ask_runtime(me, pod_op(actor_state(me), OP_NODE_FILE, path, NULL), &request.base,
                    POD_CALL_TIMEOUT_MS);
    return true;
}

void pod_read_node_files(actor_t *me) {
    pod_t *self = actor_state(me);
    pod_scene_t scene = pod_scene_of(self, me);
    bool asked = false;
    const char *resolver = pod_resolv_conf_to_read(&scene, self->resolv_reads, actor_arena(me));
    if (resolver)
        asked = ask_node_file(me, resolver);
    else if (!self->hosts && pod_needs_hosts(&scene))
        asked = ask_node_file(me, NODE_HOSTS);
    self->prepared = !asked;
    self->preparing = asked;
}

static Cri__PodSandboxConfig *sandbox_config(const pod_scene_t *scene, uint32_t attempt,
                                             arena_t *arena) {
    Cri__PodSandboxConfig *config = pod_sandbox_config(scene, attempt, arena);
    pod_annotations_add(scene->pod, config, arena);
    const char *workload = pod_shim_workload(scene->pod, arena);
    if (workload) pod_annotations_put(config, ANNOTATION_WORKLOAD, workload, arena);
    return config;
}

// ---- actions ----------------------------------------------------------------------------------
static void run_sandbox(actor_t *me, uint32_t attempt) {
    pod_t *self = actor_state(me);
    if (pod_grants_hold_sandbox(me)) return;
    pod_scene_t scene = pod_scene_of(self, me);
    if (self->sandboxes.len)
        pod_event(me, NULL, "Normal", "SandboxChanged",
                  "Pod sandbox changed, it will be killed and re-created.");
    self->sandbox_busy = true;
    pod_policies_begin_anew(me);
    op_t *op = pod_op(self, OP_RUN_SANDBOX, NULL, NULL);
    op->attempt = attempt;
    const char *handler;
    why_t why;
    if (pod_sandbox_handler(&scene, &handler, &why)) {
        pod_fail_op(me, op, why.text);
        return;
    }
    const char *ignored = pod_annotations_bad_bandwidth(self->pod);
    if (ignored)
        pod_event(me, NULL, "Warning", "InvalidBandwidth",
                  "Annotation %s is ignored: give bits a second from 1k to 1P, such as 10M",
                  ignored);
    Cri__RunPodSandboxRequest request = {.base.descriptor =
                                             &cri__run_pod_sandbox_request__descriptor,
                                         .runtime_handler = handler,
                                         .config =
                                             sandbox_config(&scene, attempt, actor_arena(me))};
    pod_ask_runtime(me, op, &request.base, POD_START_TIMEOUT_MS);
}

static void stop_sandbox(actor_t *me, const char *id) {
    pod_t *self = actor_state(me);
    self->sandboxes.at[pod_sandbox_at(self, id)].busy = true;
    op_t *op = pod_op(self, OP_STOP_SANDBOX, id, NULL);
    Cri__StopPodSandboxRequest request = {.base.descriptor =
                                              &cri__stop_pod_sandbox_request__descriptor,
                                          .pod_sandbox_id = op->id};
    pod_ask_runtime(me, op, &request.base, POD_START_TIMEOUT_MS);
}

static void remove_logs(actor_t *me, const char *container, uint32_t attempt) {
    pod_t *self = actor_state(me);
    if (self->leaving || self->gone || self->args->kubelet->simulated) return;
    pod_scene_t scene = pod_scene_of(self, me);
    const Node__HostRemove *files =
        pod_container_files(&scene, container, attempt, actor_arena(me));
    pod_ask_runtime(me, pod_op(self, OP_LOGS, NULL, NULL), &files->base, POD_CALL_TIMEOUT_MS);
}

static void remove_sandbox(actor_t *me, const char *id) {
    pod_t *self = actor_state(me);
    self->sandboxes.at[pod_sandbox_at(self, id)].busy = true;
    for (size_t i = 0; i < self->containers.len; i++) {
        const pod_container_t *c = &self->containers.at[i];
        if (streq(c->sandbox_id, id)) remove_logs(me, c->name, c->attempt);
    }
    op_t *op = pod_op(self, OP_REMOVE_SANDBOX, id, NULL);
    Cri__RemovePodSandboxRequest request = {.base.descriptor =
                                                &cri__remove_pod_sandbox_request__descriptor,
                                            .pod_sandbox_id = op->id};
    pod_ask_runtime(me, op, &request.base, POD_START_TIMEOUT_MS);
}

// Three steps: its files of variables are read, the host makes its files, the runtime creates it.
static void create(actor_t *me, const pod_action_t *a) {
    pod_t *self = actor_state(me);
    self->members.at[a->member].busy = true;
    pod_env_files_forget(&self->more.at[a->member]);
    pod_create_next(me, a->member, a->attempt, a->id);
}

void pod_create_next(actor_t *me, size_t member, uint32_t attempt, const char *sandbox_id) {
    pod_t *self = actor_state(me);
    if (pod_env_files_ask(me, member, attempt, sandbox_id)) return;
    pod_scene_t scene = pod_scene_of(self, me);
    op_t *op = pod_op(self, OP_STEPS, sandbox_id, self->more.at[member].name);
    op->attempt = attempt;
    pod_build_t build = {POD_PART_CONTAINER_STEPS, &scene, &self->members.at[member], attempt};
    why_t why;
    if (pod_build(&build, actor_arena(me), &why))
        pod_fail_op(me, op, why.text);
    else
        pod_ask_runtime(me, op, &build.steps->base, POD_CALL_TIMEOUT_MS);
}

void pod_create_now(actor_t *me, size_t member, uint32_t attempt, const char *sandbox_id) {
    pod_t *self = actor_state(me);
    if (pod_grants_hold_container(me, member, attempt, sandbox_id)) return;
    pod_member_t *m = &self->members.at[member];
    arena_t *arena = actor_arena(me);
    pod_scene_t scene = pod_scene_of(self, me);
    op_t *op = pod_op(self, OP_CREATE, sandbox_id, self->more.at[member].name);
    op->attempt = attempt;
    why_t why;
    const char *image = self->more.at[member].image_ref;
    pod_build_t build = {POD_PART_CONTAINER, &scene, m, attempt,
                         image ? image : or_empty(m->spec->image)};
    if (pod_build(&build, arena, &why)) {
        pod_fail_op(me, op, why.text);
        return;
    }
    pod_grants_apply(me, build.config);
    size_t sandbox = pod_sandbox_at(self, sandbox_id);
    uint32_t sandbox_attempt = sandbox == SIZE_MAX ? 0 : self->sandboxes.at[sandbox].attempt;
    Cri__CreateContainerRequest request = {.base.descriptor =
                                               &cri__create_container_request__descriptor,
                                           .pod_sandbox_id = op->id,
                                           .config = build.config,
                                           .sandbox_config =
                                               sandbox_config(&scene, sandbox_attempt, arena)};
    pod_ask_runtime(me, op, &request.base, POD_START_TIMEOUT_MS);
}

static void start_container(actor_t *me, const pod_action_t *a) {
    pod_t *self = actor_state(me);
    self->containers.at[pod_container_at(self, a->id)].busy = true;
    op_t *op = pod_op(self, OP_START, a->id, self->more.at[a->member].name);
    Cri__StartContainerRequest request = {.base.descriptor =
                                              &cri__start_container_request__descriptor,
                                          .container_id = op->id};
    pod_ask_runtime(me, op, &request.base, POD_START_TIMEOUT_MS);
}

void pod_stop_now(actor_t *me, const char *id, int64_t grace_s) {
    op_t *op = pod_op(actor_state(me), OP_STOP, id, NULL);
    Cri__StopContainerRequest request = {.base.descriptor =
                                             &cri__stop_container_request__descriptor,
                                         .container_id = op->id,
                                         .timeout = grace_s};
    pod_ask_runtime(me, op, &request.base, grace_s * 1000 + POD_STOP_SLACK_MS);
}

void pod_stop_drained(actor_t *me, const char *id, int64_t grace_s) {
    pod_t *self = actor_state(me);
    size_t at = pod_container_at(self, id);
    if (at == SIZE_MAX) return; // it has ended meanwhile
    const pod_container_t *c = &self->containers.at[at];
    size_t member = pod_member_at(self, c->name);
    const Core__Container *spec = member == SIZE_MAX ? NULL : self->members.at[member].spec;
    const Core__LifecycleHandler *hook = spec && spec->lifecycle ? spec->lifecycle->prestop : NULL;
    if (!hook || grace_s <= 0 || c->pre_stopped) {
        pod_stop_now(me, id, grace_s);
        return;
    }
    op_t *op = pod_op(self, OP_PRE_STOP, id, c->name);
    op->grace_s = grace_s;
    op->began_ms = actor_now_ms(me);
    if (!pod_run_hook(me, op, spec, hook, grace_s * 1000)) pod_fail_op(me, op, "invalid handler");
}

static void ask_drain(actor_t *me, const char *id, const char *name, int64_t grace_s) {
    pod_t *self = actor_state(me);
    const Meta__ObjectMeta *meta = self->pod->metadata;
    op_t *op = pod_op(self, OP_DRAIN, id, name);
    op->grace_s = grace_s;
    Api__AwaitDrain await = {.base.descriptor = &api__await_drain__descriptor,
                             .namespace_ = or_empty(meta->namespace_),
                             .pod = or_empty(meta->name),
                             .uid = self->args->uid};
    actor_ask(me, self->kubelet, &await.base, POD_DRAIN_TIMEOUT_MS, POD_TAG_OP + op->number);
}

// A pod that leaves stops only when no service sends it new connections any more.
static void stop_container(actor_t *me, const pod_action_t *a) {
    pod_t *self = actor_state(me);
    pod_container_t *c = &self->containers.at[pod_container_at(self, a->id)];
    c->busy = c->stopping = true;
    c->replaced |= a->replaces;
    c->only_hook = a->only_hook;
    if (!c->pre_stopped) pod_event(me, c->name, "Normal", "Killing", "%s", a->text);
    if (!self->leaving || self->gone || a->grace_s <= 0) {
        pod_stop_drained(me, a->id, a->grace_s);
        return;
    }
    container_more_t *more = &self->containers_more.at[pod_container_at(self, a->id)];
    more->drain_until_ms = actor_now_ms(me) + POD_DRAIN_TIMEOUT_MS;
    ask_drain(me, a->id, c->name, a->grace_s);
}

// Nobody answered: the API server is being restarted, and its successor will know. But one that
// stays away must not keep a pod alive.
void pod_drain_again(actor_t *me) {
    pod_t *self = actor_state(me);
    for (size_t i = 0; i < self->containers.len; i++) {
        container_more_t *more = &self->containers_more.at[i];
        const pod_container_t *c = &self->containers.at[i];
        int64_t grace_s = more->drain_grace_s;
        if (!grace_s || c->state == CONTAINER_EXITED) continue;
        more->drain_grace_s = 0;
        if (actor_now_ms(me) < more->drain_until_ms)
            ask_drain(me, c->id, c->name, grace_s);
        else
            pod_stop_drained(me, c->id, grace_s);
    }
}

static void remove_container(actor_t *me, const pod_action_t *a) {
    pod_t *self = actor_state(me);
    pod_container_t *c = &self->containers.at[pod_container_at(self, a->id)];
    c->busy = true;
    if (c->attempt >= a->keeps_log) remove_logs(me, c->name, c->attempt - a->keeps_log);
    op_t *op = pod_op(self, OP_REMOVE, a->id, NULL);
    Cri__RemoveContainerRequest request = {.base.descriptor =
                                               &cri__remove_container_request__descriptor,
                                           .container_id = op->id};
    pod_ask_runtime(me, op, &request.base, POD_START_TIMEOUT_MS);
}

static void remove_volumes(actor_t *me) {
    pod_t *self = actor_state(me);
    self->volumes_removed = true;
    pod_scene_t scene = pod_scene_of(self, me);
    pod_ask_runtime(me, pod_op(self, OP_VOLUMES, NULL, NULL),
                    &pod_volume_folders(&scene, actor_arena(me))->base, POD_START_TIMEOUT_MS);
}

static void remove_traces(actor_t *me) {
    pod_t *self = actor_state(me);
    if (self->removing) return;
    self->removing = true;
    pod_scene_t scene = pod_scene_of(self, me);
    pod_ask_runtime(me, pod_op(self, OP_TRACES, NULL, NULL),
                    &pod_traces(&scene, actor_arena(me))->base, POD_START_TIMEOUT_MS);
}

static void done(actor_t *me) {
    pod_t *self = actor_state(me);
    if (self->done_told) return;
    self->done_told = true;
    Node__PodDone tell = {.base.descriptor = &node__pod_done__descriptor, .uid = self->args->uid};
    pod_tell(me, &tell.base);
}

void pod_perform(actor_t *me, const pod_action_t *a) {
    switch (a->kind) {
    case POD_RUN_SANDBOX: run_sandbox(me, a->attempt); break;
    case POD_STOP_SANDBOX: stop_sandbox(me, a->id); break;
    case POD_REMOVE_SANDBOX: remove_sandbox(me, a->id); break;
    case POD_PULL: pod_get_image(me, a->member); break;
    case POD_CREATE: create(me, a); break;
    case POD_START: start_container(me, a); break;
    case POD_STOP: stop_container(me, a); break;
    case POD_REMOVE: remove_container(me, a); break;
    case POD_RESIZE_CGROUP: pod_resize_cgroup(me); break;
    case POD_RESIZE: pod_resize_container(me, a); break;
    case POD_REMOVE_VOLUMES: remove_volumes(me); break;
    case POD_UNMOUNT: pod_mounts_unmount(me); break;
    case POD_REMOVE_TRACES: remove_traces(me); break;
    case POD_DONE: done(me); break;
    }
}
