// resourceslice - ResourceSlice: devices that a driver offers, on one node or on several.
#include "runtime/api/kinds/podspec/volume.h"
#include "runtime/api/kinds/resource/device.h"
#include "runtime/api/values/semver.h"

typedef Resource__ResourceSliceSpec slice_spec_t;

enum {
    DEVICES_MAX = 128,
    ADVANCED_DEVICES_MAX = 64, // if a device has taints or consumes counters
    PROPERTIES_MAX = 32,
    ATTRIBUTE_MAX_BYTES = 64,
};

#define TEXT_ONE_OF_NODES \
    "exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required"

#define TEXT_UNSET_OR_TRUE "must be either unset or set to true"

static const slice_spec_t *spec_of(const ProtobufCMessage *obj) {
    return ((const Resource__ResourceSlice *)obj)->spec;
}

static void slice_defaults(arena_t *arena, ProtobufCMessage *obj) {
    object_meta(arena, obj);
    fill_message(arena, fill_message(arena, obj, "spec"), "pool");
}

// An allocation joins the selectors of its devices, which needs a single term of each.
static void check_slice_selector(field_errors_t *e, const path_t *path,
                                 const Core__NodeSelector *selector) {
    const path_t *at = PATH(path, "nodeSelector");
    check_node_selector(e, at, selector);
    if (selector->n_nodeselectorterms != 1)
        tell_invalid_raw(e, PATH(at, "nodeSelectorTerms"), "[]",
                         "must have exactly one node selector term");
}

// ---- devices ------------------------------------------------------------------------------------
static void check_attribute(field_errors_t *e, const path_t *path,
                            const Resource__DeviceAttribute *attribute) {
    const char *version = attribute->version;
    semver_t parsed;
    int values = !!attribute->string + !!version + attribute->has_bool_ + attribute->has_int_;
    if (attribute->string && strlen(attribute->string) > ATTRIBUTE_MAX_BYTES)
        tell_too_long(e, PATH(path, "string"), ATTRIBUTE_MAX_BYTES);
    if (version && semver_parse(version, &parsed))
        tell_invalid(e, PATH(path, "version"), version,
                     "must be a string compatible with semver.org spec 2.0.0");
    if (version && strlen(version) > ATTRIBUTE_MAX_BYTES)
        tell_too_long(e, PATH(path, "version"), ATTRIBUTE_MAX_BYTES);
    if (!values) tell_invalid(e, path, "", "exactly one value must be specified");
    if (values > 1) tell_invalid_raw(e, path, "{}", "exactly one value must be specified");
}

static void check_device_nodes(field_errors_t *e, const path_t *path, const slice_spec_t *spec,
                               const Resource__Device *device) {
    static const char one_of[] =
        "exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when "
        "`perDeviceNodeSelection` is set to true in the ResourceSlice spec";
    if (!spec->perdevicenodeselection) {
        if (device->nodename || device->nodeselector || device->has_allnodes)
            tell_invalid_raw(e, path, "null",
                             "`nodeName`, `nodeSelector` and `allNodes` can only be set if "
                             "`perDeviceNodeSelection` is set to true in the ResourceSlice spec");
        return;
    }
    if (!is_empty(device->nodename))
        check_rule(e, PATH(path, "nodeName"), device->nodename, rule_dns_subdomain);
    else if (device->nodename)
        tell_invalid(e, PATH(path, "nodeName"), "", "must not be empty");
    if (device->nodeselector) check_slice_selector(e, path, device->nodeselector);
    if (device->has_allnodes && !device->allnodes)
        tell_invalid_raw(e, PATH(path, "allNodes"), "false", TEXT_UNSET_OR_TRUE);
    int count = !is_empty(device->nodename) + !!device->nodeselector + !!device->allnodes;
    if (!count) tell_required(e, path, one_of);
    if (count > 1) tell_invalid_raw(e, path, "null", one_of);
}

static void check_device(field_errors_t *e, const path_t *path, const slice_spec_t *spec,
                         const Resource__Device *device) {
    size_t properties = device->n_attributes + device->n_capacity;
    check_rule(e, PATH(path, "name"), device->name, rule_dns_label);
    if (properties > PROPERTIES_MAX)
        tell_invalid_int(e, path, (int64_t)properties,
                         "the total number of attributes and capacities must not exceed 32");
    for (size_t i = 0; i < device->n_attributes; i++) {
        const char *name = or_empty(device->attributes[i]->key);
        const path_t *at = PATH_KEY(PATH(path, "attributes"), name);
        check_attribute_name(e, at, name);
        if (device->attributes[i]->value) check_attribute(e, at, device->attributes[i]->value);
    }
    for (size_t i = 0; i < device->n_capacity; i++) {
        const char *name = or_empty(device->capacity[i]->key);
        const path_t *at = PATH_KEY(PATH(path, "capacity"), name);
        check_attribute_name(e, at, name);
        check_request_policy(e, PATH(at, "requestPolicy"), device, device->capacity[i]->value);
    }
    check_device_taints(e, PATH(path, "taints"), device);
    check_consumed_counters(e, PATH(path, "consumesCounters"), device);
    check_device_nodes(e, path, spec, device);
    check_binding_conditions(e, path, device->bindingconditions, device->n_bindingconditions,
                             device->bindingfailureconditions, device->n_bindingfailureconditions);
}

static int devices_max(const slice_spec_t *spec) {
    for (size_t i = 0; i < spec->n_devices; i++)
        if (spec->devices[i]->n_taints || spec->devices[i]->n_consumescounters)
            return ADVANCED_DEVICES_MAX;
    return DEVICES_MAX;
}

// ---- the spec -----------------------------------------------------------------------------------
static void check_pool(field_errors_t *e, const path_t *path, const Resource__ResourcePool *pool) {
    check_pool_name(e, PATH(path, "name"), pool->name);
    if (pool->resourceslicecount <= 0)
        tell_invalid_int(e, PATH(path, "resourceSliceCount"), pool->resourceslicecount,
                         "must be greater than zero");
    if (pool->generation < 0)
        tell_invalid_int(e, PATH(path, "generation"), pool->generation,
                         "must be greater than or equal to zero");
}

static void check_slice_nodes(field_errors_t *e, const path_t *path, const slice_spec_t *spec) {
    text_t set = {.arena = e->arena};
    int count = 0;
    if (spec->nodename && *spec->nodename) {
        text_addf(&set, "%s`nodeName`", count++ ? ", " : "");
        check_rule(e, PATH(path, "nodeName"), spec->nodename, rule_dns_subdomain);
    } else if (spec->nodename) {
        tell_invalid(e, PATH(path, "nodeName"), "",
                     "must be either unset or set to a non-empty string");
    }
    if (spec->nodeselector) {
        text_addf(&set, "%s`nodeSelector`", count++ ? ", " : "");
        check_slice_selector(e, path, spec->nodeselector);
    }
    if (spec->has_allnodes && spec->allnodes)
        text_addf(&set, "%s`allNodes`", count++ ? ", " : "");
    else if (spec->has_allnodes)
        tell_invalid_raw(e, PATH(path, "allNodes"), "false", TEXT_UNSET_OR_TRUE);
    if (spec->perdevicenodeselection)
        text_addf(&set, "%s`perDeviceNodeSelection`", count++ ? ", " : "");
    else if (spec->has_perdevicenodeselection)
        tell_invalid_raw(e, PATH(path, "perDeviceNodeSelection"), "false", TEXT_UNSET_OR_TRUE);
    if (!count) tell_required(e, path, TEXT_ONE_OF_NODES);
    if (count > 1)
        tell_invalid(e, path, arena_printf(e->arena, "{%s}", text_str(&set)),
                     TEXT_ONE_OF_NODES ", but multiple fields are set");
}

static void slice_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                           field_errors_t *e) {
    const slice_spec_t *spec = spec_of(obj), *before = old ? spec_of(old) : NULL;
    const path_t *path = PATH(ROOT, "spec"), *pool = PATH(path, "pool"),
                 *devices = PATH(path, "devices");
    check_meta(e, obj, old, false, rule_dns_subdomain);
    if (!spec) return;
    check_driver_name(e, PATH(path, "driver"), spec->driver);
    if (spec->pool) check_pool(e, pool, spec->pool);
    if (before) {
        check_unchanged(e, PATH(pool, "name"), spec->pool ? spec->pool->name : NULL,
                        before->pool ? before->pool->name : NULL);
        check_unchanged(e, PATH(path, "driver"), spec->driver, before->driver);
        check_unchanged(e, PATH(path, "nodeName"), spec->nodename, before->nodename);
    }
    check_slice_nodes(e, path, spec);
    if (spec->n_sharedcounters && spec->n_devices)
        tell_invalid(e, path, "", "only one of `sharedCounters` or `devices` is allowed");
    check_counter_sets(e, PATH(path, "sharedCounters"), spec);
    if (!check_list_len(e, devices, spec->n_devices, devices_max(spec))) return;
    names_t names = NAMES(e->arena, spec->devices, spec->n_devices, Resource__Device, name);
    for (size_t i = 0; i < spec->n_devices; i++)
        check_device(e, PATH_AT(devices, i), spec, spec->devices[i]);
    tell_repeats(e, devices, &names);
}

static void slice_warn(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                       warnings_t *warnings) {
    const char *driver = spec_of(obj) ? or_empty(spec_of(obj)->driver) : "";
    if (!streq(driver, lower_text(warnings->arena, driver)))
        warnings_add(warnings,
                     "spec.driver: driver names should be lowercase; \"%s\" contains uppercase "
                     "characters",
                     driver);
}

// ---- texts --------------------------------------------------------------------------------------
CELL(slice_node, Resource__ResourceSlice) { return o->spec ? or_empty(o->spec->nodename) : ""; }
CELL(slice_driver, Resource__ResourceSlice) { return o->spec ? or_empty(o->spec->driver) : ""; }
CELL(slice_pool, Resource__ResourceSlice) {
    return o->spec && o->spec->pool ? or_empty(o->spec->pool->name) : "";
}

static const column_t slice_columns[] = {
    COLUMN_NAME,
    {"Node", "The node that has the devices; empty: several have them.", 0, slice_node},
    {"Driver", "The driver of the devices.", 0, slice_driver},
    {"Pool", "The pool that the devices belong to.", 0, slice_pool},
    COLUMN_AGE,
    COLUMNS_END,
};

// ---- the row ------------------------------------------------------------------------------------
const kind_t resourceslice_kind = {
    .group = "resource.k8s.io",
    .version = "v1",
    .name = "ResourceSlice",
    .plural = "resourceslices",
    .singular = "resourceslice",
    .verbs = ALL_VERBS,
    .strategy = PLAIN | STRATEGY_HAS_GENERATION | STRATEGY_RETURNS_DELETED,
    .type = &resource__resource_slice__descriptor,
    .list_type = &resource__resource_slice_list__descriptor,
    .storage_prefix = "resourceslices",
    .defaults = slice_defaults,
    .prepare_create = counted_prepare_create,
    .prepare_update = counted_prepare_update,
    .validate = slice_validate,
    .warn = slice_warn,
    .selectable_fields = "spec.nodeName spec.driver",
    .indexed_field = ".spec.nodeName",
    .columns = slice_columns,
};
