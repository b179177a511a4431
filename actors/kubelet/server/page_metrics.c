// page_metrics - counts what the kubelet does, and writes the pages /metrics and /metrics/probes.
#include "actors/kubelet/server/port.h"
#include "actors/shared/volumes/verdict.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/client/api_outcomes.h"

typedef struct {
    api_outcomes_t outcomes;
    map_t starting;      // uid of a pod -> int64_t, owned: when the kubelet first had it
    histogram_t *starts; // NULL: no pod has started yet
} kubelet_metrics_t;

// ---- counting -----------------------------------------------------------------------------------
void kubelet_count_outcome(actor_t *me, const message_t *msg, const void *body) {
    const kubelet_t *self = actor_state(me);
    kubelet_metrics_t *k = module_state(me, MODULE_METRICS);
    const ProtobufCMessage *outcome = body;
    if (!self->args.simulated) api_outcomes_count(&k->outcomes, actor_arena(me), msg, outcome);
    if (outcome->descriptor == &actor__failure__descriptor)
        modules_on_failure(me, msg, body);
    else
        modules_on_reply(me, msg, body);
}

static bool is_pending(const Core__PodStatus *status) {
    return !status || streq(or_empty(status->phase), "Pending");
}

// A pod that has a start time at first was begun by an earlier kubelet.
static void on_pod(void *arg, const record_t *was, const record_t *is) {
    kubelet_metrics_t *k = module_state(arg, MODULE_METRICS);
    if (was && (!is || !streq(was->uid, is->uid))) free(map_remove(&k->starting, was->uid));
    if (!is) return;
    const Core__PodStatus *status = RECORD_AS(Core__Pod, is)->status;
    int64_t *since_us = map_get(&k->starting, is->uid);
    if (!since_us && is_pending(status) && !(status && status->starttime)) {
        map_put(&k->starting, is->uid, since_us = NEW(int64_t));
        *since_us = actor_now_us(arg);
    }
    if (!since_us || is_pending(status)) return;
    if (!k->starts) k->starts = NEW(histogram_t);
    if (status->n_containerstatuses) histogram_add(k->starts, actor_now_us(arg) - *since_us);
    free(map_remove(&k->starting, is->uid));
}

// ---- the pages ----------------------------------------------------------------------------------
static void add_running(actor_t *me, metrics_sink_t *sink) {
    int64_t active = 0, pods = 0, containers = 0;
    size_t at = 0;
    for (entry_t *e; (e = kubelet_next_entry(actor_state(me), &at));) {
        const record_t *record = e->record ? e->record : e->own; // a mirror has the status
        const Core__PodStatus *s = record ? RECORD_AS(Core__Pod, record)->status : NULL;
        int64_t running = 0;
        for (size_t i = 0; s && i < s->n_containerstatuses; i++)
            running += s->containerstatuses[i]->state && s->containerstatuses[i]->state->running;
        containers += running;
        pods += running > 0;
        active += kubelet_running_pod(e) != NULL;
    }
    metrics_add_gauge(sink, "kubelet_active_pods", NULL, active);
    metrics_add_gauge(sink, "kubelet_running_pods", NULL, pods);
    metrics_add_gauge(sink, "kubelet_running_containers", "container_state=\"running\"",
                      containers);
}

// Both nodes of a volume report it, so the figures stay when one is lost.
static void add_replicated(actor_t *me, metrics_sink_t *sink) {
    const records_t all = kubelet_volumes(me) ? informer_all(kubelet_volumes(me)) : (records_t){0};
    for (size_t i = 0; i < all.len; i++) {
        const Core__PersistentVolume *volume = RECORD_AS(Core__PersistentVolume, all.at[i]);
        verdict_t v;
        if (!verdict_of(sink->arena, volume, &v) || !verdict_copy_on(&v, actor_name(me))) continue;
        const char *label = arena_printf(sink->arena, "persistentvolume=\"%s\"", all.at[i]->name);
        metrics_add_gauge(sink, "troupe_replicated_volume_whole", label,
                          v.is_whole && !v.is_second_away);
        metrics_add_gauge(sink, "troupe_replicated_volume_primary", label,
                          streq(v.primary.node, actor_name(me)));
        if (v.percent >= 0)
            metrics_add_gauge(sink, "troupe_replicated_volume_sync_percent", label, v.percent);
    }
}

void page_write_metrics(actor_t *me, text_t *out) {
    const kubelet_t *self = actor_state(me);
    const kubelet_metrics_t *k = module_state(me, MODULE_METRICS);
    metrics_sink_t sink = {.arena = actor_arena(me)};
    metrics_add_gauge(&sink, "kubelet_node_name",
                      arena_printf(sink.arena, "node=\"%s\"", actor_name(me)), 1);
    add_running(me, &sink);
    add_replicated(me, &sink);
    if (k->starts)
        metrics_add_histogram(&sink, "kubelet_pod_start_duration_seconds", NULL, k->starts);
    api_outcomes_collect(&k->outcomes, &sink);
    port_key_collect(me, &sink);
    metrics_collect_actor(me, actor_address(me), &sink);
    metrics_collect_actor(me, self->runtime_address, &sink);
    if (!self->args.simulated) metrics_add_process(&sink);
    metrics_print(NULL, &sink.all, out);
}

// Pod actors are children of the kubelet, so they run on its dispatcher.
void page_write_probes(actor_t *me, text_t *out) {
    metrics_sink_t sink = {.arena = actor_arena(me)};
    size_t at = 0;
    for (entry_t *e; (e = kubelet_next_entry(actor_state(me), &at));)
        if (e->spawned) metrics_collect_actor(me, e->address, &sink);
    metrics_print(NULL, &sink.all, out);
}

// ---- the module ---------------------------------------------------------------------------------
static void start(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    if (!self->args.simulated) informer_subscribe(self->pods, on_pod, me);
}

static void stop(actor_t *me) {
    kubelet_metrics_t *k = module_state(me, MODULE_METRICS);
    size_t at = 0;
    for (void *since; map_next(&k->starting, &at, NULL, &since);) free(since);
    map_done(&k->starting);
    vec_done(&k->outcomes);
    free(k->starts);
}

const module_t kubelet_metrics_module = {.state_size = sizeof(kubelet_metrics_t),
                                         .start = start,
                                         .stop = stop};
