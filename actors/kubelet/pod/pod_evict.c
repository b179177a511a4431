// pod_evict - measures the disk space of a pod that has limits of it, and ends the pod when it uses
// more (pod_storage.h decides).
//
//     timer ─► ListContainerStats (writable layers) ─► HostMeasure (folders) ─► timer, or Evicted
//
// A pod without such limits is never measured. One with millions of files is measured less often.
#include "actors/kubelet/pod/plan/pod_storage.h"
#include "actors/kubelet/pod/pod_state.h"
#include "runtime/api/message/msg.h"

enum {
    EVERY_MS = 10 * 1000,
    PAUSE_FACTOR = 50, // the pause is at least so many times as long as the work
    EVERY_MAX_MS = 10 * 60 * 1000,
    MEASURE_TIMEOUT_MS = 10 * 60 * 1000,
};

static bool is_over(const pod_t *self) { return self->leaving || self->gone || self->final_; }

void pod_storage_watch(actor_t *me, int64_t busy_ms) {
    pod_t *self = actor_state(me);
    pod_scene_t scene = pod_scene_of(self, me);
    storage_folder_t *folders;
    if (self->args->kubelet->simulated || is_over(self)) return;
    if (!pod_storage_folders(&scene, actor_arena(me), &folders) &&
        !pod_limits_layers(self->pod->spec, actor_arena(me)))
        return;
    int64_t pause_ms = busy_ms * PAUSE_FACTOR;
    actor_timer(me, POD_TAG_STORAGE,
                pause_ms < EVERY_MS       ? EVERY_MS
                : pause_ms > EVERY_MAX_MS ? EVERY_MAX_MS
                                          : pause_ms);
}

static void measure_folders(actor_t *me) {
    pod_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    pod_scene_t scene = pod_scene_of(self, me);
    storage_folder_t *folders;
    size_t len = pod_storage_folders(&scene, arena, &folders);
    Node__HostMeasure request = {.base.descriptor = &node__host_measure__descriptor,
                                 .n_paths = len,
                                 .paths = ARENA_ARRAY(arena, const char *, len + 1)};
    for (size_t i = 0; i < len; i++) request.paths[i] = folders[i].path;
    pod_ask_runtime(me, pod_op(self, OP_MEASURE, NULL, NULL), &request.base, MEASURE_TIMEOUT_MS);
}

void pod_storage_measure(actor_t *me) {
    pod_t *self = actor_state(me);
    if (is_over(self)) return;
    blob_unref(&self->layers);
    if (!pod_limits_layers(self->pod->spec, actor_arena(me))) {
        measure_folders(me);
        return;
    }
    Cri__ContainerStatsFilter__LabelSelectorEntry of_uid = {
        .base.descriptor = &cri__container_stats_filter__label_selector_entry__descriptor,
        .key = LABEL_POD_UID,
        .value = self->args->uid};
    Cri__ContainerStatsFilter__LabelSelectorEntry *entries[] = {&of_uid};
    Cri__ContainerStatsFilter filter = {.base.descriptor = &cri__container_stats_filter__descriptor,
                                        .n_label_selector = 1,
                                        .label_selector = entries};
    Cri__ListContainerStatsRequest request = {.base.descriptor =
                                                  &cri__list_container_stats_request__descriptor,
                                              .filter = &filter};
    pod_ask_runtime(me, pod_op(self, OP_LAYERS, NULL, NULL), &request.base, POD_CALL_TIMEOUT_MS);
}

void pod_layers_measured(actor_t *me, const void *body) {
    pod_t *self = actor_state(me);
    blob_unref(&self->layers);
    self->layers = msg_blob(body);
    measure_folders(me);
}

void pod_folders_measured(actor_t *me, const Node__HostMeasureReply *reply) {
    pod_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    pod_scene_t scene = pod_scene_of(self, me);
    storage_folder_t *folders;
    size_t len = pod_storage_folders(&scene, arena, &folders);
    const Cri__ListContainerStatsResponse *layers =
        self->layers ? msg_unpack_own(arena, &cri__list_container_stats_response__descriptor,
                                      blob_bytes(self->layers))
                     : NULL;
    const char *excess =
        len == reply->n_bytes && !is_over(self)
            ? pod_storage_excess(self->pod->spec, folders, reply->bytes, len, layers, arena)
            : NULL;
    blob_unref(&self->layers);
    if (excess) {
        pod_event(me, NULL, "Warning", POD_EVICTED, "%s", excess);
        pod_fail(self, POD_EVICTED, excess);
    }
    pod_storage_watch(me, reply->busy_ms);
}
