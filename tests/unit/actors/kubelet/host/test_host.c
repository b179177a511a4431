// The host's part of a pod: a volume's sub-path never leads out of the volume.
#include "actors/kubelet/host/host.h"
#include "actors/kubelet/host/user_range.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "support/leaks.h"
#include <fcntl.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

static err_t prepare(Node__HostStep step) {
    step.base.descriptor = &node__host_step__descriptor;
    Node__HostStep *steps[] = {&step};
    Node__HostPrepare wanted = {.base.descriptor = &node__host_prepare__descriptor,
                                .n_steps = 1,
                                .steps = steps};
    why_t why;
    return host_prepare(&wanted, 0, &why);
}

static err_t subpath(const char *volume, const char *below) {
    return prepare(
        (Node__HostStep){.kind = NODE__HOST_STEP__KIND__SUBPATH, .path = volume, .below = below});
}

static void remove_all(const char *dir) {
    const char *paths[] = {dir};
    Node__HostRemove all = {.base.descriptor = &node__host_remove__descriptor,
                            .n_paths = 1,
                            .paths = paths};
    host_remove(&all, NULL, 0);
    cr_expect(access(dir, F_OK) < 0, "everything is gone");
}

Test(host, a_sub_path_is_made_and_never_leads_out)
{
    char dir[] = "/tmp/kubelet-host-XXXXXX", link[64], deep[64];
    cr_assert_not_null(mkdtemp(dir));
    snprintf(link, sizeof link, "%s/out", dir);
    snprintf(deep, sizeof deep, "%s/a/b", dir);
    cr_assert_eq(symlink("/etc", link), 0);
    struct {
        const char *below;
        err_t err;
    } table[] = {
        {"a/b", ERR_OK},      {"a/b", ERR_OK},        {"./a//b", ERR_OK},
        {"out", ERR_INVALID}, {"out/x", ERR_INVALID}, {"a/../..", ERR_INVALID},
    };
    for (size_t i = 0; i < LENGTH_OF(table); i++)
        cr_expect_eq(subpath(dir, table[i].below), table[i].err, "%s", table[i].below);
    cr_expect_eq(access(deep, F_OK), 0);
    cr_expect(access("/etc/x", F_OK) < 0);
    remove_all(dir);
    cr_expect_eq(access("/etc/passwd", F_OK), 0, "but what the link led to");
    ASSERT_NO_LEAKS();
}

static char *in(const char *dir, const char *name) { return str_printf("%s/%s", dir, name); }

Test(host, a_sub_path_follows_links_within_its_volume)
{
    char dir[] = "/tmp/kubelet-host-XXXXXX";
    cr_assert_not_null(mkdtemp(dir));
    char *volume = in(dir, "v"), *link = in(dir, "v/current"), *made = in(dir, "v/1/new/er");
    char *out = in(dir, "v/out");
    cr_assert_eq(subpath(dir, "v/1") | subpath(dir, "v2"), ERR_OK);
    cr_assert_eq(symlink("1", link) | symlink("../v2", out), 0);
    cr_expect_eq(subpath(volume, "current"), ERR_OK);
    cr_expect_eq(subpath(volume, "current/new/er"), ERR_OK);
    cr_expect_eq(access(made, F_OK), 0);
    cr_expect_eq(subpath(volume, "out"), ERR_INVALID);
    cr_expect_eq(subpath(volume, "out/x"), ERR_INVALID);
    remove_all(dir);
    free(volume), free(link), free(made), free(out);
    ASSERT_NO_LEAKS();
}

static bool can_mount(void) {
    return !unshare(CLONE_NEWNS) && !mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL);
}

static void expect_mode(const char *path, mode_t mode, gid_t group) {
    struct stat st;
    cr_assert_eq(stat(path, &st), 0, "%s", path);
    cr_expect_eq(st.st_mode & 07777, mode, "%s: mode %04o", path, st.st_mode & 07777);
    cr_expect_eq(st.st_gid, group, "%s: group %d", path, (int)st.st_gid);
}

// A container exchanges the folder for a link after the check: the mount shows what was checked.
Test(host, a_mounted_sub_path_stays_what_was_checked)
{
    if (!can_mount()) cr_skip_test("needs root");
    char dir[] = "/tmp/kubelet-host-XXXXXX";
    cr_assert_not_null(mkdtemp(dir));
    CLEANUP(free_charp) char *volume = in(dir, "volume"), *data = in(dir, "volume/data");
    CLEANUP(free_charp) char *file = in(dir, "volume/data/file"), *aside = in(dir, "volume/aside");
    CLEANUP(free_charp) char *at = in(dir, "mounts/main/0"), *seen = in(dir, "mounts/main/0/file");
    cr_assert(!mkdir(volume, 0755) && !chmod(volume, 02777));
    Node__HostStep step = {
        .kind = NODE__HOST_STEP__KIND__SUBPATH, .path = volume, .below = "data", .mount_at = at};
    cr_assert_eq(prepare(step), ERR_OK);
    expect_mode(data, 02777, 0);
    close(open(file, O_CREAT | O_WRONLY | O_CLOEXEC, 0600));
    cr_expect_eq(access(seen, F_OK), 0, "the sub-path is mounted");
    cr_assert_eq(rename(data, aside), 0);
    cr_assert_eq(symlink("/etc", data), 0);
    cr_expect_eq(access(seen, F_OK), 0, "it stays mounted");
    cr_expect_eq(prepare(step), ERR_INVALID, "and the link is not followed for the next container");
    step.below = "aside/file";
    cr_expect_eq(prepare(step), ERR_OK);
    struct stat st;
    cr_expect(!stat(at, &st) && S_ISREG(st.st_mode), "a file can be mounted in its place");
    remove_all(dir);
    ASSERT_NO_LEAKS();
}

Test(host, a_volume_belongs_to_its_group_with_all_that_is_in_it)
{
    if (!can_mount()) cr_skip_test("needs root");
    char dir[] = "/tmp/kubelet-host-XXXXXX";
    cr_assert_not_null(mkdtemp(dir));
    CLEANUP(free_charp) char *volume = in(dir, "volume"), *sub = in(dir, "volume/a");
    CLEANUP(free_charp) char *file = in(dir, "volume/a/key");
    CLEANUP(free_charp) char *memory = in(dir, "memory"), *plain = in(dir, "plain");
    Node__HostStep steps[] = {
        {.kind = NODE__HOST_STEP__KIND__DIRECTORY, .path = volume, .mode = 0755, .owner = 2000},
        {.kind = NODE__HOST_STEP__KIND__FILE, .path = file, .mode = 0440},
        {.kind = NODE__HOST_STEP__KIND__TMPFS, .path = memory, .owner = 2000, .size_limit = 4096},
        {.kind = NODE__HOST_STEP__KIND__TMPFS, .path = plain},
    };
    for (int again = 0; again < 2; again++)
        for (size_t i = 0; i < LENGTH_OF(steps); i++) cr_assert_eq(prepare(steps[i]), ERR_OK);
    expect_mode(volume, 02755, 2000);
    expect_mode(sub, 02755, 2000);
    expect_mode(file, 0440, 2000);
    expect_mode(memory, 02777, 2000);
    expect_mode(plain, 0777, 0);
    remove_all(dir);
    ASSERT_NO_LEAKS();
}

Test(host, names_that_lead_out_are_seen)
{
    const char *good[] = {"a", "a/b", "..a", "a..", "a/..b"},
               *bad[] = {"..", "../a", "a/../b", "a/..", "/a"};
    for (size_t i = 0; i < LENGTH_OF(good); i++)
        cr_expect(path_stays_below(good[i]), "%s", good[i]);
    for (size_t i = 0; i < LENGTH_OF(bad); i++)
        cr_expect_not(path_stays_below(bad[i]), "%s", bad[i]);
    ASSERT_NO_LEAKS();
}

Test(host, secrets_that_are_on_the_disk_stay_visible)
{
    if (!can_mount()) cr_skip_test("needs root");
    char dir[] = "/tmp/kubelet-host-XXXXXX";
    cr_assert_not_null(mkdtemp(dir));
    CLEANUP(free_charp) char *file = in(dir, "key");
    close(open(file, O_CREAT | O_WRONLY | O_CLOEXEC, 0600));
    cr_expect_eq(prepare((Node__HostStep){.kind = NODE__HOST_STEP__KIND__SECRETS, .path = dir}),
                 ERR_OK);
    cr_expect_eq(access(file, F_OK), 0);
    remove_all(dir);
}

static void expect_shared_mount(Node__HostStep__Kind kind) {
    if (!can_mount()) cr_skip_test("needs root");
    char dir[] = "/tmp/kubelet-host-XXXXXX", byte;
    int ready[2], end[2];
    cr_assert(mkdtemp(dir) && !pipe2(ready, O_CLOEXEC) && !pipe2(end, O_CLOEXEC));
    pid_t runtime = fork();
    if (runtime == 0) {
        close(end[1]);
        _exit(unshare(CLONE_NEWNS) || write(ready[1], "", 1) != 1 || read(end[0], &byte, 1));
    }
    close(ready[1]);
    cr_assert_eq(read(ready[0], &byte, 1), 1);
    CLEANUP(free_charp) char *file = in(dir, "key");
    CLEANUP(free_charp) char *seen = str_printf("/proc/%d/root%s", (int)runtime, file);
    Node__HostStep step = {.kind = kind, .path = dir, .mode = 0755};
    Node__HostStep *steps[] = {&step};
    const Node__HostPrepare wanted = {.n_steps = 1, .steps = steps};
    why_t why;
    cr_assert_eq(host_prepare(&wanted, runtime, &why), ERR_OK, "%s", why.text);
    close(open(file, O_CREAT | O_WRONLY | O_CLOEXEC, 0600));
    cr_expect_eq(access(seen, F_OK), 0);
    cr_assert_eq(umount2(dir, MNT_DETACH), 0); // as if the kubelet started in a new namespace
    cr_expect_neq(access(file, F_OK), 0, "the file is on the disk");
    cr_assert_eq(host_prepare(&wanted, runtime, &why), ERR_OK, "%s", why.text);
    cr_expect_eq(access(file, F_OK), 0);
    const char *paths[] = {dir};
    host_remove(&(Node__HostRemove){.n_paths = 1, .paths = paths}, NULL, runtime);
    cr_expect_neq(access(dir, F_OK), 0);
    close(end[1]);
    waitpid(runtime, NULL, 0);
}

Test(host, a_runtime_with_its_own_mounts_sees_the_same_secrets)
{
    expect_shared_mount(NODE__HOST_STEP__KIND__SECRETS);
}

Test(host, a_runtime_with_its_own_mounts_sees_the_same_memory_volume)
{
    expect_shared_mount(NODE__HOST_STEP__KIND__TMPFS);
}

// Makes the folder of a pod, and returns the number of its range.
static uint32_t range_of(const char *pods, const char *uid) {
    CLEANUP(free_charp) char *dir = str_printf("%s/%s", pods, uid);
    uint32_t first = 0;
    (void)mkdir(dir, 0700);
    cr_assert_eq(user_range_take(dir, &first, NULL), ERR_OK);
    return (first - USER_RANGE_FIRST) / USER_RANGE_IDS;
}

Test(host, a_pod_keeps_its_range_of_users_until_its_folder_is_removed)
{
    char pods[] = "/tmp/troupe-users-XXXXXX";
    cr_assert_not_null(mkdtemp(pods));
    cr_expect_eq(range_of(pods, "a"), 0);
    cr_expect_eq(range_of(pods, "b"), 1);
    cr_expect_eq(range_of(pods, "a"), 0);
    char *a = str_printf("%s/a", pods);
    remove_all(a);
    free(a);
    cr_expect_eq(range_of(pods, "b"), 1);
    cr_expect_eq(range_of(pods, "c"), 0);
    remove_all(pods);
    ASSERT_NO_LEAKS();
}
