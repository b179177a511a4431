#include "actors/scheduler/devices/device_writes.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/repeated.h"

static device_write_t failure(arena_t *arena, const device_claim_view_t *claim, const char *what) {
    return (device_write_t){DEVICE_FAIL,
                            .why =
                                arena_printf(arena, "claim %s %s in the meantime",
                                             object_meta_read(&claim->chosen->base)->name, what)};
}

// A claim that the scheduler creates has no uid yet.
static bool is_same(const device_claim_view_t *v, const Core__Pod *pod) {
    const char *uid = object_meta_read(&v->chosen->base)->uid;
    if (!is_empty(uid)) return streq(uid, object_meta_read(&v->cached->base)->uid);
    return claim_is_owned_by(v->cached, pod) &&
           msg_equal(&claim_devices(v->cached)->base, &claim_devices(v->chosen)->base);
}

static device_write_t reserve_one(arena_t *arena, const Core__Pod *pod, const Core__Node *node,
                                  const device_claim_view_t *v) {
    if (!v->cached && v->planned && is_empty(object_meta_read(&v->chosen->base)->uid))
        return (device_write_t){DEVICE_CREATE, v->chosen};
    if (!v->cached || !is_same(v, pod) || object_meta_read(&v->cached->base)->deletiontimestamp)
        return failure(arena, v, "got deleted");
    const Resource__ResourceClaimStatus *status = claim_status(v->cached);
    if (!status->allocation && !v->planned) return failure(arena, v, "got deallocated");
    if (status->allocation && !device_selector_has(status->allocation->nodeselector, node))
        return failure(arena, v, "got allocated elsewhere");
    if (claim_is_reserved_for(v->cached, object_meta_read(&pod->base)->uid))
        return (device_write_t){DEVICE_DONE};
    if (status->n_reservedfor >= CLAIM_USERS_MAX) return failure(arena, v, "got too many users");
    Resource__ResourceClaim *claim = msg_dup(arena, &v->cached->base);
    if (!status->allocation && !claim_has_finalizer(claim)) {
        REPEATED_ADD(arena, claim->metadata, finalizers, DEVICE_FINALIZER);
        return (device_write_t){DEVICE_UPDATE, claim};
    }
    claim_reserve(arena, claim, pod);
    if (!status->allocation) claim->status->allocation = msg_dup(arena, &v->planned->base);
    return (device_write_t){DEVICE_UPDATE_STATUS, claim};
}

device_write_t device_reserve_next(arena_t *arena, const Core__Pod *pod, const Core__Node *node,
                                   const device_claim_view_t *claims, size_t len,
                                   int64_t now_wall_ms) {
    device_write_t out = {DEVICE_DONE, .deadline_wall_ms = INT64_MAX};
    for (size_t i = 0; i < len; i++) {
        device_write_t next = reserve_one(arena, pod, node, &claims[i]);
        if (next.kind != DEVICE_DONE) return next;
    }
    for (size_t i = 0; i < len; i++) {
        device_conditions_t conditions = device_conditions(arena, claims[i].cached, now_wall_ms);
        if (conditions.failure) return (device_write_t){DEVICE_FAIL, .why = conditions.failure};
        if (!conditions.is_met) out.kind = DEVICE_CONDITIONS;
        if (conditions.deadline_wall_ms < out.deadline_wall_ms)
            out.deadline_wall_ms = conditions.deadline_wall_ms;
    }
    return out;
}

static const Resource__ResourceClaim *released(arena_t *arena, const Core__Pod *pod,
                                               const Resource__ResourceClaim *claim) {
    if (!claim) return NULL;
    Resource__ResourceClaim *out = msg_dup(arena, &claim->base);
    claim_unreserve(out, object_meta_read(&pod->base)->uid);
    return msg_equal(&claim_status(out)->base, &claim_status(claim)->base) ? NULL : out;
}

device_write_t device_release_next(arena_t *arena, const Core__Pod *pod, device_find_fn *find,
                                   void *arg) {
    const char *ns = object_meta_read(&pod->base)->namespace_;
    const Resource__ResourceClaim *next;
    for (size_t i = 0; i < pod->spec->n_resourceclaims; i++) {
        const char *name = pod_device_claim_name(pod, pod->spec->resourceclaims[i]);
        next = is_empty(name) ? NULL : released(arena, pod, find(arg, ns, name));
        if (next) return (device_write_t){DEVICE_UPDATE_STATUS, next};
    }
    const Resource__ResourceClaim *extended = find(arg, ns, extended_claim_name(arena, pod));
    if (!extended || !claim_is_owned_by(extended, pod)) return (device_write_t){DEVICE_DONE};
    next = released(arena, pod, extended);
    if (next) return (device_write_t){DEVICE_UPDATE_STATUS, next};
    if (object_meta_read(&extended->base)->deletiontimestamp) return (device_write_t){DEVICE_WAIT};
    return (device_write_t){DEVICE_DELETE, extended};
}
