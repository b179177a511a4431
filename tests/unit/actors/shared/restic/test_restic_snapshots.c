// Which snapshot a restore takes, and which time a new one gets.
#include "actors/shared/restic/restic_snapshots.h"
#include "runtime/base/text.h"
#include "support/leaks.h"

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
