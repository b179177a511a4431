// Timeouts grow for machines that pause, and for no others: three masters and two workers.
#include "actors/controllers/controllers_actor.h"
#include "actors/kubelet/kubelet.h"
#include "actors/machine/membership/machines_actor.h"
#include "actors/machine/membership/timeouts_file.h"
#include "actors/scheduler/scheduler_actor.h"
#include "actors/shared/liveness/allowances.h"
#include "actors/simulate/simulate_store.h"
#include "runtime/actor/actor.h"
#include "runtime/base/log.h"
#include "runtime/client/informers_actor.h"
#include "runtime/linux/dev_machine.h"
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"
#include "tests/support/scratch.h"
#include "tests/support/seeds.h"
#include "troupe/store.pb-c.h"

enum { MASTERS = 3, MACHINES = 5, SECOND_MS = 1000, HOUR_MS = 3600 * 1000, STEP_MS = 50 };
static const char *const names[MACHINES] = {"m1", "m2", "m3", "w1", "w2"};

typedef struct {
    api_rig_t *rig;
    simulate_store_t store;
    simulate_member_t members[MASTERS];
    char folders[MASTERS][SCRATCH_PATH_BYTES];
    machines_args_t machines[MASTERS];
    controllers_args_t controllers;
    int64_t election_timeout_ms;
} paused_home_t;

// ---- the cluster --------------------------------------------------------------------------------
static void spawn(paused_home_t *h, size_t machine, const actor_def_t *def, const void *args) {
    const char *name = names[machine];
    why_t why;
    cr_assert_eq(sim_spawn(h->rig->sim, name, name, def, name, args, &why), ERR_OK, "%s", why.text);
}

// A process reads the file of its machine, as `troupe actor-process` does.
static void run(paused_home_t *h, int64_t ms) {
    sim_run_for(h->rig->sim, ms);
    for (size_t i = 0; i < MASTERS; i++) {
        const actor_t *actor =
            sim_actor(h->rig->sim, arena_printf(&h->rig->arena, "store/%s", names[i]));
        const timeouts_file_t file = timeouts_file_read(h->folders[i]);
        if (!actor) continue;
        directory_set_timeouts(actor_directory(actor), file.setting);
        directory_set_leader_allowance(actor_directory(actor), file.leader_allowance_ms);
    }
}

static void set_timeouts(paused_home_t *h, const char *data) {
    rig_apply(h->rig, arena_printf(&h->rig->arena,
                                   "{apiVersion: v1, kind: ConfigMap, metadata: {name: "
                                   "troupe-timeouts, namespace: kube-system}, data: {%s}}",
                                   data));
    cr_assert_eq(h->rig->err, ERR_OK);
    run(h, 2 * SECOND_MS);
}

static void start_master(paused_home_t *h, size_t i) {
    scratch_make(h->folders[i]);
    h->machines[i].folder = h->folders[i];
    h->members[i].store.election_timeout_ms = h->election_timeout_ms;
    spawn(h, i, &disk_actor, &h->members[i].disk);
    spawn(h, i, &store_actor, &h->members[i].store);
    sim_on_crash(h->rig->sim, names[i], simulate_member_lose_power, &h->members[i]);
    spawn(h, i, &apiserver_actor, &apiserver_args_default);
    spawn(h, i, &informers_actor, NULL);
    spawn(h, i, &controllers_actor, &h->controllers);
    spawn(h, i, &scheduler_actor, NULL);
    spawn(h, i, &machines_actor, &h->machines[i]);
}

// `h` has the keys of the masters, or zeros.
static void home_start(paused_home_t *h) {
    static const kubelet_args_t kubelet = {.simulated = true};
    const int64_t silent_ms = h->controllers.node_silent_after_ms;
    log_set_level(LOG_LEVEL_ERROR);
    h->controllers = controllers_args_default;
    if (silent_ms) h->controllers.node_silent_after_ms = silent_ms;
    h->rig = NEW(api_rig_t);
    *h->rig = (api_rig_t){.sim = sim_new(seed_first(1)), .as = "test/t"};
    simulate_store_init(&h->store, h->members, names, MASTERS, seed_first(1));
    for (size_t i = 0; i < MASTERS; i++) start_master(h, i);
    for (size_t i = 0; i < MACHINES; i++) spawn(h, i, &kubelet_actor, &kubelet);
    run(h, 3 * SECOND_MS);
    for (size_t i = 0; i < MACHINES; i++)
        cr_assert_str_eq(
            rig_create(h->rig,
                       arena_printf(&h->rig->arena,
                                    "{apiVersion: cluster.troupe.io/v1, kind: Machine, "
                                    "metadata: {name: %s}, spec: {role: %s, address: "
                                    "10.0.0.%zu, publicKey: '%040zu'}}",
                                    names[i], i < MASTERS ? "master" : "worker", i + 1, i + 1)),
            "CREATED");
    run(h, 3 * SECOND_MS);
}

static void home_end(paused_home_t *h) {
    rig_destroy(&h->rig);
    simulate_store_done(&h->store);
    for (size_t i = 0; i < MASTERS; i++) scratch_remove(h->folders[i]);
}

static void pause_machine(paused_home_t *h, const char *name, int64_t ms) {
    sim_pause(h->rig->sim, name, true);
    run(h, ms);
    sim_pause(h->rig->sim, name, false);
    run(h, 3 * SECOND_MS);
}

// ---- what it shows ------------------------------------------------------------------------------
// Returns "MACHINE:CAUSE " for each allowance.
static const char *grown(paused_home_t *h) {
    rig_get(h->rig, "v1", "ConfigMap", TIMEOUTS_NAMESPACE, TIMEOUTS_CONFIGMAP);
    cr_assert(h->rig->err == ERR_OK || h->rig->err == ERR_NOT_FOUND);
    const allowances_t all =
        allowances_parse(&h->rig->arena, h->rig->err ? NULL : (Core__ConfigMap *)h->rig->obj);
    text_t text = {.arena = &h->rig->arena};
    for (size_t i = 0; i < all.len; i++)
        text_addf(&text, "%s:%s ", all.at[i].machine, all.at[i].cause);
    return text_str(&text);
}

static const char *ready(paused_home_t *h, const char *node, const char *field) {
    rig_get(h->rig, "v1", "Node", NULL, node);
    cr_assert_eq(h->rig->err, ERR_OK);
    cr_assert_str_eq(rig_field(h->rig, "status.conditions[3].type"), "Ready");
    return rig_field(h->rig, arena_printf(&h->rig->arena, "status.conditions[3].%s", field));
}

// NULL: the store has no leader that answers.
static const Store__StatusReply *store_status(paused_home_t *h) {
    const Store__StatusRequest ask = STORE__STATUS_REQUEST__INIT;
    void *reply = NULL;
    why_t why;
    const err_t err = sim_ask(h->rig->sim, "admin/t", "store", &ask.base, STEP_MS, &h->rig->arena,
                              &store__status_reply__descriptor, &reply, &why);
    return err || !((const Store__StatusReply *)reply)->has_quorum ? NULL : reply;
}

static const char *store_leader(paused_home_t *h) {
    const Store__StatusReply *status = store_status(h);
    cr_assert(status);
    return status->leader;
}

static int64_t elections(paused_home_t *h) {
    static const char *const roles[] = {"controllers", "scheduler"};
    const Store__StatusReply *status = store_status(h);
    cr_assert(status);
    int64_t count = (int64_t)status->term;
    for (size_t i = 0; i < LENGTH_OF(roles); i++) {
        rig_get(h->rig, "coordination.k8s.io/v1", "Lease", "kube-system", roles[i]);
        cr_assert_eq(h->rig->err, ERR_OK);
        count += strtoll(rig_field(h->rig, "spec.leaseTransitions"), NULL, 10);
    }
    return count;
}

// Returns how many nodes were NotReady, and how many leaders were replaced, during a pause.
static int64_t alarms_of_pause(paused_home_t *h, const char *name, int64_t ms) {
    const char *since[MACHINES];
    int64_t alarms = -elections(h);
    for (size_t i = 0; i < MACHINES; i++) since[i] = ready(h, names[i], "lastTransitionTime");
    pause_machine(h, name, ms);
    for (size_t i = 0; i < MACHINES; i++)
        alarms += !streq(since[i], ready(h, names[i], "lastTransitionTime"));
    return alarms + elections(h);
}

// The machine stops for good, and no connection ends.
static int64_t ms_until_not_ready(paused_home_t *h, const char *node) {
    const int64_t begun_ms = sim_now_ms(h->rig->sim);
    sim_pause(h->rig->sim, node, true);
    while (streq(ready(h, node, "status"), "True") && sim_now_ms(h->rig->sim) < begun_ms + 60000)
        run(h, STEP_MS);
    return sim_now_ms(h->rig->sim) - begun_ms;
}

static int64_t ms_until_new_leader(paused_home_t *h) {
    const char *old = store_leader(h);
    const int64_t begun_ms = sim_now_ms(h->rig->sim);
    sim_pause(h->rig->sim, old, true);
    do run(h, STEP_MS);
    while (!store_status(h) && sim_now_ms(h->rig->sim) < begun_ms + 60000);
    return sim_now_ms(h->rig->sim) - begun_ms;
}

// ---- a week -------------------------------------------------------------------------------------
// The calm between two pauses lasts a second, and the clocks jump so that the allowances age by an
// hour. TROUPE_SIM_CALM_S=3600 simulates the whole week instead.
static int64_t alarms_of_a_week(const char *setting) {
    enum { PAUSES = 7 * 24, PAUSE_MAX_MS = 5000 };
    const int64_t calm_ms = (int64_t)seed_number("TROUPE_SIM_CALM_S", 0) * SECOND_MS;
    paused_home_t h = {0};
    rng_t rng;
    int64_t alarms = 0;
    rng_init(&rng, seed_first(1));
    home_start(&h);
    set_timeouts(&h, setting);
    for (int64_t hour = 1; hour <= PAUSES; hour++) {
        const char *name = names[rng_below(&rng, MACHINES)];
        alarms += alarms_of_pause(&h, name, rng_between(&rng, 1, PAUSE_MAX_MS));
        run(&h, calm_ms ? rng_between(&rng, calm_ms / 2, calm_ms * 3 / 2) : SECOND_MS);
        for (size_t i = 0; !calm_ms && i < MACHINES; i++)
            sim_skew(h.rig->sim, names[i], hour * HOUR_MS, 0);
        arena_done(&h.rig->arena);
    }
    home_end(&h);
    return alarms;
}

Test(pauses, false_alarms_of_a_week_fall_to_a_twentieth)
{
    const int64_t fixed = alarms_of_a_week("setting: standard, adapt: 'off'");
    const int64_t adapted = alarms_of_a_week("setting: standard");
    printf("false alarms: %lld with fixed timeouts, %lld with standard\n", (long long)fixed,
           (long long)adapted);
    cr_expect_gt(fixed, 150);
    cr_expect_leq(adapted * 20, fixed);
    ASSERT_NO_LEAKS();
}

// ---- single pauses ------------------------------------------------------------------------------
Test(pauses, a_calm_cluster_finds_a_dead_node_within_a_second)
{
    paused_home_t h = {0};
    home_start(&h);
    run(&h, 60 * SECOND_MS);
    cr_expect_str_eq(grown(&h), "");
    cr_expect_leq(ms_until_not_ready(&h, "w1"), SECOND_MS);
    home_end(&h);
    ASSERT_NO_LEAKS();
}

Test(pauses, a_worker_that_pauses_slows_down_nothing_else)
{
    paused_home_t h = {0};
    home_start(&h);
    cr_expect_eq(alarms_of_pause(&h, "w1", 3 * SECOND_MS), 1);
    cr_expect_str_eq(grown(&h), "w1:node ");
    cr_expect_eq(alarms_of_pause(&h, "w1", 15 * SECOND_MS), 0);
    cr_expect_leq(ms_until_not_ready(&h, "w2"), SECOND_MS);
    cr_expect_leq(ms_until_not_ready(&h, "w1"), 21 * SECOND_MS);
    cr_expect_leq(ms_until_new_leader(&h), SECOND_MS);
    home_end(&h);
    ASSERT_NO_LEAKS();
}

Test(pauses, a_master_that_pauses_blames_no_other_machine)
{
    paused_home_t h = {0};
    home_start(&h);
    const char *first = store_leader(&h);
    cr_expect_gt(alarms_of_pause(&h, first, 3 * SECOND_MS), 0);
    cr_expect_eq(alarms_of_pause(&h, first, 5 * SECOND_MS), 0);
    cr_expect(has_prefix(grown(&h), first) && !strchr(grown(&h), ' ')[1], "%s", grown(&h));
    for (size_t i = 0; i < MASTERS; i++) pause_machine(&h, names[i], 3 * SECOND_MS);
    cr_expect_null(strchr(grown(&h), 'w'), "%s", grown(&h));
    cr_expect_leq(ms_until_new_leader(&h), 11 * SECOND_MS);
    home_end(&h);
    ASSERT_NO_LEAKS();
}

// The rule is unknown to the processes, as a fault of the network is.
Test(pauses, a_master_that_is_cut_off_blames_no_other_machine)
{
    for (size_t i = 0; i < MASTERS; i++) {
        paused_home_t h = {0};
        Actor__FaultRule cut = ACTOR__FAULT_RULE__INIT;
        home_start(&h);
        cut.name = "cut";
        cut.kind = ACTOR__FAULT_RULE__KIND__PARTITION;
        cut.from = arena_printf(&h.rig->arena, "*/%s", names[i]);
        cut.to = "*";
        cut.both_ways = cut.border = true;
        cut.for_ms = 3 * SECOND_MS;
        for (int again = 0; again < 2; again++) {
            sim_set_fault(h.rig->sim, &cut);
            run(&h, 20 * SECOND_MS);
        }
        cr_expect(has_prefix(grown(&h), names[i]) && !strchr(grown(&h), ' ')[1], "%s: %s", names[i],
                  grown(&h));
        home_end(&h);
    }
    ASSERT_NO_LEAKS();
}

Test(pauses, masters_that_pause_together_elect_no_leader)
{
    paused_home_t h = {0};
    home_start(&h);
    const int64_t before = elections(&h);
    for (size_t i = 0; i < MASTERS; i++) sim_pause(h.rig->sim, names[i], true);
    run(&h, 3 * SECOND_MS);
    for (size_t i = 0; i < MASTERS; i++) {
        sim_pause(h.rig->sim, names[i], false);
        run(&h, 20);
    }
    run(&h, 3 * SECOND_MS);
    cr_expect_eq(elections(&h), before);
    home_end(&h);
    ASSERT_NO_LEAKS();
}

Test(pauses, a_disk_that_has_paused_no_longer_moves_the_leader)
{
    paused_home_t h = {0};
    home_start(&h);
    for (int again = 0; again < 2; again++) {
        const char *leader = store_leader(&h);
        files_t *files = h.members[leader[1] - '1'].disk.files;
        files_fake_set_delay(files, 3000 * 1000, 3000 * 1000);
        rig_create(h.rig,
                   arena_printf(&h.rig->arena,
                                "{apiVersion: v1, kind: ConfigMap, metadata: {name: c%d}}", again));
        files_fake_set_delay(files, SIMULATE_DISK_LOW_US, SIMULATE_DISK_HIGH_US);
        run(&h, 8 * SECOND_MS);
        cr_expect_eq(streq(store_leader(&h), leader), again);
        cr_expect(strstr(grown(&h), arena_printf(&h.rig->arena, "%s:disk", leader)), "%s",
                  grown(&h));
    }
    home_end(&h);
    ASSERT_NO_LEAKS();
}

static void restart_masters(paused_home_t *h) {
    for (size_t i = 0; i < MASTERS; i++) sim_crash_process(h->rig->sim, names[i]);
    for (size_t i = 0; i < MASTERS; i++) sim_restart_process(h->rig->sim, names[i]);
    run(h, 0);
    run(h, 8 * SECOND_MS);
}

Test(pauses, allowances_survive_a_restart_and_end_after_calm_days)
{
    paused_home_t h = {0};
    home_start(&h);
    pause_machine(&h, "w1", 3 * SECOND_MS);
    pause_machine(&h, "m1", 3 * SECOND_MS);
    sim_pause(h.rig->sim, "w1", true);
    restart_masters(&h);
    cr_expect_str_eq(ready(&h, "w1", "status"), "True", "no API server has received a report");
    sim_pause(h.rig->sim, "w1", false);
    run(&h, 3 * SECOND_MS);
    cr_expect_eq(alarms_of_pause(&h, "w1", 5 * SECOND_MS), 0);
    cr_expect_eq(alarms_of_pause(&h, "m1", 5 * SECOND_MS), 0);
    for (size_t i = 0; i < MACHINES; i++)
        sim_skew(h.rig->sim, names[i], 5LL * ALLOWANCE_HALF_LIFE_MS, 0);
    restart_masters(&h);
    cr_expect_str_eq(grown(&h), "");
    cr_expect_leq(ms_until_not_ready(&h, "w1"), SECOND_MS);
    cr_expect_leq(ms_until_new_leader(&h), SECOND_MS);
    home_end(&h);
    ASSERT_NO_LEAKS();
}

Test(pauses, reboots_outages_and_injected_faults_change_nothing)
{
    paused_home_t h = {0};
    Actor__FaultRule rule = ACTOR__FAULT_RULE__INIT, *rules[] = {&rule};
    const Actor__Faults on = {.base.descriptor = &actor__faults__descriptor,
                              .rules = rules,
                              .n_rules = 1};
    home_start(&h);
    for (size_t i = 0; i < MACHINES; i++) {
        sim_crash_process(h.rig->sim, names[i]);
        run(&h, 3 * SECOND_MS);
        sim_restart_process(h.rig->sim, names[i]);
        run(&h, 3 * SECOND_MS);
    }
    cr_expect_str_eq(grown(&h), "", "reboots");
    pause_machine(&h, "w1", 30 * SECOND_MS);
    cr_expect_str_eq(grown(&h), "", "an outage");
    rule.name = "injected";
    for (size_t i = 0; i < MACHINES; i++) {
        for (size_t k = 0; k < MASTERS; k++)
            sim_tell(h.rig->sim, "system/t", arena_printf(&h.rig->arena, "apiserver/%s", names[k]),
                     &on.base);
        run(&h, 100);
        pause_machine(&h, names[i], 3 * SECOND_MS);
    }
    cr_expect_str_eq(grown(&h), "", "injected faults");
    pause_machine(&h, "w2", 3 * SECOND_MS);
    cr_expect_str_eq(grown(&h), "w2:node ");
    home_end(&h);
    ASSERT_NO_LEAKS();
}

Test(pauses, fast_and_fixed_never_adapt)
{
    static const char *const settings[] = {"setting: fast", "setting: standard, adapt: 'off'"};
    for (size_t i = 0; i < LENGTH_OF(settings); i++) {
        paused_home_t h = {0};
        home_start(&h);
        pause_machine(&h, "w1", 3 * SECOND_MS);
        pause_machine(&h, "m1", 3 * SECOND_MS);
        set_timeouts(&h, settings[i]);
        run(&h, 3 * SECOND_MS);
        pause_machine(&h, "w1", 3 * SECOND_MS);
        cr_expect_leq(ms_until_not_ready(&h, "w1"), SECOND_MS);
        cr_expect_leq(ms_until_new_leader(&h), SECOND_MS);
        home_end(&h);
    }
    ASSERT_NO_LEAKS();
}

Test(pauses, the_machines_of_troupe_dev_never_adapt)
{
    paused_home_t h = {0};
    home_start(&h);
    rig_patch(h.rig, "v1", "Node", NULL, "w1", NULL, API__PATCH__TYPE__MERGE,
              "{\"metadata\":{\"labels\":{\"" DEV_MACHINE_LABEL "\":\"true\"}}}");
    pause_machine(&h, "w1", 3 * SECOND_MS);
    pause_machine(&h, "w2", 3 * SECOND_MS);
    cr_expect_str_eq(grown(&h), "w2:node ");
    home_end(&h);
    ASSERT_NO_LEAKS();
}

Test(pauses, the_keys_of_a_machine_never_adapt)
{
    paused_home_t h = {.controllers.node_silent_after_ms = 800, .election_timeout_ms = 250};
    home_start(&h);
    pause_machine(&h, "w1", 3 * SECOND_MS);
    pause_machine(&h, "m1", 3 * SECOND_MS);
    cr_expect_str_eq(grown(&h), "");
    set_timeouts(&h, "setting: standard, grown: \"w1 worker node 3000 1767225600000 20000\\n"
                     "m1 member disk 3000 1767225600000 20000\\n\"");
    cr_expect_str_eq(grown(&h), "w1:node m1:disk ");
    cr_expect_leq(ms_until_not_ready(&h, "w1"), SECOND_MS);
    cr_expect_leq(ms_until_new_leader(&h), SECOND_MS);
    home_end(&h);
    ASSERT_NO_LEAKS();
}
