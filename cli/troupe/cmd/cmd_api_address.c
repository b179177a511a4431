// cmd_api_address - the earlier name of `troupe config` for the setting `apiAddress`.
#include "actors/machine/topology/vars.h"
#include "cli/troupe/cmd.h"
#include "cli/troupe/config/cluster_ops.h"

typedef struct {
    topology_vars_t vars;
    bool is_external, removes, help;
} api_address_flags_t;

static const option_t options[] = {
    {"external", 0, OPTION_FLAG, offsetof(api_address_flags_t, is_external), NULL,
     "a load balancer has the address; the masters only put it into their certificates"},
    {"remove", 0, OPTION_FLAG, offsetof(api_address_flags_t, removes), NULL,
     "clients use the masters' own addresses again"},
    VARS_FOLDER_OPTIONS(api_address_flags_t, vars),
    {"help", 'h', OPTION_FLAG, offsetof(api_address_flags_t, help), NULL, "this text"},
    {NULL},
};

err_t cmd_api_address(int argc, char **argv, why_t *why) {
    api_address_flags_t flags = {0};
    const char *host = NULL;
    size_t len;
    err_t err = options_parse(options, argc - 1, argv + 1, &flags, &host, 1, &len, why);
    if (err) return err;
    if (flags.help)
        return cmd_help("troupe api-address [ADDRESS | NAME | --remove] [OPTIONS]",
                        "Shows or sets the one address of the API, like `troupe config set "
                        "apiAddress=ADDRESS`.",
                        options);
    if (host ? flags.removes || !*host : flags.is_external)
        return why_set(why, ERR_USAGE, "give an address, or --remove");
    CLEANUP(arena_done) arena_t arena = {0};
    const cluster_change_t change = {.address = flags.removes ? "" : host,
                                     .is_external = flags.is_external};
    cluster_values_t old, now;
    err = cluster_ops_change(&arena, &flags.vars, &change, &old, &now, why);
    if (!err) cluster_values_print_address(&arena, &flags.vars, &now, change.address != NULL);
    return err;
}
