// replicaset - ReplicaSet in all its versions.
#include "k8s/apps_v1.pb-c.h"
#include "k8s/apps_v1beta2.pb-c.h"
#include "k8s/extensions_v1beta1.pb-c.h"
#include "runtime/api/kinds/kind.h"
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/api/kinds/podspec/workload.h"
#include "runtime/api/selector.h"

// ---- defaults -----------------------------------------------------------------------------------
static void replicaset_fill(arena_t *arena, ProtobufCMessage *obj, bool from_template) {
    object_meta(arena, obj);
    fill_message(arena, obj, "status");
    void *spec = fill_message(arena, obj, "spec");
    Core__PodTemplateSpec *template = fill_message(arena, spec, "template");
    if (from_template) workload_selector_from_template(arena, obj, spec, template);
    fill_int(spec, "replicas", 1);
    template_defaults(arena, template);
}

static void replicaset_defaults(arena_t *arena, ProtobufCMessage *obj) {
    replicaset_fill(arena, obj, false);
}

static void replicaset_extensions_defaults(arena_t *arena, ProtobufCMessage *obj) {
    replicaset_fill(arena, obj, true);
}

// ---- conversion of old versions -----------------------------------------------------------------
REPACK_FN(replicaset_extensions_to_stored, apps__replica_set__descriptor)
REPACK_FN(replicaset_extensions_from_stored, extensions_v1beta1__replica_set__descriptor)
REPACK_FN(replicaset_v1beta2_to_stored, apps__replica_set__descriptor)
REPACK_FN(replicaset_v1beta2_from_stored, apps_v1beta2__replica_set__descriptor)

// ---- validation ---------------------------------------------------------------------------------
static const Apps__ReplicaSetSpec *replicaset_spec(const ProtobufCMessage *obj) {
    static const Apps__ReplicaSetSpec empty = {.base.descriptor =
                                                   &apps__replica_set_spec__descriptor};
    const Apps__ReplicaSetSpec *spec = ((const Apps__ReplicaSet *)obj)->spec;
    return spec ? spec : &empty;
}

static void replicaset_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                field_errors_t *e) {
    const Apps__ReplicaSetSpec *spec = replicaset_spec(obj);
    const path_t *path = PATH(ROOT, "spec");
    check_meta(e, obj, old, true, rule_dns_subdomain);
    check_template_pod_level(e, obj, old);
    check_not_negative(e, PATH(path, "replicas"), spec->replicas);
    check_not_negative(e, PATH(path, "minReadySeconds"), spec->minreadyseconds);
    workload_check_selector(e, PATH(path, "selector"), spec->selector, "deployment");
    workload_check_pod_template(e, PATH(path, "template"), spec->selector, spec->template_);
    if (old)
        workload_check_same_selector(e, PATH(path, "selector"), spec->selector,
                                     replicaset_spec(old)->selector);
}

static void replicaset_validate_status(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                       field_errors_t *e) {
    const Apps__ReplicaSetStatus *s = ((const Apps__ReplicaSet *)obj)->status;
    const path_t *path = PATH(ROOT, "status");
    check_meta(e, obj, old, true, rule_dns_subdomain);
    if (!s) return;
    check_not_negative(e, PATH(path, "replicas"), s->replicas);
    check_not_negative(e, PATH(path, "fullyLabeledReplicas"), s->fullylabeledreplicas);
    check_not_negative(e, PATH(path, "readyReplicas"), s->readyreplicas);
    check_not_negative(e, PATH(path, "availableReplicas"), s->availablereplicas);
    check_not_negative(e, PATH(path, "observedGeneration"), s->observedgeneration);
    check_not_negative(e, PATH(path, "terminatingReplicas"), s->terminatingreplicas);
    workload_check_at_most(e, PATH(path, "fullyLabeledReplicas"), s->fullylabeledreplicas,
                           s->replicas, "status.replicas");
    workload_check_ready_counts(e, path, s->replicas, s->readyreplicas, s->availablereplicas);
}

// ---- columns ------------------------------------------------------------------------------------
CELL(replicaset_desired, ProtobufCMessage) {
    return cell_number(a, workload_int_at(o, "spec", "replicas"));
}
CELL(replicaset_current, ProtobufCMessage) {
    return cell_number(a, workload_int_at(o, "status", "replicas"));
}
CELL(replicaset_ready, ProtobufCMessage) {
    return cell_number(a, workload_int_at(o, "status", "readyReplicas"));
}
CELL(replicaset_selector, ProtobufCMessage) { return or_none(workload_selector_of(a, o)); }

static const column_t replicaset_columns[] = {
    COLUMN_NAME,
    {"Desired", "The number of wanted pods.", 0, replicaset_desired, COLUMN_INTEGER},
    {"Current", "The number of pods that exist.", 0, replicaset_current, COLUMN_INTEGER},
    {"Ready", "The number of pods that are ready.", 0, replicaset_ready, COLUMN_INTEGER},
    COLUMN_AGE,
    {"Containers", "Names of each container in the template.", 1, cell_containers},
    {"Images", "Images referenced by each container in the template.", 1, cell_images},
    {"Selector", "Label selector for pods.", 1, replicaset_selector},
    COLUMNS_END,
};

// ---- description --------------------------------------------------------------------------------
static void describe_replicaset(page_t *page, const ProtobufCMessage *obj) {
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    const void *spec = field_message(obj, "spec"), *status = field_message(obj, "status");
    const Meta__OwnerReference *owner = object_controller(obj);
    page_head(page, obj);
    page_add(page, 0, "Selector:\t%s\n",
             selector_text(page->arena, spec ? field_message(spec, "selector") : NULL));
    page_labels(page, "Labels", meta->labels, meta->n_labels);
    page_annotations(page, "Annotations", meta);
    if (owner)
        page_add(page, 0, "Controlled By:\t%s/%s\n", or_empty(owner->kind), or_empty(owner->name));
    page_add(page, 0, "Replicas:\t%d current / %d desired\n", workload_count(status, "replicas"),
             workload_count(spec, "replicas"));
    workload_pods(page, obj);
    page_template(page, spec ? field_message(spec, "template") : NULL);
    workload_conditions(page, obj);
    page_events(page);
}

// ---- the rows -----------------------------------------------------------------------------------
#define REPLICASET_IN_ANY_VERSION                                                                 \
    .name = "ReplicaSet", .plural = "replicasets", .singular = "replicaset", .short_names = "rs", \
    .categories = "all", .verbs = ALL_VERBS, .namespaced = true, .strategy = WORKLOAD,            \
    .storage_prefix = "replicasets", .selectable_fields = "status.replicas",                      \
    .columns = replicaset_columns, .subresources = with_scale, .scale = &workload_scale,          \
    .pod_selector = ".spec.selector", .pod_template = ".spec.template",                           \
    .describe = describe_replicaset

const kind_t replicaset_kind = {
    REPLICASET_IN_ANY_VERSION,
    .group = "apps",
    .version = "v1",
    .type = &apps__replica_set__descriptor,
    .list_type = &apps__replica_set_list__descriptor,
    .defaults = replicaset_defaults,
    .prepare_create = workload_prepare_create,
    .prepare_update = workload_prepare_update,
    .prepare_status = keep_spec,
    .validate = replicaset_validate,
    .warn = template_warn,
    .validate_status = replicaset_validate_status,
};

const kind_t replicaset_v1beta2_kind = {
    REPLICASET_IN_ANY_VERSION,
    .group = "apps",
    .version = "v1beta2",
    .type = &apps_v1beta2__replica_set__descriptor,
    .list_type = &apps_v1beta2__replica_set_list__descriptor,
    .stored_as = &replicaset_kind,
    .to_stored = replicaset_v1beta2_to_stored,
    .from_stored = replicaset_v1beta2_from_stored,
    .defaults = replicaset_defaults,
};

const kind_t replicaset_extensions_kind = {
    REPLICASET_IN_ANY_VERSION,
    .group = "extensions",
    .version = "v1beta1",
    .type = &extensions_v1beta1__replica_set__descriptor,
    .list_type = &extensions_v1beta1__replica_set_list__descriptor,
    .stored_as = &replicaset_kind,
    .to_stored = replicaset_extensions_to_stored,
    .from_stored = replicaset_extensions_from_stored,
    .defaults = replicaset_extensions_defaults,
};
