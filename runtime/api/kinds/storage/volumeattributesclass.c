// volumeattributesclass - VolumeAttributesClass: what can change in a volume after it was made.
#include "k8s/storage_v1.pb-c.h"
#include "k8s/storage_v1beta1.pb-c.h"
#include "runtime/api/kinds/podspec/volume.h"
#include "runtime/api/kinds/podspec/workload.h"

typedef Storage__VolumeAttributesClass attributes_object_t;

// ---- validation ---------------------------------------------------------------------------------
static void check_attributes_update(field_errors_t *e, const attributes_object_t *class,
                                    const attributes_object_t *old) {
    if (!streq(or_empty(class->drivername), or_empty(old->drivername)))
        tell_forbidden(e, PATH(ROOT, "driverName"), "updates to driverName are forbidden.");
    if (!same_entries(class->parameters, class->n_parameters, old->parameters, old->n_parameters))
        tell_forbidden(e, PATH(ROOT, "parameters"), "updates to parameters are forbidden.");
}

static void attributes_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                field_errors_t *e) {
    const attributes_object_t *class = (const attributes_object_t *)obj;
    check_meta(e, obj, old, false, rule_dns_subdomain);
    if (old) check_attributes_update(e, class, (const attributes_object_t *)old);
    check_provisioner(e, PATH(ROOT, "driverName"), class->drivername);
    check_class_parameters(e, class->parameters, class->n_parameters);
    if (!class->n_parameters)
        tell_required(e, PATH(ROOT, "parameters"), "must contain at least one key/value pair");
}

// ---- texts --------------------------------------------------------------------------------------
CELL(attributes_driver, attributes_object_t) { return or_empty(o->drivername); }

static const column_t attributes_columns[] = {
    COLUMN_NAME,
    {"DriverName", "The storage driver of the volumes.", 0, attributes_driver},
    COLUMN_AGE,
    COLUMNS_END,
};

static void describe_attributes(page_t *page, const ProtobufCMessage *obj) {
    const attributes_object_t *class = (const attributes_object_t *)obj;
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    page_head(page, obj);
    page_add(page, 0, "Annotations:\t%s\n",
             cell_entries(page->arena, meta->annotations, meta->n_annotations));
    page_add(page, 0, "DriverName:\t%s\n", or_empty(class->drivername));
    page_add(page, 0, "Parameters:\t%s\n",
             cell_entries(page->arena, class->parameters, class->n_parameters));
    page_events(page);
}

// ---- the rows -----------------------------------------------------------------------------------
REPACK_FN(attributes_to_stored, storage__volume_attributes_class__descriptor)
REPACK_FN(attributes_from_stored, storage_v1beta1__volume_attributes_class__descriptor)

#define ATTRIBUTES_IN_ANY_VERSION                                                           \
    .group = "storage.k8s.io", .name = "VolumeAttributesClass",                             \
    .plural = "volumeattributesclasses", .singular = "volumeattributesclass",               \
    .short_names = "vac", .verbs = ALL_VERBS, .strategy = PLAIN | STRATEGY_RETURNS_DELETED, \
    .storage_prefix = "volumeattributesclasses", .defaults = meta_defaults,                 \
    .columns = attributes_columns, .describe = describe_attributes

const kind_t volumeattributesclass_kind = {
    ATTRIBUTES_IN_ANY_VERSION,
    .version = "v1",
    .type = &storage__volume_attributes_class__descriptor,
    .list_type = &storage__volume_attributes_class_list__descriptor,
    .prepare_create = plain_prepare_create,
    .prepare_update = plain_prepare_update,
    .validate = attributes_validate,
};

const kind_t volumeattributesclass_v1beta1_kind = {
    ATTRIBUTES_IN_ANY_VERSION,
    .version = "v1beta1",
    .type = &storage_v1beta1__volume_attributes_class__descriptor,
    .list_type = &storage_v1beta1__volume_attributes_class_list__descriptor,
    .stored_as = &volumeattributesclass_kind,
    .to_stored = attributes_to_stored,
    .from_stored = attributes_from_stored,
    .deprecated = "storage.k8s.io/v1beta1 VolumeAttributesClass is deprecated in v1.34+, "
                  "unavailable in v1.37+; use storage.k8s.io/v1 VolumeAttributesClass",
};
