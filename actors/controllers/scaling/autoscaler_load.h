// autoscaler_load - how many pods a workload needs, by what its pods were measured to use. Pure.
//
// A pod that was not measured counts against the change that is considered. A pod that is not ready
// yet counts as idle when pods are to be added.
#pragma once
#include "actors/controllers/scaling/autoscaler_sources.h"
#include "k8s/autoscaling_v2.pb-c.h"
#include "k8s/metrics_v1beta1.pb-c.h"
#include "runtime/api/helpers/quantities.h"

typedef struct {
    const Core__Pod *pod;
    const MetricsV1beta1__PodMetrics *usage; // NULL: not measured
} load_pod_t;

typedef struct {
    const load_pod_t *pods; // that the workload's selector selects
    size_t pods_len;
    int32_t replicas; // as it is
    int64_t now_wall_ms;
    int32_t status_replicas; // the pods that the workload reports
} load_view_t;

typedef struct {
    const char *resource;  // "cpu", "memory"
    const char *container; // NULL: all of the pod
    const AutoscalingV2__MetricTarget *target;
    const AutoscalingV2__HorizontalPodAutoscalerBehavior *behavior; // has tolerances; may be NULL
    const metric_values_t *values;                                  // NULL for a resource metric
} load_metric_t;

typedef struct {
    int32_t replicas;    // wanted
    int32_t utilization; // percent of the requests, where the target is one
    int64_t average;     // per pod, in milli
    const char *failure; // why it cannot be said; NULL: it can
    int64_t total;       // in milli; load_replicas_by_total sets it
} load_answer_t;

load_answer_t load_replicas(const load_view_t *view, const load_metric_t *metric, arena_t *arena);
// The same for a metric of one object or an external one, whose values count as their sum.
load_answer_t load_replicas_by_total(const load_view_t *view, const load_metric_t *metric);
