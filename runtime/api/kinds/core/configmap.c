// configmap - ConfigMap.
#include "runtime/api/helpers/network_settings.h"
#include "runtime/api/kinds/kind.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/nul.h"

// ---- validation ---------------------------------------------------------------------------------
static bool same_binary(const Core__ConfigMap *a, const Core__ConfigMap *b) {
    return REPEATED_EQUAL(a, b, binarydata);
}

static void check_frozen_map(field_errors_t *e, const Core__ConfigMap *map,
                             const Core__ConfigMap *old) {
    if (!old->immutable) return;
    if (!map->immutable) tell_forbidden(e, PATH(ROOT, "immutable"), TEXT_FROZEN);
    if (!REPEATED_EQUAL(map, old, data)) tell_forbidden(e, PATH(ROOT, "data"), TEXT_FROZEN);
    if (!same_binary(map, old)) tell_forbidden(e, PATH(ROOT, "binaryData"), TEXT_FROZEN);
}

// A mistyped value must not turn a feature off. An entry that is already stored may stay: a later
// release may have written it.
static void check_network_settings(field_errors_t *e, const Core__ConfigMap *map,
                                   const Core__ConfigMap *old) {
    const Meta__ObjectMeta *meta = object_meta_read(&map->base);
    if (!streq(or_empty(meta->name), NETWORK_SETTINGS_NAME) ||
        !streq(or_empty(meta->namespace_), NETWORK_SETTINGS_NAMESPACE))
        return;
    size_t errors_before = e->len;
    why_t why;
    for (size_t i = 0; i < map->n_data; i++) {
        const char *key = or_empty(map->data[i]->key), *value = or_empty(map->data[i]->value);
        const char *stored = old ? str_entry_find(old->data, old->n_data, key) : NULL;
        if (!(stored && streq(stored, value)) &&
            network_settings_set(&(network_settings_t){0}, key, value, &why))
            tell_invalid(e, PATH_KEY(PATH(ROOT, "data"), key), value,
                         arena_strdup(e->arena, why.text));
    }
    network_settings_t settings = network_settings_of(map), before = network_settings_of(old);
    if (e->len == errors_before && network_settings_check(&settings, &before, &why))
        tell_forbidden(e, PATH(ROOT, "data"), arena_strdup(e->arena, why.text));
}

static void configmap_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                               field_errors_t *e) {
    const Core__ConfigMap *map = (const Core__ConfigMap *)obj;
    const path_t *data = PATH(ROOT, "data"), *binary = PATH(ROOT, "binaryData");
    names_t in_binary =
        NAMES(e->arena, map->binarydata, map->n_binarydata, Core__ConfigMap__BinaryDataEntry, key);
    size_t bytes = 0;
    check_meta(e, obj, old, true, rule_dns_subdomain);
    if (old) check_frozen_map(e, map, (const Core__ConfigMap *)old);
    for (size_t i = 0; i < map->n_data; i++) {
        const char *key = or_empty(map->data[i]->key);
        check_rule(e, PATH_KEY(data, key), key, rule_config_key);
        if (names_has(&in_binary, key))
            tell_invalid(e, PATH_KEY(data, key), key, "duplicate of key present in binaryData");
        const char *value = or_empty(map->data[i]->value);
        bytes += strlen(value) - nul_count(value);
    }
    for (size_t i = 0; i < map->n_binarydata; i++) {
        const char *key = or_empty(map->binarydata[i]->key);
        check_rule(e, PATH_KEY(binary, key), key, rule_config_key);
        bytes += map->binarydata[i]->value.len;
    }
    check_network_settings(e, map, (const Core__ConfigMap *)old);
    if (bytes > DATA_MAX_BYTES) tell_too_long(e, PATH_KEY(ROOT, ""), DATA_MAX_BYTES);
}

// ---- texts --------------------------------------------------------------------------------------
CELL(configmap_data, Core__ConfigMap) {
    return cell_number(a, (int64_t)(o->n_data + o->n_binarydata));
}
static const column_t configmap_columns[] = {
    COLUMN_NAME,
    {"Data", "The number of keys.", 0, configmap_data, COLUMN_COUNT},
    COLUMN_AGE,
    COLUMNS_END,
};

static void describe_configmap(page_t *page, const ProtobufCMessage *obj) {
    const Core__ConfigMap *map = (const Core__ConfigMap *)obj;
    page_meta(page, obj);
    page_add(page, 0, "\nData\n====\n");
    for (size_t i = 0; i < map->n_data; i++)
        page_add(page, 0, "%s:\n----\n%s\n\n", or_empty(map->data[i]->key),
                 or_empty(map->data[i]->value));
    page_add(page, 0, "\nBinaryData\n====\n");
    for (size_t i = 0; i < map->n_binarydata; i++)
        page_add(page, 0, "%s: %zu bytes\n", or_empty(map->binarydata[i]->key),
                 map->binarydata[i]->value.len);
    page_add(page, 0, "\n");
    page_events(page);
}

// ---- the row ------------------------------------------------------------------------------------
const kind_t configmap_kind = {
    .group = "",
    .version = "v1",
    .name = "ConfigMap",
    .plural = "configmaps",
    .singular = "configmap",
    .short_names = "cm",
    .verbs = ALL_VERBS,
    .namespaced = true,
    .strategy = PLAIN,
    .type = &core__config_map__descriptor,
    .list_type = &core__config_map_list__descriptor,
    .storage_prefix = "configmaps",
    .defaults = meta_defaults,
    .prepare_create = plain_prepare_create,
    .prepare_update = plain_prepare_update,
    .columns = configmap_columns,
    .validate = configmap_validate,
    .describe = describe_configmap,
};
