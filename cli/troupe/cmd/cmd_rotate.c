// cmd_rotate - replaces a key of the cluster while the cluster serves.
#include "actors/machine/admin/closed_master.h"
#include "actors/steps/rotation/rotation.h"
#include "cli/troupe/cmd.h"
#include <unistd.h>

enum { TIMEOUT_S = 30 };

static const option_t options[] = {
    {"finish", 0, OPTION_FLAG, offsetof(rotation_t, finishes), NULL,
     "ca, service-accounts: end the overlap, and refuse the old key"},
    {"force", 0, OPTION_FLAG, offsetof(rotation_t, forces), NULL,
     "with --finish: also within the first hour; machine: skip peers that are not reachable"},
    {"off", 0, OPTION_FLAG, offsetof(rotation_t, is_plain), NULL,
     "secrets: store them in plain text again"},
    {"all", 0, OPTION_FLAG, offsetof(rotation_t, is_for_all), NULL,
     "machine: all machines, one after the other"},
    {"timeout", 0, OPTION_COUNT, offsetof(rotation_t, ops.timeout_s), "SECONDS",
     "how long to wait for a machine [30]"},
    VARS_FOLDER_OPTIONS(rotation_t, ops.vars),
    {"help", 'h', OPTION_FLAG, offsetof(rotation_t, ops.help), NULL, "this text"},
    {NULL},
};

static const struct {
    const char *word;
    Keys__Purpose purpose;
} shared[] = {{"ca", KEYS__PURPOSE__CA},
              {"service-accounts", KEYS__PURPOSE__ACCOUNTS},
              {"secrets", KEYS__PURPOSE__SECRETS}};

// Sets *ret_purpose to NULL for the keys of machines.
static err_t check_words(const rotation_t *r, const char *const *words, size_t len,
                         const Keys__Purpose **ret_purpose, why_t *why) {
    const char *what = len ? words[0] : "";
    bool is_machine = streq(what, "machine"), is_secrets = streq(what, "secrets");
    for (size_t i = 0; i < LENGTH_OF(shared); i++)
        if (streq(what, shared[i].word)) *ret_purpose = &shared[i].purpose;
    if (!is_machine && (!*ret_purpose || len > 1))
        return why_set(why, ERR_USAGE, "name one of: ca, service-accounts, secrets, machine NAME");
    if (is_machine && (len > 1) == r->is_for_all)
        return why_set(why, ERR_USAGE, "name the machines, or add --all");
    const char *unfit = r->finishes && (is_machine || is_secrets)  ? "--finish"
                        : r->is_plain && !is_secrets               ? "--off"
                        : r->is_for_all && !is_machine             ? "--all"
                        : r->forces && !is_machine && !r->finishes ? "--force"
                                                                   : NULL;
    return unfit ? why_set(why, ERR_USAGE, "%s has no meaning here; see --help", unfit) : ERR_OK;
}

static err_t connect_on_master(rotation_t *r, arena_t *arena, why_t *why) {
    err_t err = admin_vars_complete(arena, &r->ops.vars, why);
    if (err) return err;
    const char *key = arena_printf(arena, "%s/pki/ca.key", r->ops.vars.data);
    if (access(key, R_OK))
        return why_set(why, ERR_PERMISSION,
                       "%s cannot be read; type the command on a master, with sudo", key);
    return admin_connect(&r->ops.vars, 0, &r->client, why);
}

err_t cmd_rotate(int argc, char **argv, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    rotation_t r = {.ops.timeout_s = TIMEOUT_S};
    const char **words = ARENA_ARRAY(&arena, const char *, (size_t)argc);
    const Keys__Purpose *purpose = NULL;
    size_t len;
    err_t err = options_parse(options, argc - 1, argv + 1, &r, words, (size_t)argc, &len, why);
    if (err) return err;
    if (r.ops.help)
        return cmd_help("troupe rotate ca | service-accounts | secrets | machine NAME... [OPTIONS]",
                        "Replaces a key on all machines while the cluster serves. `secrets` also "
                        "turns their encryption on.\nType it on one master. After an interruption, "
                        "type it again.",
                        options);
    err = check_words(&r, words, len, &purpose, why);
    if (!err) err = connect_on_master(&r, &arena, why);
    if (!err) err = rotation_lock_take(&r, why);
    if (!err && !purpose) err = closed_master_register(r.client, &arena, &r.ops.vars, why);
    if (!err)
        err = purpose ? rotation_of_shared_key(&r, *purpose, why)
                      : rotation_of_machines(&r, words + 1, len - 1, why);
    rotation_lock_release(&r);
    client_destroy(&r.client);
    return err;
}
