// cmd_timeouts - the earlier name of `troupe config` for the setting `timeouts`.
#include "actors/machine/topology/vars.h"
#include "cli/troupe/cmd.h"
#include "cli/troupe/config/cluster_ops.h"

typedef struct {
    topology_vars_t vars;
    bool help;
} timeouts_flags_t;

static const option_t options[] = {
    VARS_FOLDER_OPTIONS(timeouts_flags_t, vars),
    {"help", 'h', OPTION_FLAG, offsetof(timeouts_flags_t, help), NULL, "this text"},
    {NULL},
};

err_t cmd_timeouts(int argc, char **argv, why_t *why) {
    timeouts_flags_t flags = {0};
    const char *name = NULL;
    size_t len;
    err_t err = options_parse(options, argc - 1, argv + 1, &flags, &name, 1, &len, why);
    if (err) return err;
    if (flags.help)
        return cmd_help("troupe timeouts [fast | standard | fixed | patient] [OPTIONS]",
                        "Shows or sets how soon the cluster treats a machine as failed, like "
                        "`troupe config set timeouts=NAME`.",
                        options);
    CLEANUP(arena_done) arena_t arena = {0};
    cluster_change_t change = {0};
    cluster_values_t old, now;
    if (name) err = timeouts_find(name, &change.timeouts, why);
    if (!err) err = cluster_ops_change(&arena, &flags.vars, &change, &old, &now, why);
    if (!err) cluster_values_print_timeouts(&arena, &old, &now);
    return err;
}
