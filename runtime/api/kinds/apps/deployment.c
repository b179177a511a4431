// deployment - Deployment in all its versions.
//
// Every field that two versions share has the same number in both (a test holds the schemas to
// it), so packing as one and unpacking as the other is the conversion. What is left: rollbackTo
// exists only in the betas; apps/v1 keeps it as an annotation, as Kubernetes does.
#include "k8s/apps_v1.pb-c.h"
#include "k8s/apps_v1beta1.pb-c.h"
#include "k8s/apps_v1beta2.pb-c.h"
#include "k8s/extensions_v1beta1.pb-c.h"
#include "runtime/api/kinds/kind.h"
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/api/kinds/podspec/workload.h"
#include "runtime/api/selector.h"
#include "runtime/format/number.h"

// ---- defaults -----------------------------------------------------------------------------------
// What differs between the versions of a Deployment.
typedef struct {
    int rolling_step;          // maxSurge and maxUnavailable; 0: "25%"
    int revisions, deadline_s; // revisionHistoryLimit, progressDeadlineSeconds
    bool selector_from_template;
} deployment_defaults_t;

static void rolling_update_defaults(arena_t *arena, void *strategy, int step) {
    void *rolling = fill_message(arena, strategy, "rollingUpdate");
    static const char *const fields[] = {"maxUnavailable", "maxSurge"};
    for (size_t i = 0; i < LENGTH_OF(fields); i++)
        if (!field_is_set(rolling, fields[i]))
            field_set_message(rolling, fields[i],
                              step ? intstr_int(arena, step) : intstr_str(arena, "25%"));
}

static void deployment_fill(arena_t *arena, ProtobufCMessage *obj, const deployment_defaults_t *d) {
    object_meta(arena, obj);
    fill_message(arena, obj, "status");
    void *spec = fill_message(arena, obj, "spec");
    Core__PodTemplateSpec *template = fill_message(arena, spec, "template");
    if (d->selector_from_template) workload_selector_from_template(arena, obj, spec, template);
    fill_int(spec, "replicas", 1);
    void *strategy = fill_message(arena, spec, "strategy");
    fill_str(strategy, "type", "RollingUpdate");
    // extensions/v1beta1 filled a given rollingUpdate whatever the type.
    bool given = d->rolling_step && field_is_set(strategy, "rollingUpdate");
    if (given || streq(field_str(strategy, "type"), "RollingUpdate"))
        rolling_update_defaults(arena, strategy, d->rolling_step);
    fill_int(spec, "revisionHistoryLimit", d->revisions);
    fill_int(spec, "progressDeadlineSeconds", d->deadline_s);
    template_defaults(arena, template);
}

static void deployment_defaults(arena_t *arena, ProtobufCMessage *obj) {
    deployment_fill(arena, obj, &(deployment_defaults_t){0, 10, 600, false});
}

static void deployment_v1beta1_defaults(arena_t *arena, ProtobufCMessage *obj) {
    deployment_fill(arena, obj, &(deployment_defaults_t){0, 2, 600, true});
}

static void deployment_extensions_defaults(arena_t *arena, ProtobufCMessage *obj) {
    deployment_fill(arena, obj, &(deployment_defaults_t){1, INT32_MAX, INT32_MAX, true});
}

// ---- preparation --------------------------------------------------------------------------------
static bool same_annotations(const ProtobufCMessage *a, const ProtobufCMessage *b) {
    const Meta__ObjectMeta *x = object_meta_read(a), *y = object_meta_read(b);
    if (x->n_annotations != y->n_annotations) return false;
    for (size_t i = 0; i < x->n_annotations; i++)
        if (!streq(or_empty(x->annotations[i]->key), or_empty(y->annotations[i]->key)) ||
            !streq(or_empty(x->annotations[i]->value), or_empty(y->annotations[i]->value)))
            return false;
    return true;
}

// A Deployment's annotations count too: its ReplicaSets carry copies of them.
static void deployment_prepare_update(arena_t *arena, ProtobufCMessage *obj,
                                      const ProtobufCMessage *old) {
    keep_status(arena, obj, old);
    if (!same_field(obj, old, "spec") || !same_annotations(obj, old)) raise_generation(obj, old);
}

static void deployment_prepare_status(arena_t *arena, ProtobufCMessage *obj,
                                      const ProtobufCMessage *old) {
    keep_spec(arena, obj, old);
    Meta__ObjectMeta *meta = object_meta(arena, obj);
    meta->labels = object_meta_read(old)->labels;
    meta->n_labels = object_meta_read(old)->n_labels;
}

// ---- conversion of old versions -----------------------------------------------------------------
#define ROLLBACK_ANNOTATION "deprecated.deployment.rollback.to"

static void rollback_to_annotation(arena_t *arena, ProtobufCMessage *obj, int64_t revision) {
    object_set_annotation(arena, obj, ROLLBACK_ANNOTATION,
                          arena_printf(arena, "%lld", (long long)revision));
}

// false: there is none, or it is no number.
static bool rollback_from_annotation(const ProtobufCMessage *obj, int64_t *ret_revision) {
    return number_parse(object_annotation(obj, ROLLBACK_ANNOTATION), INT64_MIN, INT64_MAX,
                        ret_revision);
}

static ProtobufCMessage *deployment_extensions_to_stored(arena_t *arena,
                                                         const ProtobufCMessage *obj) {
    ExtensionsV1beta1__Deployment old = *(const ExtensionsV1beta1__Deployment *)obj;
    ExtensionsV1beta1__DeploymentSpec spec;
    const ExtensionsV1beta1__RollbackConfig *rollback = old.spec ? old.spec->rollbackto : NULL;
    if (rollback) {
        spec = *old.spec;
        spec.rollbackto = NULL;
        old.spec = &spec;
    }
    ProtobufCMessage *now = workload_repack(arena, &old.base, &apps__deployment__descriptor);
    if (now && rollback) rollback_to_annotation(arena, now, rollback->revision);
    return now;
}

static ProtobufCMessage *deployment_extensions_from_stored(arena_t *arena,
                                                           const ProtobufCMessage *obj) {
    ExtensionsV1beta1__Deployment *old =
        workload_repack(arena, obj, &extensions_v1beta1__deployment__descriptor);
    int64_t revision;
    if (!old || !old->spec || !rollback_from_annotation(obj, &revision)) return &old->base;
    ExtensionsV1beta1__RollbackConfig *rollback =
        MSG_NEW(arena, ExtensionsV1beta1__RollbackConfig,
                extensions_v1beta1__rollback_config__descriptor);
    rollback->has_revision = true;
    rollback->revision = revision;
    old->spec->rollbackto = rollback;
    object_set_annotation(arena, &old->base, ROLLBACK_ANNOTATION, NULL);
    return &old->base;
}

// But for its name the same as the version before it.
static ProtobufCMessage *deployment_v1beta1_to_stored(arena_t *arena, const ProtobufCMessage *obj) {
    ProtobufCMessage *older =
        workload_repack(arena, obj, &extensions_v1beta1__deployment__descriptor);
    return older ? deployment_extensions_to_stored(arena, older) : NULL;
}

static ProtobufCMessage *deployment_v1beta1_from_stored(arena_t *arena,
                                                        const ProtobufCMessage *obj) {
    ProtobufCMessage *older = deployment_extensions_from_stored(arena, obj);
    return older ? workload_repack(arena, older, &apps_v1beta1__deployment__descriptor) : NULL;
}

REPACK_FN(deployment_v1beta2_to_stored, apps__deployment__descriptor)
REPACK_FN(deployment_v1beta2_from_stored, apps_v1beta2__deployment__descriptor)

// ---- validation ---------------------------------------------------------------------------------
static void check_rolling(field_errors_t *e, const path_t *path,
                          const Apps__RollingUpdateDeployment *rolling) {
    const path_t *unavailable = PATH(path, "maxUnavailable");
    workload_check_amount(e, unavailable, rolling->maxunavailable);
    workload_check_amount(e, PATH(path, "maxSurge"), rolling->maxsurge);
    const char *text = intstr_text(e->arena, rolling->maxunavailable);
    const char *printed = intstr_is_str(rolling->maxunavailable) ? field_quoted(e, text) : text;
    if (!workload_amount(rolling->maxunavailable) && !workload_amount(rolling->maxsurge))
        tell_invalid_raw(e, unavailable, printed, "may not be 0 when `maxSurge` is 0");
    workload_check_percent(e, unavailable, rolling->maxunavailable);
}

static void check_strategy(field_errors_t *e, const path_t *path,
                           const Apps__DeploymentStrategy *strategy) {
    static const char *const types[] = {"Recreate", "RollingUpdate", NULL};
    const char *type = strategy ? or_empty(strategy->type) : "";
    const Apps__RollingUpdateDeployment *rolling = strategy ? strategy->rollingupdate : NULL;
    if (streq(type, "Recreate")) {
        if (rolling)
            tell_forbidden(e, PATH(path, "rollingUpdate"),
                           "may not be specified when strategy `type` is 'Recreate'");
    } else if (streq(type, "RollingUpdate")) {
        if (!rolling)
            tell_required(e, PATH(path, "rollingUpdate"),
                          "this should be defaulted and never be nil");
        else
            check_rolling(e, PATH(path, "rollingUpdate"), rolling);
    } else {
        tell_not_supported(e, path, type, types);
    }
}

static void check_deployment_spec(field_errors_t *e, const path_t *path,
                                  const Apps__DeploymentSpec *spec) {
    check_not_negative(e, PATH(path, "replicas"), spec->replicas);
    workload_check_selector(e, PATH(path, "selector"), spec->selector, "deployment");
    workload_check_pod_template(e, PATH(path, "template"), spec->selector, spec->template_);
    check_strategy(e, PATH(path, "strategy"), spec->strategy);
    check_not_negative(e, PATH(path, "minReadySeconds"), spec->minreadyseconds);
    if (spec->has_revisionhistorylimit)
        check_not_negative(e, PATH(path, "revisionHistoryLimit"), spec->revisionhistorylimit);
    if (!spec->has_progressdeadlineseconds) return;
    const path_t *deadline = PATH(path, "progressDeadlineSeconds");
    check_not_negative(e, deadline, spec->progressdeadlineseconds);
    if (spec->progressdeadlineseconds <= spec->minreadyseconds)
        tell_invalid_int(e, deadline, spec->progressdeadlineseconds,
                         "must be greater than minReadySeconds");
}

static const Apps__DeploymentSpec *deployment_spec(const ProtobufCMessage *obj) {
    static const Apps__DeploymentSpec empty = {.base.descriptor =
                                                   &apps__deployment_spec__descriptor};
    const Apps__DeploymentSpec *spec = ((const Apps__Deployment *)obj)->spec;
    return spec ? spec : &empty;
}

static void deployment_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                field_errors_t *e) {
    const path_t *path = PATH(ROOT, "spec");
    check_meta(e, obj, old, true, rule_dns_subdomain);
    check_template_pod_level(e, obj, old);
    check_deployment_spec(e, path, deployment_spec(obj));
    if (old)
        workload_check_same_selector(e, PATH(path, "selector"), deployment_spec(obj)->selector,
                                     deployment_spec(old)->selector);
}

static void deployment_validate_status(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                       field_errors_t *e) {
    const Apps__DeploymentStatus *s = ((const Apps__Deployment *)obj)->status;
    const Apps__DeploymentStatus *was = ((const Apps__Deployment *)old)->status;
    const path_t *path = PATH(ROOT, "status");
    check_meta(e, obj, old, true, rule_dns_subdomain);
    if (!s) return;
    check_not_negative(e, PATH(path, "observedGeneration"), s->observedgeneration);
    check_not_negative(e, PATH(path, "replicas"), s->replicas);
    check_not_negative(e, PATH(path, "updatedReplicas"), s->updatedreplicas);
    check_not_negative(e, PATH(path, "readyReplicas"), s->readyreplicas);
    check_not_negative(e, PATH(path, "availableReplicas"), s->availablereplicas);
    check_not_negative(e, PATH(path, "unavailableReplicas"), s->unavailablereplicas);
    check_not_negative(e, PATH(path, "terminatingReplicas"), s->terminatingreplicas);
    check_not_negative(e, PATH(path, "collisionCount"), s->collisioncount);
    workload_check_at_most(e, PATH(path, "updatedReplicas"), s->updatedreplicas, s->replicas,
                           "status.replicas");
    workload_check_ready_counts(e, path, s->replicas, s->readyreplicas, s->availablereplicas);
    workload_check_collisions(e, path, s->collisioncount, was ? was->collisioncount : 0);
}

// ---- columns ------------------------------------------------------------------------------------
CELL(deployment_selector, ProtobufCMessage) { return workload_selector_of(a, o); }

CELL(deployment_ready, ProtobufCMessage) {
    return arena_printf(a, "%lld/%lld", (long long)workload_int_at(o, "status", "readyReplicas"),
                        (long long)workload_int_at(o, "spec", "replicas"));
}

CELL(deployment_updated, ProtobufCMessage) {
    return cell_number(a, workload_int_at(o, "status", "updatedReplicas"));
}

CELL(deployment_available, ProtobufCMessage) {
    return cell_number(a, workload_int_at(o, "status", "availableReplicas"));
}

static const column_t deployment_columns[] = {
    COLUMN_NAME,
    {"Ready", "Number of the pod with ready state", 0, deployment_ready},
    {"Up-to-date", "Pods of the wanted template.", 0, deployment_updated, COLUMN_COUNT},
    {"Available", "Pods that have been ready long enough.", 0, deployment_available, COLUMN_COUNT},
    COLUMN_AGE,
    {"Containers", "Names of each container in the template.", 1, cell_containers},
    {"Images", "Images referenced by each container in the template.", 1, cell_images},
    {"Selector", "Label selector for pods.", 1, deployment_selector},
    COLUMNS_END,
};

// ---- description --------------------------------------------------------------------------------
#define ANNOTATION_REVISION "deployment.kubernetes.io/revision"

static const char *set_text(const page_t *page, const ProtobufCMessage *set) {
    return arena_printf(page->arena, "%s (%d/%d replicas created)",
                        or_empty(object_meta_read(set)->name),
                        workload_count(field_message(set, "status"), "replicas"),
                        workload_count(field_message(set, "spec"), "replicas"));
}

static long long revision_of(const ProtobufCMessage *obj) {
    return strtoll(or_empty(object_annotation(obj, ANNOTATION_REVISION)), NULL, 10);
}

// The new set is the one of the deployment's revision; all others are old.
static void add_sets(page_t *page, const ProtobufCMessage *obj) {
    const describe_extra_t *extra = page->extra;
    text_t old = {.arena = page->arena};
    const char *newest = "";
    if (!extra->replica_sets_len) return;
    for (size_t i = 0; i < extra->replica_sets_len; i++) {
        const ProtobufCMessage *set = extra->replica_sets[i];
        if (revision_of(set) == revision_of(obj))
            newest = set_text(page, set);
        else
            text_addf(&old, "%s%s", old.len ? ", " : "", set_text(page, set));
    }
    page_add(page, 0, "OldReplicaSets:\t%s\n", or_none(text_str(&old)));
    page_add(page, 0, "NewReplicaSet:\t%s\n", or_none(newest));
}

static void describe_deployment(page_t *page, const ProtobufCMessage *obj) {
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    const void *spec = field_message(obj, "spec"), *status = field_message(obj, "status");
    const void *strategy = spec ? field_message(spec, "strategy") : NULL;
    const void *rolling = strategy ? field_message(strategy, "rollingUpdate") : NULL;
    page_head(page, obj);
    page_add(page, 0, "CreationTimestamp:\t%s\n",
             page_time(page, time_wall_ms(meta->creationtimestamp)));
    page_labels(page, "Labels", meta->labels, meta->n_labels);
    page_annotations(page, "Annotations", meta);
    page_add(page, 0, "Selector:\t%s\n",
             selector_text(page->arena, spec ? field_message(spec, "selector") : NULL));
    page_add(page, 0,
             "Replicas:\t%d desired | %d updated | %d total | %d available | %d unavailable\n",
             workload_count(spec, "replicas"), workload_count(status, "updatedReplicas"),
             workload_count(status, "replicas"), workload_count(status, "availableReplicas"),
             workload_count(status, "unavailableReplicas"));
    page_add(page, 0, "StrategyType:\t%s\n", strategy ? field_str(strategy, "type") : "");
    page_add(page, 0, "MinReadySeconds:\t%d\n", workload_count(spec, "minReadySeconds"));
    if (rolling)
        page_add(page, 0, "RollingUpdateStrategy:\t%s max unavailable, %s max surge\n",
                 intstr_text(page->arena, field_message(rolling, "maxUnavailable")),
                 intstr_text(page->arena, field_message(rolling, "maxSurge")));
    page_template(page, spec ? field_message(spec, "template") : NULL);
    workload_conditions(page, obj);
    add_sets(page, obj);
    page_events(page);
}

// ---- the rows -----------------------------------------------------------------------------------
#define DEPLOYMENT_IN_ANY_VERSION                                                            \
    .name = "Deployment", .plural = "deployments", .singular = "deployment",                 \
    .short_names = "deploy", .categories = "all", .verbs = ALL_VERBS, .namespaced = true,    \
    .strategy = WORKLOAD, .storage_prefix = "deployments", .columns = deployment_columns,    \
    .subresources = with_scale, .scale = &workload_scale, .pod_selector = ".spec.selector",  \
    .pod_template = ".spec.template", .rollout = "status history undo restart pause resume", \
    .describe = describe_deployment

const kind_t deployment_kind = {
    DEPLOYMENT_IN_ANY_VERSION,
    .group = "apps",
    .version = "v1",
    .type = &apps__deployment__descriptor,
    .list_type = &apps__deployment_list__descriptor,
    .defaults = deployment_defaults,
    .prepare_create = workload_prepare_create,
    .prepare_update = deployment_prepare_update,
    .prepare_status = deployment_prepare_status,
    .validate = deployment_validate,
    .warn = template_warn,
    .validate_status = deployment_validate_status,
};

const kind_t deployment_v1beta2_kind = {
    DEPLOYMENT_IN_ANY_VERSION,
    .group = "apps",
    .version = "v1beta2",
    .type = &apps_v1beta2__deployment__descriptor,
    .list_type = &apps_v1beta2__deployment_list__descriptor,
    .stored_as = &deployment_kind,
    .to_stored = deployment_v1beta2_to_stored,
    .from_stored = deployment_v1beta2_from_stored,
    .defaults = deployment_defaults,
};

const kind_t deployment_v1beta1_kind = {
    DEPLOYMENT_IN_ANY_VERSION,
    .group = "apps",
    .version = "v1beta1",
    .type = &apps_v1beta1__deployment__descriptor,
    .list_type = &apps_v1beta1__deployment_list__descriptor,
    .stored_as = &deployment_kind,
    .to_stored = deployment_v1beta1_to_stored,
    .from_stored = deployment_v1beta1_from_stored,
    .defaults = deployment_v1beta1_defaults,
};

const kind_t deployment_extensions_kind = {
    DEPLOYMENT_IN_ANY_VERSION,
    .group = "extensions",
    .version = "v1beta1",
    .type = &extensions_v1beta1__deployment__descriptor,
    .list_type = &extensions_v1beta1__deployment_list__descriptor,
    .stored_as = &deployment_kind,
    .to_stored = deployment_extensions_to_stored,
    .from_stored = deployment_extensions_from_stored,
    .defaults = deployment_extensions_defaults,
};
