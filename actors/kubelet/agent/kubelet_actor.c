// kubelet/NODE: registers its Node, follows the pods that are bound to it, keeps one pod actor for
// each, and carries their statuses and events to the API.
//
//     pods' watch ─► entries ─► PodWish to pod/…          PodReport ─► pods/status
//     runtime/NODE's events ─► the pod that owns them     PodDone ─► delete, grace 0, UID as
//     precondition
//
// After its own death it lists the runtime once: what runs is adopted by its pod actor, what the
// API no longer knows is stopped.
#include "actors/kubelet/host/host_supply.h"
#include "actors/kubelet/agent/kubelet_state.h"
#include "actors/kubelet/runtime/logs.h"
#include "actors/kubelet/plan/pod_config.h"
#include "cri/containerd_containers.pb-c.h"
#include "cri/containerd_tasks.pb-c.h"
#include "cri/google.pb-c.h"
#include "runtime/api/message/conditions.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/base/log.h"
#include "runtime/io/logfile.h"
#include "troupe/usage.pb-c.h"

// ---- entries ----------------------------------------------------------------------------------
entry_t *kubelet_entry(actor_t *me, const char *uid, const char *ns, const char *name) {
    kubelet_t *self = actor_state(me);
    entry_t *e = map_get(&self->by_uid, uid);
    if (e) return e;
    e = NEW(entry_t);
    e->number = ++self->entry_next;
    e->uid = str_dup(uid);
    e->address = str_printf("pod/%.63s.%.180s.%.40s", ns, name, uid);
    e->args = (pod_args_t){&self->args, actor_name(me), e->uid};
    map_put(&self->by_uid, e->uid, e);
    imap_put(&self->by_number, e->number, e);
    return e;
}

static void entry_drop(actor_t *me, entry_t *e) {
    kubelet_t *self = actor_state(me);
    if (e->spawned) {
        actor_demonitor(me, e->address);
        actor_stop_child(me, e->address);
    }
    size_t at = 0;
    const char *id;
    void *owner;
    while (map_next(&self->owners, &at, &id, &owner))
        if (owner == e) map_remove(&self->owners, id);
    map_remove(&self->by_uid, e->uid);
    map_remove(&self->on_runtime, e->uid);
    imap_remove(&self->by_number, e->number);
    kubelet_resize_done(self, e);
    self->room_changed = true;
    record_unref((record_t **)&e->record);
    record_unref((record_t **)&e->own);
    blob_unref(&e->status);
    blob_unref(&e->sent);
    free(e->eviction);
    free(e->uid);
    free(e->address);
    free(e);
}

static void on_pod_changed(void *arg, const record_t *was, const record_t *is) {
    actor_t *me = arg;
    kubelet_t *self = actor_state(me);
    if (kubelet_is_mirror(is ? is : was)) {
        kubelet_mirror_changed(me, was, is);
        return;
    }
    // A pod of the same name may be another one: only the UID tells.
    if (was && (!is || !streq(was->uid, is->uid))) {
        entry_t *old = map_get(&self->by_uid, was->uid);
        if (old) {
            record_unref((record_t **)&old->record);
            if (!old->own) old->own = record_ref(was);
            old->gone = old->dirty = self->stirred = true;
        }
    }
    if (!is) return;
    entry_t *e = kubelet_entry(me, is->uid, is->namespace_, is->name);
    self->room_changed = true;
    record_unref((record_t **)&e->record);
    e->record = record_ref(is);
    kubelet_volumes_of_pod(me, RECORD_AS(Core__Pod, is));
    e->gone = false;
    e->dirty = e->doubted = self->stirred = true;
}

// ---- pods: wishes down ------------------------------------------------------------------------
static void drop_record(void *record) { record_unref(&(record_t *){record}); }

static void tell_wish(actor_t *me, entry_t *e, bool with_pod) {
    kubelet_t *self = actor_state(me);
    Node__PodWish wish = {.base.descriptor = &node__pod_wish__descriptor,
                          .gone = e->gone,
                          .grace_seconds = KUBELET_ORPHAN_GRACE_S,
                          .eviction = or_empty(e->eviction),
                          .network_ready = self->told_network_ready,
                          .fresh = !map_get(&self->on_runtime, e->uid)};
    if (with_pod) {
        const record_t *pod = e->granted && !e->gone       ? e->granted
                              : e->record && !e->is_static ? e->record
                                                           : e->own;
        wish.resize_reason = or_empty(e->resize_reason);
        wish.resize_message = or_empty(e->resize_message);
        blob_t *blob =
            blob_with(msg_pack(actor_arena(me), &wish.base), record_ref(pod), drop_record);
        actor_ask_blob(me, e->address, wish.base.descriptor, blob, KUBELET_HEARD_TIMEOUT_MS,
                       kubelet_pod_tag(e, K_TAG_POD_WISH));
        blob_unref(&blob);
    } else {
        actor_ask(me, e->address, &wish.base, KUBELET_HEARD_TIMEOUT_MS,
                  kubelet_pod_tag(e, K_TAG_POD_WISH));
    }
    // From now on the runtime may hold something of it.
    map_put(&self->on_runtime, e->uid, e);
}

static void tell_look(actor_t *me, const entry_t *e) {
    Node__PodLook look = {.base.descriptor = &node__pod_look__descriptor};
    if (e->spawned)
        actor_ask(me, e->address, &look.base, KUBELET_HEARD_TIMEOUT_MS,
                  kubelet_pod_tag(e, K_TAG_POD_LOOK));
}

static void spawn_pod(actor_t *me, entry_t *e) {
    why_t why;
    if (actor_spawn(me, &pod_actor, strchr(e->address, '/') + 1, &e->args, &why)) {
        log_error(actor_address(me), "%s", why.text);
        actor_timer(me, kubelet_pod_tag(e, K_TAG_POD_RETRY), KUBELET_RETRY_MS);
        return;
    }
    e->spawned = true;
    actor_monitor(me, e->address);
}

static void write_status(actor_t *me, entry_t *e);
static void delete_pod(actor_t *me, entry_t *e);

static void sync_pod(actor_t *me, entry_t *e) {
    e->dirty = false;
    if (e->gone && !e->spawned) {
        entry_drop(me, e);
        return;
    }
    if (e->gone && e->done) {
        entry_drop(me, e);
        return;
    }
    if (!e->spawned && !kubelet_takes(me, e)) {
        write_status(me, e);
        if (e->done) delete_pod(me, e);
        return;
    }
    kubelet_resize(me, e);
    if (!e->spawned) spawn_pod(me, e);
    if (e->spawned) tell_wish(me, e, true);
    if (e->done && e->record) delete_pod(me, e); // an evicted pod is done before it is deleted
}

// What the runtime holds and the API does not know: stopped and removed by a pod actor of its own.
static void take_orphans(actor_t *me) {
    kubelet_t *self = actor_state(me);
    for (size_t i = 0; i < self->orphans.len; i++) {
        record_t *pod = self->orphans.at[i];
        if (!map_get(&self->by_uid, pod->uid)) {
            entry_t *e = kubelet_entry(me, pod->uid, pod->namespace_, pod->name);
            e->own = record_ref(pod);
            e->gone = true;
            spawn_pod(me, e);
            if (e->spawned) tell_wish(me, e, true);
            log_info(actor_address(me), "pod %s/%s (%s) is no longer in the API: removed",
                     pod->namespace_, pod->name, pod->uid);
        }
        record_unref(&self->orphans.at[i]);
    }
    vec_reset(&self->orphans);
}

static int64_t created_ms(const entry_t *e) {
    return e->record ? time_wall_ms(object_meta_read(e->record->object)->creationtimestamp) : 0;
}

// Of several pods that do not fit together, the oldest ones are taken.
static int by_age(const void *a, const void *b) {
    const entry_t *x = *(entry_t *const *)a, *y = *(entry_t *const *)b;
    int64_t x_ms = created_ms(x), y_ms = created_ms(y);
    if (x_ms != y_ms) return x_ms < y_ms ? -1 : 1;
    return x->number < y->number ? -1 : x->number > y->number;
}

static void sync_pods(actor_t *me) {
    kubelet_t *self = actor_state(me);
    if (self->room_changed) kubelet_resizes_again(me);
    self->room_changed = false;
    if (!self->stirred || !self->known) return;
    // Static pods wait for nobody; what the API wants, and what it does not, is known only from it.
    bool is_synced = informer_is_synced(self->pods);
    if (is_synced) take_orphans(me);
    self->stirred = !is_synced;
    VEC(entry_t *) dirty = {0};
    size_t at = 0;
    uint64_t number;
    void *value;
    while (imap_next(&self->by_number, &at, &number, &value))
        if (((entry_t *)value)->dirty && (is_synced || ((entry_t *)value)->is_static))
            vec_push(&dirty, value);
    if (dirty.len > 1) qsort(dirty.at, dirty.len, sizeof *dirty.at, by_age);
    for (size_t i = 0; i < dirty.len; i++) sync_pod(me, dirty.at[i]);
    vec_done(&dirty);
}

// ---- pods: facts up ---------------------------------------------------------------------------
static void heard(actor_t *me, const message_t *msg) {
    actor_reply(me, msg, msg_new(actor_arena(me), &node__heard__descriptor));
}

static void write_status(actor_t *me, entry_t *e) {
    arena_t *arena = actor_arena(me);
    if (e->writing || !e->status || !e->record) return;
    const Core__PodStatus *status =
        msg_unpack_own(arena, &core__pod_status__descriptor, blob_bytes(e->status));
    Core__Pod *pod = msg_dup(arena, e->record->object);
    pod->status = (Core__PodStatus *)status;
    // What runs here we know best, however old our view of the object; its uid says that it is the
    // one.
    object_meta(arena, &pod->base)->resourceversion = NULL;
    blob_unref(&e->sent);
    e->sent = x_steal(&e->status);
    e->writing = true;
    api_update(me, &pod_kind, "status", &pod->base, kubelet_pod_tag(e, K_TAG_POD_STATUS));
}

static bool are_coming(Core__ContainerStatus *const *at, size_t len) {
    for (size_t i = 0; i < len; i++) {
        const Core__ContainerState *s = at[i]->state;
        const char *reason = s && s->waiting ? or_empty(s->waiting->reason) : NULL;
        if (reason && !streq(reason, "ContainerCreating") && !streq(reason, "PodInitializing"))
            return false;
    }
    return true;
}

static bool have_ended(Core__ContainerStatus *const *at, size_t len) {
    for (size_t i = 0; i < len; i++)
        if (!at[i]->state || !at[i]->state->terminated) return false;
    return true;
}

// Does more follow within a moment? All goes well so far; or it leaves, and only its traces are
// left.
static bool is_on_its_way(actor_t *me, const entry_t *e) {
    const Core__PodStatus *s =
        msg_unpack_own(actor_arena(me), &core__pod_status__descriptor, blob_bytes(e->status));
    if (!s) return false;
    bool leaves = e->record && object_meta_read(e->record->object)->deletiontimestamp;
    if (leaves) return have_ended(s->containerstatuses, s->n_containerstatuses);
    return streq(or_empty(s->phase), "Pending") &&
           are_coming(s->initcontainerstatuses, s->n_initcontainerstatuses) &&
           are_coming(s->containerstatuses, s->n_containerstatuses);
}

static void on_report(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    const Node__PodReport *report = body;
    heard(me, msg);
    entry_t *e = map_get(&self->by_uid, report->uid);
    blob_t *status = blob_attached(msg->body);
    if (!e || !status) return;
    bool waits = e->status && !e->writing;
    blob_unref(&e->status);
    e->status = blob_ref(status);
    // Most pods run, or are gone, a moment later: then one write says it all.
    if (!is_on_its_way(me, e))
        write_status(me, e);
    else if (!waits)
        actor_timer(me, kubelet_pod_tag(e, K_TAG_POD_RETRY), KUBELET_PROGRESS_MS);
}

static void on_pod_event(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    const Node__PodEvent *event = body;
    const entry_t *e = map_get(&self->by_uid, event->uid);
    if (!e || !e->record) return;
    recorder_event(&self->recorder, me, &pod_kind, e->record->object,
                   is_empty(event->field_path) ? NULL : event->field_path, event->type,
                   event->reason, "%s", event->message);
}

static void on_owns(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    const Node__PodOwns *owns = body;
    heard(me, msg);
    entry_t *e = map_get(&self->by_uid, owns->uid);
    if (e) map_put(&self->owners, owns->id, e);
    kubelet_images_changed(me);
}

static void delete_pod(actor_t *me, entry_t *e) {
    const Meta__ObjectMeta *meta = object_meta_read(e->record->object);
    if (!meta->deletiontimestamp || e->deleting || e->writing || e->status) return;
    e->deleting = true;
    api_delete_options_t options = {.uid = e->uid, .has_grace = true, .grace_seconds = 0};
    api_delete(me, &pod_kind, e->record->namespace_, e->record->name, &options,
               kubelet_pod_tag(e, K_TAG_POD_DELETE));
}

static void on_done(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    entry_t *e = map_get(&self->by_uid, ((const Node__PodDone *)body)->uid);
    heard(me, msg);
    if (!e) return;
    e->done = true;
    if (e->gone || !e->record || e->is_static) {
        entry_drop(me, e);
        return;
    }
    write_status(me, e); // one that waits; its answer goes on here
    delete_pod(me, e);
}

// ---- the runtime ------------------------------------------------------------------------------
static void list_runtime(actor_t *me) {
    kubelet_t *self = actor_state(me);
    if (self->listing) { // what comes may be older than what made us look
        actor_timer(me, K_TIMER_RELIST, KUBELET_RETRY_MS);
        return;
    }
    kubelet_images_changed(me);
    self->listing = 2;
    self->listing_failed = false;
    Cri__ListPodSandboxRequest sandboxes = {.base.descriptor =
                                                &cri__list_pod_sandbox_request__descriptor};
    Cri__ListContainersRequest containers = {.base.descriptor =
                                                 &cri__list_containers_request__descriptor};
    actor_ask(me, self->runtime_address, &sandboxes.base, KUBELET_LOOK_TIMEOUT_MS,
              K_TAG_LIST_SANDBOXES);
    actor_ask(me, self->runtime_address, &containers.base, KUBELET_LOOK_TIMEOUT_MS,
              K_TAG_LIST_CONTAINERS);
    actor_timer(me, K_TIMER_RELIST, KUBELET_RELIST_MS);
}

static void list_done(actor_t *me) {
    kubelet_t *self = actor_state(me);
    assert(self->listing);
    if (--self->listing) return;
    if (self->listing_failed) { // half a look is none: what it did not show may well be there
        actor_timer(me, K_TIMER_RELIST, KUBELET_RETRY_MS);
        return;
    }
    if (!self->known) {
        self->known = true;
        return;
    }
    // A later look: every pod that stands compares for itself.
    size_t at = 0;
    uint64_t number;
    void *value;
    while (imap_next(&self->by_number, &at, &number, &value)) tell_look(me, value);
}

// A pod made of what its sandbox says of it: enough to find and remove everything.
static record_t *pod_of_labels(arena_t *arena, const char *ns, const char *name, const char *uid) {
    Core__Pod *pod = MSG_NEW(arena, Core__Pod, core__pod__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &pod->base);
    meta->name = name;
    meta->namespace_ = ns;
    meta->uid = uid;
    pod->spec = MSG_NEW(arena, Core__PodSpec, core__pod_spec__descriptor);
    return record_new(&pod->base);
}

static void on_list_sandboxes(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    if (kubelet_stream_answer(me, msg, body)) return;
    const Cri__ListPodSandboxResponse *list = body;
    bool orphans_wanted = !self->known;
    for (size_t i = 0; i < list->n_items; i++) {
        const Cri__PodSandboxMetadata *m = list->items[i]->metadata;
        if (!m || is_empty(m->uid)) continue;
        if (!map_get(&self->on_runtime, m->uid)) {
            map_put(&self->on_runtime, m->uid, self);
            if (orphans_wanted)
                vec_push(&self->orphans,
                         pod_of_labels(actor_arena(me), m->namespace_, m->name, m->uid));
        }
    }
    list_done(me);
}

static const char *label_of(const Cri__Container *c, const char *key) {
    for (size_t i = 0; i < c->n_labels; i++)
        if (streq(c->labels[i]->key, key)) return c->labels[i]->value;
    return "";
}

static void rotate_runtime_log(actor_t *me) {
    kubelet_t *self = actor_state(me);
    why_t why;
    if (logfile_turn(arena_printf(actor_arena(me), "%s/containerd.log", self->args.data_dir),
                     self->args.log_max_bytes, &why))
        log_warn(actor_address(me), "%s", why.text);
}

// The runtime's list comes every two minutes: that is when logs are weighed.
static void rotate_log(actor_t *me, const Cri__Container *c) {
    kubelet_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    if (c->state != CRI__CONTAINER_STATE__CONTAINER_RUNNING || !c->metadata) return;
    const char *dir = pod_log_dir(&self->args, label_of(c, LABEL_POD_NAMESPACE),
                                  label_of(c, LABEL_POD_NAME), label_of(c, LABEL_POD_UID), arena);
    const char *path =
        arena_printf(arena, "%s/%s/%u.log", dir, c->metadata->name, c->metadata->attempt);
    if (!logs_rotate(path, self->args.log_max_bytes, self->args.log_files_max)) return;
    Cri__ReopenContainerLogRequest reopen = {.base.descriptor =
                                                 &cri__reopen_container_log_request__descriptor,
                                             .container_id = c->id};
    actor_ask(me, self->runtime_address, &reopen.base, KUBELET_LOOK_TIMEOUT_MS, K_TAG_REOPEN);
}

static void on_reopened(actor_t *me, const message_t *msg, const void *body) {}
static void on_sandbox_stopped(actor_t *me, const message_t *msg, const void *body) {}
static void on_heard(actor_t *me, const message_t *msg, const void *body) {
    if (msg->tag == K_TAG_SET_RANGE) kubelet_range_is_set(me);
}

static void on_list_containers(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    if (kubelet_stream_answer(me, msg, body)) return;
    const Cri__ListContainersResponse *list = body;
    if (msg->tag == K_TAG_IMAGES) {
        kubelet_images_on_containers(me, list);
        return;
    }
    for (size_t i = 0; i < list->n_containers; i++) {
        const char *uid = label_of(list->containers[i], LABEL_POD_UID);
        if (!is_empty(uid) && !map_get(&self->on_runtime, uid))
            map_put(&self->on_runtime, uid, self);
        if (!is_empty(uid) && !self->args.simulated) rotate_log(me, list->containers[i]);
    }
    if (!self->args.simulated) rotate_runtime_log(me);
    list_done(me);
}

static void on_runtime_state(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    const Node__RuntimeState *now = body;
    heard(me, msg);
    bool session_changed = now->session != self->runtime.session;
    bool was_ready = self->runtime.ready;
    if (now->ready)
        self->runtime_lost_ms = 0;
    else if (was_ready)
        self->runtime_lost_ms = actor_now_ms(me);
    char *name = str_dup(now->name), *version = str_dup(now->version),
         *message = str_dup(now->message);
    free(self->runtime_name);
    free(self->runtime_version);
    free(self->runtime_message);
    self->runtime = *now;
    self->runtime.name = self->runtime_name = name;
    self->runtime.version = self->runtime_version = version;
    self->runtime.message = self->runtime_message = message;
    if (self->runtime_lost_ms)
        actor_timer(me, K_TIMER_STATUS, KUBELET_RUNTIME_GRACE_MS);
    else
        self->node_dirty = true;
    if (now->ready && (session_changed || !was_ready)) {
        list_runtime(me);
        // An end that came while pods had not named their containers yet has no owner: once more.
        actor_timer(me, K_TIMER_RELIST, KUBELET_SECOND_LOOK_MS);
    }
}

static void tell_network(actor_t *me) {
    kubelet_t *self = actor_state(me);
    if (self->told_network_ready == kubelet_is_network_ready(self)) return;
    self->told_network_ready = !self->told_network_ready;
    size_t at = 0;
    uint64_t number;
    void *value;
    while (imap_next(&self->by_number, &at, &number, &value))
        if (((entry_t *)value)->spawned) tell_wish(me, value, false);
}

static void on_change(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    const Node__ContainerChange *change = body;
    heard(me, msg);
    self->pressure.container_has_ended |= change->what == NODE__CONTAINER_CHANGE__WHAT__EXITED;
    const entry_t *e = map_get(&self->owners, change->id);
    Node__ContainerChange news = *change;
    news.stdout = news.stderr = (ProtobufCBinaryData){0}; // for streams only
    if (e && e->spawned)
        actor_ask(me, e->address, &news.base, KUBELET_HEARD_TIMEOUT_MS,
                  kubelet_pod_tag(e, K_TAG_POD_LOOK));
    if (change->what == NODE__CONTAINER_CHANGE__WHAT__DELETED)
        kubelet_stream_container_ended(me, change);
}

// ---- answers of the API server ----------------------------------------------------------------
static entry_t *entry_of_tag(kubelet_t *self, uint64_t tag) {
    return tag >= K_TAG_POD_STATUS && tag < K_TAG_STREAM
               ? imap_get(&self->by_number, (tag - K_TAG_POD_STATUS) / K_TAGS_PER_POD)
               : NULL;
}

static uint64_t what_of_tag(uint64_t tag) {
    return K_TAG_POD_STATUS + (tag - K_TAG_POD_STATUS) % K_TAGS_PER_POD;
}

static void on_pod_reply(actor_t *me, entry_t *e, uint64_t what, const Api__Reply *reply) {
    kubelet_t *self = actor_state(me);
    record_t *pod = NULL;
    if (what == K_TAG_POD_ADMIT) kubelet_admit_answered(me, e, reply);
    if (what == K_TAG_POD_STATUS) {
        e->writing = false;
        if (api_reply_record(actor_arena(me), reply, &pod_kind, &pod) == ERR_OK)
            informer_learn_record(self->pods, pod);
        record_unref(&pod);
        e->doubted = self->stirred = true;
        write_status(me, e);
        if (e->done && e->record) delete_pod(me, e);
    }
    // A deletion is seen in the watch: the entry goes with it.
}

static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    if (recorder_handle(&self->recorder, me, msg, body) ||
        kubelet_relay_answer(me, msg, &api__reply__descriptor))
        return;
    entry_t *e = entry_of_tag(self, msg->tag);
    if (e) {
        on_pod_reply(me, e, what_of_tag(msg->tag), body);
        return;
    }
    if (kubelet_volume_answered(me, msg->tag, NULL)) return;
    kubelet_node_answered(me, msg->tag, body);
}

static void on_pod_failure(actor_t *me, entry_t *e, uint64_t what, const api_failure_t *failure) {
    kubelet_t *self = actor_state(me);
    if (what == K_TAG_POD_STATUS) {
        e->writing = false;
        // From the newest object, unless something newer is to be said anyway.
        if (!e->status) e->status = x_steal(&e->sent);
        if (failure->err == ERR_NOT_FOUND) return;
        if (failure->err == ERR_INVALID || failure->err == ERR_BAD_REQUEST) {
            // Told again it would be refused again.
            log_warn(actor_address(me), "status of %s is refused: %s", e->address, failure->why);
            blob_unref(&e->status);
            if (e->done && e->record) delete_pod(me, e);
            return;
        }
        log_debug(actor_address(me), "status of %s: %s", e->address, failure->why);
        actor_timer(me, kubelet_pod_tag(e, K_TAG_POD_RETRY),
                    failure->err == ERR_CONFLICT ? 20 : KUBELET_RETRY_MS);
    } else if (what == K_TAG_POD_DELETE) {
        e->deleting = false;
        if (failure->err == ERR_NOT_FOUND || failure->err == ERR_CONFLICT) {
            // Gone, or another pod of that name: the watch says which, or has just said so.
            if (e->record && !informer_get(self->pods, e->record->namespace_, e->record->name))
                entry_drop(me, e);
            return;
        }
        actor_timer(me, kubelet_pod_tag(e, K_TAG_POD_RETRY), KUBELET_RETRY_MS);
    } else if (what == K_TAG_POD_ADMIT) {
        kubelet_admit_failed(me, e, failure->err);
    } else if (what == K_TAG_POD_MIRROR) {
        log_debug(actor_address(me), "mirror of %s: %s", e->address, failure->why);
        actor_timer(me, kubelet_pod_tag(e, K_TAG_POD_MIRROR), KUBELET_RETRY_MS);
    } else { // the pod did not hear it
        actor_timer(me, kubelet_pod_tag(e, what), KUBELET_RETRY_MS);
    }
}

static void on_failure(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    if (informers_handle(&self->informers, me, msg, body) ||
        recorder_handle(&self->recorder, me, msg, body))
        return;
    api_failure_t failure = api_failure(actor_arena(me), body);
    if (kubelet_relay_failure(me, msg, failure.err, failure.why) ||
        kubelet_stream_failure(me, msg, failure.err, failure.why))
        return;
    entry_t *e = entry_of_tag(self, msg->tag);
    if (e) {
        on_pod_failure(me, e, what_of_tag(msg->tag), &failure);
        return;
    }
    if (kubelet_volume_answered(me, msg->tag, &failure) || kubelet_check_failed(me, msg->tag) ||
        kubelet_pressure_failed(me, msg->tag) || kubelet_images_failed(me, msg->tag, failure.why))
        return;
    if (msg->tag == K_TAG_LIST_SANDBOXES || msg->tag == K_TAG_LIST_CONTAINERS) {
        self->listing_failed = true;
        list_done(me);
        return;
    }
    if (msg->tag == K_TAG_USAGE)
        kubelet_usage_failed(me, failure.err, failure.why);
    else
        kubelet_node_failed(me, msg->tag, &failure);
}

static void on_recorded(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    recorder_handle(&self->recorder, me, msg, body);
}

static void on_watch(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    (void)informers_handle(&self->informers, me, msg, body);
}

// ---- children ---------------------------------------------------------------------------------
static void on_up(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    const Actor__Up *up = body;
    if (streq(up->address, self->runtime_address)) {
        // It was born with us; when it comes again it has forgotten the range, and its sessions.
        if (self->runtime_seen) {
            kubelet_forget_range(me);
            self->runtime.session = 0;
        }
        self->runtime_seen = true;
        return;
    }
    size_t at = 0;
    uint64_t number;
    void *value;
    while (imap_next(&self->by_number, &at, &number, &value)) {
        entry_t *e = value;
        if (!streq(e->address, up->address)) continue;
        // The first one is its birth: it has its wish. Later ones have forgotten everything.
        if (e->up_seen) tell_wish(me, e, true);
        e->up_seen = true;
        return;
    }
}

static void on_down(actor_t *me, const message_t *msg, const void *body) {
} // the kit starts it again

static void on_pod_timer(actor_t *me, entry_t *e, uint64_t what) {
    kubelet_t *self = actor_state(me);
    if (what == K_TAG_POD_MIRROR) {
        e->mirroring = false;
    } else if (what == K_TAG_POD_WISH) {
        e->dirty = self->stirred = true;
    } else if (what == K_TAG_POD_LOOK) {
        tell_look(me, e);
    } else {
        e->dirty |= !e->spawned;
        self->stirred |= e->dirty;
        write_status(me, e);
        if (e->done && e->record) delete_pod(me, e);
    }
}

// The gauge shows the last 10 to 20 seconds: what delays this thread is seen, and then forgotten.
static void note_gap(actor_t *me, int64_t now_ms) {
    kubelet_t *self = actor_state(me);
    int64_t gap_ms = self->reported_ms ? now_ms - self->reported_ms : 0;
    self->reported_ms = now_ms;
    if (now_ms - self->gap_since_ms >= KUBELET_GAP_PERIOD_MS) {
        self->last_gap_ms = self->gap_ms;
        self->gap_ms = 0;
        self->gap_since_ms = now_ms;
    }
    if (gap_ms > self->gap_ms) self->gap_ms = gap_ms;
    actor_gauge(me, "kubelet_longest_report_gap_ms",
                self->gap_ms > self->last_gap_ms ? self->gap_ms : self->last_gap_ms);
}

static void report_alive(actor_t *me) {
    kubelet_t *self = actor_state(me);
    api_tell_alive(me, &self->alive_turn);
    note_gap(me, actor_now_ms(me));
}

static void on_timer(actor_t *me, uint64_t tag) {
    kubelet_t *self = actor_state(me);
    if (informers_timer(&self->informers, me, tag) || kubelet_stream_timer(me, tag) ||
        recorder_timer(&self->recorder, me, tag) || kubelet_volume_timer(me, tag))
        return;
    entry_t *e = entry_of_tag(self, tag);
    if (e) {
        on_pod_timer(me, e, what_of_tag(tag));
        return;
    }
    if (tag == K_TIMER_ALIVE) {
        if (self->registered) report_alive(me);
        actor_beat(me, K_TIMER_ALIVE, self->args.alive_interval_ms);
    } else if (tag == K_TIMER_LEASE) {
        kubelet_write_lease(me);
    } else if (tag == K_TIMER_STATUS) {
        self->node_dirty = true;
    } else if (tag == K_TIMER_MANIFESTS) {
        kubelet_static_read(me);
    } else if (tag == K_TIMER_RELIST) {
        list_runtime(me);
    } else if (tag == K_TIMER_SET_RANGE) {
        kubelet_forget_range(me);
    } else if (tag == K_TIMER_REGISTER) {
        kubelet_register_node(me);
    } else if (tag == K_TIMER_CHECK) {
        self->is_check_due = true;
        self->is_check_paused = false;
    } else if (tag == K_TIMER_SUPPLY) {
        kubelet_pressure_measure(me);
    } else if (tag == K_TIMER_IMAGES) {
        kubelet_images_list(me);
    } else if (tag == K_TIMER_USAGE) {
        kubelet_usage_again(me);
    }
}

static void on_fd(actor_t *me, int fd, uint32_t events) {
    const kubelet_t *self = actor_state(me);
    if (fd == self->manifests_fd)
        kubelet_static_fd(me);
    else
        kubelet_stream_fd(me, fd, events);
}

static bool says_ready(const Core__PodStatus *s) { return CONDITION_IS_TRUE(s, "Ready"); }

// Somebody else (the node controller, while the node was silent) said otherwise of this pod. Taken
// back once the node is ready again, else the two would contradict each other without end.
static bool is_contradicted(actor_t *me, const entry_t *e) {
    const kubelet_t *self = actor_state(me);
    const record_t *node = informer_get(self->node, NULL, actor_name(me));
    if (!e->sent || e->writing || !e->record || !node) return false;
    if (!node_is_ready(RECORD_AS(Core__Node, node)->status)) return false;
    const Core__PodStatus *said =
        msg_unpack_own(actor_arena(me), &core__pod_status__descriptor, blob_bytes(e->sent));
    return says_ready(said) != says_ready(RECORD_AS(Core__Pod, e->record)->status);
}

// A mirror that has just appeared shows what its pod last said; a doubted record is put right.
static void retell_statuses(actor_t *me) {
    kubelet_t *self = actor_state(me);
    size_t at = 0;
    uint64_t number;
    void *value;
    while (self->stirred && imap_next(&self->by_number, &at, &number, &value)) {
        entry_t *e = value;
        bool again = e->mirror_dirty || (e->doubted && is_contradicted(me, e));
        e->mirror_dirty = e->doubted = false;
        if (!again) continue;
        if (!e->status && e->sent) e->status = blob_ref(e->sent);
        write_status(me, e);
    }
}

static void settle(actor_t *me) {
    kubelet_check_sync(me);
    tell_network(me);
    kubelet_tell_range(me);
    kubelet_write_node(me);
    retell_statuses(me);
    kubelet_mirrors_sync(me);
    kubelet_volumes_sync(me);
    sync_pods(me);
}

// ---- life -------------------------------------------------------------------------------------
static err_t start(actor_t *me, const void *args, why_t *why) {
    kubelet_t *self = actor_state(me);
    self->manifests_fd = -1;
    self->is_check_due = true;
    self->stirred = true; // until the pods are known
    self->runtime_lost_ms = actor_now_ms(me) > 0 ? actor_now_ms(me) : 1;
    arena_reserve(&self->arena, 512); // most names are no longer
    self->args = kubelet_args_filled(&self->arena, args, actor_name(me));
    self->runtime_address = str_printf("runtime/%s", actor_name(me));
    self->host_address = self->args.simulated
                             ? self->runtime_address
                             : arena_printf(&self->arena, "host/%s", actor_name(me));
    node_facts(&self->arena, &self->args, actor_name(me), &self->facts);
    // A container's resources are judged by what the node has.
    if (!self->args.memory_bytes) self->args.memory_bytes = self->facts.memory_bytes;
    if (!self->args.cpu_milli) self->args.cpu_milli = self->facts.cpu_milli;
    if (!self->args.simulated) self->args.pids_max = host_pid_capacity(self->args.cgroup_root);
    self->by_uid.borrows_keys = true;
    recorder_init(&self->recorder, "kubelet", actor_name(me), K_TAG_RECORDER);
    self->pods = informers_add(&self->informers,
                               &(informer_spec_t){.kind = &pod_kind,
                                                  .field_selector =
                                                      arena_printf(&self->arena, "spec.nodeName=%s",
                                                                   actor_name(me)),
                                                  .tag = K_TAG_PODS});
    self->node = informers_add(&self->informers,
                               &(informer_spec_t){.kind = kubelet_node_kind(),
                                                  .field_selector =
                                                      arena_printf(&self->arena, "metadata.name=%s",
                                                                   actor_name(me)),
                                                  .tag = K_TAG_NODE});
    informer_subscribe(self->pods, on_pod_changed, me);
    informer_subscribe(self->node, kubelet_on_node_changed, me);
    const actor_def_t *runtime = self->args.simulated ? &runtime_sim_actor : &runtime_cri_actor;
    if (!self->args.has_runtime) {
        err_t err = actor_spawn(me, runtime, actor_name(me), &self->args, why);
        if (err) return err;
    }
    actor_monitor(me, self->runtime_address);
    kubelet_static_start(me);
    informers_start(&self->informers, me);
    kubelet_volumes_start(me);
    kubelet_register_node(me);
    kubelet_pressure_measure(me);
    if (self->args.alive_interval_ms > 0) actor_timer(me, K_TIMER_ALIVE, 1);
    return ERR_OK;
}

static void stop(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_streams_end(me);
    kubelet_relays_end(me);
    kubelet_static_end(me);
    kubelet_usage_end(me);
    kubelet_images_end(me);
    vec_done(&self->pressure.candidates);
    size_t at = 0;
    uint64_t number;
    void *value;
    VEC(entry_t *) all = {0};
    while (imap_next(&self->by_number, &at, &number, &value)) vec_push(&all, value);
    for (size_t i = 0; i < all.len; i++) {
        all.at[i]->spawned = false; // children end with us: nothing is asked of them any more
        entry_drop(me, all.at[i]);
    }
    vec_done(&all);
    map_done(&self->by_uid);
    imap_done(&self->by_number);
    map_done(&self->owners);
    map_done(&self->on_runtime);
    for (size_t i = 0; i < self->orphans.len; i++) record_unref(&self->orphans.at[i]);
    vec_done(&self->orphans);
    vec_done(&self->streams);
    informers_done(&self->informers);
    recorder_done(&self->recorder);
    blob_unref(&self->lease);
    free(self->runtime_name);
    free(self->runtime_version);
    free(self->runtime_message);
    free(self->runtime_address);
    free(self->range);
    free(self->pods_range);
    free(self->removing);
    free(self->checked_range);
    blob_unref(&self->check);
    arena_done(&self->arena);
}

static void on_stream_reply(actor_t *me, const message_t *msg, const void *body) {
    (void)kubelet_stream_answer(me, msg, body);
}

static void on_cgroups(actor_t *me, const message_t *msg, const void *body) {
    if (msg->tag == K_TAG_POD_USE)
        kubelet_pressure_on_cgroups(me, body);
    else
        on_stream_reply(me, msg, body);
}

static void on_stats(actor_t *me, const message_t *msg, const void *body) {
    if (msg->tag == K_TAG_POD_USE)
        kubelet_pressure_on_layers(me, body);
    else
        kubelet_on_stats(me, msg, body);
}

static void on_drain_reply(actor_t *me, const message_t *msg, const void *body) {
    (void)kubelet_relay_answer(me, msg, &api__await_drain_reply__descriptor);
}

static void on_list_reply(actor_t *me, const message_t *msg, const void *body) {
    (void)kubelet_relay_answer(me, msg, &api__list_reply__descriptor);
}

static const handler_t handlers[] = {
    {&api__watch_events__descriptor, on_watch, NULL, false},
    {&actor__stream_end__descriptor, on_watch, NULL, false},
    {&actor__failure__descriptor, on_failure, NULL, false},
    {&api__reply__descriptor, on_reply, NULL, false},
    {&api__recorded__descriptor, on_recorded, NULL, false},
    {&api__await_drain_reply__descriptor, on_drain_reply, NULL, false},
    {&api__list_reply__descriptor, on_list_reply, NULL, false},
    {&api__get__descriptor, kubelet_on_get, "pod", false},
    {&api__list__descriptor, kubelet_on_list, "pod", false},
    {&api__create__descriptor, kubelet_on_create, "pod", false},
    {&api__await_drain__descriptor, kubelet_on_await_drain, "pod", false},
    {&actor__up__descriptor, on_up, NULL, false},
    {&actor__down__descriptor, on_down, NULL, false},
    {&node__heard__descriptor, on_heard, NULL, false},
    {&node__host_remove_reply__descriptor, kubelet_on_folder_removed, NULL, false},
    {&node__network_check_reply__descriptor, kubelet_on_network_checked, NULL, false},
    {&node__host_check_reply__descriptor, kubelet_on_host_checked, NULL, false},
    {&node__pod_report__descriptor, on_report, "pod test", false},
    {&node__pod_event__descriptor, on_pod_event, "pod test", false},
    {&node__pod_owns__descriptor, on_owns, "pod test", false},
    {&node__pod_done__descriptor, on_done, "pod test", false},
    {&node__runtime_state__descriptor, on_runtime_state, "runtime test", false},
    {&node__container_change__descriptor, on_change, "runtime test", false},
    {&cri__list_pod_sandbox_response__descriptor, on_list_sandboxes, NULL, false},
    {&cri__list_containers_response__descriptor, on_list_containers, NULL, false},
    {&cri__reopen_container_log_response__descriptor, on_reopened, NULL, false},
    {&cri__stop_pod_sandbox_response__descriptor, on_sandbox_stopped, NULL, false},
    {&cri__container_status_response__descriptor, on_stream_reply, NULL, false},
    {&cri__attach_response__descriptor, on_stream_reply, NULL, false},
    {&containerd__get_response__descriptor, on_stream_reply, NULL, false},
    {&containerd__get_container_response__descriptor, on_stream_reply, NULL, false},
    {&containerd__start_response__descriptor, on_stream_reply, NULL, false},
    {&containerd__wait_response__descriptor, on_stream_reply, NULL, false},
    {&containerd__delete_response__descriptor, on_stream_reply, NULL, false},
    {&google__empty__descriptor, on_stream_reply, NULL, false},
    {&node__host_count_reply__descriptor, on_cgroups, NULL, false},
    {&cri__list_container_stats_response__descriptor, on_stats, NULL, false},
    {&node__host_supply_reply__descriptor, kubelet_pressure_on_supply, NULL, false},
    {&node__host_measure_reply__descriptor, kubelet_pressure_on_folders, NULL, false},
    {&cri__list_images_response__descriptor, kubelet_images_on_list, NULL, false},
    {&cri__remove_image_response__descriptor, kubelet_images_on_removed, NULL, false},
    {&usage__measure__descriptor, kubelet_on_measure, "apiserver test", false},
    {&api__pod_logs__descriptor, kubelet_on_logs, "apiserver test", false},
    {&api__pod_exec__descriptor, kubelet_on_exec, "apiserver test", false},
    {&api__exec_input__descriptor, kubelet_on_exec_input, "apiserver test", false},
    {&actor__stream_credit__descriptor, kubelet_on_stream_credit, NULL, false},
    {&actor__stream_gone__descriptor, kubelet_on_stream_gone, NULL, false},
    {0},
};

const actor_def_t kubelet_actor = {
    .role = "kubelet",
    .state_size = sizeof(kubelet_t),
    .starts_unready = true, // until its node is registered
    .start = start,
    .handlers = handlers,
    .settle = settle,
    .on_timer = on_timer,
    .on_fd = on_fd,
    .stop = stop,
};
