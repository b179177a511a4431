// move_state - what the files of volume_move.h share. Private.
#pragma once
#include "cli/troupe/admin/store_ops.h"
#include "cli/troupe/move/move_plan.h"
#include "runtime/api/replicas/verdict.h"
#include <stdatomic.h>

typedef struct {
    move_item_t item;
    const char *from, *to; // the nodes of the move that this run ends or makes
    int64_t run;           // 0: this run has not marked the volume
    int64_t bytes;
    bool moves, is_copied; // not copied: the new node has its folder already
} moved_volume_t;

typedef struct {
    arena_t *arena;
    const store_ops_t *ops;
    client_t *client;
    const char *ns, *to;
    bool replicates;
    move_view_t view;
    move_plan_t plan;
    moved_volume_t *at;
    size_t len;
    const atomic_bool *is_interrupted;
} volume_mover_t;

// ---- move_mark.c --------------------------------------------------------------------------------
const char *move_mark_in(const Core__PersistentVolume *volume);             // "": it has none
const char *move_mark_of(const volume_mover_t *m, const moved_volume_t *v); // that of this run
// Replaces the mark `seen` by one with a new number. The volume counts as used from now on, so no
// node gives it an empty folder.
err_t move_mark_take(const volume_mover_t *m, moved_volume_t *v, const char *seen,
                     why_t *why) MUST_USE;
// These two fail if the volume has another mark than that of this run.
err_t move_mark_switch(const volume_mover_t *m, moved_volume_t *v, why_t *why) MUST_USE;
err_t move_mark_remove(const volume_mover_t *m, moved_volume_t *v, why_t *why) MUST_USE;

// ---- move_copies.c: for the replicated volumes among them ----------------------------------------
err_t move_copies_check(const volume_mover_t *m, why_t *why) MUST_USE;
err_t move_copies_place(const volume_mover_t *m, why_t *why) MUST_USE; // waits for a current copy
err_t move_copies_switch(const volume_mover_t *m, why_t *why) MUST_USE;
// ERR_CONFLICT: the volume has changed.
err_t move_verdict_write(client_t *client, arena_t *arena, const Core__PersistentVolume *volume,
                         const verdict_t *next, why_t *why) MUST_USE;

// ---- move_pods.c --------------------------------------------------------------------------------
// Refuses if the API would refuse the successor of a pod, as for a new level of Pod Security.
err_t move_pods_check_admission(const volume_mover_t *m, why_t *why) MUST_USE;
// Deletes the pods of the claims, and waits for their end. Later ones wait at the fence.
err_t move_pods_stop(const volume_mover_t *m, why_t *why) MUST_USE;
// Deletes the pods that have waited at the fence, so that their controllers create them anew.
err_t move_pods_delete_strays(const volume_mover_t *m, why_t *why) MUST_USE;
// Prints a warning if the scheduler finds no place for a pod on the new node.
void move_pods_report_unplaced(const volume_mover_t *m);
