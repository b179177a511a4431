// claim_drivers - keeps the node plugins of DRA drivers, follows the health of their devices, and
// deletes the ResourceSlices of a driver that is gone.
#include "actors/kubelet/devices/devices_state.h"
#include "runtime/api/check.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/log.h"
#include "runtime/base/utf8.h"

enum {
    HEALTH_TIMEOUT_S = 30, // a report is valid for so long, unless it says otherwise
    HEALTH_TIMEOUT_MAX_S = 24 * 3600,
    HEALTH_AGAIN_MS = 5 * 1000,
    HEALTH_MESSAGE_MAX_BYTES = 1024,
    HEALTH_DEVICES_MAX = 4096,
    DRIVER_NAME_MAX = 63,
    CODE_UNIMPLEMENTED = 12,
};

typedef struct {
    const char *health; // a constant
    char *message;      // owned
    int64_t until_ms;
} device_health_t;

// ---- drivers ------------------------------------------------------------------------------------
static claim_driver_t *find_driver(actor_t *me, const char *name) {
    const node_devices_t *d = node_devices(me);
    return FIND_NAMED(d->drivers.at, d->drivers.len, name);
}

static claim_driver_t *add_driver(actor_t *me, const char *name) {
    claim_driver_t *driver = NEW(claim_driver_t);
    driver->name = str_dup(name);
    vec_push(&node_devices(me)->drivers, driver);
    return driver;
}

void claim_drivers_restore(actor_t *me, const char *name) { add_driver(me, name); }

// Removes the reports that are valid only until this time. Returns whether there were any.
static bool drop_health(claim_driver_t *driver, int64_t until_ms) {
    size_t at = 0, len = map_len(&driver->health);
    const char *key;
    void *value;
    while (map_next(&driver->health, &at, &key, &value)) {
        device_health_t *health = value;
        if (health->until_ms > until_ms) continue;
        map_remove(&driver->health, key);
        free(health->message);
        free(health);
    }
    return map_len(&driver->health) < len;
}

static void drop_driver(node_devices_t *d, size_t at) {
    claim_driver_t *driver = d->drivers.at[at];
    drop_health(driver, INT64_MAX);
    map_done(&driver->health);
    vec_done(&driver->plugins);
    free(driver->name);
    free(driver);
    vec_remove(&d->drivers, at);
}

void claim_drivers_stop(actor_t *me) {
    node_devices_t *d = node_devices(me);
    while (d->drivers.len) drop_driver(d, 0);
    vec_done(&d->drivers);
}

// ---- plugins ------------------------------------------------------------------------------------
// Returns the package of the service that the plugin offers, or NULL.
static const char *version_of(const plugin_t *plugin) {
    if (str_list_has(plugin->versions, plugin->versions_len, "v1.DRAPlugin")) return "v1";
    return str_list_has(plugin->versions, plugin->versions_len, "v1beta1.DRAPlugin") ? "v1beta1"
                                                                                     : NULL;
}

static const char *refusal_of(actor_t *me, const plugin_t *plugin) {
    if (strlen(plugin->name) > DRIVER_NAME_MAX ||
        !rule_holds(rule_dns_subdomain, lower_text(actor_arena(me), plugin->name)))
        return "the name of a driver must be a DNS subdomain of at most 63 characters";
    if (!version_of(plugin)) return "the kubelet supports only v1.DRAPlugin and v1beta1.DRAPlugin";
    if (!find_driver(me, plugin->name) && node_devices(me)->drivers.len >= DEVICES_PLUGINS_MAX)
        return "the node has too many drivers";
    return NULL;
}

static void on_offer(actor_t *me, plugin_t *plugin) {
    const char *why = refusal_of(me, plugin);
    if (why) {
        plugin_refuse(plugin, why);
        return;
    }
    claim_driver_t *driver = find_driver(me, plugin->name);
    if (!driver) {
        driver = add_driver(me, plugin->name);
        devices_changed(me);
    }
    vec_push(&driver->plugins, plugin);
    plugin_accept(plugin);
}

static void on_gone(actor_t *me, plugin_t *plugin) {
    claim_driver_t *driver = find_driver(me, plugin->name);
    for (size_t i = driver ? driver->plugins.len : 0; i-- > 0;)
        if (driver->plugins.at[i] == plugin) vec_remove(&driver->plugins, i);
    if (driver && driver->watched == plugin) driver->watched = NULL;
}

const plugin_type_t kubelet_dra_plugin_type = {"DRAPlugin", on_offer, on_gone};

// Returns the newest plugin that is connected, or NULL. A killed one leaves its socket behind.
static const plugin_t *plugin_of(const claim_driver_t *driver) {
    for (size_t i = driver ? driver->plugins.len : 0; i-- > 0;)
        if (plugin_client_is_connected(driver->plugins.at[i]->client)) return driver->plugins.at[i];
    return NULL;
}

const char *claim_driver_missing(actor_t *me, const char *driver) {
    return plugin_of(find_driver(me, driver))
               ? NULL
               : arena_printf(actor_arena(me), "DRA driver %s is not registered", driver);
}

const char *claim_driver_call(actor_t *me, const char *driver, const char *method,
                              plugin_call_t call) {
    const plugin_t *plugin = plugin_of(find_driver(me, driver));
    if (!plugin) return claim_driver_missing(me, driver);
    call.path = arena_printf(actor_arena(me), "/k8s.io.kubelet.pkg.apis.dra.%s.DRAPlugin/%s",
                             version_of(plugin), method);
    plugin_client_call(plugin->client, &call);
    return NULL;
}

// ---- health -------------------------------------------------------------------------------------
static claim_driver_t *of_session(actor_t *me, uint64_t session) {
    const node_devices_t *d = node_devices(me);
    for (size_t i = 0; i < d->drivers.len; i++)
        if (d->drivers.at[i]->session == session) return d->drivers.at[i];
    return NULL;
}

// Returns whether the status of a pod may change by it.
static bool take_health(actor_t *me, claim_driver_t *driver, const Dra__DeviceHealth *report) {
    static const char *const names[] = {"Unknown", "Healthy", "Unhealthy"};
    const char *key = arena_printf(actor_arena(me), "%s/%s", report->device->pool_name,
                                   report->device->device_name);
    const char *name = names[report->health == 1 || report->health == 2 ? report->health : 0];
    int64_t valid_s = report->health_check_timeout_seconds;
    device_health_t *health = map_get(&driver->health, key);
    if (!health && map_len(&driver->health) >= HEALTH_DEVICES_MAX) return false;
    if (!health) map_put(&driver->health, key, health = NEW(device_health_t));
    char *message = str_dup_n(report->message, utf8_cut(report->message, HEALTH_MESSAGE_MAX_BYTES));
    bool differs = health->health != name || !streq(or_empty(health->message), message);
    if (valid_s <= 0) valid_s = HEALTH_TIMEOUT_S;
    if (valid_s > HEALTH_TIMEOUT_MAX_S) valid_s = HEALTH_TIMEOUT_MAX_S;
    free(health->message);
    *health = (device_health_t){name, message, actor_now_ms(me) + valid_s * 1000};
    return differs;
}

static void on_health(actor_t *me, uint64_t session, const plugin_reply_t *reply) {
    claim_driver_t *driver = of_session(me, session);
    const Dra__NodeWatchResourcesResponse *all = reply->body;
    bool differs = false;
    for (size_t i = 0; driver && i < all->n_devices; i++)
        if (all->devices[i]->device) differs |= take_health(me, driver, all->devices[i]);
    if (differs) devices_health_changed(me);
}

static void on_health_end(actor_t *me, uint64_t session, const plugin_reply_t *reply) {
    claim_driver_t *driver = of_session(me, session);
    if (!driver || reply->code == CODE_UNIMPLEMENTED) return;
    driver->watched = NULL;
    driver->watch_at_ms = actor_now_ms(me) + HEALTH_AGAIN_MS;
    if (drop_health(driver, INT64_MAX)) devices_health_changed(me);
}

static void follow_health(actor_t *me, claim_driver_t *driver, const plugin_t *plugin) {
    size_t at = 0;
    void *health;
    if (drop_health(driver, actor_now_ms(me))) devices_health_changed(me);
    while (map_next(&driver->health, &at, NULL, &health))
        devices_is_due(me, ((device_health_t *)health)->until_ms);
    if (!plugin || driver->watched == plugin || !devices_is_due(me, driver->watch_at_ms)) return;
    driver->watched = plugin;
    driver->session = ++node_devices(me)->last_number;
    plugin_client_call(plugin->client,
                       &(plugin_call_t){"/v1alpha1.DRAResourceHealth/NodeWatchResources",
                                        msg_new(actor_arena(me),
                                                &dra__node_watch_resources_request__descriptor),
                                        &dra__node_watch_resources_response__descriptor, 0,
                                        on_health_end, on_health, driver->session});
}

void claim_drivers_health(actor_t *me, const char *name, const Dra__Device *device,
                          Core__ResourceHealth *ret_health) {
    const claim_driver_t *driver = find_driver(me, name);
    const char *key =
        arena_printf(actor_arena(me), "%s/%s", device->pool_name, device->device_name);
    const device_health_t *health = driver ? map_get(&driver->health, key) : NULL;
    ret_health->health = health ? health->health : "Unknown";
    ret_health->message = health && *health->message ? health->message : NULL;
}

// ---- the slices of a driver that is gone --------------------------------------------------------
static void wipe(actor_t *me, claim_driver_t *driver) {
    Api__Resource resource = api_resource(&resourceslice_kind, NULL, NULL, NULL);
    Api__DeleteCollection request = {
        .base.descriptor = &api__delete_collection__descriptor,
        .resource = &resource,
        .label_selector = "",
        .field_selector = arena_printf(actor_arena(me), "spec.nodeName=%s,spec.driver=%s",
                                       actor_name(me), driver->name),
        .options = msg_new(actor_arena(me), &api__delete__descriptor)};
    driver->wipe_ask = actor_ask(me, API_SERVER, &request.base, API_TIMEOUT_MS,
                                 module_tag(MODULE_DEVICES, DEVICES_TAG_WIPE));
}

void claim_drivers_wiped(actor_t *me, uint64_t ask_id, const char *error) {
    node_devices_t *d = node_devices(me);
    for (size_t i = 0; i < d->drivers.len; i++) {
        claim_driver_t *driver = d->drivers.at[i];
        if (driver->wipe_ask != ask_id) continue;
        driver->wipe_ask = 0;
        if (error)
            log_warn(actor_address(me), "ResourceSlices of driver %s are not deleted: %s",
                     driver->name, error);
        if (driver->lost_ms) driver->lost_ms = error ? actor_now_ms(me) : INT64_MAX;
        return;
    }
}

void claim_drivers_settle(actor_t *me) {
    node_devices_t *d = node_devices(me);
    for (size_t i = d->drivers.len; i-- > 0;) {
        claim_driver_t *driver = d->drivers.at[i];
        const plugin_t *plugin = plugin_of(driver);
        follow_health(me, driver, plugin);
        if (plugin) {
            driver->lost_ms = 0;
        } else if (driver->lost_ms < INT64_MAX) {
            if (!driver->lost_ms) driver->lost_ms = actor_now_ms(me);
            if (!driver->wipe_ask && devices_is_due(me, driver->lost_ms + DEVICES_RETURN_MS))
                wipe(me, driver);
        } else if (!driver->plugins.len) {
            drop_driver(d, i);
            devices_changed(me);
        }
    }
}
