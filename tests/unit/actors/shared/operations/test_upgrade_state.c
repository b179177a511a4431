// What a master concludes from the state of a machine that shall get a new version.
#include "actors/shared/operations/upgrade_state.h"
#include <criterion/criterion.h>

Test(upgrade_state, a_trial_begins_only_for_the_process_from_before_it)
{
    static const struct {
        upgrade_state_t state;
        trial_next_t next;
    } rows[] = {
        {{.running = "old", .installed = "old", .trial = "", .process = "1"}, TRIAL_BEGIN},
        {{.running = "new", .installed = "old", .trial = "", .process = "1"}, TRIAL_BEGIN},
        {{.running = "old", .installed = "old", .trial = "yes", .process = "1"}, TRIAL_WAIT},
        {{.running = "new", .installed = "old", .trial = "yes", .process = "2"}, TRIAL_WATCH},
        {{.running = "old", .installed = "old", .trial = "", .process = "3"}, TRIAL_FAILED},
        {{.running = "new", .installed = "new", .trial = "", .process = "2"}, TRIAL_CONFIRMED},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_eq(upgrade_state_next(&rows[i].state, "new", "1"), rows[i].next, "row %zu", i);
    cr_expect_eq(upgrade_state_next(&rows[0].state, "new", NULL), TRIAL_FAILED);
}

Test(upgrade_state, a_reason_with_several_lines_sets_no_other_field)
{
    CLEANUP(arena_done) arena_t arena = {0};
    text_t text = {.arena = &arena};
    upgrade_state_print(&(upgrade_state_t){.running = "old", .untested = "no\nrunning new"}, &text);
    const upgrade_state_t state = upgrade_state_parse(&arena, text_str(&text));
    cr_assert_str_eq(state.running, "old");
    cr_assert_str_eq(state.untested, "no");
    cr_assert_str_eq(state.trial, "");
}
