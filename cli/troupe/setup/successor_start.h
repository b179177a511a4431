// successor_start - the steps that `troupe restore` and `troupe recover` share.
#pragma once
#include "cli/troupe/admin/store_ops.h"

// Stops Troupe, takes the data folder's lock, and removes what an interrupted attempt has left.
// Close *ret_lock before the start.
err_t successor_prepare(arena_t *arena, const topology_vars_t *vars, int *ret_lock,
                        why_t *why) MUST_USE;
// Starts the new cluster and prints what to type on the other machines.
err_t successor_start(arena_t *arena, const topology_vars_t *vars, const char *topology,
                      bool is_new_machine, why_t *why) MUST_USE;
