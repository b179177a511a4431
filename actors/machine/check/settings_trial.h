// settings_trial - puts the cluster's new values through the checks of a start, before this master
// takes them (settings_choice.h). The checks read them from DATA/settings/trial.
#pragma once
#include "actors/machine/topology/topology.h"
#include "runtime/api/tree/node.h"

// Writes those of the keyring's values into cluster.json with which `t` can start. *ret_refusal
// says why others are left out, or is NULL. In the arena.
err_t settings_trial_take(arena_t *arena, const topology_t *t, const char **ret_refusal,
                          why_t *why) MUST_USE;
// Returns the values that `t` has in use after that step, and changes nothing. A master takes new
// values only some seconds after the command that has set them.
err_t settings_trial_preview(arena_t *arena, const topology_t *t, node_t **ret_values,
                             why_t *why) MUST_USE;
// Returns ERR_CONFLICT if `t` cannot start with one of these values.
err_t settings_trial_check(arena_t *arena, const topology_t *t, const char *json,
                           why_t *why) MUST_USE;
// Returns why the API of `t` cannot move to this port, or NULL. In the arena.
const char *settings_trial_check_port(arena_t *arena, const topology_t *t, int64_t port);
