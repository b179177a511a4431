// A pod's process is not taken for the runtime, nor for the user of another volume.
#include "actors/kubelet/volumes/mounts.h"
#include "actors/kubelet/volumes/volume_use.h"
#include "runtime/base/fs.h"
#include "support/leaks.h"
#include "support/scratch.h"
#include <fcntl.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/wait.h>
#include <unistd.h>

static char root[SCRATCH_PATH_BYTES];
static arena_t arena;

static const char *folder(const char *path) {
    const char *whole = arena_printf(&arena, "%s/%s", root, path);
    cr_assert_eq(fs_make_dirs(whole, 0755, NULL), ERR_OK);
    return whole;
}

static void set_up(void) {
    if (unshare(CLONE_NEWNS) || mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL))
        cr_skip_test("needs root");
    scratch_make(root);
}

static void tear_down(void) {
    if (*root) scratch_remove(root);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
TestSuite(mounts, .init = set_up, .fini = tear_down);

static pid_t user_with_mount(const char *source, const char *volume) {
    cr_assert_eq(mount(folder(source), folder("point"), NULL, MS_BIND, NULL), 0);
    pid_t user = volume_user(folder(volume));
    cr_assert_eq(umount(folder("point")), 0);
    return user;
}

Test(mounts, a_sub_path_with_the_name_of_a_volume_does_not_keep_it_in_use)
{
    cr_expect_eq(user_with_mount("a b/volumes/.trash/v", "a b/volumes/.trash/v"), getpid());
    cr_expect_eq(user_with_mount("volumes/v/sub", "volumes/v"), getpid());
    cr_assert_eq(symlink("volumes", arena_printf(&arena, "%s/link", root)), 0);
    cr_expect_eq(user_with_mount("volumes/v", "link/v"), getpid());
    cr_expect_eq(user_with_mount("volumes/v2", "volumes/v"), 0);
    cr_expect_eq(user_with_mount("pods/p/volumes/v", "volumes/v"), 0);
    cr_expect_eq(user_with_mount("pods/p/volumes/e/.trash/v", "volumes/.trash/v"), 0);
}

static err_t note_call(void *is_called, why_t *why) {
    *(bool *)is_called = true;
    return ERR_OK;
}

// Returns whether a call enters the namespace of a process with this root folder.
static bool is_entered(const char *its_root) {
    int ready[2], end[2];
    char byte;
    bool is_called = false;
    cr_assert(!pipe2(ready, O_CLOEXEC) && !pipe2(end, O_CLOEXEC));
    pid_t child = fork();
    if (!child)
        _exit(close(end[1]) || unshare(CLONE_NEWNS) || chroot(its_root) ||
              write(ready[1], "", 1) != 1 || read(end[0], &byte, 1));
    close(ready[1]);
    cr_assert_eq(read(ready[0], &byte, 1), 1);
    err_t err = mounts_call(child, note_call, &is_called, NULL);
    cr_expect_eq(is_called, !err);
    close(end[1]);
    waitpid(child, NULL, 0);
    return is_called;
}

Test(mounts, the_namespace_of_a_container_is_not_entered)
{
    cr_expect(is_entered("/"));
    cr_expect_not(is_entered(folder("image")));
}
