// image_gc - decides which image a node deletes next, and which ones its status lists.
//
// Pure. As in Kubernetes, images are deleted from imageGCHighThresholdPercent of the disk down to
// imageGCLowThresholdPercent, the least recently used one first.
#pragma once
#include "actors/kubelet/kubelet.h"
#include "cri/cri.pb-c.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/map.h"

typedef struct {
    map_t times;     // image id -> when it appeared, and when it was last used; owned
    bool has_listed; // images of the first list count as old
} image_gc_t;
void image_gc_done(image_gc_t *gc);

// What keeps images from being deleted.
typedef struct {
    const Cri__ListContainersResponse *containers;
    const map_t *names; // whole names (registry.h) of the sandbox image and of pods' images
} image_users_t;
bool image_is_used(const Cri__Image *image, const image_users_t *users);

// Returns whether images are to be deleted on a disk with so many bytes. `is_collecting`: they
// were at the last measurement.
bool image_gc_is_due(const kubelet_args_t *args, int64_t available, int64_t capacity,
                     bool is_collecting);
// Returns the age below which an image stays on such a disk: imageMinimumGCAge, or 0 from a third
// of the way between the high threshold and a full disk. In Kubernetes young images always stay, so
// fast deployments fill a small disk and pods are evicted.
int64_t image_gc_min_age_ms(const kubelet_args_t *args, int64_t available, int64_t capacity);
// Records which images exist and which are used. Returns the one to delete next; NULL: none.
const Cri__Image *image_gc_observe(image_gc_t *gc, const Cri__ListImagesResponse *images,
                                   const image_users_t *users, int64_t min_age_ms, int64_t now_ms);
// Puts an image that could not be deleted behind the others.
void image_gc_postpone(image_gc_t *gc, const char *id, int64_t now_ms);

// Returns a status with only `images`: the 50 largest, each with at most 5 names.
Core__NodeStatus *image_status(const Cri__ListImagesResponse *images, arena_t *arena);
