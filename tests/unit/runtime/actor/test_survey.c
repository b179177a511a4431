#include "runtime/actor/survey.h"
#include "runtime/actor/trace.h"
#include "support/leaks.h"

enum { NOW_US = 100 * 1000 * 1000 };

static void add_hop(trace_t *t, const char *from, const char *to, int64_t ago_us) {
    hop_t hop = {.from = name_new(from),
                 .to = name_new(to),
                 .sent_us = NOW_US - ago_us - 40,
                 .queued_us = 40};
    trace_add(t, &hop, 1);
}

Test(survey, flows_count_the_last_seconds_without_the_survey_itself)
{
    trace_t *t = trace_new(0);
    arena_t arena = {0};
    Survey__Report report = SURVEY__REPORT__INIT;
    add_hop(t, "old/1", "store/m1", 3 * 1000 * 1000);
    for (int i = 10; i > 0; i--) add_hop(t, "apiserver/m1", "store/m1", i * 1000);
    add_hop(t, "system/m1", "steward/m1/store", 0);
    survey_set_flows(&report, &arena, t, NOW_US);
    cr_assert_eq(report.n_flows, 1);
    cr_expect_str_eq(report.flows[0]->from, "apiserver/m1");
    cr_expect_float_eq(report.flows[0]->per_second, 5, 0.01);
    cr_expect_eq(report.flows[0]->wait_us, 40);
    arena_done(&arena);
    trace_destroy(&t);
    ASSERT_NO_LEAKS();
}

Test(survey, a_thousand_senders_are_one_flow_whose_rate_exceeds_the_ring)
{
    enum { PER_SECOND = 50 * 1000 };
    trace_t *t = trace_new(0);
    arena_t arena = {0};
    Survey__Report report = SURVEY__REPORT__INIT;
    for (int i = PER_SECOND; i > 0; i--)
        add_hop(t, arena_printf(&arena, "kubelet/n%d", i % 1000), "apiserver/m1", i * 20L);
    survey_set_flows(&report, &arena, t, NOW_US);
    cr_assert_eq(report.n_flows, 1);
    cr_expect_str_eq(report.flows[0]->from, "kubelet/*");
    cr_expect_float_eq(report.flows[0]->per_second, PER_SECOND, PER_SECOND / 100.0);
    arena_done(&arena);
    trace_destroy(&t);
    ASSERT_NO_LEAKS();
}
