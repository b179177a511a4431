// policy_sync - performs backup_adoption.h, and gives the steps of a backup the BackupPolicy's
// numbers.
//
// Each master does the former soon after its start, every ten minutes, and before a typed backup.
#pragma once
#include "actors/machine/admin/store_ops.h"
#include "actors/machine/backup/backup_config.h"
#include "actors/machine/backup/backup_set_up.h"

// Adopts this master's settings, and then does policy_sync_store. ERR_UNSUPPORTED: a master still
// runs 0.4.0, which sends the backups by its own schedule.
[[nodiscard]] err_t policy_sync_run(arena_t *arena, const store_ops_t *ops, client_t *client,
                                    why_t *why);
// Creates the policy for a set-up, or gives it the changes, and this master's hold (backup_hold.h).
[[nodiscard]] err_t policy_sync_store(arena_t *arena, const topology_vars_t *vars, client_t *client,
                                      const backup_set_up_t *set_up, why_t *why);
[[nodiscard]] err_t policy_sync_delete(arena_t *arena, client_t *client, why_t *why);
// Ends the hold of a restored cluster. Call it before the objects are saved, so that no backup has
// it.
[[nodiscard]] err_t policy_sync_resume(arena_t *arena, const topology_vars_t *vars,
                                       client_t *client, why_t *why);
// Puts the policy's schedule and retention into `config`, if that has the cluster's repository.
// `is_adopted` stays only if another file may have had higher numbers.
[[nodiscard]] err_t policy_sync_read(arena_t *arena, const topology_vars_t *vars,
                                     backup_config_t *config, why_t *why);
