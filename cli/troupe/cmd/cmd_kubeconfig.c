#include "actors/machine/admin/api_address_ops.h"
#include "actors/machine/admin/kubeconfig.h"
#include "actors/machine/admin/token_ops.h"
#include "actors/machine/topology/vars.h"
#include "cli/troupe/cmd.h"

typedef struct {
    topology_vars_t vars;
    const char *server, *user, *group, *pki;
    bool help;
} kubeconfig_args_t;

static const option_t options[] = {
    {"server", 0, OPTION_STRING, offsetof(kubeconfig_args_t, server), "URL",
     "address of the API [the setting apiAddress, else https://NODE-IP:6443]"},
    {"user", 0, OPTION_STRING, offsetof(kubeconfig_args_t, user), "NAME",
     "name of the user [admin]"},
    {"group", 0, OPTION_STRING, offsetof(kubeconfig_args_t, group), "NAME",
     "group of the user [without --user: system:masters, which may do everything; else none]"},
    {"pki-dir", 0, OPTION_STRING, offsetof(kubeconfig_args_t, pki), "DIR",
     "folder of the cluster's CA [DATA/pki]"},
    VARS_FOLDER_OPTIONS(kubeconfig_args_t, vars),
    {"help", 'h', OPTION_FLAG, offsetof(kubeconfig_args_t, help), NULL, "this text"},
    {NULL},
};

// Names stand unquoted in YAML, and in a certificate.
static err_t check_name(const char *what, const char *name, why_t *why) {
    size_t len =
        strspn(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._:@");
    if (len && !name[len] && name[len - 1] != ':') return ERR_OK;
    return why_set(why, ERR_USAGE,
                   "--%s \"%s\": use letters, digits, '-', '.', '_', ':' and '@' only", what, name);
}

static err_t issue(const kubeconfig_args_t *args, why_t *why) {
    const kubeconfig_t config = {.server = args->server, .user = args->user};
    text_t out = TEXT_HEAP;
    err_t err = kubeconfig_issue(&out, args->pki, &config, args->group, why);
    fputs(text_str(&out), stdout);
    if (out.at) explicit_bzero(out.at, out.len);
    text_done(&out);
    return err;
}

err_t cmd_kubeconfig(int argc, char **argv, why_t *why) {
    kubeconfig_args_t args = {0};
    size_t positional_len;
    err_t err = options_parse(options, argc - 1, argv + 1, &args, NULL, 0, &positional_len, why);
    if (err) return err;
    if (args.help)
        return cmd_help("troupe kubeconfig [OPTIONS]",
                        "Prints a configuration for kubectl and client libraries, with a new "
                        "client certificate\nthat is valid for a year:\n\n"
                        "    sudo troupe kubeconfig > troupe.conf\n"
                        "    kubectl --kubeconfig troupe.conf get nodes",
                        options);
    arena_t arena = {0};
    if (!args.user && !args.group) args.group = "system:masters";
    if (!args.user) args.user = "admin";
    err = check_name("user", args.user, why);
    if (!err && args.group) err = check_name("group", args.group, why);
    if (!err) err = admin_vars_complete(&arena, &args.vars, why);
    if (!err && !args.pki) args.pki = arena_printf(&arena, "%s/pki", args.vars.data);
    if (!err && !args.server)
        args.server = arena_printf(&arena, "https://%s",
                                   token_address(&arena, &args.vars,
                                                 api_address_or_own(&arena, &args.vars, 0)));
    if (!err) err = issue(&args, why);
    arena_done(&arena);
    return err;
}
