// operations - counts the calls of one kind to the container runtime.
#pragma once
#include "runtime/actor/metrics.h"

typedef struct {
    int64_t calls, errors;
    histogram_t durations;
} operation_counts_t;

void operation_count(operation_counts_t *counts, int64_t duration_us, err_t err);
// Adds kubelet_runtime_operations_*. `call` is CRI's name in lower case: "run_pod_sandbox".
void operation_collect(const operation_counts_t *counts, const char *call, metrics_sink_t *sink);
