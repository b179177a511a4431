#include "actors/machine/supervisor/shutdown.h"
#include "actors/kubelet/kubelet.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/volumes/volume_use.h"
#include "actors/machine/topology/lock.h"
#include "actors/machine/topology/vars.h"
#include "runtime/base/fs.h"
#include "runtime/base/wait.h"
#include <errno.h>
#include <unistd.h>

enum { LOOK_MS = 100 };

static const char *run_path(arena_t *arena, const topology_vars_t *vars, const char *name) {
    return arena_printf(arena, "%s/%s", vars->run, name);
}

// The kubelet limits the time.
err_t shutdown_pods(arena_t *arena, const topology_vars_t *vars, why_t *why) {
    const char *pid_file = vars_pid_file(arena, vars);
    const char *done = run_path(arena, vars, KUBELET_SHUTDOWN_DONE);
    pid_t pid;
    err_t err = lock_holder(pid_file, &pid, why);
    if (!err && access(run_path(arena, vars, KUBELET_SHUTDOWN_DIR), F_OK) && errno == ENOENT)
        err = ERR_NOT_FOUND;
    if (err == ERR_NOT_FOUND) return why_set(why, err, "no node runs in %s", vars->run);
    if (!err)
        err = fs_replace_unsynced(run_path(arena, vars, KUBELET_SHUTDOWN_WANTED), "", 0, 0644, why);
    while (!err && access(done, F_OK)) {
        wait_for(LOOK_MS);
        if (lock_holder(pid_file, &pid, NULL))
            err = why_set(why, ERR_UNAVAILABLE, "Troupe has stopped before the containers");
    }
    return err;
}

void shutdown_forget(arena_t *arena, const topology_vars_t *vars) {
    (void)unlink(run_path(arena, vars, KUBELET_SHUTDOWN_WANTED));
    (void)unlink(run_path(arena, vars, KUBELET_SHUTDOWN_DONE));
    (void)rmdir(run_path(arena, vars, KUBELET_SHUTDOWN_DIR));
}

void shutdown_sync_volumes(arena_t *arena, const char *data) {
    const volume_loops_t loops = volume_loops(arena, arena_printf(arena, "%s/volumes", data));
    for (size_t i = 0; i < loops.len; i++)
        (void)!fs_sync_disk(arena_printf(arena, "%s/" SIZED_VOLUME_MOUNT, loops.at[i].folder),
                            NULL);
}
