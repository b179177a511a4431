// mount_manager - the module of kubelet/NODE that mounts the volumes of CSI drivers and of NFS.
//
// Pod actors ask for their mounts. A mount is released when its pod has ended or the node no longer
// has the pod. After a restart the records in DATA/mounts show what may be mounted.
#include "actors/kubelet/drivers/mount_records.h"
#include "actors/kubelet/drivers/mount_volume.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/log.h"

enum { FAILING_PAUSE_MS = 8 * MOUNT_RETRY_FIRST_MS }; // the pause after the fourth failure

typedef struct {
    map_t by_key; // -> mount_volume_t, owned
    imap_t by_number;
    uint64_t last_number;
    map_t callers; // uid -> caller_t: pods that wait for their mounts
    bool is_dirty, follows_volumes;
} mount_manager_t;

static mount_manager_t *state_of(actor_t *me) { return module_state(me, MODULE_MOUNTS); }

static const Core__NodeStatus *node_status_of(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    const record_t *node = informer_get(self->node, NULL, actor_name(me));
    return node ? RECORD_AS(Core__Node, node)->status : NULL;
}

// ---- volumes and mounts -------------------------------------------------------------------------
mount_volume_t *mounts_volume(actor_t *me, uint64_t tag) {
    return imap_get(&state_of(me)->by_number, tag_id(tag) / MOUNT_TAGS);
}

mount_volume_t *mounts_next(actor_t *me, size_t *at) {
    uint64_t number;
    void *volume;
    return imap_next(&state_of(me)->by_number, at, &number, &volume) ? volume : NULL;
}

static mount_volume_t *volume_of(actor_t *me, const Node__MountRecord *r) {
    mount_manager_t *k = state_of(me);
    const char *key = *r->driver ? csi_unique_name(actor_arena(me), r->driver, r->handle) : r->path;
    mount_volume_t *v = map_get(&k->by_key, key);
    if (v) return v;
    v = NEW(mount_volume_t);
    *v = (mount_volume_t){++k->last_number, str_dup(key), str_dup(r->driver), r->is_inline};
    map_put(&k->by_key, key, v);
    imap_put(&k->by_number, v->number, v);
    return v;
}

static mount_t *mount_of(mount_volume_t *v, const Node__MountRecord *r) {
    for (size_t i = 0; i < v->state.pods.len; i++)
        if (streq(v->state.pods.at[i]->record->path, r->path)) return v->state.pods.at[i];
    mount_t *m = *r->pod_uid ? NEW(mount_t) : &v->state.stage;
    m->record = msg_dup(&m->arena, &r->base);
    if (*r->pod_uid) vec_push(&v->state.pods, m);
    return m;
}

static void free_mount(mount_t *m) {
    arena_done(&m->arena);
    free(m);
}

static void drop_volume(actor_t *me, mount_volume_t *v) {
    mount_manager_t *k = state_of(me);
    map_remove(&k->by_key, v->key);
    imap_remove(&k->by_number, v->number);
    mount_job_destroy(&v->job);
    for (size_t i = 0; i < v->state.pods.len; i++) free_mount(v->state.pods.at[i]);
    vec_done(&v->state.pods);
    arena_done(&v->state.stage.arena);
    blob_unref(&v->usage);
    free(v->key);
    free(v->driver);
    free(v);
}

const Core__Pod *mounts_pod(actor_t *me, const mount_t *m) {
    const kubelet_t *self = actor_state(me);
    const entry_t *e = map_get(&self->by_uid, m->record->pod_uid);
    const record_t *r = !e ? NULL : e->record && !e->is_static ? e->record : e->own;
    return r ? RECORD_AS(Core__Pod, r) : NULL;
}

const Core__PersistentVolume *mounts_source(actor_t *me, const mount_t *m) {
    const Core__PersistentVolume *sent = m->wish->volume;
    const record_t *r = m->record->is_inline || !kubelet_volumes(me)
                            ? NULL
                            : informer_get(kubelet_volumes(me), "", m->record->name);
    bool is_newer = r && streq(r->uid, or_empty(object_meta_read(&sent->base)->uid)) &&
                    r->revision > object_revision(&sent->base);
    return is_newer ? RECORD_AS(Core__PersistentVolume, r) : sent;
}

bool kubelet_has_mounts(actor_t *me, const char *uid) {
    size_t at = 0;
    for (const mount_volume_t *v; (v = mounts_next(me, &at));)
        for (size_t i = 0; i < v->state.pods.len; i++)
            if (streq(v->state.pods.at[i]->record->pod_uid, uid)) return true;
    return false;
}

// The shutdown does not wait for a driver that has exited, or whose calls keep failing.
bool kubelet_is_unmounting(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    size_t at = 0;
    for (const mount_volume_t *v; (v = mounts_next(me, &at));) {
        const plugin_client_t *client = *v->driver ? csi_driver(me, v->driver).client : NULL;
        if (*v->driver && !(client && plugin_client_is_connected(client))) continue;
        if (!v->state.pods.len && v->state.stage.retry.pause_ms < FAILING_PAUSE_MS) return true;
        for (size_t i = 0; i < v->state.pods.len; i++) {
            const mount_t *m = v->state.pods.at[i];
            const entry_t *e = map_get(&self->by_uid, m->record->pod_uid);
            if (m->want == MOUNT_RELEASED ? m->retry.pause_ms < FAILING_PAUSE_MS
                                          : e && kubelet_shutdown_seconds(me, e))
                return true;
        }
    }
    return false;
}

// ---- volumesInUse -------------------------------------------------------------------------------
bool mounts_need_attachment(actor_t *me, const mount_volume_t *v) {
    if (!*v->driver || v->is_inline) return false;
    const csi_driver_t driver = csi_driver(me, v->driver);
    if (driver.has_objects) return csi_needs_attachment(driver.spec);
    const Core__NodeStatus *status = node_status_of(me);
    return status && REPEATED_HAS(status, volumesinuse, v->key);
}

void kubelet_add_volumes_in_use(actor_t *me, Core__NodeStatus *status) {
    status->volumesinuse =
        ARENA_ARRAY(actor_arena(me), const char *, imap_len(&state_of(me)->by_number) + 1);
    status->n_volumesinuse = 0;
    size_t at = 0;
    for (const mount_volume_t *v; (v = mounts_next(me, &at));)
        if (mounts_need_attachment(me, v))
            status->volumesinuse[status->n_volumesinuse++] = arena_strdup(actor_arena(me), v->key);
    str_list_sort(status->volumesinuse, status->n_volumesinuse);
}

static void report_use(actor_t *me) {
    kubelet_t *self = actor_state(me);
    const Core__NodeStatus *stored = node_status_of(me);
    Core__NodeStatus wanted = {0};
    kubelet_add_volumes_in_use(me, &wanted);
    bool differs = stored && stored->n_volumesinuse != wanted.n_volumesinuse;
    for (size_t i = 0; stored && !differs && i < wanted.n_volumesinuse; i++)
        differs = !streq(stored->volumesinuse[i], wanted.volumesinuse[i]);
    if (differs && !self->node_dirty) kubelet_write_node_in(me, 1);
}

// ---- requests of pods ---------------------------------------------------------------------------
void mounts_fail_pod(actor_t *me, const char *uid, err_t err, const char *why) {
    caller_t *caller = map_remove(&state_of(me)->callers, uid);
    if (caller) caller_fail(me, &caller, err, why);
}

// A mount that a pod asks for again is made again: it may have been lost with its sandbox.
static void want(actor_t *me, const Node__Mount *wish) {
    mount_volume_t *v = volume_of(me, wish->record);
    mount_t *m = mount_of(v, wish->record);
    if (!m->wish) m->wish = msg_dup(&m->arena, &wish->base);
    if (!v->state.bytes) v->state.bytes = wish->claim_bytes;
    if (m->is_done) v->state.stage.is_done = m->is_done = false;
    m->want = MOUNT_WANTED;
    m->retry = v->state.stage.retry = (mount_retry_t){0};
}

static void release(actor_t *me, mount_t *m) {
    if (m->want == MOUNT_RELEASED) return;
    m->want = MOUNT_RELEASED;
    m->retry = (mount_retry_t){0};
    state_of(me)->is_dirty = true;
    mounts_fail_pod(me, m->record->pod_uid, ERR_CANCELLED, "the pod has ended");
}

void kubelet_on_pod_mounts(actor_t *me, const message_t *msg, const void *body) {
    mount_manager_t *k = state_of(me);
    const Node__PodMounts *request = body;
    mounts_fail_pod(me, request->uid, ERR_CANCELLED, "the pod has asked again");
    k->is_dirty = true;
    for (size_t i = 0; i < request->n_mounts; i++) want(me, request->mounts[i]);
    if (!request->releases) {
        map_put(&k->callers, request->uid, actor_keep_caller(me, msg));
        return;
    }
    size_t at = 0;
    for (mount_volume_t *v; (v = mounts_next(me, &at));)
        for (size_t i = 0; i < v->state.pods.len; i++)
            if (streq(v->state.pods.at[i]->record->pod_uid, request->uid))
                release(me, v->state.pods.at[i]);
    actor_reply(me, msg, msg_new(actor_arena(me), &node__pod_mounts_reply__descriptor));
}

static void release_ended(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    size_t at = 0;
    for (mount_volume_t *v; (v = mounts_next(me, &at));)
        for (size_t i = 0; i < v->state.pods.len; i++) {
            const char *uid = v->state.pods.at[i]->record->pod_uid;
            const entry_t *e = map_get(&self->by_uid, uid);
            if (e ? e->done : kubelet_is_forgotten(me, uid)) release(me, v->state.pods.at[i]);
        }
}

// ---- settle -------------------------------------------------------------------------------------
static mount_view_t view_of(actor_t *me, const mount_volume_t *v) {
    mount_view_t view = {actor_now_ms(me), .is_known = true};
    if (!*v->driver) return view;
    const csi_driver_t driver = csi_driver(me, v->driver);
    const Core__NodeStatus *node = node_status_of(me);
    view.is_known = driver.client && driver.has_objects;
    view.stages = !v->is_inline && csi_can(driver.capabilities, CSI_CAN_STAGE);
    view.expands = view.is_known && csi_can(driver.capabilities, CSI_CAN_EXPAND);
    view.republishes = driver.spec && driver.spec->requiresrepublish;
    view.checks_limit = driver.spec && driver.spec->nodeallocatableupdateperiodseconds;
    view.awaits_attachment =
        mounts_need_attachment(me, v) && !(node && REPEATED_HAS(node, volumesinuse, v->key) &&
                                           REPEATED_NAMED(node, volumesattached, v->key));
    for (size_t i = 0; i < v->state.pods.len && !view.wanted_bytes; i++)
        if (v->state.pods.at[i]->wish)
            view.wanted_bytes = quantity_value(volume_size(mounts_source(me, v->state.pods.at[i])));
    return view;
}

// A deleted pod stays in the API until its volumes are unmounted.
static void drop_pod_mount(actor_t *me, mount_volume_t *v, mount_t *m) {
    const kubelet_t *self = actor_state(me);
    entry_t *e = map_get(&self->by_uid, m->record->pod_uid);
    for (size_t i = v->state.pods.len; i-- > 0;)
        if (v->state.pods.at[i] == m) vec_remove(&v->state.pods, i);
    free_mount(m);
    if (e && e->done && e->record) kubelet_delete_pod(me, e);
}

// Returns when the volume must be looked at again. It may drop the volume.
static int64_t advance(actor_t *me, mount_volume_t *v) {
    while (!v->job) {
        const mount_view_t view = view_of(me, v);
        const mount_plan_t plan = mount_plan(&v->state, &view);
        if (plan.step == MOUNT_STEP_NONE) return plan.wake_ms;
        if (plan.step == MOUNT_STEP_DROP_VOLUME) {
            drop_volume(me, v);
            break;
        }
        if (plan.step == MOUNT_STEP_DROP)
            drop_pod_mount(me, v, plan.mount);
        else
            mount_job_start(me, v, &plan, view.wanted_bytes);
    }
    return INT64_MAX;
}

// Returns NULL while one of the pod's mounts is not ready.
static const Node__PodMountsReply *reply_for(actor_t *me, const char *uid) {
    arena_t *arena = actor_arena(me);
    Node__PodMountsReply *reply = msg_new(arena, &node__pod_mounts_reply__descriptor);
    size_t at = 0;
    for (const mount_volume_t *v; (v = mounts_next(me, &at));)
        for (size_t i = 0; i < v->state.pods.len; i++) {
            const mount_t *m = v->state.pods.at[i];
            if (m->want != MOUNT_WANTED || !streq(m->record->pod_uid, uid)) continue;
            const mount_view_t view = view_of(me, v);
            if (!mount_is_ready(&v->state, m, &view)) return NULL;
            if (m->needs_group) REPEATED_ADD(arena, reply, group_paths, m->record->path);
        }
    return reply;
}

static void answer_pods(actor_t *me) {
    mount_manager_t *k = state_of(me);
    size_t at = 0;
    const char *uid;
    for (void *value; map_next(&k->callers, &at, &uid, &value);) {
        const Node__PodMountsReply *reply = reply_for(me, uid);
        if (!reply) continue;
        map_remove(&k->callers, uid);
        caller_reply(me, &(caller_t *){value}, &reply->base);
    }
}

static void on_volume_changed(void *arg, const record_t *was, const record_t *is) {
    state_of(arg)->is_dirty |= is && volume_csi(RECORD_AS(Core__PersistentVolume, is));
}

static void settle(actor_t *me) {
    mount_manager_t *k = state_of(me);
    release_ended(me);
    if (!k->is_dirty) return;
    if (!k->follows_volumes && kubelet_volumes(me)) {
        informer_subscribe(kubelet_volumes(me), on_volume_changed, me);
        k->follows_volumes = true;
    }
    int64_t wake_ms = INT64_MAX;
    size_t at = 0;
    for (mount_volume_t *v; (v = mounts_next(me, &at));) {
        int64_t at_ms = advance(me, v);
        if (at_ms < wake_ms) wake_ms = at_ms;
    }
    k->is_dirty = false;
    answer_pods(me);
    report_use(me);
    if (wake_ms != INT64_MAX)
        actor_timer(me, module_tag(MODULE_MOUNTS, 0), wake_ms - actor_now_ms(me));
}

// ---- changes ------------------------------------------------------------------------------------
void mounts_step_ended(actor_t *me) {
    state_of(me)->is_dirty = true;
    actor_settle_again(me); // a call may have ended within the settle of another module
}

void mounts_driver_changed(actor_t *me, const char *driver) {
    size_t at = 0;
    for (mount_volume_t *v; (v = mounts_next(me, &at));) {
        if (driver && !streq(v->driver, driver)) continue;
        v->state.stage.retry.at_ms = v->state.growth.at_ms = 0;
        for (size_t i = 0; i < v->state.pods.len; i++) v->state.pods.at[i]->retry.at_ms = 0;
        state_of(me)->is_dirty = true;
    }
}

void kubelet_storage_on_node_changed(actor_t *me, const record_t *was, const record_t *is) {
    mount_manager_t *k = state_of(me);
    const Core__NodeStatus *status = is ? RECORD_AS(Core__Node, is)->status : NULL;
    k->is_dirty |= imap_len(&k->by_number) || (status && status->n_volumesinuse);
    csi_on_node_changed(me, was, is);
}

static void on_timer(actor_t *me, uint64_t id) { state_of(me)->is_dirty = true; }

static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    mount_volume_t *v = mounts_volume(me, msg->tag);
    if (v && msg->tag == mount_tag(v, MOUNT_TAG_USAGE))
        mount_usage_on_reply(me, v, body);
    else if (v && v->job)
        mount_job_on_reply(v->job, body);
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    mount_volume_t *v = mounts_volume(me, msg->tag);
    if (v && msg->tag == mount_tag(v, MOUNT_TAG_USAGE))
        mount_usage_on_reply(me, v, NULL);
    else if (v && v->job)
        mount_job_on_failure(v->job, failure->err, api_failure(actor_arena(me), failure->body).why);
}

// ---- life ---------------------------------------------------------------------------------------
static void start(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    if (self->args.simulated) return;
    Node__MountRecord **records;
    size_t damaged,
        len = mount_records_read(self->args.data_dir, actor_arena(me), &records, &damaged);
    if (damaged)
        log_warn(actor_address(me),
                 "%zu files in %s/mounts are damaged; their volumes may stay "
                 "mounted until the next reboot",
                 damaged, self->args.data_dir);
    for (size_t i = 0; i < len; i++) {
        mount_t *m = mount_of(volume_of(me, records[i]), records[i]);
        m->is_saved = m->may_exist = true;
    }
    state_of(me)->is_dirty = len > 0;
}

static void stop(actor_t *me) {
    mount_manager_t *k = state_of(me);
    size_t at = 0;
    for (mount_volume_t *v; (v = mounts_next(me, &at));) drop_volume(me, v);
    at = 0;
    for (void *caller; map_next(&k->callers, &at, NULL, &caller);)
        caller_drop(&(caller_t *){caller});
    map_done(&k->callers);
    map_done(&k->by_key);
    imap_done(&k->by_number);
}

const module_t kubelet_mounts_module = {.state_size = sizeof(mount_manager_t),
                                        .start = start,
                                        .stop = stop,
                                        .settle = settle,
                                        .on_timer = on_timer,
                                        .on_other_reply = on_reply,
                                        .on_failure = on_failure};
