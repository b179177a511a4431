#include "actors/steps/backup/set_up_plan.h"
#include "actors/machine/backup/backup_config.h"
#include "actors/machine/backup/location.h"
#include "actors/machine/settings/value_forms.h"
#include "actors/shared/restic/restic_ssh.h"
#include "runtime/base/str_list.h"

// ---- the secrets --------------------------------------------------------------------------------
// Troupe sets or clears these for each run of restic.
static const char *const unused_variables[] = {"RESTIC_PASSWORD_FILE", "RESTIC_PASSWORD_COMMAND",
                                               "RESTIC_REPOSITORY", "RESTIC_REPOSITORY_FILE"};

// Each node gets the variables, so those for another kind of location stay out.
static bool is_variable_for(const char *location, const char *name) {
    static const struct {
        const char *scheme, *prefix;
    } rows[] = {{"", "RESTIC_"},          {"", SET_UP_NODE_CREDENTIALS}, {"s3:", "AWS_"},
                {"sftp:", "TROUPE_SSH_"}, {"azure:", "AZURE_"},          {"b2:", "B2_"},
                {"gs:", "GOOGLE_"},       {"rclone:", "RCLONE_"},        {"swift:", "OS_"},
                {"swift:", "ST_"}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        if (has_prefix(location, rows[i].scheme) && has_prefix(name, rows[i].prefix)) return true;
    return false;
}

backup_env_t set_up_plan_from_environment(arena_t *arena, const char *const *environment,
                                          const char *location) {
    backup_env_t env = {0};
    for (; *environment; environment++) {
        char *value = arena_strdup(arena, *environment);
        const char *name = strsep(&value, "=");
        if (is_empty(value)) continue;
        if (streq(name, BACKUP_ENV_PASSWORD))
            env.password = value;
        else if (is_variable_for(location, name))
            backup_env_set(arena, &env, name, value);
    }
    return env;
}

static bool has_one_of(arena_t *arena, const backup_env_t *env, const char *names) {
    char *rest = arena_strdup(arena, names);
    for (const char *name; (name = strsep(&rest, " "));)
        if (!is_empty(backup_env_get(env, name))) return true;
    return false;
}

// Without credentials, restic asks the metadata service of a cloud, or uses the files of root.
static err_t check_credentials(arena_t *arena, const backup_env_t *env, why_t *why) {
    static const struct {
        const char *scheme, *one_of, *advice;
    } needs[] = {
        {"s3:", "AWS_ACCESS_KEY_ID", "give AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY"},
        {"s3:", "AWS_SECRET_ACCESS_KEY", "give AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY"},
        {"gs:", "GOOGLE_APPLICATION_CREDENTIALS GOOGLE_ACCESS_TOKEN",
         "give GOOGLE_APPLICATION_CREDENTIALS"},
        {"azure:", "AZURE_ACCOUNT_KEY AZURE_ACCOUNT_SAS", "give AZURE_ACCOUNT_KEY"},
        {"sftp:", RESTIC_SSH_KEY, "add --ssh-key FILE and --ssh-host-key FILE"},
        {"sftp:", RESTIC_SSH_HOST_KEY, "add --ssh-key FILE and --ssh-host-key FILE"},
    };
    for (size_t i = 0; i < LENGTH_OF(unused_variables); i++)
        if (backup_env_get(env, unused_variables[i]))
            return why_set(
                why, ERR_USAGE,
                "%s would have no effect. Remove it; name the repository in the command, "
                "and give the password itself as " BACKUP_ENV_PASSWORD,
                unused_variables[i]);
    if (streq(or_empty(backup_env_get(env, SET_UP_NODE_CREDENTIALS)), "true")) return ERR_OK;
    for (size_t i = 0; i < LENGTH_OF(needs); i++)
        if (has_prefix(env->location, needs[i].scheme) && !has_one_of(arena, env, needs[i].one_of))
            return why_set(
                why, ERR_USAGE,
                "the backup repository needs credentials: %s. Variables come from --from FILE or "
                "the environment, which sudo drops. If each node has its own, "
                "give " SET_UP_NODE_CREDENTIALS "=true",
                needs[i].advice);
    return ERR_OK;
}

static bool has_same_address(const set_up_input_t *in, const char *location) {
    return streq(or_empty(in->present.env.location), location);
}

// A text that names the location has all variables. Other variables are changes.
static backup_env_t next_secrets(arena_t *arena, const set_up_input_t *in, const char *location) {
    backup_env_t env = in->given;
    env.location = location;
    if (is_empty(env.password)) env.password = NULL;
    if (!has_same_address(in, location)) return env;
    if (!env.password) env.password = in->present.env.password;
    for (size_t i = 0; !in->given.location && i < in->present.env.variables_len; i++) {
        char *value = arena_strdup(arena, in->present.env.variables[i]);
        const char *name = strsep(&value, "=");
        if (!backup_env_get(&env, name)) backup_env_set(arena, &env, name, value);
    }
    return env;
}

// ---- the options --------------------------------------------------------------------------------
static bool is_of_set_up(const setting_t *s) {
    return role_or_backup(s->role) == &backup_role && backup_config_is_of_set_up(setting_option(s));
}

bool set_up_plan_flag_at(size_t index, option_t *ret_option) {
    const setting_t *s = setting_table;
    while (s->key && (!is_of_set_up(s) || index--)) s++;
    for (size_t i = 0; s->key && setting_flag_at(i, ret_option); i++) {
        if (!streq(ret_option->name, s->flag)) continue;
        ret_option->help = setting_field(s)->help;
        return true;
    }
    return false;
}

static node_t *first_options(arena_t *arena) {
    static const struct {
        const char *key, *value;
    } rows[] = {{"interval", "24h"},
                {"hour", "3"},
                {"keepDaily", "7"},
                {"keepWeekly", "4"},
                {"keepMonthly", "6"}};
    node_t *options = node_new(arena, NODE_MAP);
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        node_put(arena, options, rows[i].key, node_str(arena, rows[i].value));
    return options;
}

// Returns NULL if the flag is not given. One for a list may be repeated.
static const char *flag_value(arena_t *arena, const option_values_t *flags, const setting_t *s) {
    const char *value = NULL;
    for (size_t i = 0; i < flags->len; i++) {
        const char *next = flags->at[i].value;
        const bool extends = !is_empty(value) && setting_field(s)->type == CONFIG_STRINGS;
        if (streq(flags->at[i].name, s->flag))
            value = extends ? arena_printf(arena, "%s,%s", value, next) : next;
    }
    return value;
}

static node_t *next_options(arena_t *arena, const set_up_input_t *in) {
    node_t *options =
        in->present.options ? node_dup(arena, in->present.options) : first_options(arena);
    for (const node_t *n = in->own_retention ? in->own_retention->first : NULL;
         n && !in->present.options; n = n->next)
        node_put(arena, options, n->key, node_str(arena, n->text));
    node_t *recipients = node_new(arena, NODE_LIST);
    for (size_t i = 0; i < in->own_recipients.len; i++)
        node_add(recipients, node_str(arena, in->own_recipients.at[i]));
    if (recipients->first) node_put(arena, options, "recipients", recipients);
    for (const setting_t *s = setting_table; s->key; s++) {
        const char *value = is_of_set_up(s) ? flag_value(arena, in->flags, s) : NULL;
        if (!value) continue;
        node_t *n = node_str(arena, value);
        if (setting_field(s)->type == CONFIG_STRINGS) value_forms_split(arena, n);
        node_remove(options, setting_option(s));
        if (*value) node_put(arena, options, setting_option(s), n);
    }
    return options;
}

static err_t check_options(arena_t *arena, const node_t *options, why_t *why) {
    backup_config_t config = backup_options_default;
    for (const setting_t *s = setting_table; s->key; s++) {
        const node_t *value = is_of_set_up(s) ? node_get(options, setting_option(s)) : NULL;
        if (!value) continue;
        node_t *map = node_new(arena, NODE_MAP);
        node_put(arena, map, setting_option(s), node_dup(arena, value));
        if (config_read_map(arena, arena_printf(arena, "--%s", s->flag), map,
                            backup_role.config_kind, backup_options, &config, why))
            return ERR_USAGE;
    }
    for (size_t i = 0; i < config.recipients.len; i++) {
        const char *key = config.recipients.at[i];
        if ((!has_prefix(key, "age1") && !has_prefix(key, "ssh-")) ||
            !backup_config_is_whole_key(key))
            return why_set(why, ERR_USAGE,
                           "backupRecipients: number %zu is no whole public key of age or SSH",
                           i + 1);
    }
    return ERR_OK;
}

// Copies that were made under another rule must not expire without a request.
const node_t *set_up_plan_options(arena_t *arena, const set_up_input_t *in,
                                  const backup_set_up_t *next, bool has_backups) {
    node_t *options = node_dup(arena, next->options);
    const bool is_typed = flag_value(arena, in->flags, setting_find("backupKeepDeleted"));
    if (is_typed || has_same_address(in, next->env.location)) return options;
    if (has_backups || !node_get(options, "keepDeleted"))
        node_put(arena, options, "keepDeleted", node_str(arena, has_backups ? "true" : "false"));
    return options;
}

// ---- the whole ----------------------------------------------------------------------------------
err_t set_up_plan(arena_t *arena, const set_up_input_t *in, backup_set_up_t *ret, why_t *why) {
    const char *location = in->location         ? backup_env_address(arena, in->location)
                           : in->given.location ? in->given.location
                                                : in->present.env.location;
    if (is_empty(location))
        return why_set(why, ERR_USAGE,
                       "name the backup repository: /FOLDER, s3:https://HOST/BUCKET or "
                       "sftp:USER@HOST:/FOLDER");
    if (in->location && !streq(backup_env_hide_password(arena, location), location))
        return why_set(why, ERR_USAGE,
                       "other users can read a password in an argument. Write the address "
                       "as " BACKUP_ENV_LOCATION " into the file of --from");
    // For restic, nothing after the colon is the home folder, but "/cluster" would follow it.
    if (in->location && has_prefix(location, "sftp:") && has_suffix(in->location, ":") &&
        !has_same_address(in, location))
        location = arena_printf(arena, "%s.", location);
    const char *mistake = in->given.mistake ? in->given.mistake : location_url_mistake(location);
    if (mistake) return why_set(why, ERR_USAGE, "%s", mistake);
    *ret = (backup_set_up_t){.was_made = true,
                             .env = next_secrets(arena, in, location),
                             .options = next_options(arena, in)};
    const err_t err = check_credentials(arena, &ret->env, why);
    return err ? err : check_options(arena, ret->options, why);
}
