#include "actors/proxy/ingress/haproxy_process.h"
#include "support/leaks.h"
#include <signal.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

Test(haproxy_process, a_later_process_with_the_same_pid_gets_no_signal)
{
    int end[2], status = -1;
    char byte;
    cr_assert_eq(pipe(end), 0);
    pid_t child = fork();
    if (!child) _exit(close(end[1]) || read(end[0], &byte, 1));
    haproxy_process_signal("/nonexistent", (haproxy_process_t){.pid = child, .started = 1},
                           SIGKILL);
    close(end[1]);
    waitpid(child, &status, 0);
    cr_expect_eq(status, 0);
    ASSERT_NO_LEAKS();
}

Test(haproxy_process, the_newest_of_those_with_the_fewest_sockets_is_the_least_used)
{
    int end[2];
    char byte;
    cr_assert_eq(pipe(end), 0);
    pid_t child = fork();
    if (!child) _exit(close(end[1]) || read(end[0], &byte, 1));
    const int more = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const haproxy_process_t busy = {.pid = getpid()}, idle = {.pid = child};
    const haproxy_process_t all[] = {busy, idle, idle, busy};
    cr_expect_eq(haproxy_process_find_least_used(all, LENGTH_OF(all)), 2);
    close(more);
    close(end[1]);
    waitpid(child, NULL, 0);
    ASSERT_NO_LEAKS();
}
