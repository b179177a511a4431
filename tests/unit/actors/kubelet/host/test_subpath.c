// A container exchanges the new folder of a sub-path right after the node has made it.
#include "actors/kubelet/host/host.h"
#include "support/leaks.h"
#include "support/scratch.h"
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

static char root[SCRATCH_PATH_BYTES], volume[SCRATCH_PATH_BYTES + sizeof "/volume"];
static int root_fd, exchanges;
static bool exchanges_folders;

// Takes the place of the C library's function, so that the container always wins the race.
int mkdirat(int parent, const char *name, mode_t mode) {
    int result = (int)syscall(SYS_mkdirat, parent, name, mode);
    if (!result && exchanges_folders)
        exchanges += renameat2(parent, "other", parent, name, RENAME_EXCHANGE) == 0;
    return result;
}

static err_t make_subpath(const char *below) {
    Node__HostStep step = {.kind = NODE__HOST_STEP__KIND__SUBPATH, .path = volume, .below = below};
    Node__HostStep *steps[] = {&step};
    return host_prepare(&(Node__HostPrepare){.n_steps = 1, .steps = steps}, 0, NULL);
}

static mode_t mode_of(const char *path) {
    struct stat found;
    cr_assert_eq(fstatat(root_fd, path, &found, 0), 0, "%s", path);
    return found.st_mode & ALLPERMS;
}

static void set_up(void) {
    scratch_make(root);
    snprintf(volume, sizeof volume, "%s/volume", root);
    root_fd = open(root, O_PATH | O_CLOEXEC);
    cr_assert(!mkdir(volume, 0700) && !chmod(volume, 0777));
}

static void tear_down(void) {
    close(root_fd);
    scratch_remove(root);
    ASSERT_NO_LEAKS();
}
TestSuite(subpath, .init = set_up, .fini = tear_down);

Test(subpath, a_link_in_place_of_the_new_folder_changes_no_file_of_the_node)
{
    close(openat(root_fd, "private", O_CREAT | O_WRONLY | O_CLOEXEC, 0600));
    cr_assert_eq(symlinkat("../private", root_fd, "volume/other"), 0);
    exchanges_folders = true;
    cr_expect_eq(make_subpath("new"), ERR_INVALID);
    cr_expect_eq(exchanges, 1);
    cr_expect_eq(mode_of("private"), 0600);
}

Test(subpath, a_folder_in_place_of_the_new_one_keeps_its_mode)
{
    cr_assert_eq(mkdirat(root_fd, "volume/other", 0700), 0);
    exchanges_folders = true;
    cr_expect_eq(make_subpath("new"), ERR_OK);
    cr_expect_eq(exchanges, 1);
    cr_expect_eq(mode_of("volume/new"), 0700);
}

Test(subpath, new_folders_get_the_mode_of_the_volume_with_any_umask)
{
    umask(077);
    cr_expect_eq(make_subpath("a/b"), ERR_OK);
    cr_expect_eq(mode_of("volume/a") & mode_of("volume/a/b"), 0777);
    cr_expect_eq(umask(077), 077);
}
