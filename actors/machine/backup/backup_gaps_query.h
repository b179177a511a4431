// backup_gaps_query - asks the API server which places no backup has (backup_gaps.h).
#pragma once
#include "actors/machine/topology/vars.h"
#include "runtime/base/text.h"

// Adds a line for each gap, with the commands by which it joins or opts out. Adds nothing if there
// is none, and one line with the cause if the API server does not answer.
void backup_gaps_query_print(arena_t *arena, const topology_vars_t *vars, text_t *out);
