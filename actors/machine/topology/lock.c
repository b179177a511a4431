#include "actors/machine/topology/lock.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/wait.h"
#include "runtime/linux/own_process.h"
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <sys/file.h>
#include <sys/pidfd.h>
#include <sys/stat.h>
#include <unistd.h>

enum { WAIT_STEP_MS = 10, PID_TEXT_MAX = 32 };

static pid_t read_pid(int fd) {
    char text[PID_TEXT_MAX] = "";
    ssize_t n = pread(fd, text, sizeof text - 1, 0);
    return n > 0 ? (pid_t)strtol(text, NULL, 10) : 0;
}

// One that has ended but that nobody has reaped yet does not live: kill(2) would say that it does.
bool lock_pid_lives(pid_t pid) {
    CLEANUP(close_fdp) int fd = pid > 0 ? pidfd_open(pid, 0) : -1;
    struct pollfd end = {fd, POLLIN, 0};
    return fd >= 0 && poll(&end, 1, 0) == 0;
}

static err_t write_pid(int fd, const char *path, why_t *why) {
    char text[PID_TEXT_MAX];
    int len = snprintf(text, sizeof text, "%d\n", (int)getpid());
    if (ftruncate(fd, 0) < 0 || pwrite(fd, text, (size_t)len, 0) != len)
        return why_errno(why, errno, "write %s", path);
    return ERR_OK;
}

err_t lock_take(const char *path, int64_t wait_ms, int *ret_fd, why_t *why) {
    CLEANUP(close_fdp) int fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (fd < 0) return why_errno(why, errno, "%s", path);
    int64_t deadline_ms = clock_monotonic_ms() + wait_ms;
    while (flock(fd, LOCK_EX | LOCK_NB) < 0) {
        if (errno != EWOULDBLOCK && errno != EINTR) return why_errno(why, errno, "lock %s", path);
        pid_t pid = read_pid(fd);
        if (lock_pid_lives(pid) || clock_monotonic_ms() >= deadline_ms)
            return why_set(why, ERR_EXISTS, "%s is held by process %d", path, (int)pid);
        wait_for(WAIT_STEP_MS);
    }
    (void)fchmod(fd, 0600); // earlier releases made the file readable
    err_t e = write_pid(fd, path, why);
    if (e) return e;
    *ret_fd = fd;
    fd = -1;
    return ERR_OK;
}

err_t lock_take_public(const char *path, int64_t wait_ms, int *ret_fd, why_t *why) {
    err_t err = lock_take(path, wait_ms, ret_fd, why);
    if (err == ERR_EXISTS && !lock_pid_lives((pid_t)fs_number_after(path, "")) && !unlink(path))
        err = lock_take(path, 0, ret_fd, why);
    if (!err) (void)fchmod(*ret_fd, 0644);
    return err;
}

err_t lock_holder(const char *path, pid_t *ret_pid, why_t *why) {
    CLEANUP(close_fdp) int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0 && errno == ENOENT) return why_set(why, ERR_NOT_FOUND, "%s: no such file", path);
    if (fd < 0) return why_errno(why, errno, "%s", path);
    if (flock(fd, LOCK_SH | LOCK_NB) == 0)
        return why_set(why, ERR_NOT_FOUND, "%s: no process holds it", path);
    pid_t pid = read_pid(fd);
    if (pid <= 0) return why_set(why, ERR_NOT_FOUND, "%s: no process id in it", path);
    *ret_pid = pid;
    return ERR_OK;
}

// `restore` and `recover` also lock the data folder.
static bool is_parent(pid_t pid) {
    CLEANUP(close_fdp) int process = own_process_open(pid, NULL);
    CLEANUP(text_done) text_t line = TEXT_HEAP;
    if (process < 0 || own_process_arguments(process, &line)) return false;
    size_t verb_at = strlen(text_str(&line)) + 1;
    return verb_at < line.len &&
           (streq(line.at + verb_at, "up") || streq(line.at + verb_at, "run"));
}

err_t lock_check_run_folder(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *pid_file = vars_pid_file(&arena, vars);
    pid_t pid = 0;
    if (!fs_is_missing(pid_file) || lock_holder(vars_lock_file(&arena, vars), &pid, NULL) ||
        !is_parent(pid))
        return ERR_OK;
    return why_set(why, ERR_EXISTS,
                   "Troupe is already running on data folder %s, but %s is missing. If it has "
                   "another run folder, name that with --run-dir. If the file was deleted: `sudo "
                   "kill %d`, then `sudo troupe up -d`",
                   vars->data, pid_file, (int)pid);
}
