// persistentvolumeclaim - PersistentVolumeClaim.
#include "runtime/api/helpers/resources.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/api/kinds/podspec/volume.h"
#include "runtime/api/values/quantity.h"

typedef Core__PersistentVolumeClaim claim_object_t;

// ---- defaults -----------------------------------------------------------------------------------
static void claim_defaults(arena_t *arena, ProtobufCMessage *obj) {
    claim_object_t *claim = (claim_object_t *)obj;
    object_meta(arena, obj);
    FILL_MSG(arena, claim->spec, Core__PersistentVolumeClaimSpec,
             core__persistent_volume_claim_spec__descriptor);
    FILL_MSG(arena, claim->status, Core__PersistentVolumeClaimStatus,
             core__persistent_volume_claim_status__descriptor);
    claim_spec_defaults(claim->spec);
    FILL_STR(claim->status->phase, "Pending");
    Core__VolumeResourceRequirements *asked = claim->spec->resources;
    if (asked) {
        quantity_list_round(arena, asked->requests, asked->n_requests);
        quantity_list_round(arena, asked->limits, asked->n_limits);
    }
    quantity_list_round(arena, claim->status->capacity, claim->status->n_capacity);
}

// ---- preparation --------------------------------------------------------------------------------
static void claim_prepare_create(arena_t *arena, ProtobufCMessage *obj) {
    claim_object_t *claim = (claim_object_t *)obj;
    plain_prepare_create(arena, obj);
    claim->status = MSG_NEW(arena, Core__PersistentVolumeClaimStatus,
                            core__persistent_volume_claim_status__descriptor);
    claim->status->phase = "Pending";
    claim_spec_prepare(arena, claim->spec, NULL);
}

static void claim_prepare_update(arena_t *arena, ProtobufCMessage *obj,
                                 const ProtobufCMessage *old) {
    keep_status(arena, obj, old);
    claim_spec_prepare(arena, ((claim_object_t *)obj)->spec, ((const claim_object_t *)old)->spec);
}

// ---- validation ---------------------------------------------------------------------------------
static const char *storage_of(const void *entries, size_t len) {
    const char *text = quantity_entry_find(entries, len, "storage");
    return is_empty(text) ? "0" : text;
}

static quantity_t asked_storage(const Core__PersistentVolumeClaimSpec *spec) {
    quantity_t q = {0};
    const Core__VolumeResourceRequirements *asked = spec->resources;
    if (asked && quantity_parse(storage_of(asked->requests, asked->n_requests), &q))
        return (quantity_t){0};
    return q;
}

// The asked size alone, as it was.
static void keep_size(arena_t *arena, Core__PersistentVolumeClaimSpec *spec,
                      const Core__PersistentVolumeClaimSpec *before) {
    if (!spec->resources || !spec->resources->n_requests || !before->resources) return;
    spec->resources = msg_dup(arena, &spec->resources->base);
    for (size_t i = 0; i < spec->resources->n_requests; i++)
        for (size_t k = 0; k < before->resources->n_requests; k++)
            if (streq(or_empty(spec->resources->requests[i]->key), "storage") &&
                streq(or_empty(before->resources->requests[k]->key), "storage"))
                spec->resources->requests[i]->value = before->resources->requests[k]->value;
}

// A claim is bound to a volume once, gets a class once, and may grow once it is bound.
static bool is_same_claim(field_errors_t *e, const claim_object_t *claim, const claim_object_t *old,
                          bool may_get_class) {
    Core__PersistentVolumeClaimSpec spec = *claim->spec, before = *old->spec;
    if (is_empty(before.volumename)) before.volumename = spec.volumename;
    if (!before.storageclassname && may_get_class) before.storageclassname = spec.storageclassname;
    if (claim->status && streq(or_empty(claim->status->phase), "Bound")) {
        keep_size(e->arena, &spec, &before);
        spec.volumeattributesclassname = before.volumeattributesclassname;
        // Admission checks that its volume has become a replicated one.
        if (before.storageclassname && streq(or_empty(spec.storageclassname), REPLICATED_CLASS))
            before.storageclassname = spec.storageclassname;
    }
    return msg_equal(&spec.base, &before.base);
}

static void check_attributes_update(field_errors_t *e, const claim_object_t *claim,
                                    const claim_object_t *old) {
    const char *name = claim->spec->volumeattributesclassname;
    if (!old->status || !old->status->currentvolumeattributesclassname || !is_empty(name) ||
        is_empty(old->spec->volumeattributesclassname))
        return;
    tell_forbidden(e, PATH(PATH(ROOT, "spec"), "volumeAttributesClassName"),
                   arena_printf(e->arena,
                                "update to %s is forbidden when "
                                "status.currentVolumeAttributesClassName is not nil",
                                name ? "empty string" : "nil"));
}

static void check_claim_update(field_errors_t *e, const claim_object_t *claim,
                               const claim_object_t *old) {
    const char *class = or_empty(object_annotation(&claim->base, CLASS_ANNOTATION));
    const char *old_class = or_empty(object_annotation(&old->base, CLASS_ANNOTATION));
    // The annotation may become the field.
    bool moved = *old_class && !*class && !old->spec->storageclassname &&
                 streq(or_empty(claim->spec->storageclassname), old_class);
    if (!moved && !streq(class, old_class))
        tell_invalid(e, PATH(PATH(ROOT, "metadata"), "annotations"), class, TEXT_IMMUTABLE);
    if (!is_same_claim(e, claim, old, moved || !*old_class))
        tell_forbidden(e, PATH(ROOT, "spec"),
                       "spec is immutable after creation except resources.requests and "
                       "volumeAttributesClassName for bound claims");
    quantity_t size = asked_storage(claim->spec), capacity = {0};
    const Core__PersistentVolumeClaimStatus *status = old->status;
    if (status && quantity_parse(storage_of(status->capacity, status->n_capacity), &capacity))
        capacity = (quantity_t){0};
    if (quantity_cmp(size, asked_storage(old->spec)) < 0 && quantity_cmp(size, capacity) <= 0)
        tell_forbidden(e, PATH(PATH(PATH(PATH(ROOT, "spec"), "resources"), "requests"), "storage"),
                       "field can not be less than status.capacity");
    if (!streq(or_empty(claim->spec->volumemode), or_empty(old->spec->volumemode)))
        tell_invalid(e, PATH(ROOT, "volumeMode"), claim->spec->volumemode, TEXT_IMMUTABLE);
    check_attributes_update(e, claim, old);
}

static void claim_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                           field_errors_t *e) {
    const claim_object_t *claim = (const claim_object_t *)obj;
    const claim_object_t *before = (const claim_object_t *)old;
    check_meta(e, obj, old, true, rule_dns_subdomain);
    check_claim_spec(e, PATH(ROOT, "spec"), claim->spec);
    if (before && claim->spec && before->spec) check_claim_update(e, claim, before);
}

static void claim_validate_status(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                  field_errors_t *e) {
    static const char *const states[] = {"ControllerResizeInProgress", "ControllerResizeInfeasible",
                                         "NodeResizeInProgress",       "NodeResizeInfeasible",
                                         "NodeResizePending",          NULL};
    static const char *const resources[] = {"storage", NULL};
    const Core__PersistentVolumeClaimStatus *status = ((const claim_object_t *)obj)->status;
    const path_t *path = PATH(ROOT, "status");
    check_meta(e, obj, old, true, rule_dns_subdomain);
    for (size_t i = 0; status && i < status->n_capacity; i++) {
        const quantity_entry_t *entry = (const quantity_entry_t *)status->capacity[i];
        quantity_t q;
        if (!quantity_parse(resource_amount(entry), &q) && quantity_milli(q) < 0)
            tell_invalid_raw(strict(e), PATH_KEY(PATH(path, "capacity"), or_empty(entry->key)),
                             resource_amount(entry), "must be a valid resource quantity");
    }
    for (size_t i = 0; status && i < status->n_allocatedresourcestatuses; i++) {
        const char *key = or_empty(status->allocatedresourcestatuses[i]->key);
        const path_t *at = PATH(path, "allocatedResourceStatuses");
        if (!strchr(key, '/') && !is_one_of(key, resources))
            tell_not_supported(e, at, key, resources);
        if (!is_one_of(status->allocatedresourcestatuses[i]->value, states))
            tell_not_supported(e, at, status->allocatedresourcestatuses[i]->value, states);
    }
    for (size_t i = 0; status && i < status->n_allocatedresources; i++) {
        const char *key = or_empty(status->allocatedresources[i]->key);
        if (!strchr(key, '/') && !is_one_of(key, resources))
            tell_not_supported(e, PATH(path, "allocatedResources"), key, resources);
    }
}

// ---- warnings -----------------------------------------------------------------------------------
static void claim_warn(const ProtobufCMessage *obj, const ProtobufCMessage *old, warnings_t *w) {
    const Core__PersistentVolumeClaimSpec *spec = ((const claim_object_t *)obj)->spec;
    if (object_annotation(obj, CLASS_ANNOTATION))
        warnings_add(w,
                     "metadata.annotations[%s]: deprecated since v1.8; use \"storageClassName\" "
                     "attribute instead",
                     CLASS_ANNOTATION);
    warn_of_claim_size(w, "spec", spec);
}

// ---- columns ------------------------------------------------------------------------------------
static const char *class_text(const claim_object_t *claim) {
    const char *annotation = object_annotation(&claim->base, CLASS_ANNOTATION);
    if (annotation) return annotation;
    return claim->spec ? or_empty(claim->spec->storageclassname) : "";
}

static bool has_volume(const claim_object_t *claim) {
    return claim->status && claim->spec && !is_empty(claim->spec->volumename);
}

static const char *claim_capacity_text(const claim_object_t *claim) {
    if (!has_volume(claim)) return "";
    return storage_of(claim->status->capacity, claim->status->n_capacity);
}

static const char *claim_modes_text(arena_t *a, const claim_object_t *claim) {
    if (!has_volume(claim)) return "";
    return cell_access_modes(a, claim->status->accessmodes, claim->status->n_accessmodes);
}

static const char *or_unset(const char *text) { return text ? text : "<unset>"; }

CELL(claim_status, claim_object_t) {
    return cell_phase(&o->base, o->status ? o->status->phase : NULL);
}
CELL(claim_volume, claim_object_t) { return o->spec ? o->spec->volumename : NULL; }
CELL(claim_capacity, claim_object_t) { return claim_capacity_text(o); }
CELL(claim_modes, claim_object_t) { return claim_modes_text(a, o); }
CELL(claim_storage_class, claim_object_t) { return class_text(o); }
CELL(claim_attributes, claim_object_t) {
    return or_unset(o->spec ? o->spec->volumeattributesclassname : NULL);
}
CELL(claim_mode, claim_object_t) { return or_unset(o->spec ? o->spec->volumemode : NULL); }

static const column_t claim_columns[] = {
    COLUMN_NAME,
    {"Status", "Whether the claim has a volume.", 0, claim_status},
    {"Volume", "The volume that the claim is bound to.", 0, claim_volume},
    {"Capacity", "The size of the volume.", 0, claim_capacity},
    {"Access Modes", "How the volume can be mounted.", 0, claim_modes},
    {"StorageClass", "The class that the claim asks for.", 0, claim_storage_class},
    {"VolumeAttributesClass", "The class of the volume's attributes.", 0, claim_attributes},
    COLUMN_AGE,
    {"VolumeMode", "Whether containers get a file system or a block device.", 1, claim_mode},
    COLUMNS_END,
};

// ---- description --------------------------------------------------------------------------------
static bool pod_uses(const Core__Pod *pod, const char *claim) {
    for (size_t i = 0; pod->spec && i < pod->spec->n_volumes; i++) {
        const Core__VolumeSource *source = pod->spec->volumes[i]->volumesource;
        if (source && source->persistentvolumeclaim &&
            streq(or_empty(source->persistentvolumeclaim->claimname), claim))
            return true;
    }
    return false;
}

static void add_users(page_t *page, const char *claim) {
    size_t count = 0;
    page_add(page, 0, "Used By:\t");
    for (size_t i = 0; i < page->extra->pods_len; i++) {
        const Core__Pod *pod = page->extra->pods[i];
        if (!pod_uses(pod, claim)) continue;
        page_add(page, 0, "%s%s\n", count++ ? "\t" : "",
                 or_empty(object_meta_read(&pod->base)->name));
    }
    if (!count) page_add(page, 0, "<none>\n");
}

static void add_conditions(page_t *page, const Core__PersistentVolumeClaimStatus *status) {
    if (!status || !status->n_conditions) return;
    page_add(page, 0, "Conditions:\n");
    page_add(page, 1, "Type\tStatus\tLastProbeTime\tLastTransitionTime\tReason\tMessage\n");
    page_add(page, 1, "----\t------\t-----------------\t------------------\t------\t-------\n");
    for (size_t i = 0; i < status->n_conditions; i++) {
        const Core__PersistentVolumeClaimCondition *c = status->conditions[i];
        page_add(page, 1, "%s \t%s \t%s \t%s \t%s \t%s\n", or_empty(c->type), or_empty(c->status),
                 page_time(page, time_wall_ms(c->lastprobetime)),
                 page_time(page, time_wall_ms(c->lasttransitiontime)), or_empty(c->reason),
                 or_empty(c->message));
    }
}

static void describe_claim(page_t *page, const ProtobufCMessage *obj) {
    static const Core__PersistentVolumeClaimSpec empty = {
        .base.descriptor = &core__persistent_volume_claim_spec__descriptor};
    const claim_object_t *claim = (const claim_object_t *)obj;
    const Core__PersistentVolumeClaimSpec *spec = claim->spec ? claim->spec : &empty;
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    page_head(page, obj);
    page_add(page, 0, "StorageClass:\t%s\n", class_text(claim));
    page_phase(page, obj, claim->status ? claim->status->phase : NULL);
    page_add(page, 0, "Volume:\t%s\n", or_empty(spec->volumename));
    page_labels(page, "Labels", meta->labels, meta->n_labels);
    page_annotations(page, "Annotations", meta);
    page_finalizers(page, obj);
    page_add(page, 0, "Capacity:\t%s\n", claim_capacity_text(claim));
    page_add(page, 0, "Access Modes:\t%s\n", claim_modes_text(page->arena, claim));
    if (spec->volumemode) page_add(page, 0, "VolumeMode:\t%s\n", spec->volumemode);
    const Core__TypedLocalObjectReference *source = spec->datasource;
    if (source) {
        page_add(page, 0, "DataSource:\n");
        if (source->apigroup) page_add(page, 1, "APIGroup:\t%s\n", source->apigroup);
        page_add(page, 1, "Kind:\t%s\n", or_empty(source->kind));
        page_add(page, 1, "Name:\t%s\n", or_empty(source->name));
    }
    add_users(page, or_empty(meta->name));
    add_conditions(page, claim->status);
    page_events(page);
}

// ---- the row ------------------------------------------------------------------------------------
const kind_t persistentvolumeclaim_kind = {
    .group = "",
    .version = "v1",
    .name = "PersistentVolumeClaim",
    .plural = "persistentvolumeclaims",
    .singular = "persistentvolumeclaim",
    .short_names = "pvc",
    .verbs = ALL_VERBS,
    .namespaced = true,
    .strategy = WITH_STATUS | STRATEGY_RETURNS_DELETED,
    .type = &core__persistent_volume_claim__descriptor,
    .list_type = &core__persistent_volume_claim_list__descriptor,
    .storage_prefix = "persistentvolumeclaims",
    .subresources = with_status,
    .defaults = claim_defaults,
    .prepare_create = claim_prepare_create,
    .prepare_update = claim_prepare_update,
    .prepare_status = keep_spec,
    .validate = claim_validate,
    .validate_status = claim_validate_status,
    .warn = claim_warn,
    .columns = claim_columns,
    .describe = describe_claim,
};
