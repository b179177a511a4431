#include "cli/troupe/dev/dev_session.h"
#include "cli/troupe/dev/dev_folder.h"
#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <sys/pidfd.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/wait.h>
#include <unistd.h>

enum {
    STOP_MS = 5000, // between SIGTERM and SIGKILL
    EXIT_CANNOT_RUN = 126,
    EXIT_NOT_FOUND = 127,
    EXIT_BY_SIGNAL = 128,
};

const char *dev_own_program(arena_t *arena) {
    CLEANUP(free_charp) char *path = realpath("/proc/self/exe", NULL);
    return path ? arena_strdup(arena, path) : NULL;
}

// ---- variables ----------------------------------------------------------------------------------
static void print_export(const char *name) {
    static const char plain[] =
        "/.-_0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
    const char *value = or_empty(getenv(name));
    const char *quote = value[strspn(value, plain)] ? "'" : "";
    printf("export %s=%s", name, quote);
    for (; *value; value++)
        if (*value == '\'')
            fputs("'\\''", stdout);
        else
            putchar(*value);
    printf("%s\n", quote);
}

// With TROUPE_CONFIG, troupectl would go to the cluster of that file.
static void set_variables(dev_cluster_t *c, bool prints) {
    if (prints && getenv("TROUPE_CONFIG")) puts("unset TROUPE_CONFIG");
    unsetenv("TROUPE_CONFIG");
    setenv("KUBECONFIG", arena_printf(&c->arena, "%s/" DEV_KUBECONFIG, c->folder), 1);
    setenv("TROUPE_SOCKET", c->socket, 1);
    if (prints) print_export("KUBECONFIG");
    if (prints) print_export("TROUPE_SOCKET");
    fflush(stdout);
}

// ---- programs -----------------------------------------------------------------------------------
// posix_spawn cannot ask for the signal that ends the program when this process is killed.
static _Noreturn void become(const char *const *argv, pid_t starter, bool has_own_group) {
    sigset_t none;
    sigemptyset(&none);
    if (has_own_group) setpgid(0, 0);
    if (has_own_group) signal(SIGTTOU, SIG_IGN); // it may still write to the terminal
    prctl(PR_SET_PDEATHSIG, SIGTERM);
    signal(SIGPIPE, SIG_DFL);
    sigprocmask(SIG_SETMASK, &none, NULL);
    if (getppid() == starter) execvp(argv[0], (char *const *)(const void *)argv);
    int code = errno;
    fprintf(stderr, "troupe dev: %s: %s\n", argv[0], strerror(code));
    _exit(code == ENOENT ? EXIT_NOT_FOUND : EXIT_CANNOT_RUN);
}

static err_t start(const char *const *argv, bool has_own_group, int *ret_pidfd, why_t *why) {
    pid_t starter = getpid(), pid = fork();
    if (pid == 0) become(argv, starter, has_own_group);
    *ret_pidfd = pid < 0 ? -1 : pidfd_open(pid, 0);
    return *ret_pidfd < 0 ? why_errno(why, errno, "start %s", argv[0]) : ERR_OK;
}

// Ctrl-C does not reach the page: the command decides when the session ends.
static err_t start_ui(dev_cluster_t *c, int *ret_pidfd, why_t *why) {
    const char *own = dev_own_program(&c->arena);
    if (!own) return why_errno(why, errno, "/proc/self/exe");
    const char *path =
        arena_printf(&c->arena, "%.*s/troupectl", (int)(strrchr(own, '/') - own), own);
    return start((const char *const[]){path, "ui", NULL}, true, ret_pidfd, why);
}

static int reap(int *pidfd) {
    siginfo_t info = {0};
    waitid(P_PIDFD, (id_t)*pidfd, &info, WEXITED);
    close_fdp(pidfd);
    return info.si_status + (info.si_code == CLD_EXITED ? 0 : EXIT_BY_SIGNAL);
}

static void stop(int *pidfd) {
    if (*pidfd < 0) return;
    pidfd_send_signal(*pidfd, SIGTERM, NULL, 0);
    if (poll(&(struct pollfd){*pidfd, POLLIN, 0}, 1, STOP_MS) <= 0)
        pidfd_send_signal(*pidfd, SIGKILL, NULL, 0);
    reap(pidfd);
}

// A signal of the terminal has reached the command already.
static void pass_signal(int signal_fd, int command_fd) {
    struct signalfd_siginfo info;
    if (read(signal_fd, &info, sizeof info) != (ssize_t)sizeof info) return;
    if (info.ssi_code != SI_KERNEL || info.ssi_signo == SIGHUP)
        pidfd_send_signal(command_fd, (int)info.ssi_signo, NULL, 0);
}

static err_t await_end(dev_cluster_t *c, int *command_fd, int *ui_fd, int *ret_exit_code,
                       why_t *why) {
    for (;;) {
        struct pollfd fds[] = {{*command_fd, POLLIN, 0},
                               {c->signal_fd, POLLIN, 0},
                               {c->parent_fd, POLLIN, 0},
                               {*ui_fd, POLLIN, 0}};
        poll(fds, LENGTH_OF(fds), -1);
        if (fds[0].revents) *ret_exit_code = reap(command_fd);
        if (fds[0].revents || (fds[1].revents && *command_fd < 0)) return ERR_OK;
        if (fds[1].revents) pass_signal(c->signal_fd, *command_fd);
        if (fds[2].revents) return why_set(why, ERR_UNAVAILABLE, "the cluster was stopped");
        int ui_code = fds[3].revents ? reap(ui_fd) : 0;
        if (ui_code)
            return why_set(why, ERR_UNAVAILABLE, "troupectl ui exited with code %d", ui_code);
    }
}

err_t dev_session_run(dev_cluster_t *c, const char *const *command, bool has_ui, int *ret_exit_code,
                      why_t *why) {
    int command_fd = -1, ui_fd = -1;
    *ret_exit_code = 0;
    // The command would miss a Ctrl-C that came before its start.
    if (poll(&(struct pollfd){c->signal_fd, POLLIN, 0}, 1, 0) > 0)
        return why_set(why, ERR_CANCELLED, "interrupted");
    set_variables(c, !command);
    if (!command) fprintf(stderr, "The cluster is ready. Ctrl-C ends it and deletes its data.\n");
    err_t err = has_ui ? start_ui(c, &ui_fd, why) : ERR_OK;
    if (!err && command) err = start(command, false, &command_fd, why);
    if (!err) err = await_end(c, &command_fd, &ui_fd, ret_exit_code, why);
    stop(&command_fd);
    stop(&ui_fd);
    return err;
}
