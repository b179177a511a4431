// The line of `troupe status` about the copies of volumes.
#include "cli/troupe/backup/volume_coverage.h"
#include "support/build.h"
#include "support/leaks.h"

#define WITH(key, value) "metadata.annotations[" key "]=" value ";"
#define COPIED           WITH(BACKUP_TIME_KEY, "1970-01-01T00:00:01Z")

Test(volume_coverage, volumes_without_a_good_copy_are_named)
{
    static const char *const rows[][2] = {{"a/good", COPIED},
                                          {"a/torn", WITH(BACKUP_IS_TORN_KEY, "true") COPIED},
                                          {"a/new", WITH(BACKUP_IS_TORN_KEY, "true")}};
    CLEANUP(arena_done) arena_t arena = {0};
    covered_volume_t volumes[LENGTH_OF(rows)];
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        volumes[i] =
            (covered_volume_t){.volume = build(&arena, persistentvolume_kind.type, rows[i][1]),
                               .claim = rows[i][0],
                               .is_wanted = true};
    cr_expect_str_eq(volume_coverage_describe((covered_volumes_t){.at = volumes,
                                                                  .len = LENGTH_OF(volumes)},
                                              NULL, 3000, &(text_t){.arena = &arena}),
                     "2 in a backup, at most 2s old; copies that are NOT of one moment: a/torn; 1 "
                     "in no backup: a/new");
}

Test(volume_coverage, only_a_claim_with_a_copy_is_advised_to_be_deleted)
{
#define ON_LOST_NODE                                                                \
    "spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0].key=lost;" \
    "spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0].operator=Exists"
    static const char *const rows[][2] = {{COPIED ON_LOST_NODE, "fetch their copies"},
                                          {ON_LOST_NODE, "may LOSE them"}};
    CLEANUP(arena_done) arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        covered_volume_t volume = {.volume = build(&arena, persistentvolume_kind.type, rows[i][0]),
                                   .claim = "a/b",
                                   .has_claim = true};
        text_t advice = {.arena = &arena};
        volume_coverage_add_stranded((covered_volumes_t){.at = &volume, .len = 1}, NULL, 0,
                                     &advice);
        cr_expect(strstr(text_str(&advice), rows[i][1]));
        cr_expect_null(strstr(text_str(&advice), rows[1 - i][1]));
    }
}
