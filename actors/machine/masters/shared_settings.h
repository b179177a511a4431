// shared_settings - keeps on a master's disk the settings that must be equal on all masters.
//
//     troupe config set ─► the keyring's value ─┐
//     the answer of a join ─────────────────────┴─► DATA/settings/cluster.json ─► DATA/settings/KEY
//                                                                  │
//     flags, topology, component files and config.yaml win over it ┴─► in-use.json, in-use.hashes
//
// The value has the keys of config.yaml that a command has decided; null ends one. A key that names
// a file has the file's text. A master that joins gets `in-use.json` of the master that answers,
// and keeps the keys of it that the cluster has not decided. So a master's own key never becomes
// the cluster's by itself. API servers compare `in-use.hashes`, which has " KEY=HASH" for each
// setting. A master tries new values before it takes them (settings_trial.h).
#pragma once
#include "actors/machine/topology/topology.h"
#include "runtime/api/tree/node.h"

#define SHARED_SETTINGS_VALUE "settings"       // its name in the keyring
#define SHARED_SETTINGS_KEYS  "encryptionKeys" // this one is never ended
#define SHARED_SETTINGS_PORT  "apiPort"

// Returns the values with which this topology's API server starts, as a map in that form.
err_t shared_settings_in_use(arena_t *arena, const topology_t *t, node_t **ret,
                             why_t *why) MUST_USE;
// Writes cluster.json, and the files that it has. No key of Secrets is removed from them.
err_t shared_settings_store(const topology_vars_t *vars, const char *json, why_t *why) MUST_USE;
// The same with the keyring's value. Without one, it only writes the files again.
err_t shared_settings_sync(const topology_vars_t *vars, why_t *why) MUST_USE;
// The same if cluster.json is lost. Otherwise it only writes the files again.
err_t shared_settings_restore(const topology_vars_t *vars, why_t *why) MUST_USE;
// Adds the keys of Secrets that only `former` has to those of `next`, if that has any. Refuses
// another key under a known name. Only keys with which a master serves may replace a lost one.
// Pure.
err_t shared_settings_keep_keys(arena_t *arena, const node_t *former, node_t *next, bool is_serving,
                                why_t *why) MUST_USE;
// Returns true if the keyring's value changes cluster.json.
bool shared_settings_are_new(const topology_vars_t *vars);
// Returns the same, with the values before and after. A damaged cluster.json gives false.
bool shared_settings_read_change(arena_t *arena, const topology_vars_t *vars, node_t **ret_former,
                                 node_t **ret_wanted);
const char *shared_settings_port(const node_t *values); // with its default
// Returns the values with which the processes have started, or NULL.
node_t *shared_settings_published(arena_t *arena, const topology_vars_t *vars);
// Returns true if a start would use other values than those that are published.
bool shared_settings_are_outdated(const topology_t *t);
// Waits for the lock of the folder, since two processes may start at once. Closing the returned
// descriptor ends it. Returns -1 if the folder cannot be made.
int shared_settings_lock(const topology_vars_t *vars) MUST_USE;
// Writes the settings of this process into the two files about what is in use. Each process calls
// it at its start, when it reads them. One that cannot be read is null, and no master can join
// then. A failure is logged.
void shared_settings_publish(const topology_t *t, const topology_process_t *process);
