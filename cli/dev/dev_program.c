#include "cli/dev/dev_program.h"
#include "runtime/base/fs.h"
#include "runtime/linux/proc.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/pidfd.h>
#include <sys/wait.h>
#include <unistd.h>

#define MARK_VARIABLE "TROUPE_DEV_PROGRAM"

enum {
    ENVIRONMENT_MAX_BYTES = 4 << 20,
    KILL_ROUNDS_MAX = 100,
    STOP_MS = 5000, // between SIGTERM and SIGKILL
    EXIT_CANNOT_RUN = 126,
    EXIT_NOT_FOUND = 127,
    EXIT_BY_SIGNAL = 128,
};

const char *dev_own_program(arena_t *arena) {
    CLEANUP(free_charp) char *path = realpath("/proc/self/exe", NULL);
    return path ? arena_strdup(arena, path) : NULL;
}

const char *dev_troupectl(arena_t *arena) {
    const char *own = dev_own_program(arena);
    return own ? arena_printf(arena, "%.*s/troupectl", (int)(strrchr(own, '/') - own), own) : NULL;
}

static void redirect(const char *log) {
    CLEANUP(close_fdp) int input = open("/dev/null", O_RDONLY | O_CLOEXEC);
    CLEANUP(close_fdp) int output = open(log, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    dup2(input, STDIN_FILENO);
    dup2(output, STDOUT_FILENO);
    dup2(output, STDERR_FILENO);
}

[[noreturn]] static void become(const dev_launch_t *launch) {
    const char *const *argv = launch->argv;
    sigset_t none;
    sigemptyset(&none);
    if (launch->has_own_group) signal(SIGTTOU, SIG_IGN); // it may still write to the terminal
    if (launch->log) redirect(launch->log);
    if (launch->kubeconfig) setenv("KUBECONFIG", launch->kubeconfig, 1);
    if (launch->kubeconfig) unsetenv("KUBERNETES_SERVICE_HOST"); // some clients prefer it
    if (launch->mark) setenv(MARK_VARIABLE, launch->mark, 1);
    signal(SIGPIPE, SIG_DFL);
    sigprocmask(SIG_SETMASK, &none, NULL);
    execvp(argv[0], (char *const *)(const void *)argv);
    int code = errno;
    fprintf(stderr, "troupe dev: %s: %s\n", argv[0], strerror(code));
    _exit(code == ENOENT ? EXIT_NOT_FOUND : EXIT_CANNOT_RUN);
}

err_t dev_program_start(dev_program_t *program, const dev_launch_t *launch, why_t *why) {
    // spawn_start cannot ask for the signal that ends the program when this process is killed.
    const spawn_copy_t copy = {.place = launch->has_own_group ? SPAWN_OWN_GROUP : SPAWN_ATTACHED,
                               .orphan_signal = SIGTERM};
    const pid_t pid = spawn_fork(&copy, why);
    *program = DEV_PROGRAM_NONE;
    if (pid < 0) return ERR_EXHAUSTED;
    if (pid == 0) become(launch);
    program->fd = spawn_watch(pid);
    program->pid = program->fd < 0 ? 0 : pid;
    return program->pid ? ERR_OK : why_errno(why, errno, "start %s", launch->argv[0]);
}

bool dev_program_has_exited(const dev_program_t *program) {
    return poll(&(struct pollfd){program->fd, POLLIN, 0}, 1, 0) > 0;
}

int dev_program_reap(dev_program_t *program) {
    siginfo_t info = {0};
    waitid(P_PIDFD, (id_t)program->fd, &info, WEXITED);
    close_fdp(&program->fd);
    program->pid = 0;
    return info.si_status + (info.si_code == CLD_EXITED ? 0 : EXIT_BY_SIGNAL);
}

void dev_program_stop(dev_program_t *program) {
    if (!program->pid) return;
    pidfd_send_signal(program->fd, SIGTERM, NULL, 0);
    if (poll(&(struct pollfd){program->fd, POLLIN, 0}, 1, STOP_MS) <= 0)
        pidfd_send_signal(program->fd, SIGKILL, NULL, 0);
    dev_program_reap(program);
}

// The number cannot be reused before the program is reaped.
void dev_program_kill_group(dev_program_t *program) {
    if (!program->pid) return;
    kill(-program->pid, SIGKILL);
    pidfd_send_signal(program->fd, SIGKILL, NULL, 0);
    dev_program_reap(program);
}

// The pidfd is opened first, so that the signal cannot reach a later process with that number.
static bool kill_if_marked(pid_t pid, const char *entry) {
    CLEANUP(close_fdp) int process = pidfd_open(pid, 0);
    CLEANUP(free_charp) char *path = str_printf("/proc/%d/environ", pid);
    CLEANUP(text_done) text_t all = TEXT_HEAP;
    return process >= 0 && !fs_read(path, ENVIRONMENT_MAX_BYTES, &all, NULL) && all.len &&
           memmem(all.at, all.len, entry, strlen(entry) + 1) &&
           !pidfd_send_signal(process, SIGKILL, NULL, 0);
}

// A process may start another one before it is killed.
void dev_program_kill_marked(const char *mark) {
    CLEANUP(free_charp) char *entry = str_printf(MARK_VARIABLE "=%s", mark);
    bool has_killed = true;
    for (int round = 0; has_killed && round < KILL_ROUNDS_MAX; round++) {
        CLEANUP(proc_walk_done) proc_walk_t walk = proc_walk_begin();
        has_killed = false;
        for (pid_t pid; (pid = proc_walk_next(&walk));) has_killed |= kill_if_marked(pid, entry);
    }
}
