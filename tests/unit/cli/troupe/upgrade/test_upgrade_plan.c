#include "cli/troupe/upgrade/upgrade_plan.h"
#include <criterion/criterion.h>

#define OLD  "0.3.0-old"
#define NEXT "0.4.0-amd"
static const single_file_t files[] = {{.name = NEXT, .arch = "amd64"},
                                      {.name = "0.4.0-arm", .arch = "arm64"}};

static upgrade_machine_t machine(const char *name, const char *running, const char *installed) {
    return (upgrade_machine_t){.name = name,
                               .arch = "amd64",
                               .release = streq(running, NEXT) ? "0.4.0" : "0.3.0",
                               .is_master = *name == 'm',
                               .state = {.running = running, .installed = installed}};
}

Test(upgrade_plan, masters_go_first_and_each_machine_gets_the_file_for_its_processor)
{
    upgrade_machine_t all[] = {machine("a", OLD, OLD), machine("m2", NEXT, OLD),
                               machine("m1", NEXT, NEXT), machine("b", "", "")};
    all[0].arch = "arm64";
    cr_assert_eq(upgrade_plan(all, LENGTH_OF(all), files, 2, NULL), ERR_OK);
    cr_assert(streq(all[0].name, "m1") && all[0].action == UPGRADE_NOTHING);
    cr_assert(streq(all[1].name, "m2") && all[1].action == UPGRADE_BY_FILE && all[1].file == 0);
    cr_assert(streq(all[2].name, "a") && all[2].action == UPGRADE_BY_FILE && all[2].file == 1);
    cr_assert(streq(all[3].name, "b") && all[3].action == UPGRADE_BY_HAND);
}

Test(upgrade_plan, workers_wait_for_a_master_with_packages)
{
    upgrade_machine_t all[] = {machine("m1", "", ""), machine("w1", OLD, OLD)};
    cr_assert_eq(upgrade_plan(all, 2, files, 1, NULL), ERR_OK);
    cr_assert_eq(all[1].action, UPGRADE_LATER);
    all[0].release = "0.4.0";
    cr_assert_eq(upgrade_plan(all, 2, files, 1, NULL), ERR_OK);
    cr_assert_eq(all[1].action, UPGRADE_BY_FILE);
    all[0].release = "0.2.0";
    cr_assert_eq(upgrade_plan(all, 2, files, 1, NULL), ERR_CONFLICT, "0.3.0 is missing");
}

Test(upgrade_plan, a_file_that_was_never_installed_has_no_way_back_after_a_reboot)
{
    upgrade_machine_t one = machine("m1", OLD, "");
    cr_assert_eq(upgrade_plan(&one, 1, files, 1, NULL), ERR_OK);
    cr_assert_eq(one.action, UPGRADE_BY_HAND);
}

Test(upgrade_plan, wrong_files_and_lost_masters_refuse_the_whole_upgrade)
{
    upgrade_machine_t one = machine("m1", OLD, OLD);
    const single_file_t twice[] = {files[0], files[0]};
    const single_file_t mixed[] = {files[0], {.name = "0.10.0-arm", .arch = "arm64"}};
    cr_assert_eq(upgrade_plan(&one, 1, twice, 2, NULL), ERR_INVALID);
    cr_assert_eq(upgrade_plan(&one, 1, mixed, 2, NULL), ERR_INVALID);
    cr_assert_eq(upgrade_plan(&one, 1, &files[1], 1, NULL), ERR_NOT_FOUND);
    one.release = "0.10.0";
    cr_assert_eq(upgrade_plan(&one, 1, files, 1, NULL), ERR_CONFLICT);
    one.problem = "its node is not Ready";
    cr_assert_eq(upgrade_plan(&one, 1, files, 1, NULL), ERR_UNAVAILABLE);
    one.is_master = false;
    cr_assert_eq(upgrade_plan(&one, 1, files, 1, NULL), ERR_OK);
    cr_assert_eq(one.action, UPGRADE_AWAY);
}

Test(upgrade_plan, a_reason_with_several_lines_sets_no_other_field)
{
    CLEANUP(arena_done) arena_t arena = {0};
    text_t text = {.arena = &arena};
    upgrade_state_print(&(upgrade_state_t){.running = OLD, .untested = "no\nrunning " NEXT}, &text);
    upgrade_state_t state = upgrade_state_parse(&arena, text_str(&text));
    cr_assert_str_eq(state.running, OLD);
    cr_assert_str_eq(state.untested, "no");
    cr_assert_str_eq(state.trial, "");
}
