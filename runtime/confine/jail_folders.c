// jail_folders - chooses the users, and gives them their folders. See jail.h.
#include "runtime/base/fs.h"
#include "runtime/confine/jail.h"
#include "runtime/io/disk_reserve.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

enum { STORE_DEPTH = 2, ROOM_BYTES = 2 << 20 };
#define HIGH_UIDS 0x80000000U
#define LOW_UIDS  65520U

// Some containers have only 65,536 ids. Debian and systemd give none of the low ones to a user.
uid_t jail_uid(unsigned number) {
    char map[128];
    bool has_all = !fs_read_start("/proc/self/uid_map", map, sizeof map) ||
                   strstr(map, " 4294967295\n") != NULL;
    return (has_all ? HIGH_UIDS : LOW_UIDS) + number;
}

// Root can use a folder with any mode, and its new owner cannot.
static bool give(int fd, uid_t uid) {
    struct stat st;
    if (fstat(fd, &st)) return false;
    if (S_ISDIR(st.st_mode) && (st.st_mode & S_IRWXU) != S_IRWXU &&
        fchmodat(fd, ".", (st.st_mode & ALLPERMS) | S_IRWXU, 0))
        return false;
    return st.st_uid == uid || !fchownat(fd, "", uid, uid, AT_EMPTY_PATH);
}

// The keeper opens a link to a key file, but no folder. A missing target must not end the jail.
static bool is_allowed_link(int folder, const char *name, jail_folder_kind_t kind) {
    struct stat st;
    return kind == JAIL_KEYS && (fstatat(folder, name, &st, 0) || S_ISREG(st.st_mode));
}

static bool is_foreign(uid_t owner, uid_t uid) {
    return owner && owner != uid && owner < HIGH_UIDS && (owner < LOW_UIDS || owner > LOW_UIDS + 2);
}

// Another process of the same user may delete files meanwhile.
// NOLINTNEXTLINE(misc-no-recursion): at most STORE_DEPTH levels
static err_t give_below(int folder, const char *path, uid_t uid, jail_folder_kind_t kind, int depth,
                        why_t *why) {
    int fd = openat(folder, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    DIR *dir = fd < 0 ? NULL : fdopendir(fd);
    if (!dir) return why_errno(why, errno, "list %s", path);
    err_t err = ERR_OK;
    for (const struct dirent *e; !err && (e = readdir(dir));) {
        struct stat st;
        CLEANUP(free_charp) char *name = str_printf("%s/%s", path, e->d_name);
        CLEANUP(close_fdp) int one = openat(fd, e->d_name, O_PATH | O_NOFOLLOW | O_CLOEXEC);
        if (streq(e->d_name, ".") || streq(e->d_name, "..") || one < 0 || fstat(one, &st)) continue;
        if (S_ISLNK(st.st_mode) && !is_allowed_link(fd, e->d_name, kind))
            err = why_set(why, ERR_UNSUPPORTED, "%s is a link", name);
        else if ((S_ISDIR(st.st_mode) || kind == JAIL_STORE) && !give(one, uid))
            err = why_errno(why, errno, "change the owner of %s", name);
        else if (S_ISDIR(st.st_mode) && kind == JAIL_STORE && depth < STORE_DEPTH)
            err = give_below(one, name, uid, kind, depth + 1, why);
    }
    closedir(dir);
    return err;
}

// ext4 also counts blocks as free that not even root can use: 2 % of all, at most 4096.
bool jail_disk_is_for_root(const struct statfs *disk) {
    enum { OWN_BLOCKS_MAX = 4096, OWN_SHARE = 50 };
    uint64_t room = ROOM_BYTES / (uint64_t)disk->f_frsize, own = disk->f_blocks / OWN_SHARE;
    if (own > OWN_BLOCKS_MAX) own = OWN_BLOCKS_MAX;
    return (disk->f_type == EXT4_SUPER_MAGIC || disk->f_type == F2FS_SUPER_MAGIC) &&
           disk->f_bavail < room && disk->f_bfree >= disk->f_bavail + own + room;
}

static bool has_only_reserved_blocks(const jail_folder_t *folder) {
    struct statfs disk;
    return folder->kind == JAIL_STORE && !statfs(folder->path, &disk) && disk.f_frsize &&
           jail_disk_is_for_root(&disk);
}

static err_t adopt(jail_folder_t *folder, uid_t uid, why_t *why) {
    struct stat st;
    err_t err = fs_make_dirs(folder->path, folder->kind == JAIL_KEYS ? 0755 : 0700, why);
    if (err || folder->kind == JAIL_SOCKETS) return err;
    CLEANUP(close_fdp) int fd = open(folder->path, O_PATH | O_DIRECTORY | O_CLOEXEC);
    if (fd < 0 || fstat(fd, &st)) return why_errno(why, errno, "%s", folder->path);
    if (folder->is_named && is_foreign(st.st_uid, uid))
        return why_set(why, ERR_UNSUPPORTED, "%s belongs to user %u", folder->path, st.st_uid);
    if (!give(fd, uid)) return why_errno(why, errno, "change the owner of %s", folder->path);
    folder->device = st.st_dev;
    folder->inode = st.st_ino;
    return give_below(fd, folder->path, uid, folder->kind, 1, why);
}

err_t jail_adopt(jail_t *jail, why_t *why) {
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < jail->folders_len; i++) {
        err = adopt(&jail->folders[i], jail->uid, why);
        jail->needs_reserved_blocks |= has_only_reserved_blocks(&jail->folders[i]);
    }
    jail->has_reported = true; // by an earlier life, perhaps
    return err;
}

// Returns true if the process should take the folder that now has this name. A copy of the store
// may be older than what the process has acknowledged.
static bool should_follow(const jail_t *jail, const jail_folder_t *folder) {
    if (folder->kind != JAIL_STORE) return true;
    CLEANUP(free_charp) char *mark = str_printf("%s/%s", folder->path, jail->new_store_mark);
    return !access(mark, F_OK);
}

static void report_replaced(jail_t *jail, const jail_folder_t *folder) {
    if (!folder && !jail->has_reported) return;
    jail->has_reported = folder != NULL;
    if (!folder) {
        (void)unlink(jail->report_file);
        return;
    }
    CLEANUP(free_charp)
    char *line = str_printf(
        "%s %s\n", folder->path,
        access(folder->path, F_OK)
            ? "is missing or empty, so the next start has no data. Put it back. If it is lost: "
              "with other masters `troupe store rebuild`; else `troupe backup` now."
            : "was replaced while Troupe runs, and writes still go to the earlier folder. Put that "
              "one back before the next start. To move the store, type `sudo troupe down` first.");
    jail->has_reported = !fs_replace_unsynced(jail->report_file, line, strlen(line), 0644, NULL);
}

// A missing folder is no reason: the process goes on with the one that it has.
void jail_op_check(void *arg, const keeper_request_t *request, keeper_reply_t *reply) {
    jail_t *jail = arg;
    snprintf(reply->why.text, sizeof reply->why.text, "%llx",
             (unsigned long long)jail_names_stamp());
    const jail_folder_t *replaced = NULL;
    for (jail_folder_t *f = jail->folders; f < jail->folders + jail->folders_len; f++) {
        struct stat st;
        if (f->kind == JAIL_SOCKETS) continue;
        if (stat(f->path, &st)) {
            if (f->kind == JAIL_STORE && errno == ENOENT) replaced = f;
            continue;
        }
        bool is_same = st.st_dev == f->device && st.st_ino == f->inode;
        if (!is_same && !should_follow(jail, f))
            replaced = f;
        else if (!is_same)
            reply->err = why_set(&reply->why, ERR_CONFLICT, "%s was replaced", f->path);
        else if (st.st_uid != jail->uid && adopt(f, jail->uid, &(why_t){0}))
            reply->err = why_set(&reply->why, ERR_CONFLICT, "%s has another owner", f->path);
        else if (!jail->needs_reserved_blocks && has_only_reserved_blocks(f) &&
                 !disk_check_room(f->path, NULL))
            reply->err = why_set(&reply->why, ERR_DISK_FULL,
                                 "the disk of %s has room only for root", f->path);
    }
    report_replaced(jail, replaced);
}
