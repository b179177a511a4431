#include "cli/troupe/config/shared_change.h"
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/check/config_check.h"
#include "actors/machine/check/settings_trial.h"
#include "actors/machine/masters/shared_settings.h"
#include "actors/machine/topology/role.h"
#include "actors/steps/rotation/shared_value.h"
#include "runtime/base/str_list.h"
#include "runtime/crypto/keyring_files.h"
#include <sys/stat.h>

static const setting_t *setting_of(arena_t *arena, const char *assignment) {
    const setting_t *s = setting_find(arena_strndup(arena, assignment, strcspn(assignment, "=")));
    return s && s->traits & SETTING_SHARED ? s : NULL;
}

bool shared_change_has_key(arena_t *arena, const char *assignment) {
    return setting_of(arena, assignment);
}

// As flags, the typed values win over all others. So the usual checks of a start read them.
static err_t add_as_flags(arena_t *arena, const char *const *words, size_t len, topology_t *t,
                          why_t *why) {
    option_values_t *flags = &t->vars.flags;
    for (size_t i = 0; i < len; i++) {
        const setting_t *s = setting_of(arena, words[i]);
        const char *value = strchr(words[i], '=');
        if (!s || !value || flags->len == OPTION_VALUES_MAX)
            return why_set(why, ERR_USAGE,
                           "\"%.80s\": want KEY=VALUE, and the settings of masters in a command of "
                           "their own",
                           words[i]);
        if (!value[1] && streq(s->key, SHARED_SETTINGS_KEYS))
            return why_set(
                why, ERR_USAGE,
                "stored Secrets need these keys. To end the encryption, give a file whose "
                "first line is `identity`");
        struct stat st; // the checks read it several times
        if (s->traits & SETTING_PATH && !stat(value + 1, &st) && !S_ISREG(st.st_mode))
            return why_set(why, ERR_USAGE, "%s: %.200s is no regular file", s->key, value + 1);
        flags->at[flags->len].name = s->flag;
        flags->at[flags->len++].value = value + 1;
    }
    if (flags->len == OPTION_VALUES_MAX) return ERR_OK;
    flags->at[flags->len].name = "audit-log"; // as it comes with the cluster's policy
    flags->at[flags->len++].value = arena_printf(arena, "%s/" SETTINGS_AUDIT_LOG, t->vars.data);
    return ERR_OK;
}

static err_t check_values(arena_t *arena, const topology_t *t, const topology_t *before,
                          why_t *why) {
    config_findings_t found = config_check(arena, t);
    const config_findings_t known = config_check(arena, before);
    const bool has_warning = !streq(text_str(&found.warnings), text_str(&known.warnings)) &&
                             found.warnings.len >= known.warnings.len;
    if (!found.errors.len && !has_warning) return ERR_OK;
    return why_set(why, ERR_INVALID, "nothing was changed: %s",
                   text_str(found.errors.len ? &found.errors : &found.warnings));
}

static err_t read_decided(arena_t *arena, const topology_t *t, node_t **ret, why_t *why) {
    const char *json;
    const err_t err = keyring_read_value(arena, arena_printf(arena, "%s/pki", t->vars.data),
                                         SHARED_SETTINGS_VALUE, &json, why);
    if (err) return err;
    if (is_empty(json)) json = "{}";
    return node_parse_json(arena, json, strlen(json), SIZE_MAX, ret, why);
}

// `value` NULL ends the key.
static void decide(arena_t *arena, node_t *decided, const char *key, const node_t *value) {
    if (value || !streq(key, SHARED_SETTINGS_KEYS))
        node_put(arena, decided, key, value ? node_dup(arena, value) : node_new(arena, NODE_NULL));
}

static void print_own_values(arena_t *arena, const topology_t *t, const char *const *words,
                             size_t len) {
    for (size_t i = 0; i < len; i++) {
        const setting_t *s = setting_of(arena, words[i]);
        const topology_actor_t *actor = role_first_actor(t, s->role);
        role_sources_t sources;
        if (!actor || role_sources(role_find(s->role), t, actor, arena, &sources, NULL)) continue;
        const config_place_t at = role_place(&sources, setting_option(s));
        if (at.node && at.file != sources.settings.shared_file)
            printf("On this master, %s in %s wins. Remove it, and restart Troupe. A file without "
                   "keys needs the line {}.\n",
                   s->key, settings_place_text(arena, at));
    }
}

static err_t check_port(arena_t *arena, const topology_t *t, const node_t *values, why_t *why) {
    const char *obstacle =
        settings_trial_check_port(arena, t, strtoll(shared_settings_port(values), NULL, 10));
    return obstacle ? why_set(why, ERR_CONFLICT, "nothing was changed: %s", obstacle) : ERR_OK;
}

// Thousands of names in a certificate would take minutes at each start.
static err_t check_lists(const node_t *values, why_t *why) {
    enum { ITEMS_MAX = 200 };
    for (const node_t *value = values->first; value; value = value->next)
        if (value->type == NODE_LIST && node_len(value) > ITEMS_MAX)
            return why_set(why, ERR_INVALID, "nothing was changed: %s may have at most %d items",
                           value->key, ITEMS_MAX);
    return ERR_OK;
}

static err_t next_values(const shared_value_t *v, const topology_t *t, const char *const *words,
                         size_t len, node_t **ret, why_t *why) {
    topology_t typed = *t;
    node_t *given = NULL, *in_use = NULL;
    err_t err = add_as_flags(v->arena, words, len, &typed, why);
    if (!err) err = check_values(v->arena, &typed, t, why);
    if (!err)
        err = len ? shared_settings_in_use(v->arena, &typed, &given, why)
                  : settings_trial_preview(v->arena, t, &given, why);
    if (!err) err = check_lists(given, why);
    // Its own files may be the reason for the command.
    if (!err && !shared_settings_in_use(v->arena, t, &in_use, NULL))
        err = shared_settings_keep_keys(v->arena, in_use, given, false, why);
    const bool ends_port = str_list_has(words, len, SHARED_SETTINGS_PORT "=");
    if (!err) err = check_port(v->arena, t, ends_port ? NULL : given, why);
    if (!err) err = read_decided(v->arena, t, ret, why);
    const bool is_serving = !len && !shared_settings_are_outdated(t);
    if (!err) err = shared_settings_keep_keys(v->arena, *ret, given, is_serving, why);
    for (const setting_t *s = setting_table; !err && !len && s->key; s++)
        if (s->traits & SETTING_SHARED) decide(v->arena, *ret, s->key, node_get(given, s->key));
    for (size_t i = 0; !err && i < len; i++) {
        const char *key = setting_of(v->arena, words[i])->key;
        decide(v->arena, *ret, key, strchr(words[i], '=')[1] ? node_get(given, key) : NULL);
    }
    return err;
}

err_t shared_change(arena_t *arena, const topology_t *t, const char *const *words, size_t len,
                    bool forces, why_t *why) {
    CLEANUP(client_destroy) client_t *client = NULL;
    const store_ops_t ops = {.vars = t->vars};
    text_t json = {.arena = arena}, keys = {.arena = arena};
    node_t *values = NULL;
    const char *late = NULL;
    err_t err = admin_connect(&t->vars, 0, &client, why);
    shared_value_t v = {.arena = arena, .client = client, .ops = &ops, .forces = forces};
    if (!err) err = shared_value_begin(&v, why);
    if (!err) err = next_values(&v, t, words, len, &values, why);
    if (err) return err;
    node_write_json(values, &json);
    err = shared_value_set(&v, SHARED_SETTINGS_VALUE, text_str(&json), &late, why);
    if (err) return err;
    for (const node_t *n = values->first; n; n = n->next)
        if (n->type != NODE_NULL) text_addf(&keys, " %s", n->key);
    printf("The masters share:%s\nThose that need it restart their processes, one after the other. "
           "Containers keep running.\n",
           keys.len ? keys.at : " nothing");
    if (!len && keys.len)
        puts("They stay when you remove them from config.yaml. To end one: sudo troupe config set "
             "KEY=");
    if (late) printf("Not all masters have confirmed that: %s\n", late);
    print_own_values(arena, t, words, len);
    return ERR_OK;
}
