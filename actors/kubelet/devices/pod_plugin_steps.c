// pod_plugin_steps - assigns the devices of device plugins to the containers of a pod.
#include "actors/kubelet/devices/devices_state.h"
#include "actors/shared/devices/pod_claims.h"
#include "runtime/api/message/fill.h"
#include "runtime/api/message/repeated.h"
#include "runtime/api/values/quantity.h"

static int32_t count_of(const Core__Container *c, const char *resource) {
    const Core__ResourceRequirements *r = c->resources;
    const char *text = r ? quantity_entry_find(r->requests, r->n_requests, resource) : NULL;
    quantity_t q;
    if (!text || quantity_parse(text, &q)) return 0;
    return quantity_value(q) < INT32_MAX ? (int32_t)quantity_value(q) : INT32_MAX;
}

static void fail(actor_t *me, device_pod_t *p, const char *resource, const char *why) {
    device_pod_fail(me, p, arena_printf(actor_arena(me), "device plugin %s: %s", resource, why));
}

// Fails the job if the plugin is not there.
static bool is_there(actor_t *me, device_pod_t *p, const device_resource_t *resource) {
    if (!resource->is_listed) fail(me, p, resource->name, "it is not registered");
    return resource->is_listed;
}

static void call(device_pod_t *p, const device_resource_t *resource, const char *container,
                 plugin_call_t what) {
    what.timeout_ms = DEVICES_CALL_TIMEOUT_MS;
    what.tag = p->number;
    p->is_busy = true;
    p->calling = arena_strdup(&p->arena, resource->name);
    p->calling_for = arena_strdup(&p->arena, container);
    plugin_client_call(resource->client, &what);
}

// Returns the pod if its job goes on after this reply.
static device_pod_t *answered(actor_t *me, uint64_t number, const plugin_reply_t *reply) {
    device_pod_t *p = device_pod_called(me, number);
    if (!p || p->stage == STAGE_RELEASE) return NULL;
    if (reply->err) fail(me, p, p->calling, reply->message);
    return reply->err ? NULL : p;
}

// ---- choosing devices ---------------------------------------------------------------------------
static Deviceplugin__ContainerPreferredAllocationRequest *
options_of(actor_t *me, const device_pod_t *p, const Core__Pod *pod, const Core__Container *c,
           const device_resource_t *resource) {
    const node_devices_t *d = node_devices(me);
    map_t taken = {.borrows_keys = true};
    for (size_t i = 0; i < d->pods.len; i++)
        for (size_t k = 0; k < d->pods.at[i]->saved->n_assignments; k++) {
            Devices__Assignment *one = d->pods.at[i]->saved->assignments[k];
            for (size_t n = 0; streq(one->resource, resource->name) && n < one->n_ids; n++)
                map_put(&taken, one->ids[n], one);
        }
    Deviceplugin__ContainerPreferredAllocationRequest *options =
        device_options(actor_arena(me), pod->spec, p->saved, resource->name,
                       count_of(c, resource->name), resource->list, &taken);
    map_done(&taken);
    return options;
}

// Returns NULL, and fails the job, if there are too few devices.
static Devices__Assignment *assign(actor_t *me, device_pod_t *p, const Core__Pod *pod,
                                   const Core__Container *c, const device_resource_t *resource,
                                   const Deviceplugin__DeviceIds *preferred) {
    const Deviceplugin__ContainerPreferredAllocationRequest *options =
        options_of(me, p, pod, c, resource);
    Devices__Assignment one = {.base.descriptor = &devices__assignment__descriptor,
                               .container = c->name,
                               .resource = resource->name,
                               .n_ids = (size_t)options->allocation_size,
                               .ids = device_choose(actor_arena(me), options, preferred)};
    if (!one.ids) {
        fail(me, p, resource->name,
             arena_printf(actor_arena(me),
                          "requested number of devices unavailable. Requested: %d, Available: %zu",
                          options->allocation_size, options->n_available_ids));
        return NULL;
    }
    REPEATED_ADD(&p->arena, p->saved, assignments, msg_dup(&p->arena, &one.base));
    return p->saved->assignments[p->saved->n_assignments - 1];
}

// Other pods may have taken devices meanwhile, so the options are found again.
static void on_preferred(actor_t *me, uint64_t number, const plugin_reply_t *reply) {
    device_pod_t *p = answered(me, number, reply);
    const Core__Pod *pod = p ? device_pod_object(me, p) : NULL;
    const device_resource_t *resource = pod ? device_resource(me, p->calling) : NULL;
    const Deviceplugin__PreferredAllocationResponse *all = reply->body;
    if (!resource) return;
    const Core__Container *c = REPEATED_NAMED(pod->spec, containers, p->calling_for);
    if (!c) c = REPEATED_NAMED(pod->spec, initcontainers, p->calling_for);
    assert(c); // the containers of a pod do not change
    assign(me, p, pod, c, resource,
           all->n_container_responses ? all->container_responses[0] : NULL);
}

// Returns false if there is nothing to choose from.
static bool ask_preferred(actor_t *me, device_pod_t *p, const Core__Pod *pod,
                          const Core__Container *c, const device_resource_t *resource) {
    Deviceplugin__ContainerPreferredAllocationRequest *options =
        options_of(me, p, pod, c, resource);
    size_t count = (size_t)options->allocation_size;
    if (options->n_must_include_ids == count || options->n_available_ids < count) return false;
    Deviceplugin__PreferredAllocationRequest request = {
        .base.descriptor = &deviceplugin__preferred_allocation_request__descriptor,
        .n_container_requests = 1,
        .container_requests = &options};
    call(p, resource, c->name,
         (plugin_call_t){DEVICE_PLUGIN "GetPreferredAllocation", &request.base,
                         &deviceplugin__preferred_allocation_response__descriptor,
                         .on_done = on_preferred});
    return true;
}

// Without a sandbox no container uses the pod's devices. If one of them has failed, all are chosen
// again.
static void drop_failed(device_pod_t *p, const device_resource_t *resource) {
    Devices__Pod *saved = p->saved;
    bool has_failed = false;
    size_t len = 0;
    for (size_t i = 0; i < saved->n_assignments; i++) {
        const Devices__Assignment *one = saved->assignments[i];
        for (size_t k = 0; streq(one->resource, resource->name) && k < one->n_ids; k++) {
            const Deviceplugin__Device *device = device_plugins_find(resource, one->ids[k]);
            has_failed |= !device || !streq(device->health, DEVICE_HEALTHY);
        }
    }
    for (size_t i = 0; i < saved->n_assignments; i++)
        if (!has_failed || !streq(saved->assignments[i]->resource, resource->name))
            saved->assignments[len++] = saved->assignments[i];
    saved->n_assignments = len;
}

// ---- Allocate -----------------------------------------------------------------------------------
static Deviceplugin__DeviceIds ids_of(const Devices__Assignment *assignment) {
    return (Deviceplugin__DeviceIds){.base.descriptor = &deviceplugin__device_ids__descriptor,
                                     .n_ids = assignment->n_ids,
                                     .ids = assignment->ids};
}

static void on_allocated(actor_t *me, uint64_t number, const plugin_reply_t *reply) {
    device_pod_t *p = answered(me, number, reply);
    const Deviceplugin__AllocateResponse *all = reply->body;
    if (!p) return;
    if (!all->n_container_responses) {
        fail(me, p, p->calling, "the answer to Allocate is empty");
        return;
    }
    pod_assignment(p->saved, p->calling_for, p->calling)->edits =
        msg_dup(&p->arena, &all->container_responses[0]->base);
    p->waits_for = devices_changed(me);
}

// Returns true if the container has all that it needs of the resource.
static bool allocate(actor_t *me, device_pod_t *p, const Core__Pod *pod, const Core__Container *c,
                     const device_resource_t *resource) {
    Devices__Assignment *has = pod_assignment(p->saved, c->name, resource->name);
    if (count_of(c, resource->name) <= 0 || (has && has->edits)) return true;
    if (!is_there(me, p, resource)) return false;
    if (!has && resource->has_preferences && ask_preferred(me, p, pod, c, resource)) return false;
    if (!has) has = assign(me, p, pod, c, resource, NULL);
    if (!has) return false;
    Deviceplugin__DeviceIds ids = ids_of(has), *all[] = {&ids};
    Deviceplugin__AllocateRequest request = {.base.descriptor =
                                                 &deviceplugin__allocate_request__descriptor,
                                             .n_container_requests = 1,
                                             .container_requests = all};
    call(p, resource, c->name,
         (plugin_call_t){DEVICE_PLUGIN "Allocate", &request.base,
                         &deviceplugin__allocate_response__descriptor, .on_done = on_allocated});
    return false;
}

bool plugins_allocate(actor_t *me, device_pod_t *p, const Core__Pod *pod) {
    const node_devices_t *d = node_devices(me);
    const Core__Container *c;
    for (size_t i = 0; i < d->resources.len; i++) {
        const device_resource_t *resource = d->resources.at[i];
        if (pod_extended_claim_has(pod, resource->name)) continue;
        if (!*p->container && resource->is_listed) drop_failed(p, resource);
        for (size_t k = 0; (c = pod_device_container(pod->spec, k)); k++)
            if (!allocate(me, p, pod, c, resource)) return false;
    }
    return true;
}

// ---- PreStartContainer --------------------------------------------------------------------------
static void on_pre_started(actor_t *me, uint64_t number, const plugin_reply_t *reply) {
    device_pod_t *p = answered(me, number, reply);
    if (p) p->at++;
}

bool plugins_pre_start(actor_t *me, device_pod_t *p, const Core__Pod *pod) {
    for (; p->at < p->saved->n_assignments; p->at++) {
        const Devices__Assignment *one = p->saved->assignments[p->at];
        const device_resource_t *resource = device_resource(me, one->resource);
        if (!resource || !streq(one->container, p->container) || !resource->needs_pre_start)
            continue;
        if (!is_there(me, p, resource)) return false;
        Deviceplugin__DeviceIds ids = ids_of(one);
        call(p, resource, one->container,
             (plugin_call_t){DEVICE_PLUGIN "PreStartContainer", &ids.base,
                             &deviceplugin__empty__descriptor, .on_done = on_pre_started});
        return false;
    }
    return true;
}
