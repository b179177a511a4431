// pod_jobs - gets the devices of a pod ready when its actor asks, and releases them at its end.
//
// A job goes through the stages of devices_state.h, and each skips what is done already. So the job
// for a container usually calls only PreStartContainer, and a job that was interrupted is repeated.
#include "actors/kubelet/devices/devices_state.h"
#include "runtime/api/helpers/quantities.h"
#include "runtime/api/message/repeated.h"

// ---- pods ---------------------------------------------------------------------------------------
device_pod_t *device_pod(actor_t *me, const char *uid) {
    const node_devices_t *d = node_devices(me);
    for (size_t i = 0; i < d->pods.len; i++)
        if (streq(d->pods.at[i]->saved->uid, uid)) return d->pods.at[i];
    return NULL;
}

device_pod_t *device_pod_called(actor_t *me, uint64_t number) {
    const node_devices_t *d = node_devices(me);
    for (size_t i = 0; i < d->pods.len; i++) {
        if (d->pods.at[i]->number != number) continue;
        d->pods.at[i]->is_busy = false;
        actor_settle_again(me);
        return d->pods.at[i];
    }
    return NULL;
}

device_pod_t *device_pod_add(actor_t *me, const Devices__Pod *saved) {
    node_devices_t *d = node_devices(me);
    device_pod_t *p = NEW(device_pod_t);
    p->number = DEVICES_TAG_PODS + ++d->last_number;
    p->saved = msg_dup(&p->arena, &saved->base);
    vec_push(&d->pods, p);
    return p;
}

static void drop_pod(node_devices_t *d, size_t at) {
    device_pod_t *p = d->pods.at[at];
    if (p->caller) caller_drop(&p->caller);
    arena_done(&p->arena);
    free(p->container);
    free(p);
    vec_remove(&d->pods, at);
}

void device_pods_stop(actor_t *me) {
    node_devices_t *d = node_devices(me);
    while (d->pods.len) drop_pod(d, 0);
    vec_done(&d->pods);
}

const Core__Pod *device_pod_object(actor_t *me, const device_pod_t *p) {
    const kubelet_t *self = actor_state(me);
    const entry_t *e = map_get(&self->by_uid, p->saved->uid);
    return e ? kubelet_running_pod(e) : NULL;
}

bool device_pods_ask_for(actor_t *me, const char *resource) {
    size_t at = 0;
    for (const entry_t *e; (e = kubelet_next_entry(actor_state(me), &at));) {
        const Core__Pod *pod = kubelet_running_pod(e);
        if (!pod || !pod_may_have_devices(pod->spec)) continue;
        quantities_t requests = pod_requests(actor_arena(me), pod->spec);
        if (quantities_find(&requests, resource)) return true;
    }
    return false;
}

// ---- jobs ---------------------------------------------------------------------------------------
static void enter(device_pod_t *p, device_stage_t stage) {
    p->stage = stage;
    p->at = 0;
}

static void warn(actor_t *me, const device_pod_t *p, const char *reason, const char *message) {
    kubelet_t *self = actor_state(me);
    const entry_t *e = map_get(&self->by_uid, p->saved->uid);
    if (e && e->record)
        recorder_event(&self->recorder, me, &pod_kind, e->record->object, NULL, EVENT_WARNING,
                       reason, "%s", message);
}

void device_pod_fail(actor_t *me, device_pod_t *p, const char *why) {
    enum { RELEASE_RETRY_MS = 2000 };
    if (p->stage == STAGE_RELEASE) {
        warn(me, p, "FailedUnprepareDynamicResources", why);
        p->retry_ms = actor_now_ms(me) + RELEASE_RETRY_MS;
        devices_is_due(me, p->retry_ms);
        return;
    }
    if (p->stage <= STAGE_PREPARE) {
        why = arena_printf(actor_arena(me), "Failed to prepare dynamic resources: %s", why);
        warn(me, p, "FailedPrepareDynamicResources", why);
    } else if (!*p->container) { // the pod's actor reports the errors of a container
        warn(me, p, "FailedAllocateDevices", why);
    }
    caller_fail(me, &p->caller, ERR_UNAVAILABLE, why);
    enter(p, STAGE_IDLE);
}

// A call that is in progress ends first: the driver may prepare the claim meanwhile.
void device_pod_release(actor_t *me, device_pod_t *p) {
    if (p->stage == STAGE_RELEASE) return;
    if (p->caller) caller_fail(me, &p->caller, ERR_CANCELLED, "the pod has ended");
    enter(p, STAGE_RELEASE);
    actor_settle_again(me);
}

// After a reboot the files that the drivers made are gone, so each sandbox has them made again.
static void begin(device_pod_t *p, const char *container) {
    arena_t arena = {0};
    p->saved = msg_dup(&arena, &p->saved->base); // without what earlier jobs have replaced
    arena_done(&p->arena);
    p->arena = arena;
    free(p->container);
    p->container = str_dup(container);
    p->calling = NULL;
    for (size_t i = 0; !*container && i < p->saved->n_claims; i++)
        p->saved->claims[i]->is_done = false;
    for (size_t i = 0; !*container && i < p->saved->n_assignments; i++)
        p->saved->assignments[i]->edits = NULL;
    enter(p, STAGE_FETCH);
}

void kubelet_on_devices_wanted(actor_t *me, const message_t *msg, const void *body) {
    const kubelet_t *self = actor_state(me);
    const Devices__Wanted *wanted = body;
    const entry_t *e = map_get(&self->by_uid, wanted->uid);
    const Core__Pod *pod = e ? kubelet_running_pod(e) : NULL;
    device_pod_t *p = device_pod(me, wanted->uid);
    if (!pod || (p && p->stage != STAGE_IDLE)) {
        actor_fail(me, msg, ERR_UNAVAILABLE,
                   pod ? "waiting for a plugin of devices to answer" : "the pod has ended");
        return;
    }
    if (!p) {
        Devices__Pod *saved = msg_new(actor_arena(me), &devices__pod__descriptor);
        saved->uid = wanted->uid;
        saved->namespace_ = or_empty(pod->metadata->namespace_);
        p = device_pod_add(me, saved);
    }
    p->caller = actor_keep_caller(me, msg);
    begin(p, wanted->container);
}

static void reply(actor_t *me, device_pod_t *p, const Core__Pod *pod) {
    const kubelet_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    const Core__Container *c = REPEATED_NAMED(pod->spec, containers, p->container);
    if (!c) c = REPEATED_NAMED(pod->spec, initcontainers, p->container);
    const Devices__Granted *granted = c ? container_grant(arena, pod, p->saved, c)
                                        : msg_new(arena, &devices__granted__descriptor);
    const char *why = grant_refusal(arena, granted, or_empty(self->runtime.name),
                                    or_empty(self->runtime.version));
    if (why) {
        device_pod_fail(me, p, why);
        return;
    }
    caller_reply(me, &p->caller, &granted->base);
    enter(p, STAGE_IDLE);
}

static bool is_stored(actor_t *me, device_pod_t *p, const Core__Pod *pod) {
    return node_devices(me)->stored >= p->waits_for;
}

static void advance(actor_t *me, device_pod_t *p) {
    static bool (*const stages[])(actor_t *, device_pod_t *, const Core__Pod *) = {
        [STAGE_FETCH] = claims_fetch,     [STAGE_INTEND] = is_stored,
        [STAGE_PREPARE] = claims_prepare, [STAGE_ALLOCATE] = plugins_allocate,
        [STAGE_COMMIT] = is_stored,       [STAGE_PRE_START] = plugins_pre_start};
    const Core__Pod *pod = device_pod_object(me, p);
    if (!pod) {
        caller_fail(me, &p->caller, ERR_CANCELLED, "the pod has ended");
        enter(p, STAGE_IDLE);
    }
    while (p->stage != STAGE_IDLE && stages[p->stage](me, p, pod)) {
        if (p->stage == STAGE_PRE_START)
            reply(me, p, pod);
        else
            enter(p, p->stage + 1);
    }
}

// Returns true when the pod has no devices any more.
static bool release(actor_t *me, device_pod_t *p) {
    p->saved->n_assignments = 0;
    return devices_is_due(me, p->retry_ms) && claims_unprepare(me, p);
}

void device_pods_settle(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    node_devices_t *d = node_devices(me);
    for (size_t i = 0; i < d->pods.len; i++) {
        device_pod_t *p = d->pods.at[i];
        if (kubelet_is_forgotten(me, p->saved->uid)) device_pod_release(me, p);
        if (p->is_busy || p->stage == STAGE_IDLE) continue;
        if (p->stage != STAGE_RELEASE) {
            advance(me, p);
        } else if (release(me, p)) {
            entry_t *e = map_get(&self->by_uid, p->saved->uid);
            drop_pod(d, i--);
            devices_changed(me);
            if (e) kubelet_write_status(me, e); // its final phase has waited for this
        }
    }
}
