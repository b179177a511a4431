#include "actors/kubelet/stats/operations.h"

void operation_count(operation_counts_t *counts, int64_t duration_us, err_t err) {
    counts->calls++;
    counts->errors += err != ERR_OK;
    histogram_add(&counts->durations, duration_us);
}

void operation_collect(const operation_counts_t *counts, const char *call, metrics_sink_t *sink) {
    if (!counts->calls) return;
    char *labels = arena_printf(sink->arena, "operation_type=\"%s\"", call);
    char *gap = strstr(labels, "_sandbox"); // Kubernetes writes "podsandbox"
    if (gap) memmove(gap, gap + 1, strlen(gap));
    metrics_add_counter(sink, "kubelet_runtime_operations_total", labels, counts->calls);
    metrics_add_counter(sink, "kubelet_runtime_operations_errors_total", labels, counts->errors);
    metrics_add_histogram(sink, "kubelet_runtime_operations_duration_seconds", labels,
                          &counts->durations);
}
