// A start under systemd that waits for something that may still come.
#include "actors/machine/record/data_record.h"
#include "actors/machine/record/start_wait.h"
#include "actors/shared/host/needed_disks.h"
#include "runtime/base/fs.h"
#include "support/leaks.h"
#include "support/scratch.h"
#include <unistd.h>

Test(start_wait, five_starts_take_longer_than_the_limit_of_systemd)
{
    enum { RESTART_MS = 1000, LIMIT_MS = 10 * 1000, BURST = 5 };
    cr_expect_gt(BURST * (start_wait_pause_ms(0) + RESTART_MS), LIMIT_MS);
    cr_expect_eq(start_wait_pause_ms(100000), 10000);
    cr_expect_eq(start_wait_pause_ms(INT64_MAX), 30000);
    ASSERT_NO_LEAKS();
}

Test(start_wait, a_record_counts_only_while_attempts_follow)
{
    start_wait_t wait;
    cr_assert(start_wait_parse("1000 9000 1\nno address", 12000, &wait));
    cr_expect(wait.had_record && wait.since_ms == 1000 && streq(wait.reason, "no address"));
    cr_expect_not(start_wait_parse("1000 9000 1\nno address", 60000, &wait));
    cr_expect_not(start_wait_parse("5000 9000 1\nof an earlier boot", 4000, &wait));
    cr_expect_not(start_wait_parse("", 4000, &wait));
    cr_expect_not(start_wait_parse("1000 9000", 4000, &wait));
    ASSERT_NO_LEAKS();
}

Test(start_wait, an_attempt_founds_nothing_after_the_data_record_was_removed)
{
    char dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    arena_t arena = {0};
    why_t why;
    const topology_vars_t vars = {.data = dir, .run = dir, .config = dir};
    const char *record = arena_printf(&arena, "%s/" NEEDED_DISKS_RECORD, dir);
    (void)start_wait_record(&vars, "a port is in use");
    cr_expect_eq(start_wait_check(&vars, &why), ERR_OK, "a first start may wait, too");
    cr_assert_eq(fs_create(record, "", 0, 0600, &why), ERR_OK);
    cr_assert(data_record_exists(&vars));
    (void)start_wait_record(&vars, "a disk is not mounted");
    cr_expect_str_eq(start_wait_reason(&arena, &vars), "a disk is not mounted");
    cr_expect_eq(start_wait_check(&vars, &why), ERR_OK);
    cr_assert_eq(unlink(record), 0);
    cr_expect_eq(start_wait_check(&vars, &why), ERR_CONFLICT);
    (void)start_wait_record(&vars, "an address is missing");
    cr_expect_eq(start_wait_check(&vars, &why), ERR_CONFLICT);
    start_wait_forget(&vars);
    cr_expect_eq(start_wait_check(&vars, &why), ERR_OK);
    cr_expect_null(start_wait_reason(&arena, &vars));
    arena_done(&arena);
    scratch_remove(dir);
    ASSERT_NO_LEAKS();
}
