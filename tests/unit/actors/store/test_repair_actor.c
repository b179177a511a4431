// When a damaged member may set its files aside.
#include "actors/store/repair_actor.h"
#include "support/leaks.h"

enum { MEMBERS_MAX = 8 };

// A letter for each member: v a voter, w a witness, l a learner. A capital is not reachable. The
// member at `self` is the damaged one.
static repair_verdict_t judge(const char *letters, size_t self, repair_view_t view) {
    Store__PeerStatus all[MEMBERS_MAX], *list[MEMBERS_MAX];
    Store__MemberReply leader = {.members = list, .n_members = strlen(letters)};
    for (size_t i = 0; letters[i]; i++) {
        char role = (char)(letters[i] | ('a' - 'A'));
        all[i] = (Store__PeerStatus){.member = i == self ? "self" : "other",
                                     .role = role == 'v'   ? "voter"
                                             : role == 'w' ? "witness"
                                                           : "learner",
                                     .last_heard_ms = role == letters[i] ? 20 : 5000};
        list[i] = &all[i];
    }
    view.member = "self";
    view.leader = &leader;
    return repair_judge(&view);
}

Test(repair_actor, only_a_majority_without_the_member_rebuilds_it)
{
    static const char *const enough[] = {"Vvv", "vvv", "Vvw", "Wvv", "VvvvV", "Lv"};
    static const char *const too_few[] = {"v", "vv", "Vv", "vvV", "Vvl", "vvvVV", "vvvV"};
    for (size_t i = 0; i < LENGTH_OF(enough); i++)
        cr_expect_eq(judge(enough[i], 0, (repair_view_t){0}), REPAIR_NOW, "%s", enough[i]);
    for (size_t i = 0; i < LENGTH_OF(too_few); i++)
        cr_expect_eq(judge(too_few[i], 0, (repair_view_t){0}), REPAIR_NO_MAJORITY, "%s",
                     too_few[i]);
    cr_expect_eq(repair_judge(&(repair_view_t){.member = "self"}), REPAIR_NO_MAJORITY);
}

Test(repair_actor, a_removed_member_an_older_copy_and_a_second_damage_wait_for_a_person)
{
    cr_expect_eq(judge("vvv", MEMBERS_MAX, (repair_view_t){0}), REPAIR_NEEDS_PERSON);
    cr_expect_eq(judge("Vvv", 0, (repair_view_t){.needs_person = true}), REPAIR_NEEDS_PERSON);
    cr_expect_eq(judge("Vvv", 0, (repair_view_t){.was_repaired_lately = true}), REPAIR_TOO_OFTEN);
}
