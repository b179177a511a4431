// former_keys - brings a master's keys and shared settings back with their store, and empties the
// folder of keys for a replacement. store/aside_keys.h has the names of the folders.
#pragma once
#include "actors/machine/topology/vars.h"

// Renames the keys for the former `store`, which may be NULL.
err_t former_keys_set_aside(arena_t *arena, const topology_vars_t *vars, const char *store,
                            why_t *why) MUST_USE;
// Puts back the keys that were set aside with this former store. If there are none, it prints what
// follows from that. `given_up` is the name that the present store gets.
err_t former_keys_bring_back(arena_t *arena, const topology_vars_t *vars, const char *store,
                             const char *given_up, why_t *why) MUST_USE;
