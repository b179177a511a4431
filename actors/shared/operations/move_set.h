// move_set - finds the claims that move together, and checks that they can. Pure.
#pragma once
#include "actors/shared/operations/operation_view.h"
#include "runtime/base/vec.h"

typedef struct {
    const char *claim; // without its namespace
    const Core__PersistentVolume *volume;
    const char *node; // that has it now
} move_item_t;

typedef struct {
    const Core__Node *to;
    VEC(move_item_t) items; // the named claim, and all built-in ones that share a pod with them
    VEC(const Core__Pod *) pods; // that use them
    bool moves;                  // one of them is on another node
} move_set_t;

// Refuses a move after which a pod would be gone, or could not run. Call move_set_done in any case.
err_t move_set_init(move_set_t *set, arena_t *arena, const cluster_objects_t *cluster,
                    const Operations__VolumeMoveSpec *spec, why_t *why) MUST_USE;
void move_set_done(move_set_t *set);
// Returns the folder if this volume of the pod is a hostPath, also by its claim. Otherwise NULL.
const char *move_set_host_path(const cluster_objects_t *cluster, const Core__Pod *pod,
                               const Core__Volume *volume);
