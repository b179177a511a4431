// backup_hold - keeps a restored cluster from sending backups until a person types one.
//
// That cluster may be a trial, whose backups would replace those of the real one. A hold has a
// number. It stands in the BackupPolicy, for the controller, and in a file on each master, which
// also holds while the policy is deleted, set back or cannot be read.
//
//     restore ─► the file, empty ─► the policy gets a number ─► each master's file gets it
//     a typed backup ─► the policy has that number as resumed ─► each master deletes its file
#pragma once
#include "actors/machine/topology/vars.h"
#include "runtime/api/helpers/troupe/backup_policy.h"

#define BACKUP_HOLD_FILE   "last-backup.location-held" // in the data folder
#define BACKUP_HOLD_ADVICE "Unless this cluster is a trial, type: sudo troupe backup"

// Returns the cluster's policy in the arena, or NULL after a definite "not found".
[[nodiscard]] err_t backup_hold_read_policy(arena_t *arena, const topology_vars_t *vars,
                                            const Operations__BackupPolicy **ret, why_t *why);
// Returns true while this master has the file, unless the policy has resumed that very hold.
// `policy` may be NULL.
bool backup_hold_is_here(arena_t *arena, const topology_vars_t *vars,
                         const Operations__BackupPolicy *policy);
[[nodiscard]] err_t backup_hold_write(arena_t *arena, const topology_vars_t *vars, int64_t number,
                                      why_t *why);
void backup_hold_remove(arena_t *arena, const topology_vars_t *vars); // the file
// ERR_CONFLICT with the advice while either holds. It also fails if the cluster cannot be asked.
[[nodiscard]] err_t backup_hold_check(arena_t *arena, const topology_vars_t *vars, why_t *why);
