// namespace - Namespace.
#include "runtime/api/kinds/kind.h"
#include "runtime/api/message/repeated.h"

// ---- defaults -----------------------------------------------------------------------------------
#define FINALIZER_KUBERNETES "kubernetes"
#define LABEL_NAMESPACE_NAME "kubernetes.io/metadata.name"

static void namespace_defaults(arena_t *arena, ProtobufCMessage *obj) {
    Core__Namespace *namespace = (Core__Namespace *)obj;
    const char *name = object_meta(arena, obj)->name;
    if (!is_empty(name)) object_set_label(arena, obj, LABEL_NAMESPACE_NAME, name);
    FILL_MSG(arena, namespace->spec, Core__NamespaceSpec, core__namespace_spec__descriptor);
    FILL_MSG(arena, namespace->status, Core__NamespaceStatus, core__namespace_status__descriptor);
    FILL_STR(namespace->status->phase, "Active");
}

// ---- preparation and deletion -------------------------------------------------------------------
static void name_label(arena_t *arena, ProtobufCMessage *obj) {
    const char *name = object_meta(arena, obj)->name;
    if (!is_empty(name)) object_set_label(arena, obj, LABEL_NAMESPACE_NAME, name);
}

static bool namespace_has_finalizers(const ProtobufCMessage *obj) {
    const Core__Namespace *ns = (const Core__Namespace *)obj;
    return ns->spec && ns->spec->n_finalizers > 0;
}

static void namespace_begin_deletion(arena_t *arena, ProtobufCMessage *obj) {
    Core__Namespace *ns = (Core__Namespace *)obj;
    Core__NamespaceStatus *next =
        MSG_NEW(arena, Core__NamespaceStatus, core__namespace_status__descriptor);
    if (ns->status) {
        next->n_conditions = ns->status->n_conditions;
        next->conditions = ns->status->conditions;
    }
    next->phase = "Terminating";
    ns->status = next;
    ns->metadata->has_deletiongraceperiodseconds = false; // it has none
}

static void namespace_prepare_create(arena_t *arena, ProtobufCMessage *obj) {
    Core__Namespace *namespace = (Core__Namespace *)obj;
    plain_prepare_create(arena, obj);
    name_label(arena, obj);
    namespace->status = MSG_NEW(arena, Core__NamespaceStatus, core__namespace_status__descriptor);
    namespace->status->phase = "Active";
    FILL_MSG(arena, namespace->spec, Core__NamespaceSpec, core__namespace_spec__descriptor);
    Core__NamespaceSpec *spec = namespace->spec;
    if (REPEATED_HAS(spec, finalizers, FINALIZER_KUBERNETES)) return;
    REPEATED_ADD(arena, spec, finalizers, FINALIZER_KUBERNETES);
}

static void namespace_prepare_update(arena_t *arena, ProtobufCMessage *obj,
                                     const ProtobufCMessage *old) {
    keep_status(arena, obj, old);
    field_set_message(obj, "spec", field_message(old, "spec"));
    name_label(arena, obj);
}

// ---- validation ---------------------------------------------------------------------------------
static void namespace_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                               field_errors_t *e) {
    static const char *const standard[] = {"kubernetes", "orphan", "foregroundDeletion", NULL};
    const Core__NamespaceSpec *spec = ((const Core__Namespace *)obj)->spec;
    check_meta(e, obj, old, false, rule_dns_label);
    for (size_t i = 0; spec && i < spec->n_finalizers; i++) {
        const path_t *at = PATH_AT(PATH(PATH(ROOT, "spec"), "finalizers"), i);
        check_rule(e, at, spec->finalizers[i], rule_qualified_name);
        if (!strchr(spec->finalizers[i], '/') && !is_one_of(spec->finalizers[i], standard))
            tell_invalid(e, at, spec->finalizers[i],
                         "name is neither a standard finalizer name nor is it fully qualified");
    }
}

static void namespace_validate_status(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                      field_errors_t *e) {
    const Core__NamespaceStatus *status = ((const Core__Namespace *)obj)->status;
    const path_t *path = PATH(PATH(ROOT, "status"), "Phase");
    const char *phase = status ? or_empty(status->phase) : "";
    bool leaving = object_meta_read(obj)->deletiontimestamp != NULL;
    check_meta(e, obj, old, false, rule_dns_label);
    if (!leaving && !streq(phase, "Active"))
        tell_invalid(e, path, phase, "may only be 'Active' if `deletionTimestamp` is empty");
    if (leaving && !streq(phase, "Terminating"))
        tell_invalid(e, path, phase,
                     "may only be 'Terminating' if `deletionTimestamp` is not empty");
}

// ---- texts --------------------------------------------------------------------------------------
CELL(namespace_status, Core__Namespace) { return o->status ? o->status->phase : NULL; }
static const column_t namespace_columns[] = {
    COLUMN_NAME,
    {"Status", "The status of the namespace", 0, namespace_status},
    COLUMN_AGE,
    COLUMNS_END,
};

static void describe_namespace(page_t *page, const ProtobufCMessage *obj) {
    const Core__Namespace *namespace = (const Core__Namespace *)obj;
    page_meta(page, obj);
    page_add(page, 0, "Status:\t%s\n", namespace->status ? or_empty(namespace->status->phase) : "");
    page_add(page, 0, "\nNo resource quota.\n\nNo LimitRange resource.\n");
}

// ---- the row ------------------------------------------------------------------------------------
static const subresource_t namespace_subresources[] = {
    {.name = "finalize", .verbs = "update"},
    {.name = "status", .verbs = STATUS_VERBS},
    {0},
};

const kind_t namespace_kind = {
    .group = "",
    .version = "v1",
    .name = "Namespace",
    .plural = "namespaces",
    .singular = "namespace",
    .short_names = "ns",
    .verbs = "create delete get list patch update watch",
    .strategy = WITH_STATUS,
    .type = &core__namespace__descriptor,
    .list_type = &core__namespace_list__descriptor,
    .storage_prefix = "namespaces",
    .subresources = namespace_subresources,
    .undeletable = "default kube-system kube-public",
    .has_finalizers = namespace_has_finalizers,
    .begin_deletion = namespace_begin_deletion,
    .defaults = namespace_defaults,
    .prepare_create = namespace_prepare_create,
    .prepare_update = namespace_prepare_update,
    .prepare_status = keep_spec,
    .selectable_fields = "status.phase",
    .columns = namespace_columns,
    .validate = namespace_validate,
    .validate_status = namespace_validate_status,
    .describe = describe_namespace,
};
