#include "runtime/linux/own_process.h"
#include "runtime/base/fs.h"
#include "runtime/linux/dev_machine.h"
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

enum { FILE_MAX_BYTES = 64 << 10 };

// Sends nothing to a file server: the root folder of a container may hang.
static bool is_same_file(int process, const char *name, const char *path) {
    struct statx theirs, ours;
    return !statx(process, name, AT_STATX_DONT_SYNC, STATX_INO, &theirs) &&
           !statx(AT_FDCWD, path, AT_STATX_DONT_SYNC, STATX_INO, &ours) &&
           theirs.stx_ino == ours.stx_ino && theirs.stx_dev_major == ours.stx_dev_major &&
           theirs.stx_dev_minor == ours.stx_dev_minor;
}

// A kernel may lack a kind of namespace.
static bool shares_namespace(int process, const char *name) {
    CLEANUP(free_charp) char *ours = str_printf("/proc/thread-self/%s", name);
    return is_same_file(process, name, ours) || access(ours, F_OK) != 0;
}

static int open_process(pid_t pid) {
    CLEANUP(free_charp) char *path = str_printf("/proc/%d", (int)pid);
    return open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
}

// A pod with hostPID shares the first two namespaces. The mount namespace alone does not decide,
// because Troupe may have started the program in a new one.
int own_process_open(pid_t pid, const char *chroot) {
    CLEANUP(close_fdp) int process = open_process(pid);
    if (process < 0 || !shares_namespace(process, "ns/pid") ||
        !shares_namespace(process, "ns/user"))
        return -1;
    bool is_own = shares_namespace(process, "ns/mnt") || is_same_file(process, "root", "/") ||
                  (chroot && is_same_file(process, "root", chroot));
    return is_own ? x_steal_fd(&process) : -1;
}

static err_t read_file(int process, const char *name, text_t *out) {
    CLEANUP(close_fdp) int fd = openat(process, name, O_RDONLY | O_CLOEXEC);
    return fd < 0 ? ERR_NOT_FOUND : fs_read_fd(fd, name, FILE_MAX_BYTES, out, NULL);
}

// The parent of a container's first process is its shim, which has the sandbox's id as an argument.
static bool is_child_of_shim(int process, const char *id) {
    CLEANUP(text_done) text_t status = TEXT_HEAP;
    CLEANUP(text_done) text_t arguments = TEXT_HEAP;
    const char *line = read_file(process, "status", &status) ? NULL : strstr(status.at, "\nPPid:");
    if (!line || !*id) return false;
    CLEANUP(close_fdp)
    int shim = own_process_open((pid_t)strtol(line + strlen("\nPPid:"), NULL, 10), NULL);
    return shim >= 0 && !own_process_arguments(shim, &arguments) &&
           memmem(text_str(&arguments), arguments.len, id, strlen(id));
}

int own_process_open_container(pid_t pid, const char *id, const char *sandbox_id) {
    CLEANUP(close_fdp) int process = open_process(pid);
    CLEANUP(text_done) text_t cgroups = TEXT_HEAP;
    if (process < 0 || !*id || read_file(process, "cgroup", &cgroups)) return -1;
    // A machine of `troupe dev` may have no cgroups.
    const bool is_inside = strstr(text_str(&cgroups), id) ||
                           (dev_machine_is() && is_child_of_shim(process, sandbox_id));
    return is_inside ? x_steal_fd(&process) : -1;
}

int own_process_namespace(int process, const char *kind) {
    CLEANUP(free_charp) char *name = str_printf("ns/%s", kind);
    return openat(process, name, O_RDONLY | O_CLOEXEC);
}

bool own_process_is_of_caller(int process) {
    CLEANUP(text_done) text_t status = TEXT_HEAP;
    CLEANUP(free_charp) char *line = str_printf("\nUid:\t%u\t", (unsigned)getuid());
    return !read_file(process, "status", &status) && strstr(text_str(&status), line);
}

err_t own_process_arguments(int process, text_t *out) { return read_file(process, "cmdline", out); }
