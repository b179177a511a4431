// A link in the folder of logs leads no call of the node to another place.
#include "actors/kubelet/host/pod_logs.h"
#include "actors/kubelet/logs/logs.h"
#include "runtime/base/fs.h"
#include "support/leaks.h"
#include "support/scratch.h"
#include <sys/stat.h>
#include <unistd.h>

static char root[SCRATCH_PATH_BYTES];
static arena_t arena;

static const char *in(const char *path) { return arena_printf(&arena, "%s/%s", root, path); }

static mode_t mode_of(const char *path) {
    struct stat st;
    return lstat(in(path), &st) ? 0 : st.st_mode;
}

// The folder of container "linked" leads to "private", and that of "file" to a file in there.
static void set_up(void) {
    scratch_make(root);
    cr_assert(!fs_make_dirs(in("logs/pod"), 0755, NULL) && !mkdir(in("private"), 0700));
    cr_assert(!fs_create(in("private/0.log"), "secret", 6, 0600, NULL));
    cr_assert(!symlink(in("private"), in("logs/pod/linked")));
    cr_assert(!symlink(in("private/0.log"), in("logs/pod/file")));
}

static void tear_down(void) {
    cr_expect_eq(mode_of("private"), S_IFDIR | 0700);
    cr_expect_eq(mode_of("private/0.log"), S_IFREG | 0600);
    scratch_remove(root);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
TestSuite(pod_logs, .init = set_up, .fini = tear_down);

static err_t make(const char *path, size_t steps_left) {
    Node__HostStep step = {.kind = NODE__HOST_STEP__KIND__DIRECTORY, .path = in(path)};
    Node__HostPrepare wanted = {.n_steps = 1, .steps = (Node__HostStep *[]){&step}};
    err_t err = pod_logs_prepare(&arena, in("logs"), &wanted, NULL);
    cr_expect_eq(wanted.n_steps, steps_left, "%s", path);
    return err;
}

static bool remove_path(const char *path) {
    Node__HostRemove wanted = {.n_paths = 1, .paths = (const char *[]){in(path)}};
    return pod_logs_remove(&arena, in("logs"), &wanted) && !wanted.n_paths;
}

Test(pod_logs, a_folder_is_not_made_through_a_link)
{
    umask(077);
    cr_expect_eq(make("logs/new/c", 0), ERR_OK);
    cr_expect_eq(mode_of("logs/new/c"), S_IFDIR | 0755);
    cr_expect_eq(make("logs/pod/linked", 0), ERR_INVALID);
    cr_expect_eq(make("logs/pod/file", 0), ERR_INVALID);
    cr_expect_eq(make("logs/pod/linked/c", 0), ERR_INVALID);
    cr_expect_eq(mode_of("private/c"), 0);
    cr_expect_eq(make("logs2/pod", 1), ERR_OK);
}

Test(pod_logs, a_file_is_not_removed_through_a_link)
{
    cr_assert(!mkdir(in("logs/pod/c"), 0755) && !fs_write(in("logs/pod/c/0.log"), "", 0, NULL));
    cr_expect(remove_path("logs/pod/linked/0.log"));
    cr_expect(remove_path("logs/pod/c/0.log"));
    cr_expect_eq(mode_of("logs/pod/c/0.log"), 0);
    cr_expect(remove_path("logs/pod"));
    cr_expect_eq(mode_of("logs/pod"), 0);
    cr_expect_not(remove_path("private"));
}

Test(pod_logs, a_log_is_not_missing_through_a_link)
{
    cr_expect(logs_is_missing(in("logs/pod/c/0.log")));
    cr_assert(!mkdir(in("logs/pod/c"), 0755));
    cr_expect(logs_is_missing(in("logs/pod/c/0.log")));
    cr_assert(!symlink(in("private/7.log"), in("logs/pod/c/0.log")));
    cr_expect_not(logs_is_missing(in("logs/pod/c/0.log")));
    cr_expect_not(logs_is_missing(in("logs/pod/linked/7.log")));
}

Test(pod_logs, a_file_is_not_rotated_through_a_link)
{
    cr_assert(!mkdir(in("logs/pod/c"), 0755));
    cr_assert(!symlink(in("private/0.log"), in("logs/pod/c/0.log")));
    cr_expect_not(logs_has_large(in("logs"), 5, 0));
    cr_expect_not(logs_rotate(in("logs/pod/linked/0.log"), 5, 3));
    cr_expect_not(logs_rotate(in("logs/pod/c/0.log"), 5, 3));
    cr_assert(!fs_write(in("logs/pod/c/1.log"), "123456", 6, NULL));
    cr_expect(logs_has_large(in("logs"), 5, 0));
    cr_expect_not(logs_has_large(in("logs"), 6, 0));
    cr_expect_not(logs_has_large(in("logs"), 5, INT64_MAX));
}
