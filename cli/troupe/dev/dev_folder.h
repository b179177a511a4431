// dev_folder - the one folder that holds everything of a development cluster: data, sockets, keys.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"

#define DEV_KUBECONFIG  "kubeconfig"
#define DEV_LOG         "troupe.log"
#define DEV_FIRST_STATE "first.snapshot" // what `troupe dev reset` puts back

// Returns the user's folder for what clusters share: ~/.cache/troupe. NULL: there is no home.
const char *dev_folder_cache(arena_t *arena);

// Makes a private folder in $TMPDIR, else in /dev/shm if that has room, else in /tmp. Containers
// need a disk, so theirs is in the user's cache. The folder is in use while *ret_lock_fd or an
// inherited copy of it is open. Also removes this user's folders that are not in use any more: all
// processes of those clusters were killed at once.
err_t dev_folder_make(arena_t *arena, bool has_containers, const char **ret_path, int *ret_lock_fd,
                      why_t *why) MUST_USE;
bool dev_folder_has_containers(const char *path);
void dev_folder_remove_if_abandoned(const char *path);
bool dev_folder_is(const char *path);     // dev_folder_make has made it
void dev_folder_remove(const char *path); // enters neither links nor mounts
