// spawn: copies of this process.
#include "runtime/linux/spawn.h"
#include <criterion/criterion.h>
#include <poll.h>
#include <signal.h>
#include <sys/prctl.h>
#include <unistd.h>

enum { PATIENCE_MS = 30 * 1000 };

Test(spawn, a_copy_has_its_session_and_its_name)
{
    const pid_t pid = spawn_fork(&(spawn_copy_t){.place = SPAWN_OWN_SESSION, .name = "copy"}, NULL);
    char name[16] = "";
    if (!pid)
        _exit(getsid(0) == getpid() && !prctl(PR_GET_NAME, name) && streq(name, "copy") ? 7 : 1);
    cr_expect_eq(spawn_wait(pid), 7);
}

Test(spawn, an_orphan_gets_its_signal)
{
    int alive[2];
    cr_assert_eq(pipe(alive), 0);
    const pid_t middle = spawn_fork(&(spawn_copy_t){0}, NULL);
    if (!middle) {
        if (!spawn_fork(&(spawn_copy_t){.orphan_signal = SIGKILL}, NULL))
            (void)poll(NULL, 0, 2 * PATIENCE_MS);
        _exit(0);
    }
    close(alive[1]);
    cr_expect_eq(spawn_wait(middle), 0);
    cr_expect_eq(poll(&(struct pollfd){.fd = alive[0]}, 1, PATIENCE_MS), 1);
    close(alive[0]);
}
