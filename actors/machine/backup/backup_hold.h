// backup_hold - keeps a restored cluster from sending backups until a person types one.
//
// That cluster may be a trial, whose backups would replace those of the real one. The restore
// leaves a file on its master, which holds from before the first start. That master then suspends
// the BackupPolicy, which holds for all masters, and from then on decides for this one, too.
#pragma once
#include "actors/machine/topology/vars.h"
#include "runtime/api/helpers/troupe/backup_policy.h"

#define BACKUP_HOLD_FILE   "last-backup.location-held" // in the data folder
#define BACKUP_HOLD_ADVICE "Unless this cluster is a trial, type: sudo troupe backup"

// Returns the cluster's policy in the arena, or NULL after a definite "not found".
[[nodiscard]] err_t backup_hold_read_policy(arena_t *arena, const topology_vars_t *vars,
                                            const Operations__BackupPolicy **ret, why_t *why);
// Returns true while this master has the file, and no policy has taken it over. `policy` may be
// NULL.
bool backup_hold_is_here(arena_t *arena, const topology_vars_t *vars,
                         const Operations__BackupPolicy *policy);
// Call it when the policy is suspended.
[[nodiscard]] err_t backup_hold_hand_over(arena_t *arena, const topology_vars_t *vars, why_t *why);
void backup_hold_remove(arena_t *arena, const topology_vars_t *vars); // the file
// ERR_CONFLICT with the advice while either holds. It also fails if the cluster cannot be asked.
[[nodiscard]] err_t backup_hold_check(arena_t *arena, const topology_vars_t *vars, why_t *why);
