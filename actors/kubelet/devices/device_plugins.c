// device_plugins - registers device plugins, follows their lists of devices, and offers these as
// resources of the node (KEP-3573).
#include "actors/kubelet/devices/device_sockets.h"
#include "actors/kubelet/devices/devices_state.h"
#include "runtime/api/helpers/quantities.h"
#include "runtime/api/helpers/resources.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"

#define FOLDER  DEVICE_PLUGINS_FOLDER
#define VERSION "v1beta1"
enum { FORGET_MS = 5 * 60 * 1000 }; // then the capacity of a plugin that is gone becomes 0

// ---- resources ----------------------------------------------------------------------------------
device_resource_t *device_resource(actor_t *me, const char *name) {
    const node_devices_t *d = node_devices(me);
    return FIND_NAMED(d->resources.at, d->resources.len, name);
}

const Deviceplugin__Device *device_plugins_find(const device_resource_t *resource, const char *id) {
    for (size_t i = 0; i < resource->list->n_devices; i++)
        if (streq(resource->list->devices[i]->id, id)) return resource->list->devices[i];
    return NULL;
}

// Returns false if the list is the one that the resource has.
static bool set_list(device_resource_t *resource, const Deviceplugin__ListAndWatchResponse *from) {
    arena_t arena = {0};
    Deviceplugin__ListAndWatchResponse *list =
        from ? msg_dup(&arena, &from->base)
             : msg_new(&arena, &deviceplugin__list_and_watch_response__descriptor);
    map_t seen = {.borrows_keys = true};
    size_t len = 0;
    for (size_t i = 0; i < list->n_devices; i++)
        if (!map_put(&seen, list->devices[i]->id, list)) list->devices[len++] = list->devices[i];
    list->n_devices = len;
    map_done(&seen);
    bool differs = !resource->list || !msg_equal(&list->base, &resource->list->base);
    arena_done(&resource->arena);
    resource->arena = arena;
    resource->list = list;
    return differs;
}

static device_resource_t *add_resource(actor_t *me, const char *name,
                                       const Deviceplugin__ListAndWatchResponse *list) {
    device_resource_t *resource = NEW(device_resource_t);
    resource->name = str_dup(name);
    resource->lost_ms = actor_now_ms(me);
    set_list(resource, list);
    vec_push(&node_devices(me)->resources, resource);
    return resource;
}

// A restart of Troupe changes no status, so the stored health counts for a while.
void device_plugins_restore(actor_t *me, const Devices__Resource *saved) {
    device_resource_t *resource = add_resource(me, saved->name, saved->list);
    resource->is_trusted = true;
    resource->needs_pre_start = saved->needs_pre_start;
}

static void drop_resource(node_devices_t *d, size_t at) {
    arena_done(&d->resources.at[at]->arena);
    free(d->resources.at[at]->name);
    free(d->resources.at[at]);
    vec_remove(&d->resources, at);
}

static void offer_changed(actor_t *me) {
    ((kubelet_t *)actor_state(me))->node_dirty = true;
    actor_settle_again(me);
    devices_health_changed(me);
}

// ---- the connection to a plugin -----------------------------------------------------------------
static device_resource_t *of_session(actor_t *me, uint64_t session) {
    const node_devices_t *d = node_devices(me);
    for (size_t i = 0; i < d->resources.len; i++)
        if (d->resources.at[i]->client && d->resources.at[i]->session == session)
            return d->resources.at[i];
    return NULL;
}

static void on_lost(actor_t *me, uint64_t session, const plugin_reply_t *reply) {
    device_resource_t *resource = of_session(me, session);
    if (!resource) return;
    log_warn(actor_address(me), "device plugin %s is gone: %s", resource->name,
             reply->err ? reply->message : "it has ended its list of devices");
    plugin_client_close(&resource->client);
    resource->is_listed = resource->is_trusted = false;
    resource->lost_ms = actor_now_ms(me);
    offer_changed(me);
}

static void on_list(actor_t *me, uint64_t session, const plugin_reply_t *reply) {
    device_resource_t *resource = of_session(me, session);
    if (!resource) return;
    bool differs = set_list(resource, reply->body), was_trusted = resource->is_trusted;
    resource->is_listed = resource->is_trusted = true;
    if (differs) devices_changed(me);
    if (differs || !was_trusted) offer_changed(me);
}

static void on_options(actor_t *me, uint64_t session, const plugin_reply_t *reply) {
    device_resource_t *resource = of_session(me, session);
    const Deviceplugin__DevicePluginOptions *options = reply->body;
    if (!resource || reply->err) {
        on_lost(me, session, reply);
        return;
    }
    if (resource->needs_pre_start != !!options->pre_start_required) devices_changed(me);
    resource->needs_pre_start = options->pre_start_required;
    resource->has_preferences = options->get_preferred_allocation_available;
    plugin_client_call(resource->client,
                       &(plugin_call_t){DEVICE_PLUGIN "ListAndWatch",
                                        msg_new(actor_arena(me), &deviceplugin__empty__descriptor),
                                        &deviceplugin__list_and_watch_response__descriptor, 0,
                                        on_lost, on_list, session});
}

// Returns why the plugin is refused, or NULL. It replaces an earlier plugin of the resource.
static const char *connect_plugin(actor_t *me, const char *name, const char *socket_path) {
    arena_t *arena = actor_arena(me);
    node_devices_t *d = node_devices(me);
    device_resource_t *resource = device_resource(me, name);
    if (!resource_is_extended(name) ||
        !rule_holds(rule_qualified_name, arena_printf(arena, "requests.%s", name)))
        return arena_printf(arena, "the ResourceName \"%s\" is invalid", name);
    if (!resource && d->resources.len >= DEVICES_PLUGINS_MAX)
        return arena_printf(arena, "the node has %d device plugins already", DEVICES_PLUGINS_MAX);
    if (!resource) {
        resource = add_resource(me, name, NULL);
        resource->born_at = devices_changed(me);
    }
    plugin_client_close(&resource->client);
    resource->client = plugin_client_open(kubelet_plugin_clients(me), socket_path);
    resource->session = ++d->last_number;
    resource->is_listed = false;
    resource->lost_ms = actor_now_ms(me);
    plugin_client_call(resource->client,
                       &(plugin_call_t){DEVICE_PLUGIN "GetDevicePluginOptions",
                                        msg_new(arena, &deviceplugin__empty__descriptor),
                                        &deviceplugin__device_plugin_options__descriptor,
                                        DEVICES_RETURN_MS, on_options, NULL, resource->session});
    log_info(actor_address(me), "device plugin %s has registered", name);
    return NULL;
}

// ---- registration -------------------------------------------------------------------------------
static const ProtobufCMessage *on_register(actor_t *me, const void *body, const char **ret_error) {
    const Deviceplugin__RegisterRequest *request = body;
    arena_t *arena = actor_arena(me);
    const char *path = kubelet_root_path(me, arena_printf(arena, FOLDER "/%s", request->endpoint));
    if (!streq(request->version, VERSION))
        *ret_error = arena_printf(arena,
                                  "requested API version \"%s\" is not supported by kubelet. "
                                  "Supported version is \"" VERSION "\"",
                                  request->version);
    else if (!*request->endpoint || strchr(request->endpoint, '/'))
        *ret_error = "the endpoint must be the name of a socket in the folder " FOLDER;
    else
        *ret_error = connect_plugin(me, request->resource_name, path);
    return *ret_error ? NULL : msg_new(arena, &deviceplugin__empty__descriptor);
}

static void on_offer(actor_t *me, plugin_t *plugin) {
    const char *why = str_list_has(plugin->versions, plugin->versions_len, VERSION)
                          ? connect_plugin(me, plugin->name, plugin->endpoint)
                          : "the kubelet supports only the version " VERSION;
    if (why)
        plugin_refuse(plugin, why);
    else
        plugin_accept(plugin);
}

static void on_gone(actor_t *me, plugin_t *plugin) {} // its list of devices ends, too

const plugin_type_t kubelet_device_plugin_type = {"DevicePlugin", on_offer, on_gone};

void device_plugins_start(actor_t *me) {
    static const plugin_method_t methods[] = {
        {"/v1beta1.Registration/Register", &deviceplugin__register_request__descriptor,
         on_register},
        {0},
    };
    node_devices_t *d = node_devices(me);
    why_t why;
    // Plugins register again when their socket is removed, or when the kubelet's is created.
    device_sockets_remove(kubelet_root_path(me, FOLDER));
    if (!fs_make_dirs(kubelet_root_path(me, FOLDER), 0750, &why))
        d->registration =
            plugin_server_new(me, kubelet_root_path(me, FOLDER "/kubelet.sock"), methods, &why);
    if (!d->registration)
        log_warn(actor_address(me), "%s; device plugins cannot register. Check the option rootDir",
                 why.text);
}

void device_plugins_stop(actor_t *me) {
    node_devices_t *d = node_devices(me);
    while (d->resources.len) drop_resource(d, 0);
    vec_done(&d->resources);
}

// ---- the node's status --------------------------------------------------------------------------
static void set_count(quantities_t *amounts, const char *name, size_t count) {
    const quantities_item_t *has = quantities_find(amounts, name);
    if (has) quantities_add(amounts, name, (quantity_t){-has->q.nano}, "1");
    quantities_add_count(amounts, name, (int64_t)count);
}

// A resource is offered only when the disk has its name: after a restart, its pods must not start
// without their devices. `hides_health` makes all devices allocatable.
static void set_counts(actor_t *me, Core__NodeStatus *status, bool hides_health) {
    const node_devices_t *d = node_devices(me);
    quantities_t capacity = quantities_read(actor_arena(me), status->capacity, status->n_capacity);
    quantities_t usable =
        quantities_read(actor_arena(me), status->allocatable, status->n_allocatable);
    for (size_t i = 0; i < d->resources.len; i++) {
        const device_resource_t *resource = d->resources.at[i];
        size_t healthy = 0, all = resource->list->n_devices;
        if (resource->born_at > d->stored) continue;
        for (size_t k = 0; resource->is_trusted && k < all; k++)
            healthy += streq(resource->list->devices[k]->health, DEVICE_HEALTHY);
        set_count(&capacity, resource->name, all);
        set_count(&usable, resource->name, hides_health ? all : healthy);
    }
    status->capacity = quantities_write(&capacity, &core__node_status__capacity_entry__descriptor);
    status->n_capacity = capacity.len;
    status->allocatable =
        quantities_write(&usable, &core__node_status__allocatable_entry__descriptor);
    status->n_allocatable = usable.len;
}

void kubelet_devices_offer(actor_t *me, Core__NodeStatus *status) {
    if (node_devices(me)->resources.len) set_counts(me, status, false);
}

bool kubelet_offers_all(actor_t *me, const Core__NodeStatus *status) {
    if (!status || !node_devices(me)->resources.len) return node_offers_all(status);
    Core__NodeStatus wanted = *status;
    set_counts(me, &wanted, false);
    if (!msg_equal(&wanted.base, &status->base)) return false;
    set_counts(me, &wanted, true);
    return node_offers_all(&wanted);
}

static bool node_shows_none(actor_t *me, const char *name) {
    const kubelet_t *self = actor_state(me);
    const record_t *node = informer_get(self->node, NULL, actor_name(me));
    const Core__NodeStatus *status = node ? RECORD_AS(Core__Node, node)->status : NULL;
    return status &&
           streq(or_empty(quantity_entry_find(status->capacity, status->n_capacity, name)), "0");
}

void device_plugins_settle(actor_t *me) {
    node_devices_t *d = node_devices(me);
    for (size_t i = d->resources.len; i-- > 0;) {
        device_resource_t *resource = d->resources.at[i];
        if (resource->is_listed) continue;
        if (resource->is_trusted && devices_is_due(me, resource->lost_ms + DEVICES_RETURN_MS)) {
            resource->is_trusted = false;
            offer_changed(me);
        }
        if (resource->client || !devices_is_due(me, resource->lost_ms + FORGET_MS)) continue;
        if (set_list(resource, NULL)) offer_changed(me);
        // A pod that is bound already must still wait for the plugin.
        if (!node_shows_none(me, resource->name) || device_pods_ask_for(me, resource->name))
            continue;
        drop_resource(d, i);
        devices_changed(me);
    }
}
