// dev_names - runs a development cluster in the background under a name, and finds it again.
//
//     ~/.local/state/troupe/clusters/NAME        a link to the cluster's folder
//     ~/.local/state/troupe/clusters/NAME.lock   locked by the process that keeps it, with its pid
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"

typedef struct {
    const char *link;
    int lock_fd, ready_fd;
} dev_name_t;

// Forks, and returns only in the child. The caller's process exits when the child has called
// dev_name_publish, or with its exit code. Call it before this process has threads.
err_t dev_name_take(arena_t *arena, const char *name, dev_name_t *ret_name, why_t *why) MUST_USE;
// Links the name to the folder, prints the variables, and leaves the terminal.
err_t dev_name_publish(dev_name_t *name, const char *folder, bool keeps_folder,
                       why_t *why) MUST_USE;
void dev_name_done(dev_name_t *name);

// Sets *ret_folder to the kept folder of a cluster, or to NULL if there is none. Waits for the end
// of a stop.
err_t dev_names_find_kept(arena_t *arena, const char *name, const char **ret_folder,
                          why_t *why) MUST_USE;
// Returns the link of a cluster that runs.
err_t dev_names_find(arena_t *arena, const char *name, const char **ret_link, why_t *why) MUST_USE;
err_t dev_names_list(why_t *why) MUST_USE;
// These return when its processes have ended. The second also removes its files.
err_t dev_names_stop(const char *name, why_t *why) MUST_USE;
err_t dev_names_delete(const char *name, why_t *why) MUST_USE;
