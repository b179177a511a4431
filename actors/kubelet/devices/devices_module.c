// devices_module - the kubelet's module DEVICES. It saves the assigned devices on the disk, and
// reports their health in the status of each pod.
#include "actors/kubelet/devices/device_sockets.h"
#include "actors/kubelet/devices/devices_state.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"

enum { STATE_MAX_BYTES = 64 << 20, STORE_RETRY_MS = 1000 };

// ---- the state on the disk ----------------------------------------------------------------------
static const char *state_path(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    return arena_printf(actor_arena(me), "%s/devices.state", self->args.data_dir);
}

static void restore(actor_t *me) {
    text_t content = {.arena = actor_arena(me)};
    void *unpacked = NULL;
    why_t why;
    err_t err = fs_read(state_path(me), STATE_MAX_BYTES, &content, &why);
    if (!err)
        err = msg_unpack(actor_arena(me), &devices__state__descriptor,
                         (bytes_t){(const uint8_t *)content.at, content.len}, &unpacked, &why);
    if (err && err != ERR_NOT_FOUND)
        log_error(actor_address(me),
                  "%s cannot be read: %s; delete the pods that use devices on this node, because "
                  "their devices count as free",
                  state_path(me), why.text);
    if (err) return;
    const Devices__State *state = unpacked;
    for (size_t i = 0; i < state->n_pods; i++) device_pod_add(me, state->pods[i]);
    for (size_t i = 0; i < state->n_resources; i++) device_plugins_restore(me, state->resources[i]);
    for (size_t i = 0; i < state->n_drivers; i++) claim_drivers_restore(me, state->drivers[i]);
}

static void store(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    node_devices_t *d = node_devices(me);
    arena_t *arena = actor_arena(me);
    if (d->changes == d->stored || d->storing || !devices_is_due(me, d->store_at_ms)) return;
    Devices__State *state = msg_new(arena, &devices__state__descriptor);
    for (size_t i = 0; i < d->pods.len; i++) REPEATED_ADD(arena, state, pods, d->pods.at[i]->saved);
    for (size_t i = 0; i < d->drivers.len; i++)
        REPEATED_ADD(arena, state, drivers, d->drivers.at[i]->name);
    for (size_t i = 0; i < d->resources.len; i++) {
        Devices__Resource *one = msg_new(arena, &devices__resource__descriptor);
        one->name = d->resources.at[i]->name;
        one->list = d->resources.at[i]->list;
        one->needs_pre_start = d->resources.at[i]->needs_pre_start;
        REPEATED_ADD(arena, state, resources, one);
    }
    bytes_t packed = msg_pack(arena, &state->base);
    Devices__Store request = {.base.descriptor = &devices__store__descriptor,
                              .path = state_path(me),
                              .content = {packed.len, (uint8_t *)packed.at}};
    d->storing = d->changes;
    actor_ask(me, self->host_address, &request.base, KUBELET_VOLUME_TIMEOUT_MS,
              module_tag(MODULE_DEVICES, DEVICES_TAG_STORE));
}

uint64_t devices_changed(actor_t *me) {
    actor_settle_again(me);
    return ++node_devices(me)->changes;
}

static void on_stored(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    node_devices_t *d = node_devices(me);
    for (size_t i = 0; i < d->resources.len; i++)
        self->node_dirty |= d->resources.at[i]->born_at > d->stored;
    d->stored = d->storing;
    d->storing = 0;
}

static void on_not_stored(actor_t *me, const char *why) {
    node_devices_t *d = node_devices(me);
    if (!d->store_at_ms) log_warn(actor_address(me), "devices cannot be stored: %s", why);
    d->storing = 0;
    d->store_at_ms = actor_now_ms(me) + STORE_RETRY_MS;
    for (size_t i = 0; i < d->pods.len; i++)
        if (d->pods.at[i]->stage == STAGE_INTEND || d->pods.at[i]->stage == STAGE_COMMIT)
            device_pod_fail(me, d->pods.at[i], why);
}

// ---- statuses of pods ---------------------------------------------------------------------------
static Core__ResourceHealth *add_health(arena_t *arena, Core__ContainerStatus *status,
                                        const char *name, const char *id) {
    Core__ResourceStatus *resource = REPEATED_NAMED(status, allocatedresourcesstatus, name);
    if (!resource) {
        resource = msg_new(arena, &core__resource_status__descriptor);
        resource->name = name;
        REPEATED_ADD(arena, status, allocatedresourcesstatus, resource);
    }
    for (size_t i = 0; i < resource->n_resources; i++)
        if (streq(resource->resources[i]->resourceid, id)) return resource->resources[i];
    Core__ResourceHealth *health = msg_new(arena, &core__resource_health__descriptor);
    health->resourceid = id;
    health->health = "Unknown";
    REPEATED_ADD(arena, resource, resources, health);
    return health;
}

static void add_devices(actor_t *me, const Core__Pod *pod, const Devices__Pod *saved,
                        const Core__Container *c, Core__ContainerStatus *status) {
    arena_t *arena = actor_arena(me);
    size_t len;
    const claimed_device_t *claimed = claimed_devices(arena, pod, saved, c, &len);
    status->n_allocatedresourcesstatus = 0;
    for (size_t i = 0; i < saved->n_assignments; i++) {
        const Devices__Assignment *one = saved->assignments[i];
        const device_resource_t *resource = device_resource(me, one->resource);
        for (size_t k = 0; streq(one->container, c->name) && k < one->n_ids; k++) {
            Core__ResourceHealth *health = add_health(arena, status, one->resource, one->ids[k]);
            const Deviceplugin__Device *device = resource && resource->is_trusted
                                                     ? device_plugins_find(resource, one->ids[k])
                                                     : NULL;
            if (device)
                health->health = streq(device->health, DEVICE_HEALTHY) ? "Healthy" : "Unhealthy";
        }
    }
    for (size_t i = 0; i < len; i++) {
        const Dra__Device *device = claimed[i].device;
        const char *driver = claimed[i].claim->driver;
        const char *id =
            device->n_cdi_device_ids
                ? device->cdi_device_ids[0]
                : arena_printf(arena, "%s/%s/%s", driver, device->pool_name, device->device_name);
        claim_drivers_health(me, driver, device, add_health(arena, status, claimed[i].name, id));
    }
}

// The cluster frees the devices of a pod in a final phase, so the node lets go of them first.
bool kubelet_devices_pass_status(actor_t *me, const entry_t *e, Core__PodStatus *status) {
    device_pod_t *p = device_pod(me, e->uid);
    const Core__Pod *pod = RECORD_AS(Core__Pod, e->record);
    if (!p) return true;
    if (streq(or_empty(status->phase), "Succeeded") || streq(or_empty(status->phase), "Failed")) {
        device_pod_release(me, p);
        return false;
    }
    for (size_t i = 0; i < status->n_containerstatuses; i++) {
        Core__ContainerStatus *one = status->containerstatuses[i];
        const Core__Container *c = REPEATED_NAMED(pod->spec, containers, or_empty(one->name));
        if (c) add_devices(me, pod, p->saved, c, one);
    }
    return true;
}

void devices_health_changed(actor_t *me) {
    kubelet_t *self = actor_state(me);
    const node_devices_t *d = node_devices(me);
    for (size_t i = 0; i < d->pods.len; i++) {
        entry_t *e = map_get(&self->by_uid, d->pods.at[i]->saved->uid);
        if (!e) continue;
        if (!e->status && e->sent) e->status = blob_ref(e->sent);
        kubelet_write_status(me, e);
    }
}

// ---- the module ---------------------------------------------------------------------------------
bool devices_is_due(actor_t *me, int64_t at_ms) {
    node_devices_t *d = node_devices(me);
    if (at_ms <= actor_now_ms(me)) return true;
    if (at_ms < d->wake_ms) d->wake_ms = at_ms;
    return false;
}

static void start(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    node_devices_t *d = node_devices(me);
    why_t why;
    if (self->args.simulated) return;
    restore(me);
    device_plugins_start(me);
    if (!fs_make_dirs(kubelet_root_path(me, POD_RESOURCES_FOLDER), 0750, &why))
        d->pod_resources =
            plugin_server_new(me, kubelet_root_path(me, POD_RESOURCES_FOLDER "/kubelet.sock"),
                              device_lister_methods, &why);
    if (!d->pod_resources)
        log_warn(actor_address(me), "%s; exporters cannot list devices. Check the option rootDir",
                 why.text);
}

static void settle(actor_t *me) {
    node_devices_t *d = node_devices(me);
    if (!d->pods.len && !d->resources.len && !d->drivers.len && d->changes == d->stored) return;
    d->wake_ms = INT64_MAX;
    device_plugins_settle(me);
    claim_drivers_settle(me);
    device_pods_settle(me);
    store(me);
    if (d->wake_ms < INT64_MAX)
        actor_timer(me, module_tag(MODULE_DEVICES, 0), d->wake_ms - actor_now_ms(me));
}

static void on_timer(actor_t *me, uint64_t id) {} // settle follows

static void on_fd(actor_t *me, int fd, uint32_t epoll_events) {
    const node_devices_t *d = node_devices(me);
    if (d->registration) plugin_server_on_fd(d->registration, fd);
    if (d->pod_resources) plugin_server_on_fd(d->pod_resources, fd);
}

static void on_claim(actor_t *me, const message_t *msg, const void *body) {
    claims_fetched(me, tag_id(msg->tag), body, NULL);
}

static void on_wiped(actor_t *me, const message_t *msg, const void *body) {
    claim_drivers_wiped(me, msg->in_reply_to, NULL);
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    const char *why = api_failure(actor_arena(me), failure->body).why;
    if (tag_id(msg->tag) == DEVICES_TAG_STORE)
        on_not_stored(me, why);
    else if (tag_id(msg->tag) == DEVICES_TAG_WIPE)
        claim_drivers_wiped(me, msg->in_reply_to, why);
    else
        claims_fetched(me, tag_id(msg->tag), NULL, why);
}

static void stop(actor_t *me) {
    node_devices_t *d = node_devices(me);
    plugin_server_destroy(&d->registration);
    plugin_server_destroy(&d->pod_resources);
    device_pods_stop(me);
    device_plugins_stop(me);
    claim_drivers_stop(me);
}

const module_t kubelet_devices_module = {.state_size = sizeof(node_devices_t),
                                         .start = start,
                                         .stop = stop,
                                         .settle = settle,
                                         .on_timer = on_timer,
                                         .replies = {{&node__heard__descriptor, on_stored},
                                                     {&api__reply__descriptor, on_claim},
                                                     {&api__delete_collection_reply__descriptor,
                                                      on_wiped}},
                                         .on_failure = on_failure,
                                         .on_fd = on_fd};
