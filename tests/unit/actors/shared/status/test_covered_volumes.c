// The line of `troupe status` about the copies of volumes.
#include "actors/shared/status/covered_volumes.h"
#include "runtime/api/kinds.h"
#include "support/build.h"
#include "support/leaks.h"

#define WITH(key, value) "metadata.annotations[" key "]=" value ";"
#define COPIED           WITH(BACKUP_TIME_KEY, "1970-01-01T00:00:01Z")

Test(covered_volumes, volumes_without_a_good_copy_are_named)
{
    static const char *const rows[][2] = {{"a/good", COPIED},
                                          {"a/torn", WITH(BACKUP_IS_TORN_KEY, "true") COPIED},
                                          {"a/back",
                                           WITH(RESTORED_TIME_KEY, "1970-01-01T00:00:01Z")},
                                          {"a/new", WITH(BACKUP_IS_TORN_KEY, "true")}};
    CLEANUP(arena_done) arena_t arena = {0};
    covered_volume_t volumes[LENGTH_OF(rows)];
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        volumes[i] =
            (covered_volume_t){.volume = build(&arena, persistentvolume_kind.type, rows[i][1]),
                               .claim = rows[i][0],
                               .is_wanted = true};
    cr_expect_str_eq(volume_coverage_describe(
                         &arena, (covered_volumes_t){.at = volumes, .len = LENGTH_OF(volumes)},
                         NULL, 3000),
                     "2 in a backup, at most 2s old; copies that are NOT of one moment: a/torn; 1 "
                     "restored from a backup, and not copied since: a/back; 1 in no backup: a/new");
}

Test(covered_volumes, only_a_claim_with_a_copy_is_advised_to_be_deleted)
{
#define ON_LOST_NODE                                                                \
    "spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0].key=lost;" \
    "spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0].operator=Exists"
    static const char *const rows[][2] = {{COPIED ON_LOST_NODE, "fetch its copy"},
                                          {ON_LOST_NODE, "may LOSE them"}};
    CLEANUP(arena_done) arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        covered_volume_t volume = {.volume = build(&arena, persistentvolume_kind.type, rows[i][0]),
                                   .claim = "a/b",
                                   .has_claim = true};
        problems_t found = {.arena = &arena};
        volume_coverage_find_problems((covered_volumes_t){.at = &volume, .len = 1}, NULL, 0,
                                      &found);
        cr_assert_eq(found.len, 1);
        cr_expect(strstr(found.at->next_step, rows[i][1]));
        cr_expect_null(strstr(found.at->next_step, rows[1 - i][1]));
    }
}

Test(covered_volumes, a_torn_copy_is_a_problem_unless_a_later_one_has_failed)
{
#define TORN WITH(BACKUP_IS_TORN_KEY, "true") COPIED "spec.storageClassName=c;"
    static const char *const rows[][2] = {{TORN, "CopyTorn"},
                                          {WITH(BACKUP_FAILURE_KEY, "full") TORN, "CopyFailed"}};
    CLEANUP(arena_done) arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        covered_volume_t volume = {.volume = build(&arena, persistentvolume_kind.type, rows[i][0]),
                                   .claim = "a/b"};
        const covered_volumes_t all = {.at = &volume, .len = 1};
        problems_t found = {.arena = &arena};
        volume_coverage_find_problems(all, NULL, 0, &found);
        cr_expect_eq(found.len, 0, "its claim has opted out");
        volume.is_wanted = true;
        volume_coverage_find_problems(all, NULL, 0, &found);
        cr_expect(found.len == 1 && streq(found.at->id, rows[i][1]), "row %zu", i);
    }
}
