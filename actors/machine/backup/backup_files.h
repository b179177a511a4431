// backup_files - the files that a backup holds beside the store's keys: collects and restores them.
//
//     config/PATH    the configuration folder
//     pki/PATH       DATA/pki
//     flags.yaml     the flags of earlier starts (settings.h)
//     backup-disk    the disk that has the folder of backups (needed_disks.h)
//     /PATH          a file that an option names, such as that of encryptionKeys
#pragma once
#include "actors/machine/topology/last_start.h"
#include "troupe/store.pb-c.h"

#define BACKUP_FLAGS_FILE  "flags.yaml"
#define BACKUP_SHARED_FILE SETTINGS_SHARED_FOLDER "/" SETTINGS_SHARED_FILE
#define BACKUP_DISK_FILE   "backup-disk" // in the data folder

enum { BACKUP_FILE_MAX_BYTES = 8 << 20, BACKUP_FILES_MAX_BYTES = 64 << 20 };

// Fills `origin` and `files`, in the arena. A file above the limit is left out with a warning.
// `backups` is the folder of backups, which is left out, too.
err_t backup_files_collect(arena_t *arena, const last_start_t *last, const char *backups,
                           Store__SnapshotChunk *ret, why_t *why) MUST_USE;

const Store__SnapshotFile *backup_file(const Store__SnapshotChunk *backup, const char *name);
// Returns the place of a file on this machine; NULL: the name has none of the forms above.
const char *backup_file_path(arena_t *arena, const topology_vars_t *vars, const char *name);
// Writes the files whose names begin with `prefix`, unless they exist. Prints those that differ.
// The files of key_folder.h are left out.
err_t backup_files_restore(arena_t *arena, const Store__SnapshotChunk *backup,
                           const topology_vars_t *vars, const char *prefix, why_t *why) MUST_USE;
// Appends the backup's keys of Secrets to the file that they came from.
err_t backup_files_add_keys(arena_t *arena, const Store__SnapshotChunk *backup,
                            why_t *why) MUST_USE;
// Appends them to the file that the API server of `topology` reads.
err_t backup_files_merge_keys(arena_t *arena, const Store__SnapshotChunk *backup,
                              const char *topology, const topology_vars_t *vars,
                              why_t *why) MUST_USE;
bool backup_files_lack_machines(arena_t *arena, const topology_vars_t *vars); // that whole folder
// Returns only the files of the data folder, the own keys, and folders of keys that are missing.
Store__SnapshotChunk backup_files_without_settings(arena_t *arena,
                                                   const Store__SnapshotChunk *backup,
                                                   const topology_vars_t *vars);
