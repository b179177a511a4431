#include "actors/controllers/devices/devices_plan.h"
#include "actors/controllers/common/metadata_merge.h"
#include "actors/controllers/common/owned.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/hash.h"

// ---- claims of a pod ----------------------------------------------------------------------------
bool pod_is_done_with_devices(const Core__Pod *pod) {
    return pod_has_ended(pod) ||
           (object_meta_read(&pod->base)->deletiontimestamp && is_empty(pod->spec->nodename));
}

static const char *claim_name(arena_t *arena, const Meta__ObjectMeta *pod, const char *item,
                              unsigned attempt) {
    enum { BASE_MAX = 57 };
    const char *identity = arena_printf(arena, "%s/%s/%u", pod->uid, item, attempt);
    uint64_t seed = hash_fnv64a(identity, strlen(identity));
    char *base = arena_printf(arena, "%s-%s", pod->name, item);
    size_t len = strnlen(base, BASE_MAX);
    base[base[len - 1] == '.' ? len - 1 : len] = '\0';
    return generated_name(arena, base, &seed);
}

Resource__ResourceClaim *claim_from_template(arena_t *arena, const Core__Pod *pod,
                                             const Core__PodResourceClaim *item,
                                             const Resource__ResourceClaimTemplate *template,
                                             unsigned attempt) {
    const Meta__ObjectMeta *owner = object_meta_read(&pod->base), *from = template->spec->metadata;
    Resource__ResourceClaim *claim = msg_new(arena, &resource__resource_claim__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &claim->base);
    meta->namespace_ = owner->namespace_;
    meta->name = claim_name(arena, owner, item->name, attempt);
    if (from) {
        metadata_merge_labels(arena, &claim->base, from->labels, from->n_labels);
        metadata_merge_annotations(arena, &claim->base, from->annotations, from->n_annotations);
    }
    object_set_annotation(arena, &claim->base, DEVICE_POD_CLAIM_NAME, item->name);
    REPEATED_ADD(arena, meta, ownerreferences, controller_reference(arena, "v1", "Pod", owner));
    claim->spec = template->spec->spec;
    return claim;
}

// ---- the end of a claim -------------------------------------------------------------------------
static void remove_finalizer(Meta__ObjectMeta *meta) {
    size_t len = 0;
    for (size_t i = 0; i < meta->n_finalizers; i++)
        if (!streq(meta->finalizers[i], DEVICE_FINALIZER))
            meta->finalizers[len++] = meta->finalizers[i];
    meta->n_finalizers = len;
}

device_claim_end_t device_claim_end_plan(arena_t *arena, const device_claim_end_view_t *v) {
    const Resource__ResourceClaimStatus *status = claim_status(v->claim);
    bool is_deleted = object_meta_read(&v->claim->base)->deletiontimestamp != NULL;
    Resource__ResourceClaim *next = msg_dup(arena, &v->claim->base);
    for (size_t i = 0; i < status->n_reservedfor; i++)
        if (v->has_left[i]) claim_unreserve(next, status->reservedfor[i]->uid);
    if (is_deleted) claim_unreserve(next, "");
    if (!msg_equal(&claim_status(next)->base, &status->base))
        return (device_claim_end_t){CLAIM_END_STATUS, next};
    if (status->n_reservedfor) return (device_claim_end_t){CLAIM_END_NONE};
    // At other times the scheduler may have added the finalizer in order to allocate.
    if (claim_has_finalizer(next) && !status->allocation && (is_deleted || v->was_freed)) {
        remove_finalizer(next->metadata);
        return (device_claim_end_t){CLAIM_END_FINALIZER, next};
    }
    return (device_claim_end_t){v->is_orphan && !is_deleted ? CLAIM_END_DELETE : CLAIM_END_NONE};
}

// ---- taints -------------------------------------------------------------------------------------
// Returns when this taint evicts the device's pods; INT64_MAX: never. If several tolerations match,
// the shortest time applies, as for taints of nodes.
static int64_t eviction_by(const Resource__DeviceRequestAllocationResult *result,
                           const Resource__DeviceTaint *taint) {
    int64_t added_ms = time_wall_ms(taint->timeadded), at_ms = INT64_MAX;
    bool is_tolerated = false;
    if (!streq(or_empty(taint->effect), "NoExecute")) return INT64_MAX;
    for (size_t i = 0; i < result->n_tolerations; i++) {
        const Resource__DeviceToleration *one = result->tolerations[i];
        if (!device_tolerates(one, taint)) continue;
        is_tolerated = true;
        if (!one->has_tolerationseconds || one->tolerationseconds > INT32_MAX) continue;
        int64_t end_ms =
            added_ms + (one->tolerationseconds > 0 ? one->tolerationseconds * 1000 : 0);
        if (end_ms < at_ms) at_ms = end_ms;
    }
    return is_tolerated ? at_ms : added_ms;
}

int64_t device_eviction_wall_ms(const Resource__ResourceClaim *claim,
                                const Resource__ResourceSlice *slice) {
    const Resource__DeviceAllocationResult *devices =
        allocation_devices(claim_status(claim)->allocation);
    int64_t first_ms = INT64_MAX;
    for (size_t i = 0; i < devices->n_results; i++) {
        const Resource__DeviceRequestAllocationResult *result = devices->results[i];
        if (!streq(result->driver, slice->spec->driver) ||
            !streq(result->pool, slice->spec->pool->name))
            continue;
        const Resource__Device *device = REPEATED_NAMED(slice->spec, devices, result->device);
        for (size_t k = 0; device && k < device->n_taints; k++) {
            int64_t at_ms = eviction_by(result, device->taints[k]);
            if (at_ms < first_ms) first_ms = at_ms;
        }
    }
    return first_ms;
}
