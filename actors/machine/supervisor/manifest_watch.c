#include "actors/machine/supervisor/manifest_watch.h"
#include "actors/machine/manifests/manifest_folder.h"
#include "actors/machine/topology/role.h"
#include "runtime/base/backoff.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

enum { LOOK_MS = 2000, REAP_MS = 200 };
enum { READ_WAIT_MS = 100, HANG_MS = 5000 };
static const backoff_t retry_backoff = {.first_ms = 1000, .max_ms = 5 * 60 * 1000};

manifest_watch_t manifest_watch_init(const topology_t *topology) {
    bool applies = role_is_in(topology, "apiserver") && !manifest_folder_is_static(topology);
    return (manifest_watch_t){applies ? &topology->vars : NULL};
}

typedef struct {
    const char *dir;
    uint64_t fingerprint;
} manifest_reading_t;

static void read_folder(side_call_t *call) {
    manifest_reading_t *reading = call->data;
    reading->fingerprint = manifest_folder_fingerprint(reading->dir);
}

// Starts no thread if there is no folder.
static void begin_reading(manifest_watch_t *w, int64_t now_ms) {
    side_call_t *call = side_call_new(read_folder);
    manifest_reading_t *reading = call->data = ARENA_NEW(&call->arena, manifest_reading_t);
    reading->dir = arena_printf(&call->arena, "%s/" MANIFEST_FOLDER, w->vars->config);
    w->reading = call;
    w->reading_since_ms = now_ms;
    struct statx about;
    bool is_missing =
        statx(AT_FDCWD, reading->dir, AT_STATX_DONT_SYNC | AT_SYMLINK_NOFOLLOW, 0, &about) &&
        errno == ENOENT;
    if (!is_missing && !side_call_start(call)) {
        (void)poll(&(struct pollfd){.fd = call->fd, .events = POLLIN}, 1, READ_WAIT_MS);
        return;
    }
    reading->fingerprint = is_missing ? 0 : w->seen;
    call->has_ended = true;
}

// The next run, which follows when the folder answers again, replaces the report.
static void report_hang(manifest_watch_t *w) {
    const manifest_reading_t *reading = w->reading->data;
    CLEANUP(free_charp) char *path = str_printf("%s/" MANIFEST_PROBLEMS_FILE, w->vars->run);
    CLEANUP(free_charp)
    char *text = str_printf("reading %s hangs; check the mounts in it\n", reading->dir);
    log_warn("manifests", "%.*s", (int)strlen(text) - 1, text);
    (void)!fs_replace_unsynced(path, text, strlen(text), 0600, NULL);
    w->has_reported_hang = true;
    w->retry_ms = w->reading_since_ms;
}

// A run follows when the folder is back, also if it is unchanged.
static void drop_report(manifest_watch_t *w, int64_t now_ms) {
    CLEANUP(free_charp) char *path = str_printf("%s/" MANIFEST_PROBLEMS_FILE, w->vars->run);
    if (!unlink(path)) w->retry_ms = now_ms;
}

// Updates `seen`, which is 0 without a folder. Returns false while the folder does not answer: a
// mount in it must not stop the parent from restarting its children.
static bool look_at_folder(manifest_watch_t *w, int64_t now_ms) {
    if (!w->reading) begin_reading(w, now_ms);
    if (!w->reading->has_ended) {
        if (!w->has_reported_hang && now_ms - w->reading_since_ms >= HANG_MS) report_hang(w);
        return false;
    }
    w->seen = ((const manifest_reading_t *)w->reading->data)->fingerprint;
    w->has_reported_hang = false;
    side_call_release(&w->reading);
    return true;
}

static void run_ended(manifest_watch_t *w, bool has_failed, int64_t now_ms) {
    w->pid = 0;
    w->has_reported_hang = false; // the run has replaced the report
    w->delay_ms = has_failed ? backoff_next_ms(retry_backoff, w->delay_ms) : 0;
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
// The looks go on during a run, since that hangs with the folder and then reports nothing.
int64_t manifest_watch_look(manifest_watch_t *w) {
    int64_t now_ms = clock_monotonic_ms();
    int status = 0;
    if (w->pid && waitpid(w->pid, &status, WNOHANG)) run_ended(w, status != 0, now_ms);
    if (w->vars && now_ms >= w->look_ms) {
        uint64_t before = w->seen;
        bool is_read = look_at_folder(w, now_ms);
        w->look_ms = now_ms + LOOK_MS;
        if (is_read && before && !w->seen) drop_report(w, now_ms);
        bool is_due = w->seen != w->applied || (w->retry_ms && now_ms >= w->retry_ms);
        if (!w->pid && is_read && w->seen && w->seen == before && is_due) start(w, now_ms);
    }
    return w->pid ? now_ms + REAP_MS : w->seen || w->reading ? w->look_ms : INT64_MAX;
}

void manifest_watch_done(manifest_watch_t *w) {
    if (w->pid) (void)kill(w->pid, SIGKILL);
    side_call_release(&w->reading);
}
