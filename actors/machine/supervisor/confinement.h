// confinement - lists what a process of a separated topology needs of its machine, and confines it
// to that (runtime/confine/jail.h).
#pragma once
#include "actors/machine/topology/topology.h"
#include "actors/shared/problems/problem.h"
#include "runtime/confine/jail.h"

// Separates the topology, if that is possible and this process has root.
void confinement_separate(arena_t *arena, topology_t *t);

#define CONFINEMENT_REPORT "store-replaced" // in the run folder: jail_t.report_file

typedef struct {
    jail_t *jail;
    const keeper_grant_t *grants;
    size_t grants_len;
} confinement_t;

// Plans for a process whose user is not root. ERR_UNSUPPORTED: a folder that the user would own
// holds other data, too. In the arena.
err_t confinement_plan(arena_t *arena, const topology_t *t, const topology_process_t *of,
                       confinement_t *ret, why_t *why) MUST_USE;

// Confines this process, which has one thread. ERR_UNSUPPORTED: the machine does not allow
// that. `title` is for keeper_start.
err_t confinement_enter(arena_t *arena, const topology_t *t, const topology_process_t *of,
                        char *title, why_t *why) MUST_USE;
// Reports a store that was replaced.
void confinement_find_problems(const topology_vars_t *vars, problems_t *out);
// Fails if the process must start again (jail_op_check), and renews the files for name lookups.
// Call it every few seconds.
err_t confinement_check(why_t *why) MUST_USE;
