#include "actors/machine/backup/backup_files.h"
#include "actors/apiserver/apiserver_actor.h"
#include "actors/apiserver/http/gateway_actor.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/topology/role.h"
#include "actors/machine/topology/topology_machines.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/base/vec.h"
#include "runtime/crypto/keyring_files.h"
#include "runtime/io/path_probe.h"
#include "runtime/io/typed_file.h"
#include <errno.h>
#include <fts.h>
#include <sys/stat.h>
#include <unistd.h>

enum { HANG_MS = 15 * 1000 }; // a disk that was idle may need some seconds

// ---- collecting ---------------------------------------------------------------------------------
typedef struct {
    arena_t *arena;
    const topology_vars_t *vars;
    const char *backups;
    VEC(Store__SnapshotFile *) files;
    size_t bytes;
} backup_collector_t;

static err_t add_file(backup_collector_t *c, const char *name, const char *path, why_t *why) {
    struct stat st;
    text_t data = {.arena = c->arena};
    if (stat(path, &st)) return why_errno(why, errno, "%s", path);
    if (st.st_size > BACKUP_FILE_MAX_BYTES) {
        fprintf(stderr, "%s is not in the backup: it has more than 8 MiB\n", path);
        return ERR_OK;
    }
    err_t err = fs_read(path, BACKUP_FILE_MAX_BYTES, &data, why);
    if (err) return err;
    c->bytes += data.len;
    if (c->bytes > BACKUP_FILES_MAX_BYTES)
        return why_set(why, ERR_TOO_LARGE, "%s has more than 64 MiB; move other files out of it",
                       c->vars->config);
    Store__SnapshotFile *file =
        MSG_NEW(c->arena, Store__SnapshotFile, store__snapshot_file__descriptor);
    file->name = name;
    file->mode = st.st_mode & ACCESSPERMS;
    file->data = (ProtobufCBinaryData){data.len, (uint8_t *)data.at};
    vec_push(&c->files, file);
    return ERR_OK;
}

static bool is_at(const FTSENT *folder, const char *path) {
    struct stat st;
    return !stat(path, &st) && st.st_dev == folder->fts_statp->st_dev &&
           st.st_ino == folder->fts_statp->st_ino;
}

// The data folder may lie in the configuration folder, or be the same.
static bool is_left_out(const backup_collector_t *c, const FTSENT *folder) {
    if (!folder->fts_level) return false;
    if (folder->fts_level == 1 && streq(folder->fts_name, DATA_RECORD_FOLDER)) return true;
    if (folder->fts_level == 1 && has_prefix(folder->fts_path, c->vars->data) &&
        streq(c->vars->config, c->vars->data))
        return !streq(folder->fts_name, "keys") && !streq(folder->fts_name, "machines") &&
               !streq(folder->fts_name, "front-proxy");
    return is_at(folder, c->vars->data) || is_at(folder, c->vars->run) ||
           is_at(folder, c->backups) || streq(folder->fts_name, ".git");
}

static err_t add_folder(backup_collector_t *c, const char *prefix, const char *dir, why_t *why) {
    if (access(dir, F_OK) && errno == ENOENT) return ERR_OK;
    char *const roots[] = {arena_strdup(c->arena, dir), NULL};
    FTS *walk = fts_open(roots, FTS_LOGICAL | FTS_NOCHDIR, NULL);
    if (!walk) return why_errno(why, errno, "%s", dir);
    err_t err = ERR_OK;
    for (FTSENT *e; !err && (e = fts_read(walk));) {
        const char *below = e->fts_path + strlen(dir);
        if (e->fts_info == FTS_D && is_left_out(c, e))
            fts_set(walk, e, FTS_SKIP);
        else if (e->fts_info == FTS_D) // the walk would wait for ever at a mount that hangs
            err = path_probe_folder(e->fts_path, HANG_MS, why);
        if (e->fts_info == FTS_DNR) err = why_errno(why, e->fts_errno, "%s", e->fts_path);
        if (e->fts_info == FTS_SLNONE)
            log_warn("backup", "%s is a link to nothing, so the backup lacks it", e->fts_path);
        if (e->fts_info != FTS_F) continue;
        err = add_file(c, arena_printf(c->arena, "%s/%s", prefix, below + (*below == '/')),
                       e->fts_path, why);
        if (err == ERR_NOT_FOUND) err = ERR_OK; // a temporary file
    }
    fts_close(walk);
    return err;
}

// Returns the name under which a file of `add_folder` or `add_file` is stored.
static const char *name_of(const backup_collector_t *c, const char *path) {
    const char *folder = arena_printf(c->arena, "%s/", c->vars->config);
    return has_prefix(path, folder) ? arena_printf(c->arena, "config/%s", path + strlen(folder))
                                    : path;
}

// An option names its file by the whole path, which must also exist on the new machine.
static err_t add_named(backup_collector_t *c, const topology_t *t, Store__SnapshotOrigin *origin,
                       why_t *why) {
    const apiserver_args_t *api = role_first_args("apiserver", t, c->arena);
    const gateway_args_t *gateway = role_first_args("gateway", t, c->arena);
    if (!api) return why_set(why, ERR_INVALID, "the settings cannot be read; see `troupe check`");
    if (!gateway) gateway = &gateway_args_default;
    const char *const named[] = {
        api->encryption_keys,    gateway->token_file,
        gateway->audit_policy,   gateway->authentication_config,
        gateway->client_ca_file, gateway->cert_file,
        gateway->key_file,       *origin->topology == '/' ? origin->topology : NULL};
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < LENGTH_OF(named); i++)
        if (named[i] && *named[i] == '/') err = add_file(c, named[i], named[i], why);
    origin->encryption_keys = or_empty(api->encryption_keys);
    if (!err && *origin->encryption_keys && *origin->encryption_keys != '/')
        return why_set(why, ERR_INVALID,
                       "encryptionKeys: a backup needs a path that begins with /");
    return err || is_empty(api->pki_dir) ? err : add_folder(c, "pki", api->pki_dir, why);
}

// Backups without the keys or the protecting options would replace the good ones, one by one.
static err_t check_keys(arena_t *arena, const topology_t *t, why_t *why) {
    key_folder_t keys;
    err_t err = topology_check_own_key(t, why);
    if (!err) err = data_record_check_settings(t, why);
    if (!err) err = data_record_read_keys(arena, &t->vars, &keys, why);
    return err ? err : key_folder_check_running(&keys, why);
}

err_t backup_files_collect(arena_t *arena, const last_start_t *last, const char *backups,
                           Store__SnapshotChunk *ret, why_t *why) {
    backup_collector_t c = {arena, &last->vars, backups};
    Store__SnapshotOrigin *origin =
        MSG_NEW(arena, Store__SnapshotOrigin, store__snapshot_origin__descriptor);
    origin->node = last->vars.node;
    origin->node_ip = last->vars.node_ip;
    origin->topology = name_of(&c, last->topology);
    topology_t topology;
    err_t err = topology_load(arena, last->topology, &last->vars, &topology, why);
    if (!err) err = check_keys(arena, &topology, why);
    if (!err) err = add_named(&c, &topology, origin, why);
    if (!err) err = add_folder(&c, "config", last->vars.config, why);
    const char *flags = settings_flags_file(arena, vars_settings(&last->vars));
    if (!err && !config_file_is_absent(flags)) err = add_file(&c, BACKUP_FLAGS_FILE, flags, why);
    const char *shared = backup_file_path(arena, &last->vars, BACKUP_SHARED_FILE);
    if (!err && !fs_is_missing(shared)) err = add_file(&c, BACKUP_SHARED_FILE, shared, why);
    const char *disk = backup_file_path(arena, &last->vars, BACKUP_DISK_FILE);
    if (!err && !access(disk, F_OK)) err = add_file(&c, BACKUP_DISK_FILE, disk, why);
    *ret = (Store__SnapshotChunk){.origin = origin, .n_files = c.files.len};
    if (c.files.len) ret->files = arena_dup(arena, c.files.at, c.files.len * sizeof(void *));
    vec_done(&c.files);
    return err;
}

// ---- restoring ----------------------------------------------------------------------------------
const Store__SnapshotFile *backup_file(const Store__SnapshotChunk *backup, const char *name) {
    for (size_t i = 0; i < backup->n_files; i++)
        if (streq(backup->files[i]->name, name)) return backup->files[i];
    return NULL;
}

const char *backup_file_path(arena_t *arena, const topology_vars_t *vars, const char *name) {
    if (*name == '/') return name;
    if (strstr(name, "/../")) return NULL;
    if (has_prefix(name, "pki/") || streq(name, BACKUP_DISK_FILE) ||
        streq(name, BACKUP_SHARED_FILE))
        return arena_printf(arena, "%s/%s", vars->data, name);
    if (streq(name, BACKUP_FLAGS_FILE)) return settings_flags_file(arena, vars_settings(vars));
    if (!has_prefix(name, "config/")) return NULL;
    return arena_printf(arena, "%s%s", vars->config, strchr(name, '/'));
}

// The backup's options may include protections, so a person must be able to compare them.
static err_t report_difference(arena_t *arena, const Store__SnapshotFile *file, const char *path,
                               why_t *why) {
    if (!has_prefix(file->name, "config/") || strchr(file->name + strlen("config/"), '/') ||
        !has_suffix(file->name, ".yaml")) {
        printf("%s stays as it is; that of the backup differs\n", path);
        return ERR_OK;
    }
    const char *beside = arena_printf(arena, "%s.from-backup", path);
    printf("%s stays as it is, so the backup's options do NOT apply. Take those that you need "
           "from %s\n",
           path, beside);
    return fs_replace(beside, file->data.data, file->data.len, 0600, why);
}

static err_t restore_file(arena_t *arena, const Store__SnapshotFile *file, const char *path,
                          why_t *why) {
    text_t old = {.arena = arena};
    err_t err = fs_read(path, BACKUP_FILE_MAX_BYTES, &old, NULL);
    if (err ? err != ERR_NOT_FOUND : old.len > 0) {
        if (old.len != file->data.len || (old.len && memcmp(old.at, file->data.data, old.len) != 0))
            return report_difference(arena, file, path, why);
        return ERR_OK;
    }
    const char *dir = arena_strndup(arena, path, (size_t)(strrchr(path, '/') - path) + 1);
    err = fs_make_dirs(dir, 0755, why);
    return err ? err
               : fs_replace(path, file->data.data, file->data.len, file->mode & ACCESSPERMS, why);
}

static bool is_shared_key(const char *name) {
    if (!has_prefix(name, "pki/")) return false;
    const char *below = name + strlen("pki/");
    for (key_part_t part = 0; part < KEY_PART_COUNT; part++)
        if (streq(below, or_empty(key_copies_names.of[part].cert)) ||
            streq(below, key_copies_names.of[part].secret))
            return true;
    return streq(below, KEYRING_FILE) || streq(below, KEYRING_VALUES_FILE);
}

err_t backup_files_restore(arena_t *arena, const Store__SnapshotChunk *backup,
                           const topology_vars_t *vars, const char *prefix, why_t *why) {
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < backup->n_files; i++) {
        const Store__SnapshotFile *file = backup->files[i];
        const char *path = backup_file_path(arena, vars, file->name);
        if (path && has_prefix(file->name, prefix) && !is_shared_key(file->name))
            err = restore_file(arena, file, path, why);
    }
    return err;
}

bool backup_files_lack_machines(arena_t *arena, const topology_vars_t *vars) {
    return fs_is_missing(arena_printf(arena, "%s/machines", vars->config));
}

static bool is_setting(arena_t *arena, const topology_vars_t *vars, const char *name) {
    if (*name == '/') return !has_prefix(name, arena_printf(arena, "%s/", vars->data));
    const char *last = strrchr(name, '/');
    // A file in such a folder as keys/allowed gives access.
    if (has_prefix(name, "config/keys/"))
        return last > name + strlen("config/keys") &&
               !fs_is_missing(arena_printf(arena, "%s/%.*s", vars->config,
                                           (int)(last - name - strlen("config/")),
                                           name + strlen("config/")));
    if (has_prefix(name, "config/machines/") && backup_files_lack_machines(arena, vars))
        return false;
    return has_prefix(name, "config/") &&
           !streq(name, arena_printf(arena, "config/machines/%s.cert", vars->node));
}

Store__SnapshotChunk backup_files_without_settings(arena_t *arena,
                                                   const Store__SnapshotChunk *backup,
                                                   const topology_vars_t *vars) {
    Store__SnapshotChunk rest = *backup;
    rest.files = ARENA_ARRAY(arena, Store__SnapshotFile *, backup->n_files);
    rest.n_files = 0;
    for (size_t i = 0; i < backup->n_files; i++)
        if (!is_setting(arena, vars, backup->files[i]->name))
            rest.files[rest.n_files++] = backup->files[i];
    return rest;
}

static bool is_encryption_off(const char *keys, arena_t *arena) {
    typed_lines_t lines = {arena_strdup(arena, keys)};
    return streq(or_empty(typed_lines_next(&lines)), "identity");
}

// The first line stays first, so the key that encrypts remains the same.
static err_t append_keys(arena_t *arena, const Store__SnapshotFile *saved, const char *path,
                         why_t *why) {
    text_t own, all = {.arena = arena};
    struct stat st;
    if (stat(path, &st) ? errno == ENOENT : !st.st_size)
        return restore_file(arena, saved, path, why);
    err_t err = typed_file_read(arena, path, &own, why);
    if (err) return err;
    const text_t saved_text = typed_text(arena, (const char *)saved->data.data, saved->data.len);
    const char *saved_keys = text_str(&saved_text);
    typed_lines_t lines = {arena_strdup(arena, saved_keys)};
    if (is_encryption_off(text_str(&own), arena) && !is_encryption_off(saved_keys, arena))
        printf("%s begins with `identity`, so Secrets are stored UNENCRYPTED. In the backup they "
               "were encrypted. To keep that, delete the line and restart\n",
               path);
    text_addf(&all, "%s%s", text_str(&own), has_suffix(text_str(&own), "\n") ? "" : "\n");
    size_t len = all.len;
    for (const char *line; (line = typed_lines_next(&lines));)
        if (strpbrk(line, " \t") && !strstr(text_str(&all), line)) text_addf(&all, "%s\n", line);
    if (all.len == len) return ERR_OK;
    printf("%s gets the keys of the backup's Secrets; copy it to the other masters\n", path);
    return fs_replace(path, all.at, all.len, FS_KEEP_MODE, why);
}

err_t backup_files_add_keys(arena_t *arena, const Store__SnapshotChunk *backup, why_t *why) {
    const char *path = backup->origin->encryption_keys;
    const Store__SnapshotFile *saved = backup_file(backup, path);
    return saved ? append_keys(arena, saved, path, why) : ERR_OK;
}

err_t backup_files_merge_keys(arena_t *arena, const Store__SnapshotChunk *backup,
                              const char *topology, const topology_vars_t *vars, why_t *why) {
    const Store__SnapshotFile *saved =
        backup->origin ? backup_file(backup, backup->origin->encryption_keys) : NULL;
    topology_t t;
    err_t err = saved ? topology_load(arena, topology, vars, &t, why) : ERR_OK;
    if (err || !saved) return err;
    const apiserver_args_t *api = role_first_args("apiserver", &t, arena);
    if (!api) return why_set(why, ERR_INVALID, "the settings cannot be read; see `troupe check`");
    if (is_empty(api->encryption_keys))
        return why_set(why, ERR_CONFLICT,
                       "the backup's Secrets may be encrypted. Add the line `encryptionKeys: %s` "
                       "to %s/" SETTINGS_FILE ", and restore again. If that file of keys is "
                       "missing, the restore writes it",
                       saved->name, vars->config);
    return append_keys(arena, saved, api->encryption_keys, why);
}
