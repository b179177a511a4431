// removal - deletes folders of any size and depth in small steps.
//
// A pod's volume may hold millions of files, and deleting them takes minutes. So a folder is first
// moved into a trash folder beside it, which takes microseconds, and emptied there step by step.
// Whatever is in the trash folder is to be deleted: after a restart the next process continues from
// what it finds there.
//
// A mount point in the trash folder is unmounted, and what was mounted is never deleted.
#pragma once
#include "runtime/base/text.h"
#include "runtime/io/tree_remove.h"

typedef struct {
    char *trash;             // path of the trash folder; owned
    tree_removal_t *current; // NULL: the trash folder is not being emptied
    uint64_t number;         // names the next folder that is moved
    bool has_grown;          // a folder was moved there since `current` began
    bool has_warned;         // the last emptying left files
} removal_t;

// `trash` is created when it is needed; its parent must exist.
void removal_init(removal_t *r, const char *trash);
void removal_done(removal_t *r); // what is left stays in the trash folder
// Moves this file or folder, which must be on the file system of the trash folder. A path that does
// not exist is no error.
err_t removal_add(removal_t *r, const char *path, why_t *why) MUST_USE;
// Deletes for about this long. False: nothing is left that could be deleted.
bool removal_step(removal_t *r, int64_t budget_us);
