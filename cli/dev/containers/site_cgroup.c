#include "cli/dev/containers/site_cgroup.h"
#include "actors/shared/host/cgroup_removal.h"
#include "runtime/base/fs.h"
#include <errno.h>
#include <sys/stat.h>
#include <unistd.h>

#define CGROUPS "/sys/fs/cgroup"

enum { TEXT_BYTES = 4096 };

static err_t put(const char *cgroup, const char *file, const char *text, why_t *why) {
    CLEANUP(free_charp) char *path = str_printf("%s/%s", cgroup, file);
    return fs_write(path, text, strlen(text), why);
}

static err_t move_below(const char *cgroup, const char *name, pid_t pid, why_t *why) {
    CLEANUP(free_charp) char *child = str_printf("%s/%s", cgroup, name);
    CLEANUP(free_charp) char *number = str_printf("%d", pid);
    if (mkdir(child, 0755) && errno != EEXIST)
        return why_errno(why, errno, "make cgroup %s", child);
    return put(child, "cgroup.procs", number, why);
}

static void pass_controllers_on(const char *cgroup) {
    static const char *const controllers[] = {"+cpu", "+memory", "+pids", "+cpuset", "+io"};
    for (size_t i = 0; i < LENGTH_OF(controllers); i++)
        (void)!put(cgroup, "cgroup.subtree_control", controllers[i], NULL);
}

const char *site_cgroup_take(arena_t *arena) {
    char text[TEXT_BYTES];
    if (!fs_read_start("/proc/self/cgroup", text, sizeof text) || !has_prefix(text, "0::/"))
        return NULL;
    const char *path = text + strlen("0::");
    const char *own = arena_printf(arena, CGROUPS "%.*s", (int)strcspn(path, "\n"), path);
    if (!fs_read_start(arena_printf(arena, "%s/cgroup.procs", own), text, sizeof text) ||
        !streq(text, arena_printf(arena, "%d\n", getpid())) ||
        !fs_read_start(arena_printf(arena, "%s/cgroup.controllers", own), text, sizeof text) ||
        !strstr(text, "memory") || move_below(own, "dev", 0, NULL))
        return NULL;
    pass_controllers_on(own);
    return own;
}

err_t site_cgroup_add(const char *own, const char *machine, pid_t pid, why_t *why) {
    site_cgroup_remove(own, machine);
    return move_below(own, machine, pid, why);
}

err_t site_cgroup_leave_root(why_t *why) {
    const err_t err = move_below(CGROUPS, "init", 0, why);
    if (!err) pass_controllers_on(CGROUPS);
    return err;
}

void site_cgroup_remove(const char *own, const char *machine) {
    CLEANUP(free_charp) char *cgroup = str_printf("%s/%s", own, machine);
    (void)cgroup_remove(cgroup + strlen(CGROUPS));
}
