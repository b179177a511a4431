// cmd_network - the earlier name of `troupe config` for the network features of the cluster.
#include "actors/machine/topology/vars.h"
#include "cli/troupe/cmd.h"
#include "cli/troupe/config/cluster_ops.h"

enum { ASSIGNMENTS_MAX = 16 };

typedef struct {
    topology_vars_t vars;
    bool help;
} network_flags_t;

static const option_t options[] = {
    VARS_FOLDER_OPTIONS(network_flags_t, vars),
    {"help", 'h', OPTION_FLAG, offsetof(network_flags_t, help), NULL, "this text"},
    {NULL},
};

err_t cmd_network(int argc, char **argv, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    network_flags_t flags = {0};
    const char *args[ASSIGNMENTS_MAX];
    size_t len;
    err_t err =
        options_parse(options, argc - 1, argv + 1, &flags, args, ASSIGNMENTS_MAX, &len, why);
    if (err) return err;
    if (flags.help)
        return cmd_help("troupe network [KEY=VALUE...] [OPTIONS]",
                        "Shows or sets the network features of the cluster, like `troupe config "
                        "set KEY=VALUE`.",
                        options);
    cluster_change_t change;
    cluster_values_t old, now;
    err = cluster_change_parse(&arena, args, len, &change, why);
    if (!err && (change.timeouts || change.address))
        return why_set(why, ERR_USAGE, "only `troupe config set` has these keys");
    if (!err) err = cluster_ops_change(&arena, &flags.vars, &change, &old, &now, why);
    for (const network_option_t *option = network_options; !err && option->key; option++)
        printf("%s=%s\n", option->key, cluster_values_get(&arena, &now, option));
    return err;
}
