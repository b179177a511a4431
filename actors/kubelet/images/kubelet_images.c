// kubelet_images - lists the runtime's images for the node's status, and deletes unused ones while
// the disk is too full (image_gc.h decides).
//
//     ListImages ─► ListContainers ─► RemoveImage ─► HostSupply ─► ListImages …
//
// The disk is measured after each image: the runtime reports compressed sizes, and images share
// layers. After each list, the Node's annotation gets the images that are imported here.
#include "actors/kubelet/images/registry.h"
#include "actors/kubelet/kubelet_state.h"
#include "actors/shared/volumes/host_data.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/log.h"
#include "runtime/format/json_writer.h"

enum {
    LIST_DELAY_MS = 2000, // pods that start together cause one list
    PAUSE_MS = 60 * 1000, // after a list without an image to delete
    PAUSE_UNDER_PRESSURE_MS = 10 * 1000,
    REMOVE_TIMEOUT_MS = 2 * 60 * 1000,
    IMPORTED_MAX_BYTES = 64 << 10, // all annotations of an object may have 256 KiB
};

enum { TAG_LIST, TAG_REMOVE, TAG_IMPORTED };

typedef struct {
    image_gc_t gc;
    blob_t *list;       // ListImagesResponse, while containers are listed
    int64_t paused_ms;  // when no image could be deleted; 0: one could
    int64_t min_age_ms; // at the last measurement of the disk
    bool is_busy, is_list_due, is_collecting, is_list_unreadable;
} kubelet_images_t;

bool kubelet_images_are_busy(actor_t *me) {
    kubelet_images_t *k = module_state(me, MODULE_IMAGES);
    return k->is_busy;
}

void kubelet_images_changed(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_images_t *k = module_state(me, MODULE_IMAGES);
    // Pulls can fill the rest of a small disk between two regular measurements.
    if (k->is_collecting) kubelet_pressure_measure(me);
    if (self->args.simulated || k->is_list_due) return;
    k->is_list_due = true;
    actor_timer(me, module_tag(MODULE_IMAGES, TAG_LIST), LIST_DELAY_MS);
}

static void list_images(actor_t *me) {
    kubelet_images_t *k = module_state(me, MODULE_IMAGES);
    k->is_list_due = false;
    if (k->is_busy) {
        kubelet_images_changed(me);
        return;
    }
    k->is_busy = true;
    kubelet_ask_runtime(me, msg_new(actor_arena(me), &cri__list_images_request__descriptor),
                        module_tag(MODULE_IMAGES, TAG_LIST));
}

void kubelet_images_collect(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_images_t *k = module_state(me, MODULE_IMAGES);
    const pressure_level_t *disk = &self->pressure.levels[pressure_image_disk(&self->pressure)];
    k->is_collecting =
        image_gc_is_due(&self->args, disk->available, disk->capacity, k->is_collecting);
    int64_t min_age_ms = image_gc_min_age_ms(&self->args, disk->available, disk->capacity);
    if (min_age_ms < k->min_age_ms) k->paused_ms = 0; // more images may be deleted now
    k->min_age_ms = min_age_ms;
    int64_t pause_ms = disk->is_low ? PAUSE_UNDER_PRESSURE_MS : PAUSE_MS;
    if (k->is_collecting && !k->is_busy && self->runtime.ready &&
        (!k->paused_ms || actor_now_ms(me) - k->paused_ms >= pause_ms))
        list_images(me);
}

Node__HostFinding *kubelet_images_finding(actor_t *me) {
    const kubelet_images_t *k = module_state(me, MODULE_IMAGES);
    if (!k->is_list_unreadable) return NULL;
    Node__HostFinding *finding = msg_new(actor_arena(me), &node__host_finding__descriptor);
    finding->name = "ImagesNotListed";
    finding->text = "the runtime's list of images is malformed or has more than 8 MiB, so unused "
                    "images stay, and pulls with a secret may fail. To fix it: delete images with "
                    "a very long or binary USER by `troupe image remove NAME`";
    return finding;
}

static void set_list_unreadable(actor_t *me, bool is_unreadable) {
    kubelet_images_t *k = module_state(me, MODULE_IMAGES);
    if (k->is_list_unreadable != is_unreadable) kubelet_check_again(me);
    k->is_list_unreadable = is_unreadable;
}

// ---- imported images ----------------------------------------------------------------------------
static void list_imported(actor_t *me) {
    kubelet_ask_runtime(me, msg_new(actor_arena(me), &node__list_imported__descriptor),
                        module_tag(MODULE_IMAGES, TAG_IMPORTED));
}

static void on_imported(actor_t *me, const message_t *msg, const void *body) {
    const kubelet_t *self = actor_state(me);
    const Node__ImportedImages *all = body;
    const record_t *node = informer_get(self->node, NULL, actor_name(me));
    text_t names = {.arena = actor_arena(me)};
    for (size_t i = 0; i < all->n_names && names.len < IMPORTED_MAX_BYTES; i++)
        text_addf(&names, "%s%.300s", i ? "," : "", all->names[i]);
    if (!node) return actor_timer(me, msg->tag, KUBELET_RETRY_MS);
    if (streq(or_empty(object_annotation(node->object, HOST_DATA_IMAGES_KEY)), text_str(&names)))
        return;
    api_patch(me, kubelet_node_kind(), NULL, node->name, NULL, API__PATCH__TYPE__MERGE,
              json_printf(names.arena,
                          "{'metadata':{'annotations':{'" HOST_DATA_IMAGES_KEY "':%s}}}",
                          names.len ? json_printf(names.arena, "'%s'", names.at) : "null"),
              0, msg->tag);
}

static void on_annotated(actor_t *me, const message_t *msg, const void *body) {}

// ---- lists --------------------------------------------------------------------------------------
static void on_list(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    kubelet_images_t *k = module_state(me, MODULE_IMAGES);
    blob_t *status = msg_blob(&image_status(body, actor_arena(me))->base);
    self->node_dirty |=
        !self->image_status || !bytes_eq(blob_bytes(self->image_status), blob_bytes(status));
    blob_unref(&self->image_status);
    self->image_status = status;
    set_list_unreadable(me, false);
    list_imported(me);
    k->list = blob_ref(msg->body);
    kubelet_ask_runtime(me, msg_new(actor_arena(me), &cri__list_containers_request__descriptor),
                        module_tag(MODULE_IMAGES, TAG_LIST));
}

static void add_name(map_t *names, const char *image) {
    CLEANUP(free_charp) char *name = image_whole_name(or_empty(image));
    if (name) map_put(names, name, names);
}

// A pod needs its images also while it has no container.
static void add_names_of_pods(const kubelet_t *self, map_t *names) {
    size_t at = 0;
    for (entry_t *e; (e = kubelet_next_entry(self, &at));) {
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
    kubelet_images_t *k = module_state(me, MODULE_IMAGES);
    Cri__ImageSpec spec = {.base.descriptor = &cri__image_spec__descriptor, .image = image->id};
    Cri__RemoveImageRequest request = {.base.descriptor = &cri__remove_image_request__descriptor,
                                       .image = &spec};
    log_info(actor_address(me), "deleting the unused image %s: the disk is more than %lld%% full",
             image->n_repo_tags ? image->repo_tags[0] : image->id,
             (long long)self->args.image_gc_low_percent);
    image_gc_postpone(&k->gc, image->id, actor_now_ms(me));
    actor_ask(me, self->runtime_address, &request.base, REMOVE_TIMEOUT_MS,
              module_tag(MODULE_IMAGES, TAG_REMOVE));
}

static void on_containers(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    kubelet_images_t *k = module_state(me, MODULE_IMAGES);
    const Cri__ListImagesResponse *images =
        msg_unpack_own(actor_arena(me), &cri__list_images_response__descriptor,
                       blob_bytes(k->list));
    map_t names = {0};
    add_name(&names, self->args.sandbox_image);
    add_names_of_pods(self, &names);
    const Cri__Image *unused = image_gc_observe(&k->gc, images, &(image_users_t){body, &names},
                                                k->min_age_ms, actor_now_ms(me));
    k->is_busy = unused && k->is_collecting && informer_is_synced(self->pods);
    if (k->is_busy)
        remove_image(me, unused);
    else if (k->is_collecting && !unused)
        k->paused_ms = actor_now_ms(me);
    map_done(&names);
    blob_unref(&k->list);
}

static void on_removed(actor_t *me, const message_t *msg, const void *body) {
    kubelet_images_t *k = module_state(me, MODULE_IMAGES);
    k->is_busy = false;
    k->paused_ms = 0;
    kubelet_images_changed(me);
    kubelet_pressure_measure(me);
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    kubelet_images_t *k = module_state(me, MODULE_IMAGES);
    if (tag_id(msg->tag) == TAG_IMPORTED) return actor_timer(me, msg->tag, PAUSE_MS);
    if (tag_id(msg->tag) == TAG_REMOVE)
        log_warn(actor_address(me), "cannot delete an image: %s",
                 api_failure(actor_arena(me), failure->body).why);
    else if (!k->list && (failure->err == ERR_TOO_LARGE || failure->err == ERR_MALFORMED))
        set_list_unreadable(me, true);
    k->is_busy = false;
    k->paused_ms = actor_now_ms(me);
    blob_unref(&k->list);
}

static void on_timer(actor_t *me, uint64_t id) {
    (id == TAG_IMPORTED ? list_imported : list_images)(me);
}

static void stop(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_images_t *k = module_state(me, MODULE_IMAGES);
    image_gc_done(&k->gc);
    blob_unref(&k->list);
    blob_unref(&self->image_status);
}

const module_t kubelet_images_module = {
    .state_size = sizeof(kubelet_images_t),
    .stop = stop,
    .on_timer = on_timer,
    .replies = {{&cri__list_images_response__descriptor, on_list},
                {&cri__list_containers_response__descriptor, on_containers},
                {&cri__remove_image_response__descriptor, on_removed},
                {&node__imported_images__descriptor, on_imported},
                {&api__reply__descriptor, on_annotated}},
    .on_failure = on_failure};
