// actor_process - runs one process of a topology: builds its actors, reports "ready" to the parent,
// and waits for SIGTERM or for the process to give up.
#pragma once
#include "actors/machine/topology/vars.h"

typedef struct {
    topology_vars_t vars;
    const char *topology, *process;
    int64_t parent, restarts, separates, is_renewed;
    const char *last_reason, *set_aside;
    char *verb; // the word of the command line
} actor_process_options_t;

// Completes `o->vars`, and returns when the process ends.
[[nodiscard]] err_t actor_process_run(actor_process_options_t *o, why_t *why);
