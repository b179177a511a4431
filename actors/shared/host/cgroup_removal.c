#include "actors/shared/host/cgroup_removal.h"
#include "actors/shared/host/cgroup_version.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include "runtime/base/map.h"
#include "runtime/base/vec.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/pidfd.h>
#include <unistd.h>

enum { PROCS_MAX_BYTES = 32 << 20 }; // 2^22 process ids
enum { PIDFDS_MAX = 256, CONTAINER_ID_LEN = 64 };

// With cgroup v1 a frozen process does not exit. runc freezes a container while it sends signals.
static void thaw(const char *dir) {
    static const char thawed[] = "THAWED";
    CLEANUP(free_charp) char *path = str_printf("%s/freezer.state", dir);
    CLEANUP(close_fdp) int fd = open(path, O_WRONLY | O_CLOEXEC);
    if (fd >= 0) (void)!write(fd, thawed, strlen(thawed));
}

// A pid of 0 stands for a process in another pid namespace.
static void read_pids(const char *dir, imap_t *out) {
    CLEANUP(free_charp) char *path = str_printf("%s/cgroup.procs", dir);
    CLEANUP(text_done) text_t procs = TEXT_HEAP;
    if (fs_read(path, PROCS_MAX_BYTES, &procs, NULL)) return;
    for (char *rest = procs.at, *line; (line = strsep(&rest, "\n"));) {
        long pid = strtol(line, NULL, 10);
        if (pid > 0) imap_put(out, (uint64_t)pid, out);
    }
}

// Kills the next processes of `listed`. A pid may go to a process outside of the cgroup at any
// time, so the list is read again while a pidfd holds each process. Returns false at the end.
static bool kill_some(const char *dir, const imap_t *listed, size_t *at) {
    uint64_t pids[PIDFDS_MAX];
    int fds[PIDFDS_MAX];
    size_t len = 0;
    for (; len < PIDFDS_MAX && imap_next(listed, at, &pids[len], NULL); len++)
        fds[len] = pidfd_open((pid_t)pids[len], 0);
    CLEANUP(imap_done) imap_t members = {0};
    if (len) read_pids(dir, &members);
    for (size_t i = 0; i < len; i++) {
        if (imap_get(&members, pids[i])) (void)pidfd_send_signal(fds[i], SIGKILL, NULL, 0);
        close_fdp(&fds[i]);
    }
    return len == PIDFDS_MAX;
}

static void kill_processes(const char *dir) {
    CLEANUP(imap_done) imap_t listed = {0};
    read_pids(dir, &listed);
    for (size_t at = 0; kill_some(dir, &listed, &at);) {}
    thaw(dir);
}

// Calls `remove_one` for each folder in `dir`, with `below` added to its path.
static bool remove_each(const char *dir, const char *below, bool (*remove_one)(const char *dir)) {
    DIR *list = opendir(dir);
    bool are_gone = true;
    if (!list) return true;
    for (const struct dirent *e; (e = readdir(list));) {
        if (e->d_type != DT_DIR || streq(e->d_name, ".") || streq(e->d_name, "..")) continue;
        CLEANUP(free_charp) char *path = str_printf("%s/%s%s", dir, e->d_name, below);
        are_gone &= remove_one(path);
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

static bool is_container_id(const char *name) {
    return strlen(name) == CONTAINER_ID_LEN && !name[strspn(name, "0123456789abcdef")];
}

// With cgroup v1, every container has a cgroup in the hierarchy of devices.
Node__HostListCgroupsReply *cgroup_list_containers(const char *path, arena_t *arena) {
    DIR *list = opendir(
        arena_printf(arena, HOST_CGROUPS "%s%s", host_has_cgroup_v2() ? "" : "/devices", path));
    VEC(const char *) ids = {};
    for (const struct dirent *e; list && (e = readdir(list));)
        if (e->d_type == DT_DIR && is_container_id(e->d_name))
            vec_push(&ids, arena_strdup(arena, e->d_name));
    if (list) closedir(list);
    Node__HostListCgroupsReply *reply = msg_new(arena, &node__host_list_cgroups_reply__descriptor);
    reply->ids = ARENA_ARRAY(arena, const char *, ids.len + 1);
    for (size_t i = 0; i < ids.len; i++) reply->ids[reply->n_ids++] = ids.at[i];
    vec_done(&ids);
    return reply;
}
