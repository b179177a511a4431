#include "actors/machine/detach/detached.h"
#include "actors/machine/detach/detached_follow.h"
#include "actors/machine/detach/detached_log.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/format/rfc3339.h"
#include "runtime/format/shell_word.h"
#include "runtime/linux/program.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <unistd.h>

#define SYSTEMD "org.freedesktop.systemd1"

enum { PROGRESS_EVERY_MS = 500, SYSTEMD_MS = 5 * 1000, CGROUPS_MAX_BYTES = 64 << 10 };

// A process has one standard output and one session, so it has one of these.
static struct {
    pid_t pid;           // of the copy; 0: detached_begin was not called
    char *run, *command; // never freed
    int follower_fd;     // a socket; it closes when the typed process ends
    bool is_detached;
    int log_fd; // has the lock
    int64_t progress_ms;
} detached;

// ---- beginning ----------------------------------------------------------------------------------
// Returns the command as one line, *returned*.
static char *command_line(int argc, char **argv) {
    text_t line = TEXT_HEAP;
    for (int i = 0; i < argc; i++) {
        if (i) text_addc(&line, ' ');
        shell_word_add(&line, argv[i]);
    }
    for (char *at = line.at; at && (at = strchr(at, '\n'));) *at = ' ';
    return text_steal(&line);
}

static const char *describe(arena_t *arena, const char *run, const detached_state_t *state) {
    return arena_printf(
        arena,
        "`troupe %s` is running, in the phase \"%s\"; its log is %s/" DETACHED_LOG_FILE
        ". Type that command to follow it; Ctrl-C then gives it up",
        state->command, state->phase, run);
}

const char *detached_describe(arena_t *arena, const char *run) {
    if (detached.is_detached) return NULL;
    const detached_state_t state = detached_log_read(arena, run);
    return state.pid ? describe(arena, run, &state) : NULL;
}

void detached_forget(const char *run) {
    CLEANUP(free_charp) char *path = str_printf("%s/" DETACHED_LOG_FILE, run);
    (void)unlink(path);
}

static err_t start_copy(why_t *why) {
    int ends[2];
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends))
        return why_errno(why, errno, "make a socket");
    const pid_t pid = spawn_fork(&(spawn_copy_t){.orphan_signal = SIGKILL}, why);
    close(ends[pid > 0]);
    if (pid > 0)
        detached_follow(
            &(detached_target_t){.run = detached.run, .pid = pid, .socket_fd = ends[0]});
    if (pid < 0) return ERR_EXHAUSTED;
    detached.pid = getpid();
    detached.follower_fd = ends[1];
    (void)setvbuf(stdin, NULL, _IONBF, 0); // detached_await_input cannot see into a buffer
    return ERR_OK;
}

err_t detached_begin(const char *run, int argc, char **argv, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    detached.run = str_dup(run);
    detached.command = command_line(argc, argv);
    const detached_state_t last = detached_log_read(&arena, run);
    const detached_step_t step = detached_log_plan(&last, detached.command, clock_wall_ms());
    if (step == DETACHED_START) return start_copy(why);
    if (step == DETACHED_REFUSE)
        return why_set(why, ERR_CONFLICT, "%s", describe(&arena, run, &last));
    (void)fputs(
        step == DETACHED_FOLLOW
            ? "This command is running already. Its output follows.\n"
            : "This command has finished after its terminal had closed. Its output follows. "
              "To run it anew, type it once more.\n",
        stderr);
    detached_follow(&(detached_target_t){.run = run, .pid = last.pid, .socket_fd = -1});
}

// ---- detaching ----------------------------------------------------------------------------------
static ssize_t log_output(void *cookie, const char *bytes, size_t len) {
    CLEANUP(text_done) text_t text = TEXT_HEAP;
    text_addn(&text, bytes, len);
    for (char *rest = text.at; !is_empty(rest);) {
        const char *line = strsep(&rest, "\n");
        detached_log_add(detached.log_fd, rest ? DETACHED_OUTPUT : DETACHED_OUTPUT_PART, line);
    }
    return (ssize_t)len;
}

static void log_exit(int code, void *arg) {
    char text[16];
    if (getpid() != detached.pid) return; // a copy of the command has exited
    (void)fflush(stdout);
    (void)snprintf(text, sizeof text, "%d", code);
    detached_log_add(detached.log_fd, DETACHED_EXIT, text);
}

// The log may get a token to join, so only its owner can read it. Child programs inherit no POSIX
// lock.
static err_t create_log(why_t *why) {
    CLEANUP(free_charp) char *path = str_printf("%s/" DETACHED_LOG_FILE, detached.run);
    const err_t err = fs_make_dirs(detached.run, 0755, why);
    if (err) return err;
    CLEANUP(close_fdp)
    int fd = open(path, O_WRONLY | O_CREAT | O_APPEND | O_NOFOLLOW | O_CLOEXEC, 0600);
    if (fd < 0) return why_errno(why, errno, "%s", path);
    if (fcntl(fd, F_SETLK, &(struct flock){.l_type = F_WRLCK}))
        return why_set(why, ERR_CONFLICT, "another command has begun meanwhile; its log is %s",
                       path);
    if (ftruncate(fd, 0) || dprintf(fd, "# command: %s\n", detached.command) < 0)
        return why_errno(why, errno, "%s", path);
    detached.log_fd = x_steal_fd(&fd);
    return ERR_OK;
}

// With KillUserProcesses, systemd-logind ends all processes of a session's scope at the logout. So
// this process gets a scope of its own. If that fails, it still outlives its terminal.
static void leave_login_session(void) {
    CLEANUP(arena_done) arena_t arena = {0};
    text_t cgroups = {.arena = &arena}, ignored = cgroups;
    if (fs_read("/proc/self/cgroup", CGROUPS_MAX_BYTES, &cgroups, NULL) ||
        !strstr(text_str(&cgroups), "/session-") || geteuid())
        return;
    const char *pid = arena_printf(&arena, "%d", (int)getpid());
    const char *scope = arena_printf(&arena, "troupe-command-%s.scope", pid);
    static const char manager[] = SYSTEMD ".Manager";
    const char *const argv[] = {"busctl",
                                "call",
                                SYSTEMD,
                                "/org/freedesktop/systemd1",
                                manager,
                                "StartTransientUnit",
                                "ssa(sv)a(sa(sv))",
                                scope,
                                "fail",
                                "1",
                                "PIDs",
                                "au",
                                "1",
                                pid,
                                "0",
                                NULL};
    (void)program_run_within(SYSTEMD_MS, argv, NULL, &ignored, &ignored);
}

static err_t leave_terminal(why_t *why) {
    leave_login_session();
    const err_t err = create_log(why);
    if (err) return why_wrap(why, err, "nothing was changed");
    FILE *output = fopencookie(NULL, "w", (cookie_io_functions_t){.write = log_output});
    if (!output) return why_errno(why, errno, "nothing was changed: open a stream");
    (void)setvbuf(output, NULL, _IOLBF, 0);
    (void)fflush(stdout);
    (void)prctl(PR_SET_PDEATHSIG, 0);
    (void)setsid();
    (void)dup2(detached.log_fd, STDOUT_FILENO);
    (void)dup2(detached.log_fd, STDERR_FILENO);
    stdout = output;
    (void)on_exit(log_exit, NULL);
    (void)send(detached.follower_fd, "", 1, MSG_NOSIGNAL);
    detached.is_detached = true;
    return ERR_OK;
}

err_t detached_phase(const char *name, why_t *why) {
    char now[TIME_TEXT_MAX];
    const err_t err = detached.pid && !detached.is_detached ? leave_terminal(why) : ERR_OK;
    if (!detached.is_detached) return err;
    detached_log_add(detached.log_fd, DETACHED_TIME, rfc3339_of_ms(clock_wall_ms(), now));
    detached_log_add(detached.log_fd, DETACHED_PHASE, name);
    return ERR_OK;
}

bool detached_progress(const char *text) {
    if (detached.is_detached && clock_monotonic_ms() - detached.progress_ms >= PROGRESS_EVERY_MS) {
        detached.progress_ms = clock_monotonic_ms();
        detached_log_add(detached.log_fd, DETACHED_PROGRESS, text);
    }
    return detached.is_detached;
}

bool detached_await_input(void) {
    struct pollfd fds[] = {{.fd = STDIN_FILENO, .events = POLLIN},
                           {.fd = detached.follower_fd, .events = POLLIN}};
    while (detached.is_detached && poll(fds, LENGTH_OF(fds), -1) < 0 && errno == EINTR) continue;
    return !fds[1].revents;
}
