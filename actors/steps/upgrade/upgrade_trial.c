#include "actors/steps/upgrade/upgrade_trial.h"
#include "actors/machine/install/handover.h"
#include "actors/machine/install/versions.h"
#include "actors/machine/supervisor/service.h"
#include "actors/machine/supervisor/unit.h"
#include "actors/machine/topology/lock.h"
#include "actors/shared/bundle/bundle.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/base/wait.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <sys/file.h>
#include <sys/pidfd.h>
#include <unistd.h>

// The watcher holds a lock on this file, and writes the reason of a failure into it.
#define TRIAL_FILE "%s/" BUNDLE_TRIAL_FILE
enum {
    TRIAL_FD = 4, // in the watcher
    LOOK_MS = 100,
    SUPERVISOR_MS = 3000, // systemd restarts the unit after a second
    EXIT_MS = 30 * 1000,
    LOCK_WAIT_MS = 1000, // a reader of the state has the lock for a moment
};

static int open_trial(const topology_vars_t *vars, int flags) {
    CLEANUP(free_charp) char *path = str_printf(TRIAL_FILE, vars->run);
    return open(path, flags | O_CLOEXEC, 0600);
}

bool upgrade_trial_is_open(const topology_vars_t *vars) { return bundle_is_on_trial(vars->run); }

const char *upgrade_trial_failure(arena_t *arena, const topology_vars_t *vars) {
    char reason[WHY_TEXT_MAX];
    (void)fs_read_start(arena_printf(arena, TRIAL_FILE, vars->run), reason, sizeof reason);
    return arena_strdup(arena, reason);
}

err_t upgrade_trial_begin(const topology_vars_t *vars, const char *name, const char *const *watcher,
                          why_t *why) {
    if (upgrade_trial_is_open(vars) && handover_is_requested(vars->run, name)) return ERR_OK;
    CLEANUP(close_fdp) int fd = open_trial(vars, O_WRONLY | O_CREAT);
    if (fd < 0) return why_errno(why, errno, TRIAL_FILE, vars->run);
    for (int64_t deadline_ms = clock_monotonic_ms() + LOCK_WAIT_MS; flock(fd, LOCK_EX | LOCK_NB);)
        if (!wait_until(deadline_ms, LOOK_MS))
            return why_set(why, ERR_CONFLICT, "another upgrade is under way");
    if (ftruncate(fd, 0)) return why_errno(why, errno, TRIAL_FILE, vars->run);
    err_t err = handover_request(vars->run, name, why);
    if (err) return err;
    // Its output goes to Troupe's log, as our errors do.
    const spawn_t spawn = {.argv = watcher,
                           .path = "/proc/self/exe",
                           .place = SPAWN_OWN_SESSION,
                           .fds = {{STDERR_FILENO, STDOUT_FILENO}, {fd, TRIAL_FD}}};
    pid_t pid;
    int code = spawn_start(&spawn, &pid);
    if (code) (void)handover_withdraw(vars->run);
    return code ? why_errno(why, code, "start the process that watches the trial") : ERR_OK;
}

err_t upgrade_trial_confirm(const topology_vars_t *vars, const char *name, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    if (!streq(versions_own(), name))
        return why_set(why, ERR_CONFLICT, "it runs %s, not %s", versions_own(), name);
    const char *fault = handover_read_notes(&arena, vars->run).fault;
    if (fault) return why_set(why, ERR_UNAVAILABLE, "%s", fault);
    if (!handover_withdraw(vars->run) && upgrade_trial_is_open(vars))
        return why_set(why, ERR_TIMEOUT, "the trial has ended already");
    return versions_switch(bundle_base(), name, why);
}

// Only the new version can write the note. The old one ends with the handover, and the step is then
// repeated.
void upgrade_trial_give_up(const topology_vars_t *vars, const char *name) {
    const int64_t deadline_ms = clock_monotonic_ms() + EXIT_MS;
    while (handover_is_requested(vars->run, name) && !streq(versions_own(), name) &&
           wait_until(deadline_ms, LOOK_MS))
        continue;
    if (streq(versions_own(), name)) handover_note_given_up(vars->run);
}

// ---- the watcher --------------------------------------------------------------------------------
static bool has_exited(int process, int wait_ms) {
    return poll(&(struct pollfd){.fd = process, .events = POLLIN}, 1, wait_ms) > 0;
}

// Returns why the trial has failed; NULL: another process has ended it.
static const char *await_end(arena_t *arena, const topology_vars_t *vars, int parent,
                             int64_t timeout_ms) {
    int64_t deadline_ms = clock_monotonic_ms() + timeout_ms;
    while (handover_is_requested(vars->run, NULL)) {
        const char *failure = handover_read_notes(arena, vars->run).fault;
        if (!failure && has_exited(parent, LOOK_MS)) failure = "it has exited";
        if (!failure && clock_monotonic_ms() >= deadline_ms) failure = "it was not healthy in time";
        if (failure) return handover_withdraw(vars->run) ? failure : NULL;
    }
    return NULL;
}

static err_t start_again(const topology_vars_t *vars, const char *const *argv, bool by_unit,
                         why_t *why) {
    for (int64_t deadline_ms = clock_monotonic_ms() + SUPERVISOR_MS;
         wait_until(deadline_ms, LOOK_MS);)
        if (service_runs(vars)) return ERR_OK;
    if (by_unit) return unit_machine_is_stopping() ? ERR_OK : unit_start(why);
    CLEANUP(close_fdp) int null = open("/dev/null", O_WRONLY | O_CLOEXEC);
    spawn_t spawn = {.argv = argv, .path = "/proc/self/exe", .place = SPAWN_OWN_SESSION};
    if (handover_has_status_fd(argv)) {
        spawn.fds[0].ours = null;
        spawn.fds[0].theirs = HANDOVER_STATUS_FD;
    }
    pid_t pid;
    int code = spawn_start(&spawn, &pid);
    return code ? why_errno(why, code, "start the version before") : ERR_OK;
}

err_t upgrade_trial_watch(const topology_vars_t *vars, const char *name, int64_t timeout_ms,
                          why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    pid_t pid = 0;
    (void)fcntl(TRIAL_FD, F_SETFD, FD_CLOEXEC);
    (void)!lock_holder(vars_pid_file(&arena, vars), &pid, NULL);
    CLEANUP(close_fdp) int parent = pid > 0 ? pidfd_open(pid, 0) : -1;
    const char **argv = handover_read_words(&arena, pid, "cmdline");
    bool by_unit = parent >= 0 && unit_runs(pid);
    if (parent < 0 || !*argv || pidfd_send_signal(parent, HANDOVER_SIGNAL, NULL, 0)) {
        (void)handover_withdraw(vars->run);
        dprintf(TRIAL_FD, "Troupe's process was not found by %s", vars_pid_file(&arena, vars));
        return ERR_OK;
    }
    const char *failure = await_end(&arena, vars, parent, timeout_ms);
    // `troupe down` cannot find a program that hangs before it has written its pid.
    if (!failure && !service_runs(vars) && !has_exited(parent, LOCK_WAIT_MS))
        (void)pidfd_send_signal(parent, SIGKILL, NULL, 0);
    if (!failure) return ERR_OK;
    log_error("upgrade", "the version %s has failed: %s; going back to %s", name, failure,
              versions_own());
    dprintf(TRIAL_FD, "%s", failure);
    (void)pidfd_send_signal(parent, SIGKILL, NULL, 0); // its children end with it
    (void)has_exited(parent, EXIT_MS);
    return start_again(vars, argv, by_unit, why);
}
