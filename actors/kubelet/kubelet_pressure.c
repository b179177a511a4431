// kubelet_pressure - measures what the machine has left, and evicts one pod at a time while that is
// too little (pressure.h decides).
//
//     timer ─► HostSupply ─┬─► HostCount ───────────────────────────────────┬─► PodWish
//                          └─► ListContainerStats ─► Usage ─► HostMeasure ──┘
//
// Pods are measured only under pressure. Nothing here needs the API: it works on a full disk.
#include "actors/kubelet/kubelet_state.h"
#include "actors/kubelet/pod/plan/pod_storage.h"
#include "actors/kubelet/stats/cgroup_counts.h"
#include "actors/kubelet/volumes/held_files.h"
#include "cri/containerd_snapshots.pb-c.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/log.h"

enum {
    IDLE_MS = 10 * 1000,    // between measurements of a node without pods
    RETRY_MS = 100,         // while host/NODE starts, or an eviction waits for images
    CLEANUP_MS = 10 * 1000, // the next eviction waits at most so long for the last one
    RELEASE_MS = 3000,      // until what a removed pod has used is free
    FRESH_MS = 20 * 1000,   // containerd measures writable layers every 10 s
    PAUSE_MS = 10 * 1000,   // after a measurement of folders that found no pod to evict
    PAUSE_FACTOR = 10,      // and so many times as long as it took
    MEASURE_TIMEOUT_MS = 5 * 60 * 1000,
    PATHS_OF_POD = 3,
};

enum { TAG_SUPPLY, TAG_POD_USE };

typedef struct {
    uint64_t number; // the entry's number
    int64_t usage;
} kubelet_candidate_t;

// A writable layer whose size is not known since the disk became full.
typedef struct {
    char *container_id; // owned
    size_t candidate;
} kubelet_layer_t;

typedef struct {
    pressure_signal_t signal;            // for which pods are being measured
    VEC(kubelet_candidate_t) candidates; // those pods
    VEC(kubelet_layer_t) layers;         // the last one is being measured
    uint64_t victim;                     // the entry that was evicted last; 0: it is removed
    int64_t next_eviction_ms;
    int64_t due_ms[2]; // of the next measurement of pods: on containerd's disk, on the data disk
    bool is_asking, is_relieving, disk_has_logs;
    bool is_idle; // the next measurement comes after IDLE_MS
} kubelet_pressure_t;

// A simulated node is measured only if it has thresholds of its own.
void kubelet_pressure_measure(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_pressure_t *k = module_state(me, MODULE_PRESSURE);
    bool has_thresholds = self->args.eviction_hard.len || self->args.eviction_soft.len;
    if (k->is_asking || (self->args.simulated && !has_thresholds)) return;
    Node__HostSupply request = {.base.descriptor = &node__host_supply__descriptor,
                                .container_has_ended = self->container_has_ended};
    k->is_asking = true;
    self->container_has_ended = false;
    actor_ask(me, self->host_address, &request.base, KUBELET_LOOK_TIMEOUT_MS,
              module_tag(MODULE_PRESSURE, TAG_SUPPLY));
}

// ---- what pods use ------------------------------------------------------------------------------
static const Core__Pod *evictable_pod(const entry_t *e, pressure_signal_t signal) {
    if (!e || !e->record || !e->spawned || e->is_static || e->done || e->eviction) return NULL;
    const Core__Pod *pod = RECORD_AS(Core__Pod, e->record);
    if (!pod->spec) return NULL;
    return (pod_has_ended(pod) ? pressure_is_of_disk(signal) : !pod_is_never_evicted(pod)) ? pod
                                                                                           : NULL;
}

static void list_candidates(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    kubelet_pressure_t *k = module_state(me, MODULE_PRESSURE);
    size_t at = 0;
    vec_reset(&k->candidates);
    for (entry_t *e; (e = kubelet_next_entry(self, &at));)
        if (evictable_pod(e, k->signal))
            vec_push(&k->candidates, ((kubelet_candidate_t){.number = e->number}));
}

static pod_scene_t scene_of(actor_t *me, size_t candidate) {
    const kubelet_t *self = actor_state(me);
    kubelet_pressure_t *k = module_state(me, MODULE_PRESSURE);
    const entry_t *e = imap_get(&self->by_number, k->candidates.at[candidate].number);
    return (pod_scene_t){.args = &self->args, .pod = RECORD_AS(Core__Pod, e->record)};
}

static void ask_cgroups(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_pressure_t *k = module_state(me, MODULE_PRESSURE);
    arena_t *arena = actor_arena(me);
    size_t len = k->candidates.len;
    Node__HostCount request = {.base.descriptor = &node__host_count__descriptor,
                               .n_cgroups = len,
                               .cgroups = ARENA_ARRAY(arena, Node__CgroupRef *, len + 1)};
    for (size_t i = 0; i < len; i++) {
        pod_scene_t scene = scene_of(me, i);
        request.cgroups[i] = MSG_NEW(arena, Node__CgroupRef, node__cgroup_ref__descriptor);
        request.cgroups[i]->path = pod_cgroup(&scene, arena);
    }
    actor_ask(me, self->host_address, &request.base, KUBELET_LOOK_TIMEOUT_MS,
              module_tag(MODULE_PRESSURE, TAG_POD_USE));
}

// Measures the pod's own folder, its logs if they are on the same disk, and its deleted files.
// None of the folders is on containerd's disk.
static void ask_folders(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_pressure_t *k = module_state(me, MODULE_PRESSURE);
    arena_t *arena = actor_arena(me);
    size_t len = k->candidates.len;
    Node__HostMeasure request = {.base.descriptor = &node__host_measure__descriptor,
                                 .paths = ARENA_ARRAY(arena, const char *, PATHS_OF_POD *len + 1)};
    for (size_t i = 0; i < len && pressure_is_of_data(k->signal); i++) {
        pod_scene_t scene = scene_of(me, i);
        const Node__HostRemove *folders = pod_traces(&scene, arena);
        request.paths[request.n_paths++] = folders->paths[0];
        request.paths[request.n_paths++] = k->disk_has_logs ? folders->paths[1] : "";
        request.paths[request.n_paths++] =
            arena_printf(arena, "%s%s",
                         pressure_is_of_images(&self->pressure, k->signal) ? HELD_IN_ALL
                                                                           : HELD_IN_VOLUMES,
                         pod_cgroup(&scene, arena));
    }
    actor_ask(me, self->host_address, &request.base, MEASURE_TIMEOUT_MS,
              module_tag(MODULE_PRESSURE, TAG_POD_USE));
}

// Unused images go first, then the trash of volumes, then pods.
static bool clears_way_to_evict(actor_t *me, pressure_signal_t signal) {
    const kubelet_t *self = actor_state(me);
    kubelet_pressure_t *k = module_state(me, MODULE_PRESSURE);
    if (!pressure_is_of_disk(signal)) return true;
    const pressure_level_t *level = &self->pressure.levels[signal];
    int64_t wanted = level->threshold > level->available ? level->threshold : level->available + 1;
    if (pressure_is_of_images(&self->pressure, signal) && kubelet_images_are_busy(me)) return false;
    if (pressure_is_of_data(signal) && kubelet_trash_gives_room(me, signal, wanted)) return false;
    return actor_now_ms(me) >= k->due_ms[pressure_is_of_data(signal)];
}

// Measures the pods for the first low signal from `first` on.
static void relieve(actor_t *me, pressure_signal_t first) {
    kubelet_t *self = actor_state(me);
    kubelet_pressure_t *k = module_state(me, MODULE_PRESSURE);
    k->signal = pressure_next(&self->pressure, first);
    k->is_relieving = k->signal < SIGNAL_COUNT && clears_way_to_evict(me, k->signal);
    if (!k->is_relieving) {
        if (k->signal < SIGNAL_COUNT) relieve(me, k->signal + 1);
    } else if (pressure_is_of_images(&self->pressure, k->signal)) {
        kubelet_ask_runtime(
            me, msg_new(actor_arena(me), &cri__list_container_stats_request__descriptor),
            module_tag(MODULE_PRESSURE, TAG_POD_USE));
    } else {
        list_candidates(me);
        (pressure_is_of_data(k->signal) ? ask_folders : ask_cgroups)(me);
    }
}

// ---- eviction -----------------------------------------------------------------------------------
static void evict(actor_t *me, const pressure_pod_t *victim) {
    kubelet_t *self = actor_state(me);
    kubelet_pressure_t *k = module_state(me, MODULE_PRESSURE);
    entry_t *e = map_get(&self->by_uid, victim->uid);
    const record_t *node = informer_get(self->node, NULL, actor_name(me));
    e->eviction = str_dup(pressure_message(&self->pressure, k->signal, victim, actor_arena(me)));
    e->dirty = self->stirred = true;
    k->victim = e->number;
    actor_count(me,
                arena_printf(actor_arena(me), "kubelet_evictions{eviction_signal=\"%s\"}",
                             pressure_signal_name(k->signal)),
                1);
    e->eviction_grace_s =
        self->pressure.levels[k->signal].is_soft ? self->args.eviction_grace_s : 0;
    k->next_eviction_ms = actor_now_ms(me) + CLEANUP_MS + e->eviction_grace_s * 1000;
    log_warn(actor_address(me), "pod %s/%s: %s: %s", e->record->namespace_, e->record->name,
             victim->has_ended ? "its containers and logs are deleted" : "evicted", e->eviction);
    if (node)
        recorder_event(&self->recorder, me, kubelet_node_kind(), node->object, NULL, EVENT_WARNING,
                       "EvictionThresholdMet", "Attempting to reclaim %s",
                       pressure_resource(k->signal));
}

static int64_t request_of(const entry_t *e, pressure_signal_t signal) {
    if (signal == SIGNAL_DISK || signal == SIGNAL_IMAGE_DISK) return e->use.storage;
    return signal < SIGNAL_DISK ? e->use.memory : 0;
}

// Returns false if no pod is evicted.
static bool decide(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_pressure_t *k = module_state(me, MODULE_PRESSURE);
    pressure_pod_t *pods = ARENA_ARRAY(actor_arena(me), pressure_pod_t, k->candidates.len + 1);
    size_t len = 0;
    for (size_t i = 0; i < k->candidates.len; i++) {
        const entry_t *e = imap_get(&self->by_number, k->candidates.at[i].number);
        const Core__Pod *pod = evictable_pod(e, k->signal);
        if (!pod) continue;
        pods[len++] = (pressure_pod_t){.uid = e->uid,
                                       .priority = pod->spec->priority,
                                       .usage = k->candidates.at[i].usage,
                                       .request = request_of(e, k->signal),
                                       .has_ended = pod_has_ended(pod)};
    }
    vec_done(&k->candidates);
    bool is_still_low = pressure_next(&self->pressure, k->signal) == k->signal;
    const pressure_pod_t *victim =
        is_still_low ? pressure_victim(&self->pressure, k->signal, pods, len) : NULL;
    if (victim) evict(me, victim);
    relieve(me, victim ? SIGNAL_COUNT : k->signal + 1);
    return victim != NULL;
}

static void on_cgroups(actor_t *me, const message_t *msg, const void *body) {
    kubelet_pressure_t *k = module_state(me, MODULE_PRESSURE);
    const Node__HostCountReply *reply = body;
    for (size_t i = 0; i < k->candidates.len && i < reply->n_cgroups; i++)
        k->candidates.at[i].usage = k->signal == SIGNAL_PIDS
                                        ? reply->cgroups[i]->threads
                                        : cgroup_working_set(reply->cgroups[i]);
    (void)decide(me);
}

// Returns the index of the candidate that has this container; SIZE_MAX: none.
static size_t candidate_of(actor_t *me, const Cri__ContainerAttributes *container) {
    const kubelet_t *self = actor_state(me);
    kubelet_pressure_t *k = module_state(me, MODULE_PRESSURE);
    const entry_t *e = NULL;
    for (size_t i = 0; i < container->n_labels; i++)
        if (streq(container->labels[i]->key, LABEL_POD_UID))
            e = map_get(&self->by_uid, container->labels[i]->value);
    for (size_t i = 0; e && i < k->candidates.len; i++)
        if (k->candidates.at[i].number == e->number) return i;
    return SIZE_MAX;
}

static void forget_layers(kubelet_pressure_t *k) {
    for (size_t i = 0; i < k->layers.len; i++) free(k->layers.at[i].container_id);
    vec_done(&k->layers);
}

// With another snapshotter the call fails, and the eviction waits for containerd's own figures.
static void ask_next_layer(actor_t *me) {
    kubelet_pressure_t *k = module_state(me, MODULE_PRESSURE);
    if (!k->layers.len) {
        ask_folders(me);
        return;
    }
    Containerd__UsageRequest request = {.base.descriptor = &containerd__usage_request__descriptor,
                                        .snapshotter = "overlayfs",
                                        .key = k->layers.at[k->layers.len - 1].container_id};
    kubelet_ask_runtime(me, &request.base, module_tag(MODULE_PRESSURE, TAG_POD_USE));
}

static void on_layer(actor_t *me, const message_t *msg, const void *body) {
    kubelet_pressure_t *k = module_state(me, MODULE_PRESSURE);
    const Containerd__UsageResponse *reply = body;
    kubelet_layer_t *layer = &k->layers.at[--k->layers.len];
    k->candidates.at[layer->candidate].usage +=
        pressure_is_of_inodes(k->signal) ? reply->inodes : reply->size;
    free(layer->container_id);
    ask_next_layer(me);
}

// Sizes from before the disk became full would point to the wrong pod, so they are measured again.
static void on_layers(actor_t *me, const message_t *msg, const void *body) {
    enum { NS_PER_MS = 1000 * 1000 };
    kubelet_t *self = actor_state(me);
    kubelet_pressure_t *k = module_state(me, MODULE_PRESSURE);
    const Cri__ListContainerStatsResponse *reply = body;
    int64_t low_for_ms = actor_now_ms(me) - self->pressure.levels[k->signal].low_since_ms;
    list_candidates(me);
    for (size_t i = 0; i < reply->n_stats; i++) {
        const Cri__ContainerAttributes *container = reply->stats[i]->attributes;
        const Cri__FilesystemUsage *layer = reply->stats[i]->writable_layer;
        size_t candidate = container && layer ? candidate_of(me, container) : SIZE_MAX;
        if (candidate == SIZE_MAX) continue;
        const Cri__UInt64Value *used =
            pressure_is_of_inodes(k->signal) ? layer->inodes_used : layer->used_bytes;
        if (layer->timestamp / NS_PER_MS < actor_wall_ms(me) - low_for_ms && low_for_ms < FRESH_MS)
            vec_push(&k->layers, ((kubelet_layer_t){str_dup(container->id), candidate}));
        else if (used)
            k->candidates.at[candidate].usage += (int64_t)used->value;
    }
    ask_next_layer(me);
}

static void on_folders(actor_t *me, const message_t *msg, const void *body) {
    kubelet_pressure_t *k = module_state(me, MODULE_PRESSURE);
    const Node__HostMeasureReply *reply = body;
    const int64_t *used = k->signal == SIGNAL_DISK ? reply->bytes : reply->files;
    for (size_t i = 0; i < PATHS_OF_POD * k->candidates.len && i < reply->n_files; i++)
        k->candidates.at[i / PATHS_OF_POD].usage += used[i];
    int64_t *due_ms = &k->due_ms[pressure_is_of_data(k->signal)];
    if (!decide(me)) *due_ms = actor_now_ms(me) + PAUSE_MS + reply->busy_ms * PAUSE_FACTOR;
}

// ---- the machine --------------------------------------------------------------------------------
static bool waits_for_victim(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_pressure_t *k = module_state(me, MODULE_PRESSURE);
    const entry_t *victim = imap_get(&self->by_number, k->victim);
    if (k->victim && (!victim || victim->done)) {
        k->victim = 0;
        k->next_eviction_ms = actor_now_ms(me) + RELEASE_MS;
    }
    return actor_now_ms(me) < k->next_eviction_ms;
}

static void on_supply(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    kubelet_pressure_t *k = module_state(me, MODULE_PRESSURE);
    const Node__HostSupplyReply *reply = body;
    k->is_asking = false;
    k->disk_has_logs = reply->disk_has_logs;
    pressure_observe(&self->pressure, &self->args, reply, actor_now_ms(me));
    const record_t *node = informer_get(self->node, NULL, actor_name(me));
    self->node_dirty |=
        node && !node_shows_pressure(RECORD_AS(Core__Node, node)->status, &self->pressure);
    kubelet_images_collect(me);
    if (!k->is_relieving && !waits_for_victim(me)) relieve(me, SIGNAL_MEMORY);
    k->is_idle = !imap_len(&self->by_number);
    int64_t period_ms = k->is_idle ? IDLE_MS : pressure_period_ms(&self->pressure);
    if (kubelet_images_are_busy(me) &&
        pressure_is_of_disk(pressure_next(&self->pressure, SIGNAL_DISK)))
        period_ms = RETRY_MS;
    actor_beat(me, module_tag(MODULE_PRESSURE, TAG_SUPPLY), period_ms);
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    kubelet_pressure_t *k = module_state(me, MODULE_PRESSURE);
    if (tag_id(msg->tag) == TAG_POD_USE) {
        forget_layers(k);
        relieve(me, k->signal + 1);
    } else {
        k->is_asking = false;
        actor_timer(me, module_tag(MODULE_PRESSURE, TAG_SUPPLY), RETRY_MS);
    }
}

static void on_timer(actor_t *me, uint64_t id) { kubelet_pressure_measure(me); }

// The first pod can take all memory in less than IDLE_MS.
static void settle(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    kubelet_pressure_t *k = module_state(me, MODULE_PRESSURE);
    if (!k->is_idle || !imap_len(&self->by_number)) return;
    k->is_idle = false;
    kubelet_pressure_measure(me);
}

static void stop(actor_t *me) {
    kubelet_pressure_t *k = module_state(me, MODULE_PRESSURE);
    vec_done(&k->candidates);
    forget_layers(k);
}

const module_t kubelet_pressure_module = {
    .state_size = sizeof(kubelet_pressure_t),
    .start = kubelet_pressure_measure,
    .settle = settle,
    .stop = stop,
    .on_timer = on_timer,
    .replies = {{&node__host_supply_reply__descriptor, on_supply},
                {&node__host_count_reply__descriptor, on_cgroups},
                {&cri__list_container_stats_response__descriptor, on_layers},
                {&containerd__usage_response__descriptor, on_layer},
                {&node__host_measure_reply__descriptor, on_folders}},
    .on_failure = on_failure};
