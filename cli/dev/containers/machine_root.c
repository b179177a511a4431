#include "cli/dev/containers/machine_root.h"
#include "runtime/base/fs.h"
#include "runtime/linux/dev_machine.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <sched.h>
#include <signal.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#define OLD_ROOT      "/.computer"

#define SHARED_MEMORY "/dev/shm"

enum { LINKS_MAX = 40 }; // as in Linux

static const char *const kernel_folders[] = {"/dev", "/proc", "/sys"};

static err_t make_mount_point(const char *path, const char *target, why_t *why) {
    struct stat st;
    if (stat(path, &st) || !S_ISREG(st.st_mode)) return fs_make_dirs(target, 0755, why);
    if (!fs_is_missing(target)) return ERR_OK;
    CLEANUP(free_charp) char *folder = str_dup_n(target, (size_t)(strrchr(target, '/') - target));
    const err_t err = fs_make_dirs(folder, 0755, why);
    return err ? err : fs_write(target, "", 0, why);
}

static err_t show_folder(const char *path, const char *target, why_t *why) {
    const err_t err = make_mount_point(path, target, why);
    if (!err && mount(path, target, NULL, MS_BIND | MS_REC, NULL))
        return why_errno(why, errno, "show %s to the machine", path);
    return err;
}

// Root of this user namespace, and so the OCI runtime, could make the mounts writable again. The
// kernel locks their flags when it copies them into a namespace below. Such a copy replaces them.
static err_t lock_mounts(const char *target, why_t *why) {
    CLEANUP(close_fdp) int copy = open("/", O_PATH | O_CLOEXEC); // the child replaces it
    const long child =
        syscall(SYS_clone, CLONE_FILES | CLONE_NEWUSER | CLONE_NEWNS | SIGCHLD, 0, 0, 0, 0);
    if (!child) {
        const int tree =
            open_tree(AT_FDCWD, target, OPEN_TREE_CLONE | OPEN_TREE_CLOEXEC | AT_RECURSIVE);
        _exit(tree < 0 || dup3(tree, copy, O_CLOEXEC) < 0 || close(tree) ? errno : 0);
    }
    const int code = child < 0 ? errno : spawn_wait((pid_t)child);
    if (code || umount2(target, MNT_DETACH) ||
        move_mount(copy, "", AT_FDCWD, target, MOVE_MOUNT_F_EMPTY_PATH))
        return why_errno(why, code > 0 ? code : errno, "keep %s read-only", target);
    return ERR_OK;
}

static err_t show_read_only(const char *path, const char *target, why_t *why) {
    struct mount_attr read_only = {.attr_set = MOUNT_ATTR_RDONLY};
    const err_t err = show_folder(path, target, why);
    if (!err && mount_setattr(AT_FDCWD, target, AT_RECURSIVE, &read_only, sizeof read_only))
        return why_errno(why, errno, "make %s read-only, which needs Linux 5.12", path);
    return err ? err : lock_mounts(target, why);
}

static err_t show_kernel(const char *root, why_t *why) {
    CLEANUP(free_charp) char *memory = str_printf("%s" SHARED_MEMORY, root);
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < LENGTH_OF(kernel_folders); i++) {
        CLEANUP(free_charp) char *target = str_printf("%s%s", root, kernel_folders[i]);
        err = show_folder(kernel_folders[i], target, why);
    }
    if (!err && !fs_is_missing(memory) &&
        mount("tmpfs", memory, "tmpfs", MS_NOSUID | MS_NODEV, NULL))
        return why_errno(why, errno, "mount " SHARED_MEMORY);
    return err;
}

static err_t show_system(const char *root, const char *path, why_t *why) {
    CLEANUP(free_charp) char *target = str_printf("%s%s", root, path);
    char link[PATH_MAX] = "";
    if (readlink(path, link, sizeof link - 1) < 0)
        return fs_is_missing(path) ? ERR_OK : show_read_only(path, target, why);
    return symlink(link, target) && errno != EEXIST ? why_errno(why, errno, "%s", target) : ERR_OK;
}

// A folder of the system is there already.
static bool needs_mount(const char *path) {
    struct stat st;
    return !dev_machine_shows(path) && *path == '/' && path[1] && !stat(path, &st) &&
           (S_ISDIR(st.st_mode) || S_ISREG(st.st_mode));
}

static err_t show_shared(const char *root, const char *path, why_t *why) {
    CLEANUP(free_charp) char *target = str_printf("%s%s", root, path);
    struct stat st; // a link comes from a folder that is shown already
    if (!needs_mount(path) || (!lstat(target, &st) && S_ISLNK(st.st_mode))) return ERR_OK;
    return show_read_only(path, target, why);
}

// Returns the path that the machine reaches by `path`, in the arena; NULL: its links form a loop.
// The kernel would resolve an absolute link from the computer's root.
static const char *follow_links(arena_t *arena, const char *root, const char *path) {
    char *rest = arena_strdup(arena, path);
    const char *done = "";
    for (int links = 0; rest;) {
        const char *name = strsep(&rest, "/");
        char link[PATH_MAX] = "";
        if (streq(name, "..") && *done)
            done = arena_strndup(arena, done, (size_t)(strrchr(done, '/') - done));
        if (!*name || streq(name, ".") || streq(name, "..")) continue;
        if (readlink(arena_printf(arena, "%s%s/%s", root, done, name), link, sizeof link - 1) < 0) {
            done = arena_printf(arena, "%s/%s", done, name);
            continue;
        }
        if (++links > LINKS_MAX) return NULL;
        if (*link == '/') done = "";
        rest = arena_printf(arena, "%s/%s", link, or_empty(rest));
    }
    return *done ? done : "/";
}

static int by_length(const void *a, const void *b) {
    return (int)strlen(*(const char *const *)a) - (int)strlen(*(const char *const *)b);
}

// A folder comes before those in it, because it brings the links that they may pass.
static err_t show_mounted(const char *root, const site_access_t *access, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    site_access_t sorted = *access, reached = {0};
    err_t err = ERR_OK;
    qsort(sorted.folders, sorted.folders_len, sizeof *sorted.folders, by_length);
    for (size_t i = 0; !err && i < sorted.folders_len; i++) {
        const char *inside = follow_links(&arena, root, sorted.folders[i]);
        if (!inside) return why_errno(why, ELOOP, "--mount %s", sorted.folders[i]);
        err = site_access_add_folder(&reached, &arena, inside, why); // refuses a node's own folder
        if (!err)
            err = show_folder(sorted.folders[i], arena_printf(&arena, "%s%s", root, inside), why);
    }
    return err;
}

static err_t make_own_folders(const char *root, why_t *why) {
    static const char *const public[] = {"/tmp", "/var/tmp"};
    CLEANUP(free_charp) char *run = str_printf("%s/run", root);
    CLEANUP(free_charp) char *link = str_printf("%s/var/run", root);
    err_t err = fs_make_dirs(run, 0755, why);
    for (size_t i = 0; !err && i < LENGTH_OF(public); i++) {
        CLEANUP(free_charp) char *path = str_printf("%s%s", root, public[i]);
        err = fs_make_dirs(path, 0755, why);
        (void)chmod(path, S_ISVTX | ACCESSPERMS);
    }
    if (!err) (void)!symlink("/run", link);
    return err;
}

err_t machine_root_enter(const char *root, const char *shared, const site_access_t *access,
                         why_t *why) {
    CLEANUP(free_charp) char *old = str_printf("%s" OLD_ROOT, root);
    CLEANUP(free_charp) char *list = str_dup(shared);
    err_t err = fs_make_dirs(old, 0755, why);
    if (!err) err = show_folder(root, root, why);
    if (!err) err = make_own_folders(root, why);
    if (!err) err = show_kernel(root, why);
    for (const char *const *folder = dev_machine_system_folders; !err && *folder; folder++)
        err = show_system(root, *folder, why);
    for (char *rest = list; !err && rest;) err = show_shared(root, strsep(&rest, ":"), why);
    if (!err) err = show_mounted(root, access, why);
    if (!err && syscall(SYS_pivot_root, root, old)) return why_errno(why, errno, "change the root");
    return err;
}

err_t machine_root_finish(why_t *why) {
    if (chdir("/") || umount2(OLD_ROOT, MNT_DETACH) || rmdir(OLD_ROOT))
        return why_errno(why, errno, "leave the computer's root");
    // A start would wait for the computer's disks, which the machine does not have.
    if (mount("/dev/null", "/etc/fstab", NULL, MS_BIND, NULL) && errno != ENOENT)
        return why_errno(why, errno, "hide the computer's /etc/fstab");
    return ERR_OK;
}
