// move_phases - what the files of a VolumeMove's plan share. Private to this folder.
//
// The mark is ANNOTATION_MOVING on the volume: "FROM TO FENCE". A move takes it over before it
// acts, and switches the volume only while it has it. The fence is a file on the old node with the
// same number, so it needs no current cache. A move has three numbers, from the `fence` of its
// status.
#pragma once
#include "actors/shared/operations/operation_phases.h"

typedef enum { FENCE_OF_EARLIER_MOVE, FENCE_OF_MOVE, FENCE_OF_RELEASE } move_fence_t;

static inline const Operations__VolumeMoveSpec *move_spec(const operation_plan_t *p) {
    return ((const Operations__VolumeMove *)p->view->op)->spec;
}

// ---- move_mark.c --------------------------------------------------------------------------------
// Returns the volume's object. If it is deleted, the move fails, and NULL is returned.
const Core__PersistentVolume *move_volume(operation_plan_t *p,
                                          const Operations__OperationVolume *v);
const char *move_claim(const Operations__OperationVolume *v); // without its namespace
// Returns the key of a step whose subject is that claim.
step_key_t move_key(step_id_t id, const Operations__OperationVolume *v);
Steps__Step *move_step(const operation_plan_t *p, const char *node, Steps__Step__Action action,
                       const Core__PersistentVolume *volume, move_fence_t fence);
// These are steps; they return true when they are done.
// The volume counts as used from now on, so no node gives it an empty folder.
bool move_mark_take(operation_plan_t *p, const Operations__OperationVolume *v);
bool move_mark_switch(operation_plan_t *p, const Operations__OperationVolume *v);
// Frees the node that does not have the volume now, and removes this move's mark.
bool move_mark_release(operation_plan_t *p, Operations__OperationVolume *v);
// The same for the mark of another move. Without one, a fence may be left from before a restore.
bool move_mark_release_earlier(operation_plan_t *p, Operations__OperationVolume *v);

// ---- move_replicas.c: phases for the replicated volumes -----------------------------------------
bool move_replicas_place(operation_plan_t *p); // until the new node has a current copy
bool move_replicas_hand_over(operation_plan_t *p);
