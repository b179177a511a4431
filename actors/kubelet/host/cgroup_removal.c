#include "actors/kubelet/host/cgroup_removal.h"
#include "actors/kubelet/host/host.h"
#include "runtime/base/fs.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <unistd.h>

enum { PROCS_MAX_BYTES = 32 << 20 }; // 2^22 process ids

// With cgroup v1 a frozen process does not exit. runc freezes a container while it sends signals.
static void thaw(const char *dir) {
    static const char thawed[] = "THAWED";
    CLEANUP(free_charp) char *path = str_printf("%s/freezer.state", dir);
    CLEANUP(close_fdp) int fd = open(path, O_WRONLY | O_CLOEXEC);
    if (fd >= 0) (void)!write(fd, thawed, strlen(thawed));
}

static void kill_processes(const char *dir) {
    CLEANUP(free_charp) char *path = str_printf("%s/cgroup.procs", dir);
    CLEANUP(text_done) text_t procs = TEXT_HEAP;
    if (fs_read(path, PROCS_MAX_BYTES, &procs, NULL)) return;
    for (char *rest = procs.at, *line; (line = strsep(&rest, "\n"));) {
        pid_t pid = (pid_t)strtol(line, NULL, 10); // 0: it is in another pid namespace
        if (pid > 0) (void)kill(pid, SIGKILL);
    }
    thaw(dir);
}

// Calls `remove` for each folder in `dir`, with `below` added to its path.
static bool remove_each(const char *dir, const char *below, bool (*remove)(const char *dir)) {
    DIR *list = opendir(dir);
    bool are_gone = true;
    if (!list) return true;
    for (const struct dirent *e; (e = readdir(list));) {
        if (e->d_type != DT_DIR || streq(e->d_name, ".") || streq(e->d_name, "..")) continue;
        CLEANUP(free_charp) char *path = str_printf("%s/%s%s", dir, e->d_name, below);
        are_gone &= remove(path);
    }
    closedir(list);
    return are_gone;
}

static bool remove_tree(const char *dir) {
    (void)remove_each(dir, "", remove_tree);
    if (rmdir(dir) == 0 || errno != EBUSY) return true;
    kill_processes(dir);
    return false;
}

bool cgroup_remove(const char *path) {
    assert(strlen(path) > 1); // never the root
    if (!host_has_cgroup_v2()) return remove_each(HOST_CGROUPS, path, remove_tree);
    CLEANUP(free_charp) char *dir = str_printf(HOST_CGROUPS "%s", path);
    return remove_tree(dir);
}
