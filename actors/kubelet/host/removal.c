#include "actors/kubelet/host/removal.h"
#include "runtime/base/clock.h"
#include "runtime/base/log.h"
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

void removal_init(removal_t *r, const char *trash) {
    // So that names of an earlier process are rarely met again.
    *r = (removal_t){.trash = str_dup(trash), .number = (uint64_t)clock_wall_ms() << 20};
}

void removal_done(removal_t *r) {
    tree_removal_destroy(&r->current);
    free(r->trash);
    r->trash = NULL;
}

// Moves an entry of a folder into the trash folder, under a name that is free there.
static bool move(removal_t *r, int from_fd, const char *name, int trash_fd) {
    char target[32];
    do {
        snprintf(target, sizeof target, "%016llx", (unsigned long long)r->number++);
        if (renameat(from_fd, name, trash_fd, target) == 0) return true;
    } while (errno == ENOTEMPTY || errno == EEXIST || errno == ENOTDIR);
    return false;
}

err_t removal_add(removal_t *r, const char *path, why_t *why) {
    if (mkdir(r->trash, 0700) && errno != EEXIST)
        return why_errno(why, errno, "make folder %s", r->trash);
    int trash_fd CLEANUP(close_fdp) = open(r->trash, O_PATH | O_DIRECTORY | O_CLOEXEC);
    if (trash_fd < 0) return why_errno(why, errno, "%s", r->trash);
    if (!move(r, AT_FDCWD, path, trash_fd) && errno != ENOENT)
        return why_errno(why, errno, "move %s to %s", path, r->trash);
    r->has_grown = true;
    return ERR_OK;
}

// One line, however many files stay, and not again while they do.
static void finish(removal_t *r) {
    why_t why;
    bool has_failed = tree_removal_result(r->current, &why) != ERR_OK;
    if (has_failed && !r->has_warned) log_warn("host", "%s", why.text);
    r->has_warned = has_failed;
    tree_removal_destroy(&r->current);
}

bool removal_step(removal_t *r, int64_t budget_us) {
    int64_t end_us = clock_monotonic_us() + budget_us;
    if (!r->current) {
        r->current = tree_removal_new(r->trash, TREE_MOUNTS_DETACH);
        r->has_grown = false;
    }
    while (tree_removal_step(r->current))
        if (clock_monotonic_us() >= end_us) return true;
    finish(r);
    return r->has_grown;
}
