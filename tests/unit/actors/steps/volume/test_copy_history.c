// A folder that is older than its repository's copies is found, and no other one is.
#include "actors/steps/volume/copy_history.h"
#include <criterion/criterion.h>

static arena_t arena;
static restic_snapshot_t snapshots[16];
static restic_snapshots_t all = {.at = snapshots};

static void tear_down(void) { arena_done(&arena); }
TestSuite(copy_history, .fini = tear_down);

// Each copy is dated before the one before it, since no time counts.
static restic_snapshot_t *add(const char *tag, bool is_whole) {
    const size_t at = all.len++;
    snapshots[at] = (restic_snapshot_t){.id = arena_printf(&arena, "id%02zu", at),
                                        .history = tag,
                                        .wall_ms = -(int64_t)at,
                                        .is_whole = is_whole};
    return &snapshots[at];
}

static bool is_older(copy_history_t folder) { return copy_history_find_unknown(folder, NULL, all); }

static restic_snapshot_t *copy(copy_history_t *folder, bool is_whole) {
    static uint32_t lines;
    cr_assert_not(is_older(*folder));
    *folder =
        copy_history_parse(copy_history_print(&arena, copy_history_next(*folder, all, lines += 2)));
    return add(copy_history_tag(&arena, *folder), is_whole);
}

static copy_history_t fetch(void) {
    return copy_history_with((copy_history_t){0}, copy_history_last(all));
}

Test(copy_history, each_earlier_state_of_a_folder_is_older)
{
    copy_history_t folder = {0};
    (void)add(NULL, true);
    (void)copy(&folder, true);
    const copy_history_t image = folder;
    cr_expect(is_older((copy_history_t){0}), "from before the first record");
    (void)copy(&folder, false);
    cr_expect_not(is_older(image), "a draft is no copy");
    (void)copy(&folder, true);
    const restic_snapshot_t *last = copy(&folder, true);
    cr_expect_eq(copy_history_find_unknown(image, NULL, all), last);
    cr_expect_not(is_older(folder));
}

Test(copy_history, of_a_folder_and_its_restore_only_the_first_to_be_copied_goes_on)
{
    copy_history_t real = {0};
    (void)copy(&real, true);
    copy_history_t trial = fetch(), other_trial = fetch();
    for (int i = 0; i < 3; i++) (void)copy(&real, false);
    (void)copy(&trial, true);
    cr_expect(is_older(real), "its failed attempts have higher numbers");
    cr_expect(is_older(other_trial));
    real = copy_history_with(real, copy_history_last(all));
    (void)copy(&real, true);
    cr_expect(is_older(trial), "a person has kept the other one");
}

Test(copy_history, a_repository_may_lose_copies_begin_anew_and_return)
{
    copy_history_t folder = {0};
    for (int i = 0; i < 3; i++) (void)copy(&folder, true);
    const restic_snapshots_t former = all;
    all = (restic_snapshots_t){.at = snapshots + former.len};
    folder = copy_history_next(folder, all, 0);
    cr_expect_eq(folder.made, 4);
    cr_expect_null(copy_history_find_unknown(folder, NULL, former));
    all = (restic_snapshots_t){.at = snapshots, .len = 1};
    (void)copy(&folder, true);
}

Test(copy_history, copies_of_earlier_releases_count_only_after_a_fetch)
{
    (void)add(NULL, true);
    cr_expect_null(copy_history_find_unknown(fetch(), " id00", all));
    const restic_snapshot_t *later = add(RESTIC_HISTORY_TAG "damaged", true);
    cr_expect_eq(copy_history_find_unknown(fetch(), " id00", all), later);
    cr_expect_not(is_older(fetch()));
    cr_expect_eq(copy_history_parse("00000001 00000002 0000000").made, 0);
}
