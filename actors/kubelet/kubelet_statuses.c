// kubelet_statuses - writes the statuses and events that pod actors report, and deletes a pod from
// the API when its actor is done.
#include "actors/kubelet/kubelet_state.h"
#include "actors/kubelet/pod/plan/pod_status.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/conditions.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/canary.h"
#include "runtime/base/log.h"

enum { TAG_STATUS, TAG_DELETE, TAGS_PER_POD };
enum { CONFLICT_RETRY_MS = 20 };

static uint64_t tag_of(const entry_t *e, uint64_t what) {
    return module_tag(MODULE_STATUSES, e->number * TAGS_PER_POD + what);
}

// ---- reports of pod actors ----------------------------------------------------------------------
void kubelet_write_status(actor_t *me, entry_t *e) {
    arena_t *arena = actor_arena(me);
    if (e->writing || !e->status || !e->record) return;
    Core__PodStatus *status =
        msg_unpack_own(arena, &core__pod_status__descriptor, blob_bytes(e->status));
    if (!kubelet_devices_pass_status(me, e, status)) return;
    Core__Pod *pod = msg_dup(arena, e->record->object);
    // The report may have older conditions of others. Writing them back would give the pod's actor
    // another report, without end. A shortened status stays as it is.
    if (status->n_containerstatuses) pod_status_take_foreign(arena, status, pod->status);
    pod->status = status;
    // The kubelet owns the status, so a stale version is no conflict. The UID identifies the pod.
    // But a restore may have taken a deletion back, and then the pod must not end. And no
    // write may erase a readiness gate that has just opened.
    if (!pod->metadata->deletiontimestamp && !pod->spec->n_readinessgates)
        object_meta(arena, &pod->base)->resourceversion = NULL;
    blob_unref(&e->sent);
    e->sent = x_steal(&e->status);
    e->writing = true;
    api_update(me, &pod_kind, "status", &pod->base, tag_of(e, TAG_STATUS));
}

static bool are_coming(Core__ContainerStatus *const *at, size_t len) {
    for (size_t i = 0; i < len; i++) {
        const Core__ContainerState *s = at[i]->state;
        const char *reason = s && s->waiting ? or_empty(s->waiting->reason) : NULL;
        // The pod may wait for network policies, which wait for the address in this status.
        if (reason && !is_empty(s->waiting->message)) return false;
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

// Returns whether another status will follow soon: the pod starts without errors, or it is being
// deleted and its containers have ended.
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

void kubelet_on_report(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    const Node__PodReport *report = body;
    kubelet_confirm(me, msg);
    entry_t *e = map_get(&self->by_uid, report->uid);
    blob_t *status = blob_attached(msg->body);
    if (!e || !status) return;
    bool waits = e->status && !e->writing;
    blob_unref(&e->status);
    e->status = blob_ref(status);
    // Most pods run, or are gone, a moment later: then one write is enough.
    if (!is_on_its_way(me, e))
        kubelet_write_status(me, e);
    else if (!waits)
        actor_timer(me, kubelet_pod_tag(e, POD_TAG_RETRY), KUBELET_PROGRESS_MS);
}

void kubelet_on_pod_event(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    const Node__PodEvent *event = body;
    const entry_t *e = map_get(&self->by_uid, event->uid);
    if (streq(event->reason, "FailedCreatePodSandBox")) kubelet_sandbox_check_again(me, false);
    if (!e || !e->record) return;
    recorder_event(&self->recorder, me, &pod_kind, e->record->object,
                   is_empty(event->field_path) ? NULL : event->field_path, event->type,
                   event->reason, "%s", event->message);
}

void kubelet_delete_pod(actor_t *me, entry_t *e) {
    const Meta__ObjectMeta *meta = object_meta_read(e->record->object);
    if (!meta->deletiontimestamp || e->deleting || e->writing || e->status) return;
    bool waits_for_finalizers = meta->n_finalizers && meta->has_deletiongraceperiodseconds &&
                                !meta->deletiongraceperiodseconds;
    if (waits_for_finalizers || kubelet_has_mounts(me, e->uid)) return;
    e->deleting = true;
    api_delete_options_t options = {
        .uid = e->uid, .revision = e->record->revision, .has_grace = true, .grace_seconds = 0};
    api_delete(me, &pod_kind, e->record->namespace_, e->record->name, &options,
               tag_of(e, TAG_DELETE));
}

void kubelet_on_done(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    entry_t *e = map_get(&self->by_uid, ((const Node__PodDone *)body)->uid);
    kubelet_confirm(me, msg);
    if (!e) return;
    e->done = true;
    if (e->gone && !e->is_static) {
        e->dirty = self->stirred = true; // kubelet_pods.c drops it
        return;
    }
    if (!e->record || e->is_static) {
        kubelet_entry_drop(me, e);
        return;
    }
    kubelet_write_status(me, e); // if one waits, the deletion follows its reply
    kubelet_delete_pod(me, e);
}

// ---- replies of the API server ------------------------------------------------------------------
// The cache learns the deletion at once: a restore may bring the pod back before the watch shows
// it.
static void pod_deleted(kubelet_t *self, entry_t *e, const Api__Reply *reply) {
    e->deleting = false;
    if (e->record && reply->outcome == API__OUTCOME__DELETED)
        informer_learn_deleted(self->pods, e->record->namespace_, e->record->name, reply->revision);
}

static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    entry_t *e = imap_get(&self->by_number, tag_id(msg->tag) / TAGS_PER_POD);
    record_t *pod = NULL;
    if (!e) return;
    if (msg->tag != tag_of(e, TAG_STATUS)) return pod_deleted(self, e, body);
    e->writing = false;
    if (api_reply_record(actor_arena(me), body, &pod_kind, &pod) == ERR_OK)
        informer_learn_record(self->pods, pod);
    record_unref(&e->written);
    e->written = pod;
    e->doubted = self->stirred = true;
    kubelet_write_status(me, e);
    if (e->done && e->record) kubelet_delete_pod(me, e);
}

// Services and policies depend on the phase, the addresses and readiness. So a status that is
// too large is sent again with only those. If that is too large, too, only the phase is sent. It is
// smaller than any stored status with an address, so no pod keeps an address that it has lost.
// Returns false if nothing more can be left out.
static bool shorten_status(actor_t *me, entry_t *e) {
    arena_t *arena = actor_arena(me);
    if (!e->status) return false;
    Core__PodStatus *s =
        msg_unpack_own(arena, &core__pod_status__descriptor, blob_bytes(e->status));
    if (!s->n_containerstatuses) {
        if (!s->n_conditions) return false;
        s->n_conditions = s->n_podips = s->n_hostips = 0;
        s->podip = s->hostip = NULL;
    }
    s->n_allocatedresources = 0;
    s->n_containerstatuses = s->n_initcontainerstatuses = s->n_ephemeralcontainerstatuses = 0;
    s->message = "the statuses of the containers are left out: the pod is too large";
    for (size_t i = 0; i < s->n_conditions; i++) s->conditions[i]->message = NULL;
    blob_t *shortened = msg_blob(&s->base);
    blob_unref(&e->status);
    e->status = shortened;
    return true;
}

static void status_failed(actor_t *me, entry_t *e, const api_failure_t *failure) {
    e->writing = false;
    // Retry on the newest object, unless a newer status waits.
    if (!e->status) e->status = x_steal(&e->sent);
    if (failure->err == ERR_NOT_FOUND) return;
    if (failure->err == ERR_INVALID || failure->err == ERR_BAD_REQUEST ||
        failure->err == ERR_TOO_LARGE) {
        // Retrying would fail the same way.
        log_warn(actor_address(me), "status of %s is refused: %s", e->address, failure->why);
        if (failure->err == ERR_TOO_LARGE && shorten_status(me, e))
            return kubelet_write_status(me, e);
        blob_unref(&e->status);
        if (e->done && e->record) kubelet_delete_pod(me, e);
        return;
    }
    log_debug(actor_address(me), "status of %s: %s", e->address, failure->why);
    actor_timer(me, kubelet_pod_tag(e, POD_TAG_RETRY),
                failure->err == ERR_CONFLICT ? CONFLICT_RETRY_MS : KUBELET_RETRY_MS);
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    kubelet_t *self = actor_state(me);
    entry_t *e = imap_get(&self->by_number, tag_id(msg->tag) / TAGS_PER_POD);
    if (!e) return;
    if (msg->tag == tag_of(e, TAG_STATUS)) {
        api_failure_t refusal = api_failure(actor_arena(me), failure->body);
        status_failed(me, e, &refusal);
        return;
    }
    e->deleting = false;
    if (failure->err == ERR_NOT_FOUND || failure->err == ERR_CONFLICT) {
        // The pod is gone or has changed, or a new pod has its name. The watch reports which.
        if (e->record && !informer_get(self->pods, e->record->namespace_, e->record->name))
            kubelet_entry_drop(me, e);
        else if (failure->err == ERR_CONFLICT)
            actor_timer(me, kubelet_pod_tag(e, POD_TAG_RETRY), CONFLICT_RETRY_MS);
        return;
    }
    actor_timer(me, kubelet_pod_tag(e, POD_TAG_RETRY), KUBELET_RETRY_MS);
}

// ---- statuses that the API has lost -------------------------------------------------------------
static bool says_ready(const Core__PodStatus *s) { return CONDITION_IS_TRUE(s, "Ready"); }

// Returns the fields that only the kubelet sets. The result points into `s`.
static Core__PodStatus own_fields(const Core__PodStatus *s) {
    return (Core__PodStatus){.base.descriptor = &core__pod_status__descriptor,
                             .phase = s->phase,
                             .hostip = s->hostip,
                             .n_hostips = s->n_hostips,
                             .hostips = s->hostips,
                             .podip = s->podip,
                             .n_podips = s->n_podips,
                             .podips = s->podips,
                             .starttime = s->starttime,
                             .n_initcontainerstatuses = s->n_initcontainerstatuses,
                             .initcontainerstatuses = s->initcontainerstatuses,
                             .n_containerstatuses = s->n_containerstatuses,
                             .containerstatuses = s->containerstatuses,
                             .n_ephemeralcontainerstatuses = s->n_ephemeralcontainerstatuses,
                             .ephemeralcontainerstatuses = s->ephemeralcontainerstatuses};
}

// A controller may end a pod, so a final phase stays.
static bool is_overwritten(const Core__PodStatus *written, const Core__PodStatus *stored) {
    if (!written || !stored) return written != NULL;
    const char *phase = or_empty(stored->phase);
    if (streq(phase, "Succeeded") || streq(phase, "Failed")) return false;
    const Core__PodStatus ours = own_fields(written), theirs = own_fields(stored);
    return !msg_equal(&ours.base, &theirs.base);
}

// The node controller marks pods as not ready while their node is not reachable. That is corrected
// only when the node is ready again, else the two would overwrite each other without end.
// A restore brings back a whole status. It is compared with the stored form of the last write, so
// that a webhook which changes statuses causes no loop.
static bool is_contradicted(actor_t *me, const entry_t *e) {
    const kubelet_t *self = actor_state(me);
    const record_t *node = informer_get(self->node, NULL, actor_name(me));
    if (!e->sent || e->writing || !e->record || !node) return false;
    if (!node_is_ready(RECORD_AS(Core__Node, node)->status)) return false;
    const Core__PodStatus *said =
        msg_unpack_own(actor_arena(me), &core__pod_status__descriptor, blob_bytes(e->sent));
    const Core__PodStatus *stored = RECORD_AS(Core__Pod, e->record)->status;
    if (says_ready(said) != says_ready(stored)) return true;
    return !CANARY(KUBELET_TRUSTS_STATUS) && e->written && e->written != e->record &&
           is_overwritten(RECORD_AS(Core__Pod, e->written)->status, stored);
}

// Writes the last status again: to a new mirror pod, and to a pod whose status was overwritten.
static void settle(actor_t *me) {
    kubelet_t *self = actor_state(me);
    size_t at = 0;
    for (entry_t *e; self->stirred && (e = kubelet_next_entry(self, &at));) {
        bool again = e->mirror_dirty || (e->doubted && is_contradicted(me, e));
        e->mirror_dirty = e->doubted = false;
        if (!again) continue;
        if (!e->status && e->sent) e->status = blob_ref(e->sent);
        kubelet_write_status(me, e);
    }
}

const module_t kubelet_statuses_module = {.settle = settle,
                                          .replies = {{&api__reply__descriptor, on_reply}},
                                          .on_failure = on_failure};
