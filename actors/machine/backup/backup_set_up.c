#include "actors/machine/backup/backup_set_up.h"
#include "runtime/crypto/keyring_files.h"

err_t backup_set_up_parse(arena_t *arena, const char *text, backup_set_up_t *ret, why_t *why) {
    node_t *json = NULL;
    backup_env_t env = {0};
    *ret = (backup_set_up_t){.was_made = text != NULL};
    if (is_empty(text)) return ERR_OK;
    if (node_parse_json(arena, text, strlen(text), SIZE_MAX, &json, NULL) ||
        backup_env_parse(arena, "", or_empty(node_get_str(json, "env")), &env, NULL) ||
        !env.location || is_empty(env.password))
        return why_set(why, ERR_CORRUPT,
                       "the cluster's set-up of backups is damaged. Repeat it with the text that "
                       "you have kept: sudo troupe backup --set-up --from FILE");
    ret->env = env;
    ret->options = node_get(json, "options");
    ret->typed = node_get(json, "typed");
    ret->adopted = node_get(json, "adopted");
    ret->number = strtoll(or_empty(node_get_str(json, "number")), NULL, 10);
    return ERR_OK;
}

err_t backup_set_up_print(arena_t *arena, const backup_set_up_t *set_up, const char **ret_text,
                          why_t *why) {
    const char *env;
    const err_t err = backup_env_print(arena, &set_up->env, &env, why);
    if (err) return err;
    node_t *json = node_new(arena, NODE_MAP);
    text_t text = {.arena = arena};
    node_put(arena, json, "number",
             node_str(arena, arena_printf(arena, "%lld", (long long)set_up->number)));
    if (set_up->typed) node_put(arena, json, "typed", node_dup(arena, set_up->typed));
    if (set_up->adopted) node_put(arena, json, "adopted", node_dup(arena, set_up->adopted));
    node_put(arena, json, "env", node_str(arena, env));
    node_put(arena, json, "options", node_dup(arena, set_up->options));
    node_write_json(json, &text);
    *ret_text = text_str(&text);
    return ERR_OK;
}

const char *backup_set_up_file(arena_t *arena, const topology_vars_t *vars) {
    return arena_printf(arena, "%s/pki/" KEYRING_FILE, vars->data);
}

err_t backup_set_up_read(arena_t *arena, const topology_vars_t *vars, backup_set_up_t *ret,
                         why_t *why) {
    const char *text;
    *ret = (backup_set_up_t){0};
    const err_t err = keyring_read_value(arena, arena_printf(arena, "%s/pki", vars->data),
                                         BACKUP_SET_UP_VALUE, &text, why);
    if (err) return why_wrap(why, err, "the cluster's set-up of backups cannot be read");
    return backup_set_up_parse(arena, text, ret, why);
}
