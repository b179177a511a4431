#include "store/damage.h"
#include "runtime/base/fs.h"
#include <dirent.h>
#include <fcntl.h>
#include <unistd.h>

#define MARK_FILE    "%s/damaged"
#define NEEDS_PERSON "needs a person\n"

void damage_mark(const char *dir, const char *reason, bool needs_person) {
    CLEANUP(free_charp) char *path = str_printf(MARK_FILE, dir);
    CLEANUP(free_charp) char *text = str_printf("%s%s", needs_person ? NEEDS_PERSON : "", reason);
    if (access(path, F_OK)) (void)!fs_replace(path, text, strlen(text), 0600, NULL);
}

bool damage_read(const char *dir, damage_t *ret_damage) {
    CLEANUP(free_charp) char *path = str_printf(MARK_FILE, dir);
    damage_t damage = {0};
    if (!fs_read_start(path, damage.reason, sizeof damage.reason)) return false;
    damage.needs_person = has_prefix(damage.reason, NEEDS_PERSON);
    const char *reason = damage.reason + (damage.needs_person ? strlen(NEEDS_PERSON) : 0);
    memmove(damage.reason, reason, strlen(reason) + 1);
    if (ret_damage) *ret_damage = damage;
    return true;
}

void damage_forget(const char *dir) {
    CLEANUP(free_charp) char *path = str_printf(MARK_FILE, dir);
    (void)unlink(path);
}

// Closing a lock file would release the locks that this process has on it.
void damage_uncache(const char *dir, const char *part) {
    CLEANUP(free_charp) char *path = str_printf("%s/%s", dir, part);
    DIR *files = opendir(path);
    for (const struct dirent *f; files && (f = readdir(files));) {
        if (!has_suffix(f->d_name, ".sst") && !has_suffix(f->d_name, ".seg")) continue;
        CLEANUP(close_fdp) int fd = openat(dirfd(files), f->d_name, O_RDONLY | O_CLOEXEC);
        if (fd >= 0) (void)posix_fadvise(fd, 0, 0, POSIX_FADV_DONTNEED);
    }
    if (files) closedir(files);
}
