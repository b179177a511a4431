// The processors that a tree of cgroup files allows.
#include "runtime/base/fs.h"
#include "runtime/base/text.h"
#include "runtime/io/tree_remove.h"
#include "runtime/linux/cpu_limit.h"
#include "support/leaks.h"

static void put(const char *top, const char *folder, const char *name, const char *text) {
    CLEANUP(free_charp) char *dir = str_printf("%s/%s", top, folder);
    CLEANUP(free_charp) char *path = str_printf("%s/%s", dir, name);
    cr_assert_eq(fs_make_dirs(dir, 0700, NULL), ERR_OK);
    cr_assert_eq(fs_replace_unsynced(path, text, strlen(text), 0600, NULL), ERR_OK);
}

Test(cpu_limit, the_smallest_quota_of_a_cgroup_and_its_ancestors_counts)
{
    char top[] = "/tmp/cpu-limit-XXXXXX";
    cr_assert_not_null(mkdtemp(top));
    put(top, "a", "cpu.max", "250000 100000\n");
    put(top, "a/b", "cpu.max", "800000 100000\n");
    put(top, "free", "cpu.max", "max 100000\n");
    put(top, "cpu/free", "cpu.cfs_quota_us", "-1\n");
    put(top, "cpu/free", "cpu.cfs_period_us", "100000\n");
    cr_expect_eq(cpu_limit_read("0::/a/b\n", top), 3);
    cr_expect_eq(cpu_limit_read("2:cpu:/free\n0::/free\n", top), SIZE_MAX);
    // With cgroup v1 a container sees its own cgroup as the root of the mount.
    put(top, "cpu", "cpu.cfs_quota_us", "100000\n");
    put(top, "cpu", "cpu.cfs_period_us", "50000\n");
    cr_expect_eq(cpu_limit_read("3:cpu,cpuacct:/docker/1\n0::/\n", top), 2);
    cr_expect_eq(cpu_limit_read("3:cpuset:/\nnonsense", top), SIZE_MAX);
    cr_expect_eq(tree_remove(top, TREE_MOUNTS_STAY, NULL), ERR_OK);
    ASSERT_NO_LEAKS();
}
