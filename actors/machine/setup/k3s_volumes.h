// k3s_volumes - does a node's part of `troupe import --finish`: moves its volumes out of k3s'
// folder.
#pragma once
#include "actors/machine/topology/topology.h"

#define IMPORT_FINISH_STEP "finish-import" // see upgrade_step.c
#define IMPORT_CHECK_STEP  "check-import"  // finds what would make that step fail

// Each line of `volumes` is "NAME PATH". It may be repeated.
err_t k3s_volumes_move(arena_t *arena, const topology_vars_t *vars, char *volumes, bool only_checks,
                       why_t *why) MUST_USE;
// Adds a line for each folder of k3s' storage that is no volume now.
void k3s_volumes_list_leftovers(arena_t *arena, const topology_vars_t *vars, text_t *out);
