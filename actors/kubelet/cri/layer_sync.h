// layer_sync - keeps the unpacked layers of images sound over a power cut.
//
// containerd records a layer as complete before its files are on the disk. After a power cut they
// are empty, and no pull replaces them.
//
//     a layer is complete ─► syncfs ─► the time of the file DATA/containerd/synced is set
//     containerd connects ─► its snapshots are listed ─► newer ones are removed, if no container
//     runs
//
// containerd unpacks a missing layer again when a container needs it. The archives that it unpacks
// from are synced by containerd itself.
#pragma once
#include "actors/kubelet/cri/layer_plan.h"
#include "actors/kubelet/kubelet.h"
#include "runtime/actor/child.h"
#include "runtime/net/grpc.h"

// Below the data folder. While this file exists, all layers count as damaged.
#define LAYER_SYNC_UNPACK_AGAIN "containerd/unpack-again"

// The owner sets the first five members, and calls child_init for `child`.
typedef struct {
    actor_t *me;
    const kubelet_args_t *args;
    grpc_t *grpc;
    uint64_t timer_tag;                                 // the owner passes it to layer_sync_run
    void (*on_checked)(actor_t *me, const char *error); // `error` NULL: the list has worked
    child_t child;                                      // the owner passes its events on
    bool is_checking; // the owner starts no container and no pull meanwhile
    bool has_damage;  // a check has failed, so the recorded time must stay
    bool is_due;
    int64_t began_ms; // wall: of the sync that runs
    uint64_t call;
    arena_t arena; // holds the snapshots of a check
    layer_list_t all, damaged;
    size_t removed;
} layer_sync_t;

void layer_sync_check(layer_sync_t *s);    // containerd has connected
void layer_sync_schedule(layer_sync_t *s); // a layer is complete, or events may have been lost
void layer_sync_run(layer_sync_t *s);
void layer_sync_on_child_done(layer_sync_t *s);
void layer_sync_done(layer_sync_t *s); // after grpc_destroy
