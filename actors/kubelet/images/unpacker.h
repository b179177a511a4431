// unpacker - keeps a plain copy of each compressed archive in the images folder.
//
// The registry serves layers from the middle of a tar file, which compression does not allow. A
// copy has the modification time of its archive, and is deleted when that changes or goes. The
// programs gzip, zstd, xz and bzip2 do the work, for one archive at a time.
#pragma once
#include "runtime/actor/child.h"
#include "runtime/base/map.h"
#include <time.h>

// An idle disk needs some seconds, and a process counts as hung after ten.
enum { IMAGES_FOLDER_HANG_MS = 6000 };

typedef struct {
    char *archives, *copies; // the two folders
    child_t child;           // its owner passes descriptors and the timer on
    char *archive, *copy;    // the paths that the child works on
    struct timespec modified;
    map_t failed; // archives with their times; they are not tried again
} unpacker_t;

void unpacker_init(unpacker_t *u, const char *archives, const char *copies, uint64_t timer_tag);
// Looks for work, unless it has some. Returns true while an archive is being unpacked.
bool unpacker_run(unpacker_t *u, actor_t *me);
void unpacker_on_child_done(unpacker_t *u, actor_t *me); // call unpacker_run afterwards
void unpacker_done(unpacker_t *u, actor_t *me);
// Returns the ending of a compressed archive's name, such as ".tar.gz". NULL: it is none.
const char *unpacker_ending(const char *name);
