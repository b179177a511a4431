// static_folder - reads the folder of static pods, and gives each pod its UID. It may block.
//
// A UID is a hash of the file's text, as in all releases. A text that describes the same pod again
// keeps the first UID, so a changed comment replaces nothing. The file of UIDs maps the hash of
// each parsed pod to that UID. A file beside it records the folder's disk (needed_disks.h).
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"

enum { STATIC_UID_LEN = 32 }; // the UIDs of the API have dashes, and are longer

typedef struct {
    const char *path;
    Core__Pod *pod;  // as the API server would have completed it
    bool is_invalid; // its file counts as broken
} static_pod_t;

typedef struct {
    const char *folder, *node, *uid_file; // given by the caller
    static_pod_t *pods;                   // by the names of their files
    size_t pods_len;
    const char **broken; // the files that are unreadable, invalid or without a pod
    size_t broken_len;
    bool is_unreadable;  // the folder itself
    const char *problem; // with the next step; NULL: all was read
} static_folder_t;

// Fills in the result, in the arena.
void static_folder_read(arena_t *arena, static_folder_t *folder);
bool static_pod_is_named(const static_pod_t *pod, const char *ns, const char *name);
// Returns a problem if two files define pods of one name, or NULL.
const char *static_folder_find_duplicate(arena_t *arena, const static_folder_t *folder);
