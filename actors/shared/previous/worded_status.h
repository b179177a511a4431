// worded_status - adds ids and reasons to the status of an operation that 0.4.0 has written. Pure.
//
// That release has only the sentences. Its API server drops the new fields of a write, and its
// controller keeps them when it changes their sentences. So a sentence of 0.4.0 has precedence.
#pragma once
#include "runtime/base/arena.h"
#include "troupe/operations.pb-c.h"

// Returns a shallow copy with the ids of the steps, and the reasons of the wait and the volumes.
const Operations__OperationStatus *previous_status_read(arena_t *arena,
                                                        const Operations__OperationStatus *status);
