// metrics - collects the counts of actors, and prints them in Prometheus' text format (0.0.4).
//
// An actor has a few counters by actor_count and actor_gauge. For histograms and for many series it
// keeps the numbers itself, and a collector adds them when a client asks. docs/reference/metrics.md
// lists every name.
#pragma once
#include "runtime/actor/kit.h"
#include "runtime/base/text.h"

// ---- durations ----------------------------------------------------------------------------------
enum { HISTOGRAM_BUCKETS = 14 }; // from 1 ms to 5 min, and one for longer times
typedef struct {
    int64_t counts[HISTOGRAM_BUCKETS];
    int64_t sum_us;
} histogram_t;
void histogram_add(histogram_t *histogram, int64_t duration_us);

// ---- collecting ---------------------------------------------------------------------------------
// Set `arena`, and zero the rest.
typedef struct {
    arena_t *arena;
    // Labels of all samples. Both are NULL on a page that describes one node or one gateway.
    const char *actor, *process;
    Actor__Metrics all;
    size_t cap;
} metrics_sink_t;
static inline bool metrics_is_of_cluster(const metrics_sink_t *sink) { return sink->process; }

// `labels` is NULL, or text such as `verb="GET",code="200"`. A counter whose name ends in
// "_seconds_total" is given in microseconds. The name of a histogram ends in "_seconds".
void metrics_add_counter(metrics_sink_t *sink, const char *name, const char *labels, int64_t value);
void metrics_add_gauge(metrics_sink_t *sink, const char *name, const char *labels, int64_t value);
// Adds nothing if the histogram is empty.
void metrics_add_histogram(metrics_sink_t *sink, const char *name, const char *labels,
                           const histogram_t *histogram);
// Adds kubernetes_build_info and the process_* metrics of the calling process.
void metrics_add_process(metrics_sink_t *sink);
const char *metrics_escape(arena_t *arena, const char *value); // for the value of a label

// Runs between two calls of the actor, on its thread. It only reads the actor's state.
typedef void metrics_collector_fn(actor_t *me, metrics_sink_t *sink);
void metrics_set_collector(actor_t *me, metrics_collector_fn *collector); // until the actor ends
// Add the metrics of one actor, and of all actors, on the dispatcher of `me`.
void metrics_collect_actor(actor_t *me, const char *address, metrics_sink_t *sink);
void metrics_collect_all(actor_t *me, const char *process, metrics_sink_t *sink);

// ---- printing -----------------------------------------------------------------------------------
// `infos` and `metrics` as system/PROCESS answers ListActors and GetMetrics; either may be NULL.
// A metric's name may carry labels of its own: `requests_total{verb="get"}`.
void metrics_print(const Actor__ActorInfos *infos, const Actor__Metrics *metrics, text_t *out);
