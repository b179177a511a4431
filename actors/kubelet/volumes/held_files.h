// held_files - measures the deleted files that the processes of a pod still have open or mapped.
//
// They use disk space, and no walk through folders finds them. Only files of the pod's emptyDir
// volumes and writable layers count. A pod may hold millions, so the count has small steps.
#pragma once
#include "runtime/base/map.h"
#include "runtime/base/vec.h"
#include <dirent.h>
#include <sys/types.h>

// A path of HostMeasure that begins with one of these goes on with a pod's cgroup. The second one
// also counts the files of writable layers.
#define HELD_IN_VOLUMES "held-in-volumes:"
#define HELD_IN_ALL     "held-in-all:"

typedef struct {
    int64_t bytes, files; // counted so far
    bool counts_layers;
    char *own_folder; // "/pods/UID/"
    VEC(pid_t) pids;
    size_t lists_begun; // each process has two: its descriptors and its mappings
    DIR *list;
    imap_t mounts; // ids of those of the present process that count
    imap_t seen;
} held_files_t;

// Returns false, and begins nothing, if `path` has none of the prefixes.
bool held_files_begin(held_files_t *held, const char *path);
// Counts for about this long. False: the counts are complete.
bool held_files_step(held_files_t *held, int64_t budget_us);
void held_files_done(held_files_t *held);
