// needed_disks - notices that the disk of a folder with data is not mounted.
//
// The folder below a mount point may hold an outdated copy, so its content proves nothing. The
// record of the data folder (data_record.h) has a line for each folder that is not on the root:
//
//     disk IDENTITY <tab> MOUNT POINT <tab> FOLDER
//
// The identity is the folder's inode number and birth time. Devices and mount ids are not recorded,
// because they change between boots.
#pragma once
#include "runtime/base/text.h"
#include "runtime/base/why.h"
#include <sys/types.h>

#define NEEDED_DISKS_WORD   "disk "
#define NEEDED_DISKS_RECORD "in-use" // the record's copy in the data folder
// In the run folder. Its third line has device and inode of the data folder at the start, and the
// fourth its path (data_place.h).
#define NEEDED_DISKS_PLACE  "data-place"

// Compares a recorded folder with the present one.
typedef struct {
    bool is_mounted;   // something is mounted on the recorded mount point
    bool is_same;      // it has the recorded identity: a container or a unit has other mounts
    bool is_elsewhere; // it exists, and a link leads away from the recorded mount point
} needed_disk_view_t;

bool needed_disk_is_missing(needed_disk_view_t view); // pure

typedef struct {
    const char *identity, *point, *folder;
} needed_disk_t;

typedef struct {
    needed_disk_t *at;
    size_t len;
} needed_disks_t;

// Adds the disk of this line, and returns false if it is another kind of line. Pure, as are the
// next two.
bool needed_disks_parse_line(arena_t *arena, const char *line, needed_disks_t *disks);
needed_disks_t needed_disks_parse(arena_t *arena, const char *text);
void needed_disks_print(needed_disks_t disks, text_t *out);

// Adds the folder's disk for the next record. A missing disk stays as it is recorded.
void needed_disks_note(arena_t *arena, const char *folder, needed_disks_t recorded,
                       needed_disks_t *next);
// Adds the folder's disk as it is recorded.
void needed_disks_keep(arena_t *arena, const char *folder, needed_disks_t recorded,
                       needed_disks_t *next);
// Returns ERR_NOT_FOUND, with the next steps, if the disk of a folder whose name ends with `suffix`
// is missing. A tab stands for the start of the name. Without `may_give_up` the only advice is to
// mount it.
err_t needed_disks_check(needed_disks_t disks, const char *suffix, bool may_give_up,
                         why_t *why) MUST_USE;
// For a folder without a record. Returns ERR_NOT_FOUND, with the next steps, if the table `fstab`
// mounts a disk on or above it at each boot, and that disk is missing.
err_t needed_disks_check_listed(const char *fstab, const char *folder, why_t *why) MUST_USE;
// Removes the lines of the missing disk at `point` from a record or a mark. ERR_NOT_FOUND: the file
// has none.
err_t needed_disks_give_up(const char *file, const char *point, why_t *why) MUST_USE;
const char *needed_disks_find_missing(needed_disks_t disks);           // a folder, or NULL
const char *needed_disks_identity(arena_t *arena, const char *folder); // "": it is missing
// Returns the device of a folder, from cached attributes. 0: the folder is missing.
uint64_t needed_disks_device(const char *folder);
// Guards one folder by a record of its own, the file `mark`. Fails if the disk that is recorded
// there is missing. Otherwise it records the folder's disk, unless that is the root.
err_t needed_disks_guard(const char *folder, const char *mark, why_t *why) MUST_USE;
// Records the disks of all these paths, which end with NULL.
void needed_disks_mark(const char *const *paths, const char *mark);
// Fails if a disk in such a record is missing. Returns the first one's device, or 0.
err_t needed_disks_check_mark(const char *mark, dev_t *ret_device, why_t *why) MUST_USE;
// Fails if the data folder is missing, or is another one than at the start of Troupe. A node must
// create nothing there: the files would lie below the mount point of its disk.
err_t needed_disks_check_data(const char *run_dir, const char *data_dir, why_t *why) MUST_USE;
