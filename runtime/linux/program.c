// Input and output are files in memory, so neither side can wait for the other.
#include "runtime/linux/program.h"
#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

// sudo and services may leave the two sbin folders out of PATH.
static char *program_path(const char *name) {
    CLEANUP(free_charp) char *path = str_printf("%s:/usr/sbin:/sbin", or_empty(getenv("PATH")));
    for (char *rest = path, *dir; (dir = strsep(&rest, ":"));) {
        CLEANUP(free_charp) char *file = str_printf("%s/%s", dir, name);
        if (*dir && access(file, X_OK) == 0) return x_steal(&file);
    }
    return NULL;
}

// Returns 0 on failure. The child must not inherit the blocked signals of the calling thread.
static pid_t program_start(const char *path, const char *const *argv, const int fds[static 3]) {
    posix_spawn_file_actions_t actions;
    posix_spawnattr_t attributes;
    sigset_t none;
    pid_t pid = 0;
    sigemptyset(&none);
    posix_spawnattr_init(&attributes);
    posix_spawnattr_setsigmask(&attributes, &none);
    posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK);
    posix_spawn_file_actions_init(&actions);
    for (int i = 0; i < 3; i++) posix_spawn_file_actions_adddup2(&actions, fds[i], i);
    int code = posix_spawn(&pid, path, &actions, &attributes, (char *const *)(void *)argv, environ);
    posix_spawn_file_actions_destroy(&actions);
    posix_spawnattr_destroy(&attributes);
    return code ? 0 : pid;
}

static int program_wait(pid_t pid) {
    CLEANUP(close_fdp) int fd = (int)syscall(SYS_pidfd_open, pid, 0);
    struct pollfd exited = {.fd = fd, .events = POLLIN};
    if (fd >= 0 && poll(&exited, 1, PROGRAM_TIMEOUT_MS) == 0) kill(pid, SIGKILL);
    int status = -1;
    while (waitpid(pid, &status, 0) < 0 && errno == EINTR) continue;
    return WIFEXITED(status) ? WEXITSTATUS(status) : PROGRAM_FAILED;
}

static void program_read(int fd, text_t *out) {
    char buf[8192];
    ssize_t got;
    lseek(fd, 0, SEEK_SET);
    while (out && out->len < PROGRAM_OUTPUT_MAX_BYTES && (got = read(fd, buf, sizeof buf)) > 0)
        text_addn(out, buf, (size_t)got);
}

int program_run(const char *const *argv, const text_t *input, text_t *output, text_t *errors) {
    CLEANUP(free_charp) char *path = program_path(argv[0]);
    if (!path) return PROGRAM_NOT_FOUND;
    CLEANUP(close_fdp) int in = memfd_create("input", MFD_CLOEXEC);
    CLEANUP(close_fdp) int out = memfd_create("output", MFD_CLOEXEC);
    CLEANUP(close_fdp) int err = memfd_create("errors", MFD_CLOEXEC);
    if (in < 0 || out < 0 || err < 0) return PROGRAM_FAILED;
    if (input && pwrite(in, text_str(input), input->len, 0) != (ssize_t)input->len)
        return PROGRAM_FAILED;
    pid_t pid = program_start(path, argv, (const int[]){in, out, err});
    if (!pid) return PROGRAM_FAILED;
    int code = program_wait(pid);
    program_read(out, output);
    program_read(err, errors);
    return code;
}
