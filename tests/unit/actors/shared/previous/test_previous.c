// What release 0.4.0 looks for in the messages of this one.
#include "actors/shared/previous/previous.h"
#include "actors/shared/problems/problem_table.h"
#include <criterion/criterion.h>

// The test of release 0.4.0, word for word.
static bool is_about_damage(const char *alarm) {
    return has_prefix(alarm, "The store of ") && strstr(alarm, " is damaged: ");
}

Test(previous, only_damage_is_recognised_as_damage_however_it_is_worded)
{
    CLEANUP(arena_done) arena_t arena = {};
    problems_t problems = {.arena = &arena};
    Store__StatusReply reply = STORE__STATUS_REPLY__INIT;
    PROBLEMS_REPORT(&problems, PROBLEM_STORE_DISK_FULL, .name = "m1", .cause = "no room");
    PROBLEMS_REPORT(&problems, PROBLEM_STORE_DAMAGED, .name = "m1", .cause = "a wrong checksum");
    problems.at[1].message = "other words";
    previous_add_alarms(&problems, &reply);
    cr_assert_eq(reply.n_alarms, 2);
    cr_expect_not(is_about_damage(reply.alarms[0]));
    cr_expect(is_about_damage(reply.alarms[1]));
}
