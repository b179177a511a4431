#include "actors/kubelet/volumes/pod_freeze.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/wait.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <sys/file.h>
#include <unistd.h>

#define MARKS      "/frozen"
#define END_FORMAT "%019lld " // it is overwritten in place
enum { END_BYTES = 20, MARK_KEEP_MS = 10 * 60 * 1000, POLL_MS = 5 };

// ---- cgroups ------------------------------------------------------------------------------------
static bool is_version_1(const char *control) { return has_suffix(control, "freezer.state"); }

static bool set_frozen(const char *control, bool is_on) {
    static const char *const words[2][2] = {{"0", "1"}, {"THAWED", "FROZEN"}};
    const char *word = words[is_version_1(control)][is_on];
    CLEANUP(close_fdp) int fd = open(control, O_WRONLY | O_CLOEXEC);
    return fd >= 0 && write(fd, word, strlen(word)) > 0;
}

static bool is_frozen(arena_t *arena, const char *control) {
    char state[128];
    int folder_len = (int)(strrchr(control, '/') - control);
    (void)fs_read_start(is_version_1(control)
                            ? control
                            : arena_printf(arena, "%.*s/cgroup.events", folder_len, control),
                        state, sizeof state);
    return has_prefix(state, "FROZEN") || strstr(state, "frozen 1");
}

// Returns NULL if the pod has no cgroup.
static const char *find_control(const pod_freeze_t *freeze, const char *uid) {
    static const char *const levels[] = {"", "/burstable", "/besteffort"};
    static const char *const forms[] = {"/sys/fs/cgroup/freezer%s%s/pod%s/freezer.state",
                                        "/sys/fs/cgroup%s%s/pod%s/cgroup.freeze"};
    for (size_t i = 0; i < LENGTH_OF(forms) * LENGTH_OF(levels); i++) {
        const char *path = arena_printf(freeze->arena, forms[i / LENGTH_OF(levels)], freeze->parent,
                                        levels[i % LENGTH_OF(levels)], uid);
        if (!fs_is_missing(path)) return path;
    }
    return NULL;
}

// ---- freezing -----------------------------------------------------------------------------------
static void thaw(const frozen_pod_t *pod) {
    char end[END_BYTES + 1];
    (void)set_frozen(pod->control, false);
    snprintf(end, sizeof end, END_FORMAT, (long long)clock_monotonic_ms());
    (void)!pwrite(pod->mark_fd, end, END_BYTES, 0);
}

static err_t add_pod(pod_freeze_t *freeze, const char *uid, why_t *why) {
    const char *control = find_control(freeze, uid);
    const char *mark = arena_printf(freeze->arena, "%s" MARKS "/%s", freeze->run_dir, uid);
    if (!control) return ERR_OK;
    CLEANUP(close_fdp) int fd = open(mark, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    if (fd < 0 || flock(fd, LOCK_EX) || ftruncate(fd, 0) ||
        dprintf(fd, END_FORMAT "%s", (long long)freeze->deadline_ms, control) < 0)
        return why_errno(why, errno, "%s", mark);
    vec_push(&freeze->pods, ((frozen_pod_t){.control = control, .mark_fd = x_steal_fd(&fd)}));
    return ERR_OK;
}

// It has another name and session, so that what kills Troupe does not reach it.
static err_t start_guard(pod_freeze_t *freeze, why_t *why) {
    int ends[2];
    if (pipe2(ends, O_CLOEXEC)) return why_errno(why, errno, "make a pipe");
    freeze->guard =
        spawn_fork(&(spawn_copy_t){.place = SPAWN_OWN_SESSION, .name = "thaw-guard"}, why);
    close(ends[!freeze->guard]);
    freeze->guard_fd = ends[1];
    if (freeze->guard) return freeze->guard < 0 ? ERR_EXHAUSTED : ERR_OK;
    (void)signal(SIGTERM, SIG_IGN);
    int64_t left_ms = freeze->deadline_ms - clock_monotonic_ms();
    (void)poll(&(struct pollfd){.fd = ends[0], .events = POLLIN}, 1,
               left_ms > 0 ? (int)left_ms : 0);
    for (size_t i = 0; i < freeze->pods.len; i++) thaw(&freeze->pods.at[i]);
    _exit(0);
}

err_t pod_freeze_begin(pod_freeze_t *freeze, const char *const *uids, size_t len, why_t *why) {
    err_t err = fs_make_dirs(arena_printf(freeze->arena, "%s" MARKS, freeze->run_dir), 0700, why);
    for (size_t i = 0; !err && i < len; i++) err = add_pod(freeze, uids[i], why);
    if (!err) err = start_guard(freeze, why);
    for (size_t i = 0; !err && i < freeze->pods.len; i++) {
        const char *control = freeze->pods.at[i].control;
        while (set_frozen(control, true) && !is_frozen(freeze->arena, control)) {
            if (clock_monotonic_ms() >= freeze->deadline_ms)
                return why_set(why, ERR_TIMEOUT, "a process does not stop: %s", control);
            wait_for(POLL_MS);
        }
    }
    return err;
}

bool pod_freeze_end(pod_freeze_t *freeze) {
    bool has_held = clock_monotonic_ms() < freeze->deadline_ms;
    for (size_t i = 0; i < freeze->pods.len; i++) {
        const frozen_pod_t *pod = &freeze->pods.at[i];
        has_held &= is_frozen(freeze->arena, pod->control);
        thaw(pod);
        close(pod->mark_fd);
    }
    vec_done(&freeze->pods);
    if (freeze->guard <= 0) return false;
    close(freeze->guard_fd);
    (void)spawn_wait(freeze->guard);
    return has_held;
}

// ---- for the kubelet ----------------------------------------------------------------------------
bool pod_freeze_was_recent(const char *run_dir, const char *uid, int64_t span_ms) {
    CLEANUP(free_charp) char *mark = str_printf("%s" MARKS "/%s", run_dir, uid);
    char end[END_BYTES];
    return fs_read_start(mark, end, sizeof end) &&
           strtoll(end, NULL, 10) >= clock_monotonic_ms() - span_ms;
}

void pod_freeze_thaw_abandoned(const char *run_dir) {
    CLEANUP(free_charp) char *pattern = str_printf("%s" MARKS "/*", run_dir);
    glob_t marks = {0};
    (void)glob(pattern, GLOB_NOSORT, NULL, &marks);
    for (size_t i = 0; i < marks.gl_pathc; i++) {
        char text[PATH_MAX] = {0};
        CLEANUP(close_fdp) int fd = open(marks.gl_pathv[i], O_RDWR | O_CLOEXEC);
        if (fd < 0 || flock(fd, LOCK_EX | LOCK_NB) || read(fd, text, sizeof text - 1) <= END_BYTES)
            continue;
        CLEANUP(arena_done) arena_t arena = {0};
        if (is_frozen(&arena, text + END_BYTES))
            thaw(&(frozen_pod_t){.control = text + END_BYTES, .mark_fd = fd});
        else if (strtoll(text, NULL, 10) < clock_monotonic_ms() - MARK_KEEP_MS)
            (void)unlink(marks.gl_pathv[i]);
    }
    globfree(&marks);
}
