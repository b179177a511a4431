// uninstall - ends Troupe and its containers, and removes what `troupe install` has made. It
// deletes no data.
#include "actors/kubelet/kubelet.h"
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/backup/backup_config.h"
#include "actors/machine/install/commands.h"
#include "actors/machine/install/versions.h"
#include "actors/machine/membership/machine_files.h"
#include "actors/machine/supervisor/service.h"
#include "actors/machine/supervisor/shutdown.h"
#include "actors/machine/supervisor/unit.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/role.h"
#include "actors/machine/topology/vars.h"
#include "actors/shared/bundle/bundle.h"
#include "cli/troupe/cmd.h"
#include "runtime/base/fs.h"
#include <unistd.h>

typedef struct {
    topology_vars_t vars;
    bool yes, help;
} uninstall_flags_t;

static const option_t options[] = {
    {"yes", 'y', OPTION_FLAG, offsetof(uninstall_flags_t, yes), NULL, "do not ask"},
    VARS_FOLDER_OPTIONS(uninstall_flags_t, vars),
    {"help", 'h', OPTION_FLAG, offsetof(uninstall_flags_t, help), NULL, "this text"},
    {NULL},
};

static bool is_confirmed(void) {
    char answer[16];
    printf("This stops Troupe, ends every container of this node, and removes the programs. The "
           "data stay.\nGo on? [y/N] ");
    fflush(stdout);
    return fgets(answer, sizeof answer, stdin) && (*answer == 'y' || *answer == 'Y');
}

static void warn_of_cluster(arena_t *arena, const topology_vars_t *vars) {
    const char *folder = arena_printf(arena, "%s/machines", vars->config);
    known_machine_t *files;
    size_t len, machines = 0;
    if (machine_files_read(arena, folder, &files, &len, NULL)) return;
    for (size_t i = 0; i < len; i++)
        machines += !streq(or_empty(files[i].role), machine_role_text(MACHINE_CLIENT));
    if (machines < 2) return;
    printf("A machine that is only uninstalled counts as failed, and the API needs more than half "
           "of the\nmasters. To take this one out of its cluster, first type on a master:\n\n"
           "    troupectl delete machine %s\n\n",
           vars->node);
}

// The reset kills the containers that this leaves.
static void end_pods_in_order(arena_t *arena, const topology_vars_t *vars) {
    if (!service_runs(vars)) return;
    puts("Ending the pods in order. To kill them instead, type `troupe down` first.");
    fflush(stdout);
    (void)!shutdown_pods(arena, vars, NULL);
}

static bool has_run(arena_t *arena, const topology_vars_t *vars) {
    last_start_t last;
    return service_runs(vars) || last_start_load(arena, vars->data, &last, NULL) || last.topology;
}

// Without the programs nothing could end the containers, or remove their mounts and rules. A
// machine on which Troupe never ran may run another Kubernetes, so it stays as it is.
static err_t end_containers(arena_t *arena, const topology_vars_t *vars, why_t *why) {
    const char *argv[] = {"troupe",       "reset",      "--yes",     "--keep-data",
                          "--data",       vars->data,   "--run-dir", vars->run,
                          "--config-dir", vars->config, NULL};
    if (!has_run(arena, vars)) return ERR_OK;
    err_t err = service_stop(vars, why);
    if (err) return err;
    return cmd_reset(LENGTH_OF(argv) - 2, (char **)(void *)(argv + 1), why);
}

// The reset needs the kubelet's settings, and runs only after Troupe was stopped.
static err_t check_settings(arena_t *arena, const topology_vars_t *vars, why_t *why) {
    kubelet_args_t kubelet = {0};
    err_t err = role_read(role_find("kubelet"), vars, arena, &kubelet, NULL, why);
    return err ? why_wrap(why, err, "nothing was changed") : ERR_OK;
}

static void print_kept(arena_t *arena, const topology_vars_t *vars) {
    backup_config_t backups = {0};
    bool has_own_folder =
        !backup_config_read_own(arena, vars, &backups, NULL) && !is_empty(backups.dir);
    const char *const kept[][2] = {
        {"volumes", arena_printf(arena, "%s/volumes", vars->data)},
        {"store", arena_printf(arena, "%s/store", vars->data)},
        {"keys", arena_printf(arena, "%s/pki", vars->data)},
        {"images", arena_printf(arena, "%s/containerd", vars->data)},
        {"settings", vars->config},
        {"backups",
         has_own_folder ? backups.dir : arena_printf(arena, "%s/" BACKUP_FOLDER, vars->data)}};
    const char *heading = "These stay, and a later installation goes on with them:\n";
    puts("Troupe is removed.");
    for (size_t i = 0; i < LENGTH_OF(kept); i++) {
        if (!fs_has_content(kept[i][1])) continue;
        printf("%s  %-9s %s\n", heading, kept[i][0], kept[i][1]);
        heading = "";
    }
}

static err_t uninstall(arena_t *arena, uninstall_flags_t *flags, why_t *why) {
    err_t err = commands_check_machine(why);
    if (!err) err = admin_vars_complete(arena, &flags->vars, why);
    if (!err && has_run(arena, &flags->vars)) err = check_settings(arena, &flags->vars, why);
    if (err) return err;
    warn_of_cluster(arena, &flags->vars);
    if (!flags->yes && !is_confirmed()) return why_set(why, ERR_CANCELLED, "nothing was changed");
    end_pods_in_order(arena, &flags->vars);
    if (unit_has_systemd()) err = unit_remove(why);
    if (!err) err = end_containers(arena, &flags->vars, why);
    if (!err) err = versions_check_unused(bundle_base(), why);
    if (err) return err;
    commands_unlink(bundle_base());
    err = versions_remove_all(bundle_base(), why);
    if (!err && unit_has_systemd()) err = unit_remove(why); // now its file, too
    if (!err) print_kept(arena, &flags->vars);
    return err;
}

err_t cmd_uninstall(int argc, char **argv, why_t *why) {
    uninstall_flags_t flags = {0};
    size_t len;
    err_t err = options_parse(options, argc - 1, argv + 1, &flags, NULL, 0, &len, why);
    if (err) return err;
    if (flags.help)
        return cmd_help("troupe uninstall [OPTIONS]",
                        "Stops Troupe, ends the containers of this node, and removes the programs "
                        "and the unit.\nVolumes, store, keys, settings and backups stay.",
                        options);
    CLEANUP(arena_done) arena_t arena = {0};
    return uninstall(&arena, &flags, why);
}
