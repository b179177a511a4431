// volume_folders - lists and moves the folders of the built-in provisioners, with their records.
//
//     DATA/volumes/NAME                  the data; a pod sees only this
//     DATA/volumes/.claims/NAME          the record (volume_record.h)
//     DATA/volumes/.claims/.NAME.unsound e2fsck has failed on this sized volume
//     DATA/volumes/.claims/.NAME.disk    its folder is a mount point (needed_disks.h)
//     DATA/volumes/.claims/.NAME.fence   it moves to another node, so no pod may start on it
//     DATA/volumes/.claims/.NAME.fetched it is from a backup, and has not been copied since
//     DATA/volumes/.claims/.NAME.copied  the number of the last copy from here (volume_history.h)
//     DATA/volumes/.claims/.NAME.chosen  a person has put other data here since that copy
//     DATA/volumes/.claims/.NAME.older   it is older than its copies; the file has the advice
//     DATA/volumes/.claims/.NAME.inode   the inode of the folder that its pods have mounted
//     DATA/volumes/.claims/.HASH.filling a restore fills a mount point outside (outside_folder.h)
//     DATA/volumes/.copies/local-NUMBER  a backup's local copy, which is locked while in use
//     DATA/volumes/.trash/NAME           the data of a deleted volume
//     DATA/volumes/.trash/.claims/NAME
//
// Data move by one rename, after their new record is written. A record without a folder means
// nothing. So a kill at any step loses nothing. The kubelet's threads and `troupe volume` exclude
// each other by a lock on DATA/volumes. A volume's folder is not entered here: it may be a mount
// that hangs.
#pragma once
#include "actors/kubelet/volumes/volume_record.h"
#include "runtime/base/why.h"

#define VOLUME_RECORDS    ".claims"
#define VOLUME_PARTIAL    ".partial" // ends the name of a copy that `troupe volume move` writes
#define VOLUME_TRASH      ".trash"
#define VOLUME_UNSOUND    "%s/" VOLUME_RECORDS "/.%s.unsound" // takes the root and a name
#define VOLUME_DISK       "%s/" VOLUME_RECORDS "/.%s.disk"    // the same
#define VOLUME_FENCE      "%s/" VOLUME_RECORDS "/.%s.fence"   // the same
#define VOLUME_FETCHED    "%s/" VOLUME_RECORDS "/.%s.fetched" // the same
#define VOLUME_COPIED     "%s/" VOLUME_RECORDS "/.%s.copied"  // the same
#define VOLUME_CHOSEN     "%s/" VOLUME_RECORDS "/.%s.chosen"  // the same
#define VOLUME_OLDER      "%s/" VOLUME_RECORDS "/.%s.older"   // the same
#define VOLUME_FILLING    "%s/" VOLUME_RECORDS "/.%s.filling" // the same
#define VOLUME_INODE      "%s/" VOLUME_RECORDS "/.%s.inode"   // the same

// An empty file says that this node has reported the folder as missing. It takes DATA and a name,
// because DATA/volumes may be lost, too.
#define VOLUME_MISSED     "%s/missing-volumes/%s"

#define VOLUME_LOCAL_COPY "local-"

typedef struct {
    const char *name; // NULL: it has been deleted since the listing
    bool is_in_trash;
    bool is_awaited; // in the trash: a `local` or `hostPath` PersistentVolume names its old place
    volume_record_t record;
} volume_folder_t;

typedef struct {
    arena_t arena;
    const char *root; // DATA/volumes
    int lock_fd;
    volume_clock_t now;
    volume_folder_t *at; // sorted by name, those in the trash last
    size_t len;
} volume_folders_t;

// Returns ERR_IO if the disk of `root` has gone while Troupe runs. Data below its mount point are
// outdated, and would be hidden later.
err_t volume_folders_check_disk(const char *root, why_t *why) MUST_USE;
// Refuses a volume's folder that had a disk of its own at the last check, and has it no more.
err_t volume_folders_check_own_disk(const char *path, why_t *why) MUST_USE;
// Refuses a volume's folder that has taken the place of one that a pod still has mounted. Of
// a sized volume it looks at the folder with the data.
err_t volume_folders_check_replaced(const char *folder, bool is_sized, why_t *why) MUST_USE;
// Returns true if the folder's record says that it is not of a sized volume. Pods write in such a
// folder, so the names in it mean nothing. It takes no lock.
bool volume_folders_is_plain(const char *folder);
// Waits for the lock, and lists. ERR_NOT_FOUND: there is no `root`. ERR_IO: its disk is
// not mounted. Call volume_folders_done also after an error.
err_t volume_folders_init(volume_folders_t *all, const char *root, why_t *why) MUST_USE;
void volume_folders_unlock(volume_folders_t *all);
void volume_folders_done(volume_folders_t *all);

// Returns NULL if there is no such folder.
volume_folder_t *volume_folders_find(const volume_folders_t *all, const char *name, bool in_trash);
const char *volume_folder_path(volume_folders_t *all, const volume_folder_t *folder);
// Returns `name`, with a number if a folder has that name already.
const char *volume_folders_free_name(volume_folders_t *all, const char *name, bool in_trash);

// Stores the record, unless it is the same as before.
err_t volume_folder_write(volume_folders_t *all, volume_folder_t *folder,
                          const volume_record_t *record, why_t *why) MUST_USE;
// Gives the folder the place and the record of `to`. ERR_UNSUPPORTED: it is a mount point.
err_t volume_folder_move(volume_folders_t *all, volume_folder_t *folder, const volume_folder_t *to,
                         why_t *why) MUST_USE;
// Deletes the record of a folder that is gone.
void volume_folder_forget(volume_folders_t *all, volume_folder_t *folder);
// Returns true if `a` was in use later than `b`. Both are folders of one claim.
bool volume_folder_is_later(const volume_folders_t *all, const volume_folder_t *a,
                            const volume_folder_t *b);
