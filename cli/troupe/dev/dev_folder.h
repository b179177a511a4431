// dev_folder - the one folder that holds everything of a development cluster: data, sockets, keys.
//
// The folder of a named cluster is kept: nothing removes it but dev_folder_give_up. Its name says
// so, and earlier releases do not know that name. Before its first start has ended, and after it is
// given up, it has the file "disposable".
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"

#define DEV_KUBECONFIG  "kubeconfig"
#define DEV_LOG         "troupe.log"
#define DEV_FIRST_STATE "first.snapshot" // what `troupe dev reset` puts back

// Returns the user's folder for what clusters share: ~/.cache/troupe. NULL: there is no home.
const char *dev_folder_cache(arena_t *arena);

typedef struct {
    bool has_containers;
    bool is_named; // it is to be kept
} dev_folder_use_t;

// Makes a private folder in $TMPDIR, else in /dev/shm if that has room, else in /tmp. Containers
// and named clusters need a disk, so theirs is in the user's cache. The folder is in use while
// *ret_lock_fd or an inherited copy of it is open. Also removes this user's folders that are
// neither kept nor in use: all processes of those clusters were killed at once.
err_t dev_folder_make(arena_t *arena, dev_folder_use_t use, const char **ret_path, int *ret_lock_fd,
                      why_t *why) MUST_USE;
err_t dev_folder_open(const char *path, int *ret_lock_fd, why_t *why) MUST_USE; // a kept one
bool dev_folder_fits_on_disk(arena_t *arena); // the path of the user's cache is short enough
void dev_folder_keep(const char *path);
err_t dev_folder_give_up(const char *path, why_t *why) MUST_USE;
bool dev_folder_is_named(const char *path); // it was made to be kept
bool dev_folder_is_kept(const char *path);
bool dev_folder_has_containers(const char *path);
void dev_folder_remove_if_abandoned(const char *path);
bool dev_folder_is(const char *path); // dev_folder_make has made it
// Leaves a kept folder alone, and enters neither links nor mounts.
void dev_folder_remove(const char *path);
