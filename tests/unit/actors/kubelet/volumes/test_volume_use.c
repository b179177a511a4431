// No process of a pod that can write to a device is overlooked.
#include "actors/kubelet/volumes/volume_use.h"
#include "runtime/base/fs.h"
#include "support/leaks.h"
#include "support/scratch.h"
#include <fcntl.h>
#include <pthread.h>
#include <sched.h>
#include <signal.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

typedef enum { PLAIN, IN_CHROOT, WITHOUT_FIRST_THREAD } process_shape_t;

static char root[SCRATCH_PATH_BYTES];
static arena_t arena;
static dev_t device;

static const char *path_of(const char *name) { return arena_printf(&arena, "%s/%s", root, name); }

static void set_up(void) {
    if (unshare(CLONE_NEWNS) || mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL))
        cr_skip_test("needs root");
    scratch_make(root);
    struct stat st;
    cr_assert(!mount("volume", root, "tmpfs", 0, NULL) && !stat(root, &st));
    cr_assert_eq(mkdir(path_of("empty"), 0700), 0);
    device = st.st_dev;
}

static void tear_down(void) {
    if (*root) (void)umount2(root, MNT_DETACH);
    if (*root) scratch_remove(root);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
TestSuite(volume_use, .init = set_up, .fini = tear_down);

static void cover(pid_t pid, const char *file, const char *source) {
    const char *target = arena_printf(&arena, "/proc/%d/%s", pid, file);
    cr_assert_eq(mount(path_of(source), target, NULL, MS_BIND, NULL), 0);
}

static void *wait_for_signal(void *unused) {
    (void)prctl(PR_SET_PDEATHSIG, SIGKILL);
    (void)pause();
    _exit(1);
}

static void await_first_thread(pid_t pid) {
    char line[2];
    const char *table = arena_printf(&arena, "/proc/%d/mountinfo", pid);
    while (fs_read_start(table, line, sizeof line)) sched_yield();
}

// Starts a process that seems to be in this cgroup.
static pid_t start(const char *cgroup, process_shape_t shape) {
    int ready[2];
    char byte = 0;
    cr_assert_eq(pipe2(ready, O_CLOEXEC), 0);
    const pid_t pid = fork();
    if (!pid) {
        pthread_t thread;
        if (shape == IN_CHROOT && chroot(path_of("empty"))) _exit(1);
        if (shape == WITHOUT_FIRST_THREAD && pthread_create(&thread, NULL, wait_for_signal, NULL))
            _exit(1);
        if (write(ready[1], "", 1) != 1) _exit(1);
        if (shape == WITHOUT_FIRST_THREAD) syscall(SYS_exit, 0);
        wait_for_signal(NULL);
    }
    close(ready[1]);
    cr_assert_eq(read(ready[0], &byte, 1), 1);
    close(ready[0]);
    if (shape == WITHOUT_FIRST_THREAD) await_first_thread(pid);
    const char *name = arena_printf(&arena, "%d", pid);
    const char *text = arena_printf(&arena, "0::/%s\n", cgroup);
    cr_assert_eq(fs_write(path_of(name), text, strlen(text), NULL), ERR_OK);
    cover(pid, "cgroup", name);
    return pid;
}

// The first deadly signal decides how a process ends.
static bool was_killed(pid_t pid) {
    int status = 0;
    cr_assert(!kill(pid, SIGUSR2) && waitpid(pid, &status, 0) == pid);
    return WTERMSIG(status) == SIGKILL;
}

Test(volume_use, all_processes_of_a_container_with_the_device_are_killed)
{
    const pid_t confined = start("kubepods/a", IN_CHROOT), plain = start("kubepods/a", PLAIN);
    const pid_t threaded = start("kubepods/b", WITHOUT_FIRST_THREAD);
    const pid_t other = start("kubepods/c", IN_CHROOT), shell = start("user.slice", PLAIN);
    cr_expect_eq(volume_kill_pods(device, NULL), ERR_OK);
    cr_expect(was_killed(confined));
    cr_expect(was_killed(plain));
    cr_expect(was_killed(threaded));
    cr_expect_not(was_killed(other));
    cr_expect_not(was_killed(shell));
}

// A socket cannot be opened.
Test(volume_use, a_process_that_cannot_be_examined_may_be_a_user)
{
    cr_assert_eq(mknod(path_of("socket"), S_IFSOCK | 0600, 0), 0);
    static const char *const files[] = {"cgroup", "mountinfo"};
    for (size_t i = 0; i < LENGTH_OF(files); i++) {
        const pid_t pid = start("kubepods/a", PLAIN);
        cr_expect_eq(volume_user(path_of("empty")), 0);
        cover(pid, files[i], "socket");
        cr_expect_neq(volume_kill_pods(device, NULL), ERR_OK, "%s", files[i]);
        cr_expect_eq(volume_user(path_of("empty")), i ? pid : 0);
        cr_expect_not(was_killed(pid));
    }
}
