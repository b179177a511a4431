// Who holds a lock, and for how long one waits for those that a dead holder left behind.
#include "actors/machine/topology/lock.h"
#include "runtime/base/text.h"
#include "support/leaks.h"
#include <poll.h>
#include <signal.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

enum { LINGER_MS = 100, PATIENCE_MS = 10 * 1000 };

static void take(const char *path, int *ret_fd) {
    why_t why;
    cr_assert_eq(lock_take(path, PATIENCE_MS, ret_fd, &why), ERR_OK, "%s", why.text);
}

// A holder that has ended but that nobody has reaped yet, and whose own child keeps the lock for a
// while: what a parent that was just killed looks like to the next one.
Test(lock, the_children_of_a_holder_that_died_are_waited_for)
{
    char path[] = "/tmp/lock-XXXXXX";
    int fd = mkstemp(path);
    cr_assert_geq(fd, 0);
    close(fd);
    pid_t holder = fork();
    if (holder == 0) {
        take(path, &fd);
        if (fork() == 0) poll(NULL, 0, LINGER_MS);
        _exit(0);
    }
    siginfo_t info;
    cr_assert_eq(waitid(P_PID, (id_t)holder, &info, WEXITED | WNOWAIT), 0);
    take(path, &fd);
    cr_assert_eq(waitpid(holder, NULL, 0), holder);

    int other;
    why_t why;
    cr_assert_eq(lock_take(path, PATIENCE_MS, &other, &why), ERR_EXISTS); // by us: at once
    CLEANUP(free_charp) char *want = str_printf("%s is held by process %d", path, (int)getpid());
    cr_assert_str_eq(why.text, want);
    close(fd);
    unlink(path);
    free_charp(&want);
    ASSERT_NO_LEAKS();
}

static mode_t mode_of(const char *path) {
    struct stat st;
    cr_assert_eq(stat(path, &st), 0);
    return st.st_mode & 0777;
}

Test(lock, no_other_account_can_keep_a_lock_from_us)
{
    char path[] = "/tmp/lock-XXXXXX";
    int fd, other, reader = mkstemp(path);
    cr_assert(reader >= 0 && !fchmod(reader, 0644));
    take(path, &fd);
    cr_expect_eq(mode_of(path), 0600);
    close(fd);

    cr_assert(!ftruncate(reader, 0) && !flock(reader, LOCK_SH)); // it names no live process
    cr_assert_eq(lock_take_public(path, 0, &fd, NULL), ERR_OK);
    cr_expect_eq(mode_of(path), 0644);
    cr_expect_eq(lock_take_public(path, 0, &other, NULL), ERR_EXISTS);
    close(fd);
    close(reader);
    unlink(path);
}
