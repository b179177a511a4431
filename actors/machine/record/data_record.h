// data_record - records that a data folder is in use, so that its absence founds nothing.
//
// A disk that did not mount looks like a new machine. So the record is in the configuration folder,
// as CONFIG/data-folders/NAME-HASH. Its copy DATA/in-use serves users who cannot write there.
// Both folders may be on missing disks, which outer_record.h records.
// machine_record.h has its lines, and start_plan.h the decision at a start.
#pragma once
#include "actors/machine/record/run_count.h"
#include "actors/machine/record/start_plan.h"
#include "actors/machine/topology/key_folder.h"
#include "actors/machine/topology/topology.h"

#define DATA_RECORD_FOLDER "data-folders"

// Returns ERR_NOT_FOUND if the data folder, a store or a key was in use and is gone, and
// ERR_CONFLICT for the store of another cluster. `why` has the next steps. Changes nothing.
err_t data_record_check(const topology_t *t, why_t *why) MUST_USE;
// The same without the keys. It needs neither a sound configuration nor the right node name, so
// its reason comes before theirs. It finds nothing if the user may not enter the data folder.
err_t data_record_check_files(const topology_t *t, why_t *why) MUST_USE;
// Checks only that no file with a protecting option is missing or empty (needed_files.h).
err_t data_record_check_settings(const topology_t *t, why_t *why) MUST_USE;
// Checks only that the disks are mounted (needed_disks.h).
err_t data_record_check_disks(const topology_vars_t *vars, why_t *why) MUST_USE;
// Checks only what a start without a record needs: the disks of /etc/fstab, and the links' targets.
err_t data_record_check_places(const topology_vars_t *vars, why_t *why) MUST_USE;
// Checks only that no folder is an outdated copy (run_count.h).
err_t data_record_check_counts(const topology_vars_t *vars, why_t *why) MUST_USE;
// Returns true if a start fails for something that may still come by itself.
bool data_record_start_waits(const topology_vars_t *vars);
// Returns a folder whose disk is not mounted, or NULL.
const char *data_record_find_unmounted(arena_t *arena, const topology_vars_t *vars);
// Checks only the disk of the volumes.
err_t data_record_check_volume_disk(const topology_vars_t *vars, why_t *why) MUST_USE;
// Checks the data folder and its stores, for a machine on which Troupe does not run.
err_t data_record_check_stopped(const topology_vars_t *vars, why_t *why) MUST_USE;
// Returns why that fails.
start_cause_t data_record_find_cause(const topology_vars_t *vars);
bool data_record_exists(const topology_vars_t *vars);       // also a damaged one
bool data_record_is_in_config(const topology_vars_t *vars); // false: that folder may have been lost
// If another data folder was started after this one, returns it and its record. Else NULL.
const char *data_record_find_later(arena_t *arena, const topology_vars_t *vars,
                                   const char **ret_record);
// If this data folder has no record, returns another one that has, and that file. Else NULL.
const char *data_record_find_other(arena_t *arena, const topology_vars_t *vars,
                                   const char **ret_record);
// Returns false if such a record names another run folder: it is of a second node on this machine.
bool data_record_shares_run(arena_t *arena, const char *record, const topology_vars_t *vars);
// Returns true if the folder is recorded, and has served a machine without a store.
bool data_record_is_of_worker(const topology_vars_t *vars);
// Returns the name of the node that the data folder has served, or NULL.
const char *data_record_node(arena_t *arena, const topology_vars_t *vars);
// Returns ERR_CONFLICT if the data folder has served a node with another name.
err_t data_record_check_node(const topology_vars_t *vars, why_t *why) MUST_USE;
// Checks, makes the keyring of a new cluster or a lost one, marks the stores that must be rebuilt
// and records those that exist. Hold the data folder's lock.
err_t data_record_prepare(const topology_t *t, why_t *why) MUST_USE;
// Checks, and makes a lost keyring anew: for a process that starts while others run.
err_t data_record_prepare_restart(const topology_t *t, why_t *why) MUST_USE;
// Adds the topology's stores and keys to the record. A failure is logged.
void data_record_write(const topology_t *t);
// The same, but only if there is a record: a first start that fails leaves none.
void data_record_write_keys(const topology_t *t);
// Records the disks of both folders in /etc (outer_record.h).
void data_record_write_outer(const topology_vars_t *vars);
// Returns true if the record names this node, and a store of that cluster.
bool data_record_has(const topology_vars_t *vars, const char *node, uint64_t cluster_id);
// Reads the master's keys, together with what the record says about them.
err_t data_record_read_keys(arena_t *arena, const topology_vars_t *vars, key_folder_t *ret_folder,
                            why_t *why) MUST_USE;
// Performs the plan for the keys, and records the result: a restore may bring older keys back.
err_t data_record_mend_keys(const topology_vars_t *vars, key_folder_t *folder,
                            key_occasion_t occasion, why_t *why) MUST_USE;
// Replaces what the record says about the keys.
err_t data_record_set_keys(const topology_vars_t *vars, key_record_t keys, why_t *why) MUST_USE;
// What a reset leaves in the data folder.
typedef struct {
    bool volumes, store;
} data_kept_t;
// Removes the record, so the next start may found a cluster, or serve any cluster as a worker. The
// copy stays with stores that are still there, and guards them and their keys. The folder remains
// the last one if it keeps volumes, or if an earlier one would take its place. The next start
// still needs the disks of what is kept.
err_t data_record_remove(const topology_vars_t *vars, data_kept_t kept, why_t *why) MUST_USE;
// Removes the record and its copy, so the next start takes the data folder as it is.
err_t data_record_forget(const topology_vars_t *vars, why_t *why) MUST_USE;
// Lets the next start use the log in DATA/store, whichever cluster the record and the configuration
// name. It writes a lineage (store/lineage.h); a damaged one gets the recorded ids.
err_t data_record_adopt_store(const topology_vars_t *vars, why_t *why) MUST_USE;
// Lets the next start accept an outdated copy.
err_t data_record_forget_counts(const topology_vars_t *vars, why_t *why) MUST_USE;
// Lets the next start go on without the missing disk at `point`, and with the outdated copies below
// it. ERR_NOT_FOUND: no such disk is recorded.
err_t data_record_give_up_disk(const topology_vars_t *vars, const char *point, why_t *why) MUST_USE;
// Lets the machine start without this data folder. The copy of the record stays in it.
// ERR_NOT_FOUND: the configuration folder has no record of it.
err_t data_record_give_up(const topology_vars_t *vars, why_t *why) MUST_USE;
// Counts a start or a stop (run_count.h).
void data_record_count_run(const topology_vars_t *vars, run_count_event_t event);
// Returns whether the folder has served the same node and cluster as the other one, and is not a
// current copy of it.
bool data_record_is_copy(const topology_vars_t *vars, const char *other_data);
