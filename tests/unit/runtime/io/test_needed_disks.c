// The guard of a single folder whose disk may be missing.
#include "runtime/base/fs.h"
#include "runtime/io/needed_disks.h"
#include "support/leaks.h"
#include "support/scratch.h"
#include <sched.h>
#include <sys/mount.h>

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
