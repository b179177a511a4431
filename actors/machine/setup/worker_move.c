#include "actors/machine/setup/worker_move.h"
#include "actors/kubelet/kubelet.h"
#include "actors/machine/membership/machine_files.h"
#include "actors/machine/membership/mark_file.h"
#include "actors/machine/setup/machine_setup.h"
#include "actors/machine/supervisor/service.h"
#include "runtime/api/helpers/machines.h"
#include "runtime/base/fs.h"
#include "runtime/format/ip.h"
#include "runtime/link/key_probe.h"
#include "runtime/link/machine_links.h"
#include <unistd.h>

enum { PROBE_MS = 2000, UID_MAX_BYTES = 128 };

static const char *machines_folder(arena_t *arena, const topology_vars_t *vars) {
    return arena_printf(arena, "%s/machines", vars->config);
}

bool worker_move_is_worker(arena_t *arena, const topology_vars_t *vars) {
    known_machine_t own;
    return machine_setup_is_done(vars) &&
           !machine_files_read_one(arena, machines_folder(arena, vars), vars->node, &own, NULL) &&
           !machine_role_stores(own.role);
}

bool worker_move_is_due(arena_t *arena, const topology_vars_t *vars, const char *cluster_uid) {
    const char *path = arena_printf(arena, "%s/" KUBELET_CLUSTER_FILE, vars->data);
    char own_uid[UID_MAX_BYTES];
    return *cluster_uid && worker_move_is_worker(arena, vars) &&
           fs_read_start(path, own_uid, sizeof own_uid) && *own_uid && !streq(own_uid, cluster_uid);
}

// The master of the line may have founded its cluster anew with its former key.
static bool is_running_master(arena_t *arena, const known_machine_t *m, const char *master) {
    const int port = (int)strtol(strrchr(master, ':') + 1, NULL, 10);
    if (is_empty(m->address) || !streq(or_empty(m->role), MACHINE_ROLE_MASTER) ||
        streq(ip_with_port(arena, m->address, port), master))
        return false;
    return key_probe(arena_printf(arena, "tcp://%s",
                                  ip_with_port(arena, m->address, MACHINES_PORT)),
                     m->public_key, PROBE_MS);
}

err_t worker_move_check(arena_t *arena, const topology_vars_t *vars, const char *master,
                        why_t *why) {
    known_machine_t *files = NULL;
    size_t len = 0;
    const err_t err = machine_files_read(arena, machines_folder(arena, vars), &files, &len, why);
    for (size_t i = 0; !err && i < len; i++)
        if (is_running_master(arena, &files[i], master))
            return why_set(
                why, ERR_CONFLICT,
                "nothing was changed: this machine is a worker of another cluster, whose "
                "master %s runs at %s. To leave that cluster: `sudo troupe down`, then "
                "`sudo troupe reset`",
                files[i].name, files[i].address);
    return err;
}

// A process that runs would write the files again from its cache.
err_t worker_move_leave(arena_t *arena, const topology_vars_t *vars, why_t *why) {
    const char *dir = machines_folder(arena, vars);
    known_machine_t *files = NULL;
    size_t len = 0;
    puts("This worker leaves its former cluster, whose masters do not answer. Its pods end.");
    err_t err = service_runs(vars) ? service_stop(vars, why) : ERR_OK;
    if (!err) err = machine_files_read(arena, dir, &files, &len, why);
    for (size_t i = 0; !err && i < len; i++)
        if (!streq(files[i].name, vars->node)) err = machine_files_remove(dir, files[i].name, why);
    if (!err) (void)unlink(arena_printf(arena, "%s/" MARK_FILE, dir));
    return err;
}
