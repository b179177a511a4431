// volume_use - finds and ends the users of a built-in volume. It reads only /proc and /sys,
// so a disk that hangs does not hold it up.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"
#include <sys/types.h>

#define VOLUME_IMAGE       "disk.img" // in the folder of a sized volume
// `troupe accept loss` creates this file beside a missing or empty image, to go on without its
// data.
#define VOLUME_START_EMPTY "start-empty"
// These two are beside the image of a replicated volume (replica_files.h).
#define VOLUME_REPLICA     "replica"
#define VOLUME_RESTORED    "restored"

// A loop device that has the file of a sized volume.
typedef struct {
    const char *folder; // without links
    const char *device; // "7:0"; that of DRBD, if it has the loop device
    bool has_errors;    // ext4 has met an error, and has stopped writing
} volume_loop_t;

typedef struct {
    volume_loop_t *at;
    size_t len;
    const char **deleted; // files below the root that a device has, and no folder
    size_t deleted_len;
} volume_loops_t;

// Returns those of the folders in `root` and in its trash.
volume_loops_t volume_loops(arena_t *arena, const char *root);
// Returns true if a device has a deleted file of the volume with this folder name.
bool volume_loops_have_deleted(const volume_loops_t *loops, const char *name);
// `folder` is a path that ends in "/volumes/NAME" or "/volumes/.trash/NAME". NULL: it has none.
const volume_loop_t *volume_loop_of(arena_t *arena, const char *folder);
// Returns a process that has the folder's data mounted, such as that of a container; 0: none.
// If /proc cannot be read, the result is not 0.
pid_t volume_user(const char *folder);
// Returns a process that has mounted an earlier folder of this path, which had `inode`; 0: none.
// Unlike the functions above, it waits for the folder's disk.
pid_t volume_user_of_inode(const char *folder, ino_t inode);
// Sends SIGKILL to each process of the containers that have the device mounted. It does not wait
// for them. After an error, such a process may be left.
err_t volume_kill_pods(dev_t device, why_t *why) MUST_USE;
