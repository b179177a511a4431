// kubelet_pods - keeps an entry and a pod actor for each pod of the node, and sends the actor the
// pod as it is wanted.
#include "actors/kubelet/kubelet_state.h"
#include "actors/kubelet/pod/plan/pod_storage.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/suspect.h"
#include "runtime/base/log.h"

// ---- entries ----------------------------------------------------------------------------------
static suspect_t pod_suspect(const record_t *pod) {
    return pod ? suspect_of("kubelet", &pod_kind, pod->object) : (suspect_t){0};
}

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

void kubelet_entry_drop(actor_t *me, entry_t *e) {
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
    imap_remove(&self->taken, e->number);
    kubelet_resize_done(self, e);
    self->room_changed = self->pods_changed = true;
    record_unref((record_t **)&e->record);
    record_unref((record_t **)&e->own);
    record_unref(&e->written);
    blob_unref(&e->status);
    blob_unref(&e->sent);
    free(e->eviction);
    free(e->uid);
    free(e->address);
    free(e);
}

// Only a restore takes a deletion back. The pod's actor cannot, so it ends and another one starts.
static bool is_undeleted(const record_t *was, const record_t *is) {
    return object_meta_read(was->object)->deletiontimestamp &&
           !object_meta_read(is->object)->deletiontimestamp;
}

static const Core__PodStatus *status_with_addresses(const record_t *pod) {
    const Core__Pod *p = pod ? RECORD_AS(Core__Pod, pod) : NULL;
    return p && !p->spec->hostnetwork ? p->status : NULL;
}

static bool have_common_address(const record_t *one, const record_t *other) {
    const Core__PodStatus *a = status_with_addresses(one), *b = status_with_addresses(other);
    for (size_t i = 0; a && b && i < a->n_podips; i++)
        for (size_t k = 0; k < b->n_podips; k++)
            if (streq(or_empty(a->podips[i]->ip), or_empty(b->podips[k]->ip))) return true;
    return false;
}

// A pod that is set aside may have lost its address to this one.
static void sync_set_aside_pods(kubelet_t *self, const record_t *pod) {
    size_t suspects = 0, at = 0;
    (void)suspect_list(&suspects);
    for (entry_t *e; suspects && (e = kubelet_next_entry(self, &at));)
        e->dirty |= e->was_set_aside && have_common_address(e->record, pod);
}

void kubelet_on_pod_changed(void *arg, const record_t *was, const record_t *is) {
    actor_t *me = arg;
    kubelet_t *self = actor_state(me);
    if (kubelet_is_mirror(is ? is : was)) {
        kubelet_mirror_changed(me, was, is);
        return;
    }
    // A pod of the same name may be another one: compare the UIDs.
    if (was && (!is || !streq(was->uid, is->uid) || is_undeleted(was, is))) {
        entry_t *old = map_get(&self->by_uid, was->uid);
        if (old) {
            record_unref((record_t **)&old->record);
            if (!old->own) old->own = record_ref(was);
            // A restore removes pods only by a listing.
            old->was_forced = object_meta_read(was->object)->deletiontimestamp &&
                              !informer_is_listing(self->pods);
            old->gone = old->dirty = self->stirred = true;
        }
    }
    if (!is) return;
    entry_t *e = kubelet_entry(me, is->uid, is->namespace_, is->name);
    if (e->gone && (e->spawned || e->done)) return; // see drop_removed_pod
    self->room_changed = true;
    record_unref((record_t **)&e->record);
    e->record = record_ref(is);
    SUSPECT_MARK(pod_suspect(is));
    if (!suspect_leave_out(suspect_mark.suspect))
        kubelet_volumes_of_pod(me, RECORD_AS(Core__Pod, is));
    sync_set_aside_pods(self, is);
    e->gone = false;
    e->dirty = e->doubted = self->stirred = true;
}

// ---- wishes -----------------------------------------------------------------------------------
static void drop_record(void *record) { record_unref(&(record_t *){record}); }

void kubelet_send_wish(actor_t *me, entry_t *e, bool with_pod) {
    kubelet_t *self = actor_state(me);
    enum { HELD_LOOK_MS = 10 * 1000 };
    int64_t shutdown_s = kubelet_shutdown_seconds(me, e);
    Node__PodWish wish = {.base.descriptor = &node__pod_wish__descriptor,
                          .gone = e->gone,
                          .grace_seconds = kubelet_vanished_grace_s(e),
                          .eviction = or_empty(e->eviction),
                          .halts = shutdown_s > 0,
                          .stop_seconds = e->eviction ? e->eviction_grace_s : shutdown_s,
                          .network_ready = self->told_network_ready,
                          .token_key = self->token_key,
                          .host_ipv6 = kubelet_ipv6(me),
                          .fresh = kubelet_sandbox_list(me) == SANDBOX_LIST_ALL &&
                                   !map_get(&self->on_runtime, e->uid)};
    if (with_pod) {
        const record_t *pod = e->granted && !e->gone       ? e->granted
                              : e->record && !e->is_static ? e->record
                                                           : e->own;
        wish.resize_reason = or_empty(e->resize_reason);
        wish.resize_message = or_empty(e->resize_message);
        wish.claims_in_use = kubelet_claims_in_use(me, e);
        wish.claims_are_held = e->waits_for_vanished =
            (wish.fresh || e->waits_for_vanished) && kubelet_waits_for_vanished(me, e);
        if (wish.claims_are_held) actor_timer(me, kubelet_pod_tag(e, POD_TAG_WISH), HELD_LOOK_MS);
        e->may_wait_for_claim =
            wish.claims_are_held ||
            (*wish.claims_in_use && !pod_has_started(RECORD_AS(Core__Pod, pod)));
        blob_t *blob =
            blob_with(msg_pack(actor_arena(me), &wish.base), record_ref(pod), drop_record);
        actor_ask_blob(me, e->address, wish.base.descriptor, blob, KUBELET_HEARD_TIMEOUT_MS,
                       kubelet_pod_tag(e, POD_TAG_WISH));
        blob_unref(&blob);
    } else {
        actor_ask(me, e->address, &wish.base, KUBELET_HEARD_TIMEOUT_MS,
                  kubelet_pod_tag(e, POD_TAG_WISH));
    }
    // From now on the runtime may have a sandbox of this pod.
    map_put(&self->on_runtime, e->uid, e);
}

void kubelet_send_look(actor_t *me, const entry_t *e) {
    Node__PodLook look = {.base.descriptor = &node__pod_look__descriptor};
    if (e->spawned)
        actor_ask(me, e->address, &look.base, KUBELET_HEARD_TIMEOUT_MS,
                  kubelet_pod_tag(e, POD_TAG_LOOK));
}

static void spawn_pod(actor_t *me, entry_t *e) {
    why_t why;
    if (actor_spawn(me, &pod_actor, strchr(e->address, '/') + 1, &e->args, &why)) {
        log_error(actor_address(me), "%s", why.text);
        actor_timer(me, kubelet_pod_tag(e, POD_TAG_RETRY), KUBELET_RETRY_MS);
        return;
    }
    e->spawned = true;
    actor_monitor(me, e->address);
}

// A restore can bring a pod back while its containers are being stopped. It then starts anew, so
// that their exits do not make it fail.
static void drop_removed_pod(actor_t *me, entry_t *e) {
    const kubelet_t *self = actor_state(me);
    const record_t *back = e->own ? informer_get_key(self->pods, e->own->key) : NULL;
    bool is_back = back && streq(back->uid, e->uid);
    kubelet_entry_drop(me, e);
    if (!is_back) return;
    kubelet_on_pod_changed(me, NULL, back);
    actor_settle_again(me);
}

// A pod that was set aside has no actor, but may have containers. It is removed like an orphan.
static void remove_set_aside_pod(actor_t *me, entry_t *e) {
    arena_t *arena = actor_arena(me);
    const int64_t grace_s = kubelet_vanished_grace_s(e);
    const char *grace = pod_has_lasting_data(RECORD_AS(Core__Pod, e->own))
                            ? arena_printf(arena, "%lld", (long long)grace_s)
                            : NULL;
    record_t *bare = kubelet_bare_pod(arena, e->own->namespace_, e->own->name, e->uid, grace);
    suspect_note_change(pod_suspect(e->own), (suspect_t){0});
    record_unref((record_t **)&e->own);
    e->own = bare;
    e->gone_since_ms = actor_now_ms(me);
    spawn_pod(me, e);
}

// After a reboot, a pod that is set aside has no sandbox, and another pod can get its address.
// Services and policies would then take the one pod for the other.
static void drop_lost_address(actor_t *me, entry_t *e) {
    const entry_t *other = NULL;
    for (size_t at = 0; (other = kubelet_next_entry(actor_state(me), &at));)
        if (other != e && other->spawned && !other->done &&
            have_common_address(other->record, e->record) &&
            !object_meta_read(other->record->object)->deletiontimestamp &&
            !pod_has_ended(RECORD_AS(Core__Pod, other->record)))
            break;
    if (!other) return;
    Core__PodCondition ready = CORE__POD_CONDITION__INIT, *conditions = &ready;
    Core__PodStatus status = CORE__POD_STATUS__INIT;
    ready.type = "Ready";
    ready.status = "False";
    status.phase = RECORD_AS(Core__Pod, e->record)->status->phase;
    status.message = "the pod is set aside, and another pod has got its address";
    status.conditions = &conditions;
    status.n_conditions = 1;
    blob_unref(&e->status);
    e->status = msg_blob(&status.base);
    kubelet_write_status(me, e);
}

static void sync_pod(actor_t *me, entry_t *e) {
    e->dirty = false;
    if (e->gone && !e->spawned && !e->done && e->was_set_aside) remove_set_aside_pod(me, e);
    if (e->gone && (!e->spawned || e->done)) {
        drop_removed_pod(me, e);
        return;
    }
    // The entry of a pod that is set aside keeps its containers, folders and volumes.
    SUSPECT_MARK(pod_suspect(e->gone ? NULL : e->is_static ? e->own : e->record));
    if (suspect_leave_out(suspect_mark.suspect)) {
        e->was_set_aside = true;
        drop_lost_address(me, e);
        return;
    }
    if (!e->spawned && !kubelet_takes(me, e)) {
        kubelet_write_status(me, e);
        if (e->done) kubelet_delete_pod(me, e);
        return;
    }
    kubelet_resize(me, e);
    if (!e->spawned) spawn_pod(me, e);
    if (e->spawned) kubelet_send_wish(me, e, true);
    if (e->done && e->record)
        kubelet_delete_pod(me, e); // an evicted pod is done before it is deleted
}

// Starts an actor for each pod that the machine has and the API does not. It removes the pod.
static void take_orphans(actor_t *me) {
    kubelet_t *self = actor_state(me);
    size_t held = 0;
    for (size_t i = 0; i < self->orphans.len; i++) {
        record_t *pod = self->orphans.at[i];
        bool has_entry = map_get(&self->by_uid, pod->uid) != NULL;
        if (!has_entry && kubelet_static_holds(me, pod->uid, pod->namespace_, pod->name)) {
            self->orphans.at[held++] = pod;
            continue;
        }
        if (!has_entry) {
            entry_t *e = kubelet_entry(me, pod->uid, pod->namespace_, pod->name);
            e->own = record_ref(pod);
            e->gone = true;
            e->gone_since_ms = actor_now_ms(me);
            spawn_pod(me, e);
            if (e->spawned) kubelet_send_wish(me, e, true);
            log_info(actor_address(me), "pod %s/%s (%s) is no longer in the API: removed",
                     pod->namespace_, pod->name, pod->uid);
        }
        record_unref(&pod);
    }
    self->orphans.len = held;
}

bool kubelet_is_forgotten(actor_t *me, const char *uid) {
    const kubelet_t *self = actor_state(me);
    if (kubelet_sandbox_list(me) == SANDBOX_LIST_NONE) return false; // the pod may still run
    if (!self->known || !informer_is_synced(self->pods) || map_get(&self->by_uid, uid))
        return false;
    for (size_t i = 0; i < self->orphans.len; i++)
        if (streq(self->orphans.at[i]->uid, uid)) return false;
    return true;
}

static int64_t created_ms(const entry_t *e) {
    return e->record ? time_wall_ms(object_meta_read(e->record->object)->creationtimestamp) : 0;
}

// If several new pods do not fit together, the oldest ones are taken.
static int by_age(const void *a, const void *b) {
    const entry_t *x = *(entry_t *const *)a, *y = *(entry_t *const *)b;
    int64_t x_ms = created_ms(x), y_ms = created_ms(y);
    if (x_ms != y_ms) return x_ms < y_ms ? -1 : 1;
    return x->number < y->number ? -1 : x->number > y->number;
}

static void sync_pods(actor_t *me) {
    kubelet_t *self = actor_state(me);
    self->room_changed |= self->was_listing && !informer_is_listing(self->pods);
    self->was_listing = informer_is_listing(self->pods);
    if (self->room_changed) kubelet_resizes_again(me);
    size_t at = 0;
    for (entry_t *e; self->room_changed && (e = kubelet_next_entry(self, &at));)
        if (e->may_wait_for_claim) e->dirty = self->stirred = true;
    self->room_changed = false;
    if (!self->stirred || !self->known) return;
    // Static pods start at once. All others wait until the pods of the API are listed.
    bool is_synced = informer_is_synced(self->pods);
    if (is_synced) take_orphans(me);
    self->stirred = !is_synced;
    VEC(entry_t *) dirty = {0};
    at = 0;
    for (entry_t *e; (e = kubelet_next_entry(self, &at));)
        if (e->dirty && (is_synced || e->is_static)) vec_push(&dirty, e);
    if (dirty.len > 1) qsort(dirty.at, dirty.len, sizeof *dirty.at, by_age);
    for (size_t i = 0; i < dirty.len; i++) sync_pod(me, dirty.at[i]);
    self->pods_changed |= dirty.len > 0;
    vec_done(&dirty);
}

// ---- pod actors ---------------------------------------------------------------------------------
void kubelet_on_owns(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    const Node__PodOwns *owns = body;
    kubelet_confirm(me, msg);
    entry_t *e = map_get(&self->by_uid, owns->uid);
    if (e) map_put(&self->owners, owns->id, e);
    kubelet_link_logs_soon(me);
    kubelet_images_changed(me);
}

static void on_up(actor_t *me, const Actor__Up *up) {
    const kubelet_t *self = actor_state(me);
    size_t at = 0;
    for (entry_t *e; (e = kubelet_next_entry(self, &at));) {
        if (!streq(e->address, up->address)) continue;
        // A new actor has its wish already. A restarted one has lost it.
        if (e->up_seen) kubelet_send_wish(me, e, true);
        e->up_seen = true;
        return;
    }
}

// The pod's actor has not confirmed a message.
static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    const kubelet_t *self = actor_state(me);
    if (imap_get(&self->by_number, tag_id(msg->tag) / POD_TAGS))
        actor_timer(me, msg->tag, KUBELET_RETRY_MS);
}

static void on_timer(actor_t *me, uint64_t id) {
    kubelet_t *self = actor_state(me);
    entry_t *e = imap_get(&self->by_number, id / POD_TAGS);
    uint64_t what = id % POD_TAGS;
    if (!e) return;
    if (what == POD_TAG_WISH) {
        e->dirty = self->stirred = true;
    } else if (what == POD_TAG_LOOK) {
        kubelet_send_look(me, e);
    } else {
        e->dirty |= !e->spawned;
        self->stirred |= e->dirty;
        kubelet_write_status(me, e);
        if (e->done && e->record) kubelet_delete_pod(me, e);
    }
}

static void stop(actor_t *me) {
    kubelet_t *self = actor_state(me);
    size_t at = 0;
    for (entry_t *e; (e = kubelet_next_entry(self, &at));) {
        e->spawned = false; // children stop with this actor
        kubelet_entry_drop(me, e);
    }
    map_done(&self->by_uid);
    imap_done(&self->by_number);
    imap_done(&self->taken);
    map_done(&self->owners);
    map_done(&self->on_runtime);
    for (size_t i = 0; i < self->orphans.len; i++) record_unref(&self->orphans.at[i]);
    vec_done(&self->orphans);
}

const module_t kubelet_pods_module = {.stop = stop,
                                      .settle = sync_pods,
                                      .on_timer = on_timer,
                                      .on_failure = on_failure,
                                      .on_up = on_up};
