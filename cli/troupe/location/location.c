#include "cli/troupe/location/location.h"
#include "cli/troupe/upgrade/upgrade_call.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/base/fs.h"
#include "runtime/io/typed_file.h"
#include <gnutls/crypto.h>

#define PASSWORD "RESTIC_PASSWORD"

// The user would keep another password than the one that is used.
static bool has_shell_syntax(const char *value, bool is_quoted) {
    if (is_quoted && *value == '\'') return false;
    return *(value + is_quoted) == '$' || strstr(value, "$(") || strstr(value, "${") ||
           strchr(value, '`') || (!is_quoted && (strstr(value, " #") || strstr(value, "\t#")));
}

// A line is NAME=VALUE, as systemd and the shell read it.
static err_t read_variables(arena_t *arena, const char *path, node_t *variables, why_t *why) {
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
        node_put(arena, variables, name,
                 node_str(arena, arena_strndup(arena, line + quotes, len - 2 * quotes)));
    }
    return err;
}

err_t location_open(arena_t *arena, const topology_vars_t *vars, const char *url, location_t *ret,
                    why_t *why) {
    const char *path = arena_printf(arena, "%s/" LOCATION_SECRETS_FILE, vars->config);
    if (has_prefix(url, "local:")) url += strlen("local:"); // restic's other name for a folder
    size_t len = strlen(url);
    while (len > 1 && url[len - 1] == '/') len--;
    *ret = (location_t){.arena = arena,
                        .vars = vars,
                        .url = arena_strndup(arena, url, len),
                        .variables = node_new(arena, NODE_MAP),
                        .shows_progress = true};
    const char *host = strrchr(ret->url, '@');
    ret->name = host && *url != '/' ? host + 1 : ret->url;
    if (*url != '/' && !strchr(url, ':'))
        return why_set(
            why, ERR_INVALID,
            "the location \"%s\" is neither a path that begins with / nor one of restic, "
            "such as s3:https://HOST/BUCKET",
            url);
    bool has_file = !fs_is_missing(path);
    err_t err = has_file ? read_variables(arena, path, ret->variables, why) : ERR_OK;
    ret->password = has_file ? node_get_str(ret->variables, PASSWORD) : getenv(PASSWORD);
    node_remove(ret->variables, PASSWORD);
    if (err || !is_empty(ret->password)) return err;
    return why_set(why, ERR_NOT_FOUND,
                   "the location needs a password: write " PASSWORD "=… into %s", path);
}

err_t location_cluster(const location_t *l, restic_t *ret, why_t *why) {
    *ret =
        (restic_t){.arena = l->arena,
                   .repository = arena_printf(l->arena, "%s/cluster", l->url),
                   .password = l->password,
                   .variables = l->variables,
                   .data_dir = l->vars->run, // its cache is small, and an empty machine stays empty
                   .subject = l->shows_progress ? "the cluster" : NULL};
    if (*l->url != '/' || !fs_is_missing(l->url)) return ERR_OK;
    return why_set(why, ERR_NOT_FOUND, "the folder %s is missing; mount or make it", l->url);
}

// ---- requests to nodes --------------------------------------------------------------------------
static void put_text(const location_t *l, node_t *map, const char *key, const char *text) {
    node_put(l->arena, map, key, node_str(l->arena, text));
}

void location_put_number(const location_t *l, node_t *map, const char *key, int64_t number) {
    put_text(l, map, key, arena_printf(l->arena, "%lld", (long long)number));
}

node_t *location_request(const location_t *l) {
    node_t *request = node_new(l->arena, NODE_MAP);
    node_put(l->arena, request, "variables", node_dup(l->arena, l->variables));
    put_text(l, request, "location", l->url);
    return request;
}

static const char *derive_password(const location_t *l, const char *name) {
    enum { SHA256_BYTES = 32 };
    uint8_t mac[SHA256_BYTES];
    text_t hex = {.arena = l->arena};
    int code = gnutls_hmac_fast(GNUTLS_MAC_SHA256, l->password, strlen(l->password), name,
                                strlen(name), mac);
    for (size_t i = 0; !code && i < sizeof mac; i++) text_addf(&hex, "%02x", mac[i]);
    return text_str(&hex); // restic refuses an empty one
}

node_t *location_volume(const location_t *l, const Core__PersistentVolume *volume,
                        const char *claim) {
    const char *name = arena_printf(l->arena, "volumes/%s", volume_local_folder(volume));
    node_t *map = node_new(l->arena, NODE_MAP);
    put_text(l, map, "name", volume->metadata->name);
    put_text(l, map, "folder", volume_local_folder(volume));
    put_text(l, map, "claim", claim);
    const Core__ObjectReference *owner = volume->spec->claimref;
    if (owner)
        put_text(l, map, "owner",
                 arena_printf(l->arena, "%s/%s", or_empty(owner->namespace_),
                              or_empty(owner->name)));
    put_text(l, map, "repository", arena_printf(l->arena, "%s/%s", l->url, name));
    put_text(l, map, "password", derive_password(l, name));
    if (volume_is_sized(volume))
        location_put_number(l, map, "bytes", quantity_value(volume_size(volume)));
    return map;
}

err_t location_call(const location_t *l, const char *node, const char *step, const node_t *request,
                    const char **ret_answer, why_t *why) {
    text_t json = {.arena = l->arena};
    node_write_json(request, &json);
    err_t err = upgrade_call_long(l->vars, l->arena, node, step, bytes_of_str(json.at),
                                  l->shows_progress, ret_answer, why);
    return err ? why_wrap(why, err, "node %s", node) : ERR_OK;
}

// A node can give itself the host name of another one, but not its name.
const Core__Node *location_node_of(const Core__PersistentVolume *volume,
                                   const admin_list_t *nodes) {
    const Core__Node *found = NULL;
    size_t selected = 0;
    for (size_t i = 0; volume_nodes(volume) && i < nodes->len; i++) {
        const Core__Node *node = (const Core__Node *)nodes->at[i];
        if (!node_is_selected(volume_nodes(volume), node)) continue;
        if (streq(or_empty(object_label(&node->base, LABEL_HOSTNAME)), node->metadata->name))
            return node;
        found = node;
        selected++;
    }
    return selected == 1 ? found : NULL;
}
