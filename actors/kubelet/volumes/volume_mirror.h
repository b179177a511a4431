// volume_mirror - copies a volume to a local folder while its pods write, and updates that copy.
//
// Files and folders that have been quiet are not copied, but *lent*: the copy has an empty entry,
// and the caller mounts the original there. volume_mirror_check_lent then shows whether they have
// stayed as they were. So the cost depends on the part of the volume that changes.
//
// It follows no link, and keeps owners, modes, times, extended attributes, hard links and holes.
// Holes are not read. Sockets are left out. Each `from` is the path of the volume's folder.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/vec.h"
#include "runtime/base/why.h"

typedef struct {
    uint64_t stamp;  // a hash of the path, the inode, the size and the times
    uint64_t digest; // covers all stamps in a lent entry; 0: it is copied
    bool is_sure;    // each later write changes the stamp
} mirror_stamp_t;
typedef VEC(mirror_stamp_t) mirror_stamps_t;

typedef struct {
    const char *path; // "" for the whole volume, else it begins with a slash
    uint64_t path_hash, digest;
} mirror_lent_t;

typedef struct {
    arena_t *arena;
    const char *to, *links; // paths of the copy, and of a folder for files with several names
    // An entry is quiet if it was last modified before the first time. A file must also not have
    // changed since the second one, when the caller began to flush the file system.
    int64_t quiet_wall_ms, flush_wall_ms;
    // It is called often. A text that it returns ends the work with ERR_UNAVAILABLE.
    const char *(*check)(void *arg);
    void *check_arg;
    VEC(mirror_lent_t) lent; // by the last update
    mirror_stamps_t stamps;  // the same, sorted
    uint64_t updates;
    bool has_copied; // an update has not lent the whole volume
} volume_mirror_t;

typedef struct {
    int64_t bytes, inodes;
} mirror_size_t;

// Returns true if the whole volume would be lent.
bool volume_mirror_is_quiet(volume_mirror_t *m, const char *from);
// Adds the room that the first update needs.
err_t volume_mirror_measure(volume_mirror_t *m, const char *from, mirror_size_t *sum,
                            why_t *why) MUST_USE;
// Makes the copy equal to the volume, and writes only the blocks that differ. With `is_frozen` it
// flushes nothing, so the next update compares the same files again. Give the copy up after an
// error.
err_t volume_mirror_update(volume_mirror_t *m, const char *from, bool is_frozen,
                           why_t *why) MUST_USE;
// These two return ERR_CONFLICT if something has changed since it was copied, or since it was lent.
// `shown` is the path of the copy with its mounts.
err_t volume_mirror_check_copied(volume_mirror_t *m, const char *from, why_t *why) MUST_USE;
err_t volume_mirror_check_lent(volume_mirror_t *m, const char *shown, why_t *why) MUST_USE;
// Makes the next update decide again what is lent.
void volume_mirror_forget_lent(volume_mirror_t *m);
void volume_mirror_done(volume_mirror_t *m);
