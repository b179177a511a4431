// device_lister - the service PodResourcesLister, by which exporters find the pod of each device.
#include "actors/kubelet/devices/devices_state.h"
#include "plugins/podresources.pb-c.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/repeated.h"

static Podresources__ContainerDevices *
device_of(arena_t *arena, const char *resource, const char *id, const Deviceplugin__Device *known) {
    Podresources__ContainerDevices *out =
        msg_new(arena, &podresources__container_devices__descriptor);
    out->resource_name = resource;
    out->topology = known ? known->topology : NULL;
    REPEATED_ADD(arena, out, device_ids, id);
    return out;
}

static void add_claimed(arena_t *arena, Podresources__ContainerResources *to, const char *ns,
                        const claimed_device_t *claimed) {
    size_t len = to->n_dynamic_resources;
    Podresources__DynamicResource *claim = len ? to->dynamic_resources[len - 1] : NULL;
    Podresources__ClaimResource *one = msg_new(arena, &podresources__claim_resource__descriptor);
    if (!claim || !streq(claim->claim_name, claimed->claim->claim)) {
        claim = msg_new(arena, &podresources__dynamic_resource__descriptor);
        claim->claim_name = claimed->claim->claim;
        claim->claim_namespace = ns;
        REPEATED_ADD(arena, to, dynamic_resources, claim);
    }
    one->driver_name = claimed->claim->driver;
    one->pool_name = claimed->device->pool_name;
    one->device_name = claimed->device->device_name;
    for (size_t i = 0; i < claimed->device->n_cdi_device_ids; i++) {
        Deviceplugin__CdiDevice *cdi = msg_new(arena, &deviceplugin__cdi_device__descriptor);
        cdi->name = claimed->device->cdi_device_ids[i];
        REPEATED_ADD(arena, one, cdi_devices, cdi);
    }
    REPEATED_ADD(arena, claim, claim_resources, one);
}

static Podresources__ContainerResources *
container_of(actor_t *me, const Core__Pod *pod, const device_pod_t *p, const Core__Container *c) {
    arena_t *arena = actor_arena(me);
    Podresources__ContainerResources *out =
        msg_new(arena, &podresources__container_resources__descriptor);
    size_t len;
    out->name = c->name;
    if (!p) return out;
    for (size_t i = 0; i < p->saved->n_assignments; i++) {
        const Devices__Assignment *one = p->saved->assignments[i];
        const device_resource_t *resource = device_resource(me, one->resource);
        for (size_t k = 0; streq(one->container, c->name) && k < one->n_ids; k++)
            REPEATED_ADD(arena, out, devices,
                         device_of(arena, one->resource, one->ids[k],
                                   resource ? device_plugins_find(resource, one->ids[k]) : NULL));
    }
    const claimed_device_t *claimed = claimed_devices(arena, pod, p->saved, c, &len);
    for (size_t i = 0; i < len; i++) add_claimed(arena, out, p->saved->namespace_, &claimed[i]);
    return out;
}

// Plain init containers are left out, because they have ended.
static Podresources__PodResources *resources_of(actor_t *me, const entry_t *e,
                                                const Core__Pod *pod) {
    Podresources__PodResources *out =
        msg_new(actor_arena(me), &podresources__pod_resources__descriptor);
    const Core__Container *c;
    out->name = or_empty(pod->metadata->name);
    out->namespace_ = or_empty(pod->metadata->namespace_);
    for (size_t i = 0; (c = pod_device_container(pod->spec, i)); i++)
        if (i >= pod->spec->n_initcontainers || container_is_sidecar(c))
            REPEATED_ADD(actor_arena(me), out, containers,
                         container_of(me, pod, device_pod(me, e->uid), c));
    return out;
}

static const ProtobufCMessage *on_list(actor_t *me, const void *request, const char **ret_error) {
    Podresources__ListPodResourcesResponse *out =
        msg_new(actor_arena(me), &podresources__list_pod_resources_response__descriptor);
    size_t at = 0;
    for (const entry_t *e; (e = kubelet_next_entry(actor_state(me), &at));) {
        const Core__Pod *pod = kubelet_running_pod(e);
        if (pod) REPEATED_ADD(actor_arena(me), out, pod_resources, resources_of(me, e, pod));
    }
    return &out->base;
}

static const ProtobufCMessage *on_get(actor_t *me, const void *body, const char **ret_error) {
    const Podresources__GetPodResourcesRequest *request = body;
    Podresources__GetPodResourcesResponse *out =
        msg_new(actor_arena(me), &podresources__get_pod_resources_response__descriptor);
    size_t at = 0;
    for (const entry_t *e; (e = kubelet_next_entry(actor_state(me), &at));) {
        const Core__Pod *pod = kubelet_running_pod(e);
        if (!pod || !streq(or_empty(pod->metadata->name), request->pod_name) ||
            !streq(or_empty(pod->metadata->namespace_), request->pod_namespace))
            continue;
        out->pod_resources = resources_of(me, e, pod);
        return &out->base;
    }
    *ret_error = arena_printf(actor_arena(me), "pod %s in namespace %s not found",
                              request->pod_name, request->pod_namespace);
    return NULL;
}

static const ProtobufCMessage *on_allocatable(actor_t *me, const void *request,
                                              const char **ret_error) {
    const node_devices_t *d = node_devices(me);
    arena_t *arena = actor_arena(me);
    Podresources__AllocatableResourcesResponse *out =
        msg_new(arena, &podresources__allocatable_resources_response__descriptor);
    size_t max = 0;
    for (size_t i = 0; i < d->resources.len; i++) max += d->resources.at[i]->list->n_devices;
    out->devices = ARENA_ARRAY(arena, Podresources__ContainerDevices *, max + 1);
    for (size_t i = 0; i < d->resources.len; i++) {
        const device_resource_t *resource = d->resources.at[i];
        for (size_t k = 0; resource->is_trusted && k < resource->list->n_devices; k++) {
            const Deviceplugin__Device *device = resource->list->devices[k];
            if (streq(device->health, DEVICE_HEALTHY))
                out->devices[out->n_devices++] =
                    device_of(arena, resource->name, device->id, device);
        }
    }
    return &out->base;
}

#define LISTER "/v1.PodResourcesLister/"
const plugin_method_t device_lister_methods[] = {
    {LISTER "List", &deviceplugin__empty__descriptor, on_list},
    {LISTER "Get", &podresources__get_pod_resources_request__descriptor, on_get},
    {LISTER "GetAllocatableResources", &deviceplugin__empty__descriptor, on_allocatable},
    {0},
};
