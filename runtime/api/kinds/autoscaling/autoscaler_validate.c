// autoscaler_validate - what must hold of a HorizontalPodAutoscaler.
#include "runtime/api/helpers/resources.h"
#include "runtime/api/kinds/autoscaling/autoscaler.h"

enum { WINDOW_MAX_S = 3600, PERIOD_MAX_S = 1800 };

// ---- metrics ------------------------------------------------------------------------------------
static void check_reference(field_errors_t *e, const path_t *path,
                            const AutoscalingV2__CrossVersionObjectReference *ref,
                            bool needs_group) {
    const char *version = ref ? or_empty(ref->apiversion) : "", *slash = strchr(version, '/');
    check_required_rule(e, PATH(path, "kind"), ref ? ref->kind : NULL, rule_path_segment);
    check_required_rule(e, PATH(path, "name"), ref ? ref->name : NULL, rule_path_segment);
    if (slash && strchr(slash + 1, '/'))
        tell_invalid(strict(e), PATH(path, "apiVersion"), version,
                     arena_printf(e->arena, "unexpected GroupVersion string: %s", version));
    else if (needs_group && (!slash || slash == version))
        tell_invalid(strict(e), PATH(path, "apiVersion"), version,
                     "apiVersion must specify API group");
}

static void check_identifier(field_errors_t *e, const path_t *path,
                             const AutoscalingV2__MetricIdentifier *metric) {
    if (!metric || is_empty(metric->name))
        tell_required(e, PATH(path, "name"), "must specify a metric name");
    else
        check_rule(e, PATH(path, "name"), metric->name, rule_path_segment);
}

static void check_positive(field_errors_t *e, const path_t *path, const Resource__Quantity *value) {
    quantity_t q;
    if (value && !quantity_parse(or_empty(value->string), &q) && q.nano <= 0)
        tell_invalid(e, path, value->string, "must be positive");
}

static const AutoscalingV2__MetricTarget *target_of(const AutoscalingV2__MetricTarget *target) {
    static const AutoscalingV2__MetricTarget none = {
        .base.descriptor = &autoscaling_v2__metric_target__descriptor};
    return target ? target : &none;
}

static void check_target(field_errors_t *e, const path_t *path,
                         const AutoscalingV2__MetricTarget *target) {
    static const char *const types[] = {"Utilization", "Value", "AverageValue", NULL};
    if (is_empty(target->type))
        tell_required(e, PATH(path, "type"), "must specify a metric target type");
    if (!is_one_of(target->type, types))
        tell_invalid(e, PATH(path, "type"), target->type,
                     "must be either Utilization, Value, or AverageValue");
    check_positive(e, PATH(path, "value"), target->value);
    check_positive(e, PATH(path, "averageValue"), target->averagevalue);
    if (target->has_averageutilization && target->averageutilization < 1)
        tell_invalid_int(e, PATH(path, "averageUtilization"), target->averageutilization,
                         "must be greater than 0");
}

static void check_object(field_errors_t *e, const path_t *path, const void *source) {
    const AutoscalingV2__ObjectMetricSource *s = source;
    const AutoscalingV2__MetricTarget *target = target_of(s->target);
    check_reference(e, PATH(path, "describedObject"), s->describedobject, false);
    check_identifier(e, PATH(path, "metric"), s->metric);
    check_target(e, PATH(path, "target"), target);
    if (!target->value && !target->averagevalue)
        tell_required(e, PATH(PATH(path, "target"), "averageValue"),
                      "must set either a target value or averageValue");
}

static void check_external(field_errors_t *e, const path_t *path, const void *source) {
    const AutoscalingV2__ExternalMetricSource *s = source;
    const AutoscalingV2__MetricTarget *target = target_of(s->target);
    check_identifier(e, PATH(path, "metric"), s->metric);
    check_target(e, PATH(path, "target"), target);
    if (!target->value && !target->averagevalue)
        tell_required(e, PATH(PATH(path, "target"), "averageValue"),
                      "must set either a target value for metric or a per-pod target");
    if (target->value && target->averagevalue)
        tell_forbidden(e, PATH(PATH(path, "target"), "value"),
                       "may not set both a target value for metric and a per-pod target");
}

static void check_pods(field_errors_t *e, const path_t *path, const void *source) {
    const AutoscalingV2__PodsMetricSource *s = source;
    const AutoscalingV2__MetricTarget *target = target_of(s->target);
    check_identifier(e, PATH(path, "metric"), s->metric);
    check_target(e, PATH(path, "target"), target);
    if (!target->averagevalue)
        tell_required(e, PATH(PATH(path, "target"), "averageValue"),
                      "must specify a positive target averageValue");
}

static void check_resource_target(field_errors_t *e, const path_t *path,
                                  const AutoscalingV2__MetricTarget *target) {
    check_target(e, path, target);
    if (!target->has_averageutilization && !target->averagevalue)
        tell_required(e, PATH(path, "averageUtilization"),
                      "must set either a target raw value or a target utilization");
    if (target->has_averageutilization && target->averagevalue)
        tell_forbidden(e, PATH(path, "averageValue"),
                       "may not set both a target raw value and a target utilization");
}

static void check_resource(field_errors_t *e, const path_t *path, const void *source) {
    const AutoscalingV2__ResourceMetricSource *s = source;
    if (is_empty(s->name)) tell_required(e, PATH(path, "name"), "must specify a resource name");
    check_resource_target(e, PATH(path, "target"), target_of(s->target));
}

static void check_container(field_errors_t *e, const path_t *path, const void *source) {
    const AutoscalingV2__ContainerResourceMetricSource *s = source;
    if (is_empty(s->name))
        tell_required(e, PATH(path, "name"), "must specify a resource name");
    else
        check_container_resource(e, PATH(path, "name"), s->name);
    if (is_empty(s->container))
        tell_required(e, PATH(path, "container"), "must specify a container");
    else
        check_rule(e, PATH(path, "container"), s->container, rule_dns_label);
    check_resource_target(e, PATH(path, "target"), target_of(s->target));
}

// In the order in which Kubernetes checks them.
static const struct {
    const char *type, *field;
    void (*check)(field_errors_t *e, const path_t *path, const void *source);
} sources[] = {
    {"Object", "object", check_object},
    {"External", "external", check_external},
    {"Pods", "pods", check_pods},
    {"Resource", "resource", check_resource},
    {"ContainerResource", "containerResource", check_container},
};

static void check_metric(field_errors_t *e, const path_t *path,
                         const AutoscalingV2__MetricSpec *metric) {
    static const char *const types[] = {"ContainerResource", "External", "Object", "Pods",
                                        "Resource",          NULL};
    const char *wanted = NULL;
    size_t present = 0;
    if (is_empty(metric->type))
        tell_required(e, PATH(path, "type"), "must specify a metric source type");
    // Kubernetes tells this twice; clients see equal texts once.
    if (!is_one_of(metric->type, types))
        tell_not_supported(e, PATH(path, "type"), metric->type, types);
    for (size_t i = 0; i < LENGTH_OF(sources); i++) {
        const void *source = field_message(metric, sources[i].field);
        if (streq(or_empty(metric->type), sources[i].type)) wanted = sources[i].field;
        if (source && !present++) sources[i].check(e, PATH(path, sources[i].field), source);
    }
    if (!wanted)
        tell_not_supported(e, PATH(path, "type"), metric->type, types);
    else if (!field_message(metric, wanted))
        tell_required(e, PATH(path, wanted),
                      "must populate information for the given metric source");
    if (present == 1) return;
    for (size_t i = 0; i < LENGTH_OF(sources); i++)
        if (field_message(metric, sources[i].field) && !streq(sources[i].field, or_empty(wanted)))
            tell_forbidden(e, PATH(path, sources[i].field),
                           "must populate the given metric source only");
}

static void check_metrics(field_errors_t *e, const path_t *path,
                          const AutoscalingV2__HorizontalPodAutoscalerSpec *spec) {
    bool works_without_pods = false;
    for (size_t i = 0; i < spec->n_metrics; i++) {
        const char *type = or_empty(spec->metrics[i]->type);
        check_metric(e, PATH_AT(path, i), spec->metrics[i]);
        works_without_pods |= streq(type, "Object") || streq(type, "External");
    }
    if (spec->has_minreplicas && !spec->minreplicas && !works_without_pods)
        tell_forbidden(e, path,
                       "must specify at least one Object or External metric to support scaling to "
                       "zero replicas");
}

// ---- behavior -----------------------------------------------------------------------------------
static void check_policy(field_errors_t *e, const path_t *path,
                         const AutoscalingV2__HPAScalingPolicy *policy) {
    static const char *const types[] = {"Percent", "Pods", NULL};
    if (!is_one_of(policy->type, types))
        tell_not_supported(e, PATH(path, "type"), policy->type, types);
    if (policy->value <= 0)
        tell_invalid_int(e, PATH(path, "value"), policy->value, "must be greater than zero");
    if (policy->periodseconds <= 0)
        tell_invalid_int(e, PATH(path, "periodSeconds"), policy->periodseconds,
                         "must be greater than zero");
    if (policy->periodseconds > PERIOD_MAX_S)
        tell_invalid_int(e, PATH(path, "periodSeconds"), policy->periodseconds,
                         "must be less than or equal to 1800");
}

static void check_rules(field_errors_t *e, const path_t *path,
                        const AutoscalingV2__HPAScalingRules *rules) {
    static const char *const selects[] = {"Disabled", "Max", "Min", NULL};
    if (!rules) return;
    int32_t window_s = rules->stabilizationwindowseconds;
    if (window_s < 0)
        tell_invalid_int(e, PATH(path, "stabilizationWindowSeconds"), window_s,
                         "must be greater than or equal to zero");
    if (window_s > WINDOW_MAX_S)
        tell_invalid_int(e, PATH(path, "stabilizationWindowSeconds"), window_s,
                         "must be less than or equal to 3600");
    if (rules->selectpolicy && !is_one_of(rules->selectpolicy, selects))
        tell_not_supported(e, PATH(path, "selectPolicy"), rules->selectpolicy, selects);
    if (!rules->n_policies)
        tell_required(e, PATH(path, "policies"), "must specify at least one Policy");
    for (size_t i = 0; i < rules->n_policies; i++)
        check_policy(e, PATH_AT(PATH(path, "policies"), i), rules->policies[i]);
    quantity_t q;
    const char *tolerance = rules->tolerance ? or_empty(rules->tolerance->string) : "0";
    if (!quantity_parse(tolerance, &q) && q.nano < 0)
        tell_invalid(e, PATH(path, "tolerance"), tolerance, TEXT_NOT_NEGATIVE);
}

// ---- the object ---------------------------------------------------------------------------------
static void check_spec(field_errors_t *e, const path_t *path,
                       const AutoscalingV2__HorizontalPodAutoscalerSpec *spec) {
    if (spec->has_minreplicas && spec->minreplicas < 1)
        tell_invalid_int(e, PATH(path, "minReplicas"), spec->minreplicas,
                         "must be greater than or equal to 1");
    if (spec->maxreplicas < 1)
        tell_invalid_int(e, PATH(path, "maxReplicas"), spec->maxreplicas, "must be greater than 0");
    if (spec->has_minreplicas && spec->maxreplicas < spec->minreplicas)
        tell_invalid_int(e, PATH(path, "maxReplicas"), spec->maxreplicas,
                         "must be greater than or equal to `minReplicas`");
    const AutoscalingV2__CrossVersionObjectReference *target = spec->scaletargetref;
    check_reference(e, PATH(path, "scaleTargetRef"), target,
                    !target || !streq(or_empty(target->kind), "ReplicationController"));
    check_metrics(e, PATH(path, "metrics"), spec);
    if (!spec->behavior) return;
    check_rules(e, PATH(PATH(path, "behavior"), "scaleUp"), spec->behavior->scaleup);
    check_rules(e, PATH(PATH(path, "behavior"), "scaleDown"), spec->behavior->scaledown);
}

void autoscaler_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                         field_errors_t *e) {
    const AutoscalingV2__HorizontalPodAutoscalerSpec *spec = field_message(obj, "spec");
    check_meta(e, obj, old, true, rule_dns_subdomain);
    if (spec) check_spec(e, PATH(ROOT, "spec"), spec);
}

void autoscaler_validate_status(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                field_errors_t *e) {
    const AutoscalingV2__HorizontalPodAutoscalerStatus *status = field_message(obj, "status");
    const path_t *path = PATH(ROOT, "status");
    check_meta(e, obj, old, true, rule_dns_subdomain);
    if (!status) return;
    check_not_negative(e, PATH(path, "currentReplicas"), status->currentreplicas);
    check_not_negative(e, PATH(path, "desiredReplicas"), status->desiredreplicas);
}
