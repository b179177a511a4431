#include "actors/kubelet/cri/unrecorded_runs.h"
#include "actors/kubelet/cri/containerd.h"
#include "actors/kubelet/pod/plan/pod_plan.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/linux/own_process.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <sys/stat.h>
#include <unistd.h>

#define CONTAINERS "containerd/io.containerd.grpc.v1.cri/containers"

enum { STORE_MAX_MS = 2000 }; // containerd usually stores an end within this time

// The message of a failed start says by itself how far that start came.
static bool lacks_outcome(const char *status_path) {
    char status[512];
    return fs_read_start(status_path, status, sizeof status) &&
           strstr(status, "\"StartedAt\":0,") && !strstr(status, "\"StartError\"");
}

// The first process holds this pipe until it executes the program, with runc and with crun.
static bool waits_for_start(pid_t pid, const char *id) {
    CLEANUP(close_fdp) int process = own_process_open_container(pid, id, id);
    const int fds = process < 0 ? -1 : openat(process, "fd", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    DIR *dir = fds < 0 ? nullptr : fdopendir(fds);
    bool waits = false;
    for (const struct dirent *e; dir && !waits && (e = readdir(dir));) {
        char target[PATH_MAX] = "";
        waits = readlinkat(fds, e->d_name, target, sizeof target - 1) > 0 &&
                has_suffix(target, "/exec.fifo");
    }
    if (dir) closedir(dir);
    return waits;
}

static bool may_have_run(arena_t *arena, const char *run_dir, const char *id) {
    // The tasks are lost with the run folder, as after a power failure.
    if (fs_is_missing(arena_printf(arena, "%s/" CONTAINERS "/%s", run_dir, id))) return true;
    const char *task = arena_printf(arena, "%s/" CONTAINERD_TASKS "/%s", run_dir, id);
    char shim[PATH_MAX];
    if (fs_read_start(arena_printf(arena, "%s/shim-binary-path", task), shim, sizeof shim) &&
        *shim && !strstr(shim, "containerd-shim-runc-"))
        return true; // the files of other shims prove nothing
    const pid_t pid = (pid_t)fs_number_after(arena_printf(arena, "%s/init.pid", task), "");
    return pid && !waits_for_start(pid, id);
}

static const char *mark_of(arena_t *arena, const char *run_dir, const char *id) {
    return arena_printf(arena, "%s/" CONTAINERS "/%s/may-have-run", run_dir, id);
}

void unrecorded_runs_mark(const char *run_dir, const char *id) {
    CLEANUP(arena_done) arena_t arena = {};
    why_t why;
    if (fs_make_dirs(arena_printf(&arena, "%s/" CONTAINERS "/%s", run_dir, id), 0755, &why) ||
        fs_write(mark_of(&arena, run_dir, id), "", 0, &why))
        log_warn("runtime", "%s; container %s may run twice", why.text, id);
}

bool unrecorded_runs_may_have_begun(err_t err, const char *message) {
    static const char *const early_steps[] = {"an error occurred when try to find container",
                                              "get container info",
                                              "failed to set starting state",
                                              "server is not initialized yet",
                                              "sandbox ",
                                              "invalid target container",
                                              "failed to get sandbox runtime",
                                              "failed to create containerd task",
                                              "failed to wait for containerd task"};
    for (size_t i = 0; i < LENGTH_OF(early_steps); i++)
        if (has_prefix(message, early_steps[i])) return false;
    // After an exit of containerd, unrecorded_runs_find examines the task.
    return err != ERR_UNAVAILABLE || has_prefix(message, "failed to start containerd task");
}

void unrecorded_runs_find(const char *data_dir, const char *run_dir, bool is_down, map_t *ids) {
    CLEANUP(arena_done) arena_t arena = {};
    DIR *dir = opendir(arena_printf(&arena, "%s/" CONTAINERS, data_dir));
    for (const struct dirent *e; dir && (e = readdir(dir));) {
        const char *id = e->d_name;
        const bool is_new =
            is_down &&
            lacks_outcome(arena_printf(&arena, "%s/" CONTAINERS "/%s/status", data_dir, id)) &&
            may_have_run(&arena, run_dir, id);
        if (is_new) unrecorded_runs_mark(run_dir, id);
        if (is_new || !fs_find(mark_of(&arena, run_dir, id))) map_put(ids, id, ids);
    }
    if (dir) closedir(dir);
}

// ---- ends ---------------------------------------------------------------------------------------
// The exit code is the target of a link, which needs no block on a full disk.
static const char *exit_link_of(arena_t *arena, const char *run_dir, const char *id) {
    return arena_printf(arena, "%s/" CONTAINERS "/%s/exit-code", run_dir, id);
}

// The event of an interrupted start may arrive after the container has got another task.
void unrecorded_runs_keep_exit(const char *data_dir, const char *run_dir, const char *id,
                               uint32_t pid, uint32_t exit_code) {
    CLEANUP(arena_done) arena_t arena = {};
    const char *status = arena_printf(&arena, "%s/" CONTAINERS "/%s/status", data_dir, id);
    if (pid && fs_number_after(status, "\"Pid\":") == pid &&
        symlink(arena_printf(&arena, "%u", exit_code), exit_link_of(&arena, run_dir, id)) &&
        errno != EEXIST && errno != ENOENT)
        log_warn("runtime", "keep the exit code of container %s: %s", id, strerror(errno));
}

bool unrecorded_runs_amend_end(const char *run_dir, int64_t wall_ms, Cri__ContainerStatus *status) {
    const bool runs = status->state == CRI__CONTAINER_STATE__CONTAINER_RUNNING;
    const bool is_lost = streq(or_empty(status->reason), POD_REASON_LOST);
    if (!runs && !is_lost) return false;
    CLEANUP(arena_done) arena_t arena = {};
    const char *link = exit_link_of(&arena, run_dir, status->id);
    char code[16] = "";
    struct stat kept;
    if (lstat(link, &kept) || readlink(link, code, sizeof code - 1) <= 0) return false;
    const int64_t ended_ns = kept.st_mtim.tv_sec * 1'000'000'000ll + kept.st_mtim.tv_nsec;
    // The task's folder stays until its output is in the log.
    if (runs &&
        (llabs(wall_ms - ended_ns / 1'000'000) < STORE_MAX_MS ||
         !fs_is_missing(arena_printf(&arena, "%s/" CONTAINERD_TASKS "/%s", run_dir, status->id))))
        return false;
    status->state = CRI__CONTAINER_STATE__CONTAINER_EXITED;
    status->finished_at = ended_ns;
    status->exit_code = (int32_t)strtol(code, nullptr, 10);
    if (is_lost || is_empty(status->reason))
        status->reason = status->exit_code ? "Error" : "Completed";
    return true;
}
