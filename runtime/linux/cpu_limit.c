#include "runtime/linux/cpu_limit.h"
#include "runtime/base/arena.h"
#include "runtime/base/fs.h"
#include <pthread.h>

// Without a limit, cgroup v2 has "max PERIOD", and v1 has the quota -1.
static size_t limit_in(arena_t *arena, const char *folder, bool is_v2) {
    const char *quota =
        arena_printf(arena, "%s/%s", folder, is_v2 ? "cpu.max" : "cpu.cfs_quota_us");
    const char *period = is_v2 ? quota : arena_printf(arena, "%s/cpu.cfs_period_us", folder);
    int64_t quota_us = fs_number_after(quota, "");
    int64_t period_us = quota_us > 0 ? fs_number_after(period, is_v2 ? " " : "") : 0;
    return period_us > 0 ? (size_t)((quota_us - 1) / period_us + 1) : SIZE_MAX;
}

size_t cpu_limit_read(const char *membership, const char *mount) {
    CLEANUP(arena_done) arena_t arena = {0};
    size_t least = SIZE_MAX;
    for (char *rest = arena_strdup(&arena, membership), *path; (path = strsep(&rest, "\n"));) {
        (void)strsep(&path, ":"); // a line is NUMBER:CONTROLLERS:PATH
        const char *controllers = strsep(&path, ":");
        if (!path) continue;
        bool is_v2 = !*controllers;
        if (!is_v2 && !strstr(arena_printf(&arena, ",%s,", controllers), ",cpu,")) continue;
        for (char *end = path + strlen(path); end; end = strrchr(path, '/')) {
            *end = 0;
            const char *folder = arena_printf(&arena, "%s%s%s", mount, is_v2 ? "" : "/cpu", path);
            size_t limit = limit_in(&arena, folder, is_v2);
            if (limit < least) least = limit;
        }
    }
    return least;
}

static size_t own_limit;

static void read_own_limit(void) {
    char membership[4096];
    bool is_read = fs_read_start("/proc/self/cgroup", membership, sizeof membership);
    own_limit = is_read ? cpu_limit_read(membership, "/sys/fs/cgroup") : SIZE_MAX;
}

size_t cpu_limit_own(void) {
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    pthread_once(&once, read_own_limit);
    return own_limit;
}
