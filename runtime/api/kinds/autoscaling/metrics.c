// metrics - NodeMetrics and PodMetrics: what nodes and containers use. Measured on request.
#include "k8s/metrics_v1beta1.pb-c.h"
#include "runtime/api/kinds/kind.h"
#include "runtime/api/values/quantity.h"

typedef MetricsV1beta1__NodeMetrics metrics_node_metrics_t;
typedef MetricsV1beta1__PodMetrics metrics_pod_metrics_t;
typedef MetricsV1beta1__NodeMetrics__UsageEntry metrics_amount_t; // both maps have this layout

enum { MILLI, MEBI };

// ---- columns ------------------------------------------------------------------------------------
static __int128 nano_of(const metrics_amount_t *const *usage, size_t len, const char *name) {
    quantity_t q;
    for (size_t i = 0; i < len; i++)
        if (usage[i]->value && streq(or_empty(usage[i]->key), name) &&
            !quantity_parse(or_empty(usage[i]->value->string), &q))
            return q.nano;
    return 0;
}

static const char *amount_text(arena_t *a, __int128 nano, int unit) {
    quantity_t q = {nano};
    return unit == MILLI ? arena_printf(a, "%lldm", (long long)quantity_milli(q))
                         : arena_printf(a, "%lldMi", (long long)(quantity_value(q) >> 20));
}

static const char *node_amount(arena_t *a, const metrics_node_metrics_t *m, const char *name,
                               int unit) {
    return amount_text(a, nano_of((const metrics_amount_t *const *)m->usage, m->n_usage, name),
                       unit);
}

static const char *pod_amount(arena_t *a, const metrics_pod_metrics_t *m, const char *name,
                              int unit) {
    __int128 sum = 0;
    for (size_t i = 0; i < m->n_containers; i++)
        sum += nano_of((const metrics_amount_t *const *)m->containers[i]->usage,
                       m->containers[i]->n_usage, name);
    return amount_text(a, sum, unit);
}

static const char *window_text(arena_t *a, const Meta__Duration *window) {
    return arena_printf(a, "%.1fs", window ? (double)window->duration / 1e9 : 0);
}

CELL(node_cpu, metrics_node_metrics_t) { return node_amount(a, o, "cpu", MILLI); }
CELL(node_memory, metrics_node_metrics_t) { return node_amount(a, o, "memory", MEBI); }
CELL(node_window, metrics_node_metrics_t) { return window_text(a, o->window); }
CELL(pod_cpu, metrics_pod_metrics_t) { return pod_amount(a, o, "cpu", MILLI); }
CELL(pod_memory, metrics_pod_metrics_t) { return pod_amount(a, o, "memory", MEBI); }
CELL(pod_window, metrics_pod_metrics_t) { return window_text(a, o->window); }

#define USAGE_COLUMNS(of)                                            \
    {COLUMN_NAME,                                                    \
     {"CPU", "Processor time in use.", 0, of##_cpu},                 \
     {"Memory", "Memory in use.", 0, of##_memory},                   \
     {"Window", "Time over which it was measured.", 0, of##_window}, \
     COLUMNS_END}
static const column_t node_columns[] = USAGE_COLUMNS(node);
static const column_t pod_columns[] = USAGE_COLUMNS(pod);

// ---- the rows -----------------------------------------------------------------------------------
#define OF_METRICS                                                        \
    .group = "metrics.k8s.io", .version = "v1beta1", .verbs = "get list", \
    .strategy = STRATEGY_NOT_STORED, .defaults = meta_defaults,           \
    .prepare_create = plain_prepare_create, .prepare_update = plain_prepare_update

const kind_t nodemetrics_kind = {
    OF_METRICS,
    .name = "NodeMetrics",
    .plural = "nodes",
    .singular = "nodemetrics",
    .type = &metrics_v1beta1__node_metrics__descriptor,
    .list_type = &metrics_v1beta1__node_metrics_list__descriptor,
    .storage_prefix = "nodemetrics",
    .columns = node_columns,
};

const kind_t podmetrics_kind = {
    OF_METRICS,
    .name = "PodMetrics",
    .plural = "pods",
    .singular = "podmetrics",
    .namespaced = true,
    .type = &metrics_v1beta1__pod_metrics__descriptor,
    .list_type = &metrics_v1beta1__pod_metrics_list__descriptor,
    .storage_prefix = "podmetrics",
    .columns = pod_columns,
};
