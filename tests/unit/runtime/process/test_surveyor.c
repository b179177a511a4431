// A master and workers on virtual time, and a viewer that watches the master.
#include "runtime/base/map.h"
#include "runtime/process/surveyor.h"
#include "runtime/sim/sim.h"
#include "support/leaks.h"

enum { WORKERS = 40, CROWD = 100 };

static struct {
    sim_t *sim;
    arena_t arena;
    process_options_t options;
    system_args_t args[WORKERS + 1];
    map_t latest; // a process's name -> its last report
    size_t reports;
} world;

static err_t viewer_start(actor_t *me, const void *args, why_t *why) {
    Survey__Watch watch = SURVEY__WATCH__INIT;
    const char *skip[] = {"w1"};
    watch.others = true;
    watch.skip = skip;
    watch.n_skip = 1;
    actor_open(me, "system/w0", &watch.base, STREAM_WINDOW_DEFAULT, 1);
    return ERR_OK;
}

static void on_report(actor_t *me, const message_t *msg, const void *body) {
    Survey__Report *report = msg_dup(&world.arena, body);
    map_put(&world.latest, report->process, report);
    world.reports++;
}

static const handler_t viewer_rows[] = {{&survey__report__descriptor, on_report}, {0}};
static const actor_def_t viewer = {.role = "cli", .start = viewer_start, .handlers = viewer_rows};
static const handler_t no_rows[] = {{0}};
static const actor_def_t kubelet = {.role = "kubelet", .handlers = no_rows};

static void spawn(const char *process, const actor_def_t *def, const char *name, const void *args) {
    why_t why;
    cr_assert_eq(sim_spawn(world.sim, process, process, def, name, args, &why), ERR_OK);
}

// w0 is the master. w2 has a crowd of kubelets.
static void setup(void) {
    world.sim = sim_new(1);
    for (size_t i = 0; i <= WORKERS; i++) {
        const char *name = arena_printf(&world.arena, "w%zu", i);
        world.args[i] = (system_args_t){&world.options, name, .faults = faults_new()};
        spawn(name, &system_actor, name, &world.args[i]);
        spawn(name, &steward_actor, arena_printf(&world.arena, "%s/main", name), NULL);
        spawn(name, &kubelet, name, NULL);
    }
    for (int i = 1; i < CROWD; i++)
        spawn("w2", &kubelet, arena_printf(&world.arena, "n%d", i), NULL);
    spawn("cli-1", &viewer, "cli-1", NULL);
    sim_run_for(world.sim, 500);
}

static void teardown(void) {
    sim_destroy(&world.sim);
    for (size_t i = 0; i <= WORKERS; i++) faults_destroy(&world.args[i].faults);
    map_done(&world.latest);
    arena_done(&world.arena);
    ASSERT_NO_LEAKS();
}

TestSuite(surveyor, .init = setup, .fini = teardown);

static const Survey__Report *latest(const char *process) { return map_get(&world.latest, process); }

Test(surveyor, all_processes_report_at_first_and_then_take_turns)
{
    cr_assert_eq(map_len(&world.latest), WORKERS);
    cr_assert_null(latest("w1"));
    cr_assert_eq(latest("w3")->n_actors, 1);
    world.reports = 0;
    sim_run_for(world.sim, 10 * 1000);
    cr_assert(world.reports > 100 && world.reports <= 10 * (SURVEY_OTHERS_AT_ONCE + 1UL));
}

Test(surveyor, a_crowd_is_a_count_and_a_killed_actor_of_it_is_listed_at_once)
{
    cr_assert_eq(latest("w2")->n_actors, 0);
    cr_assert_eq(latest("w2")->groups[0]->count, CROWD);
    sim_kill(world.sim, "kubelet/n77", "a test");
    sim_run_for(world.sim, 100);
    cr_assert_eq(latest("w2")->n_actors, 1);
    cr_assert_str_eq(latest("w2")->actors[0]->last_reason, "a test");
    cr_assert_gt(latest("w2")->actors[0]->recovery_us, 0);
}

Test(surveyor, a_fault_on_a_worker_is_reported_at_once)
{
    Actor__FaultRule rule = ACTOR__FAULT_RULE__INIT, *rules = &rule;
    Actor__SetFaults set = ACTOR__SET_FAULTS__INIT;
    rule.kind = ACTOR__FAULT_RULE__KIND__PAUSE;
    rule.target = "kubelet/w9";
    set.rules = &rules;
    set.n_rules = 1;
    sim_tell(world.sim, "admin/1", "system/w9", &set.base);
    sim_run_for(world.sim, 100);
    cr_assert_eq(latest("w9")->n_faults, 1);
    cr_assert_str_eq(latest("w9")->actors[0]->state, "paused");
}

Test(surveyor, a_crashed_process_is_gone_and_a_stopped_one_is_silent)
{
    sim_crash_process(world.sim, "w5");
    sim_pause(world.sim, "w6", true);
    sim_run_for(world.sim, 100);
    cr_assert_eq(latest("w5")->state, SURVEY__REPORT__STATE__GONE);
    sim_run_for(world.sim, 5 * 1000);
    cr_assert_eq(latest("w6")->state, SURVEY__REPORT__STATE__SILENT);
    sim_restart_process(world.sim, "w5");
    sim_run_for(world.sim, 100);
    cr_assert_eq(latest("w5")->state, SURVEY__REPORT__STATE__RUNNING);
}

Test(surveyor, without_a_watcher_nothing_happens)
{
    sim_crash_process(world.sim, "cli-1");
    sim_run_for(world.sim, 10 * 1000);
    uint64_t hash = sim_trace_hash(world.sim);
    sim_run_for(world.sim, 60 * 1000);
    cr_assert_eq(sim_trace_hash(world.sim), hash);
}
