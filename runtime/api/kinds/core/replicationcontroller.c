// replicationcontroller - ReplicationController: a ReplicaSet of earlier days, whose selector is a
// map of labels.
#include "runtime/api/kinds/kind.h"
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/api/kinds/podspec/workload.h"

typedef Core__ReplicationController controller_t;
typedef Core__ReplicationControllerSpec replication_spec_t;

// ---- defaults -----------------------------------------------------------------------------------
// Every map<string, string> has entries of one shape, so the template's serve as the selector's.
static Core__ReplicationControllerSpec__SelectorEntry **
selector_of_labels(arena_t *arena, const Meta__ObjectMeta *from) {
    Core__ReplicationControllerSpec__SelectorEntry **entries =
        ARENA_ARRAY(arena, Core__ReplicationControllerSpec__SelectorEntry *, from->n_labels);
    for (size_t i = 0; i < from->n_labels; i++) {
        entries[i] = MSG_NEW(arena, Core__ReplicationControllerSpec__SelectorEntry,
                             core__replication_controller_spec__selector_entry__descriptor);
        entries[i]->key = from->labels[i]->key;
        entries[i]->value = from->labels[i]->value;
    }
    return entries;
}

static void replicationcontroller_defaults(arena_t *arena, ProtobufCMessage *obj) {
    Meta__ObjectMeta *meta = object_meta(arena, obj);
    fill_message(arena, obj, "status");
    replication_spec_t *spec = fill_message(arena, obj, "spec");
    FILL_PTR(spec, replicas, 1);
    if (!spec->template_) return;
    template_defaults(arena, spec->template_);
    const Meta__ObjectMeta *from = spec->template_->metadata;
    if (!from->n_labels) return;
    if (!spec->n_selector) {
        spec->selector = selector_of_labels(arena, from);
        spec->n_selector = from->n_labels;
    }
    if (!meta->n_labels) {
        meta->labels = arena_dup(arena, from->labels, from->n_labels * sizeof *from->labels);
        meta->n_labels = from->n_labels;
    }
}

// ---- validation ---------------------------------------------------------------------------------
static bool selects(const replication_spec_t *spec, const Core__PodTemplateSpec *template) {
    const Meta__ObjectMeta *meta = object_meta_read(&template->base);
    for (size_t i = 0; i < spec->n_selector; i++) {
        const char *value =
            str_entry_find(meta->labels, meta->n_labels, or_empty(spec->selector[i]->key));
        if (!value || !streq(value, or_empty(spec->selector[i]->value))) return false;
    }
    return true;
}

static void check_rc_template(field_errors_t *e, const path_t *path,
                              const replication_spec_t *spec) {
    const Core__PodTemplateSpec *template = spec->template_;
    if (!template) {
        tell_required(e, path, NULL);
        return;
    }
    const Meta__ObjectMeta *meta = object_meta_read(&template->base);
    if (!selects(spec, template))
        tell_invalid_raw(e, PATH(PATH(path, "metadata"), "labels"),
                         go_map(e->arena, meta->labels, meta->n_labels),
                         "`selector` does not match template `labels`");
    check_template(e, path, template);
    workload_check_restart(e, path, template, "ReplicationController");
}

static void replicationcontroller_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                           field_errors_t *e) {
    static const replication_spec_t empty = {.base.descriptor =
                                                 &core__replication_controller_spec__descriptor};
    const path_t *path = PATH(ROOT, "spec");
    const replication_spec_t *spec = ((const controller_t *)obj)->spec;
    if (!spec) spec = &empty;
    check_meta(e, obj, old, true, rule_dns_subdomain);
    check_template_pod_level(e, obj, old);
    check_not_negative(e, PATH(path, "minReadySeconds"), spec->minreadyseconds);
    if (!spec->n_selector) tell_required(e, PATH(path, "selector"), NULL);
    if (!spec->has_replicas)
        tell_required(e, PATH(path, "replicas"), NULL);
    else
        check_not_negative(e, PATH(path, "replicas"), spec->replicas);
    check_rc_template(e, PATH(path, "template"), spec);
}

static void replicationcontroller_validate_status(const ProtobufCMessage *obj,
                                                  const ProtobufCMessage *old, field_errors_t *e) {
    const Core__ReplicationControllerStatus *s = ((const controller_t *)obj)->status;
    const path_t *path = PATH(ROOT, "status");
    check_meta(e, obj, old, true, rule_dns_subdomain);
    if (!s) return;
    check_not_negative(e, PATH(path, "replicas"), s->replicas);
    check_not_negative(e, PATH(path, "fullyLabeledReplicas"), s->fullylabeledreplicas);
    check_not_negative(e, PATH(path, "readyReplicas"), s->readyreplicas);
    check_not_negative(e, PATH(path, "availableReplicas"), s->availablereplicas);
    check_not_negative(e, PATH(path, "observedGeneration"), s->observedgeneration);
    workload_check_at_most(e, PATH(path, "fullyLabeledReplicas"), s->fullylabeledreplicas,
                           s->replicas, "status.replicas");
    workload_check_ready_counts(e, path, s->replicas, s->readyreplicas, s->availablereplicas);
}

// ---- columns ------------------------------------------------------------------------------------
CELL(rc_desired, controller_t) { return cell_number(a, o->spec ? o->spec->replicas : 0); }
CELL(rc_current, controller_t) { return cell_number(a, o->status ? o->status->replicas : 0); }
CELL(rc_ready, controller_t) { return cell_number(a, o->status ? o->status->readyreplicas : 0); }
CELL(rc_selector, controller_t) {
    return o->spec ? cell_entries(a, o->spec->selector, o->spec->n_selector) : "<none>";
}

static const column_t replicationcontroller_columns[] = {
    COLUMN_NAME,
    {"Desired", "The number of wanted pods.", 0, rc_desired, COLUMN_INTEGER},
    {"Current", "The number of pods that exist.", 0, rc_current, COLUMN_INTEGER},
    {"Ready", "The number of pods that are ready.", 0, rc_ready, COLUMN_INTEGER},
    COLUMN_AGE,
    {"Containers", "Names of each container in the template.", 1, cell_containers},
    {"Images", "Images referenced by each container in the template.", 1, cell_images},
    {"Selector", "Labels of its pods.", 1, rc_selector},
    COLUMNS_END,
};

// ---- description --------------------------------------------------------------------------------
static void describe_replicationcontroller(page_t *page, const ProtobufCMessage *obj) {
    const controller_t *rc = (const controller_t *)obj;
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    page_head(page, obj);
    page_add(page, 0, "Selector:\t%s\n", rc_selector(page->arena, obj, 0));
    page_labels(page, "Labels", meta->labels, meta->n_labels);
    page_annotations(page, "Annotations", meta);
    page_add(page, 0, "Replicas:\t%s current / %s desired\n", rc_current(page->arena, obj, 0),
             rc_desired(page->arena, obj, 0));
    workload_pods(page, obj);
    page_template(page, rc->spec ? rc->spec->template_ : NULL);
    workload_conditions(page, obj);
    page_events(page);
}

// ---- the row ------------------------------------------------------------------------------------
const kind_t replicationcontroller_kind = {
    .group = "",
    .version = "v1",
    .name = "ReplicationController",
    .plural = "replicationcontrollers",
    .singular = "replicationcontroller",
    .short_names = "rc",
    .categories = "all",
    .verbs = ALL_VERBS,
    .namespaced = true,
    .strategy = WORKLOAD | STRATEGY_ORPHANS,
    .type = &core__replication_controller__descriptor,
    .list_type = &core__replication_controller_list__descriptor,
    .storage_prefix = "replicationcontrollers",
    .selectable_fields = "status.replicas",
    .defaults = replicationcontroller_defaults,
    .prepare_create = workload_prepare_create,
    .prepare_update = workload_prepare_update,
    .prepare_status = keep_spec,
    .validate = replicationcontroller_validate,
    .warn = template_warn,
    .validate_status = replicationcontroller_validate_status,
    .columns = replicationcontroller_columns,
    .subresources = with_scale,
    .scale = &workload_scale,
    .pod_selector = ".spec.selector",
    .pod_template = ".spec.template",
    .describe = describe_replicationcontroller,
};
