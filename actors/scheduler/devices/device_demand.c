#include "actors/scheduler/devices/device_demand.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/quantities.h"
#include "runtime/api/helpers/resources.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/hash.h"

// ---- extended resources -------------------------------------------------------------------------
static size_t containers_len(const Core__PodSpec *spec) {
    return spec->n_initcontainers + spec->n_containers;
}

static const Core__Container *container_at(const Core__PodSpec *spec, size_t i) {
    return i < spec->n_initcontainers ? spec->initcontainers[i]
                                      : spec->containers[i - spec->n_initcontainers];
}

bool device_may_be_needed(const Core__Pod *pod) {
    const Core__PodSpec *spec = pod->spec;
    for (size_t i = 0; spec && i < containers_len(spec); i++) {
        const Core__ResourceRequirements *resources = container_at(spec, i)->resources;
        for (size_t k = 0; resources && k < resources->n_requests; k++)
            if (strchr(or_empty(resources->requests[k]->key), '/')) return true;
    }
    return spec && spec->n_resourceclaims;
}

const Resource__DeviceClass *device_class_of(const device_view_t *view, const char *resource) {
    const char *implied =
        has_prefix(resource, RESOURCE_OF_CLASS) ? resource + strlen(RESOURCE_OF_CLASS) : "";
    const Resource__DeviceClass *best = NULL;
    int64_t best_ms = -1;
    for (size_t i = 0; i < view->classes_len; i++) {
        const Resource__DeviceClass *class = view->classes[i];
        const char *offered = class->spec ? or_empty(class->spec->extendedresourcename) : "";
        const Meta__ObjectMeta *meta = object_meta_read(&class->base);
        if (streq(meta->name, implied)) return class;
        if (!streq(offered, resource)) continue;
        if (time_wall_ms(meta->creationtimestamp) <= best_ms) continue;
        best = class;
        best_ms = time_wall_ms(meta->creationtimestamp);
    }
    return best;
}

typedef struct {
    arena_t *arena;
    const Core__PodSpec *spec;
    Resource__DeviceClaim *devices;
    Core__PodExtendedResourceClaimStatus *status;
} extended_claim_t;

// Returns how many devices the container asks for, and its place among the container's requests.
static int64_t count_of(const Core__Container *container, const char *resource, size_t *ret_at) {
    const Core__ResourceRequirements *resources = container->resources;
    for (*ret_at = 0; resources && *ret_at < resources->n_requests; ++*ret_at)
        if (streq(or_empty(resources->requests[*ret_at]->key), resource))
            return quantity_value(device_quantity(resources->requests[*ret_at]->value));
    return 0;
}

static Resource__DeviceRequest *add_request(extended_claim_t *x, size_t container, size_t at,
                                            const char *class, int64_t count) {
    Resource__DeviceRequest *request = msg_new(x->arena, &resource__device_request__descriptor);
    request->name = arena_printf(x->arena, "container-%zu-request-%zu", container, at);
    request->exactly = msg_new(x->arena, &resource__exact_device_request__descriptor);
    request->exactly->deviceclassname = class;
    request->exactly->allocationmode = "ExactCount";
    SET_NUM(request->exactly, count, count);
    REPEATED_ADD(x->arena, x->devices, requests, request);
    return request;
}

static void add_mapping(extended_claim_t *x, size_t container, const char *resource,
                        const Resource__DeviceRequest *request) {
    Core__ContainerExtendedResourceRequest *mapping =
        msg_new(x->arena, &core__container_extended_resource_request__descriptor);
    mapping->containername = container_at(x->spec, container)->name;
    mapping->resourcename = resource;
    mapping->requestname = request->name;
    REPEATED_ADD(x->arena, x->status, requestmappings, mapping);
}

// A container that stays gets a request of its own. A plain init container uses the devices of
// those that start after it. If these are too few, all init containers share one more request.
static void add_resource(extended_claim_t *x, const char *resource, const char *class) {
    size_t len = containers_len(x->spec), at = 0;
    Resource__DeviceRequest **own = ARENA_ARRAY(x->arena, Resource__DeviceRequest *, len + 1);
    Resource__DeviceRequest *extra = NULL;
    for (size_t i = 0; i < len; i++) {
        const Core__Container *container = container_at(x->spec, i);
        int64_t count = count_of(container, resource, &at);
        if (count <= 0 || (i < x->spec->n_initcontainers && !container_is_sidecar(container)))
            continue;
        own[i] = add_request(x, i, at, class, count);
        add_mapping(x, i, resource, own[i]);
    }
    for (size_t i = 0; i < x->spec->n_initcontainers; i++) {
        int64_t missing = own[i] ? 0 : count_of(container_at(x->spec, i), resource, &at);
        for (size_t k = i; k < len && missing > 0; k++) {
            if (!own[k]) continue;
            add_mapping(x, i, resource, own[k]);
            missing -= own[k]->exactly->count;
        }
        if (missing <= 0) continue;
        if (!extra) extra = add_request(x, i, at, class, missing);
        if (missing > extra->exactly->count) extra->exactly->count = missing;
        add_mapping(x, i, resource, extra);
    }
}

static bool node_has(const Core__Node *node, const char *resource) {
    const char *text =
        node && node->status
            ? quantity_entry_find(node->status->allocatable, node->status->n_allocatable, resource)
            : NULL;
    quantity_t q;
    return text && !quantity_parse(text, &q) && q.nano > 0;
}

// `node` NULL stands for one without extended resources.
static extended_claim_t extended_of(arena_t *arena, const device_view_t *view, const Core__Pod *pod,
                                    const Core__Node *node) {
    extended_claim_t x = {arena, pod->spec, msg_new(arena, &resource__device_claim__descriptor),
                          msg_new(arena, &core__pod_extended_resource_claim_status__descriptor)};
    quantities_t requests = pod_containers_total(arena, pod->spec, false);
    for (size_t i = 0; i < requests.len; i++) {
        const char *resource = requests.at[i].name;
        const Resource__DeviceClass *class = device_class_of(view, resource);
        if (class && !node_has(node, resource))
            add_resource(&x, resource, object_meta_read(&class->base)->name);
    }
    return x;
}

static const Resource__ResourceClaim *extended_claim(const extended_claim_t *x,
                                                     const Core__Pod *pod) {
    arena_t *arena = x->arena;
    const Meta__ObjectMeta *of = object_meta_read(&pod->base);
    Resource__ResourceClaim *claim = msg_new(arena, &resource__resource_claim__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &claim->base);
    Meta__OwnerReference *owner = msg_new(arena, &meta__owner_reference__descriptor);
    owner->apiversion = "v1";
    owner->kind = "Pod";
    owner->name = of->name;
    owner->uid = of->uid;
    SET_NUM(owner, controller, true);
    meta->namespace_ = of->namespace_;
    meta->name = x->status->resourceclaimname = extended_claim_name(arena, pod);
    REPEATED_ADD(arena, meta, ownerreferences, owner);
    REPEATED_ADD(arena, meta, finalizers, DEVICE_FINALIZER);
    object_set_annotation(arena, &claim->base, DEVICE_EXTENDED_CLAIM, "true");
    claim->spec = msg_new(arena, &resource__resource_claim_spec__descriptor);
    claim->spec->devices = x->devices;
    return claim;
}

// ---- binding conditions -------------------------------------------------------------------------
// Returns the device's condition if the driver has reported it as true.
static const Meta__Condition *true_condition(const Resource__ResourceClaimStatus *status,
                                             const Resource__DeviceRequestAllocationResult *of,
                                             const char *type) {
    for (size_t i = 0; i < status->n_devices; i++) {
        const Resource__AllocatedDeviceStatus *one = status->devices[i];
        if (!streq(one->driver, of->driver) || !streq(one->pool, of->pool) ||
            !streq(one->device, of->device) ||
            !streq(or_empty(one->shareid), or_empty(of->shareid)))
            continue;
        for (size_t k = 0; k < one->n_conditions; k++)
            if (streq(one->conditions[k]->type, type) && streq(one->conditions[k]->status, "True"))
                return one->conditions[k];
    }
    return NULL;
}

device_conditions_t device_conditions(arena_t *arena, const Resource__ResourceClaim *claim,
                                      int64_t now_wall_ms) {
    const Resource__ResourceClaimStatus *status = claim_status(claim);
    const Resource__DeviceAllocationResult *devices = allocation_devices(status->allocation);
    const char *name = object_meta_read(&claim->base)->name;
    device_conditions_t out = {.is_met = true, .deadline_wall_ms = INT64_MAX};
    for (size_t i = 0; i < devices->n_results; i++) {
        const Resource__DeviceRequestAllocationResult *one = devices->results[i];
        for (size_t k = 0; k < one->n_bindingfailureconditions; k++) {
            const Meta__Condition *c =
                true_condition(status, one, one->bindingfailureconditions[k]);
            if (c)
                return (device_conditions_t){
                    .failure = arena_printf(arena,
                                            "device binding failed: claim=%s, reason=%s, "
                                            "message=\"%s\"",
                                            name, or_empty(c->reason), or_empty(c->message))};
        }
        for (size_t k = 0; k < one->n_bindingconditions; k++)
            out.is_met &= true_condition(status, one, one->bindingconditions[k]) != NULL;
    }
    if (out.is_met || !status->allocation->allocationtimestamp) return out;
    out.deadline_wall_ms =
        time_wall_ms(status->allocation->allocationtimestamp) + DEVICE_BINDING_TIMEOUT_MS;
    if (now_wall_ms >= out.deadline_wall_ms)
        out.failure = arena_printf(arena, "device binding timeout: claim=%s", name);
    return out;
}

// ---- the claims of a pod ------------------------------------------------------------------------
static const char *refuse_claim(arena_t *arena, const device_view_t *view, const Core__Pod *pod,
                                const Resource__ResourceClaim *claim, bool is_generated) {
    const Meta__ObjectMeta *meta = object_meta_read(&claim->base),
                           *of = object_meta_read(&pod->base);
    if (meta->deletiontimestamp)
        return arena_printf(arena, "resourceclaim \"%s\" is being deleted", meta->name);
    if (is_generated && !claim_is_owned_by(claim, pod))
        return arena_printf(arena,
                            "ResourceClaim %s/%s was not created for Pod %s/%s (Pod is not owner)",
                            meta->namespace_, meta->name, of->namespace_, of->name);
    if (claim_status(claim)->n_reservedfor >= CLAIM_USERS_MAX &&
        !claim_is_reserved_for(claim, of->uid))
        return "resourceclaim in use";
    return claim_status(claim)->allocation
               ? NULL
               : device_missing_class(arena, view, claim_devices(claim));
}

device_demand_t device_demand(arena_t *arena, const device_view_t *view, const Core__Pod *pod,
                              device_find_fn *find, void *arg) {
    const Core__PodSpec *spec = pod->spec;
    device_demand_t out = {pod, .claims = ARENA_ARRAY(arena, const Resource__ResourceClaim *,
                                                      spec->n_resourceclaims + 1)};
    map_t seen = {0};
    for (size_t i = 0; i < spec->n_resourceclaims && !out.why; i++) {
        const char *name = pod_device_claim_name(pod, spec->resourceclaims[i]);
        bool is_generated = !spec->resourceclaims[i]->resourceclaimname;
        if (name && (!*name || map_put(&seen, name, &out))) continue;
        const Resource__ResourceClaim *claim =
            name ? find(arg, object_meta_read(&pod->base)->namespace_, name) : NULL;
        if (claim) out.claims[out.claims_len++] = claim;
        out.is_early = !claim && is_generated;
        out.why = claim ? refuse_claim(arena, view, pod, claim, is_generated)
                        : arena_printf(arena, "resourceclaim.resource.k8s.io \"%s\" not found",
                                       or_empty(name));
    }
    map_done(&seen);
    return out;
}

static uint64_t hash_text(uint64_t hash, const char *text) {
    return hash_words_more(hash, text, strlen(text));
}

static uint64_t hash_message(arena_t *arena, uint64_t hash, const ProtobufCMessage *message) {
    bytes_t packed = msg_pack(arena, message);
    return hash_words_more(hash, packed.at, packed.len);
}

// Only its spec matters of a pod's own claim that has no allocation.
const char *device_demand_key(arena_t *arena, const device_view_t *view,
                              const device_demand_t *demand) {
    extended_claim_t x = extended_of(arena, view, demand->pod, NULL);
    if (!demand->why && !demand->claims_len && !x.devices->n_requests) return NULL;
    uint64_t hash = hash_text(HASH_FNV64_START, or_empty(demand->why));
    hash = hash_message(arena, hash, &x.devices->base);
    for (size_t i = 0; i < demand->claims_len; i++) {
        const Resource__ResourceClaim *claim = demand->claims[i];
        bool is_new = claim_is_owned_by(claim, demand->pod) && !claim_status(claim)->allocation;
        hash = is_new ? hash_message(arena, hash, &claim_devices(claim)->base)
                      : hash_text(hash, or_empty(object_meta_read(&claim->base)->uid));
    }
    return arena_printf(arena, "%016llx", (unsigned long long)hash);
}

device_placement_t device_place(arena_t *arena, const device_view_t *view,
                                const device_demand_t *demand, const Core__Node *node) {
    if (demand->why) return (device_placement_t){DEVICES_NOWHERE, demand->why};
    size_t max = demand->claims_len + 1, open_len = 0;
    device_placement_t out = {.claims = arena_dup(arena, demand->claims, max * sizeof *out.claims),
                              .allocations = ARENA_ARRAY(arena, Resource__AllocationResult *, max),
                              .len = demand->claims_len};
    const Resource__DeviceClaim **open = ARENA_ARRAY(arena, const Resource__DeviceClaim *, max);
    extended_claim_t x = extended_of(arena, view, demand->pod, node);
    if (x.devices->n_requests) {
        out.claims[out.len++] = extended_claim(&x, demand->pod);
        out.extended = x.status;
    }
    for (size_t i = 0; i < out.len; i++) {
        const Resource__AllocationResult *has = claim_status(out.claims[i])->allocation;
        if (!has)
            open[open_len++] = claim_devices(out.claims[i]);
        else if (!device_selector_has(has->nodeselector, node) ||
                 device_conditions(arena, out.claims[i], view->now_wall_ms).failure)
            return (device_placement_t){DEVICES_NOT_HERE, DEVICE_NOT_ON_NODE};
    }
    if (!open_len) return out;
    device_allocations_t found = device_allocate(arena, view, node, open, open_len);
    if (found.verdict) return (device_placement_t){found.verdict, found.why};
    out.rank = found.rank;
    for (size_t i = 0, k = 0; i < out.len; i++)
        if (!claim_status(out.claims[i])->allocation) out.allocations[i] = found.allocations[k++];
    return out;
}
