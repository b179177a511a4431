// move_survey - the steps that examine a volume before it moves, and what their results mean. Pure.
//
// The verb uses them to show its plan, and the controller before it acts.
#pragma once
#include "actors/shared/operations/operation_view.h"
#include "actors/shared/steps/step_key.h"
#include "troupe/steps.pb-c.h"

typedef struct {
    arena_t *arena;
    const Operations__VolumeMoveSpec *spec;
    // Performs a step. Returns NULL if it has no result, which ends the survey.
    const Operations__StepResult *(*ask)(void *arg, step_key_t key, Steps__Step *step);
    void *arg;
    int64_t needed_bytes; // on the new node, for the volumes so far
} move_survey_t;

typedef struct {
    int64_t bytes;
    bool is_copied;      // otherwise the new node has the only folder
    bool is_replacing;   // the new node has a folder, too
    const char *refusal; // NULL: it can move
} move_finding_t;

// Returns a step for one volume, with `move`.
Steps__Step *move_survey_step(arena_t *arena, const char *node, Steps__Step__Action action,
                              const Core__PersistentVolume *volume);
// Returns false if a step has had no result. A replicated volume only needs room for a new copy.
bool move_survey_volume(move_survey_t *s, const Core__PersistentVolume *volume, const char *from,
                        move_finding_t *ret);
// Returns true if the volume is replicated, and the node has none of its copies.
bool move_survey_needs_replica(arena_t *arena, const Core__PersistentVolume *volume,
                               const char *to);
