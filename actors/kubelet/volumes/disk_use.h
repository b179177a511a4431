// disk_use - measures how much disk space a folder uses, in small steps.
//
// A volume may hold millions of files. So the walk through it can be interrupted after each entry.
// It keeps a few folders open, however deep they are nested, and never enters a mount or follows
// links.
#pragma once
#include "runtime/base/vec.h"
#include <dirent.h>
#include <sys/types.h>

// Deeper folders are not entered. A pod that moves folders could lead the walk down without end.
enum { DISK_USE_DEPTH_MAX = 8192 };
#define DISK_USE_UNKNOWN \
    (1LL << 40) // bytes that such a folder counts for, so that it hides nothing

// A folder on the way from the top to the one that is being read.
typedef struct {
    DIR *dir; // NULL: closed; its parent is deep enough to be opened again by "..".
    long at;  // of a closed one: where reading goes on
    ino_t inode;
} disk_use_level_t;

typedef struct {
    VEC(disk_use_level_t) levels;
    dev_t device;
    int64_t bytes; // counted so far: allocated blocks; a file with n links counts 1/n for each
    int64_t files; // and folders
    // May be set after disk_use_begin. Is called for each entry below the top folder.
    void (*visit)(void *arg, int dir, const char *name);
    void *visit_arg;
} disk_use_t;

// `path` is a folder or a regular file. One that does not exist uses nothing.
void disk_use_begin(disk_use_t *use, const char *path);
// Counts for about this long. False: `bytes` is complete. If a program moves folders during the
// walk, it may end early and have counted too little.
bool disk_use_step(disk_use_t *use, int64_t budget_us);
void disk_use_done(disk_use_t *use);

// Returns whether two folders take their space from one disk; false if one cannot be read.
bool disk_use_is_shared(const char *a, const char *b);
