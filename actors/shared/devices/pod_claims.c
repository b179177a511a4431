#include "actors/shared/devices/pod_claims.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/hash.h"

// ---- pods ---------------------------------------------------------------------------------------
const char *pod_device_claim_name(const Core__Pod *pod, const Core__PodResourceClaim *item) {
    if (item->resourceclaimname) return item->resourceclaimname;
    const Core__PodResourceClaimStatus *made =
        pod->status ? REPEATED_NAMED(pod->status, resourceclaimstatuses, or_empty(item->name))
                    : NULL;
    return made ? or_empty(made->resourceclaimname) : NULL;
}

const char *pod_extended_claim_name(const Core__Pod *pod) {
    return pod->status && pod->status->extendedresourceclaimstatus
               ? pod->status->extendedresourceclaimstatus->resourceclaimname
               : NULL;
}

bool pod_extended_claim_has(const Core__Pod *pod, const char *resource) {
    if (!pod_extended_claim_name(pod)) return false;
    const Core__PodExtendedResourceClaimStatus *status = pod->status->extendedresourceclaimstatus;
    for (size_t i = 0; i < status->n_requestmappings; i++)
        if (streq(or_empty(status->requestmappings[i]->resourcename), resource)) return true;
    return false;
}

const char *extended_claim_name(arena_t *arena, const Core__Pod *pod) {
    enum { POD_PART_MAX = 200 };
    const Meta__ObjectMeta *meta = object_meta_read(&pod->base);
    const char *name = or_empty(meta->name), *uid = or_empty(meta->uid);
    size_t len = strnlen(name, POD_PART_MAX);
    if (len && name[len - 1] == '.') len--;
    return arena_printf(arena, "%.*s-extended-resources-%08x", (int)len, name,
                        hash_fnv32a(uid, strlen(uid)));
}

// ---- claims -------------------------------------------------------------------------------------
const Resource__ResourceClaimStatus *claim_status(const Resource__ResourceClaim *claim) {
    static const Resource__ResourceClaimStatus none = {
        .base.descriptor = &resource__resource_claim_status__descriptor};
    return claim->status ? claim->status : &none;
}

const Resource__DeviceClaim *claim_devices(const Resource__ResourceClaim *claim) {
    static const Resource__DeviceClaim none = {.base.descriptor =
                                                   &resource__device_claim__descriptor};
    return claim->spec && claim->spec->devices ? claim->spec->devices : &none;
}

bool claim_is_owned_by(const Resource__ResourceClaim *claim, const Core__Pod *pod) {
    const Meta__OwnerReference *owner = object_controller(&claim->base);
    return owner && streq(or_empty(owner->uid), or_empty(object_meta_read(&pod->base)->uid));
}

bool claim_is_reserved_for(const Resource__ResourceClaim *claim, const char *pod_uid) {
    const Resource__ResourceClaimStatus *status = claim_status(claim);
    for (size_t i = 0; i < status->n_reservedfor; i++)
        if (streq(or_empty(status->reservedfor[i]->uid), pod_uid)) return true;
    return false;
}

bool claim_has_finalizer(const Resource__ResourceClaim *claim) {
    return REPEATED_HAS(object_meta_read(&claim->base), finalizers, DEVICE_FINALIZER);
}

void claim_reserve(arena_t *arena, Resource__ResourceClaim *claim, const Core__Pod *pod) {
    Resource__ResourceClaimConsumerReference *user =
        msg_new(arena, &resource__resource_claim_consumer_reference__descriptor);
    user->resource = "pods";
    user->name = object_meta_read(&pod->base)->name;
    user->uid = object_meta_read(&pod->base)->uid;
    if (!claim->status) claim->status = msg_dup(arena, &claim_status(claim)->base);
    REPEATED_ADD(arena, claim->status, reservedfor, user);
}

void claim_unreserve(Resource__ResourceClaim *claim, const char *uid) {
    Resource__ResourceClaimStatus *status = claim->status;
    size_t len = 0;
    if (!status) return;
    for (size_t i = 0; i < status->n_reservedfor; i++)
        if (!streq(or_empty(status->reservedfor[i]->uid), uid))
            status->reservedfor[len++] = status->reservedfor[i];
    status->n_reservedfor = len;
    if (len || !claim_has_finalizer(claim)) return;
    status->allocation = NULL;
    status->n_devices = 0;
}

// ---- allocations --------------------------------------------------------------------------------
const Resource__DeviceAllocationResult *
allocation_devices(const Resource__AllocationResult *allocation) {
    static const Resource__DeviceAllocationResult none = {
        .base.descriptor = &resource__device_allocation_result__descriptor};
    return allocation && allocation->devices ? allocation->devices : &none;
}

const char *allocation_node(const Resource__AllocationResult *allocation) {
    const Core__NodeSelector *selector = allocation ? allocation->nodeselector : NULL;
    if (!selector || selector->n_nodeselectorterms != 1) return NULL;
    const Core__NodeSelectorTerm *term = selector->nodeselectorterms[0];
    if (term->n_matchexpressions || term->n_matchfields != 1) return NULL;
    const Core__NodeSelectorRequirement *field = term->matchfields[0];
    bool is_name = streq(or_empty(field->key), "metadata.name") &&
                   streq(or_empty(field->operator_), "In") && field->n_values == 1;
    return is_name ? field->values[0] : NULL;
}

bool result_is_for(const char *result_request, const char *request) {
    size_t len = strlen(request);
    return has_prefix(result_request, request) &&
           (!result_request[len] || result_request[len] == '/');
}

bool device_tolerates(const Resource__DeviceToleration *toleration,
                      const Resource__DeviceTaint *taint) {
    if (!is_empty(toleration->effect) && !streq(toleration->effect, or_empty(taint->effect)))
        return false;
    if (!is_empty(toleration->key) && !streq(toleration->key, or_empty(taint->key))) return false;
    return streq(or_empty(toleration->operator_), "Exists") ||
           streq(or_empty(toleration->value), or_empty(taint->value));
}
