// autoscaler_plan: an autoscaler and what its pods use go in, the number of pods comes out.
#include "actors/controllers/scaling/autoscaler_plan.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

enum { NOW_S = 100000, PODS_MAX = 8 };

#define HPA(metric)                                                     \
    "metadata.name=h; spec.minReplicas=1; spec.maxReplicas=5; "         \
    "spec.metrics[0].type=Resource; spec.metrics[0].resource.name=cpu;" \
    "spec.metrics[0].resource.target." metric

static Core__Pod *ready_pod(arena_t *arena) {
    return build(arena, &core__pod__descriptor,
                 "metadata.name=p; spec.containers[0].name=c; "
                 "spec.containers[0].resources.requests[cpu]=100m; status.phase=Running; "
                 "status.startTime=1000; status.conditions[0].type=Ready; "
                 "status.conditions[0].status=True; status.conditions[0].lastTransitionTime=1010");
}

static const MetricsV1beta1__PodMetrics *usage(arena_t *arena, int64_t cpu_milli) {
    return build(arena, &metrics_v1beta1__pod_metrics__descriptor,
                 arena_printf(arena,
                              "timestamp=%d; containers[0].name=c; containers[0].usage[cpu]=%dm",
                              NOW_S, (int)cpu_milli));
}

static const AutoscalingV2__HorizontalPodAutoscalerCondition *
condition(const autoscaler_plan_t *plan, const char *type) {
    for (size_t i = 0; plan->status && i < plan->status->n_conditions; i++)
        if (streq(plan->status->conditions[i]->type, type)) return plan->status->conditions[i];
    cr_assert_fail("no condition %s", type);
    return NULL;
}

typedef struct {
    int32_t replicas;
    int64_t cpu_milli; // of each
    int32_t want;      // -1: it stays as it is
    const char *limited;
} autoscaler_plan_row_t;

static void expect_row(const char *hpa, const autoscaler_plan_row_t *row) {
    arena_t arena = {0};
    autoscaler_past_t past = {0};
    load_pod_t pods[PODS_MAX] = {0};
    for (int32_t i = 0; i < row->replicas; i++)
        pods[i] = (load_pod_t){ready_pod(&arena), usage(&arena, row->cpu_milli)};
    autoscaler_view_t view = {
        .hpa = build(&arena, &autoscaling_v2__horizontal_pod_autoscaler__descriptor, hpa),
        .load = {pods, (size_t)row->replicas, row->replicas, NOW_S * INT64_C(1000)},
    };
    vec_push(&past.wanted, ((scale_past_t){1, 1})); // long ago: it holds nothing back
    autoscaler_plan_t plan;
    autoscaler_plan(&view, &past, &arena, &plan);
    cr_expect_eq(plan.replicas, row->want, "%d pods of %dm: %d", row->replicas, (int)row->cpu_milli,
                 plan.replicas);
    cr_expect_str_eq(condition(&plan, "ScalingLimited")->reason, row->limited);
    autoscaler_past_done(&past);
    arena_done(&arena);
}

Test(autoscaler_plan, by_utilization)
{
    static const autoscaler_plan_row_t rows[] = {
        {2, 50, -1, "DesiredWithinRange"}, {2, 54, -1, "DesiredWithinRange"},
        {2, 90, 4, "DesiredWithinRange"},  {1, 300, 4, "ScaleUpLimit"},
        {4, 100, 5, "TooManyReplicas"},    {4, 20, 2, "DesiredWithinRange"},
        {2, 0, 1, "TooFewReplicas"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) expect_row(HPA("averageUtilization=50"), &rows[i]);
    ASSERT_NO_LEAKS();
}

Test(autoscaler_plan, each_direction_has_its_own_tolerance)
{
    static const char hpa[] =
        HPA("averageUtilization=50") "; spec.behavior.scaleUp.tolerance=10m; "
                                     "spec.behavior.scaleUp.policies[0].type=Pods; "
                                     "spec.behavior.scaleUp.policies[0].value=4; "
                                     "spec.behavior.scaleUp.policies[0].periodSeconds=15; "
                                     "spec.behavior.scaleDown.tolerance=700m";
    expect_row(hpa, &(autoscaler_plan_row_t){2, 52, 3, "DesiredWithinRange"});
    expect_row(hpa, &(autoscaler_plan_row_t){4, 20, -1, "DesiredWithinRange"});
    ASSERT_NO_LEAKS();
}

Test(autoscaler_plan, by_average)
{
    expect_row(HPA("averageValue=30m"), &(autoscaler_plan_row_t){2, 60, 4, "DesiredWithinRange"});
    ASSERT_NO_LEAKS();
}

Test(autoscaler_plan, without_metrics_nothing_changes)
{
    arena_t arena = {0};
    autoscaler_past_t past = {0};
    load_pod_t pod = {.pod = ready_pod(&arena)};
    autoscaler_view_t view = {
        .hpa = build(&arena, &autoscaling_v2__horizontal_pod_autoscaler__descriptor,
                     HPA("averageUtilization=50")),
        .no_metrics = "nothing is measured",
        .load = {&pod, 1, 1, NOW_S * INT64_C(1000)},
    };
    autoscaler_plan_t plan;
    autoscaler_plan(&view, &past, &arena, &plan);
    cr_expect_eq(plan.replicas, -1);
    cr_expect_str_eq(condition(&plan, "AbleToScale")->reason, "SucceededGetScale");
    cr_expect_str_eq(condition(&plan, "ScalingActive")->reason, "FailedGetResourceMetric");
    cr_expect_str_eq(condition(&plan, "ScalingActive")->message,
                     "the HPA was unable to compute the replica count: failed to get cpu "
                     "utilization: unable to get metrics for resource cpu: nothing is measured");
    autoscaler_past_done(&past);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

// ---- load ---------------------------------------------------------------------------------------
// A pod of two containers; `usage`: what was measured of it, NULL: nothing.
static load_pod_t other_pod(arena_t *arena, const char *more, const char *usage) {
    Core__Pod *pod = ready_pod(arena);
    build_into(arena, pod,
               "spec.containers[1].name=side; spec.containers[1].resources.requests[cpu]=100m");
    build_into(arena, pod, more);
    load_pod_t p = {.pod = pod};
    if (!usage) return p;
    MetricsV1beta1__PodMetrics *m =
        build(arena, &metrics_v1beta1__pod_metrics__descriptor, "timestamp=100000");
    build_into(arena, m, usage);
    p.usage = m;
    return p;
}

#define USES(main, side)                                        \
    "containers[0].name=c; containers[0].usage[cpu]=" main "m;" \
    "containers[1].name=side; containers[1].usage[cpu]=" side "m;"

typedef struct {
    const char *name, *more, *usage, *container;
    int32_t want;
} load_row_t;

// Beside two pods that use all that they request: 200 m, where half is wanted.
static const load_row_t load_rows[] = {
    {"a third like them", "", USES("100", "100"), NULL, 6},
    {"one that was not measured is taken to be idle", "", NULL, NULL, 4},
    {"as is one that is not ready yet",
     "status.conditions[0].status=False; status.startTime=99990; "
     "status.conditions[0].lastTransitionTime=99990",
     USES("100", "100"), NULL, 4},
    {"one that has ended does not count", "status.phase=Succeeded", NULL, NULL, 4},
    {"one that is being deleted does not count", "metadata.deletionTimestamp=5", NULL, NULL, 4},
    {"one container alone", "", USES("100", "0"), "c", 6},
};

Test(autoscaler_load, pods_that_say_little_weigh_against_more)
{
    for (size_t i = 0; i < LENGTH_OF(load_rows); i++) {
        const load_row_t *row = &load_rows[i];
        arena_t arena = {0};
        load_pod_t pods[] = {other_pod(&arena, "", USES("100", "100")),
                             other_pod(&arena, "", USES("100", "100")),
                             other_pod(&arena, row->more, row->usage)};
        load_view_t view = {pods, LENGTH_OF(pods), 3, NOW_S * INT64_C(1000)};
        AutoscalingV2__MetricTarget *target =
            build(&arena, &autoscaling_v2__metric_target__descriptor, "averageUtilization=50");
        load_answer_t answer =
            load_replicas(&view, &(load_metric_t){"cpu", row->container, target}, &arena);
        cr_expect_null(answer.failure, "%s: %s", row->name, answer.failure);
        cr_expect_eq(answer.replicas, row->want, "%s: %d", row->name, answer.replicas);
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}

Test(autoscaler_load, idle_pods_go_unless_one_may_be_busy)
{
    arena_t arena = {0};
    load_pod_t pods[] = {other_pod(&arena, "", USES("10", "0")),
                         other_pod(&arena, "", USES("10", "0")), other_pod(&arena, "", NULL)};
    load_view_t view = {pods, 2, 2, NOW_S * INT64_C(1000)};
    load_metric_t metric = {"cpu", NULL,
                            build(&arena, &autoscaling_v2__metric_target__descriptor,
                                  "averageUtilization=50")};
    cr_expect_eq(load_replicas(&view, &metric, &arena).replicas, 1);
    view.pods_len = view.replicas = 3;
    cr_expect_eq(load_replicas(&view, &metric, &arena).replicas, 3, "as if it used its request");
    pods[2] = other_pod(&arena, "spec.containers[0].resources.requests[cpu]=9E", NULL);
    metric.target = build(&arena, &autoscaling_v2__metric_target__descriptor, "averageValue=9E");
    cr_expect_eq(load_replicas(&view, &metric, &arena).replicas, 1, "the largest target");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(autoscaler_load, unmeasured_pods_stay_if_the_others_are_exactly_on_target)
{
    arena_t arena = {0};
    load_pod_t pods[] = {other_pod(&arena, "", USES("50", "50")), other_pod(&arena, "", NULL),
                         other_pod(&arena, "", NULL)};
    load_view_t view = {pods, LENGTH_OF(pods), 3, NOW_S * INT64_C(1000)};
    load_metric_t metric = {"cpu", NULL,
                            build(&arena, &autoscaling_v2__metric_target__descriptor,
                                  "averageUtilization=50")};
    cr_expect_eq(load_replicas(&view, &metric, &arena).replicas, 3);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(autoscaler_load, a_container_without_request_is_named)
{
    arena_t arena = {0};
    load_pod_t pods[] = {other_pod(&arena, "spec.containers[2].name=bare", USES("10", "0"))};
    load_view_t view = {pods, 1, 1, NOW_S * INT64_C(1000)};
    load_metric_t metric = {"cpu", NULL,
                            build(&arena, &autoscaling_v2__metric_target__descriptor,
                                  "averageUtilization=50")};
    cr_expect_str_eq(load_replicas(&view, &metric, &arena).failure,
                     "missing request for cpu in container bare of Pod p");
    metric.container = "nosuch";
    cr_expect_str_eq(load_replicas(&view, &metric, &arena).failure,
                     "did not receive metrics for targeted pods (pods might be unready)");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(autoscaler_load, a_request_of_the_pod_replaces_those_of_its_containers)
{
    arena_t arena = {0};
    load_pod_t pods[] = {other_pod(&arena,
                                   "spec.containers[2].name=bare; spec.resources.requests[cpu]=2",
                                   USES("2900", "100"))};
    load_view_t view = {pods, 1, 1, NOW_S * INT64_C(1000)};
    load_metric_t metric = {"cpu", NULL,
                            build(&arena, &autoscaling_v2__metric_target__descriptor,
                                  "averageUtilization=50")};
    cr_expect_eq(load_replicas(&view, &metric, &arena).replicas, 3);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

// ---- the past -----------------------------------------------------------------------------------
Test(autoscaler_plan, what_a_new_leader_finds_is_not_undone_at_once)
{
    arena_t arena = {0};
    autoscaler_past_t past = {0};
    load_pod_t pods[] = {{ready_pod(&arena), usage(&arena, 0)},
                         {ready_pod(&arena), usage(&arena, 0)}};
    autoscaler_view_t view = {
        .hpa = build(&arena, &autoscaling_v2__horizontal_pod_autoscaler__descriptor,
                     HPA("averageUtilization=50")),
        .load = {pods, 2, 2, NOW_S * INT64_C(1000)},
    };
    autoscaler_plan_t plan;
    autoscaler_plan(&view, &past, &arena, &plan);
    cr_expect_eq(plan.replicas, -1);
    cr_expect_str_eq(condition(&plan, "AbleToScale")->reason, "ScaleDownStabilized");
    view.load.now_wall_ms += 301 * 1000;
    autoscaler_plan(&view, &past, &arena, &plan);
    cr_expect_eq(plan.replicas, 1);
    cr_expect_str_eq(plan.rescale, "New size: 1; reason: All metrics below target");
    autoscaler_refused(&view, plan.rescale, "no", &past, &arena, &plan);
    cr_expect_str_eq(plan.events[0].message,
                     "New size: 1; reason: All metrics below target; error: no");
    cr_expect_str_eq(condition(&plan, "AbleToScale")->reason, "FailedUpdateScale");
    autoscaler_past_done(&past);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

// Plans for two ready pods, p0 and p1.
static autoscaler_plan_t plan_served(arena_t *arena, const char *metric,
                                     const metric_values_t *values) {
    autoscaler_past_t past = {0};
    load_pod_t pods[2];
    for (int i = 0; i < 2; i++) {
        Core__Pod *pod = ready_pod(arena);
        pod->metadata->name = arena_printf(arena, "p%d", i);
        pods[i] = (load_pod_t){pod};
    }
    autoscaler_view_t view = {
        .hpa = build(arena, &autoscaling_v2__horizontal_pod_autoscaler__descriptor,
                     arena_printf(arena, "spec.minReplicas=1; spec.maxReplicas=9; %s", metric)),
        .load = {pods, 2, 2, NOW_S * INT64_C(1000), 2},
        .values = values};
    vec_push(&past.wanted, ((scale_past_t){1, 1}));
    autoscaler_plan_t plan;
    autoscaler_plan(&view, &past, arena, &plan);
    autoscaler_past_done(&past);
    return plan;
}

#define SERVED(type, field, target)                         \
    "spec.metrics[0].type=" type "; spec.metrics[0]." field \
    ".metric.name=cpu; spec.metrics[0]." field ".target." target

Test(autoscaler_plan, by_metrics_of_pods_objects_and_external_ones)
{
    static const struct {
        const char *metric;
        metric_value_t values[2];
        int32_t want;
    } rows[] = {
        {SERVED("External", "external", "averageValue=10"), {{"", 20000}, {"", 10000}}, 3},
        {SERVED("External", "external", "averageValue=10"), {{"", 21000}, {"", 0}}, -1},
        {SERVED("External", "external", "averageValue=10"), {{"", -5000}, {"", 0}}, 1},
        {SERVED("External", "external", "averageValue=1m"), {{"", INT64_MAX}, {"", INT64_MAX}}, 4},
        {SERVED("External", "external", "value=10"), {{"", 15000}, {"", 0}}, 3},
        {SERVED("Object", "object", "value=10"), {{"a", 5000}, {"b", 0}}, 1},
        {SERVED("Object", "object",
                "value=10; spec.metrics[0].object.target.type=Value; "
                "spec.metrics[0].object.target.averageValue=1"),
         {{"a", 5000}, {"b", 0}},
         1},
        {SERVED("Pods", "pods", "averageValue=10"), {{"p0", 30000}, {"p1", 10000}}, 4},
        // A pod without a value counts as idle before pods are added.
        {SERVED("Pods", "pods", "averageValue=10"), {{"other", 90000}, {"p1", 20000}}, -1},
    };
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        autoscaler_plan_t plan =
            plan_served(&arena, rows[i].metric, &(metric_values_t){rows[i].values, 2});
        cr_expect_eq(plan.replicas, rows[i].want, "row %zu: %d", i, plan.replicas);
        cr_expect_str_eq(condition(&plan, "ScalingActive")->reason, "ValidMetricFound");
        if (!i)
            cr_expect_str_eq(
                plan.status->currentmetrics[0]->external->current->averagevalue->string, "15");
    }
    autoscaler_plan_t plan =
        plan_served(&arena, rows[0].metric, &(metric_values_t){.failure = "down"});
    cr_expect_eq(plan.replicas, -1);
    cr_expect_str_eq(condition(&plan, "ScalingActive")->reason, "FailedGetExternalMetric");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
