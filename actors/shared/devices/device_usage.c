#include "actors/shared/devices/device_usage.h"
#include "actors/shared/devices/pod_claims.h"
#include "runtime/api/helpers/resources.h"

// Raises the count of a class. A request for all devices counts as the most that a claim can get.
static void raise_class(quantities_t *most, const char *class, const char *mode, int64_t count) {
    quantities_t one = {.arena = most->arena};
    quantities_add_count(&one, or_empty(class),
                         streq(or_empty(mode), "All") ? CLAIM_DEVICES_MAX : count);
    quantities_raise_all(most, &one);
}

// Of alternatives, the largest request of each class counts.
static quantities_t count_by_class(arena_t *arena, const Resource__DeviceClaim *devices) {
    quantities_t sum = {.arena = arena};
    for (size_t i = 0; i < devices->n_requests; i++) {
        const Resource__DeviceRequest *request = devices->requests[i];
        const Resource__ExactDeviceRequest *exactly = request->exactly;
        quantities_t most = {.arena = arena};
        if (exactly)
            raise_class(&most, exactly->deviceclassname, exactly->allocationmode, exactly->count);
        for (size_t k = 0; k < request->n_firstavailable; k++) {
            const Resource__DeviceSubRequest *one = request->firstavailable[k];
            raise_class(&most, one->deviceclassname, one->allocationmode, one->count);
        }
        quantities_add_all(&sum, &most);
    }
    return sum;
}

// Returns the requests of the pod whose extended resources the claim serves: quotas have counted
// them with the pod. A pod has only one such claim, because its name is fixed.
static quantities_t counted_with_pod(arena_t *arena, const Resource__ResourceClaim *claim,
                                     device_usage_find_fn *find, void *arg) {
    const Meta__ObjectMeta *meta = object_meta_read(&claim->base);
    const Meta__OwnerReference *owner = object_controller(&claim->base);
    const Core__Pod *pod =
        owner && find ? (const void *)find(arg, &pod_kind, meta->namespace_, or_empty(owner->name))
                      : NULL;
    if (!pod || !pod->spec || !streq(or_empty(meta->name), extended_claim_name(arena, pod)))
        return (quantities_t){.arena = arena};
    return pod_requests(arena, pod->spec);
}

static void add_request(quantities_t *usage, const char *resource, quantity_t devices,
                        const quantities_t *counted) {
    const quantities_item_t *known = quantities_find(counted, resource);
    if (known) devices.nano -= known->q.nano;
    if (devices.nano > 0)
        quantities_add(usage, arena_printf(usage->arena, "requests.%s", resource), devices, "1");
}

void device_usage_add(quantities_t *usage, const ProtobufCMessage *obj, device_usage_find_fn *find,
                      void *arg) {
    if (obj->descriptor != &resource__resource_claim__descriptor) return;
    const Resource__ResourceClaim *claim = (const void *)obj;
    arena_t *arena = usage->arena;
    quantities_t classes = count_by_class(arena, claim_devices(claim)), all = {.arena = arena};
    quantities_t counted = counted_with_pod(arena, claim, find, arg);
    for (size_t i = 0; i < classes.len; i++) {
        const char *name = classes.at[i].name;
        quantity_t count = classes.at[i].q;
        const Resource__DeviceClass *class =
            find ? (const void *)find(arg, &deviceclass_kind, "", name) : NULL;
        quantities_add(usage, arena_printf(arena, "%s" USAGE_DEVICES_SUFFIX, name), count, "1");
        quantities_add(&all, arena_printf(arena, RESOURCE_OF_CLASS "%s", name), count, "1");
        if (class && class->spec && class->spec->extendedresourcename)
            quantities_add(&all, class->spec->extendedresourcename, count, "1");
    }
    for (size_t i = 0; i < all.len; i++) add_request(usage, all.at[i].name, all.at[i].q, &counted);
}
