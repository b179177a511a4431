// install - makes the version that the single file has unpacked the one of this machine.
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/install/commands.h"
#include "actors/machine/install/versions.h"
#include "actors/machine/supervisor/unit.h"
#include "actors/machine/topology/lock.h"
#include "actors/machine/topology/vars.h"
#include "actors/shared/bundle/bundle.h"
#include "actors/steps/upgrade/upgrade_prepare.h"
#include "cli/troupe/cmd.h"
#include "runtime/linux/program.h"
#include <grp.h>
#include <sys/stat.h>
#include <unistd.h>

typedef struct {
    bool help;
} install_flags_t;

static const option_t options[] = {
    {"help", 'h', OPTION_FLAG, offsetof(install_flags_t, help), NULL, "this text"},
    {NULL},
};

// Members of this group may use troupectl. Troupe also works without it.
static void add_group(void) {
    if (!getgrnam("troupe"))
        (void)program_run((const char *const[]){"groupadd", "--system", "troupe", NULL}, NULL, NULL,
                          NULL);
}

static void print_next_step(arena_t *arena, const char *commands) {
    const topology_vars_t usual = {.run = vars_run(arena, &(topology_vars_t){0})};
    pid_t pid;
    if (!lock_holder(vars_pid_file(arena, &usual), &pid, NULL)) {
        CLEANUP(free_charp) char *runs = realpath(arena_printf(arena, "/proc/%d/exe", pid), NULL);
        puts(has_prefix(or_empty(runs), arena_printf(arena, "%s/", bundle_folder()))
                 ? "This version runs already."
                 : "Troupe still runs the version before. Restart it; containers go on:\n\n"
                   "    sudo troupe down; sudo troupe up -d");
        return;
    }
    printf("Nothing runs yet. To start a cluster:\n\n    sudo %s\n\n"
           "To join one, type the line that `troupe token create` prints on its master.\n",
           unit_has_systemd() ? "systemctl enable --now troupe" : "troupe up -d");
    if (!unit_has_systemd())
        printf(
            "This machine has no systemd. Let its init system run `%s/troupe up` at each boot.\n",
            commands);
}

static err_t install(arena_t *arena, why_t *why) {
    const char *commands = NULL;
    umask(022);
    err_t err = versions_switch(bundle_base(), versions_own(), why);
    if (!err) err = commands_link(bundle_base(), &commands, why);
    if (!err && unit_has_systemd()) err = unit_install(why);
    if (err) return err;
    add_group();
    printf("Troupe %s is in %s, and its commands are in %s.\n", versions_own(), bundle_base(),
           commands);
    print_next_step(arena, commands);
    return ERR_OK;
}

err_t cmd_install(int argc, char **argv, why_t *why) {
    install_flags_t flags = {0};
    size_t len;
    err_t err = options_parse(options, argc - 1, argv + 1, &flags, NULL, 0, &len, why);
    if (err) return err;
    if (flags.help)
        return cmd_help(
            "troupe install",
            "Installs this single file: its programs in " BUNDLE_BASE ", the commands "
            "troupe and troupectl\nin /usr/local/bin, and a unit for systemd. It starts "
            "nothing. `troupe uninstall` undoes it.",
            options);
    CLEANUP(arena_done) arena_t arena = {0};
    store_ops_t ops = {.is_quiet = true};
    err = commands_check_machine(why);
    if (!err && !admin_vars_complete(&arena, &ops.vars, nullptr))
        err = upgrade_prepare(&arena, &ops, why);
    return err ? err : install(&arena, why);
}
