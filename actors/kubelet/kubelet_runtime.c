// kubelet_runtime - follows the state of runtime/NODE and passes its events to the pod actors.
// Lists sandboxes, containers and the folders of pods when it connects and every two minutes.
// While it is down, pods whose containers have ended are marked as not ready.
#include "actors/kubelet/kubelet_state.h"
#include "actors/kubelet/pod_outage.h"
#include "actors/kubelet/sandbox_check.h"
#include "runtime/api/message/msg.h"
#include "runtime/format/number.h"

enum { TAG_LIST, TAG_READY, TAG_CONTAINERS, TAG_FOLDERS, TAG_FEATURES, TAG_OUTAGE };

typedef struct {
    size_t listing; // replies that are still missing
    bool listing_failed, runtime_seen;
    bool has_features; // they were asked of this runtime, without a failure
    blob_t *features;  // StatusResponse; NULL: none yet
    blob_t *counting;  // HostCount, in progress; NULL: none
    bool is_outage_reported;
    bool is_list_too_large; // that of containers
    sandbox_list_t sandboxes;
} kubelet_runtime_t;

// ---- features -----------------------------------------------------------------------------------
const Cri__StatusResponse *kubelet_runtime_features(actor_t *me) {
    const kubelet_runtime_t *k = module_state(me, MODULE_RUNTIME);
    if (!k->features) return NULL;
    return msg_unpack_own(actor_arena(me), &cri__status_response__descriptor,
                          blob_bytes(k->features));
}

static void ask_features(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    kubelet_runtime_t *k = module_state(me, MODULE_RUNTIME);
    if (k->has_features || self->args.simulated) return;
    k->has_features = true;
    kubelet_ask_runtime(me, msg_new(actor_arena(me), &cri__status_request__descriptor),
                        module_tag(MODULE_RUNTIME, TAG_FEATURES));
}

static void on_features(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    kubelet_runtime_t *k = module_state(me, MODULE_RUNTIME);
    blob_unref(&k->features);
    k->features = blob_ref(msg->body);
    self->node_dirty = true;
}

// ---- lists --------------------------------------------------------------------------------------
static void list_runtime(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    kubelet_runtime_t *k = module_state(me, MODULE_RUNTIME);
    uint64_t tag = module_tag(MODULE_RUNTIME, TAG_LIST);
    if (k->listing) { // its result may be older than the cause of this call
        actor_timer(me, tag, KUBELET_RETRY_MS);
        return;
    }
    kubelet_images_changed(me);
    ask_features(me);
    k->listing = 2;
    k->listing_failed = false;
    arena_t *arena = actor_arena(me);
    kubelet_ask_runtime(me, msg_new(arena, &cri__list_pod_sandbox_request__descriptor), tag);
    kubelet_ask_runtime(me, msg_new(arena, &cri__list_containers_request__descriptor),
                        module_tag(MODULE_RUNTIME, TAG_CONTAINERS));
    if (!self->args.simulated)
        actor_ask(me, self->host_address, msg_new(arena, &node__host_list_pods__descriptor),
                  KUBELET_LOOK_TIMEOUT_MS, module_tag(MODULE_RUNTIME, TAG_FOLDERS));
    actor_timer(me, tag, KUBELET_RELIST_MS);
}

void kubelet_list_ready_sandboxes(actor_t *me, uint64_t tag) {
    arena_t *arena = actor_arena(me);
    Cri__ListPodSandboxRequest *request =
        msg_new(arena, &cri__list_pod_sandbox_request__descriptor);
    request->filter = msg_new(arena, &cri__pod_sandbox_filter__descriptor);
    request->filter->state = msg_new(arena, &cri__pod_sandbox_state_value__descriptor);
    request->filter->state->state = CRI__POD_SANDBOX_STATE__SANDBOX_READY;
    kubelet_ask_runtime(me, &request->base, tag);
}

sandbox_list_t kubelet_sandbox_list(actor_t *me) {
    return ((const kubelet_runtime_t *)module_state(me, MODULE_RUNTIME))->sandboxes;
}

static void set_sandbox_list(actor_t *me, sandbox_list_t sandboxes) {
    kubelet_runtime_t *k = module_state(me, MODULE_RUNTIME);
    if (k->sandboxes != sandboxes) kubelet_check_again(me);
    k->sandboxes = sandboxes;
}

static void list_done(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_runtime_t *k = module_state(me, MODULE_RUNTIME);
    assert(k->listing);
    if (--k->listing) return;
    if (k->listing_failed) { // ignore a partial list: a missing container may still exist
        actor_timer(me, module_tag(MODULE_RUNTIME, TAG_LIST), KUBELET_RETRY_MS);
        return;
    }
    if (!self->known) {
        self->known = true;
        return;
    }
    // After a later list, each pod actor checks its own containers.
    size_t at = 0;
    for (entry_t *e; (e = kubelet_next_entry(self, &at));) kubelet_send_look(me, e);
}

Node__HostFinding *kubelet_list_finding(actor_t *me) {
    const kubelet_runtime_t *k = module_state(me, MODULE_RUNTIME);
    if (!k->is_list_too_large && k->sandboxes == SANDBOX_LIST_ALL) return NULL;
    Node__HostFinding *finding = msg_new(actor_arena(me), &node__host_finding__descriptor);
    finding->name = "TooManyContainers";
    finding->text =
        k->is_list_too_large
            ? "the runtime's list of containers has more than 8 MiB, so logs are not rotated. "
              "To fix it: delete the pods with the most containers"
            : "the runtime's list of pod sandboxes has more than 8 MiB. "
              "To fix it: delete finished pods of this node";
    return finding;
}

record_t *kubelet_bare_pod(arena_t *arena, const char *ns, const char *name, const char *uid,
                           const char *grace) {
    Core__Pod *pod = MSG_NEW(arena, Core__Pod, core__pod__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &pod->base);
    meta->name = name;
    meta->namespace_ = ns;
    meta->uid = uid;
    pod->spec = MSG_NEW(arena, Core__PodSpec, core__pod_spec__descriptor);
    pod->spec->has_terminationgraceperiodseconds =
        grace && number_parse(grace, 0, INT64_MAX, &pod->spec->terminationgraceperiodseconds);
    return record_new(&pod->base);
}

// A pod without an entry is removed, unless the first list of the API has it (kubelet_pods.c).
static void add_orphan(actor_t *me, const char *ns, const char *name, const char *uid,
                       const char *grace) {
    kubelet_t *self = actor_state(me);
    if (streq(uid, SANDBOX_CHECK_UID)) return kubelet_sandbox_check_again(me, true);
    if (map_get(&self->by_uid, uid)) return;
    for (size_t i = 0; i < self->orphans.len; i++) {
        if (!streq(self->orphans.at[i]->uid, uid)) continue;
        if (!grace) return;
        record_unref(&self->orphans.at[i]); // its folder was listed first
        vec_remove(&self->orphans, i);
        break;
    }
    vec_push(&self->orphans, kubelet_bare_pod(actor_arena(me), ns, name, uid, grace));
    self->stirred = true;
}

static const char *data_grace_of(const Cri__PodSandbox *sandbox) {
    for (size_t i = 0; i < sandbox->n_annotations; i++)
        if (streq(sandbox->annotations[i]->key, ANNOTATION_DATA_GRACE))
            return sandbox->annotations[i]->value;
    return NULL;
}

static void on_list_folders(actor_t *me, const message_t *msg, const void *body) {
    const Node__HostListPodsReply *list = body;
    for (size_t i = 0; i < list->n_pods; i++)
        add_orphan(me, list->pods[i]->namespace_, list->pods[i]->name, list->pods[i]->uid, NULL);
}

static void on_list_sandboxes(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    const Cri__ListPodSandboxResponse *list = body;
    set_sandbox_list(me, tag_id(msg->tag) == TAG_READY ? SANDBOX_LIST_READY : SANDBOX_LIST_ALL);
    for (size_t i = 0; i < list->n_items; i++) {
        const Cri__PodSandboxMetadata *m = list->items[i]->metadata;
        if (!m || is_empty(m->uid)) continue;
        if (!map_get(&self->on_runtime, m->uid) && !streq(m->uid, SANDBOX_CHECK_UID))
            map_put(&self->on_runtime, m->uid, self);
        add_orphan(me, m->namespace_, m->name, m->uid, data_grace_of(list->items[i]));
    }
    list_done(me);
}

static void on_list_containers(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    const Cri__ListContainersResponse *list = body;
    ((kubelet_runtime_t *)module_state(me, MODULE_RUNTIME))->is_list_too_large = false;
    kubelet_static_note_containers(me, list);
    for (size_t i = 0; i < list->n_containers; i++) {
        const Cri__Container *c = list->containers[i];
        const char *uid = container_label(c, LABEL_POD_UID);
        if (is_empty(uid)) continue;
        if (!map_get(&self->on_runtime, uid)) map_put(&self->on_runtime, uid, self);
        // A container outlives its pod if containerd did not list it during the deletion.
        const char *ns = container_label(c, LABEL_POD_NAMESPACE),
                   *name = container_label(c, LABEL_POD_NAME);
        if (!is_empty(ns) && !is_empty(name)) add_orphan(me, ns, name, uid, NULL);
    }
    kubelet_rotate_logs(me, list);
    kubelet_link_logs(me, list);
    list_done(me);
}

// ---- while the runtime is down ------------------------------------------------------------------
static bool scene_of(actor_t *me, const entry_t *e, pod_scene_t *ret_scene) {
    const kubelet_t *self = actor_state(me);
    const record_t *record = e->record;
    if (!record) return false;
    Core__Pod *pod = msg_dup(actor_arena(me), record->object);
    pod->metadata->uid = e->uid; // a mirror pod has another one
    *ret_scene = (pod_scene_t){.args = &self->args, .pod = pod};
    return pod->spec != NULL;
}

// Runs when the grace period of the runtime ends, and then as often while it is down.
static void check_outage(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_runtime_t *k = module_state(me, MODULE_RUNTIME);
    uint64_t tag = module_tag(MODULE_RUNTIME, TAG_OUTAGE);
    self->node_dirty |= !k->is_outage_reported;
    k->is_outage_reported = true;
    if (self->args.simulated) return;
    actor_timer(me, tag, KUBELET_RUNTIME_GRACE_MS);
    Node__HostCount request = {.base.descriptor = &node__host_count__descriptor};
    size_t at = 0;
    pod_scene_t scene;
    for (entry_t *e; (e = kubelet_next_entry(self, &at));)
        if (scene_of(me, e, &scene)) pod_outage_add_cgroups(&scene, actor_arena(me), &request);
    if (k->counting || !request.n_cgroups) return;
    k->counting = msg_blob(&request.base);
    actor_ask(me, self->host_address, &request.base, KUBELET_LOOK_TIMEOUT_MS, tag);
}

// A write that fails, or that meets a newer version of the pod, is repeated at the next check.
static void on_cgroups(actor_t *me, const message_t *msg, const void *body) {
    const kubelet_t *self = actor_state(me);
    kubelet_runtime_t *k = module_state(me, MODULE_RUNTIME);
    arena_t *arena = actor_arena(me);
    const Node__HostCountReply *reply = body;
    const Node__HostCount *request =
        msg_unpack_own(arena, &node__host_count__descriptor, blob_bytes(k->counting));
    map_t counts CLEANUP(map_done) = {0};
    for (size_t i = 0; i < request->n_cgroups && i < reply->n_cgroups; i++)
        map_put(&counts, request->cgroups[i]->path, reply->cgroups[i]);
    blob_unref(&k->counting);
    size_t at = 0;
    pod_scene_t scene;
    for (entry_t *e; self->runtime_lost_ms && (e = kubelet_next_entry(self, &at));) {
        if (!scene_of(me, e, &scene)) continue;
        Core__Pod *pod = pod_outage_mark(&scene, &counts, actor_wall_ms(me), arena);
        if (!pod) continue;
        pod->metadata->uid = e->record->uid;
        api_update(me, &pod_kind, "status", &pod->base, 0);
    }
}

static void begin_outage(actor_t *me) {
    ((kubelet_runtime_t *)module_state(me, MODULE_RUNTIME))->is_outage_reported = false;
    // The first grace period may begin at 1 ms (kubelet_actor.c).
    actor_timer(me, module_tag(MODULE_RUNTIME, TAG_OUTAGE), KUBELET_RUNTIME_GRACE_MS + 1);
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    kubelet_runtime_t *k = module_state(me, MODULE_RUNTIME);
    uint64_t id = tag_id(msg->tag);
    if (id == TAG_FEATURES) k->has_features = false;
    if (id == TAG_OUTAGE) blob_unref(&k->counting);
    if (id != TAG_LIST && id != TAG_READY && id != TAG_CONTAINERS)
        return; // the next list repeats it
    if (failure->err == ERR_TIMEOUT) kubelet_sandbox_check_again(me, false);
    // The node works without a list that is too large, or no pod could be deleted to shorten it.
    // The folders name the pods, too, and each pod actor lists its own sandboxes.
    if (failure->err != ERR_TOO_LARGE)
        k->listing_failed = true;
    else if (id == TAG_LIST)
        return kubelet_list_ready_sandboxes(me, module_tag(MODULE_RUNTIME, TAG_READY));
    else if (id == TAG_READY)
        set_sandbox_list(me, SANDBOX_LIST_NONE);
    else
        k->is_list_too_large = true;
    list_done(me);
}

static void on_timer(actor_t *me, uint64_t id) {
    if (id == TAG_OUTAGE)
        check_outage(me);
    else
        list_runtime(me);
}

// ---- state and events ---------------------------------------------------------------------------
void kubelet_on_runtime_state(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    const Node__RuntimeState *now = body;
    kubelet_confirm(me, msg);
    bool session_changed = now->session != self->runtime.session;
    bool was_ready = self->runtime.ready;
    kubelet_runtime_t *k = module_state(me, MODULE_RUNTIME);
    if (now->ready) {
        self->runtime_lost_ms = 0;
        actor_timer_cancel(me, module_tag(MODULE_RUNTIME, TAG_OUTAGE));
    } else if (was_ready) {
        self->runtime_lost_ms = actor_now_ms(me);
        begin_outage(me);
        kubelet_sandbox_check_reset(me);
    }
    free((char *)self->runtime.name);
    free((char *)self->runtime.version);
    free((char *)self->runtime.message);
    self->runtime = *now;
    self->runtime.name = str_dup(now->name);
    self->runtime.version = str_dup(now->version);
    self->runtime.message = str_dup(now->message);
    self->node_dirty |= now->ready || k->is_outage_reported;
    if (now->ready && (session_changed || !was_ready)) {
        k->has_features = false;
        list_runtime(me);
        // List again: an exit is lost if it comes before its pod has reported the container id.
        actor_timer(me, module_tag(MODULE_RUNTIME, TAG_LIST), KUBELET_SECOND_LOOK_MS);
    }
}

static void send_network(actor_t *me) {
    kubelet_t *self = actor_state(me);
    if (self->told_network_ready == kubelet_is_network_ready(me)) return;
    self->told_network_ready = !self->told_network_ready;
    size_t at = 0;
    for (entry_t *e; (e = kubelet_next_entry(self, &at));)
        if (e->spawned) kubelet_send_wish(me, e, false);
}

void kubelet_on_container_change(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    const Node__ContainerChange *change = body;
    kubelet_confirm(me, msg);
    self->container_has_ended |= change->what == NODE__CONTAINER_CHANGE__WHAT__EXITED;
    const entry_t *e = map_get(&self->owners, change->id);
    if (!e && kubelet_static_holds_running(me))
        actor_timer(me, module_tag(MODULE_RUNTIME, TAG_LIST), KUBELET_RETRY_MS);
    Node__ContainerChange news = *change;
    news.stdout = news.stderr = (ProtobufCBinaryData){0}; // for streams only
    if (e && e->spawned)
        actor_ask(me, e->address, &news.base, KUBELET_HEARD_TIMEOUT_MS,
                  kubelet_pod_tag(e, POD_TAG_LOOK));
    if (change->what == NODE__CONTAINER_CHANGE__WHAT__DELETED)
        kubelet_stream_container_ended(me, change);
}

static void on_up(actor_t *me, const Actor__Up *up) {
    kubelet_t *self = actor_state(me);
    kubelet_runtime_t *k = module_state(me, MODULE_RUNTIME);
    if (!streq(up->address, self->runtime_address)) return;
    // A restarted runtime actor has lost the range and its sessions.
    if (k->runtime_seen) {
        kubelet_forget_range(me);
        self->runtime.session = 0;
    }
    k->runtime_seen = true;
}

static void stop(actor_t *me) {
    kubelet_runtime_t *k = module_state(me, MODULE_RUNTIME);
    blob_unref(&k->features);
    blob_unref(&k->counting);
}

const module_t kubelet_runtime_module = {
    .start = begin_outage,
    .stop = stop,
    .state_size = sizeof(kubelet_runtime_t),
    .settle = send_network,
    .on_timer = on_timer,
    .replies = {{&cri__list_pod_sandbox_response__descriptor, on_list_sandboxes},
                {&cri__list_containers_response__descriptor, on_list_containers},
                {&cri__status_response__descriptor, on_features},
                {&node__host_count_reply__descriptor, on_cgroups},
                {&node__host_list_pods_reply__descriptor, on_list_folders}},
    .on_failure = on_failure,
    .on_up = on_up};
