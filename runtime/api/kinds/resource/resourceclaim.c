// resourceclaim - ResourceClaim: devices that pods want, and those that they got.
#include "runtime/api/kinds/resource/device.h"

typedef Resource__ResourceClaim device_claim_t;

// ---- defaults and preparation -------------------------------------------------------------------
static void claim_defaults(arena_t *arena, ProtobufCMessage *obj) {
    device_claim_t *claim = (device_claim_t *)obj;
    object_meta(arena, obj);
    FILL_MSG(arena, claim->spec, Resource__ResourceClaimSpec,
             resource__resource_claim_spec__descriptor);
    device_claim_defaults(arena, claim->spec);
    fill_message(arena, obj, "status");
    if (claim->status->allocation) fill_message(arena, claim->status->allocation, "devices");
}

// Of the metadata, only the owners of fields change with the status.
static void claim_prepare_status(arena_t *arena, ProtobufCMessage *obj,
                                 const ProtobufCMessage *old) {
    device_claim_t *claim = (device_claim_t *)obj;
    Meta__ObjectMeta *meta = object_meta(arena, obj);
    const Meta__ObjectMeta *before = object_meta_read(old);
    keep_spec(arena, obj, old);
    meta->labels = before->labels;
    meta->n_labels = before->n_labels;
    meta->annotations = before->annotations;
    meta->n_annotations = before->n_annotations;
    meta->finalizers = before->finalizers;
    meta->n_finalizers = before->n_finalizers;
    meta->ownerreferences = before->ownerreferences;
    meta->n_ownerreferences = before->n_ownerreferences;
    if (claim->status)
        drop_released_devices(arena, claim->status, ((const device_claim_t *)old)->status);
}

// ---- validation ---------------------------------------------------------------------------------
static void claim_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                           field_errors_t *e) {
    const path_t *path = PATH(ROOT, "spec");
    check_meta(e, obj, old, true, rule_dns_subdomain);
    if (!old)
        check_device_claim(e, path, ((const device_claim_t *)obj)->spec);
    else if (!same_field(obj, old, "spec"))
        tell_invalid_raw(e, path, "{}", TEXT_IMMUTABLE);
}

static void claim_validate_status(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                  field_errors_t *e) {
    check_meta(e, obj, old, true, rule_dns_subdomain);
    check_claim_status(e, (const device_claim_t *)obj, ((const device_claim_t *)old)->status);
}

// ---- texts --------------------------------------------------------------------------------------
CELL(claim_state, device_claim_t) {
    bool is_deleted = o->metadata && o->metadata->deletiontimestamp;
    bool is_allocated = o->status && o->status->allocation;
    if (!is_allocated) return is_deleted ? "deleted" : "pending";
    return arena_printf(a, "%sallocated%s", is_deleted ? "deleted," : "",
                        o->status->n_reservedfor ? ",reserved" : "");
}

static const column_t claim_columns[] = {
    COLUMN_NAME,
    {"State", "Whether devices are allocated and in use.", 0, claim_state},
    COLUMN_AGE,
    COLUMNS_END,
};

// ---- the row ------------------------------------------------------------------------------------
const kind_t resourceclaim_kind = {
    .group = "resource.k8s.io",
    .version = "v1",
    .name = "ResourceClaim",
    .plural = "resourceclaims",
    .singular = "resourceclaim",
    .verbs = ALL_VERBS,
    .namespaced = true,
    .strategy = WITH_STATUS | STRATEGY_RETURNS_DELETED,
    .type = &resource__resource_claim__descriptor,
    .list_type = &resource__resource_claim_list__descriptor,
    .storage_prefix = "resourceclaims",
    .subresources = with_status,
    .defaults = claim_defaults,
    .prepare_create = status_prepare_create,
    .prepare_update = keep_status,
    .prepare_status = claim_prepare_status,
    .validate = claim_validate,
    .validate_status = claim_validate_status,
    .columns = claim_columns,
};
