// deviceclaims - removes pods that are done from the users of a ResourceClaim, and frees its
// devices after the last one. It deletes the generated claims of such pods.
// Keys: "NS/NAME" of claims.
#include "actors/controllers/devices/claim_keys.h"
#include "actors/controllers/devices/devices_plan.h"
#include "actors/controllers/rows.h"

enum { PODS, CLAIMS };
static const follow_t follows[] = {
    [PODS] = {"", "v1", "Pod"},
    [CLAIMS] = {"resource.k8s.io", "v1", "ResourceClaim", {index_by_controller_uid}},
    {0},
};

typedef struct {
    int64_t freed_at; // the claim's revision after this controller last wrote it
    int64_t asked_at; // the claim's revision when the API server was asked about its users
    map_t asked;      // names of those pods -> ASKED or ANSWERED
} claim_memory_t;
#define ASKED    ((void *)1)
#define ANSWERED ((void *)2)

static void forget(void *memory) { map_done(&((claim_memory_t *)memory)->asked); }

static void on_pod(void *arg, const record_t *was, const record_t *is) {
    if (!informer_len(controller_cache(arg, CLAIMS))) return;
    if (was && (!is || !streq(was->uid, is->uid))) touch_claims_of(arg, was);
    if (!is || !pod_is_done_with_devices(RECORD_AS(Core__Pod, is))) return;
    touch_claims_of(arg, is);
    records_t own = controller_by(arg, CLAIMS, index_by_controller_uid, is->uid);
    for (size_t i = 0; i < own.len; i++) controller_touch_record(arg, own.at[i]);
}

static void start(controller_t *c) {
    controller_touch_each(c, CLAIMS);
    informer_subscribe(controller_cache(c, PODS), on_pod, c);
}

// The cache of pods may be older than the claim. A pod that it lacks is gone only if the API server
// has said so since the claim was written.
static bool has_left(controller_t *c, const record_t *claim, claim_memory_t *m,
                     const Resource__ResourceClaimConsumerReference *user) {
    if (!is_empty(user->apigroup) || !streq(user->resource, "pods")) return false;
    informer_t *pods = controller_cache(c, PODS);
    const record_t *pod = informer_get(pods, claim->namespace_, user->name);
    if (pod && streq(pod->uid, user->uid))
        return pod_is_done_with_devices(RECORD_AS(Core__Pod, pod));
    if (informer_revision(pods) >= claim->revision || map_get(&m->asked, user->name) == ANSWERED)
        return true;
    map_put(&m->asked, user->name, ASKED);
    controller_get(c, &pod_kind, claim->namespace_, user->name);
    return false;
}

static bool is_orphan(controller_t *c, const record_t *claim) {
    const Meta__OwnerReference *owner = object_controller(claim->object);
    const record_t *pod =
        owner && owner_is(owner, "", "Pod")
            ? informer_get(controller_cache(c, PODS), claim->namespace_, or_empty(owner->name))
            : NULL;
    return pod && streq(pod->uid, or_empty(owner->uid)) &&
           pod_is_done_with_devices(RECORD_AS(Core__Pod, pod));
}

static void sync(controller_t *c, const char *key) {
    const record_t *r = informer_get_key(controller_cache(c, CLAIMS), key);
    if (!r) {
        controller_forget(c, key);
        return;
    }
    claim_memory_t *m = controller_memory(c, key);
    const Resource__ResourceClaim *claim = RECORD_AS(Resource__ResourceClaim, r);
    const Resource__ResourceClaimStatus *status = claim_status(claim);
    bool *left = ARENA_ARRAY(controller_arena(c), bool, status->n_reservedfor + 1);
    if (m->asked_at != r->revision) map_done(&m->asked);
    m->asked_at = r->revision;
    for (size_t i = 0; i < status->n_reservedfor; i++)
        left[i] = has_left(c, r, m, status->reservedfor[i]);
    device_claim_end_view_t view = {claim, left, m->freed_at == r->revision, is_orphan(c, r)};
    device_claim_end_t end = device_claim_end_plan(controller_arena(c), &view);
    if (end.claim)
        controller_update(c, &resourceclaim_kind, end.kind == CLAIM_END_STATUS ? "status" : NULL,
                          &end.claim->base);
    if (end.kind == CLAIM_END_DELETE)
        controller_delete(c, &resourceclaim_kind, r->namespace_, r->name,
                          &(api_delete_options_t){.uid = r->uid});
}

static void outcome(controller_t *c, const write_t *w, const ProtobufCMessage *obj,
                    const api_failure_t *failure) {
    claim_memory_t *m = controller_memory(c, w->key);
    if (w->verb == WRITE_GET && (!failure || failure->err == ERR_NOT_FOUND))
        map_put(&m->asked, w->name, ANSWERED);
    if (w->verb == WRITE_UPDATE && obj) m->freed_at = object_revision(obj);
    if (!failure) controller_touch(c, w->key);
}

const controller_def_t deviceclaims_controller = {
    .name = "resource_claim",
    .memory_size = sizeof(claim_memory_t),
    .forget = forget,
    .follows = follows,
    .start = start,
    .sync = sync,
    .outcome = outcome,
};
