// horizontalpodautoscaler - HorizontalPodAutoscaler: as many pods as the load needs.
#include "runtime/api/kinds/autoscaling/autoscaler.h"

// ---- defaults -----------------------------------------------------------------------------------
typedef struct {
    const char *type;
    int32_t value;
} policy_row_t; // each per 15 seconds

static void rules_defaults(arena_t *arena, AutoscalingV2__HPAScalingRules *rules,
                           const policy_row_t *rows, size_t len) {
    enum { PERIOD_S = 15 };
    FILL_STR_PTR(rules->selectpolicy, "Max");
    if (rules->n_policies) return;
    rules->policies = ARENA_ARRAY(arena, AutoscalingV2__HPAScalingPolicy *, len);
    for (size_t i = 0; i < len; i++) {
        AutoscalingV2__HPAScalingPolicy *policy =
            MSG_NEW(arena, AutoscalingV2__HPAScalingPolicy,
                    autoscaling_v2__hpascaling_policy__descriptor);
        policy->type = rows[i].type;
        SET_NUM(policy, value, rows[i].value);
        SET_NUM(policy, periodseconds, PERIOD_S);
        rules->policies[rules->n_policies++] = policy;
    }
}

static void behavior_defaults(arena_t *arena, AutoscalingV2__HorizontalPodAutoscalerBehavior *b) {
    static const policy_row_t up[] = {{"Pods", 4}, {"Percent", 100}}, down[] = {{"Percent", 100}};
    FILL_MSG(arena, b->scaleup, AutoscalingV2__HPAScalingRules,
             autoscaling_v2__hpascaling_rules__descriptor);
    FILL_MSG(arena, b->scaledown, AutoscalingV2__HPAScalingRules,
             autoscaling_v2__hpascaling_rules__descriptor);
    FILL_PTR(b->scaleup, stabilizationwindowseconds, 0);
    rules_defaults(arena, b->scaleup, up, LENGTH_OF(up));
    rules_defaults(arena, b->scaledown, down, LENGTH_OF(down));
}

static void hpa_defaults(arena_t *arena, ProtobufCMessage *obj) {
    AutoscalingV2__HorizontalPodAutoscaler *hpa = (AutoscalingV2__HorizontalPodAutoscaler *)obj;
    object_meta(arena, obj);
    fill_message(arena, obj, "status");
    AutoscalingV2__HorizontalPodAutoscalerSpec *spec = fill_message(arena, hpa, "spec");
    fill_message(arena, spec, "scaleTargetRef");
    FILL_PTR(spec, minreplicas, 1);
    if (!spec->n_metrics) {
        spec->metrics = ARENA_ARRAY(arena, AutoscalingV2__MetricSpec *, 1);
        spec->metrics[spec->n_metrics++] = autoscaler_cpu_metric(arena, CPU_UTILIZATION_DEFAULT);
    }
    if (spec->behavior) behavior_defaults(arena, spec->behavior);
}

static void hpa_v1_defaults(arena_t *arena, ProtobufCMessage *obj) {
    object_meta(arena, obj);
    fill_int(fill_message(arena, obj, "spec"), "minReplicas", 1);
    fill_message(arena, obj, "status");
}

// ---- metrics as texts ---------------------------------------------------------------------------
#define UNKNOWN "<unknown>"

static const char *quantity_or(const Resource__Quantity *q, const char *otherwise) {
    return q ? or_empty(q->string) : otherwise;
}

// What a metric is compared with, and how much there is; of any type.
typedef struct {
    const AutoscalingV2__MetricTarget *target;
    const AutoscalingV2__MetricValueStatus *current; // NULL: not known
    const char *resource;                            // NULL: no resource of the pods
} metric_view_t;

static metric_view_t metric_view(const AutoscalingV2__MetricSpec *spec,
                                 const AutoscalingV2__MetricStatus *status) {
    static const char *const fields[] = {"object", "external", "pods", "resource",
                                         "containerResource"};
    for (size_t i = 0; i < LENGTH_OF(fields); i++) {
        const void *source = field_message(spec, fields[i]);
        if (!source) continue;
        bool is_resource = i >= LENGTH_OF(fields) - 2;
        return (metric_view_t){
            .target = field_message(source, "target"),
            .current = field_message(field_message(status, fields[i]), "current"),
            .resource = is_resource ? field_str(source, "name") : NULL,
        };
    }
    return (metric_view_t){0};
}

static const char *percent_text(arena_t *a, bool is_known, int32_t percent, const char *otherwise) {
    return is_known ? arena_printf(a, "%d%%", percent) : otherwise;
}

static const char *metric_cell(arena_t *a, const AutoscalingV2__MetricSpec *spec,
                               const AutoscalingV2__MetricStatus *status) {
    metric_view_t v = metric_view(spec, status);
    if (!v.target) return "<unknown type>";
    const AutoscalingV2__MetricValueStatus *now = v.current;
    if (v.target->averagevalue) {
        const char *current = quantity_or(now ? now->averagevalue : NULL, UNKNOWN);
        const char *target = quantity_or(v.target->averagevalue, "0");
        if (v.resource) return arena_printf(a, "%s: %s/%s", v.resource, current, target);
        return arena_printf(a, "%s/%s%s", current, target, spec->pods ? "" : " (avg)");
    }
    if (!v.resource)
        return arena_printf(a, "%s/%s", quantity_or(now ? now->value : NULL, UNKNOWN),
                            quantity_or(v.target->value, "0"));
    return arena_printf(a, "%s: %s/%s", v.resource,
                        percent_text(a, now && now->has_averageutilization,
                                     now ? now->averageutilization : 0, UNKNOWN),
                        percent_text(a, v.target->has_averageutilization,
                                     v.target->averageutilization, "<auto>"));
}

static const AutoscalingV2__MetricStatus *
status_at(const AutoscalingV2__HorizontalPodAutoscalerStatus *status, size_t i) {
    return status && i < status->n_currentmetrics ? status->currentmetrics[i] : NULL;
}

// ---- columns ------------------------------------------------------------------------------------
CELL(hpa_reference, ProtobufCMessage) {
    const void *ref = field_message(field_message(o, "spec"), "scaleTargetRef");
    return ref ? arena_printf(a, "%s/%s", field_str(ref, "kind"), field_str(ref, "name")) : "/";
}

CELL(hpa_targets, AutoscalingV2__HorizontalPodAutoscaler) {
    enum { SHOWN_MAX = 2 };
    size_t len = o->spec ? o->spec->n_metrics : 0;
    text_t out = {.arena = a};
    for (size_t i = 0; i < len && i < SHOWN_MAX; i++)
        text_addf(&out, "%s%s", i ? ", " : "",
                  metric_cell(a, o->spec->metrics[i], status_at(o->status, i)));
    if (len > SHOWN_MAX) text_addf(&out, " + %zu more...", len - SHOWN_MAX);
    return or_none(text_str(&out));
}

static const char *hpa_v1_targets(arena_t *a, const ProtobufCMessage *obj, int64_t now_ms) {
    return hpa_targets(a, autoscaler_v1_to_stored(a, obj), now_ms);
}

static const char *replicas_text(arena_t *a, const void *obj, const char *part, const char *name) {
    const void *msg = field_message(obj, part);
    return cell_number(a, msg ? field_int(msg, name) : 0);
}

CELL(hpa_min, ProtobufCMessage) {
    const void *spec = field_message(o, "spec");
    return spec && field_is_set(spec, "minReplicas") ? replicas_text(a, o, "spec", "minReplicas")
                                                     : "<unset>";
}
CELL(hpa_max, ProtobufCMessage) { return replicas_text(a, o, "spec", "maxReplicas"); }
CELL(hpa_replicas, ProtobufCMessage) { return replicas_text(a, o, "status", "currentReplicas"); }

#define HPA_COLUMNS(targets)                                                     \
    {                                                                            \
        COLUMN_NAME,                                                             \
        {"Reference", "What is scaled.", 0, hpa_reference},                      \
        {"Targets", "Current and wanted value of each metric.", 0, targets},     \
        {"MinPods", "The least pods.", 0, hpa_min},                              \
        {"MaxPods", "The most pods.", 0, hpa_max, COLUMN_COUNT},                 \
        {"Replicas", "How many pods there are.", 0, hpa_replicas, COLUMN_COUNT}, \
        COLUMN_AGE,                                                              \
        COLUMNS_END,                                                             \
    }
static const column_t hpa_columns[] = HPA_COLUMNS(hpa_targets);
static const column_t hpa_v1_columns[] = HPA_COLUMNS(hpa_v1_targets);

// ---- description --------------------------------------------------------------------------------
static void describe_value(page_t *page, const AutoscalingV2__MetricTarget *target,
                           const AutoscalingV2__MetricValueStatus *now, bool is_average) {
    const Resource__Quantity *current = !now ? NULL : is_average ? now->averagevalue : now->value;
    page_add(page, 0, "\t%s / %s\n", quantity_or(current, UNKNOWN),
             quantity_or(is_average ? target->averagevalue : target->value, "0"));
}

static void describe_resource(page_t *page, const metric_view_t *v) {
    const AutoscalingV2__MetricValueStatus *now = v->current;
    if (v->target->averagevalue) {
        page_add(page, 0, ":");
        describe_value(page, v->target, now, true);
        return;
    }
    const char *current = now && now->has_averageutilization
                              ? arena_printf(page->arena, "%d%% (%s)", now->averageutilization,
                                             quantity_or(now->averagevalue, "0"))
                              : UNKNOWN;
    page_add(page, 1, "(as a percentage of request):\t%s / %s\n", current,
             percent_text(page->arena, v->target->has_averageutilization,
                          v->target->averageutilization, "<auto>"));
}

static const char *text_of(const void *msg, const char *field) {
    return msg ? field_str(msg, field) : "";
}

static void describe_metric(page_t *page, const AutoscalingV2__MetricSpec *m,
                            const AutoscalingV2__MetricStatus *status) {
    metric_view_t v = metric_view(m, status);
    if (!v.target) {
        page_add(page, 1, "<unknown metric type \"%s\">\n", or_empty(m->type));
        return;
    }
    bool is_average = v.target->averagevalue;
    const char *what = is_average ? "(target average value):" : "(target value):";
    if (m->external)
        page_add(page, 1, "\"%s\" %s", text_of(m->external->metric, "name"), what);
    else if (m->pods)
        page_add(page, 1, "\"%s\" on pods:", text_of(m->pods->metric, "name"));
    else if (m->object)
        page_add(page, 1, "\"%s\" on %s/%s %s", text_of(m->object->metric, "name"),
                 text_of(m->object->describedobject, "kind"),
                 text_of(m->object->describedobject, "name"), what);
    else if (m->containerresource)
        page_add(page, 1, "resource %s of container \"%s\" on pods", v.resource,
                 or_empty(m->containerresource->container));
    else
        page_add(page, 1, "resource %s on pods", v.resource);
    if (v.resource)
        describe_resource(page, &v);
    else
        describe_value(page, v.target, v.current, is_average);
}

static void describe_rules(page_t *page, const char *title,
                           const AutoscalingV2__HPAScalingRules *rules) {
    if (!rules) return;
    page_add(page, 1, "%s:\n", title);
    if (rules->has_stabilizationwindowseconds)
        page_add(page, 2, "Stabilization Window: %d seconds\n", rules->stabilizationwindowseconds);
    if (!rules->n_policies) return;
    page_add(page, 2, "Select Policy: %s\n", rules->selectpolicy ? rules->selectpolicy : "Max");
    page_add(page, 2, "Policies:\n");
    for (size_t i = 0; i < rules->n_policies; i++) {
        const AutoscalingV2__HPAScalingPolicy *p = rules->policies[i];
        page_add(page, 3, "- Type: %s\tValue: %d\tPeriod: %d seconds\n", or_empty(p->type),
                 p->value, p->periodseconds);
    }
}

static void describe_hpa(page_t *page, const ProtobufCMessage *obj) {
    const AutoscalingV2__HorizontalPodAutoscaler *hpa =
        (const AutoscalingV2__HorizontalPodAutoscaler *)obj;
    const AutoscalingV2__HorizontalPodAutoscalerSpec *spec = hpa->spec;
    const AutoscalingV2__HorizontalPodAutoscalerStatus *status = hpa->status;
    int64_t now_ms = page->now_wall_ms;
    page_meta(page, obj);
    page_add(page, 0, "CreationTimestamp:\t%s\n",
             page_time(page, time_wall_ms(object_meta_read(obj)->creationtimestamp)));
    page_add(page, 0, "Reference:\t%s\n", hpa_reference(page->arena, obj, now_ms));
    page_add(page, 0, "Metrics:\t( current / target )\n");
    for (size_t i = 0; spec && i < spec->n_metrics; i++)
        describe_metric(page, spec->metrics[i], status_at(status, i));
    page_add(page, 0, "Min replicas:\t%s\n", hpa_min(page->arena, obj, now_ms));
    page_add(page, 0, "Max replicas:\t%s\n", hpa_max(page->arena, obj, now_ms));
    if (spec && spec->behavior) {
        page_add(page, 0, "Behavior:\n");
        describe_rules(page, "Scale Up", spec->behavior->scaleup);
        describe_rules(page, "Scale Down", spec->behavior->scaledown);
    }
    page_add(page, 0, "%s pods:\t%d current / %d desired\n",
             spec && spec->scaletargetref ? or_empty(spec->scaletargetref->kind) : "",
             status ? status->currentreplicas : 0, status ? status->desiredreplicas : 0);
    if (status && status->n_conditions) {
        page_add(page, 0, "Conditions:\n");
        page_add(page, 1, "Type\tStatus\tReason\tMessage\n");
        page_add(page, 1, "----\t------\t------\t-------\n");
        for (size_t i = 0; i < status->n_conditions; i++) {
            const AutoscalingV2__HorizontalPodAutoscalerCondition *c = status->conditions[i];
            page_add(page, 1, "%s\t%s\t%s\t%s\n", or_empty(c->type), or_empty(c->status),
                     or_empty(c->reason), or_empty(c->message));
        }
    }
    page_events(page);
}

static void describe_hpa_v1(page_t *page, const ProtobufCMessage *obj) {
    describe_hpa(page, autoscaler_v1_to_stored(page->arena, obj));
}

// ---- the rows -----------------------------------------------------------------------------------
#define HPA_IN_ANY_VERSION                                                             \
    .group = "autoscaling", .name = "HorizontalPodAutoscaler",                         \
    .plural = "horizontalpodautoscalers", .singular = "horizontalpodautoscaler",       \
    .short_names = "hpa", .categories = "all", .verbs = ALL_VERBS, .namespaced = true, \
    .strategy = WITH_STATUS, .storage_prefix = "horizontalpodautoscalers",             \
    .subresources = with_status

const kind_t horizontalpodautoscaler_kind = {
    HPA_IN_ANY_VERSION,
    .version = "v2",
    .type = &autoscaling_v2__horizontal_pod_autoscaler__descriptor,
    .list_type = &autoscaling_v2__horizontal_pod_autoscaler_list__descriptor,
    .defaults = hpa_defaults,
    .prepare_create = status_prepare_create,
    .prepare_update = keep_status,
    .prepare_status = keep_spec,
    .validate = autoscaler_validate,
    .validate_status = autoscaler_validate_status,
    .columns = hpa_columns,
    .describe = describe_hpa,
};

const kind_t horizontalpodautoscaler_v1_kind = {
    HPA_IN_ANY_VERSION,
    .version = "v1",
    .type = &autoscaling__horizontal_pod_autoscaler__descriptor,
    .list_type = &autoscaling__horizontal_pod_autoscaler_list__descriptor,
    .stored_as = &horizontalpodautoscaler_kind,
    .to_stored = autoscaler_v1_to_stored,
    .from_stored = autoscaler_v1_from_stored,
    .defaults = hpa_v1_defaults,
    .columns = hpa_v1_columns,
    .describe = describe_hpa_v1,
};
