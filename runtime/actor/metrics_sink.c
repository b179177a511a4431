// metrics_sink - turns counters, histograms and the figures of the process into samples.
#include "runtime/actor/metrics.h"
#include "runtime/base/clock.h"
#include "runtime/base/version.h"
#include "runtime/linux/proc.h"
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

// The alerts of kubernetes-mixin need the bounds 1, 5 and 30.
static const int64_t bounds_ms[HISTOGRAM_BUCKETS - 1] = {1,     5,     25,    100,  250,
                                                         500,   1000,  2500,  5000, 10000,
                                                         30000, 60000, 300000};

void histogram_add(histogram_t *histogram, int64_t duration_us) {
    size_t i = 0;
    while (i < LENGTH_OF(bounds_ms) && duration_us > bounds_ms[i] * 1000) i++;
    histogram->counts[i]++;
    if (duration_us > 0) histogram->sum_us += duration_us;
}

static void add(metrics_sink_t *sink, const char *name, const char *labels, bool is_gauge,
                int64_t value) {
    Actor__Metrics *all = &sink->all;
    if (all->n_metrics == sink->cap) {
        sink->cap = sink->cap ? 2 * sink->cap : 32;
        Actor__Metric **more = ARENA_ARRAY(sink->arena, Actor__Metric *, sink->cap);
        if (all->n_metrics) memcpy(more, all->metrics, all->n_metrics * sizeof(Actor__Metric *));
        all->metrics = more;
    }
    Actor__Metric *metric = MSG_NEW(sink->arena, Actor__Metric, actor__metric__descriptor);
    metric->actor = or_empty(sink->actor);
    metric->process = or_empty(sink->process);
    metric->name = is_empty(labels) ? arena_strdup(sink->arena, name)
                                    : arena_printf(sink->arena, "%s{%s}", name, labels);
    metric->is_gauge = is_gauge;
    metric->value = value;
    all->metrics[all->n_metrics++] = metric;
}

void metrics_add_counter(metrics_sink_t *sink, const char *name, const char *labels,
                         int64_t value) {
    add(sink, name, labels, false, value);
}

void metrics_add_gauge(metrics_sink_t *sink, const char *name, const char *labels, int64_t value) {
    add(sink, name, labels, true, value);
}

void metrics_add_histogram(metrics_sink_t *sink, const char *name, const char *labels,
                           const histogram_t *histogram) {
    static const histogram_t empty;
    if (memcmp(histogram, &empty, sizeof empty) == 0) return;
    arena_t *arena = sink->arena;
    const char *bucket = arena_printf(arena, "%s_bucket", name);
    const char *before = is_empty(labels) ? "" : arena_printf(arena, "%s,", labels);
    int64_t count = 0;
    for (size_t i = 0; i < HISTOGRAM_BUCKETS; i++) {
        char bound[16] = "+Inf";
        if (i < LENGTH_OF(bounds_ms))
            snprintf(bound, sizeof bound, "%g", (double)bounds_ms[i] / 1e3);
        count += histogram->counts[i];
        add(sink, bucket, arena_printf(arena, "%sle=\"%s\"", before, bound), false, count);
    }
    add(sink, arena_printf(arena, "%s_sum", name), labels, false, histogram->sum_us);
    add(sink, arena_printf(arena, "%s_count", name), labels, false, count);
}

// ---- the process --------------------------------------------------------------------------------
static void add_descriptors(metrics_sink_t *sink) {
    struct stat folder;
    struct rlimit limit;
    // Linux 6.2 and later report the number as the folder's size. Listing it could take long.
    if (stat("/proc/self/fd", &folder) == 0 && folder.st_size)
        metrics_add_gauge(sink, "process_open_fds", NULL, folder.st_size);
    if (getrlimit(RLIMIT_NOFILE, &limit) == 0)
        metrics_add_gauge(sink, "process_max_fds", NULL, (int64_t)limit.rlim_cur);
}

void metrics_add_process(metrics_sink_t *sink) {
    metrics_add_gauge(sink, "kubernetes_build_info",
                      "major=\"1\",minor=\"" KUBERNETES_MINOR "\",git_version=\"" KUBERNETES_VERSION
                      "+troupe-" TROUPE_VERSION "\",platform=\"linux/" TROUPE_ARCH "\"",
                      1);
    proc_stat_t stat;
    if (!proc_stat_read_own(&stat)) return;
    int64_t tick_us = 1000000 / sysconf(_SC_CLK_TCK);
    // Whole seconds of the boot time, so that the value does not jitter between two scrapes.
    int64_t boot_s = (clock_wall_ms() - clock_boottime_ms()) / 1000;
    metrics_add_counter(sink, "process_cpu_seconds_total", NULL, stat.cpu_ticks * tick_us);
    metrics_add_gauge(sink, "process_start_time_seconds", NULL,
                      boot_s + stat.start_ticks * tick_us / 1000000);
    metrics_add_gauge(sink, "process_virtual_memory_bytes", NULL, stat.virtual_bytes);
    metrics_add_gauge(sink, "process_resident_memory_bytes", NULL,
                      stat.resident_pages * sysconf(_SC_PAGESIZE));
    add_descriptors(sink);
}
