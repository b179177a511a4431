// cmd_timeouts - shows or sets how soon the cluster treats a machine as failed.
#include "cli/troupe/admin/timeouts_ops.h"
#include "cli/troupe/cmd.h"
#include "cli/troupe/topology/vars.h"

typedef struct {
    topology_vars_t vars;
    bool help;
} timeouts_flags_t;

static const option_t options[] = {
    VARS_OPTIONS(timeouts_flags_t, vars),
    {"help", 'h', OPTION_FLAG, offsetof(timeouts_flags_t, help), NULL, "this text"},
    {NULL},
};

// Only machines that have a Machine object follow the setting.
static err_t check_cluster(client_t *client, arena_t *arena, why_t *why) {
    admin_list_t machines;
    err_t err = admin_list(client, arena, &machine_kind, NULL, "", &machines, why);
    if (err || machines.len) return err;
    return why_set(why, ERR_CONFLICT,
                   "this cluster was not made by `troupe init`. On a single machine type `troupe "
                   "init --timeouts NAME`; its data stay. Otherwise set the options that `troupe "
                   "config controllers`, `apiserver` and `store` list");
}

static void print_change(arena_t *arena, const char *old_name, const timeouts_t *wanted) {
    const timeouts_t *old = NULL;
    puts(timeouts_describe(arena, wanted->name));
    if (timeouts_find(old_name, &old, NULL) || old->toleration_s != wanted->toleration_s)
        puts("Existing pods keep their tolerations. `troupectl rollout restart` replaces them.");
}

err_t cmd_timeouts(int argc, char **argv, why_t *why) {
    timeouts_flags_t flags = {0};
    const char *name = NULL, *old_name = NULL;
    size_t len;
    err_t err = options_parse(options, argc - 1, argv + 1, &flags, &name, 1, &len, why);
    if (err) return err;
    if (flags.help)
        return cmd_help(
            "troupe timeouts [fast | standard | patient] [OPTIONS]",
            "Shows or sets how soon the cluster treats a machine as failed. All "
            "machines follow without a restart.\n\n"
            "fast      the pods of a lost node run elsewhere within 5 s\n"
            "standard  they leave their services within 1 s, and are replaced after 5 "
            "minutes\n"
            "patient   for Wi-Fi, SD cards and virtual machines: a pause of 5 s changes "
            "nothing\n\n"
            "An option in a configuration file wins over this setting.",
            options);
    CLEANUP(arena_done) arena_t arena = {0};
    const timeouts_t *wanted = NULL;
    client_t *client = NULL;
    if (name) err = timeouts_find(name, &wanted, why);
    if (!err) err = admin_vars_complete(&arena, &flags.vars, why);
    if (!err) err = admin_connect(&flags.vars, 0, &client, why);
    if (!err) err = timeouts_get(client, &arena, &old_name, why);
    // Any cluster may undo a setting that a manifest has made.
    bool undoes = wanted && streq(wanted->name, "standard") && !is_empty(old_name) &&
                  !streq(old_name, wanted->name);
    if (!err && wanted && !undoes) err = check_cluster(client, &arena, why);
    if (!err && wanted) err = timeouts_set(client, &arena, wanted, why);
    client_destroy(&client);
    if (err) return err;
    if (wanted)
        print_change(&arena, old_name, wanted);
    else
        puts(timeouts_describe(&arena, old_name));
    return ERR_OK;
}
