#include "actors/kubelet/steps/upgrade_child.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <fcntl.h>
#include <sys/socket.h>
#include <unistd.h>

enum { OWN_WORDS = 5 };

int upgrade_child_start(const char *data_dir, const char *untested,
                        const Upgrade__UpgradeStep *step, connection_t *link, pid_t *ret_pid) {
    assert(step->n_words <= UPGRADE_WORDS_MAX);
    const char *argv[OWN_WORDS + UPGRADE_WORDS_MAX + 1] = {"troupe", KUBELET_UPGRADE_VERB, data_dir,
                                                           untested, "--"};
    for (size_t i = 0; i < step->n_words; i++) argv[OWN_WORDS + i] = step->words[i];
    int ends[2];
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends)) return errno;
    CLEANUP(close_fdp) int theirs = ends[1];
    *link = (connection_t){.fd = ends[0], .is_open = true};
    (void)fcntl(link->fd, F_SETFL, O_NONBLOCK);
    const spawn_t spawn = {.argv = argv,
                           .path = "/proc/self/exe",
                           .place = SPAWN_OWN_GROUP,
                           .fds = {{theirs, STDIN_FILENO}, {theirs, STDOUT_FILENO}},
                           .closes_from = STDERR_FILENO + 1};
    const int code = spawn_start(&spawn, ret_pid);
    if (code) *ret_pid = 0;
    return code;
}
