#include "actors/kubelet/volumes/volume_use.h"
#include "actors/kubelet/volumes/mounts.h"
#include "runtime/base/fs.h"
#include "runtime/base/map.h"
#include "runtime/base/str_list.h"
#include "runtime/linux/mountinfo.h"
#include "runtime/linux/proc.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/openat2.h>
#include <signal.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <unistd.h>

// ---- loop devices -------------------------------------------------------------------------------
static char *first_line(arena_t *arena, const char *device, const char *file) {
    char line[PATH_MAX];
    (void)fs_read_start(arena_printf(arena, "/sys/block/%s/%s", device, file), line, sizeof line);
    line[strcspn(line, "\n")] = 0;
    return arena_printf(arena, "%s", line);
}

static int is_loop(const struct dirent *entry) { return has_prefix(entry->d_name, "loop"); }

// Returns the name of the device that has the file system.
static const char *top_device(arena_t *arena, const char *loop) {
    DIR *holders = opendir(arena_printf(arena, "/sys/block/%s/holders", loop));
    const char *name = loop;
    for (const struct dirent *e; holders && (e = readdir(holders));)
        if (has_prefix(e->d_name, "drbd")) name = arena_strdup(arena, e->d_name);
    if (holders) closedir(holders);
    return name;
}

volume_loops_t volume_loops(arena_t *arena, const char *root) {
    char *real CLEANUP(free_charp) = realpath(root, NULL);
    struct dirent **entries = NULL;
    int len = real ? scandir("/sys/block", &entries, is_loop, alphasort) : -1;
    if (len < 0) return (volume_loops_t){0};
    volume_loops_t loops = {.at = ARENA_ARRAY(arena, volume_loop_t, (size_t)len + 1)};
    loops.deleted = ARENA_ARRAY(arena, const char *, (size_t)len + 1);
    for (int i = 0; i < len; i++) {
        const char *name = entries[i]->d_name;
        char *file = first_line(arena, name, "loop/backing_file");
        if (has_prefix(file, real) && has_suffix(file, "/" VOLUME_IMAGE " (deleted)"))
            loops.deleted[loops.deleted_len++] = file + strlen(real);
        if (has_prefix(file, real) && file[strlen(real)] == '/' &&
            has_suffix(file, "/" VOLUME_IMAGE)) {
            file[strlen(file) - strlen("/" VOLUME_IMAGE)] = 0;
            name = top_device(arena, name);
            const char *errors = arena_printf(arena, "/sys/fs/ext4/%s/errors_count", name);
            loops.at[loops.len++] = (volume_loop_t){.folder = file,
                                                    .device = first_line(arena, name, "dev"),
                                                    .has_errors = fs_number_after(errors, "") > 0};
        }
        free(entries[i]);
    }
    free(entries);
    return loops;
}

bool volume_loops_have_deleted(const volume_loops_t *loops, const char *name) {
    CLEANUP(free_charp) char *file = str_printf("/%s/" VOLUME_IMAGE " (deleted)", name);
    return str_list_has(loops->deleted, loops->deleted_len, file);
}

const volume_loop_t *volume_loop_of(arena_t *arena, const char *folder) {
    const char *name = strrchr(folder, '/');
    char *parent CLEANUP(free_charp) = str_dup_n(folder, (size_t)(name - folder));
    char *real CLEANUP(free_charp) = realpath(parent, NULL);
    volume_loops_t loops = volume_loops(arena, parent);
    for (size_t i = 0; real && i < loops.len; i++)
        if (streq(loops.at[i].folder, arena_printf(arena, "%s%s", real, name))) return &loops.at[i];
    return NULL;
}

// ---- mounts -------------------------------------------------------------------------------------
// A folder as mountinfo names it, in whichever namespace it is mounted.
typedef struct {
    const char *device; // "8:1"
    const char *source; // the path inside the file system
} volume_place_t;

static const char *without_root(const char *path) { return streq(path, "/") ? "" : path; }

// Finds the mount that holds the folder's parent. Of two at one point the later covers the earlier.
// The device is NULL if there is none, as in a chroot.
static volume_place_t place_of(arena_t *arena, const char *folder) {
    char *path CLEANUP(free_charp) = mounts_resolve(folder);
    CLEANUP(mountinfo_done) mountinfo_reader_t table = mountinfo_open(MOUNTINFO_OWN);
    volume_place_t found = {0};
    size_t longest = 0;
    for (mountinfo_t mount; mountinfo_next(&table, &mount);) {
        if (!mounts_is_at_or_below(path, mount.point) || streq(path, mount.point) ||
            strlen(mount.point) < longest)
            continue;
        longest = strlen(mount.point);
        found.device = arena_strdup(arena, mount.device);
        found.source = arena_printf(arena, "%s%s", without_root(mount.source),
                                    path + strlen(without_root(mount.point)));
    }
    return found;
}

// A pod chooses the names in the source of its mounts by a subPath. So the whole source must be
// equal. Only if the folder's place is unknown, its name counts: that keeps the data.
static bool shows_folder(const mountinfo_t *mount, const volume_place_t *folder) {
    if (!folder->device) return strstr(mount->source, folder->source);
    return streq(mount->device, folder->device) &&
           mounts_is_at_or_below(mount->source, folder->source);
}

typedef bool volume_mount_test_t(pid_t pid, const mountinfo_t *mount, const void *context);

// ERR_NOT_FOUND: the thread has exited. The kernel answers EINVAL until its process is reaped.
static err_t search_table(const char *path, pid_t pid, volume_mount_test_t *test,
                          const void *context, bool *ret_is_found, why_t *why) {
    CLEANUP(mountinfo_done) mountinfo_reader_t table = mountinfo_open(path);
    if (!table.file && (errno == EINVAL || errno == ESRCH)) return ERR_NOT_FOUND;
    for (mountinfo_t mount; !*ret_is_found && mountinfo_next(&table, &mount);)
        *ret_is_found = test(pid, &mount, context);
    return *ret_is_found || mountinfo_is_at_end(&table) ? ERR_OK
                                                        : why_errno(why, errno, "read %s", path);
}

// The first thread of a process may have exited while others go on.
static err_t search_mounts(pid_t pid, volume_mount_test_t *test, const void *context,
                           bool *ret_is_found, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    *ret_is_found = false;
    err_t err = search_table(arena_printf(&arena, "/proc/%d/mountinfo", pid), pid, test, context,
                             ret_is_found, why);
    if (err != ERR_NOT_FOUND) return err;
    DIR *threads = opendir(arena_printf(&arena, "/proc/%d/task", pid));
    if (!threads && errno != ESRCH) err = why_errno(why, errno, "read /proc/%d/task", pid);
    for (const struct dirent *e; threads && err == ERR_NOT_FOUND && (e = readdir(threads));)
        err = search_table(arena_printf(&arena, "/proc/%d/task/%s/mountinfo", pid, e->d_name), pid,
                           test, context, ret_is_found, why);
    if (threads) closedir(threads);
    return err == ERR_NOT_FOUND ? ERR_OK : err;
}

// A process that cannot be examined counts as a user, unless /proc hides it from this account.
static pid_t find_user(volume_mount_test_t *test, const void *context) {
    CLEANUP(proc_walk_done) proc_walk_t walk = proc_walk_begin();
    if (!walk.folder) return getpid();
    for (pid_t pid; (pid = proc_walk_next(&walk));) {
        bool is_user = false;
        const err_t err = search_mounts(pid, test, context, &is_user, NULL);
        if (is_user || (err && err != ERR_PERMISSION)) return pid;
    }
    return 0;
}

typedef struct {
    volume_place_t folder;
    const volume_loop_t *loop;
} volume_data_t;

// The node's own mount of a sized volume has the source "/". Pods get folders below it.
static bool shows_data(pid_t pid, const mountinfo_t *mount, const void *context) {
    const volume_data_t *data = context;
    return shows_folder(mount, &data->folder) ||
           (data->loop && streq(mount->device, data->loop->device) && !streq(mount->source, "/"));
}

pid_t volume_user(const char *folder) {
    arena_t arena CLEANUP(arena_done) = {0};
    volume_data_t data = {place_of(&arena, folder), volume_loop_of(&arena, folder)};
    if (!data.folder.device) data.folder.source = strrchr(folder, '/');
    return find_user(shows_data, &data);
}

typedef struct {
    const char *device;
    ino_t inode;
} volume_inode_t;

// A pod can change the way to its mount point, so no link is followed.
static bool shows_inode(pid_t pid, const mountinfo_t *mount, const void *context) {
    const volume_inode_t *wanted = context;
    // The roots of many file systems have one inode number, and a root is no replaced folder.
    if (!streq(mount->device, wanted->device) || streq(mount->source, "/")) return false;
    const struct open_how how = {.flags = O_PATH | O_CLOEXEC,
                                 .resolve = RESOLVE_IN_ROOT | RESOLVE_NO_SYMLINKS};
    CLEANUP(free_charp) char *path = str_printf("/proc/%d/root", pid);
    CLEANUP(close_fdp) int root = open(path, O_PATH | O_CLOEXEC);
    CLEANUP(close_fdp)
    int mounted = (int)syscall(SYS_openat2, root, mount->point, &how, sizeof how);
    struct stat st;
    return !fstat(mounted, &st) && st.st_ino == wanted->inode;
}

pid_t volume_user_of_inode(const char *folder, ino_t inode) {
    arena_t arena CLEANUP(arena_done) = {0};
    const volume_inode_t wanted = {place_of(&arena, folder).device, inode};
    return wanted.device ? find_user(shows_inode, &wanted) : 0;
}

// ---- ending the users ---------------------------------------------------------------------------
static bool shows_device(pid_t pid, const mountinfo_t *mount, const void *context) {
    return streq(mount->device, context);
}

typedef struct {
    const char *device;
    imap_t killed;    // by pid
    map_t containers; // the text of /proc/PID/cgroup of each killed process
} volume_kill_t;

static void kill_done(volume_kill_t *k) {
    imap_done(&k->killed);
    map_done(&k->containers);
}

// `err` is that of reading one of its files.
static bool has_exited(int process, err_t err) {
    return err == ERR_NOT_FOUND ||
           (process >= 0 && syscall(SYS_pidfd_send_signal, process, 0, NULL, 0) && errno == ESRCH);
}

// After chroot a process shows no mount, but it can still write to its open files. So the other
// processes of a user's container are killed, too.
static err_t kill_if_user(volume_kill_t *k, pid_t pid, why_t *why) {
    enum { CGROUPS_MAX_BYTES = 64 << 10 };
    CLEANUP(text_done) text_t cgroups = TEXT_HEAP;
    CLEANUP(free_charp) char *path = str_printf("/proc/%d", pid);
    // The descriptor never refers to a later process with the same pid.
    CLEANUP(close_fdp) int process = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    CLEANUP(close_fdp)
    int file = process < 0 ? -1 : openat(process, "cgroup", O_RDONLY | O_NOFOLLOW | O_CLOEXEC);
    err_t err = file < 0 ? why_errno(why, errno, "read %s/cgroup", path)
                         : fs_read_fd(file, path, CGROUPS_MAX_BYTES, &cgroups, why);
    if (err) return has_exited(process, err) ? ERR_OK : err;
    if (!strstr(text_str(&cgroups), "/kubepods")) return ERR_OK;
    const bool is_known = map_get(&k->containers, text_str(&cgroups));
    bool is_user = is_known;
    if (!is_known) err = search_mounts(pid, shows_device, k->device, &is_user, why);
    if (err || !is_user) return err;
    if (!is_known) map_put(&k->containers, text_str(&cgroups), k);
    imap_put(&k->killed, (uint64_t)pid, k);
    return syscall(SYS_pidfd_send_signal, process, SIGKILL, NULL, 0) && errno != ESRCH
               ? why_errno(why, errno, "kill process %d", pid)
               : ERR_OK;
}

// A process may fork during a pass, so the last pass must find no new one.
err_t volume_kill_pods(dev_t device, why_t *why) {
    CLEANUP(free_charp) char *numbers = str_printf("%u:%u", major(device), minor(device));
    CLEANUP(kill_done) volume_kill_t k = {.device = numbers};
    err_t err = ERR_OK;
    for (size_t before = SIZE_MAX; !err && before != imap_len(&k.killed);) {
        before = imap_len(&k.killed);
        CLEANUP(proc_walk_done) proc_walk_t walk = proc_walk_begin();
        if (!walk.folder) return why_errno(why, errno, "read /proc");
        for (pid_t pid; !err && (pid = proc_walk_next(&walk));) err = kill_if_user(&k, pid, why);
    }
    return err;
}
