// former_keys - keeps a master's keys and shared settings beside the store that a replacement sets
// aside. A store is of no use without them, so they come back with it.
//
//     DATA/store.before-TIME     DATA/pki.before-TIME, with a copy of cluster.json
//     DATA/store.given-up-TIME   DATA/pki.given-up-TIME: the same for those that they displace
#pragma once
#include "cli/troupe/topology/vars.h"

err_t former_keys_set_aside(arena_t *arena, const topology_vars_t *vars, why_t *why) MUST_USE;
// Puts back the first keys that were set aside with this former store, or after it. Does nothing if
// there are none.
err_t former_keys_bring_back(arena_t *arena, const topology_vars_t *vars, const char *store,
                             why_t *why) MUST_USE;
