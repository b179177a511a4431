// What nodes and containers use.
#include "cli/troupectl/ctl.h"
#include "k8s/core_v1.pb-c.h"
#include "k8s/metrics_v1beta1.pb-c.h"
#include "runtime/api/print/table.h"
#include "runtime/api/values/quantity.h"

typedef MetricsV1beta1__NodeMetrics__UsageEntry
    top_amount_t; // the map of containers has this layout
typedef struct {
    const char *ns, *pod, *name; // pod: of a container
    int64_t cpu_milli, memory_bytes;
} usage_t;
typedef VEC(usage_t) top_usages_t;

enum { CELLS_MAX = 5 };

// ---- reading ------------------------------------------------------------------------------------
static quantity_t quantity_of(const top_amount_t *const *at, size_t len, const char *name) {
    quantity_t q = {0};
    for (size_t i = 0; i < len; i++)
        if (streq(at[i]->key, name) && quantity_parse(or_empty(at[i]->value->string), &q))
            return (quantity_t){0};
        else if (streq(at[i]->key, name))
            break;
    return q;
}

static void add_usage(usage_t *to, const void *at, size_t len) {
    to->cpu_milli += quantity_milli(quantity_of(at, len, "cpu"));
    to->memory_bytes += quantity_value(quantity_of(at, len, "memory"));
}

static void add_pod(const ctl_t *ctl, const ProtobufCMessage *obj, top_usages_t *all) {
    const MetricsV1beta1__PodMetrics *pod = (const void *)obj;
    usage_t whole = {pod->metadata->namespace_, "", pod->metadata->name, 0, 0};
    for (size_t i = 0; i < pod->n_containers; i++) {
        const MetricsV1beta1__ContainerMetrics *c = pod->containers[i];
        usage_t one = {whole.ns, whole.name, c->name, 0, 0};
        add_usage(&one, c->usage, c->n_usage);
        add_usage(&whole, c->usage, c->n_usage);
        if (ctl->o.containers) vec_push(all, one);
    }
    if (!ctl->o.containers) vec_push(all, whole);
}

static void add_node(const ProtobufCMessage *obj, top_usages_t *all) {
    const MetricsV1beta1__NodeMetrics *node = (const void *)obj;
    usage_t one = {"", "", node->metadata->name, 0, 0};
    add_usage(&one, node->usage, node->n_usage);
    vec_push(all, one);
}

static int fetch(ctl_t *ctl, const kind_t *k, top_usages_t *all) {
    failure_t failure;
    ProtobufCMessage *one;
    objects_t found = {&one, 1, 0};
    const char *name = ctl->words.len > 1 ? ctl->words.at[1] : NULL;
    const char *ns = ctl->o.all_namespaces ? "" : ctl_namespace_of(ctl, k);
    if (name && ctl->o.selector) return refuse("only one of NAME or --selector can be provided");
    err_t err = name ? ctl_get(ctl, k, ns, name, &one, &failure)
                     : ctl_list(ctl, k, ns, ctl->o.selector, NULL, &found, &failure);
    if (err) return refuse_failure(&failure);
    for (size_t i = 0; i < found.len; i++)
        if (k == &nodemetrics_kind)
            add_node(found.at[i], all);
        else
            add_pod(ctl, found.at[i], all);
    return 0;
}

// ---- order --------------------------------------------------------------------------------------
static int by_cpu(const void *a, const void *b) {
    int64_t x = ((const usage_t *)a)->cpu_milli, y = ((const usage_t *)b)->cpu_milli;
    return (x < y) - (x > y);
}
static int by_memory(const void *a, const void *b) {
    int64_t x = ((const usage_t *)a)->memory_bytes, y = ((const usage_t *)b)->memory_bytes;
    return (x < y) - (x > y);
}

// ---- printing -----------------------------------------------------------------------------------
static void print(const ctl_t *ctl, const char *const *cells, size_t rows, size_t width) {
    size_t skipped = ctl->o.no_headers ? 1 : 0;
    text_t out = TEXT_HEAP;
    table_print_cells(cells + skipped * width, rows - skipped, width, NULL, &out);
    fputs(text_str(&out), stdout);
    text_done(&out);
}

static const char *cpu_text(arena_t *arena, int64_t milli) {
    return arena_printf(arena, "%lldm", (long long)milli);
}
static const char *memory_text(arena_t *arena, int64_t bytes) {
    return arena_printf(arena, "%lldMi", (long long)(bytes >> 20));
}

static void print_pods(ctl_t *ctl, const top_usages_t *all) {
    arena_t *arena = &ctl->arena;
    const char **cells = ARENA_ARRAY(arena, const char *, (all->len + 1) * CELLS_MAX);
    size_t at = 0;
    for (size_t i = 0; i <= all->len; i++) {
        const usage_t *u = i ? &all->at[i - 1] : NULL;
        if (ctl->o.all_namespaces) cells[at++] = u ? u->ns : "NAMESPACE";
        if (ctl->o.containers) cells[at++] = u ? u->pod : "POD";
        cells[at++] = u ? u->name : "NAME";
        cells[at++] = u ? cpu_text(arena, u->cpu_milli) : "CPU(cores)";
        cells[at++] = u ? memory_text(arena, u->memory_bytes) : "MEMORY(bytes)";
    }
    print(ctl, cells, all->len + 1, at / (all->len + 1));
}

// Of what pods may use.
static const char *share(arena_t *arena, int64_t used, int64_t of) {
    return of > 0 ? arena_printf(arena, "%lld%%", (long long)(used * 100 / of)) : "<unknown>";
}

static const Core__NodeStatus *status_of(const objects_t *nodes, const char *name) {
    for (size_t i = 0; i < nodes->len; i++)
        if (streq(object_meta_read(nodes->at[i])->name, name))
            return ((const Core__Node *)nodes->at[i])->status;
    return NULL;
}

static int print_nodes(ctl_t *ctl, const top_usages_t *all) {
    arena_t *arena = &ctl->arena;
    objects_t nodes;
    failure_t failure;
    if (ctl_list(ctl, &node_kind, "", NULL, NULL, &nodes, &failure))
        return refuse_failure(&failure);
    const char **cells = ARENA_ARRAY(arena, const char *, (all->len + 1) * CELLS_MAX);
    static const char *const heads[CELLS_MAX] = {"NAME", "CPU(cores)", "CPU(%)", "MEMORY(bytes)",
                                                 "MEMORY(%)"};
    memcpy(cells, heads, sizeof heads);
    for (size_t i = 0; i < all->len; i++) {
        const usage_t *u = &all->at[i];
        const Core__NodeStatus *s = status_of(&nodes, u->name);
        usage_t most = {0};
        if (s) add_usage(&most, s->allocatable, s->n_allocatable);
        const char *row[CELLS_MAX] = {u->name, cpu_text(arena, u->cpu_milli),
                                      share(arena, u->cpu_milli, most.cpu_milli),
                                      memory_text(arena, u->memory_bytes),
                                      share(arena, u->memory_bytes, most.memory_bytes)};
        memcpy(&cells[(i + 1) * CELLS_MAX], row, sizeof row);
    }
    print(ctl, cells, all->len + 1, CELLS_MAX);
    return 0;
}

int cmd_top(ctl_t *ctl) {
    const char *what = ctl->words.len ? ctl->words.at[0] : "", *order = ctl->o.sort_by;
    const kind_t *asked = scheme_by_typed_name(&scheme_compiled, what);
    if (asked != &pod_kind && asked != &node_kind)
        return refuse("want one of: top node [NAME], top pod [NAME]");
    if (order && !streq(order, "cpu") && !streq(order, "memory"))
        return refuse("--sort-by accepts only cpu or memory");
    top_usages_t all = {0};
    int code = fetch(ctl, asked == &pod_kind ? &podmetrics_kind : &nodemetrics_kind, &all);
    if (all.len && order)
        qsort(all.at, all.len, sizeof *all.at, streq(order, "cpu") ? by_cpu : by_memory);
    if (!code && !all.len)
        fprintf(stderr, "No resources found\n");
    else if (!code && asked == &pod_kind)
        print_pods(ctl, &all);
    else if (!code)
        code = print_nodes(ctl, &all);
    vec_done(&all);
    return code;
}
