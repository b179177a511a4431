// move_pods - checks that the pods of a move may be stopped, and can run on the new node. Pure.
#pragma once
#include "actors/shared/operations/operation_view.h"

typedef struct {
    arena_t *arena;
    const cluster_objects_t *cluster;
    const Core__Node *to;
    const Core__Pod *const *pods; // all that move; they have one namespace
    size_t len;
} move_pods_t;

err_t move_pods_check(const move_pods_t *m, why_t *why) MUST_USE;
// Returns a copy of the pod for a dry run of its creation.
const Core__Pod *move_pods_successor(arena_t *arena, const Core__Pod *pod);
// Returns true if the error of that dry run would also refuse the real successor. A quota still
// counts the present pod, and other errors may come from what a webhook has added to it.
bool move_pods_is_refusal(err_t err, const char *message);
