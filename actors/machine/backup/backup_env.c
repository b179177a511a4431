#include "actors/machine/backup/backup_env.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/str_list.h"
#include "runtime/io/typed_file.h"

enum { VARIABLES_MAX = 1000 };

const char *backup_env_address(arena_t *arena, const char *url) {
    if (has_prefix(url, "local:")) url += strlen("local:");
    size_t len = strlen(url);
    while (len > 1 && url[len - 1] == '/') len--;
    return arena_strndup(arena, url, len);
}

const char *backup_env_hide_password(arena_t *arena, const char *url) {
    const char *user = *url == '/' ? NULL : strstr(url, "://"), *host = strrchr(url, '@');
    const char *colon = user ? strchr(user + 1, ':') : NULL;
    if (!colon || !host || host < colon) return url;
    return arena_printf(arena, "%.*s:…%s", (int)(colon - url), url, host);
}

// ---- reading ------------------------------------------------------------------------------------
// The user would keep another password than the one that is used.
static bool has_shell_syntax(const char *value, bool is_quoted) {
    if (is_quoted && *value == '\'') return false;
    return *(value + is_quoted) == '$' || strstr(value, "$(") || strstr(value, "${") ||
           strchr(value, '`') || (!is_quoted && (strstr(value, " #") || strstr(value, "\t#")));
}

// Returns true if a shell or systemd would read another value. `quote` is 0 without quotes.
static bool is_ambiguous(const char *value, char quote) {
    if (quote == '\'') return strchr(value, quote);
    if (!quote && (strspn(value, " \t") || strpbrk(value, "'\\"))) return true;
    for (const char *at = value; *at; at++) {
        const bool is_escape = *at == '\\' && (!at[1] || strchr("$\\", at[1]));
        if (*at == '"' || is_escape || (*at == '$' && at[1])) return true;
    }
    return false;
}

static void take_variables(arena_t *arena, node_t *variables, backup_env_t *env) {
    const char *location = node_get_str(variables, BACKUP_ENV_LOCATION);
    env->location = is_empty(location) ? NULL : backup_env_address(arena, location);
    env->password = node_get_str(variables, BACKUP_ENV_PASSWORD);
    node_remove(variables, BACKUP_ENV_LOCATION);
    node_remove(variables, BACKUP_ENV_PASSWORD);
    env->variables = ARENA_ARRAY(arena, const char *, node_len(variables) + 1);
    for (const node_t *n = variables->first; n; n = n->next)
        env->variables[env->variables_len++] = arena_printf(arena, "%s=%s", n->key, n->text);
}

err_t backup_env_parse(arena_t *arena, const char *path, const char *text, backup_env_t *ret,
                       why_t *why) {
    node_t *variables = node_new(arena, NODE_MAP);
    char *rest = arena_strdup(arena, text), *line;
    *ret = (backup_env_t){0};
    for (int number = 1; (line = strsep(&rest, "\n")); number++) {
        line += strspn(line, " \t");
        if (!*line || *line == '#') continue;
        if (has_prefix(line, "export ")) line += strlen("export ");
        const char *name = strsep(&line, "=");
        if (!line || !*name || strpbrk(name, " \t"))
            return why_set(why, ERR_INVALID, "%s:%d: want NAME=VALUE", path, number);
        size_t len = strlen(line);
        while (len && strchr(" \t", line[len - 1])) len--;
        size_t quotes = len > 1 && strchr("'\"", *line) && line[len - 1] == *line;
        if (has_shell_syntax(line, quotes))
            return why_set(why, ERR_INVALID,
                           "%s:%d: no shell reads this file. Write the value itself, in single "
                           "quotes and without a comment",
                           path, number);
        const char *value = arena_strndup(arena, line + quotes, len - 2 * quotes);
        node_put(arena, variables, name, node_str(arena, value));
        if (node_len(variables) > VARIABLES_MAX)
            return why_set(why, ERR_INVALID, "%s has more than %d variables", path, VARIABLES_MAX);
        if (streq(name, BACKUP_ENV_PASSWORD) && is_ambiguous(value, quotes ? *line : 0))
            ret->mistake = arena_printf(arena,
                                        "%s:%d: a shell would read another password. Troupe takes "
                                        "each space, quote, \\ and $ as a part of it. Write that "
                                        "same password in one pair of single quotes",
                                        path, number);
    }
    take_variables(arena, variables, ret);
    return ERR_OK;
}

// ---- printing -----------------------------------------------------------------------------------
static err_t add_line(text_t *out, const char *name, const char *value, why_t *why) {
    const char quote = strchr(value, '\'') ? '"' : '\'';
    const text_t typed = typed_text(out->arena, value, strlen(value));
    if (strchr(value, '\n') || !streq(text_str(&typed), value) ||
        (quote == '"' && strpbrk(value, "\"$\\`")))
        return why_set(why, ERR_INVALID,
                       "the value of %s cannot be written in one pair of quotes; choose one "
                       "without line ends, invisible characters and '",
                       name);
    text_addf(out, "%s=%c%s%c\n", name, quote, value, quote);
    return ERR_OK;
}

err_t backup_env_print(arena_t *arena, const backup_env_t *env, const char **ret_text, why_t *why) {
    text_t text = {.arena = arena};
    err_t err = add_line(&text, BACKUP_ENV_LOCATION, env->location, why);
    if (!err) err = add_line(&text, BACKUP_ENV_PASSWORD, env->password, why);
    for (size_t i = 0; !err && i < env->variables_len; i++) {
        char *value = arena_strdup(arena, env->variables[i]);
        const char *name = strsep(&value, "=");
        err = add_line(&text, name, or_empty(value), why);
    }
    *ret_text = text_str(&text);
    return err;
}

// ---- variables ----------------------------------------------------------------------------------
static bool is_variable(const char *line, const char *name) {
    return has_prefix(line, name) && line[strlen(name)] == '=';
}

const char *backup_env_get(const backup_env_t *env, const char *name) {
    for (size_t i = 0; i < env->variables_len; i++)
        if (is_variable(env->variables[i], name)) return env->variables[i] + strlen(name) + 1;
    return NULL;
}

void backup_env_set(arena_t *arena, backup_env_t *env, const char *name, const char *value) {
    const char **all = ARENA_ARRAY(arena, const char *, env->variables_len + 1);
    size_t len = 0;
    for (size_t i = 0; i < env->variables_len; i++)
        if (!is_variable(env->variables[i], name)) all[len++] = env->variables[i];
    all[len++] = arena_printf(arena, "%s=%s", name, value);
    env->variables = all;
    env->variables_len = len;
}

bool backup_env_has_same_secrets(const backup_env_t *a, const backup_env_t *b) {
    for (size_t i = 0; i < a->variables_len; i++)
        if (!str_list_has(b->variables, b->variables_len, a->variables[i])) return false;
    return a->variables_len == b->variables_len &&
           streq(or_empty(a->password), or_empty(b->password));
}
