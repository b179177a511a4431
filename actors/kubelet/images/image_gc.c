#include "actors/kubelet/images/image_gc.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/str_list.h"

enum { STATUS_IMAGES_MAX = 50, STATUS_NAMES_MAX = 5 };

typedef struct {
    int64_t appeared_ms, used_ms; // INT64_MIN: before the first list
} image_times_t;

void image_gc_done(image_gc_t *gc) {
    size_t at = 0;
    void *times;
    while (map_next(&gc->times, &at, NULL, &times)) free(times);
    map_done(&gc->times);
}

static bool has_name(const map_t *wanted, const char *const *names, size_t len) {
    for (size_t i = 0; wanted && i < len; i++)
        if (map_get(wanted, names[i])) return true;
    return false;
}

bool image_is_used(const Cri__Image *image, const image_users_t *users) {
    for (size_t i = 0; i < users->containers->n_containers; i++) {
        const Cri__Container *c = users->containers->containers[i];
        if (streq(c->image_ref, image->id) || streq(c->image_id, image->id) ||
            (c->image && streq(c->image->image, image->id)))
            return true;
    }
    return image->pinned || has_name(users->names, image->repo_tags, image->n_repo_tags) ||
           has_name(users->names, image->repo_digests, image->n_repo_digests);
}

bool image_gc_is_due(const kubelet_args_t *args, int64_t available, int64_t capacity,
                     bool is_collecting) {
    if (capacity <= 0 || args->image_gc_high_percent >= 100) return false;
    double used_percent = 100 * (double)(capacity - available) / (double)capacity;
    return used_percent >= (double)args->image_gc_high_percent ||
           (is_collecting && used_percent > (double)args->image_gc_low_percent);
}

int64_t image_gc_min_age_ms(const kubelet_args_t *args, int64_t available, int64_t capacity) {
    double free_at_high = (double)capacity * (double)(100 - args->image_gc_high_percent) / 100;
    return capacity > 0 && 3 * (double)available <= 2 * free_at_high ? 0 : args->image_min_age_ms;
}

static bool is_older(const image_times_t *a, const image_times_t *b) {
    return a->used_ms != b->used_ms ? a->used_ms < b->used_ms : a->appeared_ms < b->appeared_ms;
}

const Cri__Image *image_gc_observe(image_gc_t *gc, const Cri__ListImagesResponse *images,
                                   const image_users_t *users, int64_t min_age_ms, int64_t now_ms) {
    image_gc_t next = {.has_listed = true};
    const Cri__Image *oldest = NULL;
    const image_times_t *oldest_times = NULL;
    for (size_t i = 0; i < images->n_images; i++) {
        const Cri__Image *image = images->images[i];
        if (map_get(&next.times, image->id)) continue;
        image_times_t *times = map_remove(&gc->times, image->id);
        if (!times) {
            times = NEW(image_times_t);
            times->appeared_ms = times->used_ms = gc->has_listed ? now_ms : INT64_MIN;
        }
        map_put(&next.times, image->id, times);
        if (image_is_used(image, users)) {
            times->used_ms = now_ms;
        } else if (times->appeared_ms <= now_ms - min_age_ms &&
                   (!oldest_times || is_older(times, oldest_times))) {
            oldest = image;
            oldest_times = times;
        }
    }
    image_gc_done(gc);
    *gc = next;
    return oldest;
}

void image_gc_postpone(image_gc_t *gc, const char *id, int64_t now_ms) {
    image_times_t *times = map_get(&gc->times, id);
    if (times) times->used_ms = now_ms;
}

// ---- the node's status --------------------------------------------------------------------------
static int by_size(const void *a, const void *b) {
    const Cri__Image *x = *(const Cri__Image *const *)a, *y = *(const Cri__Image *const *)b;
    return x->size != y->size ? (x->size < y->size ? 1 : -1) : strcmp(x->id, y->id);
}

// The runtime lists names in any order, and each new order would be a write.
static void add_names(Core__ContainerImage *out, const char *const *names, size_t len) {
    for (size_t i = 0; i < len; i++) out->names[out->n_names + i] = names[i];
    qsort(out->names + out->n_names, len, sizeof *out->names, str_list_order);
    out->n_names += len;
}

Core__NodeStatus *image_status(const Cri__ListImagesResponse *images, arena_t *arena) {
    Core__NodeStatus *status = MSG_NEW(arena, Core__NodeStatus, core__node_status__descriptor);
    const Cri__Image **sorted = ARENA_ARRAY(arena, const Cri__Image *, images->n_images + 1);
    for (size_t i = 0; i < images->n_images; i++) sorted[i] = images->images[i];
    qsort(sorted, images->n_images, sizeof(Cri__Image *), by_size);
    status->images = ARENA_ARRAY(arena, Core__ContainerImage *, STATUS_IMAGES_MAX);
    for (size_t i = 0; i < images->n_images && i < STATUS_IMAGES_MAX; i++) {
        const Cri__Image *image = sorted[i];
        Core__ContainerImage *out =
            MSG_NEW(arena, Core__ContainerImage, core__container_image__descriptor);
        out->names =
            ARENA_ARRAY(arena, const char *, image->n_repo_digests + image->n_repo_tags + 1);
        add_names(out, image->repo_digests, image->n_repo_digests);
        add_names(out, image->repo_tags, image->n_repo_tags);
        if (out->n_names > STATUS_NAMES_MAX) out->n_names = STATUS_NAMES_MAX;
        out->has_sizebytes = true;
        out->sizebytes = (int64_t)image->size;
        status->images[status->n_images++] = out;
    }
    return status;
}
