// kubelet_images - lists the runtime's images for the node's status, and deletes unused ones while
// the disk is too full (image_gc.h decides).
//
//     ListImages ─► ListContainers ─► RemoveImage ─► HostSupply ─► ListImages …
//
// The disk is measured after each image: the runtime reports compressed sizes, and images share
// layers.
#include "actors/kubelet/agent/kubelet_state.h"
#include "actors/kubelet/runtime/registry.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/log.h"

enum {
    LIST_DELAY_MS = 2000, // pods that start together cause one list
    PAUSE_MS = 60 * 1000, // after a list without an image to delete
    PAUSE_UNDER_PRESSURE_MS = 10 * 1000,
    REMOVE_TIMEOUT_MS = 2 * 60 * 1000,
};

void kubelet_images_changed(actor_t *me) {
    kubelet_t *self = actor_state(me);
    if (self->args.simulated || self->images.is_list_due) return;
    self->images.is_list_due = true;
    actor_timer(me, K_TIMER_IMAGES, LIST_DELAY_MS);
}

void kubelet_images_list(actor_t *me) {
    kubelet_t *self = actor_state(me);
    self->images.is_list_due = false;
    if (self->images.is_busy) {
        kubelet_images_changed(me);
        return;
    }
    self->images.is_busy = true;
    actor_ask(me, self->runtime_address,
              msg_new(actor_arena(me), &cri__list_images_request__descriptor),
              KUBELET_LOOK_TIMEOUT_MS, K_TAG_IMAGES);
}

void kubelet_images_collect(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_images_t *k = &self->images;
    const pressure_level_t *disk = &self->pressure.state.levels[SIGNAL_DISK];
    k->is_collecting =
        image_gc_is_due(&self->args, disk->available, disk->capacity, k->is_collecting);
    int64_t pause_ms = disk->is_low ? PAUSE_UNDER_PRESSURE_MS : PAUSE_MS;
    if (k->is_collecting && !k->is_busy && self->runtime.ready &&
        (!k->paused_ms || actor_now_ms(me) - k->paused_ms >= pause_ms))
        kubelet_images_list(me);
}

void kubelet_images_on_list(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    kubelet_images_t *k = &self->images;
    blob_t *status = msg_blob(&image_status(body, actor_arena(me))->base);
    self->node_dirty |= !k->status || !bytes_eq(blob_bytes(k->status), blob_bytes(status));
    blob_unref(&k->status);
    k->status = status;
    k->list = blob_ref(msg->body);
    actor_ask(me, self->runtime_address,
              msg_new(actor_arena(me), &cri__list_containers_request__descriptor),
              KUBELET_LOOK_TIMEOUT_MS, K_TAG_IMAGES);
}

static void add_name(map_t *names, const char *image) {
    CLEANUP(free_charp) char *name = image_whole_name(or_empty(image));
    if (name) map_put(names, name, names);
}

// A pod needs its images also while it has no container.
static void add_names_of_pods(const kubelet_t *self, map_t *names) {
    size_t at = 0;
    uint64_t number;
    void *value;
    while (imap_next(&self->by_number, &at, &number, &value)) {
        const entry_t *e = value;
        const record_t *record = e->own ? e->own : e->record;
        const Core__Pod *pod = record ? RECORD_AS(Core__Pod, record) : NULL;
        if (!pod || !pod->spec || pod_has_ended(pod)) continue;
        for (size_t i = 0; i < pod->spec->n_initcontainers; i++)
            add_name(names, pod->spec->initcontainers[i]->image);
        for (size_t i = 0; i < pod->spec->n_containers; i++)
            add_name(names, pod->spec->containers[i]->image);
    }
}

static void remove_image(actor_t *me, const Cri__Image *image) {
    kubelet_t *self = actor_state(me);
    Cri__ImageSpec spec = {.base.descriptor = &cri__image_spec__descriptor, .image = image->id};
    Cri__RemoveImageRequest request = {.base.descriptor = &cri__remove_image_request__descriptor,
                                       .image = &spec};
    log_info(actor_address(me), "deleting the unused image %s: the disk is more than %lld%% full",
             image->n_repo_tags ? image->repo_tags[0] : image->id,
             (long long)self->args.image_gc_low_percent);
    image_gc_postpone(&self->images.gc, image->id, actor_now_ms(me));
    actor_ask(me, self->runtime_address, &request.base, REMOVE_TIMEOUT_MS, K_TAG_REMOVE_IMAGE);
}

void kubelet_images_on_containers(actor_t *me, const Cri__ListContainersResponse *containers) {
    kubelet_t *self = actor_state(me);
    kubelet_images_t *k = &self->images;
    const Cri__ListImagesResponse *images =
        msg_unpack_own(actor_arena(me), &cri__list_images_response__descriptor,
                       blob_bytes(k->list));
    map_t names = {0};
    add_name(&names, self->args.sandbox_image);
    add_names_of_pods(self, &names);
    const Cri__Image *unused =
        image_gc_observe(&k->gc, images, &(image_users_t){containers, &names},
                         self->args.image_min_age_ms, actor_now_ms(me));
    k->is_busy = unused && k->is_collecting && informer_is_synced(self->pods);
    if (k->is_busy)
        remove_image(me, unused);
    else if (k->is_collecting && !unused)
        k->paused_ms = actor_now_ms(me);
    map_done(&names);
    blob_unref(&k->list);
}

void kubelet_images_on_removed(actor_t *me, const message_t *msg, const void *body) {
    kubelet_images_t *k = &((kubelet_t *)actor_state(me))->images;
    k->is_busy = false;
    k->paused_ms = 0;
    kubelet_images_changed(me);
    kubelet_pressure_measure(me);
}

bool kubelet_images_failed(actor_t *me, uint64_t tag, const char *why) {
    kubelet_images_t *k = &((kubelet_t *)actor_state(me))->images;
    if (tag != K_TAG_IMAGES && tag != K_TAG_REMOVE_IMAGE) return false;
    if (tag == K_TAG_REMOVE_IMAGE) log_warn(actor_address(me), "cannot delete an image: %s", why);
    k->is_busy = false;
    k->paused_ms = actor_now_ms(me);
    blob_unref(&k->list);
    return true;
}

void kubelet_images_end(actor_t *me) {
    kubelet_images_t *k = &((kubelet_t *)actor_state(me))->images;
    image_gc_done(&k->gc);
    blob_unref(&k->list);
    blob_unref(&k->status);
}
