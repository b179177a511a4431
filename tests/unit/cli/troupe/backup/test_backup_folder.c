// Which files of a folder count as backups, their order, and when the next one is due.
#include "cli/troupe/backup/backup_folder.h"
#include "runtime/base/fs.h"
#include "support/leaks.h"
#include <unistd.h>

#define NOON_MS 1798459200000LL // 2026-12-28T12:00:00Z
#define HOUR_MS (3600 * 1000LL)

Test(backup_folder, lists_only_this_masters_backups_and_those_of_the_future_last)
{
    static const char *const names[] = {
        "troupe-m1-20261228T110000Z.backup.age", "troupe-m1-20261227T120000Z.backup",
        "troupe-m1-20301228T120000Z.backup",     "troupe-m2-20261228T110000Z.backup",
        "troupe-m1-b-20261228T110000Z.backup",   "troupe-m1-20261228T100000Z.backup.keep",
        "troupe-m1-20261228T1Z.backup",          "notes",
    };
    char dir[] = "/tmp/backup-folder-XXXXXX";
    arena_t arena = {0};
    const char *paths[LENGTH_OF(names)];
    cr_assert_not_null(mkdtemp(dir));
    for (size_t i = 0; i < LENGTH_OF(names); i++) {
        paths[i] = arena_printf(&arena, "%s/%s", dir, names[i]);
        cr_expect_eq(fs_write(paths[i], "", 0, NULL), ERR_OK);
    }
    backup_list_t list = backup_list(&arena, dir, "m1", NOON_MS);
    for (size_t i = 0; i < LENGTH_OF(names); i++) unlink(paths[i]);
    rmdir(dir);
    cr_assert_eq(list.len, 3);
    for (size_t i = 0; i < list.len; i++) cr_expect_str_eq(list.at[i].path, paths[i]);
    cr_expect_eq(list.at[0].made_wall_ms, NOON_MS - HOUR_MS);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(backup_folder, a_backup_is_due_after_its_interval_and_after_the_clock_went_back)
{
    cr_expect_eq(backup_due_in_ms(NOON_MS - HOUR_MS, 12 * HOUR_MS, NOON_MS), 11 * HOUR_MS);
    cr_expect_eq(backup_due_in_ms(NOON_MS - 13 * HOUR_MS, 12 * HOUR_MS, NOON_MS), 0);
    cr_expect_eq(backup_due_in_ms(NOON_MS + HOUR_MS, 12 * HOUR_MS, NOON_MS), 0);
    cr_expect_eq(backup_due_in_ms(0, 12 * HOUR_MS, HOUR_MS), 0);
}
