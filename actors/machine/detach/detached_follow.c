#include "actors/machine/detach/detached_follow.h"
#include "actors/machine/detach/detached_log.h"
#include "runtime/linux/spawn.h"
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <sys/pidfd.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

enum { POLL_MS = 50, READ_BYTES = 8192, EXIT_BY_SIGNAL = 128 };

typedef struct {
    const char *path;
    int log_fd;    // -1: the command has not begun its log
    text_t line;   // read, but not complete
    bool has_note; // the terminal's last line shows the phase or the progress
    int exit_code; // as in the log; -1: it has none
    int signal;    // the last one that was passed on; 0: none
} detached_follower_t;

// ---- showing ------------------------------------------------------------------------------------
// Only a terminal gets a note, and the next line replaces it.
static void show_note(detached_follower_t *f, const char *text) {
    if (f->has_note) (void)fputs("\r\033[K", stderr);
    f->has_note = *text && isatty(STDERR_FILENO);
    if (f->has_note) (void)fprintf(stderr, "%.70s … ", text);
}

static void show_line(detached_follower_t *f) {
    const char *text;
    const detached_line_t kind = detached_log_parse(text_str(&f->line), &text);
    show_note(f, kind == DETACHED_PHASE || kind == DETACHED_PROGRESS ? text : "");
    if (kind == DETACHED_OUTPUT) (void)puts(text);
    if (kind == DETACHED_OUTPUT_PART) (void)fputs(text, stdout);
    if (kind == DETACHED_ERROR) (void)fprintf(stderr, "%s\n", text);
    if (kind == DETACHED_EXIT) f->exit_code = (int)strtol(text, NULL, 10);
    (void)fflush(stdout);
    text_reset(&f->line);
}

static void show_new_lines(detached_follower_t *f) {
    char bytes[READ_BYTES];
    for (ssize_t got; f->log_fd >= 0 && (got = read(f->log_fd, bytes, sizeof bytes)) > 0;)
        for (ssize_t i = 0; i < got; i++) {
            if (bytes[i] == '\n')
                show_line(f);
            else
                text_addc(&f->line, bytes[i]);
        }
}

static void open_log(detached_follower_t *f, const detached_target_t *target) {
    char byte;
    if (f->log_fd >= 0) return;
    if (target->socket_fd >= 0 && recv(target->socket_fd, &byte, 1, MSG_DONTWAIT) != 1) return;
    f->log_fd = open(f->path, O_RDWR | O_APPEND | O_CLOEXEC);
    if (target->socket_fd >= 0 && isatty(STDERR_FILENO))
        (void)fprintf(stderr, "This goes on if the terminal closes. Its log is %s.\n", f->path);
}

// ---- signals ------------------------------------------------------------------------------------
static int take_signals(void) {
    sigset_t set;
    sigemptyset(&set);
    sigaddset(&set, SIGINT);
    sigaddset(&set, SIGTERM);
    sigaddset(&set, SIGQUIT);
    sigprocmask(SIG_BLOCK, &set, NULL);
    return signalfd(-1, &set, SFD_CLOEXEC);
}

// A detached command leads a process group, which has its child programs, too.
static void pass_signal(detached_follower_t *f, int signal_fd, pid_t pid) {
    struct signalfd_siginfo info;
    if (read(signal_fd, &info, sizeof info) != (ssize_t)sizeof info || pid <= 0) return;
    f->signal = (int)info.ssi_signo;
    if (kill(-pid, f->signal)) (void)kill(pid, f->signal);
}

// A shell ends a loop only if the program has ended by the signal.
[[noreturn]] static void end_by_signal(int number) {
    sigset_t all;
    sigfillset(&all);
    (void)signal(number, SIG_DFL);
    (void)raise(number);
    sigprocmask(SIG_UNBLOCK, &all, NULL);
    _exit(EXIT_BY_SIGNAL + number);
}

// ---- the end ------------------------------------------------------------------------------------
[[noreturn]] static void end_as_command(detached_follower_t *f, const detached_target_t *target) {
    if (f->line.len) show_line(f);
    show_note(f, "");
    if (f->exit_code >= 0 && !ferror(stdout)) detached_log_add(f->log_fd, DETACHED_SHOWN, "");
    if (target->socket_fd >= 0) {
        const int status = spawn_wait_status(target->pid);
        if (WIFSIGNALED(status)) end_by_signal(WTERMSIG(status));
        _exit(WEXITSTATUS(status));
    }
    if (f->exit_code >= 0) _exit(f->exit_code);
    if (f->signal) end_by_signal(f->signal);
    (void)fputs("troupe: the command was killed; type it again\n", stderr);
    _exit(EXIT_FAILURE);
}

void detached_follow(const detached_target_t *target) {
    detached_follower_t f = {.path = str_printf("%s/" DETACHED_LOG_FILE, target->run),
                             .log_fd = -1,
                             .exit_code = -1};
    const int signal_fd = take_signals(), pid_fd = target->pid ? pidfd_open(target->pid, 0) : -1;
    for (bool has_ended = false; !has_ended;) {
        struct pollfd fds[] = {{.fd = pid_fd, .events = POLLIN},
                               {.fd = signal_fd, .events = POLLIN}};
        (void)poll(fds, LENGTH_OF(fds), POLL_MS);
        has_ended = pid_fd < 0 || fds[0].revents;
        if (fds[1].revents && !has_ended) pass_signal(&f, signal_fd, target->pid);
        open_log(&f, target);
        show_new_lines(&f);
    }
    end_as_command(&f, target);
}
