// A run's books: what a successor finds in them, and what they add up to.
#include "actors/chaos/run.h"
#include "runtime/api/message/msg.h"
#include "support/leaks.h"
#include "support/valid.h"

// Strikes at 1 s, 2 s, 3 s and 4 s.
static run_t *begin(arena_t *arena) {
    run_t *r = run_new((const Experiments__Experiment *)valid_object(
        arena, "apiVersion: chaos.troupe.io/v1\n"
               "kind: Experiment\n"
               "metadata: {name: x}\n"
               "spec:\n"
               "  faults:\n"
               "  - {name: a, action: kill, targets: [scheduler], at: 1s}\n"
               "  - {name: b, action: pause, targets: [kubelet/n1], at: 2s, for: 9s}\n"
               "  - {name: c, action: crash, targets: [process/main], at: 3s}\n"
               "  - {name: d, action: kill, targets: [proxy], at: 4s}\n"));
    r->phase = RUN_FAULTS;
    r->began_ms = 100;
    return r;
}

static void strike(run_t *r, Actor__FaultRule__Kind kind, const char *target, uint32_t for_ms) {
    Actor__FaultRule rule = {PROTOBUF_C_MESSAGE_INIT(&actor__fault_rule__descriptor)};
    rule.kind = kind, rule.for_ms = for_ms;
    int64_t now_ms = r->began_ms + r->schedule.at[r->next].at_ms;
    run_set(r, run_announce(r, &rule, target, now_ms), now_ms);
    r->given++, r->next++;
}

Test(run, a_successor_finds_all_that_was_written_down)
{
    arena_t arena = {0};
    run_t *was = begin(&arena), *is = begin(&arena);
    finding_break(&was->ledger.findings[INVARIANT_BINDS], "twice");
    was->ledger.findings[INVARIANT_WRITES].checked = 7;
    run_error(was, "write", "lost"), run_error(was, "write", "lost"), run_error(was, "read", "no");
    strike(was, ACTOR__FAULT_RULE__KIND__KILL, "scheduler/m1", 0);
    was->hits.at[0].detected_ms = 2, was->hits.at[0].recovered_ms = 5;
    run_answered(was, 0, NULL);
    strike(was, ACTOR__FAULT_RULE__KIND__PAUSE, "kubelet/n1", 9000);
    run_answered(was, 1, NULL);
    strike(was, ACTOR__FAULT_RULE__KIND__CRASH, "process/main", 0); // takes the answer with it
    const Experiments__ExperimentStatus *left = run_status(was, &arena);
    cr_expect_str_eq(left->faults[2]->message, "its outcome is unknown");

    is->began_ms = 100;
    run_resume(is, left, 100 + 3500);
    cr_expect(msg_equal(&run_status(is, &arena)->base, &left->base));
    cr_expect_eq(is->errors_total, 3);
    cr_expect_eq(is->next, 3, "the fourth strike is not due yet");
    cr_expect_eq(is->hits.at[1].end_ms, 100 + 2000 + 9000);
    cr_expect_not(is->hits.at[0].is_down);
    cr_expect(is->hits.at[2].is_down);
    cr_expect_str_eq(is->hits.at[2].watched, "system/main");
    run_destroy(&was);
    run_destroy(&is);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(run, what_came_due_while_nobody_was_there_is_said_to_be_unmade)
{
    arena_t arena = {0};
    run_t *was = begin(&arena), *is = begin(&arena);
    strike(was, ACTOR__FAULT_RULE__KIND__KILL, "scheduler/m1", 0);
    run_resume(is, run_status(was, &arena), 100 + 3000);
    cr_assert_eq(is->hits.len, 3);
    cr_expect_eq(is->next, 3);
    for (size_t i = 1; i < 3; i++)
        cr_expect_str_eq(is->hits.at[i].message,
                         "not made, as far as is known: no chaos actor was there");
    cr_expect_str_eq(is->hits.at[1].target, "kubelet/n1");
    cr_expect_eq(is->given, 3);
    run_destroy(&was);
    run_destroy(&is);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

static run_t *begin_with(arena_t *arena, const char *spec) {
    run_t *r = run_new((const Experiments__Experiment *)valid_object(
        arena, arena_printf(arena, "{apiVersion: chaos.troupe.io/v1, kind: Experiment, "
                                   "metadata: {name: x}, spec: {%s}}", spec)));
    r->phase = RUN_FAULTS;
    r->began_ms = 100;
    return r;
}

#define ONE_KILL  "faults: [{name: a, action: kill, targets: [scheduler], at: 1s}]"
#define ONE_PAUSE "faults: [{name: b, action: pause, targets: [kubelet/n1], at: 2s, for: 9s}]"
#define DEMAND    "steadyState: [{type: HTTP, address: 'http://10.0.0.1/', maxGap: 500ms}]"

static const char *failure_of(run_t *r, arena_t *arena) {
    r->phase = RUN_OVER;
    for (size_t i = 0; i < INVARIANTS_LEN; i++) r->ledger.findings[i].checked = 1;
    return or_empty(run_status(r, arena)->message);
}

Test(run, a_strike_without_a_record_fails_it)
{
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(run_destroy) run_t *r = begin(&arena);
    strike(r, ACTOR__FAULT_RULE__KIND__KILL, "scheduler/m1", 0);
    run_answered(r, 0, NULL);
    cr_expect_str_eq(failure_of(r, &arena), "fault b: strike 2 was not made");
}

Test(run, more_strikes_than_the_limit_fail_it)
{
    static const char *const periods[] = {"100ms", "1us"};
    CLEANUP(arena_done) arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(periods); i++) {
        CLEANUP(run_destroy) run_t *r = begin_with(
            &arena, arena_printf(&arena, "faults: [{action: kill, targets: [a], every: %s}]", periods[i]));
        cr_expect_not_null(strstr(failure_of(r, &arena), "more than 256 times"));
    }
}

// Adds results 100 ms apart: '.' is a good one, and 'r' a redirect that counts as good.
static void request(run_t *r, const char *results) {
    for (; *results; results++)
        run_requested(r, 0, &(url_result_t){.began_ms = r->addresses[0].sent_ms + 100,
                                            .code = *results == 'r' ? 308 : 200,
                                            .is_whole = *results != 'x',
                                            .is_answered = *results != 'x',
                                            .is_available = *results != 'x',
                                            .location = "https://a/"});
}

Test(run, it_passes_only_when_all_requests_before_the_recovery_are_counted)
{
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(run_destroy) run_t *r = begin_with(&arena, DEMAND);
    r->unrecovered_ms = 450;
    request(r, "...");
    cr_expect_not_null(strstr(failure_of(r, &arena), "has not answered in time"));
    request(r, "..");
    cr_expect_str_eq(failure_of(r, &arena), "");
    request(r, "xx");
    cr_expect_not_null(strstr(failure_of(r, &arena), "has not answered in time"), "a gap is open");
    request(r, "xxxx.");
    cr_expect_not_null(strstr(failure_of(r, &arena), "had a gap of 0.6 s"));
}

Test(run, results_that_were_lost_with_a_predecessor_count_as_failed)
{
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(run_destroy) run_t *was = begin_with(&arena, DEMAND);
    CLEANUP(run_destroy) run_t *is = begin_with(&arena, DEMAND);
    request(was, "...");
    run_resume(is, run_status(was, &arena), 1100);
    is->addresses[0].sent_ms = 1100;
    request(is, ".");
    cr_expect_not_null(strstr(failure_of(is, &arena), "had a gap of 0.8 s"));
}

Test(run, a_redirect_is_refused_with_demands_and_named_without)
{
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(run_destroy) run_t *strict = begin_with(&arena, DEMAND);
    CLEANUP(run_destroy) run_t *r = begin_with(&arena, "steadyState: [{type: HTTP, address: 'http://10.0.0.1/'}]");
    strict->phase = RUN_PREPARE;
    request(strict, "r");
    cr_expect_not_null(strstr(or_empty(strict->addresses[0].redirect), "https://a/"));
    request(r, ".rr");
    cr_expect_str_eq(failure_of(r, &arena), "");
    cr_expect(has_suffix(experiment_print_availability(&arena, run_status(r, &arena)),
                         "2 redirects count as available"));
}

Test(run, a_fault_that_ends_with_its_pod_fails_it_unless_a_probe_has_ended_it)
{
    CLEANUP(arena_done) arena_t arena = {0};
    for (int is_by_probe = 0; is_by_probe < 2; is_by_probe++) {
        CLEANUP(run_destroy) run_t *was = begin_with(&arena, ONE_PAUSE);
        CLEANUP(run_destroy) run_t *is = begin_with(&arena, ONE_PAUSE);
        strike(was, ACTOR__FAULT_RULE__KIND__PAUSE, "pods/a/b", 9000);
        run_answered(was, 0, NULL);
        run_lost_holding(was, was->hits.at, &(holding_loss_t){.why = "gone", .is_by_probe = is_by_probe}, 3100);
        run_resume(is, run_status(was, &arena), 4000);
        cr_expect_eq(!*failure_of(is, &arena), is_by_probe);
        cr_expect_eq(run_status(is, &arena)->faults[0]->endmillis, 3000);
        cr_expect_str_eq(run_status(is, &arena)->faults[0]->message, "ended after 1.0 s of 9 s: gone");
    }
}

Test(run, it_fails_if_one_of_its_faults_was_not_made)
{
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(run_destroy) run_t *was = begin(&arena);
    CLEANUP(run_destroy) run_t *is = begin(&arena);
    strike(was, ACTOR__FAULT_RULE__KIND__KILL, "scheduler/m1", 0);
    run_answered(was, 0, NULL);
    run_resume(is, run_status(was, &arena), 100 + 5000);
    cr_expect_str_eq(failure_of(is, &arena),
                     "fault b: kubelet/n1: not made, as far as is known: no chaos actor was there");
}

Test(run, a_kill_without_an_answer_fails_it_unless_the_pod_is_deleted)
{
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(run_destroy) run_t *r = begin_with(&arena, ONE_KILL);
    strike(r, ACTOR__FAULT_RULE__KIND__KILL, "pods/default/web", 0);
    run_ended_for_pod(r, 0, HIT_UNKNOWN, "failed calling webhook", 1200);
    run_steady(r, 3000, 3000);
    cr_expect_str_eq(failure_of(r, &arena), "fault a: pods/default/web: failed calling webhook");
    cr_expect_not(run_status(r, &arena)->faults[0]->has_recoveredmillis);
    run_pod_deleted(r, "default/web");
    cr_expect_str_eq(failure_of(r, &arena), "");
}

Test(run, a_target_may_be_gone_only_if_its_fault_has_hit_another)
{
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(run_destroy) run_t *r = begin_with(&arena, ONE_KILL);
    strike(r, ACTOR__FAULT_RULE__KIND__KILL, "pods/default/a", 0);
    run_ended_for_pod(r, 0, HIT_NO_TARGET, "not found", 1200);
    cr_expect_str_eq(failure_of(r, &arena), "fault a: pods/default/a: not found");
    r->next--;
    strike(r, ACTOR__FAULT_RULE__KIND__KILL, "pods/default/b", 0);
    run_ended_for_pod(r, 1, HIT_MADE, NULL, 1200);
    cr_expect_str_eq(failure_of(r, &arena), "");
}

Test(run, a_fault_has_ended_when_two_lists_lack_it_unless_a_later_one_has_it)
{
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(run_destroy) run_t *r = begin_with(&arena, ONE_PAUSE);
    Actor__FaultRule rule = ACTOR__FAULT_RULE__INIT;
    Actor__Faults none = ACTOR__FAULTS__INIT, on = none;
    rule.name = "x-x-1/1", rule.target = "kubelet/n1";
    on.rules = (Actor__FaultRule *[]){&rule}, on.n_rules = 1;
    strike(r, ACTOR__FAULT_RULE__KIND__PAUSE, "kubelet/n1", 9000);
    run_answered(r, 0, NULL);
    run_faults_listed(r, &none, 3000, 3100);
    cr_expect_str_eq(failure_of(r, &arena), "");
    run_faults_listed(r, &none, 3200, 3300);
    cr_expect(has_prefix(failure_of(r, &arena), "fault b: kubelet/n1: ended after 1.0 s of 9 s"));
    cr_expect_eq(run_status(r, &arena)->faults[0]->endmillis, 3000);
    run_faults_listed(r, &on, 3400, 3500);
    cr_expect_str_eq(failure_of(r, &arena), "");
    cr_expect_eq(run_status(r, &arena)->faults[0]->endmillis, 11000);
}

Test(run, a_successor_sees_the_recovery_of_a_pod)
{
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(run_destroy) run_t *was = begin(&arena);
    CLEANUP(run_destroy) run_t *is = begin(&arena);
    strike(was, ACTOR__FAULT_RULE__KIND__KILL, "pods/default/web", 0);
    run_ended_for_pod(was, 0, HIT_MADE, NULL, 1200);
    run_resume(is, run_status(was, &arena), 1500);
    run_steady(is, 2500, 2500);
    cr_expect(run_status(is, &arena)->faults[0]->has_recoveredmillis);
}

Test(run, who_was_dead_already_when_the_order_came_is_not_waited_for)
{
    arena_t arena = {0};
    run_t *r = begin(&arena);
    Actor__FaultRule rule = {PROTOBUF_C_MESSAGE_INIT(&actor__fault_rule__descriptor)};
    rule.kind = ACTOR__FAULT_RULE__KIND__KILL;
    run_announce(r, &rule, "scheduler/m1", 1100)->process = str_dup("m1");
    run_announce(r, &rule, "scheduler/m2", 1100)->process = str_dup("m2");
    for (size_t i = 0; i < 2; i++) run_set(r, &r->hits.at[i], 1100);
    r->given = 2;
    run_answered(r, 0, NULL);
    run_refused(r, 0, "m2", ERR_UNAVAILABLE, "not reachable");
    const char *who;
    cr_expect_not(run_has_healed(r, &who));
    cr_expect_str_eq(who, "scheduler/m1");
    run_heard(r, "scheduler/m1", false, 1101);
    run_heard(r, "scheduler/m1", true, 1102);
    cr_expect(run_has_healed(r, &who), "%s", who);
    cr_expect_str_eq(r->hits.at[1].message, "process m2: not reachable");
    run_destroy(&r);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(run, sums_up_each_component_over_its_strikes)
{
    static const struct {
        const char *target;
        int64_t detected_ms, recovered_ms;
    } hits[] = {
        {"kubelet/n1", 3, 30},
        {"process/main", 7, -1},
        {"kubelet/n2", 1, 50},
        {"kubelet/n3", 2, 9},
    };
    arena_t arena = {0};
    run_t *r = begin(&arena);
    for (size_t i = 0; i < LENGTH_OF(hits); i++) {
        strike(r, ACTOR__FAULT_RULE__KIND__KILL, hits[i].target, 0);
        free(r->hits.at[i].action); // each was another's
        r->hits.at[i].action = str_dup("kill");
        r->hits.at[i].detected_ms = hits[i].detected_ms;
        r->hits.at[i].recovered_ms = hits[i].recovered_ms;
    }
    const Experiments__ExperimentStatus *s = run_status(r, &arena);
    cr_assert_eq(s->n_components, 2);
    cr_expect_str_eq(s->components[0]->name, "kubelet");
    cr_expect_eq(s->components[0]->strikes, 3);
    cr_expect_eq(s->components[0]->detectedmedianmillis, 2);
    cr_expect_eq(s->components[0]->detectedworstmillis, 3);
    cr_expect_eq(s->components[0]->recoveredmedianmillis, 30);
    cr_expect_eq(s->components[0]->recoveredworstmillis, 50);
    cr_expect_str_eq(s->components[1]->name, "process/main");
    cr_expect_eq(s->components[1]->detectedmedianmillis, 7);
    cr_expect_not(s->components[1]->has_recoveredmedianmillis);
    run_destroy(&r);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

static const hit_t *lasting(run_t *r, Actor__FaultRule__Kind kind, const char *target) {
    Actor__ActorInfo kubelet = {PROTOBUF_C_MESSAGE_INIT(&actor__actor_info__descriptor)};
    Actor__ActorInfo leader = kubelet;
    kubelet.role = "kubelet", kubelet.address = "kubelet/n1", kubelet.host = "n1";
    leader.role = "scheduler", leader.address = "scheduler/m1", leader.host = "m1";
    kubelet.process = "node", leader.process = "main", leader.epoch = 4;
    Actor__ActorInfos actors = {PROTOBUF_C_MESSAGE_INIT(&actor__actor_infos__descriptor)};
    actors.actors = (Actor__ActorInfo *[]){&kubelet, &leader}, actors.n_actors = 2;
    r->began_ms = 0;
    strike(r, kind, target, 500); // from 1000 to 1500
    hit_find_signs(&r->hits.at[0], &actors);
    return &r->hits.at[0];
}

static void listed(run_t *r, const char *address, uint64_t epoch, int64_t asked_ms,
                   int64_t now_ms) {
    Actor__ActorInfo one = {PROTOBUF_C_MESSAGE_INIT(&actor__actor_info__descriptor)};
    Actor__ActorInfos actors = {PROTOBUF_C_MESSAGE_INIT(&actor__actor_infos__descriptor)};
    one.address = address, one.epoch = epoch, one.role = "scheduler";
    actors.actors = (Actor__ActorInfo *[]){&one}, actors.n_actors = 1;
    run_listed(r, &actors, asked_ms, now_ms);
}

Test(run, a_node_is_missed_when_it_is_not_ready_and_back_when_all_is_steady_since)
{
    arena_t arena = {0};
    run_t *r = begin(&arena);
    const hit_t *hit = lasting(r, ACTOR__FAULT_RULE__KIND__PARTITION, "kubelet/n1:apiserver");
    run_node(r, "n2", false, 1200);
    cr_expect_eq(hit->detected_ms, -1);
    run_node(r, "n1", false, 1300);
    cr_expect_eq(hit->detected_ms, 300);
    run_steady(r, 1550, 1560);
    cr_expect_eq(hit->recovered_ms, -1, "it is not ready yet");
    run_node(r, "n1", true, 1600);
    run_steady(r, 1400, 1610);
    cr_expect_eq(hit->recovered_ms, -1, "that answer is from before the end");
    run_steady(r, 1620, 1630);
    cr_expect_eq(hit->recovered_ms, 130);
    run_destroy(&r);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(run, a_successor_waits_for_a_node_that_was_hit)
{
    arena_t arena = {0};
    run_t *was = begin(&arena), *is = begin(&arena);
    strike(was, ACTOR__FAULT_RULE__KIND__KILL, "scheduler/m1", 0);
    strike(was, ACTOR__FAULT_RULE__KIND__PAUSE, "kubelet/n1", 9000);
    run_resume(is, run_status(was, &arena), 2500);
    run_node(is, "n1", false, 2600);
    run_steady(is, 20000, 20000);
    cr_expect_eq(is->hits.at[1].recovered_ms, -1);
    run_node(is, "n1", true, 21000);
    run_steady(is, 21000, 21000);
    cr_expect_gt(is->hits.at[1].recovered_ms, 0);
    run_destroy(&was);
    run_destroy(&is);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(run, a_paused_process_is_back_when_it_is_seen_whatever_was_cleared)
{
    arena_t arena = {0};
    run_t *r = begin(&arena);
    const hit_t *hit = lasting(r, ACTOR__FAULT_RULE__KIND__PAUSE, "process/node");
    run_heard(r, "system/node", true, 1000); // the monitor's first word
    run_cleared(r, 1100);
    listed(r, "system/node", 0, 1050, 1150);
    run_steady(r, 1200, 1200);
    cr_expect_eq(hit->recovered_ms, -1);
    run_heard(r, "system/node", false, 1400);
    cr_expect_eq(hit->detected_ms, 400);
    run_steady(r, 1700, 1700);
    cr_expect_eq(hit->recovered_ms, -1, "nobody has seen it");
    listed(r, "system/node", 0, 1710, 1720);
    run_steady(r, 1730, 1740);
    cr_expect_eq(hit->recovered_ms, 240);
    run_destroy(&r);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(run, a_leader_is_missed_when_another_leads)
{
    arena_t arena = {0};
    run_t *r = begin(&arena);
    const hit_t *hit = lasting(r, ACTOR__FAULT_RULE__KIND__DROP, "node/m1");
    listed(r, "scheduler/m1", 5, 1100, 1100); // killed by another strike, and elected again
    cr_expect_eq(hit->detected_ms, -1);
    listed(r, "scheduler/m2", 5, 1200, 1210);
    cr_expect_eq(hit->detected_ms, 210);
    run_cleared(r, 1300);
    run_steady(r, 1300, 1310);
    cr_expect_eq(hit->recovered_ms, 10);
    run_destroy(&r);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
