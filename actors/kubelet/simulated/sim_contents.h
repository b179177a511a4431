// sim_contents - lets the simulator read what a simulated runtime holds, without a message.
#pragma once
#include "runtime/actor/kit.h"

// A sandbox, or a running container with its sandbox. The texts are valid until the actor runs.
typedef struct {
    const char *pod, *uid;
    const char *address;    // "": the sandbox is stopped
    const char *id, *image; // of the container; NULL: the sandbox itself
} runtime_sim_item_t;

// Returns all of them, in the arena.
runtime_sim_item_t *runtime_sim_read(actor_t *runtime, arena_t *arena, size_t *ret_len);
