// user - a person who uses the cluster with troupectl from another computer: a Machine object of
// role client, and one file with everything that troupectl needs.
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/setup/machine_ports.h"
#include "actors/machine/topology/vars.h"
#include "actors/shared/command/client_file.h"
#include "cli/troupe/cmd.h"
#include "runtime/api/helpers/machines.h"
#include "runtime/io/machine_file.h"
#include <errno.h>
#include <unistd.h>
#include <zmq.h>

enum { CONNECT_WAIT_MS = 3000 };

typedef struct {
    topology_vars_t vars;
    bool help;
} user_args_t;

static const option_t options[] = {
    VARS_FOLDER_OPTIONS(user_args_t, vars),
    {"help", 'h', OPTION_FLAG, offsetof(user_args_t, help), NULL, "this text"},
    {NULL},
};

static err_t check_name(client_t *client, arena_t *arena, const char *name, why_t *why) {
    admin_list_t machines;
    err_t err = admin_list(client, arena, &machine_kind, NULL, "", &machines, why);
    for (size_t i = 0; !err && i < machines.len; i++)
        if (streq(object_meta_read(machines.at[i])->name, name))
            return why_set(why, ERR_EXISTS,
                           "%s exists already. To replace the lost or leaked file of a user, first "
                           "type: troupectl delete machine %s",
                           name, name);
    return err;
}

static err_t add_user(client_t *client, arena_t *arena, const char *name, const char *public_key,
                      why_t *why) {
    const char *yaml = arena_printf(arena,
                                    "apiVersion: cluster.troupe.io/v1\nkind: Machine\n"
                                    "metadata: {name: \"%s\"}\n"
                                    "spec: {role: client, publicKey: '%s'}\n",
                                    name, public_key);
    return admin_apply(client, arena, yaml, why);
}

static err_t make_user(client_t *client, arena_t *arena, const char *name, why_t *why) {
    char public_key[MACHINE_KEY_SIZE], secret_key[MACHINE_KEY_SIZE];
    admin_list_t machines;
    err_t err = admin_list(client, arena, &machine_kind, NULL, "", &machines, why);
    if (err) return err;
    const client_masters_t masters = client_masters_of(arena, machines.at, machines.len);
    if (zmq_curve_keypair(public_key, secret_key) < 0)
        return why_errno(why, errno, "make a key pair");
    err = add_user(client, arena, name, public_key, why);
    text_t out = TEXT_HEAP;
    if (!err) client_file_print(&out, name, &masters, public_key, secret_key);
    fputs(text_str(&out), stdout);
    if (out.at) explicit_bzero(out.at, out.len);
    explicit_bzero(secret_key, sizeof secret_key);
    text_done(&out);
    return err;
}

err_t cmd_user(int argc, char **argv, why_t *why) {
    user_args_t args = {0};
    const char *name = NULL;
    size_t len;
    err_t err = options_parse(options, argc - 1, argv + 1, &args, &name, 1, &len, why);
    if (err) return err;
    if (args.help)
        return cmd_help("troupe user NAME [OPTIONS]",
                        "Prints a file with which troupectl uses this cluster from another "
                        "computer, as an\nadministrator:\n\n"
                        "    sudo troupe user anna > anna.cluster\n"
                        "    troupectl --config anna.cluster get nodes\n\n"
                        "`troupectl delete machine NAME` makes the file useless.\n"
                        "On a cluster of `troupe up`, this opens the ports 6440 and 6441.",
                        options);
    if (!name) return why_set(why, ERR_USAGE, "give a NAME");
    arena_t arena = {0};
    client_t *client = NULL;
    err = admin_vars_complete(&arena, &args.vars, why);
    if (!err) err = admin_connect(&args.vars, CONNECT_WAIT_MS, &client, why);
    if (!err) err = check_name(client, &arena, name, why);
    if (!err) err = machine_ports_open(&client, &arena, &args.vars, why);
    if (!err) err = make_user(client, &arena, name, why);
    client_destroy(&client);
    arena_done(&arena);
    return err;
}
