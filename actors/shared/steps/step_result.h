// step_result - reads and writes the result of a step, which has a type for each action. Pure.
//
//     STEP_RESULT_EDIT(arena, result, measure)->bytes = 7;
//     const int64_t bytes = STEP_RESULT(result, measure).bytes;
#pragma once
#include "runtime/base/arena.h"
#include "troupe/operations.pb-c.h"

#define STEP_RESULT_TYPE(member) typeof(*(Operations__StepResult){}.member)

// Returns a shallow copy of that member. It is empty if `result` is nullptr.
#define STEP_RESULT(result, member)                       \
    (*(const STEP_RESULT_TYPE(member) *)step_result_read( \
        (result), offsetof(Operations__StepResult, member), &(STEP_RESULT_TYPE(member)){}.base))
// Returns a pointer to that member, which it adds if it is missing.
#define STEP_RESULT_EDIT(arena, result, member)                      \
    ((STEP_RESULT_TYPE(member) *)step_result_edit((arena), (result), \
                                                  offsetof(Operations__StepResult, member)))

// Marks the numbers and flags that have a value as present. Call it before the result is packed.
void step_result_complete(Operations__StepResult *result);
// Escapes the texts of a result that a node has sent, since the verbs print them.
void step_result_escape(arena_t *arena, Operations__StepResult *result);

// For the macros.
const void *step_result_read(const Operations__StepResult *result, size_t offset,
                             ProtobufCMessage *empty);
void *step_result_edit(arena_t *arena, Operations__StepResult *result, size_t offset);
