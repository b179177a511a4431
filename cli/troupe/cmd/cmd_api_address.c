// cmd_api_address - shows, sets or removes the one address under which clients reach all masters.
#include "cli/troupe/admin/api_address_ops.h"
#include "cli/troupe/admin/token_ops.h"
#include "cli/troupe/cmd.h"
#include "cli/troupe/supervisor/own_kubeconfig.h"
#include "cli/troupe/topology/vars.h"

typedef struct {
    topology_vars_t vars;
    bool is_external, removes, help;
} api_address_flags_t;

static const option_t options[] = {
    {"external", 0, OPTION_FLAG, offsetof(api_address_flags_t, is_external), NULL,
     "a load balancer has the address; the masters only put it into their certificates"},
    {"remove", 0, OPTION_FLAG, offsetof(api_address_flags_t, removes), NULL,
     "clients use the masters' own addresses again"},
    VARS_OPTIONS(api_address_flags_t, vars),
    {"help", 'h', OPTION_FLAG, offsetof(api_address_flags_t, help), NULL, "this text"},
    {NULL},
};

static err_t change(client_t *client, arena_t *arena, const api_address_flags_t *flags,
                    const char *host, api_address_t *address, why_t *why) {
    const api_address_t old = *address;
    topology_vars_t vars = flags->vars;
    *address = (api_address_t){""};
    err_t err = host
                    ? api_address_choose(arena, &vars, host, flags->is_external, &old, address, why)
                    : ERR_OK;
    if (!err) err = api_address_set(client, arena, *address, why);
    vars.node_ip = host ? host : vars.node_ip; // the server that admin.conf shall name
    return err ? err : own_kubeconfig_follow(arena, &vars, NULL, why);
}

err_t cmd_api_address(int argc, char **argv, why_t *why) {
    api_address_flags_t flags = {0};
    const char *host = NULL;
    size_t len;
    err_t err = options_parse(options, argc - 1, argv + 1, &flags, &host, 1, &len, why);
    if (err) return err;
    if (flags.help)
        return cmd_help("troupe api-address [ADDRESS | NAME | --remove] [OPTIONS]",
                        "Shows or sets the one address of the API for kubectl. The leading master "
                        "holds a free address\nof the masters' subnet. A name must lead to the "
                        "masters by itself.",
                        options);
    if (host ? flags.removes : flags.is_external)
        return why_set(why, ERR_USAGE, "give an address, or --remove");
    CLEANUP(arena_done) arena_t arena = {0};
    client_t *client = NULL;
    api_address_t address = {""};
    err = admin_vars_complete(&arena, &flags.vars, why);
    if (!err) err = admin_connect(&flags.vars, 0, &client, why);
    if (!err) err = api_address_get(client, &arena, &address, why);
    if (!err && (host || flags.removes)) err = change(client, &arena, &flags, host, &address, why);
    client_destroy(&client);
    if (err) return err;
    if (*address.host)
        printf("The API is at https://%s, %s.\n", token_address(&arena, &flags.vars, address.host),
               address.is_virtual ? "held by the leading master"
                                  : "which must lead to the masters");
    else
        puts("The API has no address of its own; clients use that of one master.");
    if (host || flags.removes)
        puts("Type the same line on the other masters, for their admin.conf.");
    return ERR_OK;
}
