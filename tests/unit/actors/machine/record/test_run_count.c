// A folder of volumes that returns does not hide one that a run has made.
#include "actors/machine/record/run_count.h"
#include "runtime/base/fs.h"
#include "support/leaks.h"
#include "support/scratch.h"

static char data[SCRATCH_PATH_BYTES];
static arena_t arena;

static void set_up(void) { scratch_make(data); }

static void tear_down(void) {
    scratch_remove(data);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
TestSuite(run_count, .init = set_up, .fini = tear_down);

static const char *path_of(const char *name) { return arena_printf(&arena, "%s/%s", data, name); }

static const run_counts_t *raised(const run_counts_t *record, run_count_event_t event) {
    const run_counts_t next = run_counts_raise(&arena, data, record, event);
    return arena_dup(&arena, &next, sizeof next);
}

static void put_old_volumes(void) {
    cr_assert_eq(fs_make_dirs(path_of("volumes/.claims"), 0700, NULL), ERR_OK);
    cr_assert_eq(fs_write(path_of("volumes/.claims/.last-run"), "7", 1, NULL), ERR_OK);
}

Test(run_count, a_folder_that_was_made_before_a_power_cut_counts)
{
    const run_counts_t *record = raised(&(run_counts_t){0}, RUN_COUNT_START);
    cr_expect_eq(run_counts_check(data, record, NULL), ERR_OK);
    cr_assert_eq(fs_make_dirs(path_of("volumes"), 0700, NULL), ERR_OK);
    cr_expect_eq(run_counts_check(data, record, NULL), ERR_OK);
    put_old_volumes();
    cr_expect_eq(run_counts_check(data, record, NULL), ERR_NOT_FOUND);
}

Test(run_count, a_run_without_volumes_has_nothing_to_hide)
{
    const run_counts_t *record =
        raised(raised(&(run_counts_t){0}, RUN_COUNT_START), RUN_COUNT_STOP);
    put_old_volumes();
    cr_expect_eq(run_counts_check(data, record, NULL), ERR_OK);
}

Test(run_count, a_start_writes_its_count_into_the_folder)
{
    cr_expect_eq(run_count_read(data), 0);
    const run_counts_t *record = raised(&(run_counts_t){0}, RUN_COUNT_START);
    const int64_t first = run_count_read(data);
    cr_expect_gt(first, 0);
    (void)raised(record, RUN_COUNT_STOP);
    cr_expect_gt(run_count_read(data), first);
}

Test(run_count, a_stop_does_not_accept_a_copy_that_has_taken_the_place_of_the_folder)
{
    cr_assert_eq(fs_make_dirs(path_of("volumes"), 0700, NULL), ERR_OK);
    const run_counts_t *record = raised(&(run_counts_t){0}, RUN_COUNT_START);
    cr_assert_eq(rename(path_of("volumes"), path_of("lost-disk")), 0);
    put_old_volumes();
    cr_expect_eq(run_counts_check(data, raised(record, RUN_COUNT_STOP), NULL), ERR_NOT_FOUND);
}
