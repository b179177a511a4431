// autoscaler_v1 - a HorizontalPodAutoscaler as autoscaling/v1 shows it: one target for cpu, and
// annotations that keep what this version has no fields for.
//
//     v2                                           v1
//     spec.metrics, the target of cpu in percent   spec.targetCPUUtilizationPercentage
//     the other metrics                            annotation …/metrics
//     spec.behavior                                annotation …/behavior
//     status.currentMetrics, status.conditions     annotations …/current-metrics, …/conditions
//
// Metrics are converted as trees: field by field, by the table below.
#include "runtime/api/codec/codec.h"
#include "runtime/api/codec/json_read.h"
#include "runtime/api/kinds/autoscaling/autoscaler.h"
#include "runtime/api/kinds/podspec/workload.h"
#include <ctype.h>

#define ANNOTATION "autoscaling.alpha.kubernetes.io/"
#define METRICS    ANNOTATION "metrics"
#define STATUSES   ANNOTATION "current-metrics"
#define CONDITIONS ANNOTATION "conditions"
#define BEHAVIOR   ANNOTATION "behavior"

// ---- metrics ------------------------------------------------------------------------------------
// Names of fields in both versions. "%" stands for "target" in a spec and "current" in a status; a
// dot leads to a field of a field.
static const struct {
    const char *source, *v1, *v2;
} fields[] = {
    {"object", "target", "describedObject"},
    {"object", "metricName", "metric.name"},
    {"object", "selector", "metric.selector"},
    {"object", "%Value", "%.value"},
    {"object", "averageValue", "%.averageValue"},
    {"pods", "metricName", "metric.name"},
    {"pods", "selector", "metric.selector"},
    {"pods", "%AverageValue", "%.averageValue"},
    {"resource", "name", "name"},
    {"resource", "%AverageUtilization", "%.averageUtilization"},
    {"resource", "%AverageValue", "%.averageValue"},
    {"containerResource", "name", "name"},
    {"containerResource", "container", "container"},
    {"containerResource", "%AverageUtilization", "%.averageUtilization"},
    {"containerResource", "%AverageValue", "%.averageValue"},
    {"external", "metricName", "metric.name"},
    {"external", "metricSelector", "metric.selector"},
    {"external", "%Value", "%.value"},
    {"external", "%AverageValue", "%.averageValue"},
};

static const char *field_name(arena_t *arena, const char *name, bool is_status) {
    return *name == '%' ? arena_printf(arena, "%s%s", is_status ? "current" : "target", name + 1)
                        : name;
}

static const node_t *get_field(arena_t *arena, const node_t *map, const char *name) {
    const char *dot = strchr(name, '.');
    if (!dot) return node_get(map, name);
    return node_get(node_get(map, arena_strndup(arena, name, (size_t)(dot - name))), dot + 1);
}

static void put_field(arena_t *arena, node_t *map, const char *name, const node_t *value) {
    const char *dot = strchr(name, '.');
    if (dot) {
        const char *outer = arena_strndup(arena, name, (size_t)(dot - name));
        node_t *inner = node_get(map, outer);
        if (!inner) node_put(arena, map, outer, inner = node_new(arena, NODE_MAP));
        map = inner;
        name = dot + 1;
    }
    node_put(arena, map, name, node_dup(arena, value));
}

static bool is_zero(const node_t *value) {
    return value->type == NODE_STRING && streq(value->text, "0");
}

// v1 has no types of targets: the field that is set tells.
static void set_target_type(arena_t *arena, node_t *source) {
    node_t *target = node_get(source, "target");
    if (!target) return;
    const char *type = node_get(target, "averageUtilization") ? "Utilization"
                       : node_get(target, "averageValue")     ? "AverageValue"
                                                              : "Value";
    node_put(arena, target, "type", node_str(arena, type));
}

static node_t *convert_metric(arena_t *arena, const node_t *from, bool to_v2, bool is_status) {
    node_t *to = node_new(arena, NODE_MAP);
    const node_t *type = node_get(from, "type");
    if (type) node_put(arena, to, "type", node_dup(arena, type));
    for (size_t i = 0; i < LENGTH_OF(fields); i++) {
        const node_t *source = node_get(from, fields[i].source);
        if (!source) continue;
        const char *v1 = field_name(arena, fields[i].v1, is_status);
        const char *v2 = field_name(arena, fields[i].v2, is_status);
        node_t *converted = node_get(to, fields[i].source);
        if (!converted)
            node_put(arena, to, fields[i].source, converted = node_new(arena, NODE_MAP));
        const node_t *value = get_field(arena, source, to_v2 ? v1 : v2);
        // A target of 0 is one that v1 had to write although there is none.
        if (value && !(to_v2 && !is_status && is_zero(value)))
            put_field(arena, converted, to_v2 ? v2 : v1, value);
    }
    for (size_t i = 0; to_v2 && !is_status && i < LENGTH_OF(fields); i++)
        if (node_get(to, fields[i].source)) set_target_type(arena, node_get(to, fields[i].source));
    return to;
}

// ---- lists in annotations -----------------------------------------------------------------------
static node_t *tree_of(arena_t *arena, const ProtobufCMessage *msg) {
    text_t json = {.arena = arena};
    node_t *tree;
    why_t why;
    json_write_msg(msg, &json);
    return node_parse_json(arena, text_str(&json), json.len, CODEC_NODES_MAX, &tree, &why) ? NULL
                                                                                           : tree;
}

// NULL: no list.
static const node_t *list_in(arena_t *arena, const ProtobufCMessage *obj, const char *annotation) {
    const char *text = object_annotation(obj, annotation);
    node_t *tree;
    why_t why;
    if (!text || node_parse_json(arena, text, strlen(text), CODEC_NODES_MAX, &tree, &why))
        return NULL;
    return tree->type == NODE_LIST ? tree : NULL;
}

static void *message_of(arena_t *arena, const ProtobufCMessageDescriptor *type,
                        const node_t *tree) {
    read_errors_t errors = {0};
    return tree->type == NODE_MAP ? json_read_node(arena, type, tree, false, &errors) : NULL;
}

static void add_item(text_t *list, const ProtobufCMessage *msg) {
    text_add(list, list->len ? "," : "[");
    json_write_msg(msg, list);
}

static void set_list(arena_t *arena, ProtobufCMessage *obj, const char *annotation, text_t *list) {
    if (!list->len) return;
    text_addc(list, ']');
    object_set_annotation(arena, obj, annotation, text_str(list));
}

// Kubernetes writes the names of the behavior's fields with a capital, and reads both.
static void change_initials(arena_t *arena, node_t *tree, int (*change)(int c)) {
    for (node_t *n = tree->type == NODE_MAP || tree->type == NODE_LIST ? tree->first : NULL; n;
         n = n->next) {
        if (tree->type == NODE_MAP && n->key_len) {
            char *key = arena_strndup(arena, n->key, n->key_len);
            key[0] = (char)change((unsigned char)key[0]);
            n->key = key;
        }
        change_initials(arena, n, change);
    }
}

static void drop_annotations(arena_t *arena, ProtobufCMessage *obj) {
    static const char *const names[] = {METRICS, STATUSES, CONDITIONS, BEHAVIOR};
    for (size_t i = 0; i < LENGTH_OF(names); i++) object_set_annotation(arena, obj, names[i], NULL);
}

// ---- v2 to v1 -----------------------------------------------------------------------------------
// The target of cpu in percent has a field of its own.
static bool is_cpu_percent(const AutoscalingV2__MetricSpec *m) {
    const AutoscalingV2__ResourceMetricSource *r = m->resource;
    return streq(or_empty(m->type), "Resource") && r && streq(or_empty(r->name), "cpu") &&
           r->target && r->target->has_averageutilization;
}

static void spec_to_v1(arena_t *arena, Autoscaling__HorizontalPodAutoscaler *to,
                       const AutoscalingV2__HorizontalPodAutoscalerSpec *from) {
    text_t others = {.arena = arena};
    Autoscaling__HorizontalPodAutoscalerSpec *spec =
        MSG_NEW(arena, Autoscaling__HorizontalPodAutoscalerSpec,
                autoscaling__horizontal_pod_autoscaler_spec__descriptor);
    to->spec = spec;
    if (from->scaletargetref)
        spec->scaletargetref =
            workload_repack(arena, &from->scaletargetref->base,
                            &autoscaling__cross_version_object_reference__descriptor);
    spec->has_minreplicas = from->has_minreplicas;
    spec->minreplicas = from->minreplicas;
    SET_NUM(spec, maxreplicas, from->maxreplicas);
    for (size_t i = 0; i < from->n_metrics; i++) {
        const AutoscalingV2__MetricSpec *metric = from->metrics[i];
        if (is_cpu_percent(metric)) {
            if (!spec->has_targetcpuutilizationpercentage)
                SET_NUM(spec, targetcpuutilizationpercentage,
                        metric->resource->target->averageutilization);
            continue;
        }
        const node_t *tree = tree_of(arena, &metric->base);
        if (!tree) continue;
        add_item(&others, message_of(arena, &autoscaling__metric_spec__descriptor,
                                     convert_metric(arena, tree, false, false)));
    }
    set_list(arena, &to->base, METRICS, &others);
    node_t *behavior = from->behavior ? tree_of(arena, &from->behavior->base) : NULL;
    if (!behavior) return;
    text_t text = {.arena = arena};
    change_initials(arena, behavior, toupper);
    node_write_json(behavior, &text);
    object_set_annotation(arena, &to->base, BEHAVIOR, text_str(&text));
}

static void status_to_v1(arena_t *arena, Autoscaling__HorizontalPodAutoscaler *to,
                         const AutoscalingV2__HorizontalPodAutoscalerStatus *from) {
    text_t metrics = {.arena = arena}, conditions = {.arena = arena};
    Autoscaling__HorizontalPodAutoscalerStatus *status =
        MSG_NEW(arena, Autoscaling__HorizontalPodAutoscalerStatus,
                autoscaling__horizontal_pod_autoscaler_status__descriptor);
    to->status = status;
    status->has_observedgeneration = from->has_observedgeneration;
    status->observedgeneration = from->observedgeneration;
    status->lastscaletime = from->lastscaletime ? msg_dup(arena, &from->lastscaletime->base) : NULL;
    SET_NUM(status, currentreplicas, from->currentreplicas);
    SET_NUM(status, desiredreplicas, from->desiredreplicas);
    for (size_t i = 0; i < from->n_currentmetrics; i++) {
        const AutoscalingV2__MetricStatus *metric = from->currentmetrics[i];
        const AutoscalingV2__ResourceMetricStatus *r = metric->resource;
        if (r && streq(or_empty(r->name), "cpu") && r->current &&
            r->current->has_averageutilization)
            SET_NUM(status, currentcpuutilizationpercentage, r->current->averageutilization);
        const node_t *tree = tree_of(arena, &metric->base);
        if (!tree) continue;
        add_item(&metrics, message_of(arena, &autoscaling__metric_status__descriptor,
                                      convert_metric(arena, tree, false, true)));
    }
    for (size_t i = 0; i < from->n_conditions; i++)
        add_item(&conditions, &from->conditions[i]->base);
    set_list(arena, &to->base, STATUSES, &metrics);
    set_list(arena, &to->base, CONDITIONS, &conditions);
}

ProtobufCMessage *autoscaler_v1_from_stored(arena_t *arena, const ProtobufCMessage *obj) {
    const AutoscalingV2__HorizontalPodAutoscaler *from =
        (const AutoscalingV2__HorizontalPodAutoscaler *)obj;
    Autoscaling__HorizontalPodAutoscaler *to =
        MSG_NEW(arena, Autoscaling__HorizontalPodAutoscaler,
                autoscaling__horizontal_pod_autoscaler__descriptor);
    to->metadata = from->metadata ? msg_dup(arena, &from->metadata->base) : NULL;
    drop_annotations(arena, &to->base);
    if (from->spec) spec_to_v1(arena, to, from->spec);
    if (from->status) status_to_v1(arena, to, from->status);
    return &to->base;
}

// ---- v1 to v2 -----------------------------------------------------------------------------------
AutoscalingV2__MetricSpec *autoscaler_cpu_metric(arena_t *arena, int32_t percent) {
    AutoscalingV2__MetricSpec *metric =
        MSG_NEW(arena, AutoscalingV2__MetricSpec, autoscaling_v2__metric_spec__descriptor);
    metric->type = "Resource";
    metric->resource = MSG_NEW(arena, AutoscalingV2__ResourceMetricSource,
                               autoscaling_v2__resource_metric_source__descriptor);
    metric->resource->name = "cpu";
    metric->resource->target =
        MSG_NEW(arena, AutoscalingV2__MetricTarget, autoscaling_v2__metric_target__descriptor);
    metric->resource->target->type = "Utilization";
    SET_NUM(metric->resource->target, averageutilization, percent);
    return metric;
}

static void spec_from_v1(arena_t *arena, AutoscalingV2__HorizontalPodAutoscaler *to,
                         const Autoscaling__HorizontalPodAutoscaler *obj) {
    const Autoscaling__HorizontalPodAutoscalerSpec *from = obj->spec;
    const node_t *others = list_in(arena, &obj->base, METRICS);
    AutoscalingV2__HorizontalPodAutoscalerSpec *spec = to->spec;
    if (from->scaletargetref)
        spec->scaletargetref =
            workload_repack(arena, &from->scaletargetref->base,
                            &autoscaling_v2__cross_version_object_reference__descriptor);
    spec->has_minreplicas = from->has_minreplicas;
    spec->minreplicas = from->minreplicas;
    SET_NUM(spec, maxreplicas, from->maxreplicas);
    spec->metrics = ARENA_ARRAY(arena, AutoscalingV2__MetricSpec *, node_len(others) + 1);
    for (const node_t *n = others ? others->first : NULL; n; n = n->next) {
        void *metric = n->type == NODE_MAP
                           ? message_of(arena, &autoscaling_v2__metric_spec__descriptor,
                                        convert_metric(arena, n, true, false))
                           : NULL;
        if (metric) spec->metrics[spec->n_metrics++] = metric;
    }
    if (from->has_targetcpuutilizationpercentage)
        spec->metrics[spec->n_metrics++] =
            autoscaler_cpu_metric(arena, from->targetcpuutilizationpercentage);
    const char *text = object_annotation(&obj->base, BEHAVIOR);
    node_t *behavior;
    why_t why;
    if (!text || node_parse_json(arena, text, strlen(text), CODEC_NODES_MAX, &behavior, &why))
        return;
    change_initials(arena, behavior, tolower);
    spec->behavior =
        message_of(arena, &autoscaling_v2__horizontal_pod_autoscaler_behavior__descriptor,
                   behavior);
}

static AutoscalingV2__MetricStatus *cpu_status(arena_t *arena, int32_t percent) {
    AutoscalingV2__MetricStatus *metric =
        MSG_NEW(arena, AutoscalingV2__MetricStatus, autoscaling_v2__metric_status__descriptor);
    metric->type = "Resource";
    fill_message(arena, metric, "resource");
    metric->resource->name = "cpu";
    fill_message(arena, metric->resource, "current");
    SET_NUM(metric->resource->current, averageutilization, percent);
    fill_message(arena, metric->resource->current, "averageValue");
    metric->resource->current->averagevalue->string = "0"; // the annotation of v1 always has one
    return metric;
}

static void status_from_v1(arena_t *arena, AutoscalingV2__HorizontalPodAutoscaler *to,
                           const Autoscaling__HorizontalPodAutoscaler *obj) {
    const Autoscaling__HorizontalPodAutoscalerStatus *from = obj->status;
    const node_t *metrics = list_in(arena, &obj->base, STATUSES),
                 *conditions = list_in(arena, &obj->base, CONDITIONS);
    AutoscalingV2__HorizontalPodAutoscalerStatus *status = to->status;
    status->has_observedgeneration = from->has_observedgeneration;
    status->observedgeneration = from->observedgeneration;
    status->lastscaletime = from->lastscaletime ? msg_dup(arena, &from->lastscaletime->base) : NULL;
    SET_NUM(status, currentreplicas, from->currentreplicas);
    SET_NUM(status, desiredreplicas, from->desiredreplicas);
    status->currentmetrics =
        ARENA_ARRAY(arena, AutoscalingV2__MetricStatus *, node_len(metrics) + 1);
    for (const node_t *n = metrics ? metrics->first : NULL; n; n = n->next) {
        void *metric = n->type == NODE_MAP
                           ? message_of(arena, &autoscaling_v2__metric_status__descriptor,
                                        convert_metric(arena, n, true, true))
                           : NULL;
        if (metric) status->currentmetrics[status->n_currentmetrics++] = metric;
    }
    if (!status->n_currentmetrics && from->has_currentcpuutilizationpercentage)
        status->currentmetrics[status->n_currentmetrics++] =
            cpu_status(arena, from->currentcpuutilizationpercentage);
    status->conditions = ARENA_ARRAY(arena, AutoscalingV2__HorizontalPodAutoscalerCondition *,
                                     node_len(conditions) + 1);
    for (const node_t *n = conditions ? conditions->first : NULL; n; n = n->next) {
        void *condition =
            message_of(arena, &autoscaling_v2__horizontal_pod_autoscaler_condition__descriptor, n);
        if (condition) status->conditions[status->n_conditions++] = condition;
    }
}

ProtobufCMessage *autoscaler_v1_to_stored(arena_t *arena, const ProtobufCMessage *obj) {
    const Autoscaling__HorizontalPodAutoscaler *from =
        (const Autoscaling__HorizontalPodAutoscaler *)obj;
    AutoscalingV2__HorizontalPodAutoscaler *to =
        MSG_NEW(arena, AutoscalingV2__HorizontalPodAutoscaler,
                autoscaling_v2__horizontal_pod_autoscaler__descriptor);
    to->metadata = from->metadata ? msg_dup(arena, &from->metadata->base) : NULL;
    fill_message(arena, to, "spec");
    fill_message(arena, to, "status");
    if (from->spec) spec_from_v1(arena, to, from);
    if (from->status) status_from_v1(arena, to, from);
    drop_annotations(arena, &to->base);
    return &to->base;
}
