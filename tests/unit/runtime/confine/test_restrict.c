// Landlock and seccomp, each in a child process that needs no root.
#include "runtime/base/text.h"
#include "runtime/confine/restrict.h"
#include "support/scratch.h"
#include <criterion/criterion.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/netlink.h>
#include <sched.h>
#include <signal.h>
#include <sys/ptrace.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

enum { NO_LANDLOCK = 255 };

// Returns the child's exit code: 0, or the number of the first step that went wrong.
static int in_child(int (*steps)(const jail_t *jail, const char *dir), jail_folder_kind_t kind) {
    char dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    CLEANUP(free_charp) char *own = str_printf("%s/own", dir);
    cr_assert_eq(mkdir(own, 0700), 0);
    const jail_t jail = {.folders = &(jail_folder_t){own, kind}, .folders_len = 1};
    int status = -1;
    pid_t pid = fork();
    if (!pid) syscall(SYS_exit_group, chdir(dir) ? 1 : steps(&jail, dir));
    cr_assert_eq(waitpid(pid, &status, 0), pid);
    scratch_remove(dir);
    cr_assert(WIFEXITED(status));
    return WEXITSTATUS(status);
}

static bool is_filtered(long result) { return result < 0 && errno == ENOSYS; }

static int first_false(const bool *steps, size_t len) {
    for (size_t i = 0; i < len; i++)
        if (!steps[i]) return (int)i + 2;
    return 0;
}

static int try_calls(const jail_t *jail, const char *dir) {
    pid_t parent = getppid();
    if (restrict_calls(jail, NULL)) return 1;
    const bool steps[] = {
        socket(AF_INET, SOCK_STREAM, 0) >= 0,
        socket(AF_NETLINK, SOCK_RAW, NETLINK_ROUTE) >= 0,
        is_filtered(socket(AF_NETLINK, SOCK_RAW, NETLINK_NETFILTER)),
        is_filtered(socket(AF_PACKET, SOCK_RAW, 0)),
        is_filtered(syscall(SYS_clone, SIGCHLD, 0, 0, 0, 0)),
        is_filtered(syscall(SYS_execve, "/none", NULL, NULL)),
        is_filtered(unshare(CLONE_NEWUSER)),
        is_filtered(ptrace(PTRACE_PEEKDATA, parent, NULL, NULL)),
        is_filtered(kill(parent, 0)),
        kill(getpid(), 0) == 0,
        // Root reads and writes in the process' folders, so it must not find links there.
        is_filtered(symlink("/etc", "own/link")),
        is_filtered(mkdir("own/new", 0700)) == (jail->folders[0].kind == JAIL_SOCKETS),
    };
    return first_false(steps, LENGTH_OF(steps));
}

Test(restrict, the_filter_allows_no_process_no_symlink_and_no_raw_socket)
{
    cr_expect_eq(in_child(try_calls, JAIL_STORE), 0);
    cr_expect_eq(in_child(try_calls, JAIL_SOCKETS), 0);
}

static int try_files(const jail_t *jail, const char *dir) {
    err_t err = restrict_files(jail, NULL);
    if (err) return err == ERR_UNSUPPORTED ? NO_LANDLOCK : 1;
    const bool steps[] = {
        open(dir, O_RDONLY) >= 0,
        open("beside", O_WRONLY | O_CREAT, 0600) < 0,
        (open("own/file", O_WRONLY | O_CREAT, 0600) >= 0) == (jail->folders[0].kind == JAIL_STORE),
        symlink("/etc", "own/link") < 0,
        mkfifo("own/fifo", 0600) < 0,
        execl("/bin/false", "false", NULL) < 0,
    };
    return first_false(steps, LENGTH_OF(steps));
}

Test(restrict, landlock_allows_only_plain_files_in_the_own_folders)
{
    int code = in_child(try_files, JAIL_STORE);
    // Debian's kernel has it, and its virtual machine checks that no protection is missing.
    bool has_landlock = syscall(SYS_landlock_create_ruleset, NULL, 0, 1) >= 2;
    cr_expect_eq(code, has_landlock ? 0 : NO_LANDLOCK);
    cr_expect_eq(in_child(try_files, JAIL_SOCKETS), has_landlock ? 0 : NO_LANDLOCK);
}
