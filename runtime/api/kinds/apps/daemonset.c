// daemonset - DaemonSet in all its versions.
//
// Every template has a number, which apps/v1 keeps as an annotation and extensions/v1beta1 as a
// field of the spec.
#include "k8s/apps_v1.pb-c.h"
#include "k8s/apps_v1beta2.pb-c.h"
#include "k8s/extensions_v1beta1.pb-c.h"
#include "runtime/api/kinds/kind.h"
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/api/kinds/podspec/workload.h"

#define GENERATION_ANNOTATION "deprecated.daemonset.template.generation"

// ---- defaults -----------------------------------------------------------------------------------
static void daemonset_fill(arena_t *arena, ProtobufCMessage *obj, bool extensions) {
    object_meta(arena, obj);
    fill_message(arena, obj, "status");
    void *spec = fill_message(arena, obj, "spec");
    Core__PodTemplateSpec *template = fill_message(arena, spec, "template");
    if (extensions) workload_selector_from_template(arena, obj, spec, template);
    void *strategy = fill_message(arena, spec, "updateStrategy");
    fill_str(strategy, "type", extensions ? "OnDelete" : "RollingUpdate");
    if (streq(field_str(strategy, "type"), "RollingUpdate")) {
        void *rolling = fill_message(arena, strategy, "rollingUpdate");
        if (!field_is_set(rolling, "maxUnavailable"))
            field_set_message(rolling, "maxUnavailable", intstr_int(arena, 1));
        if (!field_is_set(rolling, "maxSurge"))
            field_set_message(rolling, "maxSurge", intstr_int(arena, 0));
    }
    fill_int(spec, "revisionHistoryLimit", 10);
    template_defaults(arena, template);
}

static void daemonset_defaults(arena_t *arena, ProtobufCMessage *obj) {
    daemonset_fill(arena, obj, false);
    // In Kubernetes a field of all versions, so a manifest always has a value.
    if (!object_annotation(obj, GENERATION_ANNOTATION))
        object_set_annotation(arena, obj, GENERATION_ANNOTATION, "0");
}
static void daemonset_extensions_defaults(arena_t *arena, ProtobufCMessage *obj) {
    daemonset_fill(arena, obj, true);
}

// ---- the template's number ----------------------------------------------------------------------
static int64_t template_generation(const ProtobufCMessage *obj) {
    return strtoll(or_empty(object_annotation(obj, GENERATION_ANNOTATION)), NULL, 10);
}

static void set_template_generation(arena_t *arena, ProtobufCMessage *obj, int64_t number) {
    object_set_annotation(arena, obj, GENERATION_ANNOTATION,
                          arena_printf(arena, "%lld", (long long)number));
}

static void daemonset_prepare_create(arena_t *arena, ProtobufCMessage *obj) {
    workload_prepare_create(arena, obj);
    int64_t number = template_generation(obj);
    set_template_generation(arena, obj, number < 1 ? 1 : number);
}

static const Apps__DaemonSetSpec *daemonset_spec(const ProtobufCMessage *obj) {
    static const Apps__DaemonSetSpec empty = {.base.descriptor =
                                                  &apps__daemon_set_spec__descriptor};
    const Apps__DaemonSetSpec *spec = ((const Apps__DaemonSet *)obj)->spec;
    return spec ? spec : &empty;
}

static void daemonset_prepare_update(arena_t *arena, ProtobufCMessage *obj,
                                     const ProtobufCMessage *old) {
    workload_prepare_update(arena, obj, old);
    bool is_new = !same_field(&daemonset_spec(obj)->base, &daemonset_spec(old)->base, "template");
    set_template_generation(arena, obj, template_generation(old) + is_new);
}

static void daemonset_prepare_status(arena_t *arena, ProtobufCMessage *obj,
                                     const ProtobufCMessage *old) {
    keep_spec(arena, obj, old);
    set_template_generation(arena, obj, template_generation(old));
}

// ---- conversion of old versions -----------------------------------------------------------------
REPACK_FN(daemonset_v1beta2_to_stored, apps__daemon_set__descriptor)
REPACK_FN(daemonset_v1beta2_from_stored, apps_v1beta2__daemon_set__descriptor)

static ProtobufCMessage *daemonset_extensions_to_stored(arena_t *arena,
                                                        const ProtobufCMessage *obj) {
    ExtensionsV1beta1__DaemonSet old = *(const ExtensionsV1beta1__DaemonSet *)obj;
    ExtensionsV1beta1__DaemonSetSpec spec;
    int64_t number = old.spec ? old.spec->templategeneration : 0;
    if (old.spec) {
        spec = *old.spec;
        spec.has_templategeneration = false;
        spec.templategeneration = 0;
        old.spec = &spec;
    }
    ProtobufCMessage *now = workload_repack(arena, &old.base, &apps__daemon_set__descriptor);
    if (now && number) set_template_generation(arena, now, number);
    return now;
}

static ProtobufCMessage *daemonset_extensions_from_stored(arena_t *arena,
                                                          const ProtobufCMessage *obj) {
    ExtensionsV1beta1__DaemonSet *old =
        workload_repack(arena, obj, &extensions_v1beta1__daemon_set__descriptor);
    int64_t number = template_generation(obj);
    if (!old || !old->spec || !number) return &old->base;
    SET_NUM(old->spec, templategeneration, number);
    object_set_annotation(arena, &old->base, GENERATION_ANNOTATION, NULL);
    return &old->base;
}

// ---- validation ---------------------------------------------------------------------------------
static void check_rolling(field_errors_t *e, const path_t *path,
                          const Apps__RollingUpdateDaemonSet *rolling) {
    const path_t *unavailable = PATH(path, "maxUnavailable"), *surge = PATH(path, "maxSurge");
    const Intstr__IntOrString *max_unavailable = rolling->maxunavailable,
                              *max_surge = rolling->maxsurge;
    workload_check_amount(e, unavailable, max_unavailable);
    workload_check_amount(e, surge, max_surge);
    workload_check_percent(e, unavailable, max_unavailable);
    workload_check_percent(e, surge, max_surge);
    bool both = workload_amount(max_unavailable) && workload_amount(max_surge);
    const char *text = intstr_text(e->arena, max_surge);
    if (both)
        tell_invalid_raw(e, surge, intstr_is_str(max_surge) ? field_quoted(e, text) : text,
                         "may not be set when maxUnavailable is non-zero");
    if (!workload_amount(max_unavailable) && !workload_amount(max_surge))
        tell_required(e, unavailable, "cannot be 0 when maxSurge is 0");
}

static void check_strategy(field_errors_t *e, const path_t *path,
                           const Apps__DaemonSetUpdateStrategy *strategy) {
    static const char *const types[] = {"RollingUpdate", "OnDelete", NULL};
    const char *type = strategy ? or_empty(strategy->type) : "";
    if (!strategy || !is_one_of(type, types))
        tell_not_supported(e, path, type, types);
    else if (streq(type, "RollingUpdate") && !strategy->rollingupdate)
        tell_required(e, PATH(path, "rollingUpdate"), NULL);
    else if (streq(type, "RollingUpdate"))
        check_rolling(e, PATH(path, "rollingUpdate"), strategy->rollingupdate);
}

static void daemonset_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                               field_errors_t *e) {
    const Apps__DaemonSetSpec *spec = daemonset_spec(obj);
    const Meta__LabelSelector *selector = spec->selector;
    const path_t *path = PATH(ROOT, "spec"), *at = PATH(path, "selector");
    check_meta(e, obj, old, true, rule_dns_subdomain);
    check_template_pod_level(e, obj, old);
    check_label_selector(e, at, selector);
    workload_check_template_labels(e, PATH(path, "template"), selector, spec->template_);
    if (selector && !selector->n_matchlabels && !selector->n_matchexpressions)
        tell_invalid_raw(e, at, go_selector(e->arena, selector),
                         "empty selector is invalid for daemonset");
    if (spec->template_) check_template(e, PATH(path, "template"), spec->template_);
    workload_check_restart(e, PATH(path, "template"), spec->template_, "DaemonSet");
    check_not_negative(e, PATH(path, "minReadySeconds"), spec->minreadyseconds);
    check_strategy(e, PATH(path, "updateStrategy"), spec->updatestrategy);
    check_not_negative(e, PATH(path, "revisionHistoryLimit"), spec->revisionhistorylimit);
    if (old) workload_check_same_selector(e, at, selector, daemonset_spec(old)->selector);
}

static void daemonset_validate_status(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                      field_errors_t *e) {
    static const char *const numbers[] = {
        "currentNumberScheduled", "numberMisscheduled",
        "desiredNumberScheduled", "numberReady",
        "observedGeneration",     "updatedNumberScheduled",
        "numberAvailable",        "numberUnavailable",
        "collisionCount",
    };
    const Apps__DaemonSetStatus *s = ((const Apps__DaemonSet *)obj)->status;
    const Apps__DaemonSetStatus *was = ((const Apps__DaemonSet *)old)->status;
    const path_t *path = PATH(ROOT, "status");
    check_meta(e, obj, old, true, rule_dns_subdomain);
    for (size_t i = 0; s && i < LENGTH_OF(numbers); i++)
        check_not_negative(e, PATH(path, numbers[i]), field_int(s, numbers[i]));
    workload_check_collisions(e, path, s ? s->collisioncount : 0, was ? was->collisioncount : 0);
}

// ---- columns ------------------------------------------------------------------------------------
#define STATUS_CELL(name, field) \
    CELL(name, ProtobufCMessage) { return cell_number(a, workload_int_at(o, "status", field)); }
STATUS_CELL(daemonset_desired, "desiredNumberScheduled")
STATUS_CELL(daemonset_current, "currentNumberScheduled")
STATUS_CELL(daemonset_ready, "numberReady")
STATUS_CELL(daemonset_updated, "updatedNumberScheduled")
STATUS_CELL(daemonset_available, "numberAvailable")

static const Core__PodSpec *pod_spec_of(const ProtobufCMessage *obj) {
    const void *spec = field_message(obj, "spec");
    const Core__PodTemplateSpec *template = spec ? field_message(spec, "template") : NULL;
    return template ? template->spec : NULL;
}
CELL(daemonset_node_selector, ProtobufCMessage) {
    const Core__PodSpec *pod = pod_spec_of(o);
    return pod ? cell_entries(a, pod->nodeselector, pod->n_nodeselector) : "<none>";
}
CELL(daemonset_selector, ProtobufCMessage) { return or_none(workload_selector_of(a, o)); }

static const column_t daemonset_columns[] = {
    COLUMN_NAME,
    {"Desired", "The number of nodes that should run the pod.", 0, daemonset_desired,
     COLUMN_INTEGER},
    {"Current", "The number of nodes that should run the pod and have it.", 0, daemonset_current,
     COLUMN_INTEGER},
    {"Ready", "The number of nodes whose pod is ready.", 0, daemonset_ready, COLUMN_INTEGER},
    {"Up-to-date", "The number of nodes that have a pod of the wanted template.", 0,
     daemonset_updated, COLUMN_INTEGER},
    {"Available", "The number of nodes whose pod has been ready long enough.", 0,
     daemonset_available, COLUMN_INTEGER},
    {"Node Selector", "Labels of the nodes that run the pod.", 0, daemonset_node_selector},
    COLUMN_AGE,
    {"Containers", "Names of each container in the template.", 1, cell_containers},
    {"Images", "Images referenced by each container in the template.", 1, cell_images},
    {"Selector", "Label selector for pods.", 1, daemonset_selector},
    COLUMNS_END,
};

// ---- description --------------------------------------------------------------------------------
static void describe_daemonset(page_t *page, const ProtobufCMessage *obj) {
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    const void *spec = field_message(obj, "spec"), *status = field_message(obj, "status");
    page_head(page, obj);
    page_add(page, 0, "Selector:\t%s\n", workload_selector_of(page->arena, obj));
    page_add(page, 0, "Node-Selector:\t%s\n", daemonset_node_selector(page->arena, obj, 0));
    page_labels(page, "Labels", meta->labels, meta->n_labels);
    page_annotations(page, "Annotations", meta);
    page_add(page, 0, "Desired Number of Nodes Scheduled: %d\n",
             workload_count(status, "desiredNumberScheduled"));
    page_add(page, 0, "Current Number of Nodes Scheduled: %d\n",
             workload_count(status, "currentNumberScheduled"));
    page_add(page, 0, "Number of Nodes Scheduled with Up-to-date Pods: %d\n",
             workload_count(status, "updatedNumberScheduled"));
    page_add(page, 0, "Number of Nodes Scheduled with Available Pods: %d\n",
             workload_count(status, "numberAvailable"));
    page_add(page, 0, "Number of Nodes Misscheduled: %d\n",
             workload_count(status, "numberMisscheduled"));
    workload_pods(page, obj);
    page_template(page, spec ? field_message(spec, "template") : NULL);
    page_events(page);
}

// ---- the rows -----------------------------------------------------------------------------------
#define DAEMONSET_IN_ANY_VERSION                                                               \
    .name = "DaemonSet", .plural = "daemonsets", .singular = "daemonset", .short_names = "ds", \
    .categories = "all", .verbs = ALL_VERBS, .namespaced = true, .strategy = WORKLOAD,         \
    .storage_prefix = "daemonsets", .columns = daemonset_columns, .subresources = with_status, \
    .pod_selector = ".spec.selector", .pod_template = ".spec.template",                        \
    .describe = describe_daemonset, .rollout = "status history undo restart"

const kind_t daemonset_kind = {
    DAEMONSET_IN_ANY_VERSION,
    .group = "apps",
    .version = "v1",
    .type = &apps__daemon_set__descriptor,
    .list_type = &apps__daemon_set_list__descriptor,
    .defaults = daemonset_defaults,
    .prepare_create = daemonset_prepare_create,
    .prepare_update = daemonset_prepare_update,
    .prepare_status = daemonset_prepare_status,
    .validate = daemonset_validate,
    .warn = template_warn,
    .validate_status = daemonset_validate_status,
};

const kind_t daemonset_v1beta2_kind = {
    DAEMONSET_IN_ANY_VERSION,
    .group = "apps",
    .version = "v1beta2",
    .type = &apps_v1beta2__daemon_set__descriptor,
    .list_type = &apps_v1beta2__daemon_set_list__descriptor,
    .stored_as = &daemonset_kind,
    .to_stored = daemonset_v1beta2_to_stored,
    .from_stored = daemonset_v1beta2_from_stored,
    .defaults = daemonset_defaults,
};

const kind_t daemonset_extensions_kind = {
    DAEMONSET_IN_ANY_VERSION,
    .group = "extensions",
    .version = "v1beta1",
    .type = &extensions_v1beta1__daemon_set__descriptor,
    .list_type = &extensions_v1beta1__daemon_set_list__descriptor,
    .stored_as = &daemonset_kind,
    .to_stored = daemonset_extensions_to_stored,
    .from_stored = daemonset_extensions_from_stored,
    .defaults = daemonset_extensions_defaults,
};
