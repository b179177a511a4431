// data_choice - refuses a data folder that the user has probably not meant.
#pragma once
#include "actors/machine/topology/vars.h"

// Call it before a verb begins to fill `vars->data`. If the machine has a record of another folder,
// it refuses the default one. With `is_in_use`, as on a machine that runs, it refuses any new one.
// It also refuses a folder that Troupe has never used, if a reset would delete others' files there.
err_t data_choice_check(const topology_vars_t *vars, bool is_in_use, why_t *why) MUST_USE;
// Refuses if a reset would delete files in a folder that shows no use by Troupe.
err_t data_choice_check_deletion(const topology_vars_t *vars, bool of_data, bool of_volumes,
                                 why_t *why) MUST_USE;
// Refuses a folder if another one was started after it, as after a copy to a larger disk.
err_t data_choice_check_outdated(const topology_vars_t *vars, why_t *why) MUST_USE;
// The same for a folder that the user has named: only if the later one is a copy of it.
err_t data_choice_check_copy(const topology_vars_t *vars, why_t *why) MUST_USE;
// For a start with -f and without --data. Refuses if another folder is in use with this run folder.
err_t data_choice_check_default(const topology_vars_t *vars, why_t *why) MUST_USE;
// Returns a warning if the folder is new, and has other files or is not the machine's first one.
const char *data_choice_notice(arena_t *arena, const topology_vars_t *vars);
// Without --data, sets `vars->data` to the folder that was started last.
void data_choice_follow(arena_t *arena, topology_vars_t *vars);
