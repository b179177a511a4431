// kubelet_pressure - measures what the machine has left, and evicts one pod at a time while that is
// too little (pressure.h decides).
//
//     timer ─► HostSupply ─┬─► HostCount ──────────────────────────┬─► PodWish with `eviction`
//                          └─► ListContainerStats ─► HostMeasure ──┘
//
// Pods are measured only under pressure. Nothing here needs the API: it works on a full disk.
#include "actors/kubelet/agent/kubelet_state.h"
#include "actors/kubelet/plan/pod_storage.h"
#include "actors/kubelet/stats/cgroup_counts.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/log.h"

enum {
    IDLE_MS = 10 * 1000,    // between measurements of a node without pods
    RETRY_MS = 100,         // host/NODE starts at the same time as the kubelet
    CLEANUP_MS = 10 * 1000, // the next eviction waits at most so long for the last one
    RELEASE_MS = 3000,      // until what a removed pod has used is free
    FRESH_MS = 20 * 1000,   // containerd measures writable layers every 10 s
    PAUSE_MS = 10 * 1000,   // after a measurement of folders that found no pod to evict
    PAUSE_FACTOR = 10,      // and so many times as long as it took
    MEASURE_TIMEOUT_MS = 5 * 60 * 1000,
};

static bool is_of_disk(pressure_signal_t signal) {
    return signal == SIGNAL_DISK || signal == SIGNAL_INODES;
}

// A simulated node is measured only if it has thresholds of its own.
void kubelet_pressure_measure(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_pressure_t *k = &self->pressure;
    if (k->is_asking || (self->args.simulated && !self->args.eviction_hard.len)) return;
    Node__HostSupply request = {.base.descriptor = &node__host_supply__descriptor,
                                .container_has_ended = k->container_has_ended};
    k->is_asking = true;
    k->container_has_ended = false;
    actor_ask(me, self->host_address, &request.base, KUBELET_LOOK_TIMEOUT_MS, K_TAG_SUPPLY);
}

// ---- what pods use ------------------------------------------------------------------------------
static const Core__Pod *evictable_pod(const entry_t *e, pressure_signal_t signal) {
    if (!e || !e->record || !e->spawned || e->is_static || e->done || e->eviction) return NULL;
    const Core__Pod *pod = RECORD_AS(Core__Pod, e->record);
    if (!pod->spec) return NULL;
    return (pod_has_ended(pod) ? is_of_disk(signal) : !pod_is_never_evicted(pod)) ? pod : NULL;
}

static void list_candidates(kubelet_t *self) {
    kubelet_pressure_t *k = &self->pressure;
    size_t at = 0;
    uint64_t number;
    void *value;
    vec_reset(&k->candidates);
    while (imap_next(&self->by_number, &at, &number, &value))
        if (evictable_pod(value, k->signal))
            vec_push(&k->candidates, ((kubelet_candidate_t){.number = number}));
}

static pod_scene_t scene_of(const kubelet_t *self, size_t candidate) {
    const entry_t *e = imap_get(&self->by_number, self->pressure.candidates.at[candidate].number);
    return (pod_scene_t){.args = &self->args, .pod = RECORD_AS(Core__Pod, e->record)};
}

static void ask_cgroups(actor_t *me) {
    kubelet_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    size_t len = self->pressure.candidates.len;
    Node__HostCount request = {.base.descriptor = &node__host_count__descriptor,
                               .n_cgroups = len,
                               .cgroups = ARENA_ARRAY(arena, Node__CgroupRef *, len + 1)};
    for (size_t i = 0; i < len; i++) {
        pod_scene_t scene = scene_of(self, i);
        request.cgroups[i] = MSG_NEW(arena, Node__CgroupRef, node__cgroup_ref__descriptor);
        request.cgroups[i]->path = pod_cgroup(&scene, arena);
    }
    actor_ask(me, self->host_address, &request.base, KUBELET_LOOK_TIMEOUT_MS, K_TAG_POD_USE);
}

// The pod's own folder, and its logs if they are on the same disk.
static void ask_folders(actor_t *me) {
    kubelet_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    size_t len = self->pressure.candidates.len;
    Node__HostMeasure request = {.base.descriptor = &node__host_measure__descriptor,
                                 .paths = ARENA_ARRAY(arena, const char *, 2 * len + 1)};
    for (size_t i = 0; i < len; i++) {
        pod_scene_t scene = scene_of(self, i);
        const Node__HostRemove *folders = pod_traces(&scene, arena);
        request.paths[request.n_paths++] = folders->paths[0];
        request.paths[request.n_paths++] = self->pressure.disk_has_logs ? folders->paths[1] : "";
    }
    actor_ask(me, self->host_address, &request.base, MEASURE_TIMEOUT_MS, K_TAG_POD_USE);
}

static bool may_evict_for(actor_t *me, pressure_signal_t signal) {
    const kubelet_t *self = actor_state(me);
    return !is_of_disk(signal) ||
           (!self->images.is_busy && actor_now_ms(me) >= self->pressure.folders_due_ms);
}

// Measures the pods for the first low signal from `first` on.
static void relieve(actor_t *me, pressure_signal_t first) {
    kubelet_t *self = actor_state(me);
    kubelet_pressure_t *k = &self->pressure;
    k->signal = pressure_next(&k->state, first);
    k->is_relieving = k->signal < SIGNAL_COUNT && may_evict_for(me, k->signal);
    if (!k->is_relieving) {
        if (k->signal < SIGNAL_COUNT) relieve(me, k->signal + 1);
    } else if (is_of_disk(k->signal)) {
        actor_ask(me, self->runtime_address,
                  msg_new(actor_arena(me), &cri__list_container_stats_request__descriptor),
                  KUBELET_LOOK_TIMEOUT_MS, K_TAG_POD_USE);
    } else {
        list_candidates(self);
        ask_cgroups(me);
    }
}

// ---- eviction -----------------------------------------------------------------------------------
static void evict(actor_t *me, const pressure_pod_t *victim) {
    kubelet_t *self = actor_state(me);
    kubelet_pressure_t *k = &self->pressure;
    entry_t *e = map_get(&self->by_uid, victim->uid);
    const record_t *node = informer_get(self->node, NULL, actor_name(me));
    e->eviction = str_dup(pressure_message(&k->state, k->signal, victim, actor_arena(me)));
    e->dirty = self->stirred = true;
    k->victim = e->number;
    k->next_eviction_ms = actor_now_ms(me) + CLEANUP_MS;
    log_warn(actor_address(me), "pod %s/%s: %s: %s", e->record->namespace_, e->record->name,
             victim->has_ended ? "its containers and logs are deleted" : "evicted", e->eviction);
    if (node)
        recorder_event(&self->recorder, me, kubelet_node_kind(), node->object, NULL, EVENT_WARNING,
                       "EvictionThresholdMet", "Attempting to reclaim %s",
                       pressure_resource(k->signal));
}

// Returns false if no pod is evicted.
static bool decide(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_pressure_t *k = &self->pressure;
    pressure_pod_t *pods = ARENA_ARRAY(actor_arena(me), pressure_pod_t, k->candidates.len + 1);
    size_t len = 0;
    for (size_t i = 0; i < k->candidates.len; i++) {
        const entry_t *e = imap_get(&self->by_number, k->candidates.at[i].number);
        const Core__Pod *pod = evictable_pod(e, k->signal);
        if (!pod) continue;
        pods[len++] = (pressure_pod_t){.uid = e->uid,
                                       .priority = pod->spec->priority,
                                       .usage = k->candidates.at[i].usage,
                                       .request = k->signal == SIGNAL_DISK  ? e->use.storage
                                                  : k->signal < SIGNAL_DISK ? e->use.memory
                                                                            : 0,
                                       .has_ended = pod_has_ended(pod)};
    }
    vec_done(&k->candidates);
    bool is_still_low = pressure_next(&k->state, k->signal) == k->signal;
    const pressure_pod_t *victim =
        is_still_low ? pressure_victim(&k->state, k->signal, pods, len) : NULL;
    if (victim) evict(me, victim);
    relieve(me, victim ? SIGNAL_COUNT : k->signal + 1);
    return victim != NULL;
}

void kubelet_pressure_on_cgroups(actor_t *me, const Node__HostCountReply *reply) {
    kubelet_pressure_t *k = &((kubelet_t *)actor_state(me))->pressure;
    for (size_t i = 0; i < k->candidates.len && i < reply->n_cgroups; i++)
        k->candidates.at[i].usage = k->signal == SIGNAL_PIDS
                                        ? reply->cgroups[i]->threads
                                        : cgroup_working_set(reply->cgroups[i]);
    (void)decide(me);
}

static void add_layer(kubelet_t *self, const Cri__ContainerStats *stats) {
    kubelet_pressure_t *k = &self->pressure;
    const Cri__UInt64Value *used = k->signal == SIGNAL_DISK ? stats->writable_layer->used_bytes
                                                            : stats->writable_layer->inodes_used;
    const entry_t *e = NULL;
    for (size_t i = 0; i < stats->attributes->n_labels; i++)
        if (streq(stats->attributes->labels[i]->key, LABEL_POD_UID))
            e = map_get(&self->by_uid, stats->attributes->labels[i]->value);
    for (size_t i = 0; e && used && i < k->candidates.len; i++)
        if (k->candidates.at[i].number == e->number)
            k->candidates.at[i].usage += (int64_t)used->value;
}

// Sizes from before the disk became full would point to the wrong pod.
void kubelet_pressure_on_layers(actor_t *me, const Cri__ListContainerStatsResponse *reply) {
    enum { NS_PER_MS = 1000 * 1000 };
    kubelet_t *self = actor_state(me);
    kubelet_pressure_t *k = &self->pressure;
    int64_t low_for_ms = actor_now_ms(me) - k->state.levels[k->signal].low_since_ms;
    bool are_fresh = true;
    list_candidates(self);
    for (size_t i = 0; i < reply->n_stats; i++) {
        const Cri__ContainerStats *stats = reply->stats[i];
        if (!stats->writable_layer || !stats->attributes) continue;
        are_fresh &= stats->writable_layer->timestamp / NS_PER_MS >= actor_wall_ms(me) - low_for_ms;
        add_layer(self, stats);
    }
    if (are_fresh || low_for_ms >= FRESH_MS)
        ask_folders(me);
    else
        relieve(me, k->signal + 1);
}

void kubelet_pressure_on_folders(actor_t *me, const message_t *msg, const void *body) {
    kubelet_pressure_t *k = &((kubelet_t *)actor_state(me))->pressure;
    const Node__HostMeasureReply *reply = body;
    const int64_t *used = k->signal == SIGNAL_DISK ? reply->bytes : reply->files;
    for (size_t i = 0; i < 2 * k->candidates.len && i < reply->n_files; i++)
        k->candidates.at[i / 2].usage += used[i];
    if (!decide(me))
        k->folders_due_ms = actor_now_ms(me) + PAUSE_MS + reply->busy_ms * PAUSE_FACTOR;
}

// ---- the machine --------------------------------------------------------------------------------
static bool waits_for_victim(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_pressure_t *k = &self->pressure;
    const entry_t *victim = imap_get(&self->by_number, k->victim);
    if (k->victim && (!victim || victim->done)) {
        k->victim = 0;
        k->next_eviction_ms = actor_now_ms(me) + RELEASE_MS;
    }
    return actor_now_ms(me) < k->next_eviction_ms;
}

void kubelet_pressure_on_supply(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    kubelet_pressure_t *k = &self->pressure;
    const Node__HostSupplyReply *reply = body;
    k->is_asking = false;
    k->disk_has_logs = reply->disk_has_logs;
    pressure_observe(&k->state, &self->args, reply, actor_now_ms(me));
    const record_t *node = informer_get(self->node, NULL, actor_name(me));
    self->node_dirty |=
        node && !node_shows_pressure(RECORD_AS(Core__Node, node)->status, &k->state);
    kubelet_images_collect(me);
    if (!k->is_relieving && !waits_for_victim(me)) relieve(me, SIGNAL_MEMORY);
    actor_beat(me, K_TIMER_SUPPLY,
               imap_len(&self->by_number) ? pressure_period_ms(&k->state) : IDLE_MS);
}

bool kubelet_pressure_failed(actor_t *me, uint64_t tag) {
    kubelet_pressure_t *k = &((kubelet_t *)actor_state(me))->pressure;
    if (tag == K_TAG_POD_USE) relieve(me, k->signal + 1);
    if (tag == K_TAG_SUPPLY) {
        k->is_asking = false;
        actor_timer(me, K_TIMER_SUPPLY, RETRY_MS);
    }
    return tag == K_TAG_POD_USE || tag == K_TAG_SUPPLY;
}
