// Which files of a folder count as backups, their order, and when the next one is due.
#include "actors/machine/backup/backup_folder.h"
#include "actors/machine/topology/vars.h"
#include "runtime/base/fs.h"
#include "store/snapshot.h"
#include "support/leaks.h"
#include "tests/support/scratch.h"
#include <fcntl.h>
#include <sys/stat.h>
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

Test(backup_folder, retention_spares_files_of_other_clusters_and_of_unknown_ones)
{
    static const struct {
        uint64_t cluster; // 0: not known
        bool is_encrypted, stays;
    } newest_first[] = {{1, false, true},  {9, false, true}, {1, true, true},
                        {1, false, false}, {2, true, false}, {2, false, false},
                        {9, true, true},   {0, true, true},  {0, false, true}};
    char dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    arena_t arena = {0};
    const char *paths[LENGTH_OF(newest_first)];
    for (size_t i = 0; i < LENGTH_OF(paths); i++) {
        uint64_t cluster = newest_first[i].cluster;
        bool is_encrypted = newest_first[i].is_encrypted;
        const char *name = backup_name(&arena, "m1", NOON_MS - (int64_t)i * HOUR_MS, is_encrypted);
        paths[i] = arena_printf(&arena, "%s/%s", dir, name);
        if (is_encrypted || !cluster) {
            cr_assert_eq(fs_write(paths[i], "", 0, NULL), ERR_OK);
            if (cluster) cr_assert_eq(backup_label(paths[i], cluster, NULL), ERR_OK);
            continue;
        }
        snapshot_writer_t *writer = NULL;
        const snapshot_header_t header = {.cluster_id = cluster, .revision = 1};
        cr_assert_eq(snapshot_create(files_real(), paths[i], &header, &writer, NULL), ERR_OK);
        cr_assert_eq(snapshot_finish(writer, NULL), ERR_OK);
        snapshot_writer_destroy(&writer);
    }
    const lineage_t own = {.cluster = 1, .replaces = {2}, .replaces_len = 1};
    backup_config_t config = {.keep = 2};
    backup_retain(backup_list(&arena, dir, "m1", NOON_MS), &own, &config, paths[0]);
    cr_expect(!access(paths[4], F_OK) && access(paths[5], F_OK), "without a file only one goes");
    config.has_keep = true;
    backup_retain(backup_list(&arena, dir, "m1", NOON_MS), &own, &config, paths[0]);
    for (size_t i = 0; i < LENGTH_OF(paths); i++)
        cr_expect_eq(access(paths[i], F_OK) == 0, newest_first[i].stays, "file %zu", i);
    scratch_remove(dir);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(backup_folder, a_backup_can_be_late_without_the_link_to_the_last_one)
{
    CLEANUP(arena_done) arena_t arena = {0};
    char dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    const topology_vars_t vars = {.data = dir, .run = dir, .node = "m1"};
    const char *const files[] = {vars_pid_file(&arena, &vars),
                                 arena_printf(&arena, "%s/last-backup.size", dir)};
    cr_expect_eq(backup_interval_start_ms(&arena, &vars), 0);
    for (size_t i = 0; i < LENGTH_OF(files); i++) {
        const struct timespec time = {.tv_sec = (time_t)i + 1};
        cr_assert_eq(fs_replace_unsynced(files[i], "", 0, 0600, NULL), ERR_OK);
        cr_assert_eq(utimensat(AT_FDCWD, files[i], (struct timespec[]){time, time}, 0), 0);
        cr_expect_eq(backup_interval_start_ms(&arena, &vars), time.tv_sec * 1000);
    }
    scratch_remove(dir);
}
