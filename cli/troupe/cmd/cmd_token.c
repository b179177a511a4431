// token - tokens by which new machines join the cluster.
#include "actors/machine/admin/replace_line.h"
#include "actors/machine/backup/other_masters.h"
#include "actors/machine/setup/machine_ports.h"
#include "actors/machine/topology/vars.h"
#include "cli/troupe/cmd.h"
#include "runtime/base/clock.h"
#include "runtime/format/duration.h"

enum { WORDS_MAX = 64, CONNECT_WAIT_MS = 3000, TTL_DEFAULT_H = 24 };

typedef struct {
    topology_vars_t vars;
    const char *ttl, *address, *replaced;
    bool master, worker_only, help;
} token_args_t;

static const option_t options[] = {
    {"ttl", 0, OPTION_STRING, offsetof(token_args_t, ttl), "DURATION",
     "create: how long it is valid; 0: without end [24h]"},
    {"master", 0, OPTION_FLAG, offsetof(token_args_t, master), NULL,
     "create: it also adds masters and witnesses, so it has an administrator's rights"},
    {"worker-only", 0, OPTION_FLAG, offsetof(token_args_t, worker_only), NULL,
     "create: it cannot make masters and witnesses [default]"},
    {"replace", 0, OPTION_STRING, offsetof(token_args_t, replaced), "NAME",
     "create: it only takes the place of this lost or damaged machine"},
    {"address", 0, OPTION_STRING, offsetof(token_args_t, address), "HOST[:PORT]",
     "create: where new machines reach this master [NODE-IP:6443]"},
    VARS_FOLDER_OPTIONS(token_args_t, vars),
    {"help", 'h', OPTION_FLAG, offsetof(token_args_t, help), NULL, "this text"},
    {NULL},
};

static err_t read_ttl(const char *text, int64_t *ret_ms, why_t *why) {
    int64_t nanos;
    if (!text) {
        *ret_ms = TTL_DEFAULT_H * 3600 * 1000ll;
        return ERR_OK;
    }
    if (duration_parse(text, strlen(text), &nanos) || nanos < 0)
        return why_set(why, ERR_USAGE, "--ttl \"%s\": want a duration such as 2h or 30m", text);
    *ret_ms = nanos / 1000000;
    return ERR_OK;
}

// A machine stops when it is replaced, so its own line must name another master.
static err_t choose_address(arena_t *arena, const token_args_t *args, const char **ret_address,
                            why_t *why) {
    *ret_address = args->address;
    if (args->address || !streq(or_empty(args->replaced), args->vars.node)) return ERR_OK;
    const machine_entry_t *other = other_masters_find(arena, &args->vars, NULL, true);
    if (!other)
        return why_set(
            why, ERR_UNAVAILABLE,
            "%s is this machine, and it finds no other master that serves. Type the "
            "command on another master. The only master needs `sudo troupe restore FILE`",
            args->replaced);
    *ret_address = other->address;
    return ERR_OK;
}

// ---- verbs --------------------------------------------------------------------------------------
static err_t create(client_t **client, arena_t *arena, const token_args_t *args, why_t *why) {
    join_token_t token;
    int64_t ttl_ms = 0;
    const char *line, *address = NULL;
    err_t err = read_ttl(args->ttl, &ttl_ms, why);
    if (!err) err = choose_address(arena, args, &address, why);
    if (!err) err = join_token_new(&token, why);
    if (!err) err = machine_ports_check_join(arena, &args->vars, why);
    if (!err) err = machine_ports_open(client, arena, &args->vars, why);
    if (err) return err;
    if (ttl_ms) token.ends_wall_ms = clock_wall_ms() + ttl_ms;
    token.adds_masters = args->master;
    const replace_line_t replaced = {.name = args->replaced,
                                     .address = address,
                                     .ends_wall_ms = token.ends_wall_ms};
    err = args->replaced ? replace_line_create(*client, arena, &args->vars, replaced, &line, why)
                         : token_create(*client, arena, &args->vars, address, &token, &line, why);
    if (!err) printf("%s\n", line);
    return err;
}

static err_t list(client_t *client, arena_t *arena, why_t *why) {
    admin_list_t found;
    text_t out = {.arena = arena};
    err_t err = admin_list(client, arena, &secret_kind, "kube-system", "type=" BOOTSTRAP_TOKEN_TYPE,
                           &found, why);
    if (err) return err;
    join_token_row(&out, NULL, 0);
    for (size_t i = 0; i < found.len; i++)
        join_token_row(&out, (const Core__Secret *)found.at[i], clock_wall_ms());
    fputs(found.len ? text_str(&out) : "There are no tokens. `troupe token create` makes one.\n",
          stdout);
    return ERR_OK;
}

static err_t delete(client_t *client, arena_t *arena, const char *const *tokens, size_t len,
                    why_t *why) {
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < len; i++) {
        if (strcspn(tokens[i], ".") != BOOTSTRAP_ID_LEN)
            return why_set(why, ERR_USAGE, "\"%s\" is no token; `troupe token list` shows them",
                           tokens[i]);
        err = admin_delete(client, arena, &secret_kind, "kube-system",
                           bootstrap_token_object(arena, tokens[i]), why);
        if (!err) printf("token %.*s deleted\n", BOOTSTRAP_ID_LEN, tokens[i]);
        if (err == ERR_NOT_FOUND)
            err = why_set(why, err, "no token %.*s; `troupe token list` shows them",
                          BOOTSTRAP_ID_LEN, tokens[i]);
    }
    return err;
}

err_t cmd_token(int argc, char **argv, why_t *why) {
    token_args_t args = {0};
    const char *words[WORDS_MAX];
    size_t len;
    err_t err = options_parse(options, argc - 1, argv + 1, &args, words, WORDS_MAX, &len, why);
    if (err) return err;
    if (args.help)
        return cmd_help(
            "troupe token create | list | delete TOKEN… [OPTIONS]",
            "create  makes a token and prints the line to type on a new worker. On a\n"
            "        cluster of `troupe up`, the first one opens the ports 6440 and 6441\n"
            "list    shows the tokens and when they expire\n"
            "delete  makes tokens invalid. A token may be named by its first six "
            "characters",
            options);
    bool is_create = len == 1 && streq(words[0], "create");
    bool is_list = len == 1 && streq(words[0], "list");
    bool is_delete = len > 1 && streq(words[0], "delete");
    if (!is_create && !is_list && !is_delete)
        return why_set(why, ERR_USAGE, "say `create`, `list`, or `delete` and tokens");
    if (args.master + args.worker_only + (args.replaced != nullptr) > is_create)
        return why_set(why, ERR_USAGE,
                       "--master, --worker-only and --replace: give one of them, with `create`");
    if (args.replaced && !*args.replaced) return why_set(why, ERR_USAGE, "--replace takes a name");
    arena_t arena = {0};
    client_t *client = NULL;
    err = admin_vars_complete(&arena, &args.vars, why);
    if (!err) err = admin_connect(&args.vars, CONNECT_WAIT_MS, &client, why);
    if (!err)
        err = is_create ? create(&client, &arena, &args, why)
              : is_list ? list(client, &arena, why)
                        : delete(client, &arena, words + 1, len - 1, why);
    client_destroy(&client);
    arena_done(&arena);
    return err;
}
