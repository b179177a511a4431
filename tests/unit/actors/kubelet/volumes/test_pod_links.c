#include "actors/kubelet/host/host.h"
#include "actors/kubelet/volumes/pod_links.h"
#include "runtime/base/fs.h"
#include "support/leaks.h"
#include <criterion/criterion.h>
#include <unistd.h>

#define AT(path)       arena_printf(&arena, "%s/%s", dir, path)
#define VOLUME(plugin) ("root/pods/u/volumes/kubernetes.io~" plugin)

Test(pod_links, a_link_follows_a_moved_data_folder)
{
    CLEANUP(arena_done) arena_t arena = {0};
    char dir[] = "/tmp/troupe-links-XXXXXX", target[16] = "";
    cr_assert_not_null(mkdtemp(dir));
    pod_links_put(AT(VOLUME("empty-dir/a")), "/old/a");
    pod_links_put(AT(VOLUME("empty-dir/a")), "/new/a");
    cr_expect_gt(readlink(AT(VOLUME("empty-dir/a")), target, sizeof target - 1), 0);
    cr_expect_str_eq(target, "/new/a");
    host_remove_folder(dir);
}

Test(pod_links, a_reset_keeps_volumes_and_the_pods_of_another_kubelet)
{
    static const char *const kept[] = {"data/pods/u", "data/pods/v", "disk", "root/pods/foreign",
                                       VOLUME("csi/driver/mount")};
    arena_t arena = {0};
    char dir[] = "/tmp/troupe-links-XXXXXX";
    cr_assert_not_null(mkdtemp(dir));
    for (size_t i = 0; i < LENGTH_OF(kept); i++)
        cr_assert_not(fs_make_dirs(AT(kept[i]), 0700, NULL));
    cr_assert_not(symlink("..", AT("disk/link")));
    cr_assert_not(symlink("..", AT(VOLUME("csi/driver/mount/link"))));
    pod_links_put(AT("root/pods/v"), "");
    pod_links_put(AT(VOLUME("local-volume/a")), AT("disk"));
    pod_links_put(AT(VOLUME("csi/b/mount")), AT("disk"));
    cr_assert_not(access(AT("root/pods/v"), F_OK) || access(AT(VOLUME("csi/b/mount/link")), F_OK));
    pod_links_remove_all(AT("data"), AT("root"));
    for (size_t i = 0; i < LENGTH_OF(kept); i++)
        cr_expect_not(access(AT(kept[i]), F_OK), "%s", kept[i]);
    cr_expect_not(access(AT("disk/link"), F_OK));
    cr_expect_not(access(AT(VOLUME("csi/driver/mount/link")), F_OK));
    cr_expect(access(AT("root/pods/v"), F_OK));
    cr_expect(access(AT(VOLUME("local-volume")), F_OK));
    cr_expect(access(AT(VOLUME("csi/b")), F_OK));
    host_remove_folder(dir);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(pod_links, a_folder_of_a_former_cluster_makes_way)
{
    CLEANUP(arena_done) arena_t arena = {0};
    char dir[] = "/tmp/troupe-links-XXXXXX", target[16] = "";
    cr_assert_not_null(mkdtemp(dir));
    cr_assert_not(fs_make_dirs(AT(VOLUME("empty-dir/a/file")), 0700, NULL));
    pod_links_put(AT(VOLUME("empty-dir/a")), "/new/a");
    cr_expect_gt(readlink(AT(VOLUME("empty-dir/a")), target, sizeof target - 1), 0);
    cr_expect_not(access(AT(VOLUME("empty-dir/a.former/file")), F_OK));
    host_remove_folder(dir);
}
