// backup_keys - compares the keys in a backup with those that a master has, or has lost.
#pragma once
#include "actors/machine/backup/backup_files.h"
#include "actors/machine/topology/key_folder.h"

// Reads the master's keys and those of the backup, for key_folder_mend.
err_t backup_keys_read(arena_t *arena, const Store__SnapshotChunk *backup,
                       const topology_vars_t *vars, key_folder_t *ret_folder, why_t *why) MUST_USE;
// ERR_CONFLICT: the machine has lost its own key, and the backup has none, or a retired one.
err_t backup_keys_check_machine(arena_t *arena, const Store__SnapshotChunk *backup,
                                const topology_vars_t *vars, why_t *why) MUST_USE;
// Replaces a garbled key of the machine, and adds the missing files of CONFIG/keys.
err_t backup_keys_restore_machine(arena_t *arena, const Store__SnapshotChunk *backup,
                                  const topology_vars_t *vars, why_t *why) MUST_USE;
