// customresourcedefinition - CustomResourceDefinition: a kind that is added while the cluster runs.
#include "runtime/api/kinds/extensions/definition.h"
#include "runtime/api/message/repeated.h"

typedef Apiextensions__CustomResourceDefinitionStatus definition_status_t;

// ---- defaults and preparation -------------------------------------------------------------------
static const char *storage_version(const definition_t *definition) {
    const definition_spec_t *spec = definition->spec;
    for (size_t i = 0; spec && i < spec->n_versions; i++)
        if (spec->versions[i]->storage) return or_empty(spec->versions[i]->name);
    return NULL;
}

// The version in which objects are stored now is one of those in which some may be.
static void add_stored_version(arena_t *arena, definition_t *definition) {
    const char *version = storage_version(definition);
    definition_status_t *status = fill_message(arena, definition, "status");
    if (version && !REPEATED_HAS(status, storedversions, version))
        REPEATED_ADD(arena, status, storedversions, version);
}

static void definition_defaults(arena_t *arena, ProtobufCMessage *obj) {
    definition_t *definition = (definition_t *)obj;
    object_meta(arena, obj);
    definition_spec_t *spec = fill_message(arena, obj, "spec");
    Apiextensions__CustomResourceDefinitionNames *names = fill_message(arena, spec, "names");
    if (!is_empty(names->kind)) {
        FILL_STR(names->singular, lower_text(arena, names->kind));
        FILL_STR(names->listkind, arena_printf(arena, "%sList", names->kind));
    }
    FILL_MSG(arena, spec->conversion, Apiextensions__CustomResourceConversion,
             apiextensions__custom_resource_conversion__descriptor);
    if (!spec->conversion->webhook) FILL_STR(spec->conversion->strategy, "None");
    Apiextensions__WebhookConversion *webhook = spec->conversion->webhook;
    Apiextensions__ServiceReference *service =
        webhook && webhook->clientconfig ? webhook->clientconfig->service : NULL;
    if (service) FILL_PTR(service, port, 443);
    if (!definition->status || !definition->status->n_storedversions)
        add_stored_version(arena, definition);
}

static void definition_prepare_create(arena_t *arena, ProtobufCMessage *obj) {
    workload_prepare_create(arena, obj);
    add_stored_version(arena, (definition_t *)obj);
}

static void definition_prepare_update(arena_t *arena, ProtobufCMessage *obj,
                                      const ProtobufCMessage *old) {
    workload_prepare_update(arena, obj, old);
    definition_t *definition = (definition_t *)obj;
    if (definition->status)
        definition->status = arena_dup(arena, definition->status, sizeof *definition->status);
    add_stored_version(arena, definition);
}

// ---- deletion -----------------------------------------------------------------------------------
// The objects of the kind go first: the API server takes the finalizer away when none is left.
static bool definition_must_stay(const ProtobufCMessage *obj) {
    return !object_meta_read(obj)->deletiontimestamp;
}

static void definition_begin_deletion(arena_t *arena, ProtobufCMessage *obj) {
    add_finalizer(arena, obj, DEFINITION_FINALIZER);
    Meta__ObjectMeta *meta = object_meta(arena, obj);
    meta->has_deletiongraceperiodseconds = false;
    if (meta->generation > 1) meta->generation--; // of other kinds a deletion raises it
    definition_set_condition(
        arena, (definition_t *)obj, "Terminating", "True", "InstanceDeletionPending",
        "CustomResourceDefinition marked for deletion; CustomResource deletion "
        "will begin soon",
        time_wall_ms(meta->deletiontimestamp));
}

// ---- the row ------------------------------------------------------------------------------------
const kind_t customresourcedefinition_kind = {
    .group = "apiextensions.k8s.io",
    .version = "v1",
    .name = "CustomResourceDefinition",
    .plural = "customresourcedefinitions",
    .singular = "customresourcedefinition",
    .short_names = "crd crds",
    .categories = "api-extensions",
    .verbs = ALL_VERBS,
    .strategy = STRATEGY_HAS_STATUS | STRATEGY_HAS_GENERATION,
    .type = &apiextensions__custom_resource_definition__descriptor,
    .list_type = &apiextensions__custom_resource_definition_list__descriptor,
    .storage_prefix = "apiextensions.k8s.io/customresourcedefinitions",
    .defaults = definition_defaults,
    .prepare_create = definition_prepare_create,
    .prepare_update = definition_prepare_update,
    .prepare_status = keep_spec,
    .validate = definition_validate,
    .validate_status = definition_validate_status,
    .warn = definition_warn,
    .columns = dated_columns,
    .subresources = with_status,
    .has_finalizers = definition_must_stay,
    .begin_deletion = definition_begin_deletion,
};
