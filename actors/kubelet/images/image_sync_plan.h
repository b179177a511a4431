// image_sync_plan - decides what a master takes from the images folders of the other masters. Pure.
//
// For each name, the newest version or removal of any master counts. The result does not depend on
// the order in which masters meet. An image that another master lacks is never a reason to delete
// it.
#pragma once
#include "actors/kubelet/images/image_marks.h"

typedef struct {
    const char *name;
    const Images__Inventory *inventory;
} image_sync_peer_t;

// The images that one master has with one time. They come from one archive, and share layers.
typedef struct {
    const char *key; // the same in each plan
    const char *master;
    Images__Inventory images;
} image_sync_copy_t;

typedef struct {
    image_marks_t removals; // those that this master has not recorded
    image_marks_t outdated; // versions here that shall not be served meanwhile
    // An image is listed once for each master that has its newest version.
    image_sync_copy_t *copies;
    size_t copies_len;
    const Images__Image *lone; // the first image here that no peer has; nullptr: there is none
    size_t lone_len;
} image_sync_plan_t;

// The plan is in the arena, and borrows from the inventories. Malformed images are ignored.
image_sync_plan_t image_sync_plan(arena_t *arena, const Images__Inventory *own,
                                  const image_sync_peer_t *peers, size_t peers_len);
void image_sync_plan_done(image_sync_plan_t *plan);
