#include "actors/simulate/simulate.h"
#include "actors/apiserver/apiserver_actor.h"
#include "actors/chaos/chaos_actor.h"
#include "actors/controllers/controllers_actor.h"
#include "actors/kubelet/kubelet.h"
#include "actors/proxy/proxy_actor.h"
#include "actors/scheduler/scheduler_actor.h"
#include "actors/simulate/simulate_agreement.h"
#include "actors/simulate/simulate_batch.h"
#include "actors/simulate/simulate_experimenter.h"
#include "actors/simulate/simulate_record.h"
#include "actors/simulate/simulate_sets.h"
#include "actors/simulate/simulate_store.h"
#include "actors/simulate/simulate_writer.h"
#include "runtime/actor/targets.h"
#include "runtime/base/str_list.h"
#include "runtime/client/informers_actor.h"
#include "runtime/process/process.h"
#include "runtime/process/system_actor.h"
#include "runtime/sim/sim.h"

enum {
    LATENCY_LOW_US = 50,
    LATENCY_HIGH_US = 600,
    NODE_PROCESSES_MAX = 50,   // every process hears of every actor of every other
    TOLERATION_S = 3,          // pods leave a node that is gone within the run
    SETS_EVERY_MS = 700,       // between two operations on the sets
    CALM_MS = 1500,            // it stays as it was wanted
    FRESH_MS = 2000,           // before the first fault
    CUT_WRITES = 200,          // a power cut strikes within so many writes
    LOSS_SHOWS_MS = 10 * 1000, // on a stream, by its pings (runtime/actor/stream.c)
    BACKOFF_MAX_MS = 5000,     // of an actor that was killed often
    RESTART_MS = 1000,         // what a parent waits for before it starts a process that gave up
    SLOW_DISK_US = 30 * 1000,
    SKEW_MS = 3000,
    BACKUP_EVERY_MS = 2000,
    COMPARE_AGAIN_MS = 500,
    COMPARE_FOR_MS = 15 * 1000, // a lost message shows within LOSS_SHOWS_MS
    STEP_MS = 20, // between two looks at whether it is steady
};

static const char *const fault_names[] = {"kill",      "crash",     "pause",     "cpu",
                                          "skew",      "disk-slow", "disk-full", "delay",
                                          "partition", "drop",      "duplicate", "reorder"};
const scenario_t scenario_standard = {
    .masters = 1,
    .nodes = 5,
    .pods = 40,
    .proxies = 50,
    .sets = true,
    .jobs = 2,
    .length_ms = 30 * 1000,
    .settle_ms = 60 * 1000,
    .fault_every_ms = 1000,
    .fault_for_ms = 2000,
    .client_every_ms = 150,
    .room_percent = 200,
    .apart_percent = 30,
    .faults = {fault_names, LENGTH_OF(fault_names)},
};

#define FIELD(key, type, member, low, high, help) \
    { key, type, offsetof(scenario_t, member), low, high, help }
const config_field_t scenario_config[] = {
    FIELD("masters", CONFIG_INT, masters, 1, SIMULATE_MASTERS_MAX, "1 or 3"),
    FIELD("nodes", CONFIG_INT, nodes, 1, SIMULATE_NODES_MAX, "simulated nodes"),
    FIELD("pods", CONFIG_INT, pods, 1, SIMULATE_PODS_MAX, "wanted at once, at most"),
    FIELD("deployments", CONFIG_INT, deployments, 0, SIMULATE_DEPLOYMENTS_MAX,
          "that the pods are spread over; 0: one for every eight"),
    FIELD("proxies", CONFIG_INT, proxies, 0, NODE_PROCESSES_MAX, "of the nodes, at most so many"),
    FIELD("writers", CONFIG_INT, writers, 0, SIMULATE_WRITERS_MAX,
          "clients that write and read an object of their own without a pause"),
    FIELD("jobs", CONFIG_INT, jobs, 0, SIMULATE_PODS_MAX,
          "that a client has under way at a time, beside the deployments; 0: no such client"),
    FIELD("experiments", CONFIG_BOOL, experiments, 0, 0,
          "a client orders chaos experiments, one after the other"),
    FIELD("sets", CONFIG_BOOL, sets, 0, 0, "a client keeps a StatefulSet and a DaemonSet"),
    FIELD("length", CONFIG_DURATION_MS, length_ms, 0, 30ll * 24 * 3600 * 1000, "under faults"),
    FIELD("settle", CONFIG_DURATION_MS, settle_ms, 1000, 3600 * 1000, "to reach what is wanted"),
    FIELD("faultEvery", CONFIG_DURATION_MS, fault_every_ms, 1, 3600 * 1000, "on average"),
    FIELD("faultFor", CONFIG_DURATION_MS, fault_for_ms, 1, 60 * 1000, "at most"),
    FIELD("clientEvery", CONFIG_DURATION_MS, client_every_ms, 1, 60 * 1000, "an operation"),
    FIELD("restoreEvery", CONFIG_DURATION_MS, restore_every_ms, 0, 3600 * 1000,
          "a restore or a recovery, on average; 0: none"),
    FIELD("room", CONFIG_INT, room_percent, 100, 10000, "of all nodes, in % of what is wanted"),
    FIELD("apart", CONFIG_INT, apart_percent, 0, 100,
          "in so many % of the runs a master is three processes"),
    FIELD("faults", CONFIG_STRINGS, faults, 0, 0, "which faults may strike"),
    {0},
};

err_t scenario_check(const scenario_t *s, why_t *why) {
    if (s->masters != 1 && s->masters != SIMULATE_MASTERS_MAX)
        return why_set(why, ERR_INVALID, "masters: 1 or %d", SIMULATE_MASTERS_MAX);
    if (s->nodes < 1 || s->nodes > SIMULATE_NODES_MAX)
        return why_set(why, ERR_INVALID, "nodes: 1 to %d", SIMULATE_NODES_MAX);
    if (s->pods < 1 || s->pods > SIMULATE_PODS_MAX)
        return why_set(why, ERR_INVALID, "pods: 1 to %d", SIMULATE_PODS_MAX);
    for (size_t i = 0; i < s->faults.len; i++)
        if (!str_list_has(fault_names, LENGTH_OF(fault_names), s->faults.at[i]))
            return why_set(why, ERR_INVALID, "faults: %s is no fault of a scenario",
                           s->faults.at[i]);
    return ERR_OK;
}

bool scenario_is_calm(const scenario_t *s) {
    static const char *const latencies[] = {"delay", "disk-slow"};
    if (s->restore_every_ms) return false;
    for (size_t i = 0; i < s->faults.len; i++)
        if (!str_list_has(latencies, LENGTH_OF(latencies), s->faults.at[i])) return false;
    return true;
}

// ---- the world ----------------------------------------------------------------------------------
static const char *const masters[SIMULATE_MASTERS_MAX] = {"m1", "m2", "m3"}; // hosts, and members

// The processes of a master's host: one, or three, each with a part of its dispatchers.
typedef enum { PART_STORE, PART_API, PART_CONTROL, PARTS } part_t;
static const char *const part_suffixes[PARTS] = {"", "-api", "-control"};

typedef struct {
    const char *processes[PARTS];
    size_t processes_len;
    simulate_member_t *stored;
} member_t;

// A fault that somebody has to end: those of the bus end by themselves.
typedef struct {
    Actor__FaultRule__Kind kind;
    const char *process; // the world's
    size_t dispatcher;   // CPU: the one that starves
    int64_t until_ms;
} trouble_t;

typedef struct {
    const scenario_t *scenario;
    sim_t *sim;
    arena_t arena;
    rng_t dice; // of the fault at hand
    bool apart; // masters are three processes each
    member_t members[SIMULATE_MASTERS_MAX];
    simulate_member_t stored[SIMULATE_MASTERS_MAX];
    simulate_store_t store;
    int64_t backup_ms; // when the next one is due
    size_t restores, recoveries;
    simulate_machine_t *machines; // one for each node
    apiserver_args_t api;
    kubelet_args_t kubelet, runtime;
    simulate_book_t book;
    simulate_client_args_t client;
    simulate_writer_t writers[SIMULATE_WRITERS_MAX];
    simulate_batch_t batch;
    simulate_experimenter_t experimenter;
    simulate_sets_t sets;
    process_options_t options;               // of processes that nobody started
    VEC(faults_t *) ordered;                 // by experiments: those of each process
    rules_node_t tables[NODE_PROCESSES_MAX]; // of the proxies
    proxy_args_t proxies[NODE_PROCESSES_MAX];
    size_t proxies_len;
    VEC(const char *) processes, actors, ends; // whom faults may hit; ends: patterns of links
    VEC(trouble_t) troubles;
    run_recorder_t recorder;
    size_t masters_actors, masters_processes; // they come first
    size_t faults;
    uint32_t struck[FAULT_KINDS_LEN][CLUSTER_STATES_LEN];
} world_t;

static void spawn(world_t *w, const char *host, const char *where, const actor_def_t *def,
                  const char *name, const void *args) {
    why_t why;
    err_t err = sim_spawn(w->sim, host, where, def, name, args, &why);
    assert(!err);
}

// On the dispatcher that it has live (configs/).
static void spawn_part(world_t *w, size_t master, part_t part, const char *dispatcher,
                       const actor_def_t *def, const void *args) {
    const member_t *m = &w->members[master];
    const char *process = m->processes[part % m->processes_len];
    spawn(w, masters[master], arena_printf(&w->arena, "%s/%s", process, dispatcher), def,
          masters[master], args);
}

static void add_target(world_t *w, const char *role, const char *name) {
    vec_push(&w->actors, arena_printf(&w->arena, "%s/%s", role, name));
}

static void start_member(world_t *w, size_t i) {
    simulate_member_t *m = w->members[i].stored = &w->stored[i];
    spawn_part(w, i, PART_STORE, "disk", &disk_actor, &m->disk);
    spawn_part(w, i, PART_STORE, "store", &store_actor, &m->store);
    sim_on_crash(w->sim, masters[i], simulate_member_lose_power, m);
}

static void start_master(world_t *w, size_t i) {
    static const char *const mortals[] = {"disk",      "store",       "apiserver", "informers",
                                          "scheduler", "controllers", "chaos"};
    const char *name = masters[i];
    member_t *m = &w->members[i];
    m->processes_len = w->apart ? PARTS : 1;
    for (size_t k = 0; k < m->processes_len; k++) {
        m->processes[k] = arena_printf(&w->arena, "%s%s", name, part_suffixes[k]);
        vec_push(&w->processes, m->processes[k]);
    }
    w->masters_processes = w->processes.len;
    start_member(w, i);
    spawn_part(w, i, PART_API, "api", &apiserver_actor, &w->api);
    spawn_part(w, i, PART_CONTROL, "control", &informers_actor, NULL);
    spawn_part(w, i, PART_CONTROL, "control", &controllers_actor, NULL);
    spawn_part(w, i, PART_CONTROL, "control", &scheduler_actor, NULL);
    spawn_part(w, i, PART_CONTROL, "control", &chaos_actor, NULL);
    vec_push(&w->ends, arena_printf(&w->arena, "*/%s", name));
    for (size_t k = 0; k < LENGTH_OF(mortals); k++) add_target(w, mortals[k], name);
    w->masters_actors = w->actors.len;
}

static const char *name_of_node(const world_t *w, int64_t i) {
    return w->ends.at[w->scenario->masters + i] + strlen("*/");
}

static const char *process_of_node(const world_t *w, int64_t i) {
    return name_of_node(w, i % NODE_PROCESSES_MAX);
}

static void empty_kernel(void *arg) {
    const simulate_machine_t *machine = arg;
    CLEANUP(arena_done) arena_t arena = {0};
    route_t *routes = NULL;
    size_t len = 0;
    why_t why;
    err_t err = netlink_routes(machine->routes, &arena, &routes, &len, &why);
    for (size_t i = 0; !err && i < len; i++)
        err = netlink_delete_route(machine->routes, &routes[i], &why);
    assert(!err);
    tables_fake_clear(machine->tables);
}

static void start_proxy(world_t *w, simulate_machine_t *machine) {
    const char *node = machine->name;
    size_t i = w->proxies_len++;
    assert(i < NODE_PROCESSES_MAX);
    w->tables[i] = (rules_node_t){node, tables_fake_new()};
    w->proxies[i] = (proxy_args_t)PROXY_ARGS_DEFAULT;
    w->proxies[i].backend = "legacy";
    w->proxies[i].fake = machine->tables = w->tables[i].tables;
    w->proxies[i].fake_routes = machine->routes = netlink_fake_new();
    spawn(w, node, node, &proxy_actor, node, &w->proxies[i]);
    sim_on_crash(w->sim, node, empty_kernel, machine);
    add_target(w, "proxy", node);
}

static void start_node(world_t *w, int64_t i) {
    const char *name = arena_printf(&w->arena, "node-%lld", (long long)i + 1);
    vec_push(&w->ends, arena_printf(&w->arena, "*/%s", name));
    const char *process = process_of_node(w, i);
    const char *runtime = arena_printf(&w->arena, "%s/containerd", process); // a program of its own
    spawn(w, process, runtime, &runtime_sim_actor, name, &w->runtime);
    kubelet_args_t *args = arena_dup(&w->arena, &w->kubelet, sizeof w->kubelet);
    args->node_ip = ip_print(&w->arena, ip_add(ip_parse("198.18.0.1"), (uint64_t)i));
    w->machines[i].name = name;
    spawn(w, process, process, &kubelet_actor, name, args);
    if (i < NODE_PROCESSES_MAX) vec_push(&w->processes, process);
    add_target(w, "kubelet", name);
    if (i < w->scenario->proxies) start_proxy(w, &w->machines[i]); // at most NODE_PROCESSES_MAX
}

// Whole pods: many small nodes must not be too small for any of them.
static int64_t node_cpu_milli(const scenario_t *s) {
    int64_t shares = s->nodes * 100, pods = (s->room_percent * s->pods + shares - 1) / shares;
    return pods * SIMULATE_POD_CPU_MILLI;
}

static void plan_nodes(world_t *w) {
    const scenario_t *s = w->scenario;
    w->kubelet = (kubelet_args_t){.simulated = true,
                                  .has_runtime = true,
                                  .pods_max = 1000,
                                  .cpu_milli = node_cpu_milli(s),
                                  .memory_bytes = INT64_C(64) << 30,
                                  .sim_runs = checks_runs,
                                  .sim_runs_arg = &w->book.checks};
    w->machines = ARENA_ARRAY(&w->arena, simulate_machine_t, (size_t)s->nodes);
    w->runtime = kubelet_args_filled(&w->arena, &w->kubelet, "");
}

static void start_client(world_t *w) {
    const scenario_t *s = w->scenario;
    int64_t deployments = s->deployments ? s->deployments : s->pods / 8 + 1;
    if (deployments > SIMULATE_DEPLOYMENTS_MAX) deployments = SIMULATE_DEPLOYMENTS_MAX;
    int64_t replicas = s->pods / deployments;
    w->client = (simulate_client_args_t){.book = &w->book,
                                         .masters = masters,
                                         .masters_len = (size_t)s->masters,
                                         .deployments = deployments,
                                         .replicas_max = replicas ? replicas : 1,
                                         .every_ms = s->client_every_ms,
                                         .proxies = w->tables,
                                         .proxies_len = w->proxies_len};
    spawn(w, "client", "client", &simulate_client_actor, strchr(SIMULATE_CLIENT, '/') + 1,
          &w->client);
    vec_push(&w->ends, SIMULATE_CLIENT);
    for (int64_t i = 0; i < s->writers; i++) {
        w->writers[i].book = &w->book;
        w->writers[i].name = arena_printf(&w->arena, "writer-%lld", (long long)i + 1);
        spawn(w, "client", "client", &simulate_writer_actor, w->writers[i].name, &w->writers[i]);
    }
}

static void start_sets(world_t *w) {
    w->sets.book = &w->book;
    w->sets.every_ms = SETS_EVERY_MS;
    spawn(w, "client", "client", &simulate_sets_actor, "sets", &w->sets);
}

static void start_batch(world_t *w) {
    w->batch.book = &w->book;
    w->batch.jobs = w->scenario->jobs;
    spawn(w, "client", "client", &simulate_batch_actor, "batch", &w->batch);
}

// What each live process has beside its actors, and experiments strike through.
static void start_system(world_t *w, const char *process) {
    system_args_t *args = ARENA_NEW(&w->arena, system_args_t);
    *args = (system_args_t){.options = &w->options, .process = process, .faults = faults_new()};
    vec_push(&w->ordered, args->faults);
    for (size_t i = 0, len = sim_dispatchers(w->sim, process); i < len; i++) {
        const char *dispatcher = sim_dispatcher(w->sim, process, i);
        const char *place = arena_printf(&w->arena, "%s/%s", process, dispatcher);
        spawn(w, process, place, &steward_actor, place, NULL);
    }
    spawn(w, process, process, &system_actor, process, args);
}

static void start_experiments(world_t *w) {
    w->experimenter.book = &w->book;
    for (size_t i = 0; i < w->processes.len; i++) start_system(w, w->processes.at[i]);
    spawn(w, "client", "client", &simulate_experimenter_actor, "experimenter", &w->experimenter);
}

static bool is_master(const char *process) {
    for (size_t i = 0; i < SIMULATE_MASTERS_MAX; i++)
        if (has_prefix(process, masters[i])) return true;
    return false;
}

// As live: nodes and the client have links to the masters alone, and nobody is told of pods.
static bool hears(const char *process, const char *from, const char *address) {
    return (is_master(process) || is_master(from)) && !has_prefix(address, "pod/");
}

static void world_open(world_t *w, const scenario_t *scenario, uint64_t seed, FILE *trace) {
    *w = (world_t){.scenario = scenario, .sim = sim_new(seed), .api = apiserver_args_default};
    sim_trace_to(w->sim, trace);
    sim_set_hears(w->sim, hears);
    sim_set_latency(w->sim, LATENCY_LOW_US, LATENCY_HIGH_US);
    w->apart = seed % 100 < (uint64_t)scenario->apart_percent;
    w->api.default_toleration_seconds = TOLERATION_S;
    w->book.checks.nodes_live = scenario_is_calm(scenario);
    plan_nodes(w);
    simulate_store_init(&w->store, w->stored, masters, (size_t)scenario->masters, seed);
    for (int64_t i = 0; i < scenario->masters; i++) start_master(w, (size_t)i);
    for (int64_t i = 0; i < scenario->nodes; i++) start_node(w, i);
    start_client(w);
    if (scenario->sets) start_sets(w);
    if (scenario->jobs) start_batch(w);
    if (scenario->experiments) start_experiments(w);
}

static void world_close(world_t *w) {
    sim_destroy(&w->sim);
    simulate_store_done(&w->store);
    for (size_t i = 0; i < w->proxies_len; i++) {
        tables_fake_destroy(&w->machines[i].tables);
        netlink_destroy(&w->machines[i].routes);
    }
    for (int64_t i = 0; i < w->scenario->writers; i++) simulate_writer_done(&w->writers[i]);
    for (size_t i = 0; i < w->ordered.len; i++) faults_destroy(&w->ordered.at[i]);
    vec_done(&w->ordered);
    simulate_book_done(&w->book);
    vec_done(&w->processes);
    vec_done(&w->actors);
    vec_done(&w->ends);
    vec_done(&w->troubles);
    arena_done(&w->arena);
}

// ---- faults -------------------------------------------------------------------------------------
// NULL: a node's process.
static member_t *member_of(world_t *w, const char *process) {
    for (int64_t i = 0; i < w->scenario->masters; i++)
        if (has_prefix(process, masters[i])) return &w->members[i];
    return NULL;
}

static void end_trouble(world_t *w, const trouble_t *t) {
    member_t *member = member_of(w, t->process);
    switch (t->kind) {
    case ACTOR__FAULT_RULE__KIND__CRASH:
        if (member) files_fake_cut_after(member->stored->disk.files, UINT64_MAX);
        sim_restart_process(w->sim, t->process);
        break;
    case ACTOR__FAULT_RULE__KIND__PAUSE: sim_pause(w->sim, t->process, false); break;
    case ACTOR__FAULT_RULE__KIND__CPU: sim_starve(w->sim, t->process, t->dispatcher, false); break;
    case ACTOR__FAULT_RULE__KIND__SKEW: sim_skew(w->sim, t->process, 0, 0); break;
    case ACTOR__FAULT_RULE__KIND__DISK_SLOW:
        files_fake_set_delay(member->stored->disk.files, SIMULATE_DISK_LOW_US,
                             SIMULATE_DISK_HIGH_US);
        break;
    case ACTOR__FAULT_RULE__KIND__DISK_FULL: files_fake_set_capacity(member->stored->disk.files, 0); break;
    default: assert(!"a fault that ends by itself");
    }
}

// All whose time is over, or (`all`) all there are.
static void end_troubles(world_t *w, bool all) {
    for (size_t i = 0; i < w->troubles.len;) {
        trouble_t t = w->troubles.at[i];
        if (!all && t.until_ms > sim_now_ms(w->sim)) {
            i++;
            continue;
        }
        vec_remove(&w->troubles, i);
        end_trouble(w, &t);
    }
}

static trouble_t *add_trouble(world_t *w, Actor__FaultRule__Kind kind, const char *process,
                              int64_t for_ms) {
    trouble_t t = {kind, process, 0, sim_now_ms(w->sim) + for_ms};
    vec_push(&w->troubles, t);
    return &w->troubles.at[w->troubles.len - 1];
}

static bool is_in_trouble(const world_t *w, Actor__FaultRule__Kind kind, const char *process) {
    for (size_t i = 0; i < w->troubles.len; i++)
        if (w->troubles.at[i].kind == kind && streq(w->troubles.at[i].process, process))
            return true;
    return false;
}

static void disturb(world_t *w, const char *process, int64_t for_ms) {
    bool is_node = process && !member_of(w, process);
    checks_disturb(&w->book.checks, is_node, sim_now_ms(w->sim) + for_ms);
}

static void cut_power(world_t *w, const char *process) {
    for (int64_t i = 0; i < w->scenario->nodes; i++)
        if (streq(process_of_node(w, i), process))
            checks_power_cut(&w->book.checks, name_of_node(w, i));
}

static void crash(world_t *w, const char *process, int64_t for_ms) {
    sim_crash_process(w->sim, process);
    cut_power(w, process);
    disturb(w, process, for_ms);
    add_trouble(w, ACTOR__FAULT_RULE__KIND__CRASH, process, for_ms);
}

static void crash_host(world_t *w, const member_t *m, int64_t for_ms) {
    for (size_t i = 0; i < m->processes_len; i++)
        if (!is_in_trouble(w, ACTOR__FAULT_RULE__KIND__CRASH, m->processes[i]))
            crash(w, m->processes[i], for_ms);
}

// What the last step has brought about: power cuts at a write, processes that gave up.
static void crash_what_fell(world_t *w) {
    for (int64_t i = 0; i < w->scenario->masters; i++)
        if (files_fake_is_cut(w->stored[i].disk.files) &&
            !is_in_trouble(w, ACTOR__FAULT_RULE__KIND__CRASH, masters[i]))
            crash_host(w, &w->members[i], RESTART_MS);
    const char *process;
    while ((process = sim_gave_up(w->sim))) crash(w, process, RESTART_MS);
}

static void look_for_livelock(world_t *w) {
    const char *process = sim_livelocked(w->sim);
    if (process && !w->book.broken[0])
        snprintf(w->book.broken, sizeof w->book.broken, "livelock: %s never rests", process);
}

static const char *one_of(world_t *w, const char *const *list, size_t len) {
    return list[rng_below(&w->dice, len)];
}

// There are few masters and many nodes: every third strike is theirs alone.
static const char *one_with_masters_first(world_t *w, const char *const *list, size_t len,
                                          size_t masters_len) {
    return one_of(w, list, rng_chance(&w->dice, 0.3) ? masters_len : len);
}

static void hit_link(world_t *w, Actor__FaultRule__Kind kind, int64_t for_ms) {
    Actor__FaultRule rule = ACTOR__FAULT_RULE__INIT;
    rule.name = arena_printf(&w->arena, "%s-%zu", fault_kind_name(kind), w->faults);
    rule.kind = kind;
    size_t masters_len = (size_t)w->scenario->masters;
    rule.from = one_with_masters_first(w, w->ends.at, w->ends.len, masters_len);
    rule.to = rng_chance(&w->dice, 0.5) ? "*" : one_of(w, w->ends.at, w->ends.len);
    if (kind != ACTOR__FAULT_RULE__KIND__PARTITION)
        rule.probability = rng_chance(&w->dice, 0.5) ? 0.05 : 0.5;
    rule.delay_ms = 20;
    rule.jitter_ms = 200;
    rule.both_ways = rng_chance(&w->dice, 0.5);
    rule.border = rng_chance(&w->dice, 0.5); // else also what two actors of one process say
    rule.forced = true;                      // our client is no administrator
    rule.for_ms = (uint32_t)for_ms;
    sim_set_fault(w->sim, &rule);
    disturb(w, NULL, for_ms + LOSS_SHOWS_MS);
}

// Of a master: one of its processes at once, or its host at one of the next writes.
static void hit_with_crash(world_t *w, const char *process, int64_t for_ms) {
    const member_t *member = member_of(w, process);
    if (!member || rng_chance(&w->dice, 0.5))
        crash(w, process, for_ms);
    else
        files_fake_cut_after(member->stored->disk.files, rng_below(&w->dice, CUT_WRITES));
}

static void hit_process(world_t *w, Actor__FaultRule__Kind kind, int64_t for_ms) {
    const char *process =
        one_with_masters_first(w, w->processes.at, w->processes.len, w->masters_processes);
    bool is_disks =
        kind == ACTOR__FAULT_RULE__KIND__DISK_SLOW || kind == ACTOR__FAULT_RULE__KIND__DISK_FULL;
    if (is_disks) process = one_of(w, masters, (size_t)w->scenario->masters);
    if (is_in_trouble(w, kind, process)) return;
    const member_t *member = member_of(w, process);
    size_t dispatcher = 0;
    switch (kind) {
    case ACTOR__FAULT_RULE__KIND__CRASH: return hit_with_crash(w, process, for_ms);
    case ACTOR__FAULT_RULE__KIND__CPU:
        dispatcher = rng_below(&w->dice, sim_dispatchers(w->sim, process));
        sim_starve(w->sim, process, dispatcher, true);
        break;
    case ACTOR__FAULT_RULE__KIND__DISK_FULL: files_fake_set_capacity(member->stored->disk.files, 1); break;
    case ACTOR__FAULT_RULE__KIND__PAUSE: sim_pause(w->sim, process, true); break;
    case ACTOR__FAULT_RULE__KIND__SKEW: {
        // One draw a statement: the order of arguments differs between processors.
        double drift = (rng_unit(&w->dice) - 0.5) / 5;
        sim_skew(w->sim, process, rng_between(&w->dice, -SKEW_MS, SKEW_MS), drift);
        break;
    }
    default: files_fake_set_delay(member->stored->disk.files, SLOW_DISK_US, 10 * SLOW_DISK_US);
    }
    disturb(w, process, for_ms);
    add_trouble(w, kind, process, for_ms)->dispatcher = dispatcher;
}

static void fail_on(world_t *w, err_t err, const char *what, const why_t *why) {
    if (err && !w->book.broken[0])
        snprintf(w->book.broken, sizeof w->book.broken, "%s: %.200s", what, why->text);
}

// The recovery of an only master loses nothing, so its clients go on with all that they know.
static void hit_with_succession(world_t *w, const fault_t *fault) {
    bool is_restore = fault->succession == SUCCESSION_RESTORE;
    why_t why;
    for (int64_t i = 0; i < w->scenario->masters; i++) crash_host(w, &w->members[i], fault->for_ms);
    err_t err = is_restore ? simulate_store_restore(&w->store, &w->dice, sim_wall_ms(w->sim), &why)
                           : simulate_store_recover(&w->store, &w->dice, sim_wall_ms(w->sim), &why);
    if (err == ERR_UNAVAILABLE) return;
    fail_on(w, err, fault_name(fault), &why);
    ++*(is_restore ? &w->restores : &w->recoveries);
    disturb(w, NULL, fault->for_ms + BACKOFF_MAX_MS);
    if (!is_restore && w->scenario->masters == 1) return;
    sim_crash_process(w->sim, "client");
    simulate_book_rewind(&w->book, sim_now_ms(w->sim));
    sim_restart_process(w->sim, "client");
}

static void count_strike(world_t *w, Actor__FaultRule__Kind kind) {
    w->faults++;
    for (cluster_state_t state = 0; state < CLUSTER_STATES_LEN; state++)
        w->struck[kind][state] += (w->book.states & 1u << state) != 0;
}

static void strike(world_t *w, const fault_t *fault) {
    rng_init(&w->dice, fault->dice);
    count_strike(w, fault->kind);
    if (fault->succession)
        hit_with_succession(w, fault);
    else if (fault->kind <= ACTOR__FAULT_RULE__KIND__PARTITION)
        hit_link(w, fault->kind, fault->for_ms);
    else if (fault->kind == ACTOR__FAULT_RULE__KIND__KILL) {
        sim_kill(w->sim, one_with_masters_first(w, w->actors.at, w->actors.len, w->masters_actors),
                 "simulated");
        disturb(w, NULL, BACKOFF_MAX_MS);
    } else
        hit_process(w, fault->kind, fault->for_ms);
}

// ---- driving ------------------------------------------------------------------------------------
static void record_frame(world_t *w) {
    arena_t arena = {0};
    Actor__Faults on = {.rules = ARENA_ARRAY(&arena, Actor__FaultRule *, w->troubles.len + 1)};
    for (size_t i = 0; i < w->troubles.len; i++) {
        const trouble_t *t = &w->troubles.at[i];
        Actor__FaultRule *rule = msg_new(&arena, &actor__fault_rule__descriptor);
        rule->name = arena_printf(&arena, "%s-%s", fault_kind_name(t->kind), t->process);
        rule->kind = t->kind;
        rule->process = t->process;
        rule->target = arena_printf(&arena, "process/%s", t->process);
        rule->for_ms = (uint32_t)(t->until_ms - sim_now_ms(w->sim));
        on.rules[on.n_rules++] = rule;
    }
    recorder_add_frame(&w->recorder, &on);
    arena_done(&arena);
}

static void back_up(world_t *w) {
    why_t why;
    fail_on(w, simulate_store_back_up(&w->store, &why), "backup", &why);
    w->backup_ms = sim_now_ms(w->sim) + BACKUP_EVERY_MS;
}

static void advance(world_t *w, int64_t ms) {
    int64_t until_ms = sim_now_ms(w->sim) + ms;
    while (sim_now_ms(w->sim) < until_ms && !simulate_book_broken(&w->book, NULL) &&
           sim_step(w->sim)) {
        crash_what_fell(w);
        end_troubles(w, false);
        look_for_livelock(w);
        if (w->backup_ms && w->backup_ms <= sim_now_ms(w->sim)) back_up(w);
        if (recorder_is_due(&w->recorder)) record_frame(w);
    }
}

static void stop_faults(world_t *w) {
    w->backup_ms = 0;
    sim_clear_faults(w->sim);
    for (int64_t i = 0; i < w->scenario->masters; i++)
        files_fake_cut_after(w->stored[i].disk.files, UINT64_MAX);
    crash_what_fell(w);
    end_troubles(w, true);
}

static bool is_steady(world_t *w) {
    if (!w->book.steady) return false;
    const char *what = simulate_experimenter_missing(&w->experimenter);
    if (!what && w->scenario->sets) what = simulate_sets_missing(&w->sets);
    if (!what) what = simulate_batch_missing(&w->batch);
    for (int64_t i = 0; !what && i < w->scenario->writers; i++)
        what = simulate_writer_missing(&w->writers[i]);
    if (what) snprintf(w->book.missing, sizeof w->book.missing, "%s", what);
    return !what;
}

// Jobs still start and end, so a difference counts only if there is no moment without one.
static void compare_nodes(world_t *w) {
    int64_t until_ms = sim_now_ms(w->sim) + COMPARE_FOR_MS;
    finding_t *finding = &w->book.checks.findings[PROMISE_AGREEMENT];
    for (finding->checked++; !simulate_book_broken(&w->book, NULL); advance(w, COMPARE_AGAIN_MS)) {
        CLEANUP(arena_done) arena_t arena = {0};
        const char *differences =
            simulate_differences(w->sim, w->machines, (size_t)w->scenario->nodes, &arena);
        if (!differences) return;
        if (sim_now_ms(w->sim) >= until_ms)
            finding_break(finding, "nodes differ from the API: %s", differences);
    }
}

// It becomes as it was wanted, and stays so.
static void settle(world_t *w) {
    int64_t until_ms = sim_now_ms(w->sim) + w->scenario->settle_ms, steady_ms = 0;
    w->book.quiet = true;
    while (steady_ms < CALM_MS && sim_now_ms(w->sim) < until_ms &&
           !simulate_book_broken(&w->book, NULL)) {
        advance(w, STEP_MS);
        steady_ms = is_steady(w) ? steady_ms + STEP_MS : 0;
    }
    compare_nodes(w);
    if (simulate_book_broken(&w->book, NULL)) return; // that is the story
    ledger_wanted(&w->book.ledger, steady_ms >= CALM_MS, w->book.missing);
    ledger_close(&w->book.ledger);
    for (int64_t i = 0; i < w->scenario->writers; i++) simulate_writer_close(&w->writers[i]);
}

void simulate_plan(const scenario_t *s, uint64_t seed, fault_plan_t *ret_plan) {
    fault_odds_t odds = {.kinds = s->faults.at,
                         .kinds_len = s->faults.len,
                         .length_ms = s->length_ms,
                         .every_ms = s->fault_every_ms,
                         .for_ms = s->fault_for_ms,
                         .restore_every_ms = s->restore_every_ms};
    fault_plan_draw(&odds, seed, ret_plan);
}

static void run(world_t *w, const fault_plan_t *plan) {
    advance(w, FRESH_MS);
    if (w->scenario->restore_every_ms) back_up(w);
    int64_t begun_ms = sim_now_ms(w->sim);
    for (size_t i = 0; i < plan->faults.len && !simulate_book_broken(&w->book, NULL); i++) {
        const fault_t *fault = &plan->faults.at[i];
        if (fault->at_ms >= plan->length_ms) break;
        advance(w, begun_ms + fault->at_ms - sim_now_ms(w->sim));
        strike(w, fault);
    }
    advance(w, begun_ms + plan->length_ms - sim_now_ms(w->sim));
    stop_faults(w);
    settle(w);
}

void simulate(const scenario_t *scenario, uint64_t seed, const fault_plan_t *plan,
              const simulate_outputs_t *outputs, simulate_verdict_t *ret_verdict) {
    world_t w;
    fault_plan_t all = {0};
    if (!plan) simulate_plan(scenario, seed, &all);
    world_open(&w, scenario, seed, outputs ? outputs->trace : NULL);
    if (outputs && outputs->recording)
        recorder_start(&w.recorder, outputs->recording, w.sim, &w.book, seed);
    int64_t begun_ms = sim_now_ms(w.sim);
    run(&w, plan ? plan : &all);
    *ret_verdict = (simulate_verdict_t){.promise = -1,
                               .hash = sim_trace_hash(w.sim),
                               .operations = w.book.operations,
                               .faults = w.faults,
                               .virtual_ms = sim_now_ms(w.sim) - begun_ms,
                               .restores = w.restores,
                               .recoveries = w.recoveries,
                               .pods = w.book.pods_forgotten + map_len(&w.book.ledger.nodes_of),
                               .silences = w.book.checks.silences};
    const char *broken = simulate_book_broken(&w.book, &ret_verdict->promise);
    snprintf(ret_verdict->broken, sizeof ret_verdict->broken, "%s", or_empty(broken));
    memcpy(ret_verdict->struck, w.struck, sizeof w.struck);
    for (size_t i = 0; i < INVARIANTS_LEN; i++)
        ret_verdict->checked[i] = w.book.ledger.findings[i].checked;
    for (size_t i = 0; i < PROMISES_LEN; i++)
        ret_verdict->promised[i] = w.book.checks.findings[i].checked;
    recorder_finish(&w.recorder, ret_verdict->broken);
    world_close(&w);
    fault_plan_done(&all);
}
