// backup_adoption - makes the cluster's set-up of backups from the backupLocation in a master's
// file, and the spec of the BackupPolicy from the set-up. Pure.
//
//     a master's file ──► the set-up, in the keyring ──► the BackupPolicy
//                 troupe backup --set-up ──┘      kubectl edit ──┘
//
// Each arrow carries only changes, so the last change of a value counts. Of several masters' files,
// the set-up takes what loses nothing: the shortest interval, the longest retention, and
// encryption.
#pragma once
#include "actors/machine/backup/backup_config.h"
#include "actors/machine/backup/backup_set_up.h"

// Returns true if this master's file, with the address `url`, may change the set-up. It may if
// there is none, if it has the same address as an adopted one, or if it is the last to leave that.
bool backup_adoption_is_source(const backup_set_up_t *present, const char *node, const char *url);
// For a file that is no source: returns the set-up that notes this. Its `number` is that of
// `present` if nothing has changed.
backup_set_up_t backup_adoption_leave(arena_t *arena, const backup_set_up_t *present,
                                      const char *node);
// Returns the set-up for these secrets and for the options that the master's files give. Its
// `number` is that of `present` if nothing has changed.
backup_set_up_t backup_adoption_set_up(arena_t *arena, const backup_set_up_t *present,
                                       const char *node, backup_env_t env, const node_t *options,
                                       int64_t now_wall_ms);

// Returns the fields of the spec that differ between the set-up and `applied`, or that a person has
// typed since. `applied` is the annotation BACKUP_POLICY_SET_UP, or NULL for all fields.
// *ret_applied is its next value. Returns NULL if the policy has this set-up or a later one.
node_t *backup_adoption_spec(arena_t *arena, const backup_set_up_t *set_up, const char *applied,
                             const char **ret_applied);
