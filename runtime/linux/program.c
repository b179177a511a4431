// Input and output are files in memory, so neither side can wait for the other.
#include "runtime/linux/program.h"
#include "runtime/linux/spawn.h"
#include <poll.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

// sudo and services may leave the two sbin folders out of PATH.
char *program_find(const char *name) {
    if (*name == '/') return access(name, X_OK) ? NULL : str_dup(name);
    CLEANUP(free_charp) char *path = str_printf("%s:/usr/sbin:/sbin", or_empty(getenv("PATH")));
    for (char *rest = path, *dir; (dir = strsep(&rest, ":"));) {
        CLEANUP(free_charp) char *file = str_printf("%s/%s", dir, name);
        if (*dir && access(file, X_OK) == 0) return x_steal(&file);
    }
    return NULL;
}

static int program_wait(pid_t pid, int timeout_ms) {
    CLEANUP(close_fdp) int fd = (int)syscall(SYS_pidfd_open, pid, 0);
    struct pollfd exited = {.fd = fd, .events = POLLIN};
    if (fd >= 0 && poll(&exited, 1, timeout_ms) == 0) kill(pid, SIGKILL);
    const int code = spawn_wait(pid);
    return code < 0 ? PROGRAM_FAILED : code;
}

static void program_read(int fd, text_t *out) {
    char buf[8192];
    ssize_t got;
    lseek(fd, 0, SEEK_SET);
    while (out && out->len < PROGRAM_OUTPUT_MAX_BYTES && (got = read(fd, buf, sizeof buf)) > 0)
        text_addn(out, buf, (size_t)got);
}

int program_run(const char *const *argv, const text_t *input, text_t *output, text_t *errors) {
    return program_run_within(PROGRAM_TIMEOUT_MS, argv, input, output, errors);
}

int program_run_within(int timeout_ms, const char *const *argv, const text_t *input, text_t *output,
                       text_t *errors) {
    CLEANUP(free_charp) char *path = program_find(argv[0]);
    if (!path) return PROGRAM_NOT_FOUND;
    CLEANUP(close_fdp) int in = memfd_create("input", MFD_CLOEXEC);
    CLEANUP(close_fdp) int out = memfd_create("output", MFD_CLOEXEC);
    CLEANUP(close_fdp) int err = memfd_create("errors", MFD_CLOEXEC);
    if (in < 0 || out < 0 || err < 0) return PROGRAM_FAILED;
    if (input && pwrite(in, text_str(input), input->len, 0) != (ssize_t)input->len)
        return PROGRAM_FAILED;
    pid_t pid;
    if (spawn_start(&(spawn_t){argv, path, .fds = {{in, 0}, {out, 1}, {err, 2}}}, &pid)) pid = 0;
    if (!pid) return PROGRAM_FAILED;
    int code = program_wait(pid, timeout_ms);
    program_read(out, output);
    program_read(err, errors);
    return output && lseek(out, 0, SEEK_END) > PROGRAM_OUTPUT_MAX_BYTES ? PROGRAM_FAILED : code;
}
