// volume_trash - keeps the data of deleted volumes for a while, and then deletes them.
//
// Data that are given up get a hidden name first, so a half-deleted folder is never restored. Data
// that a process has mounted are not given up. `mounts_of` is as in mounts.h.
#pragma once
#include "actors/kubelet/volumes/volume_folders.h"
#include <sys/types.h>

// Moves the folder to the trash, and unmounts what is below it. ERR_UNSUPPORTED: it is a mount
// point.
err_t volume_trash_put(volume_folders_t *all, volume_folder_t *folder, pid_t mounts_of,
                       why_t *why) MUST_USE;
// Gives up what is older than `keep_ms`. Returns the time until it must be called again; 0: never.
int64_t volume_trash_expire(volume_folders_t *all, int64_t keep_ms, pid_t mounts_of);
// Gives up this folder of the trash now. Returns false if it stays.
bool volume_trash_give_up(volume_folders_t *all, volume_folder_t *folder);
// A folder is worth deleting if it has more than one of these; INT64_MAX: that is not short.
typedef struct {
    int64_t bytes, files;
} volume_worth_t;
typedef struct {
    volume_worth_t worth;
    volume_worth_t kept; // the trash keeps so much, so that no namespace can empty that of all
    int64_t age_ms;      // of the shortage; data that were deleted since were meant to end it
} volume_shortage_t;
// Gives up one folder that is worth it: one that was deleted in the shortage, or else the oldest of
// the namespace that has the most in the trash. Returns false if none may go.
bool volume_trash_give_way(volume_folders_t *all, volume_shortage_t shortage, pid_t mounts_of);
// Deletes for about this long what was given up, and the local copy of a backup that was killed.
// Needs no lock. Returns true if time ran out.
bool volume_trash_delete(const char *root, int64_t budget_ms);
// Frees `bytes`, by the oldest data of the namespace `ns`. Deletes
// nothing if all of these would not suffice, or while a backup's local copy takes room.
void volume_trash_make_room(volume_folders_t *all, const char *ns, int64_t bytes, pid_t mounts_of);
