// volume_folder - `troupe volume add-folder` and `remove-folder`: a folder of a node joins the
// backups, or leaves them. `typed` is NODE:/PATH.
#pragma once
#include "actors/machine/topology/vars.h"

[[nodiscard]] err_t volume_folder_add(arena_t *arena, const topology_vars_t *vars,
                                      const char *typed, why_t *why);
[[nodiscard]] err_t volume_folder_remove(arena_t *arena, const topology_vars_t *vars,
                                         const char *typed, why_t *why);
