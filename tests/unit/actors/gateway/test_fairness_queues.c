// Turns: seats are shared by users, not by requests; what finds no place is refused.
#include "actors/gateway/fairness_queues.h"
#include "runtime/base/text.h"
#include "tests/support/leaks.h"

static const char *const people[] = {"system:authenticated", NULL};

static int level_of(const char *user, const char *const *groups, const char *plural) {
    const fairness_subject_t subject = {user, groups, "", plural, ""};
    return fairness_level(&subject);
}

Test(request_flows, users_have_levels_as_kubernetes_suggests)
{
    static const char *const masters[] = {"system:masters", NULL};
    static const char *const nodes[] = {"system:nodes", "system:authenticated", NULL};
    static const char *const accounts[] = {"system:serviceaccounts", "system:authenticated", NULL};
    static const char *const none[] = {"system:unauthenticated", NULL};
    cr_expect_str_eq(fairness_level_name(level_of("a", masters, "pods")), "exempt");
    cr_expect_str_eq(fairness_level_name(level_of("a", nodes, "leases")), "node-high");
    cr_expect_str_eq(fairness_level_name(level_of("a", nodes, "pods")), "system");
    cr_expect_str_eq(fairness_level_name(level_of("a", accounts, "pods")), "workload-low");
    cr_expect_str_eq(fairness_level_name(level_of("a", people, "pods")), "global-default");
    cr_expect_str_eq(fairness_level_name(level_of("a", none, "pods")), "catch-all");
}

Test(request_flows, a_user_with_many_requests_does_not_delay_others)
{
    fairness_t f;
    fairness_init(&f, 1); // one seat in each level
    int level = level_of("jane", people, "pods");
    cr_expect_eq(fairness_enter(&f, level, "jane", 1, 0), FAIRNESS_RUNS);
    for (uint64_t id = 2; id < 2 + FAIRNESS_QUEUE_MAX; id++)
        cr_expect_eq(fairness_enter(&f, level, "jane", id, 0), FAIRNESS_WAITS);
    cr_expect_eq(fairness_enter(&f, level, "jane", 100, 0), FAIRNESS_REFUSED);
    cr_expect_eq(fairness_enter(&f, level, "joe", 101, 5), FAIRNESS_WAITS);
    cr_expect_eq(fairness_leave(&f, level), 2);
    cr_expect_eq(fairness_leave(&f, level), 101, "joe comes before jane's third");
    cr_expect(fairness_forget(&f, level, "jane", 3));
    cr_expect_not(fairness_forget(&f, level, "jane", 3));
    cr_expect_eq(fairness_leave(&f, level), 4);
    cr_expect_eq(fairness_late(&f, FAIRNESS_WAIT_MAX_MS - 1), 0);
    cr_expect_eq(fairness_late(&f, FAIRNESS_WAIT_MAX_MS), 5);
    while (fairness_leave(&f, level)) continue;
    cr_expect_eq(fairness_enter(&f, level, "jane", 200, 0), FAIRNESS_RUNS);
    fairness_done(&f);
    ASSERT_NO_LEAKS();
}
