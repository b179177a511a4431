#include "actors/machine/supervisor/backup_timer.h"
#include "actors/machine/backup/backup_due.h"
#include "actors/machine/backup/backup_folder.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/linux/spawn.h"
#include <signal.h>
#include <sys/wait.h>

enum {
    PAUSE_MS = 10 * 60 * 1000, // after the start, after an attempt, and between looks
    PAUSE_MIN_MS = 1000,
    DEADLINE_MS = 2 * 3600 * 1000, // for the file and the hook
    SYNC_FIRST_MS = 10 * 1000,
    SYNC_AGAIN_MS = 30 * 1000, // after a failure
    REAP_MS = 1000,
};

// A mistake in the file is left to the command, which reports it.
static backup_config_t config_of(arena_t *arena, const topology_vars_t *vars) {
    backup_config_t config;
    (void)!backup_config_read(arena, vars, &config, NULL);
    return config;
}

// A file that is missing, empty or invalid may be back soon, so its last interval still counts.
static void pause_for(backup_timer_t *t, int64_t wait_ms) {
    CLEANUP(arena_done) arena_t arena = {0};
    const backup_config_t config = config_of(&arena, t->vars);
    if (config.has_interval) t->interval_ms = config.interval_ms;
    if (wait_ms > PAUSE_MS) wait_ms = PAUSE_MS;
    if (t->interval_ms && t->interval_ms < wait_ms) wait_ms = t->interval_ms;
    t->due_ms = clock_monotonic_ms() + (wait_ms > PAUSE_MIN_MS ? wait_ms : PAUSE_MIN_MS);
}

// A boot empties the run folder.
static void report_earlier_failure(const topology_vars_t *vars) {
    CLEANUP(free_charp) char *kept = str_printf("%s/" BACKUP_FAILURE_FILE, vars->data);
    CLEANUP(free_charp) char *shown = str_printf("%s/" BACKUP_FAILURE_FILE, vars->run);
    why_t failure = {0};
    if (fs_read_start(kept, failure.text, sizeof failure.text) && *failure.text)
        (void)!fs_replace_unsynced(shown, failure.text, strlen(failure.text), 0644, NULL);
}

backup_timer_t backup_timer_init(const topology_t *topology) {
    backup_timer_t t = {.vars = &topology->vars, .due_ms = INT64_MAX, .sync_ms = INT64_MAX};
    if (!role_is_in(topology, "store") || !role_is_in(topology, "apiserver")) return t;
    report_earlier_failure(t.vars);
    pause_for(&t, PAUSE_MS);
    t.sync_ms = clock_monotonic_ms() + SYNC_FIRST_MS;
    return t;
}

// `option` may be NULL.
static void start(backup_timer_t *t, const char *option) {
    const char *const argv[] = {"troupe",      "backup", "--scheduled", "--data",
                                t->vars->data, option,   NULL};
    int code = spawn_start(&(spawn_t){argv, "/proc/self/exe", SPAWN_OWN_GROUP}, &t->pid);
    t->deadline_ms = clock_monotonic_ms() + DEADLINE_MS;
    if (!code) return;
    log_error("backup", "troupe backup cannot be started: %s", strerror(code));
    t->pid = 0;
}

// The cluster's Backup writes a file on one master, so with a repository the timer gives it time.
static void start_if_due(backup_timer_t *t) {
    CLEANUP(arena_done) arena_t arena = {0};
    backup_config_t config = config_of(&arena, t->vars);
    if (!config.interval_ms) return pause_for(t, PAUSE_MS); // the user may turn them on again
    const int64_t left_ms = backup_due_file_in_ms(&arena, t->vars, &config);
    const char *hook_mark = arena_printf(&arena, "%s/" BACKUP_HOOK_DUE, t->vars->data);
    const bool is_unsent = !is_empty(config.hook) && !fs_is_missing(hook_mark);
    const bool gives_time = !left_ms && !t->has_given_time && !is_empty(config.location);
    t->has_given_time = gives_time;
    if (!gives_time && (!left_ms || is_unsent)) start(t, left_ms ? "--repeat-hook" : NULL);
    pause_for(t, left_ms ? left_ms : PAUSE_MS);
}

static void start_sync(backup_timer_t *t) {
    CLEANUP(arena_done) arena_t arena = {0};
    const backup_config_t config = config_of(&arena, t->vars);
    t->sync_ms = clock_monotonic_ms() + PAUSE_MS;
    if (!is_empty(config.location) || config.is_adopted) start(t, "--sync");
    t->is_syncing = t->pid;
}

static void reap(backup_timer_t *t) {
    int status = 0;
    if (!waitpid(t->pid, &status, WNOHANG)) {
        if (clock_monotonic_ms() >= t->deadline_ms) backup_timer_done(t);
        return;
    }
    if (!t->is_syncing) pause_for(t, PAUSE_MS);
    if (t->is_syncing && status) t->sync_ms = clock_monotonic_ms() + SYNC_AGAIN_MS;
    t->pid = 0;
    t->is_syncing = false;
}

int64_t backup_timer_look(backup_timer_t *t) {
    int64_t now_ms = clock_monotonic_ms();
    if (t->pid) reap(t);
    if (!t->pid && now_ms >= t->due_ms) start_if_due(t);
    if (!t->pid && now_ms >= t->sync_ms) start_sync(t);
    if (t->pid) return now_ms + REAP_MS;
    return t->due_ms < t->sync_ms ? t->due_ms : t->sync_ms;
}

void backup_timer_done(backup_timer_t *t) {
    if (t->pid) (void)kill(-t->pid, SIGKILL);
}
