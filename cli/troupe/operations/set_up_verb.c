#include "cli/troupe/operations/set_up_verb.h"
#include "actors/machine/backup/backup_config.h"
#include "actors/machine/backup/backup_gaps_query.h"
#include "actors/shared/restic/restic_ssh.h"
#include "actors/steps/backup/location_files.h"
#include "actors/steps/backup/policy_sync.h"
#include "actors/steps/backup/set_up_plan.h"
#include "actors/steps/backup/set_up_trial.h"
#include "actors/steps/rotation/shared_value.h"
#include "cli/troupe/cmd.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/format/base64.h"
#include "runtime/format/hex.h"
#include "runtime/io/typed_file.h"
#include <errno.h>
#include <sys/random.h>
#include <unistd.h>

// In the data folder. A trial that fails may have created the repository with this password.
#define NEXT_PASSWORD_FILE "backup-password.next"

enum { INPUT_MAX_BYTES = 128 << 10, PASSWORD_BYTES = 20 };

typedef struct {
    store_ops_t ops;
    const char *from, *ssh_key, *ssh_host_key, *ca_cert;
    option_values_t settings;
    bool sets_up, ends, forces;
} set_up_flags_t;

#define AT(member) offsetof(set_up_flags_t, member)
static const option_t options[] = {
    {"set-up", 0, OPTION_FLAG, AT(sets_up), NULL, NULL},
    {"from", 0, OPTION_STRING, AT(from), "FILE",
     "lines such as RESTIC_PASSWORD=… and AWS_ACCESS_KEY_ID=…; -: standard input"},
    {"ssh-key", 0, OPTION_STRING, AT(ssh_key), "FILE", "SFTP: a private key without a passphrase"},
    {"ssh-host-key", 0, OPTION_STRING, AT(ssh_host_key), "FILE",
     "SFTP: the server's public key, or what ssh-keyscan prints"},
    {"ca-cert", 0, OPTION_STRING, AT(ca_cert), "FILE",
     "HTTPS: the certificate of the server's own CA"},
    {"force", 0, OPTION_FLAG, AT(forces), NULL,
     "go on without masters that are switched off, and nodes that cannot be asked"},
    {"end", 0, OPTION_FLAG, AT(ends), NULL, "end the set-up; the repository keeps its backups"},
    {"yes", 'y', OPTION_FLAG, AT(ops.yes), NULL, "with --end: do not ask"},
    VARS_FOLDER_OPTIONS(set_up_flags_t, ops.vars),
    {"help", 'h', OPTION_FLAG, AT(ops.help), NULL, "this text"},
    {"settings", 0, OPTION_FAMILY, AT(settings), NULL,
     "Settings for the whole cluster; an empty value removes one", .family = set_up_plan_flag_at},
    {NULL},
};

bool set_up_verb_is_typed(int argc, char **argv) {
    for (int i = 1; i < argc && !streq(argv[i], "--"); i++)
        if (streq(argv[i], "--set-up") || has_prefix(argv[i], "--set-up=")) return true;
    return false;
}

// ---- what the user gives ------------------------------------------------------------------------
static err_t read_variables(arena_t *arena, const char *from, backup_env_t *ret, why_t *why) {
    text_t text = {.arena = arena};
    const char *name = streq(from, "-") ? "standard input" : from;
    const err_t err = streq(from, "-") ? fs_read_fd(STDIN_FILENO, name, INPUT_MAX_BYTES, &text, why)
                                       : fs_read(from, INPUT_MAX_BYTES, &text, why);
    if (err) return err;
    text = typed_text(arena, text_str(&text), text.len);
    if (!text.len || strlen(text.at) != text.len)
        return why_set(why, ERR_INVALID, "%s is empty, or is no text", name);
    return backup_env_parse(arena, name, text.at, ret, why);
}

static err_t read_ssh_keys(arena_t *arena, const set_up_flags_t *flags, backup_env_t *env,
                           why_t *why) {
    text_t key = {.arena = arena}, host = {.arena = arena};
    err_t err = flags->ssh_key ? fs_read(flags->ssh_key, INPUT_MAX_BYTES, &key, why) : ERR_OK;
    if (!err && flags->ssh_host_key)
        err = fs_read(flags->ssh_host_key, INPUT_MAX_BYTES, &host, why);
    if (err) return err;
    const char *host_keys = restic_ssh_host_keys(arena, text_str(&host));
    if (flags->ssh_key && !strstr(text_str(&key), "PRIVATE KEY"))
        return why_set(why, ERR_USAGE, "--ssh-key: %s has no private key", flags->ssh_key);
    if (flags->ssh_host_key && !*host_keys)
        return why_set(why, ERR_USAGE, "--ssh-host-key: %s has no public key", flags->ssh_host_key);
    if (key.len) backup_env_set(arena, env, RESTIC_SSH_KEY, base64_encode(arena, key.at, key.len));
    if (*host_keys) backup_env_set(arena, env, RESTIC_SSH_HOST_KEY, host_keys);
    return ERR_OK;
}

// Only this machine has the file, so the set-up gets its content, in place of RESTIC_CACERT.
static err_t read_ca(arena_t *arena, const char *flag, backup_env_t *env, why_t *why) {
    const char *path = flag ? flag : backup_env_get(env, "RESTIC_CACERT");
    text_t text;
    if (is_empty(path)) return ERR_OK;
    const err_t err = typed_file_read(arena, path, &text, why);
    if (err) return err;
    if (!strstr(text_str(&text), "BEGIN CERTIFICATE") || strstr(text.at, "PRIVATE KEY") ||
        text.len > INPUT_MAX_BYTES / 4)
        return why_set(why, ERR_USAGE, "%s must have only the certificate of the server's CA",
                       path);
    backup_env_set(arena, env, RESTIC_CA, base64_encode(arena, text.at, text.len));
    backup_env_set(arena, env, "RESTIC_CACERT", "");
    return ERR_OK;
}

// A set-up whose text is damaged can be replaced.
static err_t read_input(arena_t *arena, const set_up_flags_t *flags, set_up_input_t *in,
                        why_t *why) {
    backup_config_t own;
    err_t err = backup_set_up_read(arena, &flags->ops.vars, &in->present, why);
    if (err && !in->present.was_made) return err;
    err = backup_config_read_own(arena, &flags->ops.vars, &own, why);
    in->own_recipients = own.recipients;
    in->own_retention = backup_config_retention(arena, &own, &backup_options_default);
    if (!err && flags->from) err = read_variables(arena, flags->from, &in->given, why);
    if (!flags->from)
        in->given = set_up_plan_from_environment(arena, (const char *const *)environ,
                                                 or_empty(in->location ? in->location
                                                                       : in->present.env.location));
    if (!err) err = read_ca(arena, flags->ca_cert, &in->given, why);
    return err ? err : read_ssh_keys(arena, flags, &in->given, why);
}

static const char *next_password_file(const shared_value_t *v) {
    return arena_printf(v->arena, "%s/" NEXT_PASSWORD_FILE, v->ops->vars.data);
}

static err_t make_password(const shared_value_t *v, const char **ret_password, why_t *why) {
    const char *path = next_password_file(v);
    text_t text = {.arena = v->arena};
    uint8_t random[PASSWORD_BYTES];
    err_t err = fs_read(path, INPUT_MAX_BYTES, &text, why);
    if (err == ERR_NOT_FOUND || (!err && !text.len)) {
        if (getrandom(random, sizeof random, 0) != sizeof random)
            return why_errno(why, errno, "random numbers");
        hex_add(&text, random, sizeof random, HEX_LOWER);
        err = fs_replace(path, text.at, text.len, 0600, why);
    }
    *ret_password = text_str(&text);
    return err;
}

// ---- the set-up ---------------------------------------------------------------------------------
static err_t try_location(const shared_value_t *v, const set_up_input_t *in, backup_set_up_t *next,
                          why_t *why) {
    const location_t location = location_from_env(v->arena, &v->ops->vars, &next->env);
    const set_up_trial_t trial = {.location = &location,
                                  .client = v->client,
                                  .encrypting = node_get(next->options, "recipients")
                                                    ? v->masters
                                                    : (const char *const[]){NULL},
                                  .forces = v->forces};
    const backup_env_t *present = &in->present.env;
    bool has_backups = false;
    const err_t err = set_up_trial_on_master(&trial, &has_backups, why);
    // `--accept-loss` needs the new credentials first.
    if (err && streq(or_empty(present->location), location.url) &&
        !backup_env_has_same_secrets(present, &next->env) &&
        location_files_are_missing(&location)) {
        if (v->forces) puts("# The repository is missing. Type: sudo troupe backup --accept-loss");
        return v->forces ? ERR_OK
                         : why_set(why, err,
                                   "these credentials do not find the cluster's repository. If it "
                                   "is lost, add --force");
    }
    if (err) return err;
    if (has_backups && streq(or_empty(present->location), location.url) &&
        !streq(present->password, location.password))
        return why_set(why, ERR_CONFLICT,
                       "the passwords of the volumes are derived from the present one. For "
                       "another password, name a new repository");
    next->options = set_up_plan_options(v->arena, in, next, has_backups);
    return set_up_trial_on_nodes(&trial, why);
}

static void print_gaps(const shared_value_t *v) {
    text_t gaps = {.arena = v->arena};
    backup_gaps_query_print(v->arena, &v->ops->vars, &gaps);
    for (const char *line; !is_empty(line = strsep(&gaps.at, "\n"));) printf("# %s\n", line);
}

// Each other line is a comment, so the whole output can be saved as backup.env.
static void print_result(const shared_value_t *v, const set_up_input_t *in,
                         const backup_set_up_t *next, const char *late, const char *env) {
    const char *override = location_find_override(v->arena, &v->ops->vars);
    const char *former = in->present.env.location;
    puts("# The cluster has the backup repository now. Make the first backup: sudo troupe backup");
    print_gaps(v);
    if (has_prefix(next->env.location, "s3:"))
        puts("# If the bucket keeps old versions, let them expire: otherwise no room is ever "
             "freed.");
    if (late) printf("# Not all masters have confirmed that: %s\n", late);
    if (override) printf("# On this master, %s differs. Remove it.\n", override);
    if (former && !streq(former, next->env.location))
        printf("# The backups in %s still need the text of the former set-up.\n",
               backup_env_hide_password(v->arena, former));
    printf("#\n# KEEP THIS TEXT OUTSIDE THE CLUSTER. Without it nothing can be restored. On an "
           "empty machine,\n# save it as /etc/troupe/" BACKUP_ENV_FILE " with the mode 600, and "
           "type:\n#   sudo troupe restore --location %s%s\n%s",
           backup_env_hide_password(v->arena, next->env.location),
           node_get(next->options, "recipients") ? " --identity YOUR-PRIVATE-KEY" : "", env);
}

// Only a flag that is typed for a repository lowers its retention (catalog_retention.h).
static void note_flags(arena_t *arena, const set_up_input_t *in, backup_set_up_t *next) {
    const backup_set_up_t *present = &in->present;
    const bool is_same = streq(or_empty(present->env.location), next->env.location);
    node_t *typed =
        present->typed && is_same ? node_dup(arena, present->typed) : node_new(arena, NODE_MAP);
    const int64_t now_ms = clock_wall_ms();
    next->number = now_ms > present->number ? now_ms : present->number + 1;
    for (size_t i = 0; i < in->flags->len; i++)
        node_put(arena, typed, in->flags->at[i].name,
                 node_str(arena, arena_printf(arena, "%lld", (long long)next->number)));
    next->typed = typed;
}

static err_t set_up(shared_value_t *v, const set_up_flags_t *flags, const char *location,
                    why_t *why) {
    set_up_input_t input = {.location = location, .flags = &flags->settings};
    backup_set_up_t next = {0};
    const char *env, *value, *late;
    err_t err = read_input(v->arena, flags, &input, why);
    if (!err) err = set_up_plan(v->arena, &input, &next, why);
    if (err) return err;
    note_flags(v->arena, &input, &next);
    const bool makes_password = !next.env.password;
    if (makes_password) err = make_password(v, &next.env.password, why);
    if (!err) err = backup_env_print(v->arena, &next.env, &env, why);
    if (!err) err = try_location(v, &input, &next, why);
    if (!err) err = backup_set_up_print(v->arena, &next, &value, why);
    if (err && makes_password && strstr(why->text, "wrong password"))
        return why_set(why, err,
                       "nothing is stored: a backup repository is there already. Give its "
                       "password as " BACKUP_ENV_PASSWORD ", or name a new one");
    if (err) return why_wrap(why, err, "nothing is stored");
    err = shared_value_set(v, BACKUP_SET_UP_VALUE, value, &late, why);
    if (err) return why_wrap(why, err, "type the command again");
    if (makes_password) (void)unlink(next_password_file(v));
    err = policy_sync_store(v->arena, &v->ops->vars, v->client, &next, why);
    print_result(v, &input, &next, late, env);
    if (!err || err == ERR_UNSUPPORTED) return ERR_OK;
    return why_wrap(why, err, "the BackupPolicy is not stored yet; type the command again");
}

static err_t end_set_up(shared_value_t *v, why_t *why) {
    backup_set_up_t present;
    const char *late = NULL;
    err_t err = backup_set_up_read(v->arena, &v->ops->vars, &present, why);
    if (err && !present.was_made) return err;
    if (!err && !present.env.location)
        return why_set(why, ERR_NOT_FOUND, "the cluster has no set-up of backups");
    err = store_confirm(v->ops,
                        "The masters delete the repository's password, and go back to their own "
                        "settings for backups, also for\nencryption. The backups in the repository "
                        "then need the text that the set-up has printed.",
                        why);
    if (!err) err = shared_value_set(v, BACKUP_SET_UP_VALUE, "", &late, why);
    if (!err) err = policy_sync_delete(v->arena, v->client, why);
    if (!err) puts("The set-up has ended.");
    if (late) printf("Not all masters have confirmed that: %s\n", late);
    return err;
}

err_t set_up_verb_run(int argc, char **argv, why_t *why) {
    set_up_flags_t flags = {0};
    const char *location = NULL;
    size_t len;
    err_t err = options_parse(options, argc - 1, argv + 1, &flags, &location, 1, &len, why);
    if (err) return err;
    if (flags.ops.help)
        return cmd_help(
            "troupe backup --set-up [LOCATION] [OPTIONS]",
            "Tries a backup repository from this master and from each node, and gives it to all "
            "masters: "
            "/FOLDER,\ns3:https://HOST/BUCKET or sftp:USER@HOST:/FOLDER. The password and the "
            "credentials come from\n--from, or else from the environment; without a password it "
            "makes one. It prints what to keep\nelsewhere. Type it again to change something, or "
            "to print that text again.",
            options);
    if (flags.ends && (location || flags.from || flags.ssh_key || flags.ssh_host_key ||
                       flags.ca_cert || flags.settings.len))
        return why_set(why, ERR_USAGE, "--end takes no repository, credentials or settings");
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(client_destroy) client_t *client = NULL;
    err = admin_vars_complete(&arena, &flags.ops.vars, why);
    if (!err) err = store_connect(&flags.ops, &client, why); // its errors name the machine to use
    client_destroy(&client);
    if (!err) err = admin_connect(&flags.ops.vars, 0, &client, why);
    shared_value_t value = {
        .arena = &arena, .client = client, .ops = &flags.ops, .forces = flags.forces};
    if (!err) err = shared_value_begin(&value, why);
    if (err) return err;
    return flags.ends ? end_set_up(&value, why) : set_up(&value, &flags, location, why);
}
