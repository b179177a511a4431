// The faults and the comparison of `troupe dev explore`, for Troupe's own controllers and
// scheduler. These do not pass the gateway, so they run in the simulator. TROUPE_SIM_SEEDS is the
// largest number of runs with faults for each scenario; with 1000, each write gets each fault.
#include "actors/kubelet/kubelet.h"
#include "actors/shared/chaos/write_faults.h"
#include "actors/shared/store_keys/keys.h"
#include "cli/dev/explore/run_verdict.h"
#include "runtime/api/scheme.h"
#include "runtime/base/canary.h"
#include "runtime/base/log.h"
#include "tests/support/cluster.h"
#include "tests/support/leaks.h"
#include "tests/support/seeds.h"
#include "tests/support/write_trap.h"

enum {
    PLAIN_RUNS = 6,
    FAULTY_RUNS = 14,
    START_MS = 5000,
    QUIET_MS = 12 * 1000,
    STEP_MAX_MS = 90 * 1000,
    POLL_MS = 500
};

typedef struct {
    const char *const *steps; // each is a manifest, or "API_VERSION KIND NAME" to delete
    canary_t canary;          // planted in the runs with faults
} own_scenario_t;

typedef struct {
    const own_scenario_t *scenario;
    const run_reference_t *reference; // NULL: it is a plain run
    write_trap_t trap;
    run_record_t record;
    map_t last;      // key -> object_facts_t
    size_t read_len; // changes of the store
} own_run_t;

// ---- one run ------------------------------------------------------------------------------------
static void add_change(own_run_t *run, const char *key, const blob_t *value) {
    CLEANUP(arena_done) arena_t scratch = {0};
    bytes_t path;
    const kind_t *kind = has_prefix(key, KEYS_REGISTRY)
                             ? keys_kind(&scheme_compiled, bytes_of_str(key), &path)
                             : NULL;
    if (!kind || object_facts_ignore((object_ignores_t){0}, kind)) return;
    run_change_t change = {.key = arena_strdup(&run->record.arena, key)};
    if (value)
        change.object =
            object_facts_of(&run->record.arena, kind->plural,
                            object_tree(&scratch, kind,
                                        object_decode_stored(&scratch, kind, blob_bytes(value))),
                            (object_ignores_t){0});
    const object_facts_t *last =
        value ? map_put(&run->last, key, (void *)change.object) : map_remove(&run->last, key);
    if (!last || !value || !object_facts_eq(last, change.object))
        vec_push(&run->record.changes, change);
}

// Returns true if an object has changed.
static bool read_changes(own_run_t *run) {
    const size_t before = run->record.changes.len;
    const blob_t *value;
    for (const char *key; (key = fake_store_change(run->trap.rig->store, run->read_len, &value));
         run->read_len++)
        add_change(run, key, value);
    return run->record.changes.len > before;
}

static void await_rest(own_run_t *run) {
    const size_t step = run->record.steps.len;
    vec_push(&run->record.steps, (run_step_t){0});
    for (int64_t ms = 0, quiet_ms = 0; ms < STEP_MAX_MS; ms += POLL_MS) {
        write_trap_run_for(&run->trap, POLL_MS);
        quiet_ms = read_changes(run) ? 0 : quiet_ms + POLL_MS;
        run->record.steps.at[step].changes_end = run->record.changes.len;
        if (quiet_ms == QUIET_MS &&
            (!run->reference || run_has_arrived(run->reference, &run->record, step)))
            return;
    }
    cr_assert(run->reference, "step %zu does not come to rest", step);
}

static void take_step(api_rig_t *rig, const char *step) {
    char *name = arena_strdup(&rig->arena, step);
    const char *version = strsep(&name, " "), *kind = strsep(&name, " ");
    const char *said =
        *step == '{' ? rig_apply(rig, step) : rig_delete(rig, version, kind, "default", name);
    cr_assert_eq(rig->err, ERR_OK, "%s: %s", step, said);
}

static api_rig_t *new_cluster(uint64_t seed) {
    static const kubelet_args_t nodes[] = {
        {.simulated = true, .node_ip = "10.0.0.1", .sim_task_ms = 200},
        {.simulated = true, .node_ip = "10.0.0.2", .sim_task_ms = 200}};
    api_rig_t *rig = cluster_new(seed, 0);
    for (size_t i = 0; i < LENGTH_OF(nodes); i++) {
        const char *name = arena_printf(&rig->arena, "n%zu", i + 1);
        cr_assert_eq(sim_spawn(rig->sim, name, name, &kubelet_actor, name, &nodes[i], NULL),
                     ERR_OK);
    }
    rig_run(rig, START_MS);
    return rig;
}

// Returns the number of symptoms. The caller ends the record.
static size_t make_run(own_run_t *run, uint64_t seed) {
    api_rig_t *rig = run->trap.rig = new_cluster(seed);
    symptoms_t symptoms = {0};
    size_t step = 0;
    (void)read_changes(run);
    run->record.first_change = run->record.changes.len;
    write_trap_set(&run->trap);
    for (; run->scenario->steps[step] && !symptoms.len; step++) {
        take_step(rig, run->scenario->steps[step]);
        await_rest(run);
        if (run->reference) run_verdict(&rig->arena, run->reference, &run->record, step, &symptoms);
    }
    const size_t len = symptoms.len;
    for (size_t i = 0; i < len; i++)
        (void)fprintf(stderr, "faults %#x at write %zu (%s), step %zu: %s\n", run->trap.faults,
                      run->trap.nth, or_empty(run->trap.text), step, symptoms.at[i].text);
    vec_done(&symptoms);
    map_done(&run->last);
    rig_destroy(&rig);
    return len;
}

// ---- all runs -----------------------------------------------------------------------------------
// Returns the number of runs that differ from the plain ones.
static size_t explore(const own_scenario_t *scenario) {
    static const uint32_t faults[] = {FAULT_BIT(LOST),
                                      FAULT_BIT(KILL),
                                      FAULT_BIT(CONFLICT),
                                      FAULT_BIT(LATE),
                                      FAULT_BIT(EXPIRED),
                                      FAULT_BIT(LOST) | FAULT_BIT(LATE),
                                      FAULT_BIT(LOST) | FAULT_BIT(EXPIRED)};
    run_record_t plain[PLAIN_RUNS];
    run_reference_t reference;
    size_t all = 0, findings = 0;
    log_set_level(LOG_LEVEL_WARN);
    for (size_t i = 0; i < PLAIN_RUNS; i++) {
        own_run_t run = {.scenario = scenario};
        (void)make_run(&run, 1 + i);
        plain[i] = run.record;
        if (!i) all = run.trap.writes * LENGTH_OF(faults);
    }
    cr_assert_gt(all, 0);
    if (!canary_plant(scenario->canary)) cr_skip_test("this build has no canaries");
    run_reference_init(&reference, plain, PLAIN_RUNS);
    const size_t runs = seeds_count(FAULTY_RUNS) < all ? seeds_count(FAULTY_RUNS) : all;
    for (size_t i = 0; i < runs; i++) {
        own_run_t run = {.scenario = scenario,
                         .reference = &reference,
                         .trap = {.nth = 1 + i * all / runs / LENGTH_OF(faults),
                                  .faults = faults[i % LENGTH_OF(faults)]}};
        findings += make_run(&run, 1) > 0;
        cr_expect_geq(run.trap.writes, run.trap.nth, "the fault was not reached");
        run_record_done(&run.record);
    }
    run_reference_done(&reference);
    for (size_t i = 0; i < PLAIN_RUNS; i++) run_record_done(&plain[i]);
    return findings;
}

#define EXPECT_NO_FINDING(...)                                                                  \
    cr_expect_eq(explore(&(own_scenario_t){.steps = (const char *const[]){__VA_ARGS__, NULL}}), \
                 0);                                                                            \
    ASSERT_NO_LEAKS()

// ---- scenarios ----------------------------------------------------------------------------------
#define TEMPLATE(image, more)                                 \
    "template: {metadata: {labels: {app: web}}, spec: {" more \
    "containers: [{name: c, image: " image "}]}}"
#define WORKLOAD(kind, image, more)                                             \
    "{apiVersion: apps/v1, kind: " kind ", metadata: {name: web}, spec: {" more \
    "selector: {matchLabels: {app: web}}, " TEMPLATE(image, "") "}}"
#define SERVICE                                                                             \
    "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {clusterIP: 10.96.0.99, " \
    "selector: {app: web}, ports: [{port: 80}]}}"
#define CLAIMS                                                                              \
    "serviceName: web, persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}, "       \
    "volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], " \
    "resources: {requests: {storage: 1Mi}}}}], "

Test(simulate_explore, a_deployment_with_a_service)
{
    EXPECT_NO_FINDING(SERVICE, WORKLOAD("Deployment", "a", "replicas: 2, "),
                      WORKLOAD("Deployment", "b", "replicas: 2, "),
                      WORKLOAD("Deployment", "b", "replicas: 1, "), "apps/v1 Deployment web",
                      "v1 Service web");
}

Test(simulate_explore, a_statefulset_with_claims)
{
    EXPECT_NO_FINDING(WORKLOAD("StatefulSet", "a", CLAIMS "replicas: 2, "),
                      WORKLOAD("StatefulSet", "b", CLAIMS "replicas: 2, "),
                      WORKLOAD("StatefulSet", "b", CLAIMS "replicas: 1, "),
                      "apps/v1 StatefulSet web");
}

Test(simulate_explore, a_daemonset)
{
    EXPECT_NO_FINDING(WORKLOAD("DaemonSet", "a", ""), WORKLOAD("DaemonSet", "b", ""),
                      "apps/v1 DaemonSet web");
}

Test(simulate_explore, a_job)
{
    EXPECT_NO_FINDING("{apiVersion: batch/v1, kind: Job, metadata: {name: web}, spec: "
                      "{completions: 3, parallelism: 2, " TEMPLATE("a",
                                                                   "restartPolicy: Never, ") "}}",
                      "batch/v1 Job web");
}

Test(simulate_explore, a_namespace)
{
    EXPECT_NO_FINDING("{apiVersion: v1, kind: Namespace, metadata: {name: shop}}",
                      "{apiVersion: v1, kind: ResourceQuota, metadata: {name: q, namespace: shop}, "
                      "spec: {hard: {pods: '5'}}}",
                      "{apiVersion: v1, kind: ReplicationController, metadata: {name: web, "
                      "namespace: shop}, spec: {replicas: 2, " TEMPLATE("a", "") "}}",
                      "v1 Namespace shop");
}

#ifdef CANARY_EXISTS
Test(simulate_explore, controllers_that_forget_their_writes_are_found)
{
    const own_scenario_t scenario = {.steps = (const char *const[]){WORKLOAD("DaemonSet", "a", ""),
                                                                    NULL},
                                     .canary = CANARY_CONTROLLERS_FORGET_WRITES};
    cr_expect_gt(explore(&scenario), 0);
}
#endif
