#include "cli/troupe/backup/backup_config.h"
#include "runtime/io/config_tree.h"

enum { INTERVAL_MS = 12 * 3600 * 1000, KEEP = 5, KEEP_MAX = 10000 };

static const backup_config_t defaults = {.interval_ms = INTERVAL_MS, .keep = KEEP};

#define AT(member) offsetof(backup_config_t, member)
static const config_field_t fields[] = {
    {"interval", CONFIG_DURATION_MS, AT(interval_ms), 0, 0,
     "between two backups; 0s: none is made"},
    {"keep", CONFIG_INT, AT(keep), 1, KEEP_MAX, "so many of this master's backups stay in dir"},
    {"dir", CONFIG_STRING, AT(dir), 0, 0, "the folder of backups; default DATA/" BACKUP_FOLDER},
    {"recipients", CONFIG_STRINGS, AT(recipients), 0, 0,
     "public keys of age or SSH; each can decrypt a backup. None: it is not encrypted"},
    {"hook", CONFIG_STRING, AT(hook), 0, 0, "a program that gets the path of each new backup"},
    {NULL},
};

const role_t backup_role = {.role = "backup",
                            .args_size = sizeof defaults,
                            .defaults = &defaults,
                            .config_kind = "Backup",
                            .config = fields};

static const node_t *key_of(arena_t *arena, const char *path, const char *text, const char *key) {
    node_t *root = NULL;
    (void)!config_tree_parse(arena, path, text, strlen(text), &root, NULL);
    return node_get(root, key);
}

static err_t refuse(arena_t *arena, const char *path, const char *text, const char *key,
                    const char *rule, why_t *why) {
    const node_t *at = key_of(arena, path, text, key);
    return config_error(why, ERR_INVALID, path, at ? at->line : 1, "%s: must be %s", key, rule);
}

static err_t read_file(arena_t *arena, const char *path, backup_config_t *c, why_t *why) {
    CLEANUP(free_charp) char *text = NULL;
    size_t len = 0;
    err_t err = config_load_file(path, &text, &len, why);
    if (!err) err = config_read(arena, path, text, len, backup_role.config_kind, fields, c, why);
    if (err) return err;
    c->has_file = len > 0;
    const node_t *recipients = key_of(arena, path, text, "recipients");
    c->is_cut = recipients && recipients->type == NODE_NULL;
    if (!is_empty(c->dir) && *c->dir != '/')
        return refuse(arena, path, text, "dir", "a path that begins with /", why);
    if (!is_empty(c->hook) && *c->hook != '/')
        return refuse(arena, path, text, "hook", "a path that begins with /", why);
    for (size_t i = 0; i < c->recipients.len; i++)
        if (!has_prefix(c->recipients.at[i], "age1") && !has_prefix(c->recipients.at[i], "ssh-"))
            return refuse(arena, path, text, "recipients",
                          "public keys that begin with age1 or ssh-", why);
    return ERR_OK;
}

err_t backup_config_read(arena_t *arena, const topology_vars_t *vars, backup_config_t *ret,
                         why_t *why) {
    const char *path = arena_printf(arena, "%s/backup.yaml", vars->config);
    *ret = defaults;
    err_t err = role_file_is_absent(path) ? ERR_OK : read_file(arena, path, ret, why);
    if (err) *ret = defaults;
    if (is_empty(ret->dir)) ret->dir = arena_printf(arena, "%s/" BACKUP_FOLDER, vars->data);
    return err;
}
