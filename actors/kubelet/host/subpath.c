#include "actors/kubelet/host/subpath.h"
#include "actors/kubelet/volumes/mounts.h"
#include "runtime/base/text.h"
#include "runtime/io/beneath.h"
#include <errno.h>
#include <fcntl.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

// Returns the rest of a path that is the folder or lies below it, or NULL.
static const char *rest_below(const char *path, const char *folder) {
    size_t len = streq(folder, "/") ? 0 : strlen(folder);
    return !strncmp(path, folder, len) && (!path[len] || path[len] == '/') ? path + len : NULL;
}

// Returns the sub-path without the links that stay inside its volume. Other links remain in it.
static char *resolve_links(const char *volume, const char *below) {
    char *top CLEANUP(free_charp) = realpath(volume, NULL);
    // The end of the path may not exist yet.
    for (size_t len = strlen(below); top && len;) {
        char *start CLEANUP(free_charp) = str_printf("%s/%.*s", top, (int)len, below);
        char *real CLEANUP(free_charp) = realpath(start, NULL);
        const char *rest = real ? rest_below(real, top) : NULL;
        if (rest) return str_printf("%s%s", rest, below + len);
        if (real) break;
        while (len && below[--len] != '/') {}
    }
    return str_dup(below);
}

static err_t open_subpath(const Node__HostStep *step, int *ret_fd, why_t *why) {
    CLEANUP(free_charp) char *resolved = resolve_links(step->path, step->below);
    CLEANUP(close_fdp) int top = beneath_find(step->path, "");
    struct stat volume;
    if (top < 0 || fstat(top, &volume)) return why_errno(why, errno, "%s", step->path);
    // A container that may write to the volume may write to its sub-paths.
    *ret_fd = beneath_make(beneath_path(top).text, resolved, volume.st_mode & ALLPERMS);
    if (*ret_fd >= 0) return ERR_OK;
    if (errno == EXDEV)
        return why_set(why, ERR_INVALID, "subPath \"%s\" must not leave its volume", step->below);
    return why_set(why, ERR_INVALID, "subPath \"%s\" cannot be followed: %s", step->below,
                   errno == ELOOP ? "a link leads to nothing in the volume" : strerror(errno));
}

// The path is POD/subpaths/CONTAINER/N. POD is not made: the pod may have been removed while this
// thread waited for the volume.
static err_t make_parents(const char *path, why_t *why) {
    CLEANUP(free_charp) char *container = str_dup_n(path, (size_t)(strrchr(path, '/') - path));
    CLEANUP(free_charp) char *all = str_dup(container);
    *strrchr(all, '/') = 0;
    if ((mkdir(all, 0755) && errno != EEXIST) || (mkdir(container, 0750) && errno != EEXIST))
        return why_errno(why, errno, "make folder %s", container);
    return ERR_OK;
}

static err_t make_mount_point(const char *path, bool is_folder, why_t *why) {
    err_t err = make_parents(path, why);
    if (err) return err;
    // An earlier container has left its mount. The sub-path may have been a file then.
    while (umount2(path, MNT_DETACH | UMOUNT_NOFOLLOW) == 0) {}
    (void)remove(path);
    // In a copy of the data folder it stays, with the files that `cp` has found in the mount.
    if (is_folder)
        return mkdir(path, 0750) && errno != EEXIST ? why_errno(why, errno, "%s", path) : ERR_OK;
    CLEANUP(close_fdp) int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0640);
    return fd < 0 ? why_errno(why, errno, "%s", path) : ERR_OK;
}

static err_t open_and_mount(void *arg, why_t *why) {
    const Node__HostStep *step = arg;
    CLEANUP(close_fdp) int fd = -1;
    struct stat found;
    err_t err = open_subpath(step, &fd, why);
    if (err || is_empty(step->mount_at)) return err;
    if (fstat(fd, &found)) return why_errno(why, errno, "subPath \"%s\"", step->below);
    err = make_mount_point(step->mount_at, S_ISDIR(found.st_mode), why);
    if (!err && mount(beneath_path(fd).text, step->mount_at, NULL, MS_BIND, NULL))
        err = why_errno(why, errno, "mount subPath \"%s\"", step->below);
    return err;
}

err_t subpath_mount(const Node__HostStep *step, pid_t mounts_of, why_t *why) {
    return mounts_call(mounts_of, open_and_mount, (void *)step, why);
}
