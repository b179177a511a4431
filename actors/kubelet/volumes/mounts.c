#include "actors/kubelet/volumes/mounts.h"
#include "runtime/base/log.h"
#include "runtime/base/text.h"
#include "runtime/base/vec.h"
#include "runtime/linux/mountinfo.h"
#include "runtime/linux/own_process.h"
#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

// A side thread may use a pid long after it was found. If a container's process has the pid by
// then, its namespace would give the pod our mounts, and us the pod's programs.
static int open_namespace(pid_t pid) {
    if (!pid) return open("/proc/thread-self/ns/mnt", O_RDONLY | O_CLOEXEC);
    int process CLEANUP(close_fdp) = own_process_open(pid, NULL);
    if (process >= 0) return own_process_namespace(process, "mnt");
    errno = ESRCH;
    return -1;
}

bool mounts_differ(pid_t pid) {
    int ours CLEANUP(close_fdp) = open_namespace(0);
    int theirs CLEANUP(close_fdp) = open_namespace(pid);
    struct stat a, b;
    return !fstat(ours, &a) && !fstat(theirs, &b) && a.st_ino != b.st_ino;
}

err_t mounts_call(pid_t pid, err_t (*call)(void *arg, why_t *why), void *arg, why_t *why) {
    if (!pid) return call(arg, why);
    int ours CLEANUP(close_fdp) = open_namespace(0);
    int theirs CLEANUP(close_fdp) = open_namespace(pid);
    if (ours < 0 || theirs < 0)
        return why_errno(why, errno, "mount namespace of process %d", (int)pid);
    // A thread that shares these attributes with others may not change its namespace.
    if (unshare(CLONE_FS) || setns(theirs, CLONE_NEWNS))
        return why_errno(why, errno, "enter the mount namespace of process %d", (int)pid);
    err_t err = call(arg, why);
    int left = setns(ours, CLONE_NEWNS);
    assert(left == 0); // this thread has just been there
    (void)left;
    return err;
}

bool mounts_has(const char *path) {
    // A bind mount may have the device of its parent. Linux 5.8 and later report it.
    struct statx found;
    if (!statx(AT_FDCWD, path, 0, 0, &found) && found.stx_attributes_mask & STATX_ATTR_MOUNT_ROOT)
        return found.stx_attributes & STATX_ATTR_MOUNT_ROOT;
    char *parent CLEANUP(free_charp) = str_printf("%s/..", path);
    struct stat here, above;
    return !stat(path, &here) && !stat(parent, &above) && here.st_dev != above.st_dev;
}

typedef struct {
    const char *path;
    int fd; // a copy of the mount at `path` that is attached nowhere; -1: none
} mount_copy_t;

static err_t copy_mount(void *arg, why_t *why) {
    mount_copy_t *copy = arg;
    if (copy->fd >= 0 || !mounts_has(copy->path)) return ERR_OK;
    copy->fd = open_tree(AT_FDCWD, copy->path, OPEN_TREE_CLONE | OPEN_TREE_CLOEXEC);
    return copy->fd < 0 ? why_errno(why, errno, "copy the mount at %s", copy->path) : ERR_OK;
}

static err_t attach_mount(void *arg, why_t *why) {
    const mount_copy_t *copy = arg;
    if (mounts_has(copy->path) ||
        move_mount(copy->fd, "", AT_FDCWD, copy->path, MOVE_MOUNT_F_EMPTY_PATH) == 0)
        return ERR_OK;
    return why_errno(why, errno, "mount %s", copy->path);
}

err_t mounts_share(pid_t pid, const char *path, err_t (*mount_it)(void *arg, why_t *why), void *arg,
                   why_t *why) {
    if (!pid) return mount_it(arg, why);
    mount_copy_t copy = {path, -1};
    err_t err = mounts_call(pid, copy_mount, &copy, why);
    bool runtime_has_it = copy.fd >= 0;
    if (!err && !runtime_has_it) err = mount_it(arg, why);
    if (!err) err = copy_mount(&copy, why);
    if (!err) err = mounts_call(runtime_has_it ? 0 : pid, attach_mount, &copy, why);
    close_fdp(&copy.fd);
    return err;
}

bool mounts_is_at_or_below(const char *path, const char *folder) {
    size_t len = streq(folder, "/") ? 0 : strlen(folder);
    return !strncmp(path, folder, len) && (!path[len] || path[len] == '/');
}

char *mounts_resolve(const char *path) {
    const char *name = strrchr(path, '/');
    char *parent CLEANUP(free_charp) = str_dup_n(path, name ? (size_t)(name - path) : 0);
    char *real CLEANUP(free_charp) = realpath(parent, NULL);
    return real ? str_printf("%s%s", streq(real, "/") ? "" : real, name) : str_dup(path);
}

// Selects the mounts of a device, or else those at and below a folder.
typedef struct {
    dev_t device;
    const char *folder; // with a device: only the mount at this folder; may be NULL
    bool unmounts;
    size_t found;
} mount_search_t;

static bool is_selected(const mount_search_t *search, const char *folder,
                        const mountinfo_t *mount) {
    char device[32];
    snprintf(device, sizeof device, "%u:%u", major(search->device), minor(search->device));
    if (search->device)
        return streq(mount->device, device) && (!folder || streq(mount->point, folder));
    return folder && !streq(folder, "/") && mounts_is_at_or_below(mount->point, folder);
}

static err_t search_mounts(void *arg, why_t *why) {
    mount_search_t *search = arg;
    char *folder CLEANUP(free_charp) = search->folder ? mounts_resolve(search->folder) : NULL;
    CLEANUP(mountinfo_done) mountinfo_reader_t table = mountinfo_open(MOUNTINFO_OWN);
    VEC(char *) points = {0};
    for (mountinfo_t mount; mountinfo_next(&table, &mount);)
        if (is_selected(search, folder, &mount)) vec_push(&points, str_dup(mount.point));
    search->found = points.len;
    for (size_t i = points.len; i-- > 0;) {
        if (search->unmounts && umount2(points.at[i], MNT_DETACH | UMOUNT_NOFOLLOW))
            log_warn("host", "unmount %s: %s", points.at[i], strerror(errno));
        free(points.at[i]);
    }
    vec_done(&points);
    return ERR_OK;
}

static size_t search_in(pid_t pid, mount_search_t search) {
    why_t why;
    if (mounts_call(pid, search_mounts, &search, &why)) log_warn("host", "%s", why.text);
    return search.found;
}

void mounts_remove(pid_t pid, const char *path) {
    (void)search_in(pid, (mount_search_t){.folder = path, .unmounts = true});
}

bool mounts_has_device(pid_t pid, dev_t device, const char *path) {
    return search_in(pid, (mount_search_t){.device = device, .folder = path}) > 0;
}

void mounts_remove_device(pid_t pid, dev_t device) {
    (void)search_in(pid, (mount_search_t){.device = device, .unmounts = true});
}
