// page_disks - measures what images, containers and pods use of the disks, for /stats/summary.
//
//     ImageFsInfo ─► ListContainerStats ─► HostCount ─► HostMeasure
//
// It runs only for a request. A walk through large folders is slow, so a page waits for it only
// briefly and then shows the figures of the walk before. A step that fails leaves its figures out.
#include "actors/kubelet/pod/plan/pod_storage.h"
#include "actors/kubelet/server/pages.h"
#include "runtime/api/message/fill.h"

enum { FRESH_MS = 10 * 1000, PAUSE_FACTOR = 20, MEASURE_TIMEOUT_MS = 10 * 60 * 1000 };

static void figures_done(page_figures_t *f) {
    vec_done(&f->items);
    arena_done(&f->arena);
    *f = (page_figures_t){0};
}

void page_disks_done(page_disks_t *d) {
    figures_done(&d->last);
    figures_done(&d->next);
}

static void ask_file_systems(actor_t *me, const page_disks_t *d) {
    const kubelet_t *self = actor_state(me);
    const char *folders[] = {or_empty(d->next.image_folder), or_empty(self->args.pod_log_dir)};
    const Node__HostCount request = {.base.descriptor = &node__host_count__descriptor,
                                     .n_volumes = LENGTH_OF(folders),
                                     .volumes = folders};
    actor_ask(me, self->host_address, &request.base, KUBELET_LOOK_TIMEOUT_MS, PAGE_DISKS_TAG);
}

static void ask_folders(actor_t *me, page_figures_t *f) {
    kubelet_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    VEC(const char *) paths = {0};
    f->layers_len = f->items.len;
    size_t at = 0;
    for (const entry_t *e; (e = kubelet_next_entry(self, &at));) {
        const pod_scene_t scene = {.args = &self->args, .pod = kubelet_running_pod(e)};
        storage_folder_t *folders = NULL;
        const size_t len = scene.pod ? pod_storage_all_folders(&scene, arena, &folders) : 0;
        for (size_t i = 0; i < len; i++) {
            const node_disk_item_t item = {
                .uid = arena_strdup(&f->arena, e->uid),
                .layer = "",
                .logs = arena_strdup(&f->arena, or_empty(folders[i].container)),
                .volume = arena_strdup(&f->arena, or_empty(folders[i].volume))};
            vec_push(&f->items, item);
            vec_push(&paths, folders[i].path);
        }
    }
    const Node__HostMeasure request = {.base.descriptor = &node__host_measure__descriptor,
                                       .n_paths = paths.len,
                                       .paths = paths.at};
    actor_ask(me, self->host_address, &request.base, MEASURE_TIMEOUT_MS, PAGE_DISKS_TAG);
    vec_done(&paths);
}

static int64_t value_of(const Cri__UInt64Value *v) { return v ? (int64_t)v->value : 0; }

static void take_images(page_figures_t *f, const Cri__ImageFsInfoResponse *reply) {
    const Cri__FilesystemUsage *use = reply->n_image_filesystems ? *reply->image_filesystems : NULL;
    if (!use || !use->fs_id) return;
    f->image_folder = arena_strdup(&f->arena, use->fs_id->mountpoint);
    f->disks.image_bytes = value_of(use->used_bytes);
    f->disks.image_inodes = value_of(use->inodes_used);
}

static void take_layers(page_figures_t *f, const Cri__ListContainerStatsResponse *reply) {
    for (size_t i = 0; i < reply->n_stats; i++) {
        const Cri__ContainerAttributes *of = reply->stats[i]->attributes;
        const Cri__FilesystemUsage *layer = reply->stats[i]->writable_layer;
        if (!of || !layer) continue;
        const char *uid = str_entry_find(of->labels, of->n_labels, LABEL_POD_UID);
        const node_disk_item_t item = {.uid = arena_strdup(&f->arena, or_empty(uid)),
                                       .layer = arena_strdup(&f->arena, of->id),
                                       .logs = "",
                                       .volume = "",
                                       .bytes = value_of(layer->used_bytes),
                                       .inodes = value_of(layer->inodes_used)};
        vec_push(&f->items, item);
    }
}

static void take_file_systems(page_figures_t *f, const Node__HostCountReply *reply) {
    const Node__VolumeCounts **const places[] = {&f->disks.images, &f->disks.logs};
    for (size_t i = 0; i < LENGTH_OF(places) && i < reply->n_volumes; i++)
        if (reply->volumes[i]->bytes) *places[i] = msg_dup(&f->arena, &reply->volumes[i]->base);
}

// `reply` NULL: the walk has failed.
static void finish(actor_t *me, page_disks_t *d, const Node__HostMeasureReply *reply) {
    page_figures_t *f = &d->next;
    const size_t len = f->items.len - f->layers_len;
    f->disks.has_folders = reply && reply->n_bytes == len && reply->n_files == len;
    for (size_t i = 0; i < len && reply && f->disks.has_folders; i++) {
        f->items.at[f->layers_len + i].bytes = reply->bytes[i];
        f->items.at[f->layers_len + i].inodes = reply->files[i];
    }
    f->disks.items = f->items.at;
    f->disks.items_len = f->disks.has_folders ? f->items.len : f->layers_len;
    f->disks.at_ms = actor_wall_ms(me);
    figures_done(&d->last);
    d->last = *f;
    *f = (page_figures_t){0};
    d->step = DISKS_IDLE;
    d->due_ms = actor_now_ms(me) + FRESH_MS + (reply ? reply->busy_ms * PAUSE_FACTOR : 0);
}

bool page_disks_go_on(actor_t *me, page_disks_t *d, const void *reply) {
    switch (d->step++) {
    case DISKS_IDLE:
        kubelet_ask_runtime(me, msg_new(actor_arena(me), &cri__image_fs_info_request__descriptor),
                            PAGE_DISKS_TAG);
        break;
    case DISKS_IMAGES:
        if (reply) take_images(&d->next, reply);
        kubelet_ask_runtime(
            me, msg_new(actor_arena(me), &cri__list_container_stats_request__descriptor),
            PAGE_DISKS_TAG);
        break;
    case DISKS_LAYERS:
        if (reply) take_layers(&d->next, reply);
        ask_file_systems(me, d);
        break;
    case DISKS_FILE_SYSTEMS:
        if (reply) take_file_systems(&d->next, reply);
        ask_folders(me, &d->next);
        break;
    case DISKS_FOLDERS: finish(me, d, reply); break;
    }
    return d->step != DISKS_IDLE;
}

bool page_disks_renew(actor_t *me, page_disks_t *d) {
    if (((const kubelet_t *)actor_state(me))->args.simulated) return false;
    return d->step != DISKS_IDLE ||
           (actor_now_ms(me) >= d->due_ms && page_disks_go_on(me, d, NULL));
}
