#include "actors/machine/setup/k3s_volumes.h"
#include "actors/machine/check/former_k3s.h"
#include "actors/machine/check/k3s_storage.h"
#include "runtime/base/fs.h"
#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <libgen.h>
#include <sys/stat.h>
#include <unistd.h>

static err_t refuse_move(const char *from, const char *to, int code, why_t *why) {
    return why_set(why, ERR_IO,
                   "%s cannot be moved to %s: %s. Stop its pods, copy it there with `cp -a`, and "
                   "rename the old folder",
                   from, to, strerror(code));
}

static bool is_same_folder(const char *a, const char *b) {
    struct stat x, y;
    return !stat(a, &x) && !stat(b, &y) && x.st_dev == y.st_dev && x.st_ino == y.st_ino;
}

// A rename between two mounts fails, also if they are of one file system.
static bool is_on_mount_of(const char *path, const char *root) {
    struct statx x, y;
    if (statx(AT_FDCWD, path, 0, STATX_MNT_ID, &x) || statx(AT_FDCWD, root, 0, STATX_MNT_ID, &y))
        return true; // the rename reports the error
    return !(x.stx_mask & STATX_MNT_ID) || x.stx_mnt_id == y.stx_mnt_id;
}

// `ret_moves` is false if the data are at the new place already.
static err_t check_folder(const char *from, const char *to, bool *ret_moves, why_t *why) {
    CLEANUP(free_charp) char *root = str_dup_n(to, (size_t)(strrchr(to, '/') - to));
    CLEANUP(free_charp) char *real = realpath(from, NULL);
    struct stat old, new;
    const bool has_new = !lstat(to, &new);
    *ret_moves = real && !is_same_folder(from, to);
    if (!real && !has_new)
        return why_set(
            why, ERR_NOT_FOUND,
            "%s is no folder. Put the volume's data there, or delete its claim and volume", from);
    if (!*ret_moves) return ERR_OK;
    if (has_new)
        return why_set(why, ERR_EXISTS,
                       "both %s and %s exist, and pods use the first. If they have run since the "
                       "copy, delete the second. Otherwise rename the first",
                       from, to);
    if (!lstat(from, &old) && S_ISLNK(old.st_mode))
        return why_set(why, ERR_UNSUPPORTED,
                       "%s is a link to %s. If that is outside k3s' folder, type there: sudo ln -s "
                       "%s %s",
                       from, real, real, to);
    return is_on_mount_of(from, root) ? ERR_OK : refuse_move(from, to, EXDEV, why);
}

// The link serves containers that restart before their pod knows the new place.
static err_t move_folder(const char *from, const char *to, bool only_checks, why_t *why) {
    bool moves;
    const err_t err = check_folder(from, to, &moves, why);
    if (err || only_checks) return err;
    if (moves && renameat2(AT_FDCWD, from, AT_FDCWD, to, RENAME_NOREPLACE))
        return refuse_move(from, to, errno, why);
    // After a restore, a pod may wait for the old path although k3s is uninstalled.
    CLEANUP(free_charp) char *parent = str_dup(from);
    (void)!fs_make_dirs(dirname(parent), 0700, NULL);
    if (symlink(to, from) && errno != EEXIST && errno != ENOENT)
        return why_errno(why, errno, "%s", from);
    return moves ? fs_sync_disk(to, why) : ERR_OK;
}

static void list_folders(const char *folder, const char *advice, text_t *out) {
    CLEANUP(free_charp) char *pattern = str_printf("%s/*", folder);
    glob_t found = {0};
    struct stat entry;
    if (lstat(folder, &entry) || S_ISLNK(entry.st_mode)) return;
    (void)glob(pattern, 0, NULL, &found);
    for (size_t i = 0; i < found.gl_pathc; i++)
        if (!lstat(found.gl_pathv[i], &entry) && !S_ISLNK(entry.st_mode))
            text_addf(out, "%s %s\n", found.gl_pathv[i], advice);
    globfree(&found);
}

void k3s_volumes_list_leftovers(arena_t *arena, const topology_vars_t *vars, text_t *out) {
    list_folders(arena_printf(arena, "%s/storage", former_k3s_find_data(arena, vars->data)),
                 "is not moved. Save it, or the uninstall deletes it", out);
    list_folders(arena_printf(arena, "%s/" K3S_STORAGE_KEPT, vars->data),
                 "is from k3s, and is no imported volume. It stays until you delete it", out);
}

err_t k3s_volumes_move(arena_t *arena, const topology_vars_t *vars, char *volumes, bool only_checks,
                       why_t *why) {
    const char *root = arena_printf(arena, "%s/volumes", vars->data);
    err_t err = k3s_storage_relink(vars->data, former_k3s_find_data(arena, vars->data), why);
    for (char *line; !err && !is_empty(line = strsep(&volumes, "\n"));) {
        const char *name = strsep(&line, " ");
        if (!line || strchr(name, '/') || *name == '.')
            return why_set(why, ERR_MALFORMED, "want NAME PATH");
        err = fs_make_dirs(root, 0755, why);
        if (!err)
            err = move_folder(line, arena_printf(arena, "%s/%s", root, name), only_checks, why);
    }
    return err;
}
