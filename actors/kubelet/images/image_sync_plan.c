#include "actors/kubelet/images/image_sync_plan.h"
#include "actors/kubelet/images/image_folder.h"
#include "actors/kubelet/images/registry.h"
#include "runtime/api/message/repeated.h"

constexpr int64_t BLOB_MAX_BYTES = 1LL << 44;
constexpr size_t DIGEST_DIGITS = 64;

typedef struct {
    image_marks_t removals; // of all masters
    map_t own, newest;      // Images__Image by name; `newest` is that of the peers
} image_sync_facts_t;

static bool is_sound_blob(const Images__Blob *blob) {
    if (!has_prefix(blob->digest, "sha256:")) return false;
    const char *digits = blob->digest + strlen("sha256:");
    return strlen(digits) == DIGEST_DIGITS && strspn(digits, "0123456789abcdef") == DIGEST_DIGITS &&
           blob->size >= 0 && blob->size <= BLOB_MAX_BYTES;
}

static bool can_be_copied(const image_sync_facts_t *f, const Images__Image *image) {
    CLEANUP(free_charp) char *whole = image_whole_name(image->name);
    if (!whole || !streq(whole, image->name) || image->time_ns > IMAGE_TIME_MAX_NS) return false;
    for (size_t i = 0; i < image->n_blobs; i++)
        if (!is_sound_blob(image->blobs[i])) return false;
    return image->n_blobs && !image_marks_cover(&f->removals, image->name, image->time_ns);
}

static bool has_same_content(const Images__Image *a, const Images__Image *b) {
    return a->n_blobs && b->n_blobs && streq(a->blobs[0]->digest, b->blobs[0]->digest);
}

static void add_removals(image_sync_plan_t *plan, image_sync_facts_t *f,
                         const Images__Inventory *peer) {
    for (size_t i = 0; i < peer->n_removals; i++) {
        const Images__Mark *mark = peer->removals[i];
        if (!image_marks_add(&f->removals, mark->name, mark->time_ns)) continue;
        (void)image_marks_add(&plan->removals, mark->name, mark->time_ns);
        (void)image_marks_add(&plan->outdated, mark->name, mark->time_ns);
    }
}

static void add_newest(image_sync_facts_t *f, const Images__Inventory *peer) {
    for (size_t i = 0; i < peer->n_images; i++) {
        Images__Image *image = peer->images[i];
        const Images__Image *newest = map_get(&f->newest, image->name);
        if (can_be_copied(f, image) && (!newest || image_version_compare(image, newest) > 0))
            map_put(&f->newest, image->name, image);
    }
}

static bool is_wanted(const image_sync_facts_t *f, const Images__Image *image) {
    if (!can_be_copied(f, image)) return false;
    if (image_version_compare(image, map_get(&f->newest, image->name)) < 0) return false;
    const Images__Image *own = map_get(&f->own, image->name);
    return !own || image_version_compare(image, own) > 0;
}

static void add_copies(image_sync_plan_t *plan, arena_t *arena, const image_sync_facts_t *f,
                       const image_sync_peer_t *peer) {
    CLEANUP(map_done) map_t by_key = {};
    for (size_t i = 0; i < peer->inventory->n_images; i++) {
        Images__Image *image = peer->inventory->images[i];
        if (!is_wanted(f, image)) continue;
        const char *key = arena_printf(arena, "%s %lld", peer->name, (long long)image->time_ns);
        image_sync_copy_t *copy = map_get(&by_key, key);
        if (!copy) {
            copy = &plan->copies[plan->copies_len++];
            *copy = (image_sync_copy_t){.key = key,
                                        .master = peer->name,
                                        .images = IMAGES__INVENTORY__INIT};
            map_put(&by_key, key, copy);
        }
        REPEATED_ADD(arena, &copy->images, images, image);
    }
}

static void judge_own(image_sync_plan_t *plan, const image_sync_facts_t *f,
                      const Images__Image *own) {
    const Images__Image *newest = map_get(&f->newest, own->name);
    if (image_marks_cover(&f->removals, own->name, own->time_ns)) return;
    if (newest && has_same_content(newest, own)) return;
    if (newest && image_version_compare(newest, own) > 0) {
        (void)image_marks_add(&plan->outdated, own->name, newest->time_ns - 1);
        return;
    }
    if (!plan->lone_len++) plan->lone = own;
}

image_sync_plan_t image_sync_plan(arena_t *arena, const Images__Inventory *own,
                                  const image_sync_peer_t *peers, size_t peers_len) {
    image_sync_facts_t f = {};
    image_sync_plan_t plan = {};
    size_t offered = 0;
    image_marks_add_all(&f.removals, own->removals, own->n_removals);
    for (size_t i = 0; i < own->n_images; i++)
        map_put(&f.own, own->images[i]->name, own->images[i]);
    for (size_t i = 0; i < peers_len; i++) add_removals(&plan, &f, peers[i].inventory);
    for (size_t i = 0; i < peers_len; i++) {
        add_newest(&f, peers[i].inventory);
        offered += peers[i].inventory->n_images;
    }
    plan.copies = ARENA_ARRAY(arena, image_sync_copy_t, offered + 1);
    for (size_t i = 0; i < peers_len; i++) add_copies(&plan, arena, &f, &peers[i]);
    for (size_t i = 0; i < own->n_images; i++) judge_own(&plan, &f, own->images[i]);
    image_marks_done(&f.removals);
    map_done(&f.own);
    map_done(&f.newest);
    return plan;
}

void image_sync_plan_done(image_sync_plan_t *plan) {
    image_marks_done(&plan->removals);
    image_marks_done(&plan->outdated);
    *plan = (image_sync_plan_t){};
}
