// master_images - gives this node's registry the images in the folders of the masters.
//
//     containerd ─HTTP─► runtime/W ─► kubelet/W ─link─► kubelet/MASTER ─► runtime/MASTER ─► folder
//
// The masters are asked in the order of their addresses. A blob is read part by part, as fast as
// containerd takes it, and is stored only by containerd. Workers are not asked: a worker's key must
// not decide what other nodes run.
#pragma once
#include "actors/kubelet/images/registry.h"
#include "runtime/actor/kit.h"
#include "runtime/base/map.h"

#define MASTER_IMAGES_TAG (1ULL << 48) // tags of asks from here on are this module's

typedef struct {
    actor_t *me;
    imap_t fetches; // by the tag of their asks
    uint64_t count;
} master_images_t;

// Returns the address of the next kubelet of another master that is connected, in the actor's
// arena. Begin with "". NULL: there are no more.
const char *master_images_next_master(actor_t *me, const char *after);
bool master_images_is_other_master(actor_t *me, const char *kubelet);

void master_images_init(master_images_t *m, actor_t *me, registry_t *registry);
// Answers FindInFolder: Heard if a master has the image.
void master_images_find(master_images_t *m, const message_t *msg, const char *image);
// The same for the runtime actor itself. Returns false if there is no master; `done` is then never
// called.
bool master_images_look_up(master_images_t *m, const char *image,
                           void (*done)(void *arg, bool is_found), void *arg);
// Takes the outcome of an ask; `part` is NULL after a failure. Call registry_serve afterwards.
void master_images_on_outcome(master_images_t *m, uint64_t tag, const Node__ImagePart *part,
                              err_t err);
// Also destroys the registry, whose connections it must release first.
void master_images_done(master_images_t *m, registry_t **registry);
