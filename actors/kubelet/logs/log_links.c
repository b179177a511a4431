#include "actors/kubelet/logs/log_links.h"
#include "runtime/base/fs.h"
#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <unistd.h>

const char *log_links_default_dir(arena_t *arena, const char *pod_log_dir) {
    size_t len = strlen(pod_log_dir);
    while (len && pod_log_dir[len - 1] == '/') len--;
    while (len && pod_log_dir[len - 1] != '/') len--;
    return arena_printf(arena, "%.*scontainers", (int)len, pod_log_dir);
}

const char *log_links_name(arena_t *arena, const char *pod, const char *ns, const char *container,
                           const char *id) {
    const char *whole = arena_printf(arena, "%s_%s_%s-%s", pod, ns, container, id);
    return arena_printf(arena, "%.*s.log", (int)(NAME_MAX - strlen(".log")), whole);
}

// A name that was cut lacks the container's id, so its link may lead to an earlier attempt.
static err_t make_link(const char *dir, const Node__LogLink *link, why_t *why) {
    CLEANUP(free_charp) char *path = str_printf("%s/%s", dir, link->name);
    char target[PATH_MAX] = "";
    ssize_t len = readlink(path, target, sizeof target - 1);
    if (len > 0 && streq(target, link->target)) return ERR_OK;
    if (len > 0) (void)unlink(path);
    err_t err = fs_make_dirs(dir, 0755, why);
    if (!err && symlink(link->target, path)) err = why_errno(why, errno, "make the link %s", path);
    return err;
}

err_t log_links_make(const char *dir, const Node__HostLinkLogs *wanted, why_t *why) {
    err_t first = ERR_OK;
    for (size_t i = 0; i < wanted->n_links; i++) {
        const Node__LogLink *link = wanted->links[i];
        if (strchr(link->name, '/') || access(link->target, F_OK)) continue;
        err_t err = make_link(dir, link, first ? NULL : why);
        if (!first) first = err;
    }
    return first;
}

static bool is_missing(const char *path) { return access(path, F_OK) && errno == ENOENT; }

void log_links_remove_broken(const char *dir, const char *pod_log_dir) {
    CLEANUP(free_charp) char *below = str_printf("%s/", pod_log_dir);
    DIR *links = opendir(dir);
    if (!links) return;
    for (const struct dirent *e; (e = readdir(links));) {
        char target[PATH_MAX] = "";
        if (readlinkat(dirfd(links), e->d_name, target, sizeof target - 1) < 0) continue;
        if (!has_prefix(target, below) || !is_missing(target)) continue;
        // During a rotation only the renamed file exists.
        CLEANUP(free_charp) char *rotated = str_printf("%s.1", target);
        if (is_missing(rotated)) (void)unlinkat(dirfd(links), e->d_name, 0);
    }
    closedir(links);
}
