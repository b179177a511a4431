// controllerrevision - ControllerRevision in all its versions: one state of a StatefulSet or a
// DaemonSet, kept to go back to.
#include "k8s/apps_v1.pb-c.h"
#include "k8s/apps_v1beta1.pb-c.h"
#include "k8s/apps_v1beta2.pb-c.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/kinds/kind.h"
#include "runtime/api/kinds/podspec/workload.h"
#include "runtime/api/strict.h"
#include "runtime/api/tree/node.h"

REPACK_FN(revision_to_stored, apps__controller_revision__descriptor)
REPACK_FN(revision_to_v1beta1, apps_v1beta1__controller_revision__descriptor)
REPACK_FN(revision_to_v1beta2, apps_v1beta2__controller_revision__descriptor)

// ---- validation ---------------------------------------------------------------------------------
static ProtobufCBinaryData data_of(const ProtobufCMessage *obj) {
    const Runtime__RawExtension *data = ((const Apps__ControllerRevision *)obj)->data;
    return data ? data->raw : (ProtobufCBinaryData){0};
}

static void check_data(field_errors_t *e, const path_t *path, ProtobufCBinaryData data) {
    node_t *node;
    why_t why = {0};
    if (!data.len)
        tell_required(e, path, "data is mandatory");
    else if (node_parse_json(e->arena, (const char *)data.data, data.len, CODEC_NODES_MAX, &node,
                             &why))
        tell_invalid(e, path, arena_strndup(e->arena, (const char *)data.data, data.len),
                     arena_printf(e->arena, "error parsing data: %s", why.text));
    else if (node->type == NODE_NULL)
        tell_required(e, path, "data is mandatory");
    else if (node->type != NODE_MAP)
        tell_required(e, path, "data must be a valid JSON object");
    else
        check_json_numbers(strict(e), path, node);
}

static void revision_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                              field_errors_t *e) {
    const path_t *path = PATH(ROOT, "data");
    ProtobufCBinaryData data = data_of(obj);
    check_meta(e, obj, old, true, rule_dns_subdomain);
    check_not_negative(e, PATH(ROOT, "revision"),
                       ((const Apps__ControllerRevision *)obj)->revision);
    if (!old) {
        check_data(e, path, data);
        return;
    }
    ProtobufCBinaryData was = data_of(old);
    if (data.len != was.len || (data.len && memcmp(data.data, was.data, data.len) != 0))
        tell_invalid(e, path, arena_strndup(e->arena, (const char *)data.data, data.len),
                     TEXT_IMMUTABLE);
}

// ---- columns ------------------------------------------------------------------------------------
CELL(revision_controller, ProtobufCMessage) {
    const Meta__OwnerReference *owner = object_controller(o);
    if (!owner) return "<none>";
    const char *version = or_empty(owner->apiversion), *slash = strchr(version, '/');
    return arena_printf(a, "%s%s%.*s/%s", lower_text(a, or_empty(owner->kind)), slash ? "." : "",
                        slash ? (int)(slash - version) : 0, version, or_empty(owner->name));
}
CELL(revision_number, ProtobufCMessage) { return cell_number(a, field_int(o, "revision")); }

static const column_t revision_columns[] = {
    COLUMN_NAME,
    {"Controller", "Controller of the object", 0, revision_controller},
    {"Revision", "Revision indicates the revision of the state", 0, revision_number, COLUMN_COUNT},
    COLUMN_AGE,
    COLUMNS_END,
};

// ---- the rows -----------------------------------------------------------------------------------
#define REVISION_IN_ANY_VERSION                                                                \
    .name = "ControllerRevision", .plural = "controllerrevisions",                             \
    .singular = "controllerrevision", .group = "apps", .verbs = ALL_VERBS, .namespaced = true, \
    .strategy = PLAIN, .storage_prefix = "controllerrevisions", .columns = revision_columns,   \
    .defaults = meta_defaults

const kind_t controllerrevision_kind = {
    REVISION_IN_ANY_VERSION,
    .version = "v1",
    .type = &apps__controller_revision__descriptor,
    .list_type = &apps__controller_revision_list__descriptor,
    .prepare_create = plain_prepare_create,
    .prepare_update = plain_prepare_update,
    .validate = revision_validate,
};

const kind_t controllerrevision_v1beta2_kind = {
    REVISION_IN_ANY_VERSION,
    .version = "v1beta2",
    .type = &apps_v1beta2__controller_revision__descriptor,
    .list_type = &apps_v1beta2__controller_revision_list__descriptor,
    .stored_as = &controllerrevision_kind,
    .to_stored = revision_to_stored,
    .from_stored = revision_to_v1beta2,
};

const kind_t controllerrevision_v1beta1_kind = {
    REVISION_IN_ANY_VERSION,
    .version = "v1beta1",
    .type = &apps_v1beta1__controller_revision__descriptor,
    .list_type = &apps_v1beta1__controller_revision_list__descriptor,
    .stored_as = &controllerrevision_kind,
    .to_stored = revision_to_stored,
    .from_stored = revision_to_v1beta1,
};
