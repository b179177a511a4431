#include "actors/kubelet/host/pod_logs.h"
#include "actors/kubelet/host/host.h"
#include "runtime/base/fs.h"
#include "runtime/io/beneath.h"
#include <errno.h>
#include <fcntl.h>

enum { FOLDER_MODE = 0755 };

const char *pod_logs_rest(const char *log_dir, const char *path) {
    size_t len = strlen(log_dir);
    return has_prefix(path, log_dir) && path[len] == '/' ? path + len + 1 : NULL;
}

static err_t make_folder(const char *log_dir, const char *rest, why_t *why) {
    err_t err = fs_make_dirs(log_dir, FOLDER_MODE, why);
    if (err) return err;
    CLEANUP(close_fdp) int found = beneath_make(log_dir, rest, FOLDER_MODE);
    CLEANUP(close_fdp) int folder = found < 0 ? -1 : beneath_reopen(found, O_DIRECTORY);
    if (folder >= 0) return ERR_OK;
    if (errno != ELOOP && errno != ENXIO)
        return why_errno(why, errno, "make folder %s/%s", log_dir, rest);
    return why_set(why, ERR_INVALID, "%s/%s has a link or a file in place of a folder; delete that",
                   log_dir, rest);
}

err_t pod_logs_prepare(arena_t *arena, const char *log_dir, Node__HostPrepare *wanted, why_t *why) {
    const Node__HostPrepare all = *wanted;
    wanted->steps = ARENA_ARRAY(arena, Node__HostStep *, all.n_steps + 1);
    wanted->n_steps = 0;
    for (size_t i = 0; i < all.n_steps; i++) {
        Node__HostStep *step = all.steps[i];
        const char *rest = pod_logs_rest(log_dir, step->path);
        if (!rest || step->kind != NODE__HOST_STEP__KIND__DIRECTORY) {
            wanted->steps[wanted->n_steps++] = step;
            continue;
        }
        err_t err = make_folder(log_dir, rest, why);
        if (err) return err;
    }
    return ERR_OK;
}

static void remove_entry(arena_t *arena, const char *log_dir, const char *rest) {
    const char *slash = strrchr(rest, '/'), *name = slash ? slash + 1 : rest;
    CLEANUP(close_fdp)
    int parent = beneath_find(log_dir, arena_strndup(arena, rest, (size_t)(name - rest)));
    if (parent >= 0)
        host_remove_folder(arena_printf(arena, "%s/%s", beneath_path(parent).text, name));
}

bool pod_logs_remove(arena_t *arena, const char *log_dir, Node__HostRemove *wanted) {
    const Node__HostRemove all = *wanted;
    wanted->paths = ARENA_ARRAY(arena, const char *, all.n_paths + 1);
    wanted->n_paths = 0;
    for (size_t i = 0; i < all.n_paths; i++) {
        const char *rest = pod_logs_rest(log_dir, all.paths[i]);
        if (rest)
            remove_entry(arena, log_dir, rest);
        else
            wanted->paths[wanted->n_paths++] = all.paths[i];
    }
    return wanted->n_paths < all.n_paths;
}
