#include "cli/troupe/supervisor/manifest_watch.h"
#include "cli/troupe/manifests/manifest_folder.h"
#include "cli/troupe/topology/role.h"
#include "runtime/base/clock.h"
#include "runtime/base/log.h"
#include "runtime/linux/spawn.h"
#include <signal.h>
#include <sys/wait.h>

enum { LOOK_MS = 2000, REAP_MS = 200, RETRY_FIRST_MS = 1000, RETRY_MAX_MS = 5 * 60 * 1000 };

manifest_watch_t manifest_watch_init(const topology_t *topology) {
    bool applies = role_is_in(topology, "apiserver") && !manifest_folder_is_static(topology);
    return (manifest_watch_t){applies ? &topology->vars : NULL};
}

// Returns 0 if there is no folder.
static uint64_t fingerprint(const topology_vars_t *vars) {
    CLEANUP(free_charp) char *dir = str_printf("%s/" MANIFEST_FOLDER, vars->config);
    return manifest_folder_fingerprint(dir);
}

static void run_ended(manifest_watch_t *w, bool has_failed, int64_t now_ms) {
    int64_t delay_ms = w->delay_ms ? 2 * w->delay_ms : RETRY_FIRST_MS;
    w->pid = 0;
    w->delay_ms = !has_failed ? 0 : delay_ms < RETRY_MAX_MS ? delay_ms : RETRY_MAX_MS;
    w->retry_ms = has_failed ? now_ms + w->delay_ms : 0;
}

static void start(manifest_watch_t *w, int64_t now_ms) {
    w->has_changed |= w->applied && w->seen != w->applied;
    const char *const argv[] = {"troupe", "manifests",   "--scheduled",
                                "--data", w->vars->data, w->has_changed ? NULL : "--first",
                                NULL};
    if (w->seen != w->applied) w->delay_ms = 0;
    w->applied = w->seen;
    int code = spawn_start(&(spawn_t){argv, "/proc/self/exe", SPAWN_OWN_GROUP}, &w->pid);
    if (!code) return;
    log_error("manifests", "troupe manifests cannot be started: %s", strerror(code));
    run_ended(w, true, now_ms);
}

// The folder must be the same at two looks, so that a file is not applied while it is being copied.
int64_t manifest_watch_look(manifest_watch_t *w) {
    int64_t now_ms = clock_monotonic_ms();
    int status = 0;
    if (w->pid && waitpid(w->pid, &status, WNOHANG)) run_ended(w, status != 0, now_ms);
    if (w->vars && !w->pid && now_ms >= w->look_ms) {
        uint64_t before = w->seen;
        w->seen = fingerprint(w->vars);
        w->look_ms = now_ms + LOOK_MS;
        bool is_due = w->seen != w->applied || (w->retry_ms && now_ms >= w->retry_ms);
        if (w->seen && w->seen == before && is_due) start(w, now_ms);
    }
    return w->pid ? now_ms + REAP_MS : w->seen ? w->look_ms : INT64_MAX;
}

void manifest_watch_done(manifest_watch_t *w) {
    if (w->pid) (void)kill(w->pid, SIGKILL);
}
