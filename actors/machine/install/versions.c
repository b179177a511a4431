#include "actors/machine/install/versions.h"
#include "actors/shared/bundle/bundle.h"
#include "actors/shared/bundle/single_file.h"
#include "runtime/base/clock.h"
#include "runtime/base/map.h"
#include "runtime/base/wait.h"
#include "runtime/io/tree_remove.h"
#include "runtime/linux/proc.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <unistd.h>

static const char *read_link(arena_t *arena, const char *path) {
    char target[PATH_MAX] = {0};
    return readlink(path, target, sizeof target - 1) > 0 ? arena_strdup(arena, target) : "";
}

const char *versions_current(arena_t *arena, const char *base) {
    return read_link(arena, arena_printf(arena, "%s/" BUNDLE_CURRENT, base));
}

const char *versions_own(void) { return bundle_folder() ? strrchr(bundle_folder(), '/') + 1 : ""; }

err_t versions_link(const char *target, const char *path, why_t *why) {
    CLEANUP(free_charp) char *fresh = str_printf("%s.new", path);
    CLEANUP(free_charp) char *folder = str_dup_n(path, (size_t)(strrchr(path, '/') - path));
    (void)unlink(fresh);
    if (symlink(target, fresh) || rename(fresh, path)) return why_errno(why, errno, "%s", path);
    CLEANUP(close_fdp) int fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    return fd < 0 || fsync(fd) ? why_errno(why, errno, "%s", folder) : ERR_OK;
}

// Adds the versions from which a process runs whose program has `part` in its path.
static bool find_used(arena_t *arena, const char *base, const char *part, map_t *used) {
    const char *prefix = arena_printf(arena, "%s/", base);
    CLEANUP(proc_walk_done) proc_walk_t walk = proc_walk_begin();
    if (!walk.folder) return false;
    for (pid_t pid; (pid = proc_walk_next(&walk));) {
        const char *program = read_link(arena, arena_printf(arena, "/proc/%d/exe", pid));
        if (!has_prefix(program, prefix)) continue;
        program += strlen(prefix);
        if (strstr(program, part))
            map_put(used, arena_strndup(arena, program, strcspn(program, "/")), used);
    }
    return true;
}

static err_t remove_others(arena_t *arena, const char *base, const map_t *kept, why_t *why) {
    DIR *dir = opendir(base);
    if (!dir) return why_errno(why, errno, "%s", base);
    err_t err = ERR_OK;
    for (const struct dirent *e; !err && (e = readdir(dir));) {
        const char *folder = arena_printf(arena, "%s/%s", base, e->d_name);
        if (single_file_is_name(e->d_name) && !map_get(kept, e->d_name) &&
            !access(arena_printf(arena, "%s/" BUNDLE_MARK, folder), F_OK))
            err = tree_remove(folder, TREE_MOUNTS_STAY, why);
    }
    closedir(dir);
    return err;
}

err_t versions_switch(const char *base, const char *name, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *before = versions_current(&arena, base);
    if (streq(before, name)) return ERR_OK;
    err_t err = versions_link(name, arena_printf(&arena, "%s/" BUNDLE_CURRENT, base), why);
    if (err) return err;
    map_t kept = {0};
    map_put(&kept, name, &kept);
    map_put(&kept, before, &kept);
    // A folder that stays takes only room, and the next switch tries again.
    if (find_used(&arena, base, "/", &kept)) (void)!remove_others(&arena, base, &kept, NULL);
    map_done(&kept);
    return ERR_OK;
}

bool versions_tool_is_outdated(const char *base, const char *tool) {
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(map_done) map_t used = {0};
    return find_used(&arena, base, arena_printf(&arena, "/tools/%s", tool), &used) &&
           map_len(&used) && !map_get(&used, versions_own());
}

err_t versions_check_unused(const char *base, why_t *why) {
    enum { EXIT_MS = 3000, TRY_AGAIN_MS = 100 }; // processes that were just killed take a moment
    int64_t deadline_ms = clock_monotonic_ms() + EXIT_MS;
    do {
        CLEANUP(arena_done) arena_t arena = {0};
        CLEANUP(map_done) map_t used = {0};
        if (find_used(&arena, base, "/tools/", &used) && !map_len(&used)) return ERR_OK;
    } while (wait_until(deadline_ms, TRY_AGAIN_MS));
    return why_set(why, ERR_CONFLICT,
                   "containerd or HAProxy still runs from %s, so the programs stay. If Troupe was "
                   "started with --data, name that folder here, too",
                   base);
}

err_t versions_remove_all(const char *base, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    (void)unlink(arena_printf(&arena, "%s/" BUNDLE_CURRENT, base));
    err_t err = remove_others(&arena, base, &(map_t){0}, why);
    // A link to another disk must still lead to a folder at the next installation.
    if (!*read_link(&arena, BUNDLE_BASE)) (void)rmdir(base);
    return err;
}
