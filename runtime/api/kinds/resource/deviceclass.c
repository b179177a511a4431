// deviceclass - DeviceClass: a sort of devices that claims ask for.
#include "runtime/api/helpers/resources.h"
#include "runtime/api/kinds/resource/device.h"

static void device_class_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                  field_errors_t *e) {
    const Resource__DeviceClassSpec *spec = ((const Resource__DeviceClass *)obj)->spec;
    const path_t *path = PATH(ROOT, "spec"), *configs = PATH(path, "config");
    check_meta(e, obj, old, false, rule_dns_subdomain);
    if (!spec) return;
    check_device_selectors(e, PATH(path, "selectors"), spec->selectors, spec->n_selectors);
    const char *name = spec->extendedresourcename;
    if (name && (!resource_is_extended(name) ||
                 !rule_holds(rule_qualified_name, arena_printf(e->arena, "requests.%s", name))))
        tell_invalid(e, PATH(path, "extendedResourceName"), name,
                     "must be a valid extended resource name");
    if (!check_list_len(e, configs, spec->n_config, DEVICE_CONFIGS_MAX)) return;
    for (size_t i = 0; i < spec->n_config; i++)
        check_device_configuration(e, PATH_AT(configs, i), spec->config[i]->deviceconfiguration);
}

// ---- the row ------------------------------------------------------------------------------------
const kind_t deviceclass_kind = {
    .group = "resource.k8s.io",
    .version = "v1",
    .name = "DeviceClass",
    .plural = "deviceclasses",
    .singular = "deviceclass",
    .verbs = ALL_VERBS,
    .strategy = PLAIN | STRATEGY_HAS_GENERATION | STRATEGY_RETURNS_DELETED,
    .type = &resource__device_class__descriptor,
    .list_type = &resource__device_class_list__descriptor,
    .storage_prefix = "deviceclasses",
    .defaults = spec_defaults,
    .prepare_create = counted_prepare_create,
    .prepare_update = counted_prepare_update,
    .validate = device_class_validate,
};
