#include "cli/troupectl/make/make_limits.h"
#include "cli/troupectl/ctl.h"
#include "runtime/api/helpers/quantities.h"
#include "runtime/api/message/fill.h"
#include "runtime/format/number.h"

// ---- quotas -------------------------------------------------------------------------------------
static err_t read_hard(quantities_t *hard, const char *text, why_t *why) {
    char *rest = arena_strdup(hard->arena, text), *pair;
    while ((pair = strsep(&rest, ","))) {
        char *equals = strchr(pair, '=');
        quantity_t q;
        if (!equals || strchr(equals + 1, '='))
            return why_set(why, ERR_USAGE,
                           "Invalid argument syntax %s, expected <resource>=<value>", pair);
        *equals = 0;
        if (quantity_parse(equals + 1, &q))
            return why_set(why, ERR_USAGE,
                           "quantities must match the regular expression "
                           "'^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'");
        quantities_add(hard, pair, q, equals + 1);
    }
    return ERR_OK;
}

static err_t read_scopes(arena_t *arena, const char *text, Core__ResourceQuotaSpec *spec,
                         why_t *why) {
    char *rest = arena_strdup(arena, text), *scope;
    spec->scopes = ARENA_ARRAY(arena, const char *, strlen(text) + 1);
    while ((scope = strsep(&rest, ","))) {
        if (!*scope) return why_set(why, ERR_USAGE, "invalid resource quota scope \"\"");
        spec->scopes[spec->n_scopes++] = scope;
    }
    return ERR_OK;
}

Core__ResourceQuota *make_quota(arena_t *arena, const char *name, const flags_t *o, why_t *why) {
    Core__ResourceQuota *quota =
        MSG_NEW(arena, Core__ResourceQuota, core__resource_quota__descriptor);
    quantities_t hard = {.arena = arena};
    object_meta(arena, &quota->base)->name = name;
    quota->spec = MSG_NEW(arena, Core__ResourceQuotaSpec, core__resource_quota_spec__descriptor);
    if (!is_empty(o->hard) && read_hard(&hard, o->hard, why)) return NULL;
    if (!is_empty(o->scopes) && read_scopes(arena, o->scopes, quota->spec, why)) return NULL;
    quota->spec->hard = quantities_write(&hard, &core__resource_quota_spec__hard_entry__descriptor);
    quota->spec->n_hard = hard.len;
    return quota;
}

// ---- disruption budgets -------------------------------------------------------------------------
// A number or a percentage; NULL: neither.
static Intstr__IntOrString *read_amount(arena_t *arena, const char *text) {
    size_t digits = strspn(text, "0123456789");
    int64_t number;
    if (!digits) return NULL;
    if (streq(text + digits, "%")) return intstr_str(arena, text);
    return number_parse(text, 0, INT32_MAX, &number) ? intstr_int(arena, (int32_t)number) : NULL;
}

static const char *budget_refusal(const flags_t *o) {
    bool has_min = !is_empty(o->min_available), has_max = !is_empty(o->max_unavailable);
    if (is_empty(o->selector)) return "a selector must be specified";
    if (!has_min && !has_max) return "one of min-available or max-unavailable must be specified";
    if (has_min && has_max) return "min-available and max-unavailable cannot be both specified";
    return NULL;
}

Policy__PodDisruptionBudget *make_budget(arena_t *arena, const char *name, const flags_t *o,
                                         why_t *why) {
    const char *refusal = budget_refusal(o);
    if (refusal) return why_set(why, ERR_USAGE, "%s", refusal), NULL;
    Policy__PodDisruptionBudget *budget =
        MSG_NEW(arena, Policy__PodDisruptionBudget, policy__pod_disruption_budget__descriptor);
    object_meta(arena, &budget->base)->name = name;
    Policy__PodDisruptionBudgetSpec *spec = fill_message(arena, budget, "spec");
    Core__Pod *carrier = MSG_NEW(arena, Core__Pod, core__pod__descriptor);
    if (make_labels(arena, &carrier->base, o->selector, why)) return NULL;
    spec->selector = MSG_NEW(arena, Meta__LabelSelector, meta__label_selector__descriptor);
    spec->selector->n_matchlabels = carrier->metadata->n_labels;
    spec->selector->matchlabels =
        ARENA_ARRAY(arena, Meta__LabelSelector__MatchLabelsEntry *, carrier->metadata->n_labels);
    for (size_t i = 0; i < carrier->metadata->n_labels; i++) {
        Meta__LabelSelector__MatchLabelsEntry *entry =
            MSG_NEW(arena, Meta__LabelSelector__MatchLabelsEntry,
                    meta__label_selector__match_labels_entry__descriptor);
        entry->key = carrier->metadata->labels[i]->key;
        entry->value = carrier->metadata->labels[i]->value;
        spec->selector->matchlabels[i] = entry;
    }
    bool has_min = !is_empty(o->min_available);
    Intstr__IntOrString *amount =
        read_amount(arena, has_min ? o->min_available : o->max_unavailable);
    if (!amount)
        return why_set(why, ERR_USAGE, "invalid format specified for %s",
                       has_min ? "min-available" : "max-unavailable"),
               NULL;
    *(has_min ? &spec->minavailable : &spec->maxunavailable) = amount;
    return budget;
}

// ---- priority classes ---------------------------------------------------------------------------
Scheduling__PriorityClass *make_priority_class(arena_t *arena, const char *name, const flags_t *o,
                                               why_t *why) {
    Scheduling__PriorityClass *class =
        MSG_NEW(arena, Scheduling__PriorityClass, scheduling__priority_class__descriptor);
    int64_t value = 0;
    if (o->value && !number_parse(o->value, INT32_MIN, INT32_MAX, &value))
        return why_set(why, ERR_USAGE, "invalid argument \"%s\" for \"--value\" flag", o->value),
               NULL;
    object_meta(arena, &class->base)->name = name;
    SET_NUM(class, value, (int32_t)value);
    SET_NUM(class, globaldefault, o->global_default);
    class->description = o->description;
    class->preemptionpolicy = o->preemption_policy ? o->preemption_policy : "PreemptLowerPriority";
    return class;
}

// ---- autoscalers --------------------------------------------------------------------------------
// "70%" of the requests, or an amount; a bare number has `unit`.
static err_t add_metric(arena_t *arena, AutoscalingV2__HorizontalPodAutoscalerSpec *spec,
                        const char *resource, const char *text, const char *unit, why_t *why) {
    size_t digits = strspn(text, "0123456789.");
    int64_t percent;
    quantity_t q;
    AutoscalingV2__MetricSpec *metric =
        MSG_NEW(arena, AutoscalingV2__MetricSpec, autoscaling_v2__metric_spec__descriptor);
    metric->type = "Resource";
    metric->resource = MSG_NEW(arena, AutoscalingV2__ResourceMetricSource,
                               autoscaling_v2__resource_metric_source__descriptor);
    metric->resource->name = resource;
    AutoscalingV2__MetricTarget *target = fill_message(arena, metric->resource, "target");
    if (text[digits] == '%') {
        const char *number = arena_strndup(arena, text, digits);
        if (text[digits + 1] || !number_parse(number, 0, INT32_MAX, &percent))
            return why_set(why, ERR_USAGE, "invalid percentage value: %s", number);
        target->type = "Utilization";
        SET_NUM(target, averageutilization, (int32_t)percent);
    } else {
        const char *amount = text[digits] ? text : arena_printf(arena, "%s%s", text, unit);
        if (!digits || quantity_parse(amount, &q))
            return why_set(why, ERR_USAGE, "invalid resource %s value: %s", resource, text);
        target->type = "AverageValue";
        target->averagevalue = MSG_NEW(arena, Resource__Quantity, resource__quantity__descriptor);
        target->averagevalue->string = quantity_canonical(arena, amount);
    }
    spec->metrics[spec->n_metrics++] = metric;
    return ERR_OK;
}

static err_t add_metrics(arena_t *arena, AutoscalingV2__HorizontalPodAutoscalerSpec *spec,
                         const flags_t *o, why_t *why) {
    enum { METRICS_MAX = 2 };
    spec->metrics = ARENA_ARRAY(arena, AutoscalingV2__MetricSpec *, METRICS_MAX);
    const char *cpu = o->cpu;
    if (o->cpu_percent && cpu)
        return why_set(why, ERR_USAGE, "--cpu-percent and --cpu are mutually exclusive");
    if (o->cpu_percent) cpu = arena_printf(arena, "%s%%", o->cpu_percent);
    err_t err = cpu ? add_metric(arena, spec, "cpu", cpu, "m", why) : ERR_OK;
    return err || !o->memory ? err : add_metric(arena, spec, "memory", o->memory, "Mi", why);
}

AutoscalingV2__HorizontalPodAutoscaler *make_autoscaler(arena_t *arena, const kind_t *kind,
                                                        const char *name, const flags_t *o,
                                                        why_t *why) {
    int64_t min = -1, max = -1;
    if (o->min && !number_parse(o->min, -1, INT32_MAX, &min))
        return why_set(why, ERR_USAGE, "invalid argument \"%s\" for \"--min\" flag", o->min), NULL;
    if (o->max && !number_parse(o->max, -1, INT32_MAX, &max))
        return why_set(why, ERR_USAGE, "invalid argument \"%s\" for \"--max\" flag", o->max), NULL;
    if (max < 1)
        return why_set(why, ERR_USAGE,
                       "--max=MAXPODS is required and must be at least 1, max: %lld",
                       (long long)max),
               NULL;
    if (max < min)
        return why_set(why, ERR_USAGE,
                       "--max=MAXPODS must be larger or equal to --min=MINPODS, max: %lld, min: "
                       "%lld",
                       (long long)max, (long long)min),
               NULL;
    AutoscalingV2__HorizontalPodAutoscaler *hpa =
        MSG_NEW(arena, AutoscalingV2__HorizontalPodAutoscaler,
                autoscaling_v2__horizontal_pod_autoscaler__descriptor);
    object_meta(arena, &hpa->base)->name = o->name ? o->name : name;
    AutoscalingV2__HorizontalPodAutoscalerSpec *spec = fill_message(arena, hpa, "spec");
    AutoscalingV2__CrossVersionObjectReference *ref = fill_message(arena, spec, "scaleTargetRef");
    ref->apiversion = kind_api_version(arena, kind);
    ref->kind = kind->name;
    ref->name = name;
    SET_NUM(spec, maxreplicas, (int32_t)max);
    if (min > 0) SET_NUM(spec, minreplicas, (int32_t)min);
    return add_metrics(arena, spec, o, why) ? NULL : hpa;
}
