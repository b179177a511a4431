// kill_at - runs a command, and kills it with SIGKILL right after its Nth step.
//
//     kill_at N IGNORED COMMAND…
//
// A step is a successful system call with a lasting effect: it creates, renames or removes a file,
// starts or signals a process, or sends data. Calls whose path matches the regular expression
// IGNORED do not count. All threads of the command are traced, but not its child processes.
// With KILL_COPY=1 in the environment, the first copy that it forks is traced and killed instead.
// The exit code is KILLED after a kill, and else that of the command.
#include <err.h>
#include <fcntl.h>
#include <regex.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <unistd.h>

enum { KILLED = 137, THREADS_MAX = 256, PATH_BYTES = 512, NO_PATH = -1 };
#define TRACE_OPTIONS \
    (PTRACE_O_TRACESYSGOOD | PTRACE_O_TRACECLONE | PTRACE_O_TRACEEXEC | PTRACE_O_EXITKILL)

typedef struct {
    uint64_t number;
    const char *name;
    int path_arg, flags_arg;
    uint64_t flags; // not 0: the call counts only with one of these bits
} step_call_t;

#define CALL(name, ...) {SYS_##name, #name, __VA_ARGS__}
static const step_call_t calls[] = {
    CALL(openat, 1, 2, O_CREAT),
    CALL(mkdirat, 1),
    CALL(unlinkat, 1),
    CALL(renameat, 3),
    CALL(renameat2, 3),
    CALL(linkat, 3),
    CALL(symlinkat, 2),
    CALL(kill, NO_PATH, 1, UINT64_MAX),
    CALL(pidfd_send_signal, NO_PATH, 1, UINT64_MAX),
    CALL(clone, NO_PATH),
    CALL(clone3, NO_PATH),
    CALL(sendto, NO_PATH),
    CALL(sendmsg, NO_PATH),
#ifdef SYS_rename // arm64 has only the calls above
    CALL(mkdir, 0),
    CALL(rmdir, 0),
    CALL(unlink, 0),
    CALL(rename, 1),
    CALL(link, 1),
    CALL(symlink, 1),
    CALL(vfork, NO_PATH),
#endif
};

typedef struct {
    pid_t id;
    const step_call_t *call; // in progress; NULL: none that counts
    char path[PATH_BYTES];
} traced_thread_t;

static traced_thread_t threads[THREADS_MAX];
static regex_t ignored;

static traced_thread_t *thread_of(pid_t id) {
    for (size_t i = 0; i < THREADS_MAX; i++) {
        if (!threads[i].id) threads[i].id = id;
        if (threads[i].id == id) return &threads[i];
    }
    errx(2, "more than %d threads", THREADS_MAX);
}

static void enter_call(traced_thread_t *t, uint64_t number, const uint64_t *args) {
    const step_call_t *c = calls, *end = calls + sizeof calls / sizeof *calls;
    while (c < end && c->number != number) c++;
    *t = (traced_thread_t){t->id};
    if (c == end || (c->flags && !(args[c->flags_arg] & c->flags))) return;
    if (c->path_arg != NO_PATH) {
        // NOLINTNEXTLINE(performance-no-int-to-ptr): an address in the other process
        struct iovec there = {(void *)args[c->path_arg], PATH_BYTES - 1};
        (void)process_vm_readv(t->id, &(struct iovec){t->path, PATH_BYTES - 1}, 1, &there, 1, 0);
        if (!regexec(&ignored, t->path, 0, NULL, 0)) return;
    }
    t->call = c;
}

// Returns true if the thread has just finished a step.
static bool follow_call(traced_thread_t *t) {
    struct __ptrace_syscall_info info = {0};
    if (ptrace(PTRACE_GET_SYSCALL_INFO, t->id, sizeof info, &info) < 0) return false;
    if (info.op == PTRACE_SYSCALL_INFO_ENTRY) enter_call(t, info.entry.nr, info.entry.args);
    return info.op == PTRACE_SYSCALL_INFO_EXIT && t->call && !info.exit.is_error;
}

static pid_t start(char **command, bool follows_copy) {
    pid_t pid = fork();
    if (!pid) {
        if (!ptrace(PTRACE_TRACEME, 0, 0, 0)) execvp(*command, command);
        err(2, "%s", *command);
    }
    const long options = TRACE_OPTIONS | (follows_copy ? PTRACE_O_TRACEFORK : 0);
    if (pid < 0 || waitpid(pid, NULL, 0) < 0 || ptrace(PTRACE_SETOPTIONS, pid, 0, options) ||
        ptrace(PTRACE_SYSCALL, pid, 0, 0))
        err(2, "trace %s", *command);
    return pid;
}

// Lets the command run freely from its first fork on. Returns the copy, which is traced instead.
static pid_t await_copy(pid_t pid) {
    int status;
    unsigned long copy;
    while (waitpid(pid, &status, __WALL) == pid && WIFSTOPPED(status) &&
           status >> 16 != PTRACE_EVENT_FORK)
        (void)ptrace(PTRACE_CONT, pid, 0, 0);
    if (ptrace(PTRACE_GETEVENTMSG, pid, 0, &copy) || ptrace(PTRACE_DETACH, pid, 0, 0) ||
        waitpid((pid_t)copy, NULL, __WALL) < 0 ||
        ptrace(PTRACE_SETOPTIONS, (pid_t)copy, 0, TRACE_OPTIONS) ||
        ptrace(PTRACE_SYSCALL, (pid_t)copy, 0, 0))
        err(2, "trace the command's copy");
    return (pid_t)copy;
}

int main(int argc, char **argv) {
    if (argc < 4 || regcomp(&ignored, argv[2], REG_EXTENDED | REG_NOSUB))
        errx(2, "usage: kill_at N IGNORED COMMAND…");
    long steps_left = strtol(argv[1], NULL, 10);
    const bool follows_copy = getenv("KILL_COPY");
    pid_t pid = start(argv + 3, follows_copy), id;
    const pid_t victim = follows_copy ? await_copy(pid) : pid;
    for (int status; (id = waitpid(-1, &status, __WALL)) > 0;) {
        if (id == pid && WIFEXITED(status)) return steps_left ? WEXITSTATUS(status) : KILLED;
        if (id == pid && WIFSIGNALED(status)) return 128 + WTERMSIG(status);
        if (!WIFSTOPPED(status) || !steps_left) continue;
        traced_thread_t *t = thread_of(id);
        long signal = WSTOPSIG(status);
        if (status >> 16 == PTRACE_EVENT_CLONE) t->call = NULL; // a new thread is no step
        if (signal == (SIGTRAP | 0x80) && follow_call(t) && !--steps_left) {
            kill(victim, SIGKILL);
            fprintf(stderr, "killed after %s %s\n", t->call->name, t->path);
        }
        bool is_of_tracing = (signal & ~0x80) == SIGTRAP || signal == SIGSTOP;
        (void)ptrace(PTRACE_SYSCALL, id, 0, is_of_tracing ? 0 : signal);
    }
    err(2, "wait");
}
