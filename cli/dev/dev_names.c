#include "cli/dev/dev_names.h"
#include "actors/machine/topology/lock.h"
#include "cli/dev/dev_folder.h"
#include "cli/dev/dev_record.h"
#include "cli/dev/dev_session.h"
#include "runtime/api/print/table.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/str_list.h"
#include "runtime/base/vec.h"
#include "runtime/base/wait.h"
#include "runtime/linux/dev_machine.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <limits.h>
#include <signal.h>
#include <sys/pidfd.h>
#include <sys/prctl.h>
#include <unistd.h>

#define STOPPING "stopping" // in the folder, from a stop until the next start

enum { NAME_MAX_BYTES = 20, LEFTOVER_WAIT_MS = 5000, END_WAIT_MS = 300 * 1000, POLL_MS = 5 };

// Returns the process that keeps the cluster; 0: it does not run.
static pid_t keeper_of(const char *link) {
    CLEANUP(free_charp) char *lock = str_printf("%s.lock", link);
    pid_t pid;
    return lock_holder(lock, &pid, NULL) ? 0 : pid;
}

// Another keeper may follow at once.
static err_t await_end(const char *name, const char *link, pid_t pid, why_t *why) {
    const int64_t deadline_ms = clock_monotonic_ms() + END_WAIT_MS;
    while (pid && keeper_of(link) == pid)
        if (!wait_until(deadline_ms, POLL_MS))
            return why_set(why, ERR_TIMEOUT, "process %d of the cluster %s does not end", pid,
                           name);
    return ERR_OK;
}

// A name is free only if its folder is disposable, or was a temporary one and is gone. Any other
// folder may have the user's data, also if it is missing now or cannot be read.
static bool is_kept(const char *link) {
    char target[PATH_MAX] = "";
    if (fs_is_missing(link) || dev_folder_is_disposable(link)) return false;
    return readlink(link, target, sizeof target - 1) < 0 || !dev_folder_is_temporary_name(target) ||
           !access(link, F_OK) || errno != ENOENT;
}

// A reboot or a kill of all its processes leaves the files also of a cluster that is not kept.
static void remove_leftovers(const char *link) {
    CLEANUP(free_charp) char *folder = realpath(link, NULL);
    if (is_kept(link)) return;
    if (folder) dev_folder_remove_if_abandoned(folder);
    (void)unlink(link);
}

// Moves a stopped cluster of release 0.4.0 out of the cache. Its link moves last, so an interrupted
// move goes on at the next call. Returns false if the cluster must be used where it is.
static bool move_from_cache(arena_t *arena, const char *former, const char *link) {
    const char *state = dev_folder_state(arena);
    char target[PATH_MAX] = "";
    if (keeper_of(former)) return false;
    remove_leftovers(former);
    if (fs_is_missing(former)) return true;
    if (readlink(former, target, sizeof target - 1) < 0 || !has_prefix(target, "../") ||
        !dev_folder_fits_in(state) ||
        fs_make_dirs(arena_printf(arena, "%s/clusters", state), 0700, nullptr))
        return false;
    const char *name = target + strlen("../"), *folder = arena_printf(arena, "%s/%s", state, name);
    if (rename(arena_printf(arena, "%s/%s", dev_folder_cache(arena), name), folder) &&
        errno == EXDEV && fs_is_missing(folder))
        (void)fprintf(stderr,
                      "warning: cache cleaners can delete the cluster %s. Move it: mv %s/%s %s\n",
                      basename(former), dev_folder_cache(arena), name, state);
    if (fs_is_missing(folder)) return false;
    if (fs_write(arena_printf(arena, "%s.lock", link), "", 0, nullptr) || symlink(target, link))
        return false;
    (void)unlink(former);
    return true;
}

static err_t link_of(arena_t *arena, const char *name, const char **ret_link, why_t *why) {
    const char *state = dev_folder_state(arena), *cache = dev_folder_cache(arena);
    if (!state) return why_set(why, ERR_INVALID, "a named cluster needs HOME or XDG_STATE_HOME");
    if (!*name || *name == '-' || strlen(name) > NAME_MAX_BYTES ||
        name[strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789-")])
        return why_set(why, ERR_USAGE, "\"%s\": a name has up to %d small letters, digits and -",
                       name, NAME_MAX_BYTES);
    *ret_link = arena_printf(arena, "%s/clusters/%s", state, name);
    if (!cache || !fs_is_missing(*ret_link)) return ERR_OK;
    const char *former = arena_printf(arena, "%s/clusters/%s", cache, name);
    if (!fs_is_missing(former) && !move_from_cache(arena, former, *ret_link)) *ret_link = former;
    return ERR_OK;
}

// ---- starting -----------------------------------------------------------------------------------
[[noreturn]] static void await_child(pid_t pid, int ready_fd) {
    char ready;
    if (read(ready_fd, &ready, 1) == 1) _exit(0);
    const int code = spawn_wait(pid);
    _exit(code > 0 ? code : EXIT_FAILURE);
}

// The caller may wait for the end of a pipe, or for a lock. Our own descriptors close on exec.
static void close_inherited(void) {
    enum { SHELL_FDS = 1024 };
    for (int fd = STDERR_FILENO + 1; fd < SHELL_FDS; fd++)
        if (!fcntl(fd, F_GETFD)) close(fd);
}

err_t dev_name_take(arena_t *arena, const char *name, dev_name_t *ret_name, why_t *why) {
    int fds[2];
    *ret_name = (dev_name_t){.lock_fd = -1, .ready_fd = -1};
    const char *link = "";
    err_t err = link_of(arena, name, &link, why);
    if (!err)
        err = fs_make_dirs(arena_printf(arena, "%s/clusters", dev_folder_state(arena)), 0700, why);
    if (err) return err;
    if (pipe2(fds, O_CLOEXEC)) return why_errno(why, errno, "make a pipe");
    const pid_t pid =
        spawn_fork(&(spawn_copy_t){.place = SPAWN_OWN_SESSION, .orphan_signal = SIGTERM}, why);
    if (pid < 0) return ERR_EXHAUSTED;
    close(fds[pid ? 1 : 0]);
    if (pid) await_child(pid, fds[0]);
    close_inherited();
    ret_name->ready_fd = fds[1];
    err =
        lock_take(arena_printf(arena, "%s.lock", link), LEFTOVER_WAIT_MS, &ret_name->lock_fd, why);
    if (err == ERR_EXISTS)
        return why_set(why, err, "the cluster %s runs already; `troupe dev stop %s` ends it", name,
                       name);
    if (!err) remove_leftovers(ret_name->link = link);
    return err;
}

err_t dev_name_publish(dev_name_t *name, const char *folder, bool keeps_folder, why_t *why) {
    CLEANUP(close_fdp) int null_fd = open("/dev/null", O_RDWR | O_CLOEXEC);
    // A relative link lets the user move the folder of all clusters.
    CLEANUP(free_charp) char *relative = str_printf("..%s", strrchr(folder, '/'));
    if (dev_folder_is_disposable(folder) && symlink(keeps_folder ? relative : folder, name->link))
        return why_errno(why, errno, "%s", name->link);
    fs_sync_parent(name->link);
    if (keeps_folder) dev_folder_keep(folder);
    dev_session_set_variables(name->link, DEV_PRINT_EXPORTS);
    prctl(PR_SET_PDEATHSIG, 0);
    for (int fd = 0; null_fd >= 0 && fd <= STDERR_FILENO; fd++) dup2(null_fd, fd);
    (void)!chdir("/");
    return write(name->ready_fd, "", 1) == 1 ? ERR_OK : why_errno(why, errno, "report the start");
}

void dev_name_done(dev_name_t *name) {
    if (name->link && !is_kept(name->link)) (void)unlink(name->link);
    close_fdp(&name->lock_fd);
}

// ---- the other commands -------------------------------------------------------------------------
static err_t not_found(const char *name, why_t *why) {
    return why_set(why, ERR_NOT_FOUND, "no cluster %s runs; see `troupe dev list`", name);
}

err_t dev_names_find(arena_t *arena, const char *name, const char **ret_link, why_t *why) {
    const err_t err = link_of(arena, name, ret_link, why);
    if (err || (keeper_of(*ret_link) && dev_mark_is_in(*ret_link))) return err;
    if (!dev_record_exists(*ret_link) || !is_kept(*ret_link)) return not_found(name, why);
    return why_set(why, ERR_NOT_FOUND, "the cluster %s is stopped; run `troupe dev start %s`", name,
                   name);
}

err_t dev_names_find_kept(arena_t *arena, const char *name, const char **ret_folder, why_t *why) {
    const char *link = "";
    char target[PATH_MAX] = "";
    err_t err = link_of(arena, name, &link, why);
    *ret_folder = NULL;
    if (err || !is_kept(link)) return err;
    if (access(link, F_OK) && readlink(link, target, sizeof target - 1) > 0)
        return why_set(why, ERR_NOT_FOUND,
                       "%s is missing; put it back, or run `troupe dev delete %s`",
                       has_prefix(target, "../")
                           ? arena_printf(arena, "%.*s%s",
                                          (int)(strlen(link) - strlen(name) - strlen("clusters/")),
                                          link, target + strlen("../"))
                           : target,
                       name);
    if (!dev_record_exists(link))
        return why_set(why, ERR_EXISTS,
                       "%s cannot be read, or is left from an earlier release; `troupe dev delete "
                       "%s` deletes it and frees the name",
                       link, name);
    const char *mark = arena_printf(arena, "%s/" STOPPING, link);
    // The children of a killed keeper hold its lock while they shut down.
    const pid_t keeper = keeper_of(link);
    if (!fs_is_missing(mark) || !lock_pid_lives(keeper)) err = await_end(name, link, keeper, why);
    if (!err) (void)unlink(mark);
    CLEANUP(free_charp) char *folder = realpath(link, NULL);
    *ret_folder = arena_strdup(arena, folder);
    return err;
}

typedef VEC(const char *) dev_cells_t;

// `base` may be NULL.
static void add_names(arena_t *arena, const char *base, dev_cells_t *names) {
    CLEANUP(globfree) glob_t locks = {0};
    if (!base || chdir(arena_printf(arena, "%s/clusters", base))) return;
    (void)glob("*.lock", 0, NULL, &locks);
    for (size_t i = 0; i < locks.gl_pathc; i++) {
        const char *name = arena_strndup(arena, locks.gl_pathv[i], strcspn(locks.gl_pathv[i], "."));
        if (!str_list_has(names->at, names->len, name)) vec_push(names, name);
    }
}

err_t dev_names_list(why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    dev_cells_t cells = {0}, names = {0};
    const char *const header[] = {"NAME", "NODES", "KUBECONFIG", "STATE"};
    for (size_t i = 0; i < LENGTH_OF(header); i++) vec_push(&cells, header[i]);
    add_names(&arena, dev_folder_state(&arena), &names);
    add_names(&arena, dev_folder_cache(&arena), &names);
    for (size_t i = 0; i < names.len; i++) {
        const char *link = "";
        if (link_of(&arena, names.at[i], &link, nullptr)) continue;
        if (!(keeper_of(link) && dev_mark_is_in(link)) && !is_kept(link)) continue;
        vec_push(&cells, names.at[i]);
        vec_push(&cells, dev_folder_has_containers(link) ? "containers" : "simulated");
        vec_push(&cells, arena_printf(&arena, "%s/" DEV_KUBECONFIG, link));
        vec_push(&cells, keeper_of(link)           ? "running"
                         : dev_record_exists(link) ? "stopped"
                                                   : "unusable");
    }
    vec_done(&names);
    text_t out = {.arena = &arena};
    table_print_cells(cells.at, cells.len / LENGTH_OF(header), LENGTH_OF(header), NULL, &out);
    (void)fputs(text_str(&out), stdout);
    vec_done(&cells);
    return ERR_OK;
}

static err_t end_keeper(const char *name, const char *link, why_t *why) {
    const pid_t pid = keeper_of(link);
    CLEANUP(close_fdp) int keeper = pid ? pidfd_open(pid, 0) : -1;
    CLEANUP(free_charp) char *mark = str_printf("%s/" STOPPING, link);
    if (pid) (void)!fs_write(mark, "", 0, NULL);
    if (keeper_of(link) == pid) pidfd_send_signal(keeper, SIGTERM, NULL, 0);
    return await_end(name, link, pid, why);
}

err_t dev_names_stop(const char *name, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *link = "";
    const err_t err = link_of(&arena, name, &link, why);
    if (err) return err;
    if (is_kept(link) && dev_record_exists(link)) // link_of moves a stopped one out of the cache
        return end_keeper(name, link, why) ? ERR_TIMEOUT : link_of(&arena, name, &link, why);
    if (!keeper_of(link)) return not_found(name, why);
    return why_set(why, ERR_UNSUPPORTED,
                   "the cluster %s is not kept on disk, or is still starting; `troupe dev delete "
                   "%s` ends it",
                   name, name);
}

err_t dev_names_delete(const char *name, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *link = "";
    err_t err = link_of(&arena, name, &link, why);
    if (!err && !keeper_of(link) && fs_is_missing(link)) return not_found(name, why);
    CLEANUP(free_charp) char *folder = realpath(link, NULL);
    if (!err && dev_mark_is_in(link)) err = dev_folder_give_up(link, why);
    if (!err) err = end_keeper(name, link, why);
    if (err || keeper_of(link)) return err; // a new cluster has the name
    if (folder) dev_folder_remove_if_abandoned(folder);
    (void)unlink(link);
    if (!folder || fs_is_missing(folder)) return ERR_OK;
    return why_set(why, ERR_IO, "%s could not be deleted; remove it yourself", folder);
}
