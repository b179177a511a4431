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

Test(pod_links, only_the_former_empty_dir_of_an_ended_pod_is_deleted)
{
    static const char *const volumes[] = {VOLUME("empty-dir/a"), VOLUME("local-volume/b"),
                                          VOLUME("csi/c/mount")};
    CLEANUP(arena_done) arena_t arena = {0};
    char dir[] = "/tmp/troupe-links-XXXXXX";
    cr_assert_not_null(mkdtemp(dir));
    cr_assert_not(fs_make_dirs(AT("data/pods/u"), 0700, NULL));
    for (size_t i = 0; i < LENGTH_OF(volumes); i++)
        cr_assert_not(fs_make_dirs(arena_printf(&arena, "%s/file", AT(volumes[i])), 0700, NULL));
    for (int has_ended = 0; has_ended < 2; has_ended++) {
        for (size_t i = 0; i < LENGTH_OF(volumes); i++) pod_links_put(AT(volumes[i]), "/new");
        has_ended ? pod_links_remove(AT("root/pods/u"))
                  : pod_links_remove_all(AT("data"), AT("root"));
        for (size_t i = 0; i < LENGTH_OF(volumes); i++) {
            const char *path = AT(volumes[i]);
            cr_expect(fs_is_missing(arena_printf(&arena, "%s.former", path)), "%s", path);
            cr_expect_eq(fs_is_missing(arena_printf(&arena, "%s/file", path)), has_ended && !i,
                         "%s", path);
        }
    }
    host_remove_folder(dir);
}

Test(pod_links, the_link_of_a_driver_stays)
{
    CLEANUP(arena_done) arena_t arena = {0};
    char dir[] = "/tmp/troupe-links-XXXXXX";
    cr_assert_not_null(mkdtemp(dir));
    cr_assert_not(fs_make_dirs(AT(VOLUME("csi/a")), 0700, NULL));
    cr_assert_not(fs_replace(AT(VOLUME("csi/a/vol_data.json")), "{}", 2, 0644, NULL));
    cr_assert_not(symlink(dir, AT(VOLUME("csi/a/mount"))));
    pod_links_remove(AT("root/pods/u"));
    cr_expect_not(access(AT(VOLUME("csi/a/mount")), F_OK));
    host_remove_folder(dir);
}
