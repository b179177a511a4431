// operations_status - describes the operations that run, and those that have failed. Pure.
#pragma once
#include "actors/shared/problems/problem.h"
#include "runtime/api/helpers/troupe/operation.h"

typedef struct {
    const operation_t **at;
    size_t len;
    problems_t failures; // those of ended operations
} open_operations_t;

// Adds those of the objects that have not ended, and the failures that still stand. Pass all
// objects of a kind together.
void operations_status_add(open_operations_t *open, arena_t *arena,
                           ProtobufCMessage *const *objects, size_t len);
// Returns "NAME: PHASE, STEP".
const char *operations_status_describe(arena_t *arena, const operation_t *op);
// Appends the failures, and the operations that wait for something that may need a person.
void operations_status_find_problems(open_operations_t open, problems_t *out);
// These return true if a VolumeMove works on that PersistentVolume; if one goes to that node.
bool operations_status_moves(open_operations_t open, const char *volume);
bool operations_status_moves_to(open_operations_t open, const char *node);
