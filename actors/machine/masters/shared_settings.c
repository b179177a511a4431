#include "actors/machine/masters/shared_settings.h"
#include "actors/machine/settings/value_forms.h"
#include "actors/machine/topology/role.h"
#include "actors/machine/topology/vars.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/crypto/keyring_files.h"
#include "runtime/crypto/keyring_values.h"
#include "runtime/io/typed_file.h"
#include <fcntl.h>
#include <sys/file.h>

static const char *folder_of(arena_t *arena, const topology_vars_t *vars) {
    return settings_shared_folder(arena, vars_settings(vars));
}

static const char *path_of(arena_t *arena, const topology_vars_t *vars, const char *name) {
    return arena_printf(arena, "%s/%s", folder_of(arena, vars), name);
}

// Returns "" if the file cannot be read.
static const char *read_text(arena_t *arena, const char *path) {
    text_t text = {.arena = arena};
    return fs_read(path, KEYRING_FILE_MAX_BYTES, &text, NULL) ? "" : text_str(&text);
}

static err_t write_text(arena_t *arena, const topology_vars_t *vars, const char *name,
                        const char *text, why_t *why) {
    const char *path = path_of(arena, vars, name);
    if (!fs_is_missing(path) && streq(read_text(arena, path), text)) return ERR_OK;
    const err_t err = fs_make_dirs(folder_of(arena, vars), 0700, why);
    return err ? err : fs_replace(path, text, strlen(text), 0600, why);
}

// ---- the cluster's values -----------------------------------------------------------------------
#define LOST_KEY "lost"

// Returns what follows that name in these lines, or NULL. A key wins over the word LOST_KEY.
static const char *key_named(arena_t *arena, const char *keys, const char *name, size_t len) {
    typed_lines_t lines = {.rest = arena_strdup(arena, keys)};
    const char *key = NULL;
    for (const char *line; (!key || streq(key, LOST_KEY)) && (line = typed_lines_next(&lines));)
        if (strcspn(line, " \t") == len && !strncmp(line, name, len))
            key = line + len + strspn(line + len, " \t");
    return key;
}

// Stored Secrets and backups may need a key that the new text lacks. Only the first line encrypts.
static const char *with_keys_of(arena_t *arena, const char *text, const char *old) {
    typed_lines_t lines = {.rest = arena_strdup(arena, old)};
    text_t all = {.arena = arena};
    text_addf(&all, "%s%s", text, has_suffix(text, "\n") ? "" : "\n");
    for (const char *line; (line = typed_lines_next(&lines));) {
        const char *key = key_named(arena, text, line, strcspn(line, " \t"));
        if (strpbrk(line, " \t") && (!key || (streq(key, LOST_KEY) && !has_suffix(line, LOST_KEY))))
            text_addf(&all, "%s\n", line);
    }
    return text_str(&all);
}

static err_t write_secret_keys(arena_t *arena, const topology_vars_t *vars, const char *text,
                               why_t *why) {
    const char *old = read_text(arena, path_of(arena, vars, SHARED_SETTINGS_KEYS));
    const char *all = with_keys_of(arena, text, old);
    typed_lines_t lines = {.rest = arena_strdup(arena, old)};
    bool drops_key = false;
    for (const char *line; (line = typed_lines_next(&lines));)
        drops_key |= strpbrk(line, " \t") && !strstr(all, line);
    const err_t err =
        drops_key ? keyring_keep_file(folder_of(arena, vars), SHARED_SETTINGS_KEYS, why) : ERR_OK;
    return err ? err : write_text(arena, vars, SHARED_SETTINGS_KEYS, all, why);
}

// The files come first, so that cluster.json never names one that is missing.
err_t shared_settings_store(const topology_vars_t *vars, const char *json, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    node_t *values;
    err_t err = node_parse_json(&arena, json, strlen(json), SIZE_MAX, &values, why);
    if (err) return settings_refuse_shared(path_of(&arena, vars, SETTINGS_SHARED_FILE), err, why);
    for (const setting_t *s = setting_table; !err && s->key; s++) {
        const char *text = node_get_str(values, s->key);
        if (!text || !(s->traits & SETTING_SHARED) || !(s->traits & SETTING_PATH)) continue;
        err = streq(s->key, SHARED_SETTINGS_KEYS) ? write_secret_keys(&arena, vars, text, why)
                                                  : write_text(&arena, vars, s->key, text, why);
    }
    return err ? err : write_text(&arena, vars, SETTINGS_SHARED_FILE, json, why);
}

// Returns what cluster.json should have, or "" if the keyring has no value. A keyring that cannot
// be read has none: the start mends that, and a sync follows.
static const char *merge_value(arena_t *arena, const topology_vars_t *vars, const char *stored) {
    const char *json = NULL;
    node_t *decided, *given, *merged = node_new(arena, NODE_MAP);
    text_t out = {.arena = arena};
    (void)!keyring_read_value(arena, arena_printf(arena, "%s/pki", vars->data),
                              SHARED_SETTINGS_VALUE, &json, NULL);
    if (is_empty(json) || node_parse_json(arena, json, strlen(json), SIZE_MAX, &decided, NULL))
        return or_empty(json);
    if (node_parse_json(arena, stored, strlen(stored), SIZE_MAX, &given, NULL)) given = NULL;
    for (const setting_t *s = setting_table; s->key; s++) {
        const node_t *value = node_get(node_get(decided, s->key) ? decided : given, s->key);
        if (value && value->type != NODE_NULL)
            node_put(arena, merged, s->key, node_dup(arena, value));
    }
    node_write_json(merged, &out);
    return text_str(&out);
}

err_t shared_settings_sync(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *stored = read_text(&arena, path_of(&arena, vars, SETTINGS_SHARED_FILE));
    const char *json = merge_value(&arena, vars, stored);
    if (!*json) json = stored;
    return *json ? shared_settings_store(vars, json, why) : ERR_OK;
}

err_t shared_settings_restore(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *path = path_of(&arena, vars, SETTINGS_SHARED_FILE);
    return fs_is_missing(path) ? shared_settings_sync(vars, why)
                               : shared_settings_store(vars, read_text(&arena, path), why);
}

bool shared_settings_are_new(const topology_vars_t *vars) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *stored = read_text(&arena, path_of(&arena, vars, SETTINGS_SHARED_FILE));
    const char *json = merge_value(&arena, vars, stored);
    return *json && !streq(json, stored);
}

bool shared_settings_read_change(arena_t *arena, const topology_vars_t *vars, node_t **ret_former,
                                 node_t **ret_wanted) {
    const char *path = path_of(arena, vars, SETTINGS_SHARED_FILE);
    const char *stored = fs_is_missing(path) ? "{}" : read_text(arena, path);
    const char *json = merge_value(arena, vars, stored);
    return *json && !streq(json, stored) &&
           !node_parse_json(arena, stored, strlen(stored), SIZE_MAX, ret_former, NULL) &&
           !node_parse_json(arena, json, strlen(json), SIZE_MAX, ret_wanted, NULL);
}

const char *shared_settings_port(const node_t *values) {
    const char *port = node_get_str(values, SHARED_SETTINGS_PORT);
    return is_empty(port) ? "6443" : port;
}

err_t shared_settings_keep_keys(arena_t *arena, const node_t *former, node_t *next, bool is_serving,
                                why_t *why) {
    const char *text = node_get_str(next, SHARED_SETTINGS_KEYS);
    const char *old = or_empty(node_get_str(former, SHARED_SETTINGS_KEYS));
    typed_lines_t lines = {.rest = arena_strdup(arena, old)};
    if (!text) return ERR_OK;
    for (const char *line; (line = typed_lines_next(&lines));) {
        const size_t name_len = strcspn(line, " \t");
        const char *key = key_named(arena, old, line, name_len);
        const char *new_key = key_named(arena, text, line, name_len);
        const bool is_lost = new_key && streq(key, LOST_KEY);
        if (!new_key || streq(new_key, key) || streq(new_key, LOST_KEY) || (is_lost && is_serving))
            continue;
        return why_set(why, ERR_CONFLICT,
                       "nothing was changed: stored Secrets need the key \"%.*s\". Give the new "
                       "one another name%s",
                       (int)name_len, line,
                       is_lost ? ". If you have found the lost one, name its file in config.yaml, "
                                 "restart, and type `sudo troupe config share`"
                               : "");
    }
    node_put(arena, next, SHARED_SETTINGS_KEYS, node_str(arena, with_keys_of(arena, text, old)));
    return ERR_OK;
}

// ---- this master's values -----------------------------------------------------------------------
static err_t add_value(arena_t *arena, const setting_t *s, const node_t *given, node_t *values,
                       why_t *why) {
    text_t text;
    if (!given || (is_empty(given->text) && !given->first)) return ERR_OK;
    node_t *value = node_dup(arena, given);
    if (value->type == NODE_STRING && setting_field(s)->type == CONFIG_STRINGS)
        value_forms_split(arena, value);
    if (s->traits & SETTING_PATH) {
        const err_t err = typed_file_read(arena, or_empty(given->text), &text, why);
        if (err) return why_wrap(why, err, "%s", s->key);
        value = node_str(arena, text_str(&text));
    } else if (value->type != NODE_LIST) {
        value = node_str(arena, or_empty(value->text));
    }
    node_put(arena, values, s->key, value);
    return ERR_OK;
}

static err_t add_setting(arena_t *arena, const topology_t *t, const setting_t *s, node_t *values,
                         why_t *why) {
    const topology_actor_t *actor = role_first_actor(t, s->role);
    role_sources_t sources;
    if (!actor) return ERR_OK;
    const err_t err = role_sources(role_find(s->role), t, actor, arena, &sources, why);
    return err ? err
               : add_value(arena, s, role_place(&sources, setting_option(s)).node, values, why);
}

err_t shared_settings_in_use(arena_t *arena, const topology_t *t, node_t **ret, why_t *why) {
    err_t err = ERR_OK;
    *ret = node_new(arena, NODE_MAP);
    for (const setting_t *s = setting_table; !err && s->key; s++)
        if (s->traits & SETTING_SHARED) err = add_setting(arena, t, s, *ret, why);
    return err;
}

static bool has_role(const topology_process_t *process, const char *role) {
    for (size_t i = 0; i < process->dispatchers_len; i++)
        for (size_t k = 0; k < process->dispatchers[i].actors_len; k++)
            if (streq(process->dispatchers[i].actors[k].role, role)) return true;
    return false;
}

node_t *shared_settings_published(arena_t *arena, const topology_vars_t *vars) {
    const char *json = read_text(arena, path_of(arena, vars, SETTINGS_IN_USE_FILE));
    node_t *values;
    return node_parse_json(arena, json, strlen(json), SIZE_MAX, &values, NULL) ? NULL : values;
}

// Returns what is in use once `process` has started; with NULL, once all have.
static node_t *next_in_use(arena_t *arena, const topology_t *t, const topology_process_t *process) {
    const node_t *former = shared_settings_published(arena, &t->vars);
    node_t *values = node_new(arena, NODE_MAP);
    why_t why;
    for (const setting_t *s = setting_table; s->key; s++) {
        if (!(s->traits & SETTING_SHARED)) continue;
        if (process && !has_role(process, s->role)) {
            const node_t *value = node_get(former, s->key);
            if (value) node_put(arena, values, s->key, node_dup(arena, value));
        } else if (add_setting(arena, t, s, values, &why)) {
            node_put(arena, values, s->key, node_new(arena, NODE_NULL));
        }
    }
    return values;
}

static const char *print_values(arena_t *arena, const node_t *values) {
    text_t json = {.arena = arena};
    node_write_json(values, &json);
    return text_str(&json);
}

bool shared_settings_are_outdated(const topology_t *t) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *published = read_text(&arena, path_of(&arena, &t->vars, SETTINGS_IN_USE_FILE));
    return !streq(print_values(&arena, next_in_use(&arena, t, NULL)),
                  *published ? published : "{}");
}

// Masters may have kept different former keys of Secrets.
static const char *hash_of(arena_t *arena, const node_t *value) {
    text_t json = {.arena = arena};
    typed_lines_t lines = {.rest = arena_strdup(arena, or_empty(value->text))};
    if (streq(value->key, SHARED_SETTINGS_KEYS))
        return csi_hash(arena, or_empty(typed_lines_next(&lines)));
    node_write_json(value, &json);
    return csi_hash(arena, text_str(&json));
}

int shared_settings_lock(const topology_vars_t *vars) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *folder = folder_of(&arena, vars);
    (void)!fs_make_dirs(folder, 0700, NULL);
    const int fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd >= 0) (void)flock(fd, LOCK_EX);
    return fd;
}

void shared_settings_publish(const topology_t *t, const topology_process_t *process) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *folder = folder_of(&arena, &t->vars);
    text_t hashes = {.arena = &arena};
    why_t why;
    if (!has_role(process, "apiserver") && !has_role(process, "gateway")) return;
    if (fs_is_missing(folder) && !next_in_use(&arena, t, process)->first) return;
    CLEANUP(close_fdp) int lock = shared_settings_lock(&t->vars);
    (void)lock;
    const node_t *values = next_in_use(&arena, t, process);
    for (const node_t *n = values->first; n; n = n->next)
        text_addf(&hashes, " %s=%.16s", n->key, hash_of(&arena, n));
    if (write_text(&arena, &t->vars, SETTINGS_HASHES_FILE, text_str(&hashes), &why) ||
        write_text(&arena, &t->vars, SETTINGS_IN_USE_FILE, print_values(&arena, values), &why))
        log_warn("troupe", "a master that joins may get other settings than this one has: %s",
                 why.text);
}
