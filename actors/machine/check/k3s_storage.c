#include "actors/machine/check/k3s_storage.h"
#include "runtime/base/fs.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

static bool has_type(int folder, const char *path, mode_t type) {
    struct stat st;
    return !fstatat(folder, path, &st, AT_SYMLINK_NOFOLLOW) && (st.st_mode & S_IFMT) == type;
}

// A finished import has left only links.
static bool has_volumes(const char *storage) {
    DIR *dir = has_type(AT_FDCWD, storage, S_IFDIR) ? opendir(storage) : nullptr;
    bool has = false;
    for (const struct dirent *e; dir && !has && (e = readdir(dir));)
        has = *e->d_name != '.' && has_type(dirfd(dir), e->d_name, S_IFDIR);
    if (dir) closedir(dir);
    return has;
}

// The link begins at the place that it names. One exchange then moves both, so the old path always
// leads to the data.
err_t k3s_storage_take(const char *data, const char *k3s_data, why_t *why) {
    CLEANUP(free_charp) char *storage = str_printf("%s/storage", k3s_data);
    CLEANUP(free_charp) char *volumes = str_printf("%s/volumes", data);
    CLEANUP(free_charp) char *kept = str_printf("%s/" K3S_STORAGE_KEPT, data);
    if (!has_volumes(storage) || has_type(AT_FDCWD, kept, S_IFDIR)) return ERR_OK;
    const err_t err = fs_make_dirs(volumes, 0755, why);
    if (err) return err;
    (void)unlink(kept); // an interrupted start has left it
    if (symlink(kept, kept)) return why_errno(why, errno, "%s", kept);
    if (!renameat2(AT_FDCWD, storage, AT_FDCWD, kept, RENAME_EXCHANGE))
        return fs_sync_disk(kept, why);
    const int code = errno;
    (void)unlink(kept);
    if (code == EXDEV || code == EBUSY || code == EINVAL) return ERR_OK;
    return why_errno(why, code, "move %s to %s", storage, kept);
}

err_t k3s_storage_relink(const char *data, const char *k3s_data, why_t *why) {
    CLEANUP(free_charp) char *storage = str_printf("%s/storage", k3s_data);
    CLEANUP(free_charp) char *kept = str_printf("%s/" K3S_STORAGE_KEPT, data);
    if (!has_type(AT_FDCWD, kept, S_IFDIR) || !fs_is_missing(storage)) return ERR_OK;
    const err_t err = fs_make_dirs(k3s_data, 0755, why);
    return err || !symlink(kept, storage) ? err : why_errno(why, errno, "%s", storage);
}

err_t k3s_storage_give_back(const char *data, const char *k3s_data, why_t *why) {
    CLEANUP(free_charp) char *storage = str_printf("%s/storage", k3s_data);
    CLEANUP(free_charp) char *kept = str_printf("%s/" K3S_STORAGE_KEPT, data);
    CLEANUP(free_charp) char *real = realpath(kept, nullptr);
    CLEANUP(free_charp) char *linked = realpath(storage, nullptr);
    if (!real || !linked || !streq(real, linked) || !has_type(AT_FDCWD, storage, S_IFLNK))
        return ERR_OK;
    if (renameat2(AT_FDCWD, storage, AT_FDCWD, kept, RENAME_EXCHANGE))
        return why_errno(why, errno, "move %s back to %s", kept, storage);
    (void)unlink(kept);
    return fs_sync_disk(storage, why);
}
