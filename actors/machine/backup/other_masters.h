// other_masters - finds out whether another master of the cluster still runs.
//
// It asks the masters that files name, and knows them by the cluster's CA or by their keys. So it
// needs neither a leader nor a key that they accept.
#pragma once
#include "actors/machine/topology/topology.h"
#include "runtime/io/machine_file.h"
#include "troupe/store.pb-c.h"

// Returns a master other than this machine that answers; NULL: none does. The candidates are those
// of the folder of machines, and those of `backup`, which may be NULL. With `must_serve`, a master
// without a leader does not count.
const machine_entry_t *other_masters_find(arena_t *arena, const topology_vars_t *vars,
                                          const Store__SnapshotChunk *backup, bool must_serve);
// The same for a cluster that was made by hand. It may also find a witness.
const machine_entry_t *other_masters_find_in_mesh(arena_t *arena, const topology_t *t);
// Returns true if another master of the folder of machines serves, with whatever CA: a restore may
// have brought back one that this machine has retired.
bool other_masters_one_serves(arena_t *arena, const topology_vars_t *vars);
// The same for the master at this address.
bool other_masters_serves_at(arena_t *arena, const topology_vars_t *vars, const char *address);
