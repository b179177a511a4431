#include "actors/machine/backup/location.h"
#include "actors/machine/backup/backup_config.h"
#include "actors/machine/backup/backup_set_up.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include "runtime/format/hex.h"
#include "runtime/io/typed_file.h"
#include <gnutls/crypto.h>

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

// ---- the secrets --------------------------------------------------------------------------------
location_t location_from_env(arena_t *arena, const topology_vars_t *vars, const backup_env_t *env) {
    const char *url = env->location, *host = strrchr(url, '@');
    const char *mistake = location_url_mistake(url);
    return (location_t){.arena = arena,
                        .vars = vars,
                        .url = url,
                        .name = host && *url != '/' ? host + 1 : url,
                        .password = env->password,
                        .variables = env->variables,
                        .variables_len = env->variables_len,
                        .mistake = env->mistake || !mistake
                                       ? env->mistake
                                       : arena_printf(arena, "backupLocation: %s", mistake)};
}

static const char *own_file(arena_t *arena, const topology_vars_t *vars) {
    return arena_printf(arena, "%s/" BACKUP_ENV_FILE, vars->config);
}

static err_t read_own_file(arena_t *arena, const topology_vars_t *vars, backup_env_t *ret,
                           why_t *why) {
    text_t text;
    const char *path = own_file(arena, vars);
    const err_t err = typed_file_read(arena, path, &text, why);
    return err ? err : backup_env_parse(arena, path, text_str(&text), ret, why);
}

// Returns true if this machine has a backup.env, and gives it this address.
static bool is_own_file_for(arena_t *arena, const topology_vars_t *vars, const char *url) {
    backup_config_t own;
    backup_env_t env;
    if (fs_is_missing(own_file(arena, vars))) return false;
    if (!read_own_file(arena, vars, &env, NULL) && env.location) return streq(env.location, url);
    return !backup_config_read_own(arena, vars, &own, NULL) &&
           streq(backup_env_address(arena, or_empty(own.location)), url);
}

// A restore from the location must also work while the keyring is damaged.
static err_t find_secrets(arena_t *arena, const topology_vars_t *vars, const char *url,
                          backup_env_t *ret, why_t *why) {
    backup_set_up_t set_up;
    why_t unread = {0};
    if (is_own_file_for(arena, vars, url)) return read_own_file(arena, vars, ret, why);
    const err_t err = backup_set_up_read(arena, vars, &set_up, &unread);
    if (!err && streq(or_empty(set_up.env.location), url)) {
        *ret = set_up.env;
        return ERR_OK;
    }
    if (!fs_is_missing(own_file(arena, vars))) return read_own_file(arena, vars, ret, why);
    *ret = (backup_env_t){.password = getenv(BACKUP_ENV_PASSWORD)};
    return err && is_empty(ret->password) ? why_set(why, err, "%s", unread.text) : ERR_OK;
}

err_t location_open(arena_t *arena, const topology_vars_t *vars, const char *url, location_t *ret,
                    why_t *why) {
    backup_env_t env = {0};
    const char *address = backup_env_address(arena, url);
    err_t err =
        *address == '/' || strchr(address, ':')
            ? find_secrets(arena, vars, address, &env, why)
            : why_set(why, ERR_INVALID,
                      "backupLocation \"%s\" is neither a path that begins with / nor one of "
                      "restic, such as s3:https://HOST/BUCKET",
                      url);
    env.location = address;
    *ret = location_from_env(arena, vars, &env);
    if (err || !is_empty(ret->password)) return err;
    return why_set(why, ERR_NOT_FOUND,
                   "the backup repository needs a password: write " BACKUP_ENV_PASSWORD
                   "=… into %s",
                   own_file(arena, vars));
}

err_t location_find(arena_t *arena, const topology_vars_t *vars, const char *typed, location_t *ret,
                    why_t *why) {
    backup_config_t config = {.location = typed};
    backup_env_t kept = {0};
    err_t err = typed ? ERR_OK : backup_config_read(arena, vars, &config, why);
    if (!err && !typed && !config.location_file && !fs_is_missing(own_file(arena, vars)))
        err = read_own_file(arena, vars, &kept, why);
    if (err) return err;
    const char *url = kept.location ? kept.location : config.location;
    if (!is_empty(url)) return location_open(arena, vars, url, ret, why);
    return why_set(why, ERR_USAGE,
                   "this machine has no backupLocation; type it on a master, or add --location");
}

bool location_is_shared(const location_t *l) {
    backup_set_up_t set_up;
    return *l->url != '/' || (!backup_set_up_read(l->arena, l->vars, &set_up, NULL) &&
                              streq(or_empty(set_up.env.location), l->url));
}

// Each master that sends a backup applies its retention to all of them.
static const char *find_own_retention(arena_t *arena, const topology_vars_t *vars,
                                      const backup_set_up_t *set_up) {
    backup_config_t used, shared = backup_options_default;
    if (backup_config_read(arena, vars, &used, NULL) ||
        config_read_map(arena, "", set_up->options, backup_role.config_kind, backup_options,
                        &shared, NULL))
        return NULL;
    const node_t *first = backup_config_retention(arena, &used, &shared)->first;
    return first ? first->key : NULL;
}

const char *location_find_override(arena_t *arena, const topology_vars_t *vars) {
    backup_set_up_t set_up;
    backup_config_t own;
    backup_env_t env;
    if (backup_set_up_read(arena, vars, &set_up, NULL) || !set_up.env.location ||
        backup_config_read_own(arena, vars, &own, NULL))
        return NULL;
    if (own.recipients_file && !own.recipients.len && !own.is_cut &&
        node_get(set_up.options, "recipients"))
        return arena_printf(arena, "the empty backupRecipients in %s", own.recipients_file);
    if (own.recipients.len && !node_get(set_up.options, "recipients"))
        return arena_printf(arena, "backupRecipients in %s", own.recipients_file);
    if (own.location_file && is_empty(own.location))
        return arena_printf(arena, "the empty backupLocation in %s", own.location_file);
    if (own.location_file && !streq(backup_env_address(arena, own.location), set_up.env.location))
        return arena_printf(arena, "backupLocation in %s", own.location_file);
    const char *option = find_own_retention(arena, vars, &set_up);
    if (option) return arena_printf(arena, "backupK%s", option + 1);
    if (!is_own_file_for(arena, vars, set_up.env.location) ||
        (!read_own_file(arena, vars, &env, NULL) && backup_env_has_same_secrets(&env, &set_up.env)))
        return NULL;
    return own_file(arena, vars);
}

// ---- the repositories ---------------------------------------------------------------------------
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
    int code = gnutls_hmac_fast(GNUTLS_MAC_SHA256, l->password, strlen(l->password), name,
                                strlen(name), mac);
    return code ? "" : hex_encode(l->arena, mac, sizeof mac); // restic refuses an empty one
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
