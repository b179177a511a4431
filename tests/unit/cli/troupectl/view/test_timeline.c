// The timeline of an experiment's faults, and the summary of a request's path.
#include "cli/troupectl/view/timeline.h"
#include "cli/troupectl/view/trace_summary.h"
#include "support/leaks.h"

static Experiments__ExperimentStrike strike(const char *name, const char *action, int64_t at_ms,
                                            int64_t recovered_ms) {
    Experiments__ExperimentStrike s = {
        PROTOBUF_C_MESSAGE_INIT(&experiments__experiment_strike__descriptor)};
    s.name = name;
    s.action = action;
    s.atmillis = at_ms;
    s.has_recoveredmillis = recovered_ms >= 0;
    s.recoveredmillis = recovered_ms >= 0 ? recovered_ms : 0;
    return s;
}

// An experiment of 60 s: each column is a second.
static char *timeline_of(Experiments__ExperimentStrike *strikes, size_t len) {
    Experiments__ExperimentFault delay = {
        PROTOBUF_C_MESSAGE_INIT(&experiments__experiment_fault__descriptor)};
    delay.name = "slow";
    delay.for_ = "10s";
    Experiments__ExperimentFault *faults[] = {&delay};
    Experiments__ExperimentSpec spec = {
        PROTOBUF_C_MESSAGE_INIT(&experiments__experiment_spec__descriptor)};
    spec.duration = "60s";
    spec.faults = faults;
    spec.n_faults = 1;
    Experiments__ExperimentStrike *at[4];
    cr_assert_leq(len, LENGTH_OF(at));
    for (size_t i = 0; i < len; i++) at[i] = &strikes[i];
    Experiments__ExperimentStatus status = {
        PROTOBUF_C_MESSAGE_INIT(&experiments__experiment_status__descriptor)};
    status.faults = at;
    status.n_faults = len;
    Experiments__Experiment x = {PROTOBUF_C_MESSAGE_INIT(&experiments__experiment__descriptor)};
    x.spec = &spec;
    x.status = &status;
    text_t out = TEXT_HEAP;
    timeline_print(&x, &out);
    return text_steal(&out);
}

Test(timeline, shows_faults_and_recoveries_in_their_place)
{
    Experiments__ExperimentStrike strikes[] = {strike("kill", "kill", 2000, 100),
                                               strike("slow", "delay", 5000, 3000),
                                               strike("kill", "kill", 20000, -1)};
    CLEANUP(free_charp) char *text = timeline_of(strikes, LENGTH_OF(strikes));
    cr_expect_str_eq(
        text,
        "TIMELINE             0 s                                                     60.0 s\n"
        "kill                 |  ▓                 !                                       |\n"
        "slow                 |     ▓▓▓▓▓▓▓▓▓▓▓░░░                                         |\n"
        "                      ▓ fault  ░ recovering  ! not recovered\n");
}

Test(timeline, draws_the_recorded_end_and_no_fault_that_was_not_made)
{
    Experiments__ExperimentStrike strikes[] = {strike("slow", "delay", 5000, 1000),
                                               strike("slow", "delay", 20000, -1)};
    strikes[0].outcome = "CutShort", strikes[0].has_endmillis = true, strikes[0].endmillis = 6000;
    strikes[1].outcome = "NotMade";
    CLEANUP(free_charp) char *text = timeline_of(strikes, LENGTH_OF(strikes));
    cr_expect(strstr(text, "|     ▓▓░            ?                                       |"), "%s",
              text);
}

Test(timeline, is_empty_without_faults)
{
    char *text = timeline_of(NULL, 0);
    cr_expect_str_eq(text, "");
    free(text);
    ASSERT_NO_LEAKS();
}

static Actor__TraceHop hop(const char *to, int64_t sent_us, int64_t queued_us, int64_t handled_us) {
    Actor__TraceHop h = {PROTOBUF_C_MESSAGE_INIT(&actor__trace_hop__descriptor)};
    h.to = to;
    h.sent_us = sent_us;
    h.queued_us = queued_us;
    h.handled_us = handled_us;
    return h;
}

Test(trace_summary, adds_up_the_time_of_each_actor)
{
    Actor__TraceHop hops[] = {hop("apiserver/m1", 1000, 100, 200), hop("store/m1", 1300, 50, 900),
                              hop("apiserver/m1", 2250, 250, 500)};
    Actor__TraceHop *at[] = {&hops[0], &hops[1], &hops[2]};
    text_t out = TEXT_HEAP;
    trace_summary_print(at, LENGTH_OF(at), &out);
    cr_expect_str_eq(text_str(&out), "2.00 ms from the first message to the last handler\n"
                                     "  MESSAGES    WAITED   HANDLED  ACTOR\n"
                                     "         2    0.35ms    0.70ms  apiserver/m1\n"
                                     "         1    0.05ms    0.90ms  store/m1\n");
    text_done(&out);
    ASSERT_NO_LEAKS();
}
