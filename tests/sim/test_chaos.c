// The chaos actor in the simulator: experiments that strike through the real `system` actors of
// each process, and what their status says in the end, when all went well and when it did not.
#include "actors/chaos/chaos_actor.h"
#include "runtime/actor/faults.h"
#include "runtime/process/system_actor.h"
#include "runtime/base/canary.h"
#include "tests/support/cluster.h"
#include "tests/support/leaks.h"
#include "tests/support/valid.h"
#include "troupe/experiments.pb-c.h"
#include <criterion/criterion.h>

enum { NODES = 2, EXPERIMENT_MS = 60 * 1000 };

static const char *const processes[] = {"store", "api", "control-m1", "node-1", "node-2"};

typedef struct {
    api_rig_t *rig;
    process_options_t options; // those of a process that nobody started
    faults_t *faults;
    system_args_t systems[LENGTH_OF(processes)];
} theatre_t;

static void spawn(theatre_t *t, const char *process, const actor_def_t *def, const char *name,
                  const void *args) {
    why_t why;
    err_t err = sim_spawn(t->rig->sim, process, process, def, name, args, &why);
    cr_assert_eq(err, ERR_OK, "%s", why.text);
}

// A cluster with a deployment that runs, and what every live process has: its system, its steward.
static void open_theatre(theatre_t *t, uint64_t seed) {
    *t = (theatre_t){.rig = cluster_new(seed, NODES), .faults = faults_new()};
    for (size_t i = 0; i < LENGTH_OF(processes); i++) {
        t->systems[i] =
            (system_args_t){.options = &t->options, .process = processes[i], .faults = t->faults};
        const char *steward = arena_printf(&t->rig->arena, "%s/sim", processes[i]);
        spawn(t, processes[i], &steward_actor, steward, NULL);
        spawn(t, processes[i], &system_actor, processes[i], &t->systems[i]);
    }
    spawn(t, "control-m1", &chaos_actor, "m1", NULL);
    cr_assert_str_eq(rig_create(t->rig, CLUSTER_WEB("nginx", "3")), "CREATED");
    cluster_expect_ready(t->rig, "web", 3);
}

static void close_theatre(theatre_t *t) {
    rig_destroy(&t->rig);
    faults_destroy(&t->faults);
}

static const char *field(theatre_t *t, const char *path) {
    rig_get(t->rig, "chaos.troupe.io/v1", "Experiment", "", "x");
    return t->rig->err ? "" : rig_field(t->rig, path);
}

#define EXPERIMENT_WITH(spec, faults)                                                           \
    "{kind: Experiment, apiVersion: chaos.troupe.io/v1, metadata: {name: x}, spec: {duration: " \
    "8s, recoveryTimeout: 20s, " spec                                                           \
    "steadyState: [{type: API}, {type: Replicas, name: web}], faults: [" faults "]}}"
#define EXPERIMENT(faults) EXPERIMENT_WITH("", faults)

static void run(theatre_t *t, const char *experiment) {
    cr_assert_str_eq(rig_create(t->rig, experiment), "CREATED");
    for (int ms = 0; ms < EXPERIMENT_MS && !streq(field(t, "status.phase"), "Completed"); ms += 500)
        rig_run(t->rig, 500);
    cr_assert_str_eq(field(t, "status.phase"), "Completed");
}

Test(chaos, an_experiment_strikes_measures_and_passes)
{
    theatre_t t;
    open_theatre(&t, 1);
    run(&t, EXPERIMENT("{name: a, action: kill, targets: [scheduler], at: 1s},"
                       "{name: b, action: kill, targets: [controllers/m1], at: 2s, every: 3s},"
                       "{name: c, action: pause, targets: [kubelet/node-1], at: 3s, for: 300ms},"
                       "{name: d, action: kill, targets: [apiserver], at: 5s}"));
    cr_expect_str_eq(field(&t, "status.verdict"), "Passed", "%s", field(&t, "status.message"));
    cr_expect_str_eq(field(&t, "status.faults[0].target"), "scheduler/m1");
    // controllers twice: five strikes, each with its recovery
    for (int i = 0; i < 5; i++) {
        const char *path = arena_printf(&t.rig->arena, "status.faults[%d].recoveredMillis", i);
        cr_expect_gt(strtol(field(&t, path), NULL, 10), 0, "%s", path);
    }
    close_theatre(&t);
    ASSERT_NO_LEAKS();
}

#define EXPERIMENT_ANNOTATED(annotations, status)                                                \
    "{kind: Experiment, apiVersion: chaos.troupe.io/v1, metadata: {name: x, annotations: {"      \
    annotations "}}, spec: {duration: 2s, faults: [{action: kill, targets: [scheduler]}]}, "     \
    "status: {" status "}}"

Test(chaos, the_copy_of_an_experiment_is_refused)
{
    theatre_t t;
    open_theatre(&t, 1);
    run(&t, EXPERIMENT_ANNOTATED("team: a", ""));
    cr_expect_str_eq(field(&t, "status.faults[0].target"), "scheduler/m1");
    cr_expect_str_eq(field(&t, "metadata.annotations.team"), "a");
    cr_expect_str_eq(field(&t, "metadata.labels.velero.io/exclude-from-backup"), "true");
    const char *stamp = field(&t, "metadata.annotations.troupe.io/original-uid");
    cr_expect_str_eq(stamp, field(&t, "metadata.uid"));
    rig_delete(t.rig, "chaos.troupe.io/v1", "Experiment", "", "x");
    const char *copy =
        arena_printf(&t.rig->arena, EXPERIMENT_ANNOTATED("troupe.io/original-uid: '%s'", ""), stamp);
    cr_expect_not_null(strstr(rig_create(t.rig, copy), "this is a copy of an earlier object"));
    close_theatre(&t);
    ASSERT_NO_LEAKS();
}

Test(chaos, a_finished_experiment_of_an_older_version_gets_its_stamp)
{
    theatre_t t;
    open_theatre(&t, 1);
    ProtobufCMessage *old = valid_object(&t.rig->arena, EXPERIMENT_ANNOTATED("", "phase: Completed"));
    object_meta(&t.rig->arena, old)->uid = "first";
    blob_t *stored = object_encode_stored(&experiment_kind, old);
    fake_store_put_blob(t.rig->store, "/registry/chaos.troupe.io/experiments/x", stored);
    blob_unref(&stored);
    sim_kill(t.rig->sim, "chaos/m1", "test");
    rig_run(t.rig, 10 * 1000);
    cr_expect_str_eq(field(&t, "metadata.annotations.troupe.io/original-uid"), "first");
    cr_expect_str_eq(field(&t, "status.phase"), "Completed");
    close_theatre(&t);
    ASSERT_NO_LEAKS();
}

Test(chaos, a_changed_spec_starts_a_new_run)
{
    theatre_t t;
    open_theatre(&t, 2);
    const char *good = EXPERIMENT("{name: a, action: kill, targets: [scheduler], at: 1s}");
    cr_assert_str_eq(rig_apply(t.rig, good), "CREATED");
    rig_run(t.rig, 3000);
    cr_assert_str_eq(rig_apply(t.rig, EXPERIMENT("{name: b, action: kill, targets: [gateway]}")),
                     "CONFIGURED");
    rig_run(t.rig, 20 * 1000);
    cr_expect_str_eq(field(&t, "status.message"), "fault b: no actor matches \"gateway\"");
    cr_assert_str_eq(rig_apply(t.rig, good), "CONFIGURED");
    cr_expect_str_eq(field(&t, "status.verdict"), "", "the old verdict ends with its spec");
    rig_run(t.rig, 20 * 1000);
    cr_expect_str_eq(rig_apply(t.rig, good), "UNCHANGED");
    cr_expect_str_eq(field(&t, "status.verdict"), "Passed", "%s", field(&t, "status.message"));
    cr_expect_str_eq(field(&t, "status.observedGeneration"), "3");
    close_theatre(&t);
    ASSERT_NO_LEAKS();
}

Test(chaos, a_copy_without_its_stamp_does_not_keep_the_verdict)
{
    theatre_t t;
    open_theatre(&t, 1);
    run(&t, EXPERIMENT_ANNOTATED("", "phase: Completed, verdict: Passed, observedGeneration: 1"));
    cr_expect_str_eq(field(&t, "status.faults[0].target"), "scheduler/m1");
    close_theatre(&t);
    ASSERT_NO_LEAKS();
}

Test(chaos, a_successor_carries_an_experiment_on)
{
    theatre_t t;
    open_theatre(&t, 2);
    cr_assert_str_eq(rig_create(t.rig, EXPERIMENT("{name: a, action: kill, targets: [scheduler], "
                                                  "at: 5s}")),
                     "CREATED");
    rig_run(t.rig, 2500);
    cr_assert_str_eq(field(&t, "status.phase"), "Running");
    sim_kill(t.rig->sim, "chaos/m1", "test");
    rig_run(t.rig, 15 * 1000);
    cr_expect_str_eq(field(&t, "status.phase"), "Completed");
    cr_expect_str_eq(field(&t, "status.verdict"), "Passed", "%s", field(&t, "status.message"));
    cr_expect_str_eq(field(&t, "status.faults[0].target"), "scheduler/m1");
    close_theatre(&t);
    ASSERT_NO_LEAKS();
}

Test(chaos, a_node_that_is_not_heard_is_missed)
{
    theatre_t t;
    open_theatre(&t, 8);
    run(&t, EXPERIMENT("{name: a, action: pause, targets: [kubelet/node-1], at: 1s, for: 5s}"));
    cr_expect_str_eq(field(&t, "status.verdict"), "Passed", "%s", field(&t, "status.message"));
    long detected_ms = strtol(field(&t, "status.faults[0].detectedMillis"), NULL, 10);
    cr_expect(detected_ms > 100 && detected_ms < 5000, "%ld", detected_ms);
    cr_expect_str_neq(field(&t, "status.faults[0].recoveredMillis"), "");
    close_theatre(&t);
    ASSERT_NO_LEAKS();
}

// The API server's death breaks the promise, the second strike kills who has seen it.
Test(chaos, a_successor_forgets_neither_a_broken_promise_nor_a_strike)
{
    if (!canary_plant(CANARY_WATCH_REPEATS_EVENT)) cr_skip_test("this build has no canaries");
    theatre_t t;
    open_theatre(&t, 5);
    cr_assert_str_eq(rig_create(t.rig, EXPERIMENT("{name: a, action: kill, targets: [apiserver], "
                                                  "at: 1s},"
                                                  "{name: b, action: kill, targets: [chaos], "
                                                  "at: 4s},"
                                                  "{name: c, action: kill, targets: [scheduler], "
                                                  "at: 7s}")),
                     "CREATED");
    rig_run(t.rig, 4000);
    const char *broken = arena_strdup(&t.rig->arena, field(&t, "status.invariants[1].message"));
    cr_assert_str_neq(broken, "");
    cr_assert(canary_plant(CANARY_NONE)); // the successor sees nothing of it
    rig_run(t.rig, 20 * 1000);
    cr_expect_str_eq(field(&t, "status.phase"), "Completed");
    cr_expect_str_eq(field(&t, "status.verdict"), "Failed");
    cr_expect_str_eq(field(&t, "status.message"),
                     arena_printf(&t.rig->arena, "WatchInOrderOnce: %s", broken));
    cr_expect_str_eq(field(&t, "status.faults[0].target"), "apiserver/m1");
    cr_expect_str_eq(field(&t, "status.faults[1].target"), "chaos/m1");
    cr_expect_str_eq(field(&t, "status.faults[1].outcome"), "Made");
    cr_expect_gt(strtol(field(&t, "status.faults[1].recoveredMillis"), NULL, 10), 0);
    cr_expect_str_eq(field(&t, "status.faults[2].target"), "scheduler/m1");
    cr_expect_str_eq(field(&t, "status.faults[3].target"), "");
    close_theatre(&t);
    ASSERT_NO_LEAKS();
}

Test(chaos, a_strike_waits_to_be_written_down_but_not_for_a_store_that_is_away)
{
    theatre_t t;
    open_theatre(&t, 6);
    cr_assert_str_eq(rig_create(t.rig, EXPERIMENT("{name: a, action: kill, targets: [scheduler], "
                                                  "at: 1s}")),
                     "CREATED");
    while (!streq(field(&t, "status.phase"), "Running")) rig_run(t.rig, 20);
    Actor__FaultRule cut = {PROTOBUF_C_MESSAGE_INIT(&actor__fault_rule__descriptor)};
    cut.kind = ACTOR__FAULT_RULE__KIND__DROP;
    cut.name = "cut", cut.from = "apiserver/*", cut.to = "store/*", cut.type = cut.target = "";
    sim_set_fault(t.rig->sim, &cut);
    rig_run(t.rig, 3000);
    sim_clear_faults(t.rig->sim);
    rig_run(t.rig, 15 * 1000);
    long at_ms = strtol(field(&t, "status.faults[0].atMillis"), NULL, 10);
    cr_expect(at_ms >= 1500 && at_ms < 1700, "%ld", at_ms);
    close_theatre(&t);
    ASSERT_NO_LEAKS();
}

Test(chaos, a_fault_that_is_cleared_fails_the_experiment)
{
    theatre_t t;
    open_theatre(&t, 3);
    cr_assert_str_eq(rig_create(t.rig, EXPERIMENT("{name: a, action: skew, targets: [process/node-1], "
                                                  "offset: 1ms, for: 7s}")),
                     "CREATED");
    while (!streq(field(&t, "status.faults[0].outcome"), "Made")) rig_run(t.rig, 20);
    faults_clear(t.faults, NULL, NULL, NULL);
    rig_run(t.rig, 15 * 1000);
    cr_expect_str_eq(field(&t, "status.verdict"), "Failed");
    cr_expect_str_eq(field(&t, "status.faults[0].outcome"), "CutShort");
    cr_expect_lt(strtol(field(&t, "status.faults[0].endMillis"), NULL, 10), 1000);
    close_theatre(&t);
    ASSERT_NO_LEAKS();
}

Test(chaos, a_strike_at_the_chaos_actor_is_confirmed_by_its_successor)
{
    theatre_t t;
    open_theatre(&t, 3);
    run(&t, EXPERIMENT("{name: a, action: kill, targets: [chaos], at: 1s}"));
    cr_expect_str_eq(field(&t, "status.verdict"), "Passed", "%s", field(&t, "status.message"));
    close_theatre(&t);
    ASSERT_NO_LEAKS();
}

Test(chaos, a_fault_that_hits_nobody_fails_the_experiment)
{
    theatre_t t;
    open_theatre(&t, 3);
    run(&t, EXPERIMENT("{name: a, action: kill, targets: [gateway], at: 1s}"));
    cr_expect_str_eq(field(&t, "status.verdict"), "Failed");
    cr_expect_str_eq(field(&t, "status.message"), "fault a: no actor matches \"gateway\"");
    close_theatre(&t);
    ASSERT_NO_LEAKS();
}

Test(chaos, a_broken_promise_is_named_in_the_verdict)
{
    if (!canary_plant(CANARY_WATCH_REPEATS_EVENT)) cr_skip_test("this build has no canaries");
    theatre_t t;
    open_theatre(&t, 4);
    run(&t, EXPERIMENT("{name: a, action: kill, targets: [apiserver], at: 2s}"));
    cr_expect_str_eq(field(&t, "status.verdict"), "Failed");
    const char *message = field(&t, "status.message");
    cr_expect(has_prefix(message, "WatchInOrderOnce: "), "%s", message);
    close_theatre(&t);
    ASSERT_NO_LEAKS();
}

static int64_t seconds(const theatre_t *t) { // that it took
    const Experiments__Experiment *x = (const Experiments__Experiment *)t->rig->obj;
    return x->status->completiontime->seconds - x->status->starttime->seconds;
}

Test(chaos, a_broken_promise_may_end_it)
{
    if (!canary_plant(CANARY_WATCH_REPEATS_EVENT)) cr_skip_test("this build has no canaries");
    theatre_t t;
    open_theatre(&t, 4);
    run(&t, EXPERIMENT_WITH("abortWhenBroken: true, ",
                            "{name: a, action: kill, targets: [apiserver], at: 2s}"));
    const char *message = field(&t, "status.message");
    cr_expect(has_prefix(message, "aborted: WatchInOrderOnce: "), "%s", message);
    cr_expect_lt(seconds(&t), 5);
    close_theatre(&t);
    ASSERT_NO_LEAKS();
}

Test(chaos, what_is_not_steady_for_too_long_may_end_it)
{
    theatre_t t;
    open_theatre(&t, 7);
    run(&t,
        EXPERIMENT_WITH("abortAfterUnsteady: 500ms, ",
                        "{name: a, action: pause, targets: [kubelet/node-1], at: 1s, for: 7s}"));
    const char *message = field(&t, "status.message");
    cr_expect(has_prefix(message, "aborted: not steady for 500ms: deployment default/web: "), "%s",
              message);
    cr_expect_lt(seconds(&t), 7);
    close_theatre(&t);
    ASSERT_NO_LEAKS();
}

// A controller that does not see what it has just made makes it again. Whether that happens depends
// on the order of messages.
static bool finds_second_pod(uint64_t seed)
{
    theatre_t t;
    open_theatre(&t, seed);
    cr_assert_str_eq(rig_create(t.rig, EXPERIMENT("")), "CREATED");
    while (!streq(field(&t, "status.phase"), "Running")) rig_run(t.rig, 20);
    cr_assert(canary_plant(CANARY_CONTROLLERS_FORGET_WRITES));
    Actor__FaultRule slow = {PROTOBUF_C_MESSAGE_INIT(&actor__fault_rule__descriptor)};
    slow.kind = ACTOR__FAULT_RULE__KIND__DELAY, slow.delay_ms = 200;
    slow.name = "slow", slow.from = "apiserver/*", slow.to = "informers/*";
    slow.type = slow.target = "";
    sim_set_fault(t.rig->sim, &slow);
    cr_assert_str_eq(rig_apply(t.rig, CLUSTER_WEB("nginx", "5")), "CONFIGURED");
    rig_run(t.rig, 50);
    cr_assert_str_eq(rig_apply(t.rig, CLUSTER_WEB("nginx", "6")), "CONFIGURED");
    rig_run(t.rig, 3000);
    sim_clear_faults(t.rig->sim);
    rig_run(t.rig, 20 * 1000);
    bool is_found =
        has_prefix(field(&t, "status.message"), "NoMorePodsThanAsked: replica set of web-");
    close_theatre(&t);
    cr_assert(canary_plant(CANARY_NONE));
    return is_found;
}

Test(chaos, a_pod_that_is_made_twice_is_found)
{
    enum { SEEDS_MAX = 12 };
    if (!canary_plant(CANARY_CONTROLLERS_FORGET_WRITES)) cr_skip_test("this build has no canaries");
    cr_assert(canary_plant(CANARY_NONE));
    uint64_t seed = 1;
    while (seed <= SEEDS_MAX && !finds_second_pod(seed)) seed++;
    cr_expect_leq(seed, SEEDS_MAX, "in none of the seeds");
    ASSERT_NO_LEAKS();
}
