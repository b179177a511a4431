// removal - deletes folders of any size and depth in small steps.
//
// A pod's volume may hold millions of files, and deleting them takes minutes. So a folder is first
// moved into a trash folder beside it, which takes microseconds, and emptied there step by step.
// Whatever is in the trash folder is to be deleted: after a restart the next process continues from
// what it finds there.
//
// A sub-folder that is not empty is moved up into the trash folder. So there is no recursion, and
// paths stay short however deep a container has nested its folders. A mount point can neither be
// moved nor removed: it is unmounted, and what was mounted is never deleted.
#pragma once
#include "runtime/base/text.h"
#include "runtime/base/why.h"
#include <dirent.h>

typedef struct {
    char *trash; // path of the trash folder; owned
    DIR *list;   // of the trash folder; NULL: not open
    DIR *folder; // the one that is being emptied; NULL: none
    char name[NAME_MAX + 1];
    uint64_t number; // of the next folder that is moved
    // Since the trash folder was last read from its start:
    bool progress;
    size_t refused, refused_told; // files that could not be deleted
    int refused_errno;
} removal_t;

// `trash` is created when it is needed; its parent must exist.
void removal_init(removal_t *r, const char *trash);
void removal_done(removal_t *r); // what is left stays in the trash folder
// Moves this file or folder, which must be on the file system of the trash folder. A path that does
// not exist is no error.
err_t removal_add(removal_t *r, const char *path, why_t *why) MUST_USE;
// Deletes for about this long. False: nothing is left that could be deleted.
bool removal_step(removal_t *r, int64_t budget_us);
