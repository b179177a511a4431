// step_client - has a node do one step of steps.proto for a command, and waits for its end.
#pragma once
#include "actors/machine/topology/topology.h"
#include "actors/shared/operations/node_step.h"
#include <stdatomic.h>

typedef struct {
    arena_t *arena;
    const topology_vars_t *vars;
    const atomic_bool *is_interrupted; // may be NULL
} step_client_t;

// Prints its progress. The step ends with this call. `*ret` has a `result`, also after an error.
// ERR_INVALID: the step has failed. After other errors it may or may not have been done.
err_t step_client_call(step_client_t client, const Steps__Step *step, const Steps__Report **ret,
                       why_t *why) MUST_USE;
