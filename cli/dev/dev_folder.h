// dev_folder - the one folder that holds everything of a development cluster: data, sockets, keys.
//
// Only a folder with the file "disposable" in it is ever removed: its name and its place do not
// count, and one that cannot be read stays. Each new folder has that file. A named cluster loses it
// when its first start has ended, and gets it back from `troupe dev delete`.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"

#define DEV_KUBECONFIG  "kubeconfig"
#define DEV_LOG         "troupe.log"
#define DEV_NO_NETWORK  "no-network"     // the cluster cannot open a connection
#define DEV_FIRST_STATE "first.snapshot" // what `troupe dev reset` puts back

// Returns the user's folder for what clusters share: ~/.cache/troupe. NULL: there is no home.
const char *dev_folder_cache(arena_t *arena);
// Returns the folder of named clusters, which no cache cleaner empties: ~/.local/state/troupe.
const char *dev_folder_state(arena_t *arena);

typedef struct {
    bool has_containers;
    bool is_named; // it is to be kept
} dev_folder_use_t;

// Makes a private folder in $TMPDIR, else in /dev/shm if that has room, else in /tmp. Containers
// need a disk, so theirs is in the user's cache; that of a named cluster is in dev_folder_state.
// The folder is in use while
// *ret_lock_fd or an inherited copy of it is open. Also removes this user's folders that are
// disposable and not in use: all processes of those clusters were killed at once.
err_t dev_folder_make(arena_t *arena, dev_folder_use_t use, const char **ret_path, int *ret_lock_fd,
                      why_t *why) MUST_USE;
err_t dev_folder_open(const char *path, int *ret_lock_fd, why_t *why) MUST_USE; // a kept one
bool dev_folder_fits_in(const char *base); // the paths of sockets below it are short enough
void dev_folder_keep(const char *path);
err_t dev_folder_give_up(const char *path, why_t *why) MUST_USE;
bool dev_folder_is_disposable(const char *path);
bool dev_folder_is_temporary_name(const char *path); // it was not made for a kept cluster
bool dev_folder_has_containers(const char *path);
void dev_folder_remove_if_abandoned(const char *path);
// Removes only a disposable folder, and enters neither links nor mounts.
void dev_folder_remove(const char *path);
