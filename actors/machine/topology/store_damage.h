// store_damage - decides what a machine does about a store that is marked as damaged.
//
// With other members, the repair actor runs in the place of the store and its disk. An only member
// does not start, and the error names the backup to restore.
#pragma once
#include "actors/machine/topology/topology.h"

// Returns true if this actor is the store or the disk of a damaged member that has peers.
bool store_damage_is_repaired(const topology_t *t, const topology_actor_t *actor);
bool store_damage_has_repair(const topology_t *t); // the same for any of its actors
// Removes the marks, so that a start tries the stores again.
void store_damage_forget(const topology_t *t);
// Returns how many masters and witnesses the folder of machines in `config` has.
size_t store_damage_count_machines(const char *config);
