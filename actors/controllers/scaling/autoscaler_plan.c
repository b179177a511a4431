#include "actors/controllers/scaling/autoscaler_plan.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/fill.h"
#include "runtime/api/message/repeated.h"

typedef AutoscalingV2__HorizontalPodAutoscalerStatus autoscaler_status_t;
typedef AutoscalingV2__HorizontalPodAutoscalerCondition autoscaler_condition_t;
typedef AutoscalingV2__HPAScalingRules autoscaler_rules_t;

enum {
    DOWN_WINDOW_S = 300, // where the autoscaler names none
    PAST_MAX_MS = 3600 * 1000,
    UP_LEAST = 4, // without a behavior: to twice as many, or to this
};

void autoscaler_past_done(autoscaler_past_t *past) {
    vec_done(&past->wanted);
    vec_done(&past->changes);
}

// One of each metric; of all metrics, and of the scale.
static size_t events_max(const autoscaler_view_t *v) { return v->hpa->spec->n_metrics + 2; }

// ---- status and events --------------------------------------------------------------------------
typedef struct {
    const autoscaler_view_t *v;
    arena_t *arena;
    autoscaler_plan_t *plan;
    autoscaler_status_t *status;
} draft_t;

static void tell(draft_t *d, const char *type, const char *reason, const char *message) {
    assert(d->plan->events_len < events_max(d->v));
    d->plan->events[d->plan->events_len++] = (autoscaler_event_t){type, reason, message};
}

// The newest condition stands first, as in Kubernetes.
static void set_condition(draft_t *d, const char *type, bool is_true, const char *reason,
                          const char *message) {
    autoscaler_status_t *s = d->status;
    autoscaler_condition_t *condition = NULL;
    for (size_t i = 0; i < s->n_conditions && !condition; i++)
        if (streq(or_empty(s->conditions[i]->type), type)) condition = s->conditions[i];
    if (!condition) {
        condition = MSG_NEW(d->arena, autoscaler_condition_t,
                            autoscaling_v2__horizontal_pod_autoscaler_condition__descriptor);
        REPEATED_ADD(d->arena, s, conditions, condition);
    }
    const char *state = is_true ? "True" : "False";
    if (!streq(or_empty(condition->status), state))
        condition->lasttransitiontime = time_new(d->arena, d->v->load.now_wall_ms / 1000 * 1000);
    condition->type = type;
    condition->status = state;
    condition->reason = reason;
    condition->message = message;
}

static autoscaler_status_t *status_copy(const autoscaler_view_t *v, arena_t *arena) {
    return v->hpa->status ? msg_dup(arena, &v->hpa->status->base)
                          : MSG_NEW(arena, autoscaler_status_t,
                                    autoscaling_v2__horizontal_pod_autoscaler_status__descriptor);
}

// ---- metrics ------------------------------------------------------------------------------------
typedef AutoscalingV2__MetricValueStatus value_t;

static Resource__Quantity *quantity_of(arena_t *arena, int64_t milli) {
    Resource__Quantity *amount = MSG_NEW(arena, Resource__Quantity, resource__quantity__descriptor);
    amount->string = quantity_canonical(arena, arena_printf(arena, "%lldm", (long long)milli));
    return amount;
}

static void show_value(draft_t *d, value_t *now, const load_metric_t *m,
                       const load_answer_t *answer) {
    if (m->target->has_averageutilization) SET_NUM(now, averageutilization, answer->utilization);
    now->averagevalue = quantity_of(d->arena, answer->average);
}

static void show_metric(draft_t *d, size_t i, const load_metric_t *m, const load_answer_t *answer) {
    AutoscalingV2__MetricStatus *metric = d->status->currentmetrics[i];
    metric->type = d->v->hpa->spec->metrics[i]->type;
    if (m->container) {
        AutoscalingV2__ContainerResourceMetricStatus *of =
            fill_message(d->arena, metric, "containerResource");
        of->name = m->resource;
        of->container = m->container;
        show_value(d, fill_message(d->arena, of, "current"), m, answer);
    } else {
        AutoscalingV2__ResourceMetricStatus *of = fill_message(d->arena, metric, "resource");
        of->name = m->resource;
        show_value(d, fill_message(d->arena, of, "current"), m, answer);
    }
}

typedef struct {
    const char *reason, *event, *error; // of the condition and event; of the whole
} metric_failure_t;

static metric_failure_t failure_of(draft_t *d, const load_metric_t *m, const char *why) {
    const char *event =
        arena_printf(d->arena,
                     m->target->has_averageutilization ? "failed to get %s utilization: %s"
                                                       : "failed to get %s usage: %s",
                     m->resource, why);
    return (metric_failure_t){
        m->container ? "FailedGetContainerResourceMetric" : "FailedGetResourceMetric", event,
        arena_printf(d->arena, "failed to get %s %s metric value: %s", m->resource,
                     m->container ? "container" : "resource", event)};
}

// False: the metric is of another kind.
static bool is_measurable(const AutoscalingV2__MetricSpec *m, load_metric_t *ret_metric) {
    if (streq(or_empty(m->type), "Resource") && m->resource)
        *ret_metric = (load_metric_t){m->resource->name, NULL, m->resource->target};
    else if (streq(or_empty(m->type), "ContainerResource") && m->containerresource)
        *ret_metric = (load_metric_t){m->containerresource->name, m->containerresource->container,
                                      m->containerresource->target};
    else
        return false;
    return true;
}

static const char *metric_name(arena_t *arena, const load_metric_t *m) {
    if (!m->target->has_averageutilization) return arena_printf(arena, "%s resource", m->resource);
    return arena_printf(arena, "%s %sresource utilization (percentage of request)", m->resource,
                        m->container ? "container " : "");
}

// A metric of pods, of an object, or an external one.
typedef struct {
    const char *type, *field; // "Pods", "pods"
    AutoscalingV2__MetricIdentifier *id;
    const AutoscalingV2__MetricTarget *target;
    AutoscalingV2__CrossVersionObjectReference *object;
} served_metric_t;

// Only an object's target may have both values. Its type decides.
static const AutoscalingV2__MetricTarget *object_target(arena_t *arena,
                                                        const AutoscalingV2__MetricTarget *given) {
    if (!given || !given->value || !streq(or_empty(given->type), "Value")) return given;
    AutoscalingV2__MetricTarget *target = arena_dup(arena, given, sizeof *given);
    target->averagevalue = NULL;
    return target;
}

static served_metric_t served_metric_of(arena_t *arena, const AutoscalingV2__MetricSpec *m) {
    const char *type = or_empty(m->type);
    if (streq(type, "Pods") && m->pods)
        return (served_metric_t){type, "pods", m->pods->metric, m->pods->target};
    if (streq(type, "Object") && m->object)
        return (served_metric_t){type, "object", m->object->metric,
                                 object_target(arena, m->object->target),
                                 m->object->describedobject};
    if (streq(type, "External") && m->external)
        return (served_metric_t){type, "external", m->external->metric, m->external->target};
    return (served_metric_t){0};
}

static void show_served(draft_t *d, size_t i, const served_metric_t *s,
                        const load_answer_t *answer) {
    AutoscalingV2__MetricStatus *metric = d->status->currentmetrics[i];
    value_t *now = fill_message(d->arena, fill_message(d->arena, metric, s->field), "current");
    metric->type = s->type;
    if (metric->pods) metric->pods->metric = s->id;
    if (metric->external) metric->external->metric = s->id;
    if (metric->object) {
        metric->object->metric = s->id;
        metric->object->describedobject = s->object;
    }
    if (s->target->averagevalue)
        now->averagevalue = quantity_of(d->arena, answer->average);
    else
        now->value = quantity_of(d->arena, answer->total);
}

// As ask_metric, for a metric that an APIService serves.
static bool ask_served(draft_t *d, size_t i, load_answer_t *ret_answer, const char **ret_name,
                       metric_failure_t *ret_failure) {
    const served_metric_t s = served_metric_of(d->arena, d->v->hpa->spec->metrics[i]);
    if (!s.id || !s.target || !d->v->values) {
        *ret_failure = (metric_failure_t){"InvalidMetricSourceType", "unknown metric source type",
                                          "unknown metric source type"};
        return false;
    }
    const load_metric_t m = {.target = s.target,
                             .behavior = d->v->hpa->spec->behavior,
                             .values = &d->v->values[i]};
    const char *name = or_empty(s.id->name);
    *ret_answer = m.values->failure       ? (load_answer_t){.failure = m.values->failure}
                  : streq(s.type, "Pods") ? load_replicas(&d->v->load, &m, d->arena)
                                          : load_replicas_by_total(&d->v->load, &m);
    if (ret_answer->failure) {
        const char *event =
            arena_printf(d->arena, "unable to get metric %s: %s", name, ret_answer->failure);
        *ret_failure =
            (metric_failure_t){arena_printf(d->arena, "FailedGet%sMetric", s.type), event,
                               arena_printf(d->arena, "failed to get %s metric value: %s", s.field,
                                            event)};
        return false;
    }
    show_served(d, i, &s, ret_answer);
    *ret_name =
        arena_printf(d->arena, "%s metric %s", s.object ? or_empty(s.object->kind) : s.field, name);
    return true;
}

// What one metric asks for. False: nothing, and `ret_failure` says why.
static bool ask_metric(draft_t *d, size_t i, load_answer_t *ret_answer, const char **ret_name,
                       metric_failure_t *ret_failure) {
    load_metric_t m;
    const AutoscalingV2__MetricSpec *spec = d->v->hpa->spec->metrics[i];
    if (!is_measurable(spec, &m)) return ask_served(d, i, ret_answer, ret_name, ret_failure);
    m.behavior = d->v->hpa->spec->behavior;
    if (d->v->no_metrics)
        *ret_answer = (load_answer_t){
            .failure = arena_printf(d->arena, "unable to get metrics for resource %s: %s",
                                    m.resource, d->v->no_metrics)};
    else
        *ret_answer = load_replicas(&d->v->load, &m, d->arena);
    if (ret_answer->failure) {
        *ret_failure = failure_of(d, &m, ret_answer->failure);
        return false;
    }
    show_metric(d, i, &m, ret_answer);
    *ret_name = metric_name(d->arena, &m);
    return true;
}

static void new_metrics(draft_t *d, size_t len) {
    d->status->currentmetrics = ARENA_ARRAY(d->arena, AutoscalingV2__MetricStatus *, len + 1);
    d->status->n_currentmetrics = len;
    for (size_t i = 0; i < len; i++)
        d->status->currentmetrics[i] = MSG_NEW(d->arena, AutoscalingV2__MetricStatus,
                                               autoscaling_v2__metric_status__descriptor);
}

// The largest number that a metric asks for, and that metric's name. -1: none can be trusted.
static int32_t replicas_by_metrics(draft_t *d, const char **ret_name) {
    const AutoscalingV2__HorizontalPodAutoscalerSpec *spec = d->v->hpa->spec;
    int32_t most = -1;
    size_t failed = 0;
    metric_failure_t first = {0};
    new_metrics(d, spec->n_metrics);
    for (size_t i = 0; i < spec->n_metrics; i++) {
        load_answer_t answer = {0};
        metric_failure_t failure;
        const char *name = "";
        if (!ask_metric(d, i, &answer, &name, &failure)) {
            if (!failed++) first = failure;
            tell(d, "Warning", failure.reason, failure.event);
        } else if (answer.replicas > most) {
            most = answer.replicas;
            *ret_name = name;
        }
    }
    // One that is missing might ask for more: pods are not removed then.
    if (failed == spec->n_metrics || (failed && most < d->v->load.replicas)) {
        set_condition(d, "ScalingActive", false, first.reason,
                      arena_printf(d->arena, "the HPA was unable to compute the replica count: %s",
                                   first.event));
        tell(d, "Warning", "FailedComputeMetricsReplicas",
             arena_printf(d->arena, "invalid metrics (%zu invalid out of %zu), first error is: %s",
                          failed, spec->n_metrics, first.error));
        return -1;
    }
    set_condition(d, "ScalingActive", true, "ValidMetricFound",
                  arena_printf(d->arena,
                               "the HPA was able to successfully calculate a replica count from %s",
                               *ret_name));
    return most;
}

static int32_t replicas_without_selector(draft_t *d) {
    tell(d, "Warning", "SelectorRequired", "selector is required");
    set_condition(d, "ScalingActive", false, "InvalidSelector",
                  "the HPA target's scale is missing a selector");
    tell(d, "Warning", "FailedComputeMetricsReplicas", "selector is required");
    return -1;
}

static int32_t replicas_of_shared_pods(draft_t *d) {
    tell(d, "Warning", "AmbiguousSelector", d->v->ambiguity);
    set_condition(d, "ScalingActive", false, "AmbiguousSelector", d->v->ambiguity);
    tell(d, "Warning", "FailedComputeMetricsReplicas", d->v->ambiguity);
    return -1;
}

// ---- the past -----------------------------------------------------------------------------------
static void remember(scale_pasts_t *past, int64_t now_ms, int32_t number) {
    size_t old = 0;
    while (old < past->len && past->at[old].wall_ms + PAST_MAX_MS < now_ms) old++;
    vec_remove_first(past, old);
    vec_push(past, ((scale_past_t){now_ms, number}));
}

// Pods that were added (or removed) in the last so many seconds.
static int32_t changed_since(const scale_pasts_t *past, int64_t now_ms, int32_t seconds) {
    int32_t sum = 0;
    for (size_t i = 0; i < past->len; i++)
        if (past->at[i].wall_ms > now_ms - seconds * INT64_C(1000)) sum += past->at[i].number;
    return sum;
}

static int32_t window_s(const autoscaler_rules_t *rules, int32_t otherwise) {
    return rules && rules->has_stabilizationwindowseconds ? rules->stabilizationwindowseconds
                                                          : otherwise;
}

// Recent recommendations hold a change back that would soon be undone.
static int32_t stabilize(draft_t *d, const autoscaler_past_t *past, int32_t wanted) {
    const AutoscalingV2__HorizontalPodAutoscalerBehavior *b = d->v->hpa->spec->behavior;
    int64_t now_ms = d->v->load.now_wall_ms;
    int32_t now = d->v->load.replicas, least = wanted, most = wanted;
    int64_t up_ms = window_s(b ? b->scaleup : NULL, 0) * INT64_C(1000);
    int64_t down_ms = window_s(b ? b->scaledown : NULL, DOWN_WINDOW_S) * INT64_C(1000);
    for (size_t i = 0; i < past->wanted.len; i++) {
        const scale_past_t *one = &past->wanted.at[i];
        if (one->wall_ms > now_ms - up_ms && one->number < least) least = one->number;
        if (one->wall_ms > now_ms - down_ms && one->number > most) most = one->number;
    }
    int32_t steady = !b ? most : now < least ? least : now > most ? most : now;
    if (steady == wanted)
        set_condition(d, "AbleToScale", true, "ReadyForNewScale",
                      "recommended size matches current size");
    else if (b && wanted >= now)
        set_condition(d, "AbleToScale", true, "ScaleUpStabilized",
                      "recent recommendations were lower than current one, applying the lowest "
                      "recent recommendation");
    else
        set_condition(d, "AbleToScale", true, "ScaleDownStabilized",
                      "recent recommendations were higher than current one, applying the highest "
                      "recent recommendation");
    return steady;
}

// ---- how fast -----------------------------------------------------------------------------------
// How far the policies let the number go; `sign`: up or down.
static int64_t policy_limit(const autoscaler_rules_t *rules, const scale_pasts_t *changes,
                            int64_t now_ms, int32_t now, int sign) {
    const char *select = rules->selectpolicy ? rules->selectpolicy : "Max";
    int64_t farthest = 0, nearest = INT64_MAX;
    if (streq(select, "Disabled")) return now;
    for (size_t i = 0; i < rules->n_policies; i++) {
        const AutoscalingV2__HPAScalingPolicy *p = rules->policies[i];
        int64_t start = now - changed_since(changes, now_ms, p->periodseconds);
        int64_t step = streq(or_empty(p->type), "Pods") ? p->value : (start * p->value + 99) / 100;
        int64_t change = sign * (start - now) + step; // from now on
        if (change > farthest) farthest = change;
        if (change < nearest) nearest = change;
    }
    int64_t change = streq(select, "Min") ? nearest : farthest;
    return now + sign * (change > 0 ? change : 0);
}

static int32_t limit(draft_t *d, const autoscaler_past_t *past, int32_t wanted) {
    const AutoscalingV2__HorizontalPodAutoscalerSpec *spec = d->v->hpa->spec;
    const AutoscalingV2__HorizontalPodAutoscalerBehavior *b = spec->behavior;
    int32_t now = d->v->load.replicas, min = spec->has_minreplicas ? spec->minreplicas : 1;
    int64_t now_ms = d->v->load.now_wall_ms;
    int64_t up = b && b->scaleup ? policy_limit(b->scaleup, &past->changes, now_ms, now, 1)
                 : 2 * (int64_t)now > UP_LEAST ? 2 * (int64_t)now
                                               : UP_LEAST;
    int64_t down =
        b && b->scaledown ? policy_limit(b->scaledown, &past->changes, now_ms, now, -1) : 0;
    const char *reason = "DesiredWithinRange",
               *message = "the desired count is within the acceptable range";
    int64_t allowed = wanted;
    if (allowed > up) {
        allowed = up;
        reason = "ScaleUpLimit";
        message = "the desired replica count is increasing faster than the maximum scale rate";
    }
    if (allowed < down) {
        allowed = down;
        reason = "ScaleDownLimit";
        message = "the desired replica count is decreasing faster than the maximum scale rate";
    }
    if (allowed > spec->maxreplicas) {
        allowed = spec->maxreplicas;
        reason = "TooManyReplicas";
        message = "the desired replica count is more than the maximum replica count";
    }
    if (allowed < min) {
        allowed = min;
        reason = "TooFewReplicas";
        message = "the desired replica count is less than the minimum replica count";
    }
    set_condition(d, "ScalingLimited", allowed != wanted, reason, message);
    return (int32_t)allowed;
}

// ---- the plan -----------------------------------------------------------------------------------
// Why the target gets another number of pods; NULL: it stays as it is.
static const char *rescale(draft_t *d, autoscaler_past_t *past, int32_t *ret_wanted) {
    const AutoscalingV2__HorizontalPodAutoscalerSpec *spec = d->v->hpa->spec;
    int32_t now = d->v->load.replicas, min = spec->has_minreplicas ? spec->minreplicas : 1;
    *ret_wanted = now;
    if (!now && min) {
        set_condition(d, "ScalingActive", false, "ScalingDisabled",
                      "scaling is disabled since the replica count of the target is zero");
        return NULL;
    }
    if (now > spec->maxreplicas) {
        *ret_wanted = spec->maxreplicas;
        return "Current number of replicas above Spec.MaxReplicas";
    }
    if (now < min) {
        *ret_wanted = min;
        return "Current number of replicas below Spec.MinReplicas";
    }
    const char *metric = "";
    int32_t wanted = d->v->lacks_selector ? replicas_without_selector(d)
                     : d->v->ambiguity    ? replicas_of_shared_pods(d)
                                          : replicas_by_metrics(d, &metric);
    if (wanted < 0) {
        *ret_wanted = -1;
        return NULL;
    }
    remember(&past->wanted, d->v->load.now_wall_ms, wanted);
    *ret_wanted = limit(d, past, stabilize(d, past, wanted));
    if (*ret_wanted == now) return NULL;
    return *ret_wanted > now ? arena_printf(d->arena, "%s above target", metric)
                             : "All metrics below target";
}

static draft_t draft(const autoscaler_view_t *v, arena_t *arena, autoscaler_plan_t *plan) {
    *plan = (autoscaler_plan_t){
        .replicas = -1,
        .events = ARENA_ARRAY(arena, autoscaler_event_t, events_max(v)),
    };
    return (draft_t){.v = v, .arena = arena, .plan = plan, .status = status_copy(v, arena)};
}

static void finish(draft_t *d) {
    const autoscaler_status_t *was = d->v->hpa->status;
    if (!was || !msg_equal(&d->status->base, &was->base)) d->plan->status = d->status;
}

static void set_replicas(draft_t *d, autoscaler_past_t *past, int32_t wanted, const char *reason) {
    int64_t now_ms = d->v->load.now_wall_ms;
    d->plan->replicas = wanted;
    remember(&past->changes, now_ms, wanted - d->v->load.replicas);
    d->status->lastscaletime = time_new(d->arena, now_ms / 1000 * 1000);
    set_condition(d, "AbleToScale", true, "SucceededRescale",
                  arena_printf(d->arena,
                               "the HPA controller was able to update the target scale to %d",
                               wanted));
    d->plan->rescale = arena_printf(d->arena, "New size: %d; reason: %s", wanted, reason);
}

void autoscaler_plan(const autoscaler_view_t *v, autoscaler_past_t *past, arena_t *arena,
                     autoscaler_plan_t *plan) {
    draft_t d = draft(v, arena, plan);
    if (v->no_scale) {
        tell(&d, "Warning", "FailedGetScale", v->no_scale);
        set_condition(&d, "AbleToScale", false, "FailedGetScale",
                      arena_printf(arena,
                                   "the HPA controller was unable to get the target's current "
                                   "scale: %s",
                                   v->no_scale));
    } else {
        int32_t wanted, now = v->load.replicas;
        set_condition(&d, "AbleToScale", true, "SucceededGetScale",
                      "the HPA controller was able to get the target's current scale");
        // The number that is found counts as recommended, so that a new leader removes no pods that
        // the old one wanted a moment ago.
        if (!past->wanted.len) remember(&past->wanted, v->load.now_wall_ms, now);
        const char *reason = rescale(&d, past, &wanted);
        SET_NUM(d.status, currentreplicas, now);
        if (wanted >= 0) SET_NUM(d.status, desiredreplicas, wanted);
        if (reason) set_replicas(&d, past, wanted, reason);
    }
    finish(&d);
}

void autoscaler_refused(const autoscaler_view_t *v, const char *rescale, const char *why,
                        autoscaler_past_t *past, arena_t *arena, autoscaler_plan_t *plan) {
    draft_t d = draft(v, arena, plan);
    if (past->changes.len) past->changes.len--; // the last change was not made
    tell(&d, "Warning", "FailedRescale", arena_printf(arena, "%s; error: %s", rescale, why));
    set_condition(
        &d, "AbleToScale", false, "FailedUpdateScale",
        arena_printf(arena, "the HPA controller was unable to update the target scale: %s", why));
    finish(&d);
}
