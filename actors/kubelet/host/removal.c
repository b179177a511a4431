#include "actors/kubelet/host/removal.h"
#include "runtime/base/clock.h"
#include "runtime/base/log.h"
#include <errno.h>
#include <fcntl.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

void removal_init(removal_t *r, const char *trash) {
    // So that names of an earlier process are rarely met again.
    *r = (removal_t){.trash = str_dup(trash), .number = (uint64_t)clock_wall_ms() << 20};
}

static void close_dir(DIR **dir) {
    if (*dir) closedir(*dir);
    *dir = NULL;
}

void removal_done(removal_t *r) {
    close_dir(&r->folder);
    close_dir(&r->list);
    free(r->trash);
    r->trash = NULL;
}

// Moves an entry of a folder into the trash folder, under a name that is free there.
static bool move(removal_t *r, int from_fd, const char *name, int trash_fd) {
    char target[32];
    do {
        snprintf(target, sizeof target, "%016llx", (unsigned long long)r->number++);
        if (renameat(from_fd, name, trash_fd, target) == 0) return true;
    } while (errno == ENOTEMPTY || errno == EEXIST || errno == ENOTDIR);
    return false;
}

err_t removal_add(removal_t *r, const char *path, why_t *why) {
    if (mkdir(r->trash, 0700) && errno != EEXIST)
        return why_errno(why, errno, "make folder %s", r->trash);
    int trash_fd CLEANUP(close_fdp) = open(r->trash, O_PATH | O_DIRECTORY | O_CLOEXEC);
    if (trash_fd < 0) return why_errno(why, errno, "%s", r->trash);
    if (!move(r, AT_FDCWD, path, trash_fd) && errno != ENOENT)
        return why_errno(why, errno, "move %s to %s", path, r->trash);
    r->progress = true;
    return ERR_OK;
}

// The file, or the folder if it is empty. Else errno says why not.
static bool remove_entry(int dir_fd, const struct dirent *e) {
    if (e->d_type != DT_DIR && unlinkat(dir_fd, e->d_name, 0) == 0) return true;
    if (e->d_type != DT_DIR && errno != EISDIR) return false;
    return unlinkat(dir_fd, e->d_name, AT_REMOVEDIR) == 0;
}

static bool unmount(int dir_fd, const char *name) {
    char path[NAME_MAX + 64];
    snprintf(path, sizeof path, "/proc/self/fd/%d/%s", dir_fd, name);
    return umount2(path, MNT_DETACH | UMOUNT_NOFOLLOW) == 0;
}

static void remove_or_move(removal_t *r, int dir_fd, const struct dirent *e) {
    bool gone = remove_entry(dir_fd, e);
    if (!gone && errno == EBUSY && unmount(dir_fd, e->d_name)) gone = remove_entry(dir_fd, e);
    if (!gone && (errno == ENOTEMPTY || errno == EEXIST))
        gone = move(r, dir_fd, e->d_name, dirfd(r->list));
    r->progress |= gone;
    if (gone || errno == ENOENT) return;
    r->refused++;
    r->refused_errno = errno;
}

// One line, however many files there are, and not again for the same files.
static void tell_refused(removal_t *r) {
    if (r->refused && r->refused != r->refused_told)
        log_warn("host", "%zu files in %s cannot be deleted: %s", r->refused, r->trash,
                 strerror(r->refused_errno));
    r->refused_told = r->refused;
}

static const struct dirent *next_entry(DIR *dir) {
    const struct dirent *e;
    do e = readdir(dir);
    while (e && (streq(e->d_name, ".") || streq(e->d_name, "..")));
    return e;
}

// Opens the next folder of the trash folder. False: all are gone, or none of them can be deleted.
static bool open_next(removal_t *r) {
    if (!r->list) r->list = opendir(r->trash);
    if (!r->list) return false;
    const struct dirent *e = next_entry(r->list);
    if (!e) {
        // Folders that were moved here meanwhile may be missing in this listing.
        bool again = r->progress;
        if (!again) tell_refused(r);
        r->progress = false;
        r->refused = 0;
        rewinddir(r->list);
        if (!again) close_dir(&r->list);
        return again;
    }
    int fd = openat(dirfd(r->list), e->d_name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    snprintf(r->name, sizeof r->name, "%s", e->d_name);
    r->folder = fd < 0 ? NULL : fdopendir(fd);
    if (!r->folder) remove_or_move(r, dirfd(r->list), e); // a file
    return true;
}

static void empty_folder(removal_t *r) {
    const struct dirent *e = next_entry(r->folder);
    if (e) {
        remove_or_move(r, dirfd(r->folder), e);
        return;
    }
    close_dir(&r->folder);
    if (unlinkat(dirfd(r->list), r->name, AT_REMOVEDIR) == 0) r->progress = true;
}

bool removal_step(removal_t *r, int64_t budget_us) {
    int64_t end_us = clock_monotonic_us() + budget_us;
    do {
        if (r->folder)
            empty_folder(r);
        else if (!open_next(r))
            return false;
    } while (clock_monotonic_us() < end_us);
    return true;
}
