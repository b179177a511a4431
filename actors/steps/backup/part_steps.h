// part_steps - a master's steps of a Restore: it reads the backup repository, and grants access.
//
// DATA/restores/NAME has the objects that the restore takes from a backup, and a location that the
// verb has named. Only root can read it, and it is deleted at the restore's end. So the object
// needs no key and no password, and the restore goes on after a reboot. The variables of the verb
// are kept in the run folder.
#pragma once
#include "actors/machine/topology/topology.h"
#include "actors/shared/operations/node_step.h"

// Does OPEN_PART, READ_PART, CLOSE_PART, or GRANT_ACCESS with `part`.
err_t part_steps_run(const node_step_t *step, const topology_vars_t *vars, why_t *why) MUST_USE;
// Leaves what a verb has read, and its variables, for the steps of the Restore with this name.
err_t part_steps_hand_over(arena_t *arena, const topology_vars_t *vars, const char *name,
                           const Steps__PartContent *content, why_t *why) MUST_USE;
void part_steps_remove(arena_t *arena, const topology_vars_t *vars, const char *name);
