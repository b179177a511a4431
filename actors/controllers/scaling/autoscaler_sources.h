// autoscaler_sources - the requests and answers of the APIs custom.metrics.k8s.io and
// external.metrics.k8s.io, which programs such as KEDA and prometheus-adapter serve. Pure.
#pragma once
#include "k8s/autoscaling_v2.pb-c.h"
#include "runtime/api/scheme.h"

typedef struct {
    const char *group;   // NULL: the metric is a resource of pods, or `failure` is set
    const char *path;    // below the group's version, with the query
    const char *failure; // why it cannot be asked for
} metric_source_t;

// `pod_selector` selects the pods of the autoscaler's target. In the arena.
metric_source_t metric_source_of(arena_t *arena, const scheme_t *scheme, const char *ns,
                                 const char *pod_selector, const AutoscalingV2__MetricSpec *metric);

typedef struct {
    const char *name; // names the described object; "" for an external metric
    int64_t milli;
} metric_value_t;

typedef struct {
    const metric_value_t *at; // sorted by name; at least one
    size_t len;
    const char *failure; // why there are none; NULL: there are some
} metric_values_t;

// Reads an HTTP answer. The result is in `arena`, and all else in `scratch`.
metric_values_t metric_values_parse(arena_t *arena, arena_t *scratch, int code, bytes_t body);
const metric_value_t *metric_values_find(const metric_values_t *values, const char *name);
