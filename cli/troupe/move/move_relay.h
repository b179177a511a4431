// move_relay - runs one pass of volume_sync.h, and carries its bytes between the two nodes.
#pragma once
#include "cli/troupe/topology/topology.h"
#include <stdatomic.h>

typedef struct {
    const topology_vars_t *vars;
    const char *nodes[2];    // the sender and the receiver
    const char *requests[2]; // JSON, with `separator`
    const char *separator;   // no file may have it
    const char *subject;     // begins each line of progress
    int64_t silence_ms;      // it fails if no byte passes for so long
    const atomic_bool *is_interrupted;
} move_pass_t;

// Returns the sender's answer, in the arena. ERR_CANCELLED: it was interrupted.
err_t move_relay_run(arena_t *arena, const move_pass_t *pass, const char **ret_answer,
                     why_t *why) MUST_USE;
