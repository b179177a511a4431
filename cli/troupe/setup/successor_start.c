#include "cli/troupe/setup/successor_start.h"
#include "actors/machines/machine_files.h"
#include "cli/troupe/admin/token_ops.h"
#include "cli/troupe/supervisor/service.h"
#include "cli/troupe/topology/lock.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"

enum { LOCK_MS = 10 * 1000, READY_MS = 30 * 1000, TOKEN_MS = 24 * 3600 * 1000 };

err_t successor_prepare(arena_t *arena, const topology_vars_t *vars, int *ret_lock, why_t *why) {
    err_t err = service_runs(vars) ? service_stop(vars, why) : ERR_OK;
    if (!err) err = fs_make_dirs(vars->data, 0700, why);
    if (!err) err = lock_take(vars_lock_file(arena, vars), LOCK_MS, ret_lock, why);
    if (!err) offline_remove_leftover(arena_printf(arena, "%s/store", vars->data));
    return err;
}

// The Machine is missing if this master joined after the backup, and its address may be outdated.
static err_t make_join_line(arena_t *arena, const topology_vars_t *vars,
                            const known_machine_t *self, const char **ret_line, why_t *why) {
    client_t *client = NULL;
    join_token_t token;
    err_t err = join_token_new(&token, why);
    token.ends_wall_ms = clock_wall_ms() + TOKEN_MS;
    if (!err) err = admin_connect(vars, READY_MS, &client, why);
    if (!err)
        err = token_add_master(client, arena, self->name, self->address, self->public_key, why);
    if (!err) err = token_create(client, arena, vars, self->address, &token, ret_line, why);
    client_destroy(&client);
    return err;
}

err_t successor_start(arena_t *arena, const topology_vars_t *vars, const char *topology,
                      bool is_new_machine, why_t *why) {
    const char *folder = arena_printf(arena, "%s/machines", vars->config), *line = "";
    known_machine_t self;
    bool has_machines = !machine_files_read_one(arena, folder, vars->node, &self, NULL);
    fflush(stdout);
    err_t err = service_start_topology(vars, topology, is_new_machine, why);
    if (!err && has_machines) err = make_join_line(arena, vars, &self, &line, why);
    if (err) return why_wrap(why, err, "the data are in place, but the start did not finish");
    printf("\nThe cluster serves again, with %s as its only master.\n", vars->node);
    if (has_machines)
        printf("\nOn each other master or witness that still exists:\n\n"
               "    sudo troupe down; sudo troupe store rebuild --yes; sudo troupe up -d\n\n"
               "For each that is lost: troupectl delete machine NAME\n"
               "On each worker that stays NotReady, and with --master on new masters:\n\n"
               "    sudo %s\n",
               line);
    return ERR_OK;
}
