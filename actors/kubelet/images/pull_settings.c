#include "actors/kubelet/images/pull_settings.h"
#include "actors/shared/host/needed_disks.h"
#include "runtime/base/fs.h"
#include "runtime/base/hash.h"
#include "runtime/crypto/system_cas.h"
#include "runtime/io/config_tree.h"
#include "runtime/io/path_probe.h"
#include "runtime/io/typed_file.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#define FIRST_LINE   "# Made by Troupe from registries.yaml; changes are lost.\n"
#define HOSTS        "hosts.toml"
#define WITH_FOLDER  "with-folder.toml" // the same, and always has the images folder
#define HAD_SETTINGS "had-registries"   // in the data folder: registries.yaml was not empty

enum { HOSTS_MAX_BYTES = 1 << 20 };

err_t pull_settings_read(arena_t *arena, const char *path, registries_t *ret, why_t *why) {
    text_t text;
    *ret = (registries_t){0};
    if (is_empty(path)) return ERR_OK;
    err_t err = path_probe(path, why);
    if (err || (lstat(path, &(struct stat){0}) && errno == ENOENT)) return err;
    err = typed_file_read(arena, path, &text, why);
    if (!err) err = registries_parse(arena, path, text_str(&text), ret, why);
    for (const node_t *c = ret->configs ? ret->configs->first : NULL; c && !err; c = c->next) {
        const node_t *tls = node_get(c, "tls");
        for (const node_t *n = tls && tls->type == NODE_MAP ? tls->first : NULL; n; n = n->next) {
            if (err || n->type != NODE_STRING || *n->text != '/') continue;
            err = path_probe(n->text, why);
            if (!err && access(n->text, R_OK))
                err = config_error(why, ERR_NOT_FOUND, path, n->line, "%s: %s: %s", n->key, n->text,
                                   strerror(errno));
        }
    }
    if (err) *ret = (registries_t){0};
    return err;
}

// Only root may read the file: it has the token for the images folder.
static err_t write_hosts(arena_t *arena, const char *folder, const char *file, const text_t *hosts,
                         why_t *why) {
    const char *path = arena_printf(arena, "%s/%s", folder, file);
    text_t old = {.arena = arena};
    if (!fs_read(path, hosts->len, &old, NULL) && streq(text_str(&old), hosts->at)) return ERR_OK;
    err_t err = fs_make_dirs(folder, 0755, why);
    return err ? err : fs_replace_unsynced(path, hosts->at, hosts->len, 0600, why);
}

// Files that an administrator has written there stay.
static void remove_other_hosts(arena_t *arena, const char *top, const char *const *names) {
    DIR *dir = opendir(top);
    for (const struct dirent *e; dir && (e = readdir(dir));) {
        const char *const *name = names;
        while (*name && !streq(*name, e->d_name)) name++;
        const char *folder = arena_printf(arena, "%s/%s", top, e->d_name);
        const char *path = arena_printf(arena, "%s/" HOSTS, folder);
        char start[sizeof FIRST_LINE];
        if (*name || !fs_read_start(path, start, sizeof start) || !streq(start, FIRST_LINE))
            continue;
        (void)unlink(arena_printf(arena, "%s/" WITH_FOLDER, folder));
        (void)unlink(path);
        (void)rmdir(folder);
    }
    if (dir) closedir(dir);
}

static pull_settings_t settings_of(arena_t *arena, const registries_t *r) {
    text_t all = {.arena = arena};
    const char **environment = registries_environment(arena, r, (const char *const *)environ);
    struct stat cas = {0};
    for (const char **entry = environment; *entry; entry++)
        if (registries_is_proxy_variable(*entry)) text_addf(&all, "%s\n", *entry);
    (void)stat(or_empty(system_cas_file()), &cas);
    text_addf(&all, "%lld %lld", (long long)cas.st_size, (long long)cas.st_mtime);
    return (pull_settings_t){.environment = environment,
                             .fingerprint = hash_fnv64a(all.at, all.len)};
}

static const text_t *hosts_text(arena_t *arena, const registries_t *r, const char *name,
                                const registries_local_t *local) {
    text_t hosts = {.arena = arena};
    text_add(&hosts, FIRST_LINE);
    registries_hosts(r, name, local, &hosts);
    return arena_dup(arena, &hosts, sizeof hosts);
}

// A program may be writing the file. Pulls would bypass its mirrors meanwhile.
static err_t check_not_emptied(arena_t *arena, const kubelet_args_t *args, why_t *why) {
    const char *mark = arena_printf(arena, "%s/" HAD_SETTINGS, args->data_dir);
    bool is_marked = !access(mark, F_OK);
    struct stat file;
    if (stat(or_empty(args->registries_file), &file))
        (void)unlink(mark);
    else if (file.st_size && !is_marked &&
             !needed_disks_check_data(or_empty(args->run_dir), args->data_dir, NULL))
        (void)!fs_replace_unsynced(mark, "", 0, 0644, NULL);
    else if (!file.st_size && is_marked)
        return why_set(why, ERR_INVALID, "%s has become empty; to pull without it, delete it",
                       args->registries_file);
    return ERR_OK;
}

err_t pull_settings_apply(arena_t *arena, const kubelet_args_t *args,
                          const registries_local_t *local, bool hides_folder, pull_settings_t *ret,
                          why_t *why) {
    registries_t r;
    err_t err = pull_settings_read(arena, args->registries_file, &r, why);
    if (!err) err = check_not_emptied(arena, args, why);
    const char *top = arena_printf(arena, "%s/registry", args->data_dir);
    const char **names = registries_names(arena, &r);
    *ret = settings_of(arena, &r);
    if (needed_disks_check_data(args->run_dir, args->data_dir, why)) return ERR_IO;
    int lock CLEANUP(close_fdp) = open(top, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (hides_folder && flock(lock, LOCK_EX | LOCK_NB)) hides_folder = false;
    for (const char **name = names; *name; name++) {
        const char *folder = arena_printf(arena, "%s/%s", top, *name);
        const text_t *whole = hosts_text(arena, &r, *name, local);
        err_t failed = write_hosts(arena, folder, HOSTS,
                                   hides_folder ? hosts_text(arena, &r, *name, NULL) : whole,
                                   err ? NULL : why);
        if (!failed) failed = write_hosts(arena, folder, WITH_FOLDER, whole, err ? NULL : why);
        if (!err) err = failed;
    }
    remove_other_hosts(arena, top, names);
    return err;
}

// An earlier release writes no such copies, and never leaves the folder out.
err_t pull_settings_hold_folder(arena_t *arena, const char *data_dir, int *ret_fd, why_t *why) {
    const char *top = arena_printf(arena, "%s/registry", data_dir);
    *ret_fd = open(top, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (*ret_fd < 0 || flock(*ret_fd, LOCK_SH)) return why_errno(why, errno, "lock %s", top);
    DIR *dir = opendir(top);
    if (!dir) return why_errno(why, errno, "read %s", top);
    err_t err = ERR_OK;
    for (const struct dirent *e; !err && (e = readdir(dir));) {
        const char *folder = arena_printf(arena, "%s/%s", top, e->d_name);
        text_t whole = {.arena = arena};
        if (!fs_read(arena_printf(arena, "%s/" WITH_FOLDER, folder), HOSTS_MAX_BYTES, &whole, NULL))
            err = write_hosts(arena, folder, HOSTS, &whole, why);
    }
    closedir(dir);
    return err;
}
