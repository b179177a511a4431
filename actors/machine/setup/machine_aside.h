// machine_aside - moves a cluster's store, keys and configuration into one folder, so that a reset
// empties the machine without deleting them.
//
//     DATA/set-aside/TIME/data      the stores, the keys and the settings
//     DATA/set-aside/TIME/config    all of CONFIG but backup.env and the records of data folders
//
// Troupe never reads or deletes that folder.
#pragma once
#include "actors/machine/topology/vars.h"

// Prints the folder. After an error it can be called again, and makes a second folder.
err_t machine_aside_move(arena_t *arena, const topology_vars_t *vars, why_t *why) MUST_USE;
