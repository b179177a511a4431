// backup_folder - the names of scheduled backups, and which of them stay.
//
// A name is troupe-NODE-YYYYMMDDThhmmssZ.backup, with .age behind it if the file is encrypted.
// Several masters may share a folder: each counts only its own files. An encrypted file does not
// show its cluster, so the hidden file .NAME.cluster beside it has the id.
#pragma once
#include "actors/machine/backup/backup_config.h"
#include "actors/shared/host/run_reports.h"
#include "store/lineage.h"

// This file of the data folder exists until the hook has the last backup.
#define BACKUP_HOOK_DUE        "last-backup.hook-due"
// This one names a scheduled file that has not reached the repository. The next attempt replaces
// it.
#define BACKUP_UNSENT          "last-backup.unsent"
// This one names the location in which this master has last found or created the repository.
#define BACKUP_LOCATION_USED   "last-backup.location"
#define BACKUP_CATALOG_FILE    "last-backup.catalog" // see location_catalog.h
#define BACKUP_VOLUMES_FILE    "last-backup.volumes" // see location_catalog_note_volumes
#define BACKUP_RESTORES_FOLDER "restores" // what running restores have read from a backup

// In the data folder, while the last backup is an encrypted one. Its line is "OPTION FILE".
#define BACKUP_ENCRYPTED_MARK  "backup-encrypted"

typedef struct {
    const char *path;
    int64_t made_wall_ms;
} backup_entry_t;

typedef struct {
    backup_entry_t *at;
    size_t len;
} backup_list_t;

const char *backup_name(arena_t *arena, const char *node, int64_t wall_ms, bool is_encrypted);
// Returns true for the form NODE-YYYYMMDDThhmmssZ, which `troupe backup --list` prints.
bool backup_is_listed_name(const char *name);
// Returns the node's backups, the newest first. Those with a time in the future come last, because
// they were made before the clock was set back.
backup_list_t backup_list(arena_t *arena, const char *dir, const char *node, int64_t now_wall_ms);
// Writes the hidden file of an encrypted backup.
err_t backup_label(const char *path, uint64_t cluster_id, why_t *why) MUST_USE;
void backup_delete(const char *path); // with that file
// Deletes all but the first `keep` backups of the cluster `own` and of those that it replaces.
// `newest` stays in any case. So does a backup of another cluster, or of one that is not known.
// Without `keep` only the oldest one goes: a lost file may have had a higher number.
void backup_retain(backup_list_t all, const lineage_t *own, const backup_config_t *config,
                   const char *newest);

// The folder may be on a file server that hangs, so the link DATA/last-backup names the newest
// backup. The path is NULL if there is none.
backup_entry_t backup_last(arena_t *arena, const topology_vars_t *vars);
// Returns the time of the last backup, also if that link is lost. Before the first one it returns
// the start of Troupe, or 0.
int64_t backup_interval_start_ms(arena_t *arena, const topology_vars_t *vars);
err_t backup_set_last(const topology_vars_t *vars, const char *path, why_t *why) MUST_USE;
// Returns how the last backup differs from what was written, or NULL. Above 256 MiB it compares
// only the size, because a person waits.
const char *backup_find_damage(const topology_vars_t *vars, const char *last);
