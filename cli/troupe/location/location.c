#include "cli/troupe/location/location.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include "runtime/io/typed_file.h"
#include <gnutls/crypto.h>

#define PASSWORD "RESTIC_PASSWORD"

enum { VARIABLES_MAX = 1000 };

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

// A line is NAME=VALUE. The value is taken as it is, but for one pair of quotes.
static err_t read_variables(location_t *l, const char *path, node_t *variables, why_t *why) {
    arena_t *arena = l->arena;
    text_t text;
    err_t err = typed_file_read(arena, path, &text, why);
    char *rest = err ? NULL : text.at, *line;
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
        if (streq(name, PASSWORD) && is_ambiguous(value, quotes ? *line : 0))
            l->mistake = arena_printf(arena,
                                      "%s:%d: a shell would read another password. Troupe takes "
                                      "each space, quote, \\ and $ as a part of it. Write that "
                                      "same password in one pair of single quotes",
                                      path, number);
    }
    return err;
}

// ---- the address --------------------------------------------------------------------------------
// Without a bucket, restic takes "cluster" and "volumes" for the names of two buckets.
static bool has_bucket(const char *address) {
    const char *host = strstr(address, "//");
    const bool has_scheme = host && (host == address || host[-1] == ':');
    const char *path = strchr(has_scheme ? host + strlen("//") : address, '/');
    return path && path[strspn(path, "/")];
}

const char *location_url_mistake(const char *url) {
    static const char *const with_colon[] = {"sftp:", "b2:", "gs:", "azure:", "swift:"};
    if (*url == '/' || has_prefix(url, "local:/") || has_prefix(url, "rest:") ||
        has_prefix(url, "rclone:") || has_prefix(url, "sftp://"))
        return NULL;
    if (has_prefix(url, "s3:"))
        return has_bucket(url + strlen("s3:"))
                   ? NULL
                   : "the address names no bucket; write s3:https://HOST/BUCKET";
    for (size_t i = 0; i < LENGTH_OF(with_colon); i++)
        if (has_prefix(url, with_colon[i]))
            return strchr(url + strlen(with_colon[i]), ':')
                       ? NULL
                       : "the address lacks a colon before its folder, as in sftp:HOST:/FOLDER";
    return "restic knows no such address; write /FOLDER, s3:https://HOST/BUCKET or "
           "sftp:USER@HOST:/FOLDER";
}

err_t location_open(arena_t *arena, const topology_vars_t *vars, const char *url, location_t *ret,
                    why_t *why) {
    const char *path = arena_printf(arena, "%s/" LOCATION_SECRETS_FILE, vars->config);
    if (has_prefix(url, "local:")) url += strlen("local:"); // restic's other name for a folder
    size_t len = strlen(url);
    while (len > 1 && url[len - 1] == '/') len--;
    *ret = (location_t){.arena = arena, .vars = vars, .url = arena_strndup(arena, url, len)};
    const char *host = strrchr(ret->url, '@');
    ret->name = host && *url != '/' ? host + 1 : ret->url;
    if (*url != '/' && !strchr(url, ':'))
        return why_set(
            why, ERR_INVALID,
            "the location \"%s\" is neither a path that begins with / nor one of restic, "
            "such as s3:https://HOST/BUCKET",
            url);
    const char *mistake = location_url_mistake(url);
    if (mistake) ret->mistake = arena_printf(arena, "backupLocation: %s", mistake);
    bool has_file = !fs_is_missing(path);
    node_t *variables = node_new(arena, NODE_MAP);
    err_t err = has_file ? read_variables(ret, path, variables, why) : ERR_OK;
    ret->password = has_file ? node_get_str(variables, PASSWORD) : getenv(PASSWORD);
    node_remove(variables, PASSWORD);
    ret->variables = ARENA_ARRAY(arena, const char *, node_len(variables) + 1);
    for (const node_t *n = variables->first; n; n = n->next)
        ret->variables[ret->variables_len++] = arena_printf(arena, "%s=%s", n->key, n->text);
    if (err || !is_empty(ret->password)) return err;
    return why_set(why, ERR_NOT_FOUND,
                   "the location needs a password: write " PASSWORD "=… into %s", path);
}

err_t location_cluster(const location_t *l, restic_t *ret, why_t *why) {
    *ret =
        (restic_t){.arena = l->arena,
                   .repository = arena_printf(l->arena, "%s/cluster", l->url),
                   .name = "cluster",
                   .password = l->password,
                   .variables = l->variables,
                   .variables_len = l->variables_len,
                   .data_dir = l->vars->run, // its cache is small, and an empty machine stays empty
                   .subject = "the cluster",
                   .mistake = l->mistake};
    if (*l->url != '/') return ERR_OK;
    if (fs_is_missing(l->url))
        return why_set(why, ERR_NOT_FOUND, "the folder %s is missing; mount or make it", l->url);
    if (!l->mistake || !fs_is_missing(ret->repository)) return ERR_OK;
    return why_set(why, ERR_INVALID, "%s", l->mistake);
}

// ---- access for nodes ---------------------------------------------------------------------------
static const char *derive_password(const location_t *l, const char *name) {
    enum { SHA256_BYTES = 32 };
    uint8_t mac[SHA256_BYTES];
    text_t hex = {.arena = l->arena};
    int code = gnutls_hmac_fast(GNUTLS_MAC_SHA256, l->password, strlen(l->password), name,
                                strlen(name), mac);
    for (size_t i = 0; !code && i < sizeof mac; i++) text_addf(&hex, "%02x", mac[i]);
    return text_str(&hex); // restic refuses an empty one
}

err_t location_repository(const location_t *l, const char *name, restic_t *ret, why_t *why) {
    const char *folder = has_prefix(name, "volumes/") ? name + strlen("volumes/") : "";
    const err_t err = location_cluster(l, ret, why);
    if (err || streq(name, ret->name)) return err;
    if (!*folder || strchr(folder, '/'))
        return why_set(why, ERR_USAGE,
                       "\"%s\" is no repository; name cluster, or volumes/NAME with a name from "
                       "`troupectl get pv`",
                       name);
    ret->repository = arena_printf(l->arena, "%s/%s", l->url, name);
    ret->name = name;
    ret->password = derive_password(l, name);
    if (!fs_is_missing(l->vars->data)) ret->data_dir = l->vars->data; // its cache may be large
    return ERR_OK;
}

Steps__Access *location_access(const location_t *l, const Steps__Step *step) {
    Steps__Access *access = msg_new(l->arena, &steps__access__descriptor);
    access->location = l->url;
    access->variables = l->variables;
    access->n_variables = l->variables_len;
    access->passwords = ARENA_ARRAY(l->arena, const char *, step->n_volumes + 1);
    for (size_t i = 0; i < step->n_volumes; i++)
        access->passwords[access->n_passwords++] =
            derive_password(l, arena_printf(l->arena, "volumes/%s", step->volumes[i]->folder));
    return access;
}
