// Which snapshots are forgotten when a new one has become whole.
#include "actors/shared/restic/restic_snapshots.h"
#include "runtime/base/text.h"
#include "support/leaks.h"

static void expect_expired(restic_retention_t keep, const char *wanted) {
    restic_snapshot_t all[] = {{.id = "draft", .host = "a"},
                               {.id = "3", .host = "a", .is_whole = true},
                               {.id = "other", .host = "b", .is_whole = true},
                               {.id = "other-draft", .host = "b"},
                               {.id = "2", .host = "a", .is_whole = true},
                               {.id = "1", .host = "a", .is_whole = true}};
    arena_t arena = {0};
    text_t ids = {.arena = &arena};
    const restic_snapshots_t before = {.at = all, .len = LENGTH_OF(all)};
    for (const char **at = restic_snapshots_expired(&arena, before, "a", keep); *at; at++)
        text_addf(&ids, "%s ", *at);
    cr_expect_str_eq(text_str(&ids), wanted);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(restic_snapshots, drafts_and_the_oldest_of_the_same_host_go)
{
    expect_expired((restic_retention_t){.count = 4}, "draft ");
    expect_expired((restic_retention_t){.count = 2}, "draft 2 1 ");
    expect_expired((restic_retention_t){.count = 1}, "draft 3 2 1 ");
}

static void expect_surplus(restic_retention_t keep, const char *wanted) {
    restic_snapshot_t all[] = {{.id = "other-draft", .host = "b"},
                               {.id = "last-draft", .host = "a"},
                               {.id = "draft", .host = "a"},
                               {.id = "other", .host = "b", .is_whole = true},
                               {.id = "2", .host = "a", .is_whole = true},
                               {.id = "1", .host = "a", .is_whole = true}};
    arena_t arena = {0};
    text_t ids = {.arena = &arena};
    const restic_snapshots_t before = {.at = all, .len = LENGTH_OF(all)};
    for (const char **at = restic_snapshots_surplus(&arena, before, "a", keep); *at; at++)
        text_addf(&ids, "%s ", *at);
    cr_expect_str_eq(text_str(&ids), wanted);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(restic_snapshots, before_a_copy_the_last_draft_and_all_that_are_wanted_stay)
{
    expect_surplus((restic_retention_t){.count = 2}, "draft ");
    expect_surplus((restic_retention_t){.count = 1}, "draft 1 ");
    expect_surplus((restic_retention_t){0}, "draft ");
    expect_surplus((restic_retention_t){.count = 1, .is_default = true}, "draft ");
}

Test(restic_snapshots, without_a_setting_only_one_goes)
{ expect_expired((restic_retention_t){.count = 2, .is_default = true}, "draft 1 "); }

Test(restic_snapshots, a_claim_gets_no_copy_of_another_claim)
{
    restic_snapshot_t at[] = {{.label = "blog/db", .wall_ms = 3, .is_whole = true},
                              {.label = "shop/db", .wall_ms = 2, .is_whole = true},
                              {.label = "", .wall_ms = 1, .is_whole = true}};
    cr_expect_eq(restic_snapshots_find((restic_snapshots_t){at, 3}, "shop/db", 9), &at[1]);
    cr_expect_eq(restic_snapshots_find((restic_snapshots_t){at, 3}, "shop/db", 1), &at[2]);
    cr_expect_eq(restic_snapshots_find((restic_snapshots_t){at, 3}, "", 9), &at[0]);
    cr_expect_null(restic_snapshots_find((restic_snapshots_t){at, 2}, "new/db", 9));
}

Test(restic_snapshots, a_clock_that_is_behind_still_dates_the_new_one_last)
{
    enum { MINUTE_MS = 60 * 1000 };
    restic_snapshot_t at[] = {{.wall_ms = 101L * MINUTE_MS},
                              {.wall_ms = 100L * MINUTE_MS, .is_whole = true},
                              {.wall_ms = 90L * MINUTE_MS, .is_whole = true}};
    const restic_snapshots_t all = {.at = at, .len = LENGTH_OF(at)};
    cr_expect_eq(restic_snapshots_next_ms(all, 60L * MINUTE_MS), 100L * MINUTE_MS + 1);
    cr_expect_eq(restic_snapshots_next_ms(all, 110L * MINUTE_MS), 110L * MINUTE_MS);
    cr_expect_eq(restic_snapshots_next_ms(all, MINUTE_MS), MINUTE_MS);
}
