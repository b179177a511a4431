// devicetaints - evicts the pods of a ResourceClaim whose device has a NoExecute taint that the
// claim does not tolerate. Keys: "NS/NAME" of claims.
#include "actors/controllers/common/pod_disruption.h"
#include "actors/controllers/devices/claim_keys.h"
#include "actors/controllers/devices/devices_plan.h"
#include "actors/controllers/rows.h"

#define TAINTED "NoExecute"

static size_t index_by_taint(const ProtobufCMessage *object, const char *ret_keys[INDEX_KEYS_MAX]) {
    const Resource__ResourceSliceSpec *spec = ((const Resource__ResourceSlice *)object)->spec;
    ret_keys[0] = TAINTED;
    for (size_t i = 0; spec && i < spec->n_devices; i++)
        for (size_t k = 0; k < spec->devices[i]->n_taints; k++)
            if (streq(or_empty(spec->devices[i]->taints[k]->effect), TAINTED)) return 1;
    return 0;
}

enum { PODS, CLAIMS, SLICES };
static const follow_t follows[] = {
    [PODS] = {"", "v1", "Pod"},
    [CLAIMS] = {"resource.k8s.io", "v1", "ResourceClaim"},
    [SLICES] = {"resource.k8s.io", "v1", "ResourceSlice", {index_by_taint}},
    {0},
};

// ---- what touches a claim -----------------------------------------------------------------------
static records_t tainted(controller_t *c) {
    return controller_by(c, SLICES, index_by_taint, TAINTED);
}

static void on_slice(void *arg, const record_t *was, const record_t *is) {
    const char *keys[INDEX_KEYS_MAX];
    if (!is || !index_by_taint(is->object, keys)) return;
    records_t claims = informer_all(controller_cache(arg, CLAIMS));
    for (size_t i = 0; i < claims.len; i++)
        if (device_eviction_wall_ms(RECORD_AS(Resource__ResourceClaim, claims.at[i]),
                                    RECORD_AS(Resource__ResourceSlice, is)) < INT64_MAX)
            controller_touch_record(arg, claims.at[i]);
}

static void on_claim(void *arg, const record_t *was, const record_t *is) {
    if (is && tainted(arg).len) controller_touch_record(arg, is);
}

static void on_pod(void *arg, const record_t *was, const record_t *is) {
    if (is && informer_len(controller_cache(arg, SLICES)) && tainted(arg).len)
        touch_claims_of(arg, is);
}

static void start(controller_t *c) {
    informer_subscribe(controller_cache(c, SLICES), on_slice, c);
    informer_subscribe(controller_cache(c, CLAIMS), on_claim, c);
    informer_subscribe(controller_cache(c, PODS), on_pod, c);
}

// ---- sync ---------------------------------------------------------------------------------------
// The pod gets the condition DisruptionTarget first, and is deleted by the next sync.
static void evict(controller_t *c, const record_t *r, int64_t now_wall_ms) {
    arena_t *arena = controller_arena(c);
    const Core__Pod *pod = RECORD_AS(Core__Pod, r);
    if (pod->metadata->deletiontimestamp || is_empty(pod->spec->nodename) || pod_has_ended(pod))
        return;
    static const pod_disruption_t cause = {
        .reason = "DeletionByDeviceTaintManager",
        .message = "Device Taint manager: deleting due to NoExecute taint"};
    const Core__Pod *marked = pod_disruption_mark(arena, pod, &cause, now_wall_ms);
    if (marked) {
        controller_update(c, &pod_kind, "status", &marked->base);
        return;
    }
    controller_event(c, &pod_kind, r->object, EVENT_NORMAL, "DeviceTaintManagerEviction",
                     "Marking for deletion");
    controller_delete(c, &pod_kind, r->namespace_, r->name, &(api_delete_options_t){.uid = r->uid});
}

static void sync(controller_t *c, const char *key) {
    const record_t *r = informer_get_key(controller_cache(c, CLAIMS), key);
    if (!r) return;
    const Resource__ResourceClaim *claim = RECORD_AS(Resource__ResourceClaim, r);
    int64_t now_wall_ms = actor_wall_ms(controller_actor(c)), first_ms = INT64_MAX;
    records_t slices = tainted(c);
    for (size_t i = 0; i < slices.len; i++) {
        int64_t at_ms =
            device_eviction_wall_ms(claim, RECORD_AS(Resource__ResourceSlice, slices.at[i]));
        if (at_ms < first_ms) first_ms = at_ms;
    }
    if (first_ms > now_wall_ms) {
        if (first_ms < INT64_MAX) controller_touch_after(c, key, first_ms - now_wall_ms);
        return;
    }
    const Resource__ResourceClaimStatus *status = claim_status(claim);
    for (size_t i = 0; i < status->n_reservedfor; i++) {
        const record_t *pod =
            informer_get(controller_cache(c, PODS), r->namespace_, status->reservedfor[i]->name);
        if (pod && streq(pod->uid, status->reservedfor[i]->uid)) evict(c, pod, now_wall_ms);
    }
}

const controller_def_t devicetaints_controller = {
    .name = "device-taint-eviction-controller",
    .follows = follows,
    .start = start,
    .sync = sync,
};
