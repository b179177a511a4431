#include "runtime/io/beneath.h"
#include "runtime/base/text.h"
#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <sys/stat.h>
#include <unistd.h>

static int fail_with(int code) {
    errno = code;
    return -1;
}

// The folder gets its mode from mkdir. A later chmod could reach whatever has been put in its
// place. The unshare gives this thread a umask of its own.
static bool make_folder(int parent, const char *name, mode_t mode) {
    if (unshare(CLONE_FS)) return false;
    mode_t mask = umask(0);
    bool exists = mkdirat(parent, name, mode) == 0 || errno == EEXIST;
    umask(mask);
    return exists;
}

// `mode` NULL: a missing entry is an error.
static int open_entry(int parent, const char *name, const mode_t *mode) {
    enum { FLAGS = O_PATH | O_NOFOLLOW | O_CLOEXEC };
    struct stat found;
    if (streq(name, "..")) return fail_with(EXDEV);
    CLEANUP(close_fdp) int fd = openat(parent, name, FLAGS);
    if (fd < 0 && errno == ENOENT && mode && make_folder(parent, name, *mode))
        fd = openat(parent, name, FLAGS);
    if (fd < 0 || fstat(fd, &found)) return -1;
    return S_ISLNK(found.st_mode) ? fail_with(ELOOP) : x_steal_fd(&fd);
}

static int walk(const char *top, const char *below, const mode_t *mode) {
    CLEANUP(free_charp) char *names = str_dup(below);
    int fd = open(top, O_PATH | O_DIRECTORY | O_CLOEXEC);
    for (char *rest = names, *name; fd >= 0 && (name = strsep(&rest, "/"));) {
        if (!*name || streq(name, ".")) continue;
        CLEANUP(close_fdp) int parent = fd;
        fd = open_entry(parent, name, mode);
    }
    return fd;
}

int beneath_find(const char *top, const char *below) { return walk(top, below, NULL); }

int beneath_make(const char *top, const char *below, mode_t mode) {
    return walk(top, below, &mode);
}

// Without O_NONBLOCK, a lease of the file's owner would hold up the call for 45 s.
int beneath_reopen(int found, int flags) {
    struct stat about;
    if (fstat(found, &about)) return -1;
    if ((about.st_mode & S_IFMT) != (flags & O_DIRECTORY ? S_IFDIR : S_IFREG))
        return fail_with(ENXIO);
    return open(beneath_path(found).text, flags | O_NONBLOCK | O_CLOEXEC);
}

beneath_path_t beneath_path(int fd) {
    beneath_path_t path;
    snprintf(path.text, sizeof path.text, "/proc/thread-self/fd/%d", fd);
    return path;
}
