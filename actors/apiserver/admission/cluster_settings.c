// cluster_settings - guards the ConfigMaps that hold the settings of the cluster.
//
// Only a valid new value changes a setting. A deletion, a missing key or a mistyped value would
// turn a protection off, and tools that prune or replace objects cause these by accident.
#include "actors/apiserver/admission/plugins.h"
#include "actors/shared/liveness/allowances.h"
#include "actors/shared/network/api_address.h"
#include "runtime/actor/timeouts.h"
#include "runtime/api/helpers/machines.h"
#include "runtime/api/helpers/network_settings.h"
#include "runtime/api/message/fill.h"

typedef struct {
    const char *namespace_name, *name;
    const char *advice; // how to change the settings
    bool (*has_effect)(const Core__ConfigMap *map);
    // Returns true if the key keeps its stored value when `map` lacks it.
    bool (*keeps)(const char *key, const Core__ConfigMap *map, const Core__ConfigMap *old);
    // Returns what is wrong with a value, or NULL. NULL: the kind's validation checks the values.
    const char *(*problem)(const char *key, const char *value);
} settings_map_t;

static const char *value_of(const Core__ConfigMap *map, const char *key) {
    return map ? str_entry_find(map->data, map->n_data, key) : NULL;
}

// ---- the three ConfigMaps -----------------------------------------------------------------------

static bool network_keeps(const char *key, const Core__ConfigMap *map, const Core__ConfigMap *old) {
    for (const network_option_t *option = network_options; option->key; option++)
        if (streq(option->key, key)) return true;
    return false;
}

static bool timeouts_have_effect(const Core__ConfigMap *map) { return !allowances_are_on(map); }

static bool timeouts_keep(const char *key, const Core__ConfigMap *map, const Core__ConfigMap *old) {
    return streq(key, TIMEOUTS_KEY) || streq(key, TIMEOUTS_ADAPT_KEY);
}

static const char *timeouts_problem(const char *key, const char *value) {
    const timeouts_t *found;
    if (streq(key, TIMEOUTS_ADAPT_KEY) && !streq(value, "on") && !streq(value, "off"))
        return "choose on or off";
    bool is_wrong = streq(key, TIMEOUTS_KEY) &&
                    (timeouts_find(value, &found, NULL) || found == &timeouts_fixed);
    return is_wrong ? "choose fast, standard or patient" : NULL;
}

static bool address_has_effect(const Core__ConfigMap *map) { return *api_address_of(map).host; }

// The masters must not take a new address that may belong to a load balancer.
static bool address_keeps(const char *key, const Core__ConfigMap *map, const Core__ConfigMap *old) {
    const char *host = value_of(map, "address");
    return streq(key, "address") ||
           (streq(key, "virtual") && (!host || streq(host, api_address_of(old).host)));
}

static const char *address_problem(const char *key, const char *value) {
    if (streq(key, "address") && *value && !machine_address_is_valid(value))
        return "want an IP address or a DNS name in lower case, without a port";
    if (streq(key, "virtual") && !streq(value, "true") && !streq(value, "false"))
        return "choose true or false";
    return NULL;
}

static const settings_map_t settings_maps[] = {
    {.namespace_name = NETWORK_SETTINGS_NAMESPACE,
     .name = NETWORK_SETTINGS_NAME,
     .advice = "change them with `troupe config set KEY=VALUE`",
     .has_effect = network_settings_have_effect,
     .keeps = network_keeps},
    {.namespace_name = TIMEOUTS_NAMESPACE,
     .name = TIMEOUTS_CONFIGMAP,
     .advice = "first type `troupe config set timeouts=standard`",
     .has_effect = timeouts_have_effect,
     .keeps = timeouts_keep,
     .problem = timeouts_problem},
    {.namespace_name = API_ADDRESS_NAMESPACE,
     .name = API_ADDRESS_NAME,
     .advice = "type `troupe config set apiAddress=none`",
     .has_effect = address_has_effect,
     .keeps = address_keeps,
     .problem = address_problem},
};

// ---- the plugin ---------------------------------------------------------------------------------

static const settings_map_t *settings_of(const deciding_t *d) {
    for (size_t i = 0; d->r->stored == &configmap_kind && i < LENGTH_OF(settings_maps); i++)
        if (streq(d->r->ns, settings_maps[i].namespace_name) &&
            streq(d->r->name, settings_maps[i].name))
            return &settings_maps[i];
    return NULL;
}

static int entry_order(const void *left, const void *right) {
    const Core__ConfigMap__DataEntry *const *a = left, *const *b = right;
    return strcmp(or_empty((*a)->key), or_empty((*b)->key));
}

bool cluster_settings_mutate(deciding_t *d) {
    const settings_map_t *settings = settings_of(d);
    if (!settings || d->change != CHANGE_UPDATE) return true;
    Core__ConfigMap *map = (Core__ConfigMap *)d->obj;
    const Core__ConfigMap *old = (const Core__ConfigMap *)d->old;
    Core__ConfigMap__DataEntry **entries =
        ARENA_ARRAY(d->arena, Core__ConfigMap__DataEntry *, map->n_data + old->n_data + 1);
    size_t len = 0;
    for (size_t i = 0; i < map->n_data; i++) entries[len++] = map->data[i];
    for (size_t i = 0; i < old->n_data; i++) {
        const char *key = or_empty(old->data[i]->key);
        if (!settings->keeps(key, map, old) || value_of(map, key)) continue;
        entries[len++] = old->data[i];
        warnings_add(&d->warnings, "data[%s] is missing, and keeps its value \"%.80s\"", key,
                     or_empty(old->data[i]->value));
    }
    qsort(entries, len, sizeof(void *), entry_order);
    map->data = entries;
    map->n_data = len;
    return true;
}

// A value that is already stored may stay: a later release may have written it.
static bool check_values(deciding_t *d, const settings_map_t *settings) {
    const Core__ConfigMap *map = (const Core__ConfigMap *)d->obj;
    for (size_t i = 0; settings->problem && i < map->n_data; i++) {
        const char *key = or_empty(map->data[i]->key), *value = or_empty(map->data[i]->value);
        const char *problem = settings->problem(key, value);
        const char *stored = problem ? value_of((const Core__ConfigMap *)d->old, key) : NULL;
        if (!problem || (stored && streq(stored, value))) continue;
        field_errors_t errors = {.arena = d->arena};
        field_invalid_str(&errors, arena_printf(d->arena, "data[%s]", key), value, problem);
        return decide_fail(d,
                           status_invalid(d->arena, "", configmap_kind.name, d->r->name, &errors));
    }
    return true;
}

bool cluster_settings_validate(deciding_t *d) {
    const settings_map_t *settings = settings_of(d);
    if (!settings) return true;
    if (d->change != CHANGE_DELETE) return check_values(d, settings);
    // An immutable ConfigMap can be changed only by deleting it.
    const Core__ConfigMap *old = (const Core__ConfigMap *)d->old;
    if (old->immutable || !settings->has_effect(old)) return true;
    return plugin_forbid(d, arena_printf(d->arena,
                                         "it holds settings of the cluster that are in force; %s",
                                         settings->advice));
}
