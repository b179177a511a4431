// volumeattachment - VolumeAttachment.
#include "k8s/storage_v1.pb-c.h"
#include "runtime/api/kinds/podspec/volume.h"

typedef Storage__VolumeAttachment attachment_object_t;
enum { TEXT_MAX_BYTES = 256 << 10, MESSAGE_MAX_BYTES = 1 << 10 };

static void attachment_defaults(arena_t *arena, ProtobufCMessage *obj) {
    attachment_object_t *attachment = (attachment_object_t *)obj;
    object_meta(arena, obj);
    FILL_MSG(arena, attachment->spec, Storage__VolumeAttachmentSpec,
             storage__volume_attachment_spec__descriptor);
    FILL_MSG(arena, attachment->status, Storage__VolumeAttachmentStatus,
             storage__volume_attachment_status__descriptor);
    Storage__VolumeAttachmentSource *source = attachment->spec->source;
    Core__PersistentVolumeSpec *inside = source ? source->inlinevolumespec : NULL;
    if (inside) FILL_STR_PTR(inside->volumemode, "Filesystem");
}

// ---- validation ---------------------------------------------------------------------------------
#define ONE_SOURCE "must specify exactly one of inlineVolumeSpec and persistentVolumeName"

static void check_source(field_errors_t *e, const path_t *path,
                         const Storage__VolumeAttachmentSource *source) {
    bool named = source && source->persistentvolumename;
    if (!named && !(source && source->inlinevolumespec)) {
        tell_required(e, path, ONE_SOURCE);
    } else if (named && source->inlinevolumespec) {
        tell_forbidden(e, path, ONE_SOURCE);
    } else if (named) {
        const path_t *name = PATH(path, "persistentVolumeName");
        if (is_empty(source->persistentvolumename))
            tell_required(e, name, "must specify non empty persistentVolumeName");
        else
            check_rule(e, name, source->persistentvolumename, rule_dns_subdomain);
    } else {
        check_volume_spec(e, PATH(path, "inlineVolumeSpec"), source->inlinevolumespec, true);
    }
}

static void check_error(field_errors_t *e, const path_t *path, const Storage__VolumeError *error) {
    size_t len = error ? strlen(or_empty(error->message)) : 0;
    if (len > MESSAGE_MAX_BYTES) // Kubernetes' text names the larger limit
        tell_too_long(len > TEXT_MAX_BYTES ? e : strict(e), PATH(path, "message"), TEXT_MAX_BYTES);
    if (error && error->has_errorcode && error->errorcode < 0)
        tell_invalid_int(e, PATH(path, "errorCode"), error->errorcode,
                         "must be between 0 and 2147483647, inclusive");
}

static void check_status(field_errors_t *e, const Storage__VolumeAttachmentStatus *status) {
    const path_t *path = PATH(ROOT, "status");
    size_t bytes = 0;
    if (!status) return;
    for (size_t i = 0; i < status->n_attachmentmetadata; i++)
        bytes += strlen(or_empty(status->attachmentmetadata[i]->key)) +
                 strlen(or_empty(status->attachmentmetadata[i]->value));
    if (bytes > TEXT_MAX_BYTES) tell_too_long(e, PATH(path, "attachmentMetadata"), TEXT_MAX_BYTES);
    check_error(e, PATH(path, "attachError"), status->attacherror);
    check_error(e, PATH(path, "detachError"), status->detacherror);
}

static void attachment_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                field_errors_t *e) {
    const attachment_object_t *attachment = (const attachment_object_t *)obj;
    const Storage__VolumeAttachmentSpec *spec = attachment->spec;
    const path_t *path = PATH(ROOT, "spec");
    check_meta(e, obj, old, false, rule_dns_subdomain);
    if (spec) {
        check_driver_name(e, PATH(path, "attacher"), spec->attacher);
        check_source(e, PATH(path, "source"), spec->source);
        check_rule(e, PATH(path, "nodeName"), spec->nodename, rule_dns_subdomain);
    }
    check_status(e, attachment->status);
    if (old && !same_field(obj, old, "spec")) tell_invalid_raw(e, path, "{}", TEXT_IMMUTABLE);
}

// ---- texts --------------------------------------------------------------------------------------
CELL(attachment_attacher, attachment_object_t) { return o->spec ? o->spec->attacher : NULL; }
CELL(attachment_volume, attachment_object_t) {
    return o->spec && o->spec->source ? o->spec->source->persistentvolumename : NULL;
}
CELL(attachment_node, attachment_object_t) { return o->spec ? o->spec->nodename : NULL; }
CELL(attachment_attached, attachment_object_t) {
    return o->status && o->status->attached ? "true" : "false";
}

static const column_t attachment_columns[] = {
    COLUMN_NAME,
    {"Attacher", "The driver that attaches the volume.", 0, attachment_attacher},
    {"PV", "The volume.", 0, attachment_volume},
    {"Node", "The node that gets the volume.", 0, attachment_node},
    {"Attached", "Whether the node has the volume.", 0, attachment_attached, COLUMN_BOOLEAN},
    COLUMN_AGE,
    COLUMNS_END,
};

// ---- the row ------------------------------------------------------------------------------------
const kind_t volumeattachment_kind = {
    .group = "storage.k8s.io",
    .version = "v1",
    .name = "VolumeAttachment",
    .plural = "volumeattachments",
    .singular = "volumeattachment",
    .verbs = ALL_VERBS,
    .strategy = STRATEGY_HAS_STATUS | STRATEGY_RETURNS_DELETED,
    .type = &storage__volume_attachment__descriptor,
    .list_type = &storage__volume_attachment_list__descriptor,
    .storage_prefix = "volumeattachments",
    .subresources = with_status,
    .defaults = attachment_defaults,
    .prepare_create = status_prepare_create,
    .prepare_update = keep_status,
    .prepare_status = keep_spec,
    .validate = attachment_validate,
    .validate_status = attachment_validate,
    .columns = attachment_columns,
};
