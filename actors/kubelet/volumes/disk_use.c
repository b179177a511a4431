#include "actors/kubelet/volumes/disk_use.h"
#include "runtime/base/clock.h"
#include "runtime/base/text.h"
#include <errno.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

enum { OPEN_MAX_LEVELS = 32, BLOCK_BYTES = 512 };

static void count(disk_use_t *u, const struct stat *st) {
    int64_t bytes = (int64_t)st->st_blocks * BLOCK_BYTES;
    bool is_shared = !S_ISDIR(st->st_mode) && st->st_nlink > 1;
    u->bytes += is_shared ? bytes / (int64_t)st->st_nlink : bytes;
    u->files++;
}

// `fd` is taken. False: it is no folder of this file system.
static bool enter(disk_use_t *u, int fd) {
    struct stat st;
    bool is_here = fd >= 0 && fstat(fd, &st) == 0 && (!u->levels.len || st.st_dev == u->device);
    DIR *dir = is_here ? fdopendir(fd) : NULL;
    if (!dir) {
        if (fd >= 0) close(fd);
        return false;
    }
    u->device = st.st_dev;
    count(u, &st);
    vec_push(&u->levels, ((disk_use_level_t){.dir = dir, .inode = st.st_ino}));
    if (u->levels.len > OPEN_MAX_LEVELS) {
        disk_use_level_t *far = &u->levels.at[u->levels.len - 1 - OPEN_MAX_LEVELS];
        if (!far->dir) return true; // closed before
        far->at = telldir(far->dir);
        closedir(far->dir);
        far->dir = NULL;
    }
    return true;
}

// Opens the parent of a folder again, if it is still the one through which the walk came.
static bool reopen(const disk_use_t *u, disk_use_level_t *parent, int child_fd) {
    struct stat st;
    int fd = openat(child_fd, "..", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    bool is_same =
        fd >= 0 && fstat(fd, &st) == 0 && st.st_ino == parent->inode && st.st_dev == u->device;
    parent->dir = is_same ? fdopendir(fd) : NULL;
    if (!parent->dir) {
        if (fd >= 0) close(fd);
        return false;
    }
    seekdir(parent->dir, parent->at);
    return true;
}

// The last folder has been read.
static void leave(disk_use_t *u) {
    disk_use_level_t *last = &u->levels.at[u->levels.len - 1];
    disk_use_level_t *parent = u->levels.len > 1 ? last - 1 : NULL;
    bool goes_on = !parent || parent->dir || reopen(u, parent, dirfd(last->dir));
    closedir(last->dir);
    u->levels.len--;
    if (!goes_on) disk_use_done(u);
}

// Sends nothing to the server of what is mounted there. Linux 5.8 and later report it.
static bool is_mount_point(int dir, const char *name) {
    struct statx found;
    return !statx(dir, name, AT_SYMLINK_NOFOLLOW | AT_NO_AUTOMOUNT | AT_STATX_DONT_SYNC, 0,
                  &found) &&
           found.stx_attributes & STATX_ATTR_MOUNT_ROOT;
}

static void read_entry(disk_use_t *u) {
    DIR *dir = u->levels.at[u->levels.len - 1].dir;
    const struct dirent *e = readdir(dir);
    if (!e) {
        leave(u);
        return;
    }
    struct stat st;
    if (streq(e->d_name, ".") || streq(e->d_name, "..")) return;
    if (is_mount_point(dirfd(dir), e->d_name)) return;
    if (fstatat(dirfd(dir), e->d_name, &st, AT_SYMLINK_NOFOLLOW)) return; // deleted meanwhile
    if (u->visit && st.st_dev == u->device) u->visit(u->visit_arg, dirfd(dir), e->d_name);
    if (S_ISDIR(st.st_mode) && u->levels.len >= DISK_USE_DEPTH_MAX && u->bytes < DISK_USE_UNKNOWN)
        u->bytes += DISK_USE_UNKNOWN;
    if (!S_ISDIR(st.st_mode) || u->levels.len >= DISK_USE_DEPTH_MAX)
        count(u, &st);
    else
        (void)enter(u,
                    openat(dirfd(dir), e->d_name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC));
}

void disk_use_begin(disk_use_t *u, const char *path) {
    *u = (disk_use_t){0};
    struct stat st;
    if (!enter(u, open(path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)) &&
        !lstat(path, &st) && S_ISREG(st.st_mode))
        count(u, &st);
}

bool disk_use_step(disk_use_t *u, int64_t budget_us) {
    int64_t end_us = clock_monotonic_us() + budget_us;
    while (u->levels.len) {
        read_entry(u);
        if (clock_monotonic_us() >= end_us) break;
    }
    return u->levels.len > 0;
}

void disk_use_done(disk_use_t *u) {
    for (size_t i = 0; i < u->levels.len; i++)
        if (u->levels.at[i].dir) closedir(u->levels.at[i].dir);
    vec_done(&u->levels);
}

// Subvolumes of btrfs have devices of their own. Free blocks may change between the two calls.
bool disk_use_is_shared(const char *a, const char *b) {
    struct stat file_a, file_b;
    struct statfs disk_a, disk_b;
    if (stat(a, &file_a) || stat(b, &file_b)) return false;
    if (file_a.st_dev == file_b.st_dev) return true;
    return !statfs(a, &disk_a) && !statfs(b, &disk_b) && disk_a.f_type == disk_b.f_type &&
           (uint32_t)disk_a.f_type == BTRFS_SUPER_MAGIC && disk_a.f_blocks == disk_b.f_blocks;
}
