#include "runtime/linux/spawn.h"
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <sys/pidfd.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

static void set_files(const spawn_t *s, posix_spawn_file_actions_t *files) {
    if (s->place != SPAWN_ATTACHED)
        posix_spawn_file_actions_addopen(files, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
    if (s->log) {
        posix_spawn_file_actions_addopen(files, STDOUT_FILENO, s->log,
                                         O_WRONLY | O_CREAT | O_APPEND, 0640);
        posix_spawn_file_actions_adddup2(files, STDOUT_FILENO, STDERR_FILENO);
    }
    for (size_t i = 0; i < LENGTH_OF(s->fds); i++)
        if (s->fds[i].ours || s->fds[i].theirs)
            posix_spawn_file_actions_adddup2(files, s->fds[i].ours, s->fds[i].theirs);
    if (s->closes_from) posix_spawn_file_actions_addclosefrom_np(files, s->closes_from);
}

static void set_signals(const spawn_t *s, posix_spawnattr_t *attributes) {
    static const short flags[] = {[SPAWN_OWN_GROUP] = POSIX_SPAWN_SETPGROUP,
                                  [SPAWN_OWN_SESSION] = POSIX_SPAWN_SETSID};
    sigset_t blocked, defaults;
    sigemptyset(&blocked);
    if (s->blocked_signal) sigaddset(&blocked, s->blocked_signal);
    (s->place == SPAWN_ATTACHED ? sigemptyset : sigfillset)(&defaults);
    sigaddset(&defaults, SIGPIPE);
    posix_spawnattr_setsigmask(attributes, &blocked);
    posix_spawnattr_setsigdefault(attributes, &defaults);
    posix_spawnattr_setflags(attributes,
                             flags[s->place] | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF);
}

int spawn_start(const spawn_t *s, pid_t *ret_pid) {
    posix_spawn_file_actions_t files;
    posix_spawnattr_t attributes;
    posix_spawn_file_actions_init(&files);
    posix_spawnattr_init(&attributes);
    set_files(s, &files);
    set_signals(s, &attributes);
    int code = posix_spawnp(ret_pid, s->path ? s->path : s->argv[0], &files, &attributes,
                            (char *const *)(const void *)s->argv,
                            s->environment ? (char *const *)(const void *)s->environment : environ);
    posix_spawn_file_actions_destroy(&files);
    posix_spawnattr_destroy(&attributes);
    return code;
}

pid_t spawn_fork(const spawn_copy_t *copy, why_t *why) {
    (void)fflush(NULL);
    const pid_t parent = getpid(), pid = fork();
    if (pid < 0) (void)why_errno(why, errno, "start a process");
    // Both processes set the group: a signal to it may come before the copy runs.
    if (pid >= 0 && copy->place == SPAWN_OWN_GROUP) (void)setpgid(pid, pid);
    if (pid != 0) return pid;
    if (copy->place == SPAWN_OWN_SESSION) (void)setsid();
    if (copy->name) (void)prctl(PR_SET_NAME, copy->name);
    if (copy->orphan_signal) {
        (void)prctl(PR_SET_PDEATHSIG, copy->orphan_signal);
        if (getppid() != parent) (void)raise(copy->orphan_signal);
    }
    return 0;
}

int spawn_watch(pid_t pid) {
    const int fd = pidfd_open(pid, 0), code = errno;
    if (fd >= 0) return fd;
    (void)kill(pid, SIGKILL);
    (void)spawn_wait_status(pid);
    errno = code;
    return -1;
}

int spawn_wait_status(pid_t pid) {
    int status = -1;
    while (waitpid(pid, &status, 0) < 0 && errno == EINTR) continue;
    return status;
}

int spawn_wait(pid_t pid) {
    const int status = spawn_wait_status(pid);
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}
