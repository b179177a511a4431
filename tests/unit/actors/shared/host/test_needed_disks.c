// The guard of a single folder whose disk may be missing.
#include "actors/shared/host/needed_disks.h"
#include "runtime/base/fs.h"
#include "support/leaks.h"
#include "support/scratch.h"
#include <sched.h>
#include <sys/mount.h>
#include <unistd.h>

Test(needed_disks, a_folder_is_refused_until_its_disk_is_back)
{
    if (unshare(CLONE_NEWNS)) cr_skip_test("needs root");
    cr_assert_eq(mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL), 0);
    char dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    arena_t arena = {0};
    why_t why;
    const char *folder = arena_printf(&arena, "%s/folder", dir);
    const char *disk = arena_printf(&arena, "%s/disk", dir);
    const char *mark = arena_printf(&arena, "%s/mark", dir);
    cr_assert(!fs_make_dirs(folder, 0700, NULL) && !fs_make_dirs(disk, 0700, NULL));
    for (int round = 0; round < 2; round++) {
        cr_assert_eq(mount(disk, folder, NULL, MS_BIND, NULL), 0);
        cr_expect_eq(needed_disks_guard(folder, mark, &why), ERR_OK, "%s", why.text);
        cr_assert_eq(umount(folder), 0);
        cr_expect_eq(needed_disks_guard(folder, mark, &why), ERR_NOT_FOUND);
        cr_expect_eq(needed_disks_guard(folder, mark, &why), ERR_NOT_FOUND, "the mark is lost");
    }
    arena_done(&arena);
    scratch_remove(dir);
    ASSERT_NO_LEAKS();
}

Test(needed_disks, a_folder_without_a_record_waits_for_its_line_of_fstab)
{
    static const struct {
        const char *point, *options, *folder;
        err_t result;
    } cases[] = {
        {"/disk", "nofail", "/disk", ERR_NOT_FOUND},
        {"/disk/", "defaults", "/disk/absent", ERR_NOT_FOUND},
        {"/disk", "defaults", "/link", ERR_NOT_FOUND},
        {"/disk", "ro,noauto", "/disk", ERR_OK},
        {"/disk", "defaults", "/disk2", ERR_OK},
        {"/disk/below", "defaults", "/disk", ERR_OK},
    };
    char dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    arena_t arena = {0};
    const char *fstab = arena_printf(&arena, "%s/fstab", dir);
    cr_assert(!fs_make_dirs(arena_printf(&arena, "%s/disk", dir), 0700, NULL));
    cr_assert(!symlink("disk", arena_printf(&arena, "%s/link", dir)));
    cr_expect_eq(needed_disks_check_listed(fstab, dir, NULL), ERR_OK, "there is no table");
    for (size_t i = 0; i < LENGTH_OF(cases); i++) {
        const char *text = arena_printf(&arena, "a / ext4 rw\nb /proc proc rw\nc %s%s ext4 %s\n",
                                        dir, cases[i].point, cases[i].options);
        const char *folder = arena_printf(&arena, "%s%s", dir, cases[i].folder);
        cr_assert(!fs_replace(fstab, text, strlen(text), 0600, NULL));
        cr_expect_eq(needed_disks_check_listed(fstab, folder, NULL), cases[i].result, "case %zu",
                     i);
    }
    cr_expect_eq(needed_disks_check_listed(fstab, "/proc/sys", NULL), ERR_OK, "it is mounted");
    arena_done(&arena);
    scratch_remove(dir);
    ASSERT_NO_LEAKS();
}
