// runtimeclass - RuntimeClass: which container runtime runs a pod, and what that costs.
#include "k8s/node_v1.pb-c.h"
#include "runtime/api/kinds/podspec/podspec.h"

// ---- defaults -----------------------------------------------------------------------------------
static void runtimeclass_defaults(arena_t *arena, ProtobufCMessage *obj) {
    Node__Overhead *overhead = ((Node__RuntimeClass *)obj)->overhead;
    object_meta(arena, obj);
    if (overhead) quantity_list_round(arena, overhead->podfixed, overhead->n_podfixed);
}

// ---- validation ---------------------------------------------------------------------------------
static const char *toleration_key(arena_t *arena, const Core__Toleration *t) {
    return arena_printf(arena, "%s\n%s\n%s\n%s", or_empty(t->key), or_empty(t->operator_),
                        or_empty(t->value), or_empty(t->effect));
}

static void check_unique_tolerations(field_errors_t *e, const path_t *path,
                                     Core__Toleration *const *at, size_t len) {
    const char **keys = ARENA_ARRAY(e->arena, const char *, len + 1);
    for (size_t i = 0; i < len; i++) keys[i] = toleration_key(e->arena, at[i]);
    names_t names = names_of(e->arena, keys, len, NAMES_ARE_ITEMS);
    for (size_t i = 0; i < len; i++)
        if (names_repeat(&names, i)) tell_duplicate(e, PATH_AT(path, i), or_empty(at[i]->key));
}

static void check_node_scheduling(field_errors_t *e, const path_t *path,
                                  const Node__Scheduling *scheduling) {
    const path_t *tolerations = PATH(path, "tolerations");
    check_labels(e, PATH(path, "nodeSelector"), scheduling->nodeselector,
                 scheduling->n_nodeselector);
    // The repeated name stands in Kubernetes' own paths.
    check_tolerations(e, PATH(tolerations, "tolerations"), scheduling->tolerations,
                      scheduling->n_tolerations);
    check_unique_tolerations(e, tolerations, scheduling->tolerations, scheduling->n_tolerations);
}

// Checked as the limits of a container, and named so in the texts.
static void check_overhead(field_errors_t *e, const path_t *path, const Node__Overhead *overhead) {
    Core__ResourceRequirements limits = {
        .n_limits = overhead->n_podfixed,
        .limits = (Core__ResourceRequirements__LimitsEntry **)overhead->podfixed,
    };
    check_requirements(e, path, &limits);
}

static void runtimeclass_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                  field_errors_t *e) {
    const Node__RuntimeClass *class = (const Node__RuntimeClass *)obj;
    const Node__RuntimeClass *was = (const Node__RuntimeClass *)old;
    check_meta(e, obj, old, false, rule_dns_subdomain);
    check_rule(e, PATH(ROOT, "handler"), class->handler, rule_dns_label);
    if (class->overhead) check_overhead(e, PATH(ROOT, "overhead"), class->overhead);
    if (class->scheduling) check_node_scheduling(e, PATH(ROOT, "scheduling"), class->scheduling);
    if (was && !streq(or_empty(class->handler), or_empty(was->handler)))
        tell_invalid(e, PATH(ROOT, "handler"), class->handler, TEXT_IMMUTABLE);
}

// ---- texts --------------------------------------------------------------------------------------
CELL(runtimeclass_handler, Node__RuntimeClass) { return or_empty(o->handler); }
static const column_t runtimeclass_columns[] = {
    COLUMN_NAME,
    {"Handler", "The name of the runtime in the node's configuration.", 0, runtimeclass_handler},
    COLUMN_AGE,
    COLUMNS_END,
};

// ---- the row ------------------------------------------------------------------------------------
const kind_t runtimeclass_kind = {
    .group = "node.k8s.io",
    .version = "v1",
    .name = "RuntimeClass",
    .plural = "runtimeclasses",
    .singular = "runtimeclass",
    .verbs = ALL_VERBS,
    .strategy = STRATEGY_CREATE_ON_UPDATE,
    .type = &node__runtime_class__descriptor,
    .list_type = &node__runtime_class_list__descriptor,
    .storage_prefix = "runtimeclasses",
    .defaults = runtimeclass_defaults,
    .prepare_create = plain_prepare_create,
    .prepare_update = plain_prepare_update,
    .columns = runtimeclass_columns,
    .validate = runtimeclass_validate,
};
