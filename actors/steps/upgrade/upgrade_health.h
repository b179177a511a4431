// upgrade_health - checks on a machine what a master cannot see: whether it has room for another
// version, and whether all parts of the version on trial work.
#pragma once
#include "actors/machine/topology/topology.h"

// ERR_DISK_FULL: to receive and unpack a file of this size could make the node evict pods.
err_t upgrade_health_check_room(arena_t *arena, const topology_vars_t *vars, int64_t file_bytes,
                                why_t *why) MUST_USE;
// Returns what does not work yet; "": all does.
const char *upgrade_health_missing(arena_t *arena, const topology_vars_t *vars);
