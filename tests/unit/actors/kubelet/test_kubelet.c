// kubelet/NODE in the simulator, with the real API server: a node registers, pods run on it, crash,
// are deleted; the kubelet dies and adopts.
#include "actors/kubelet/host/host.h"
#include "actors/kubelet/kubelet.h"
#include "cri/cri.pb-c.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/base/version.h"
#include "runtime/crypto/pki.h"
#include "support/leaks.h"
#include "tests/support/api_rig.h"
#include "troupe/node.pb-c.h"

typedef struct {
    api_rig_t *rig;
    kubelet_args_t args;
} bench_t;

static void bench_open_with(bench_t *b, const kubelet_args_t *args,
                            const apiserver_args_t *apiserver) {
    *b = (bench_t){.rig = rig_new_with(7, apiserver)};
    b->args = args ? *args : (kubelet_args_t){0};
    b->args.simulated = true;
    b->args.pod_range = "10.244.3.0/24";
    why_t why;
    cr_assert_eq(sim_spawn(b->rig->sim, "n1", "n1", &kubelet_actor, "n1", &b->args, &why), ERR_OK,
                 "%s", why.text);
}
static void bench_open(bench_t *b, const kubelet_args_t *args) {
    bench_open_with(b, args, &apiserver_args_default);
}
static void bench_close(bench_t *b) {
    rig_destroy(&b->rig);
    ASSERT_NO_LEAKS();
}

static const char *field(bench_t *b, const char *kind, const char *name, const char *path) {
    const char *ns = streq(kind, "Node") ? NULL : "default";
    const char *outcome = rig_get(b->rig, "v1", kind, ns, name);
    return b->rig->err ? outcome : rig_field(b->rig, path);
}
// Runs until the field has the value; at most a virtual minute.
static void wait_for(bench_t *b, const char *kind, const char *name, const char *path,
                     const char *wanted) {
    const char *is = "";
    for (int i = 0; i < 600; i++) {
        is = field(b, kind, name, path);
        if (streq(is, wanted)) return;
        rig_run(b->rig, 100);
    }
    cr_assert_fail("%s %s: %s is \"%s\", not \"%s\"", kind, name, path, is, wanted);
}
#define POD(name, extra)                                                                  \
    "{kind: Pod, apiVersion: v1, metadata: {name: " name "}, spec: {nodeName: n1, " extra \
    "containers: [{name: c, image: nginx}]}}"

Test(kubelet, a_node_registers_and_becomes_ready)
{
    bench_t b;
    bench_open(&b, NULL);
    wait_for(&b, "Node", "n1", "status.conditions[3].status", "True");
    cr_expect_str_eq(rig_field(b.rig, "status.conditions[3].reason"), "KubeletReady");
    cr_expect_str_eq(rig_field(b.rig, "spec.podCIDR"), "10.244.3.0/24");
    cr_expect_str_eq(rig_field(b.rig, "status.nodeInfo.containerRuntimeVersion"),
                     "sim://" TROUPE_VERSION);
    cr_expect_str_eq(rig_field(b.rig, "status.nodeInfo.kubeProxyVersion"), "");
    bench_close(&b);
}

Test(kubelet, a_pod_runs_with_an_address_of_the_nodes_range)
{
    bench_t b;
    bench_open(&b, NULL);
    cr_expect_str_eq(rig_create(b.rig, POD("a", "")), "CREATED");
    wait_for(&b, "Pod", "a", "status.phase", "Running");
    cr_expect_str_eq(rig_field(b.rig, "status.podIP"), "10.244.3.2");
    cr_expect_str_eq(rig_field(b.rig, "status.containerStatuses[0].ready"), "true");
    cr_expect_str_eq(rig_field(b.rig, "status.conditions[2].type"), "Ready");
    cr_expect_str_eq(rig_field(b.rig, "status.conditions[2].status"), "True");
    cr_expect_str_eq(rig_field(b.rig, "status.qosClass"), "BestEffort");
    cr_expect_str_eq(rig_field(b.rig, "metadata.generation"), "1");
    cr_expect_str_eq(rig_field(b.rig, "status.observedGeneration"), "1");
    rig_patch(b.rig, "v1", "Pod", "default", "a", NULL, API__PATCH__TYPE__MERGE,
              "{\"spec\":{\"activeDeadlineSeconds\":600}}");
    wait_for(&b, "Pod", "a", "status.observedGeneration", "2");
    bench_close(&b);
}

// ---- annotations of simulated pods --------------------------------------------------------------
#define SCRIPTED(annotation, extra, container)                                                  \
    "{kind: Pod, apiVersion: v1, metadata: {name: a, annotations: {simulated.troupe.io/" annotation \
    "}}, spec: {nodeName: n1, " extra "containers: [{name: c, image: nginx" container "}]}}"
#define PROBE(kind) ", " kind "Probe: {periodSeconds: 1, tcpSocket: {port: 80}}"
#define FIRST       "status.containerStatuses[0]."

Test(kubelet, annotations_make_simulated_pods_slow_or_let_them_fail)
{
    static const struct {
        const char *pod, *path, *value;
        int64_t not_before_ms;
    } rows[] = {
        {SCRIPTED("pull-time: 40s", "", ""), "status.phase", "Running", 39000},
        {SCRIPTED("ready-after: 9s", "", PROBE("readiness")), FIRST "ready", "true", 8900},
        {SCRIPTED("exit-after: 7s", "restartPolicy: Never, ", ""), "status.phase", "Succeeded", 6900},
        {SCRIPTED("exit-code: '3'", "", ""), FIRST "lastState.terminated.exitCode", "3"},
        {SCRIPTED("exit-code: '3'", "", ""), FIRST "state.waiting.reason", "CrashLoopBackOff"},
        {SCRIPTED("fail: pull", "", ""), FIRST "state.waiting.reason", "ImagePullBackOff"},
        {SCRIPTED("fail: start", "", ""), FIRST "lastState.terminated.reason", "StartError"},
        {SCRIPTED("fail: memory", "", ""), FIRST "lastState.terminated.reason", "OOMKilled"},
        {SCRIPTED("fail: liveness", "", PROBE("liveness")), FIRST "restartCount", "1"},
        {SCRIPTED("fail: startup", "", PROBE("startup")), FIRST "restartCount", "1"},
        {SCRIPTED("log: x", "initContainers: [{name: i, image: x}], ", ""), "status.phase", "Running"},
        {SCRIPTED("exit-after.i: 5s", "initContainers: [{name: i, image: x}], ", ""), "status.phase",
         "Running", 4900},
        {SCRIPTED("exit-after: soon", "", ""), FIRST "state.waiting.message",
         "annotation simulated.troupe.io/exit-after must be a duration such as 5s, or never"},
        {SCRIPTED("fail: liveness", "", ""), FIRST "state.waiting.message",
         "annotation simulated.troupe.io/fail needs a container with such a probe"},
        {SCRIPTED("fail.d: pull", "", ""), FIRST "state.waiting.message",
         "annotation simulated.troupe.io/fail.d names no container of the pod"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        bench_t b;
        bench_open(&b, &(kubelet_args_t){.sim_task_ms = 200});
        cr_assert_str_eq(rig_create(b.rig, rows[i].pod), "CREATED", "row %zu", i);
        rig_run(b.rig, rows[i].not_before_ms);
        cr_expect_str_neq(field(&b, "Pod", "a", rows[i].path), rows[i].value, "row %zu", i);
        wait_for(&b, "Pod", "a", rows[i].path, rows[i].value);
        bench_close(&b);
    }
}

Test(kubelet, a_simulated_pod_follows_a_new_annotation_and_stops_slowly)
{
    bench_t b;
    bench_open(&b, NULL);
    rig_create(b.rig, SCRIPTED("stop-time: 20s", "", PROBE("readiness")));
    wait_for(&b, "Pod", "a", FIRST "ready", "true");
    rig_patch(b.rig, "v1", "Pod", "default", "a", NULL, API__PATCH__TYPE__MERGE,
              "{\"metadata\":{\"annotations\":{\"simulated.troupe.io/fail\":\"readiness\"}}}");
    wait_for(&b, "Pod", "a", "status.conditions[2].status", "False");
    rig_delete(b.rig, "v1", "Pod", "default", "a");
    rig_run(b.rig, 19000);
    cr_expect_str_eq(field(&b, "Pod", "a", "status.phase"), "Running");
    rig_run(b.rig, 3000);
    cr_expect_str_eq(field(&b, "Pod", "a", "status.phase"), "pods \"a\" not found");
    bench_close(&b);
}

Test(kubelet, a_simulated_pod_gets_no_address_that_is_in_use)
{
    bench_t b;
    bench_open(&b, NULL);
    rig_create(b.rig, POD("first", ""));
    wait_for(&b, "Pod", "first", "status.podIP", "10.244.3.2");
    for (int i = 0; i < 250; i++) {
        cr_assert_str_eq(rig_create(b.rig, POD("a", "")), "CREATED");
        wait_for(&b, "Pod", "a", "status.phase", "Running");
        cr_assert_str_neq(rig_field(b.rig, "status.podIP"), "10.244.3.2");
        rig_delete(b.rig, "v1", "Pod", "default", "a");
        wait_for(&b, "Pod", "a", "status.phase", "pods \"a\" not found");
    }
    bench_close(&b);
}

static void give_range(bench_t *b, const char *range) {
    CLEANUP(free_charp)
    char *json = str_printf("{\"spec\":{\"podCIDR\":\"%s\",\"podCIDRs\":[\"%s\"]}}", range, range);
    cr_expect_str_eq(rig_patch(b->rig, "v1", "Node", NULL, "n1", NULL, API__PATCH__TYPE__MERGE,
                               json),
                     "CONFIGURED");
}
static const char *wanted_range(bench_t *b) {
    field(b, "Node", "n1", "metadata.name");
    return b->rig->err ? "" : or_empty(object_annotation(b->rig->obj, NODE_RANGE_WANTED));
}

// Somebody deletes the Node object while the node runs pods.
Test(kubelet, a_node_made_anew_asks_for_the_range_that_its_pods_have)
{
    bench_t b = {.rig = rig_new(7), .args.simulated = true};
    why_t why;
    cr_assert_eq(sim_spawn(b.rig->sim, "n1", "n1", &kubelet_actor, "n1", &b.args, &why), ERR_OK);
    wait_for(&b, "Node", "n1", "metadata.name", "n1");
    cr_expect_str_eq(wanted_range(&b), "");
    give_range(&b, "10.244.5.0/24");
    cr_expect_str_eq(rig_create(b.rig, POD("a", "")), "CREATED");
    wait_for(&b, "Pod", "a", "status.podIP", "10.244.5.2");
    rig_delete(b.rig, "v1", "Node", NULL, "n1");
    for (int i = 0; i < 50 && !*wanted_range(&b); i++) rig_run(b.rig, 100);
    cr_assert_str_eq(wanted_range(&b), "10.244.5.0/24");
    // It gets another one all the same: its pods must not keep addresses that lead elsewhere.
    give_range(&b, "10.244.6.0/24");
    wait_for(&b, "Pod", "a", "status.podIP", "10.244.6.3");
    wait_for(&b, "Pod", "a", "status.containerStatuses[0].ready", "true");
    bench_close(&b);
}

// Its watch sees every write.
Test(kubelet, a_pod_that_starts_at_once_is_told_of_once)
{
    bench_t b;
    bench_open(&b, NULL);
    wait_for(&b, "Node", "n1", "status.conditions[3].status", "True");
    rig_watch_t watch = {.api_version = "v1",
                         .kind = "Pod",
                         .ns = "default",
                         .from_revision = b.rig->revision,
                         .shows = "status.phase"};
    rig_watcher_t *pods = rig_watch(b.rig, "pods", &watch);
    cr_expect_str_eq(rig_create(b.rig, POD("a", "")), "CREATED");
    rig_run(b.rig, 5000);
    cr_expect_str_eq(rig_seen(pods), "ADDED default/a Pending\nMODIFIED default/a Running\n");
    rig_destroy(&b.rig);
    rig_watcher_free(&pods);
    ASSERT_NO_LEAKS();
}

Test(kubelet, a_pod_that_takes_its_time_is_told_of_meanwhile)
{
    bench_t b;
    bench_open(&b, &(kubelet_args_t){.sim_pull_ms = 5000});
    wait_for(&b, "Node", "n1", "status.conditions[3].status", "True");
    cr_expect_str_eq(rig_create(b.rig, POD("a", "")), "CREATED");
    rig_run(b.rig, 2000);
    cr_expect_str_eq(field(&b, "Pod", "a", "status.containerStatuses[0].state.waiting.reason"),
                     "ContainerCreating");
    cr_expect_str_eq(rig_field(b.rig, "status.phase"), "Pending");
    cr_expect_str_eq(rig_delete(b.rig, "v1", "Pod", "default", "a"), "DELETING");
    wait_for(&b, "Pod", "a", "status.phase", "pods \"a\" not found");
    bench_close(&b);
}

// A Job waits for the final phase, and keeps the pod with a finalizer until then.
Test(kubelet, a_pod_that_is_deleted_before_it_starts_fails)
{
    bench_t b;
    bench_open(&b, NULL);
    cr_expect_str_eq(rig_create(b.rig, "{kind: Pod, apiVersion: v1, metadata: {name: a, "
                                       "finalizers: [example.com/keep]}, spec: {nodeName: n1, "
                                       "volumes: [{name: v, configMap: {name: missing}}], "
                                       "containers: [{name: c, image: nginx, "
                                       "volumeMounts: [{name: v, mountPath: /v}]}]}}"),
                     "CREATED");
    wait_for(&b, "Pod", "a", "status.containerStatuses[0].state.waiting.reason",
             "ContainerCreating");
    cr_expect_str_eq(rig_delete(b.rig, "v1", "Pod", "default", "a"), "DELETING");
    wait_for(&b, "Pod", "a", "status.phase", "Failed");
    bench_close(&b);
}

Test(kubelet, a_deleted_pod_leaves_in_two_steps)
{
    bench_t b;
    bench_open(&b, NULL);
    cr_expect_str_eq(rig_create(b.rig, POD("a", "")), "CREATED");
    wait_for(&b, "Pod", "a", "status.phase", "Running");
    cr_expect_str_eq(rig_delete(b.rig, "v1", "Pod", "default", "a"), "DELETING");
    wait_for(&b, "Pod", "a", "status.phase", "pods \"a\" not found");
    bench_close(&b);
}

Test(kubelet, a_pod_does_not_show_the_usage_of_an_earlier_pod_with_its_name)
{
    bench_t b;
    bench_open(&b, NULL);
    rig_create(b.rig, POD("a", ""));
    wait_for(&b, "Pod", "a", "status.phase", "Running");
    rig_get(b.rig, "metrics.k8s.io/v1beta1", "PodMetrics", "default", "a");
    cr_assert_eq(b.rig->err, ERR_OK);
    rig_delete(b.rig, "v1", "Pod", "default", "a");
    wait_for(&b, "Pod", "a", "metadata.name", "pods \"a\" not found");
    rig_create(b.rig, POD("a", ""));
    wait_for(&b, "Pod", "a", "status.phase", "Running");
    rig_get(b.rig, "metrics.k8s.io/v1beta1", "PodMetrics", "default", "a");
    cr_expect_eq(b.rig->err, ERR_NOT_FOUND);
    for (int i = 0; i < 2; i++) { // the new container must be in two measurements
        rig_run(b.rig, 6000);
        rig_get(b.rig, "metrics.k8s.io/v1beta1", "PodMetrics", "default", "a");
    }
    cr_expect_eq(b.rig->err, ERR_OK);
    bench_close(&b);
}

static void delay_statistics(bench_t *b, uint32_t delay_ms) {
    Actor__FaultRule slow = ACTOR__FAULT_RULE__INIT;
    slow.name = slow.type = cri__list_container_stats_response__descriptor.name;
    slow.kind = ACTOR__FAULT_RULE__KIND__DELAY;
    slow.from = "runtime/n1";
    slow.to = "kubelet/n1";
    slow.delay_ms = delay_ms;
    sim_set_fault(b->rig->sim, &slow);
}

Test(kubelet, a_busy_node_still_reports_its_usage)
{
    bench_t b;
    bench_open(&b, NULL);
    rig_create(b.rig, POD("a", ""));
    wait_for(&b, "Pod", "a", "status.phase", "Running");
    delay_statistics(&b, 3500); // the first request needs two measurements
    rig_get(b.rig, "metrics.k8s.io/v1beta1", "PodMetrics", "default", "a");
    cr_expect_eq(b.rig->err, ERR_OK);

    sim_clear_faults(b.rig->sim);
    delay_statistics(&b, 7000);
    rig_run(b.rig, 15 * 1000); // an autoscaler's period
    const int64_t asked_ms = sim_now_ms(b.rig->sim);
    rig_get(b.rig, "metrics.k8s.io/v1beta1", "PodMetrics", "default", "a");
    cr_expect_eq(b.rig->err, ERR_OK);
    cr_expect_geq(sim_now_ms(b.rig->sim) - asked_ms, 7000, "it has measured again");
    bench_close(&b);
}

Test(kubelet, many_pods_run_and_go)
{
    bench_t b;
    bench_open(&b, NULL);
    arena_t arena = {0};
    for (int i = 0; i < 50; i++)
        cr_expect_str_eq(rig_create(b.rig, arena_printf(&arena, POD("p%d", ""), i)), "CREATED");
    for (int i = 0; i < 50; i++)
        wait_for(&b, "Pod", arena_printf(&arena, "p%d", i), "status.phase", "Running");
    for (int i = 0; i < 50; i++)
        rig_delete(b.rig, "v1", "Pod", "default", arena_printf(&arena, "p%d", i));
    for (int i = 0; i < 50; i++)
        wait_for(&b, "Pod", arena_printf(&arena, "p%d", i), "status.phase",
                 arena_printf(&arena, "pods \"p%d\" not found", i));
    arena_done(&arena);
    bench_close(&b);
}

Test(kubelet, a_crashing_container_is_restarted_and_counted)
{
    bench_t b;
    bench_open(&b, &(kubelet_args_t){.sim_crash = 1});
    cr_expect_str_eq(rig_create(b.rig, POD("a", "")), "CREATED");
    wait_for(&b, "Pod", "a", "status.containerStatuses[0].restartCount", "1");
    wait_for(&b, "Pod", "a", "status.containerStatuses[0].state.waiting.reason",
             "CrashLoopBackOff");
    cr_expect_str_eq(rig_field(b.rig, "status.containerStatuses[0].lastState.terminated.exitCode"),
                     "1");
    cr_expect_str_eq(rig_field(b.rig, "status.phase"), "Running");
    wait_for(&b, "Pod", "a", "status.containerStatuses[0].restartCount", "2");
    bench_close(&b);
}

Test(kubelet, a_pod_that_may_not_restart_fails)
{
    bench_t b;
    bench_open(&b, &(kubelet_args_t){.sim_crash = 1});
    cr_expect_str_eq(rig_create(b.rig, POD("a", "restartPolicy: Never, ")), "CREATED");
    wait_for(&b, "Pod", "a", "status.phase", "Failed");
    cr_expect_str_eq(rig_field(b.rig, "status.containerStatuses[0].restartCount"), "");
    cr_expect_str_eq(rig_field(b.rig, "status.containerStatuses[0].state.terminated.exitCode"),
                     "1");
    bench_close(&b);
}

// Both events of an end come before its status shows it, and no third one follows. The next look
// at everything is two minutes away, later than wait_for waits.
Test(kubelet, an_end_that_shows_later_than_it_is_told_is_not_missed)
{
    bench_t b;
    bench_open(&b, &(kubelet_args_t){.sim_crash = 1, .sim_exit_ms = 3000});
    cr_expect_str_eq(rig_create(b.rig, POD("a", "restartPolicy: Never, ")), "CREATED");
    wait_for(&b, "Pod", "a", "status.phase", "Failed");
    cr_expect_str_eq(rig_field(b.rig, "status.containerStatuses[0].state.terminated.exitCode"),
                     "1");
    bench_close(&b);
}

static void lose(bench_t *b, const char *type, int64_t for_ms) {
    Actor__FaultRule rule = ACTOR__FAULT_RULE__INIT;
    rule.name = "lost";
    rule.from = rule.to = "*";
    rule.type = type;
    sim_set_fault(b->rig->sim, &rule);
    rig_run(b->rig, for_ms);
    sim_clear_faults(b->rig->sim);
}

// Kubelet, pods and runtime are actors of their own, and what one tells another may be lost.
Test(kubelet, what_is_lost_within_a_node_is_said_again)
{
    static const char *const types[] = {"troupe.node.PodWish", "troupe.node.PodReport",
                                        "troupe.node.PodDone", "troupe.node.RuntimeState",
                                        "troupe.node.SetPodRange"};
    for (size_t i = 0; i < LENGTH_OF(types); i++) {
        bench_t b;
        bench_open(&b, NULL);
        rig_create(b.rig, POD("a", ""));
        lose(&b, types[i], 300);
        wait_for(&b, "Pod", "a", "status.phase", "Running");
        rig_delete(b.rig, "v1", "Pod", "default", "a");
        lose(&b, types[i], 300);
        wait_for(&b, "Pod", "a", "status.phase", "pods \"a\" not found");
        bench_close(&b);
    }
}

// As above, the next look at everything is later than wait_for waits.
Test(kubelet, an_end_that_nobody_hears_of_is_found)
{
    static const char *const types[] = {"troupe.node.PodOwns", "troupe.node.ContainerChange"};
    for (size_t i = 0; i < LENGTH_OF(types); i++) {
        bench_t b;
        bench_open(&b, &(kubelet_args_t){.sim_crash = 1});
        rig_create(b.rig, POD("a", "restartPolicy: Never, "));
        lose(&b, types[i], 8000);
        wait_for(&b, "Pod", "a", "status.phase", "Failed");
        bench_close(&b);
    }
}

Test(kubelet, a_pod_actor_that_dies_goes_on_with_what_runs)
{
    bench_t b;
    bench_open(&b, NULL);
    cr_expect_str_eq(rig_create(b.rig, POD("a", "")), "CREATED");
    wait_for(&b, "Pod", "a", "status.phase", "Running");
    char *address = str_printf("pod/default.a.%s", rig_field(b.rig, "metadata.uid"));
    char *id = str_dup(rig_field(b.rig, "status.containerStatuses[0].containerID"));
    sim_kill(b.rig->sim, address, "test");
    rig_run(b.rig, 5000);
    cr_expect_str_eq(field(&b, "Pod", "a", "status.phase"), "Running");
    cr_expect_str_eq(rig_field(b.rig, "status.containerStatuses[0].containerID"), id);
    // It is still the pod's master.
    rig_delete(b.rig, "v1", "Pod", "default", "a");
    wait_for(&b, "Pod", "a", "status.phase", "pods \"a\" not found");
    free(address);
    free(id);
    bench_close(&b);
}

// Seen by a watch of its own: not for a moment.
Test(kubelet, a_node_whose_kubelet_starts_again_stays_ready)
{
    bench_t b;
    bench_open(&b, NULL);
    wait_for(&b, "Node", "n1", "status.conditions[3].status", "True");
    rig_watch_t watch = {.api_version = "v1",
                         .kind = "Node",
                         .from_revision = b.rig->revision,
                         .resumes = true,
                         .shows = "status.conditions[3].status"};
    rig_watcher_t *nodes = rig_watch(b.rig, "nodes", &watch);
    // As containerd does, the new runtime takes a moment before it says how it is.
    Actor__FaultRule slow = {PROTOBUF_C_MESSAGE_INIT(&actor__fault_rule__descriptor)};
    slow.name = "slow";
    slow.kind = ACTOR__FAULT_RULE__KIND__DELAY;
    slow.from = "runtime/n1";
    slow.probability = 1;
    slow.delay_ms = 300;
    sim_set_fault(b.rig->sim, &slow);
    for (int i = 0; i < 3; i++) {
        sim_kill(b.rig->sim, "kubelet/n1", "test");
        rig_run(b.rig, 7000);
    }
    const char *seen = rig_seen(nodes);
    cr_expect(!strstr(seen, "False") && !strstr(seen, "Unknown"), "%s", seen);
    rig_destroy(&b.rig);
    rig_watcher_free(&nodes);
    ASSERT_NO_LEAKS();
}

// As documented for Kubernetes ("Advertise Extended Resources for a Node").
Test(kubelet, a_resource_that_a_user_adds_to_the_capacity_is_allocatable_and_stays)
{
    bench_t b;
    bench_open(&b, NULL);
    wait_for(&b, "Node", "n1", "status.conditions[3].status", "True");
    rig_patch(b.rig, "v1", "Node", NULL, "n1", "status", API__PATCH__TYPE__STRATEGIC,
              "{\"status\":{\"capacity\":{\"example.com/gpu\":\"4\"}}}");
    wait_for(&b, "Node", "n1", "status.allocatable.example.com/gpu", "4");
    sim_kill(b.rig->sim, "kubelet/n1", "test"); // it reports anew
    rig_run(b.rig, 2000);
    cr_expect_str_eq(field(&b, "Node", "n1", "status.capacity.example.com/gpu"), "4");
    cr_expect_str_eq(field(&b, "Node", "n1", "status.allocatable.example.com/gpu"), "4");
    rig_patch(b.rig, "v1", "Node", NULL, "n1", "status", API__PATCH__TYPE__STRATEGIC,
              "{\"status\":{\"capacity\":{\"example.com/gpu\":null}}}");
    wait_for(&b, "Node", "n1", "status.allocatable.example.com/gpu", "");
    bench_close(&b);
}

#define PORTS "containers: [{name: c, image: nginx, ports: [{containerPort: 80, hostPort: 80}]}]}}"
Test(kubelet, a_pod_whose_port_is_in_use_on_the_node_fails)
{
    bench_t b;
    bench_open(&b, NULL);
    cr_expect_str_eq(rig_create(b.rig, "{kind: Pod, apiVersion: v1, metadata: {name: a}, spec: "
                                       "{nodeName: n1, " PORTS),
                     "CREATED");
    wait_for(&b, "Pod", "a", "status.phase", "Running");
    cr_expect_str_eq(rig_create(b.rig, "{kind: Pod, apiVersion: v1, metadata: {name: b}, spec: "
                                       "{nodeName: n1, " PORTS),
                     "CREATED");
    wait_for(&b, "Pod", "b", "status.phase", "Failed");
    cr_expect_str_eq(rig_field(b.rig, "status.reason"), "NodePorts");
    cr_expect_str_eq(rig_field(b.rig, "status.message"),
                     "Pod was rejected: Predicate NodePorts failed: node(s) didn't have free ports "
                     "for the requested pod ports");
    // A controller would replace it at once, without end.
    cr_expect_str_eq(rig_create(b.rig, "{kind: Pod, apiVersion: v1, metadata: {name: d}, spec: "
                                       "{nodeName: n1, " PORTS),
                     "CREATED");
    rig_run(b.rig, 500);
    cr_expect_str_eq(field(&b, "Pod", "d", "status.phase"), "Pending");
    wait_for(&b, "Pod", "d", "status.phase", "Failed");
    sim_kill(b.rig->sim, "kubelet/n1", "test"); // what runs was taken before
    rig_run(b.rig, 5000);
    cr_expect_str_eq(field(&b, "Pod", "a", "status.phase"), "Running");
    cr_expect_str_eq(field(&b, "Pod", "b", "status.phase"), "Failed");
    cr_expect_str_eq(rig_delete(b.rig, "v1", "Pod", "default", "a"), "DELETING");
    rig_run(b.rig, 5000);
    cr_expect_str_eq(rig_delete(b.rig, "v1", "Pod", "default", "b"), "DELETED");
    cr_expect_str_eq(rig_create(b.rig, "{kind: Pod, apiVersion: v1, metadata: {name: c}, spec: "
                                       "{nodeName: n1, " PORTS),
                     "CREATED");
    wait_for(&b, "Pod", "c", "status.phase", "Running");
    bench_close(&b);
}

// The label is written to the node just before the pod: the kubelet may receive the pod first.
Test(kubelet, pods_that_wait_for_their_refusal_cost_nothing_and_delay_no_other_namespace)
{
    enum { PODS = 100 };
    bench_t b;
    bench_open(&b, NULL);
    wait_for(&b, "Node", "n1", "status.conditions[3].status", "True");
    for (int i = 0; i < PODS; i++)
        rig_create(b.rig, arena_printf(&b.rig->arena, POD("p%d", "nodeSelector: {a: b}, "), i));
    rig_run(b.rig, 1000);
    char *trace;
    size_t trace_len, deliveries = 0;
    FILE *out = open_memstream(&trace, &trace_len);
    sim_trace_to(b.rig->sim, out);
    rig_run(b.rig, 5000);
    sim_trace_to(b.rig->sim, NULL);
    fclose(out);
    for (size_t i = 0; i < trace_len; i++) deliveries += trace[i] == '\n';
    free(trace);
    cr_expect_lt(deliveries, 5 * PODS, "%zu deliveries", deliveries);
    rig_create(b.rig, POD("other, namespace: kube-public", "nodeSelector: {a: b}, "));
    rig_run(b.rig, 200);
    rig_get(b.rig, "v1", "Pod", "kube-public", "other");
    cr_expect_str_eq(rig_field(b.rig, "status.reason"), "NodeAffinity");
    cr_expect_str_eq(field(&b, "Pod", "p50", "status.phase"), "Pending");
    wait_for(&b, "Pod", "p50", "status.reason", "NodeAffinity");
    bench_close(&b);
}

Test(kubelet, a_pod_that_selects_a_label_written_a_moment_ago_is_taken)
{
    bench_t b;
    bench_open(&b, NULL);
    wait_for(&b, "Node", "n1", "status.conditions[3].status", "True");
    Actor__FaultRule late = {PROTOBUF_C_MESSAGE_INIT(&actor__fault_rule__descriptor)};
    late.name = late.type = "troupe.api.WatchEvents";
    late.kind = ACTOR__FAULT_RULE__KIND__DELAY;
    late.from = "apiserver/*";
    late.to = "kubelet/n1";
    late.probability = 1;
    late.delay_ms = 1000;
    sim_set_fault(b.rig->sim, &late);
    rig_patch(b.rig, "v1", "Node", NULL, "n1", NULL, API__PATCH__TYPE__MERGE,
              "{\"metadata\":{\"labels\":{\"disk\":\"fast\"}}}");
    sim_clear_faults(b.rig->sim);
    cr_expect_str_eq(rig_create(b.rig, POD("a", "nodeSelector: {disk: fast}, ")), "CREATED");
    cr_expect_str_eq(rig_create(b.rig, POD("b", "nodeSelector: {disk: slow}, ")), "CREATED");
    wait_for(&b, "Pod", "a", "status.phase", "Running");
    wait_for(&b, "Pod", "b", "status.reason", "NodeAffinity");
    bench_close(&b);
}

#define UNREADY "{\"status\": {\"conditions\": [{\"type\": \"Ready\", \"status\": \"False\"}]}}"
Test(kubelet, a_pod_that_was_given_up_while_its_node_was_silent_is_ready_again)
{
    bench_t b;
    bench_open(&b, NULL);
    cr_expect_str_eq(rig_create(b.rig, POD("a", "")), "CREATED");
    wait_for(&b, "Pod", "a", "status.conditions[2].status", "True");
    rig_patch(b.rig, "v1", "Pod", "default", "a", "status", API__PATCH__TYPE__STRATEGIC, UNREADY);
    cr_expect_str_eq(rig_field(b.rig, "status.conditions[2].status"), "False");
    wait_for(&b, "Pod", "a", "status.conditions[2].status", "True");
    bench_close(&b);
}

// Seen in the live matrix: the controllers gave up a node that had just come back, after its report
// was written and before the kubelet heard that it was: the answer came late, from another API
// server than the news. The node stayed so until the next report, minutes later.
Test(kubelet, a_node_that_is_given_up_while_it_reports_contradicts)
{
    static const char *const servers[] = {"apiserver/m1", "apiserver/m2", "apiserver/m3"};
    bench_t b;
    why_t why;
    bench_open(&b, NULL);
    for (size_t i = 1; i < LENGTH_OF(servers); i++) {
        const char *host = strchr(servers[i], '/') + 1;
        cr_assert_eq(sim_spawn(b.rig->sim, host, host, &apiserver_actor, host, &b.rig->args, &why),
                     ERR_OK, "%s", why.text);
    }
    Actor__FaultRule late = {PROTOBUF_C_MESSAGE_INIT(&actor__fault_rule__descriptor)};
    late.name = "late";
    late.kind = ACTOR__FAULT_RULE__KIND__DELAY;
    late.to = "kubelet/n1";
    late.type = "troupe.api.Reply";
    late.probability = 1;
    late.delay_ms = 300;
    for (size_t i = 0; i < 8 * LENGTH_OF(servers); i++) {
        wait_for(&b, "Node", "n1", "status.conditions[3].status", "True");
        late.from = (char *)servers[i % LENGTH_OF(servers)];
        sim_set_fault(b.rig->sim, &late);
        sim_kill(b.rig->sim, "kubelet/n1", "test");
        rig_run(b.rig, 50 + 100 * (int64_t)(i / LENGTH_OF(servers)));
        rig_patch(b.rig, "v1", "Node", NULL, "n1", "status", API__PATCH__TYPE__STRATEGIC, UNREADY);
        cr_expect_str_eq(rig_field(b.rig, "status.conditions[3].status"), "False");
        rig_run(b.rig, 400);
        sim_clear_faults(b.rig->sim);
    }
    wait_for(&b, "Node", "n1", "status.conditions[3].status", "True");
    bench_close(&b);
}

Test(kubelet, a_runtime_that_dies_loses_a_simulated_pod_which_is_made_anew)
{
    bench_t b;
    bench_open(&b, NULL);
    cr_expect_str_eq(rig_create(b.rig, POD("a", "")), "CREATED");
    wait_for(&b, "Pod", "a", "status.phase", "Running");
    sim_kill(b.rig->sim, "runtime/n1", "test");
    wait_for(&b, "Pod", "a", "status.containerStatuses[0].restartCount", "1");
    wait_for(&b, "Pod", "a", "status.containerStatuses[0].ready", "true");
    bench_close(&b);
}

// Tells the pod actor to look at the runtime.
static void look_now(bench_t *b) {
    arena_t arena = {0};
    rig_get(b->rig, "v1", "Pod", "default", "a");
    Node__PodLook look = {.base.descriptor = &node__pod_look__descriptor};
    sim_tell(b->rig->sim, "kubelet/n1",
             arena_printf(&arena, "pod/default.a.%s", rig_field(b->rig, "metadata.uid")),
             &look.base);
    arena_done(&arena);
}

// Simulator, three masters, seed 1: the sandbox that was being made showed up as not ready, was
// stopped as if it were dead, and the container that had just started in it began anew.
Test(kubelet, a_look_while_a_sandbox_is_made_does_not_take_it_for_a_dead_one)
{
    bench_t b;
    bench_open(&b, NULL);
    wait_for(&b, "Node", "n1", "status.conditions[3].status", "True");
    rig_run(b.rig, 5000);
    cr_expect_str_eq(rig_create(b.rig, POD("a", "")), "CREATED");
    for (int i = 0; i < 30; i++) {
        rig_run(b.rig, 5);
        look_now(&b);
    }
    wait_for(&b, "Pod", "a", "status.phase", "Running");
    rig_run(b.rig, 5000);
    cr_expect_str_eq(field(&b, "Pod", "a", "status.containerStatuses[0].restartCount"), "");
    bench_close(&b);
}

Test(kubelet, a_look_during_a_slow_look_follows_it_without_polling)
{
    bench_t b;
    bench_open(&b, NULL);
    rig_create(b.rig, POD("a", ""));
    wait_for(&b, "Pod", "a", "status.phase", "Running");
    rig_run(b.rig, 5000);
    Actor__FaultRule slow = ACTOR__FAULT_RULE__INIT;
    slow.name = "slow";
    slow.from = "pod/*";
    slow.to = "runtime/*";
    slow.type = "runtime.v1.ListContainersRequest";
    slow.kind = ACTOR__FAULT_RULE__KIND__DELAY;
    slow.delay_ms = 20 * 1000;
    sim_set_fault(b.rig->sim, &slow);
    look_now(&b);
    uint64_t first = sim_wakeups(b.rig->sim, "n1");
    rig_run(b.rig, 9000);
    uint64_t second = sim_wakeups(b.rig->sim, "n1");
    look_now(&b);
    rig_run(b.rig, 9000);
    cr_expect_lt(sim_wakeups(b.rig->sim, "n1") - second, second - first + 10);

    char *story;
    size_t len, lists = 0;
    FILE *out = open_memstream(&story, &len);
    sim_clear_faults(b.rig->sim);
    sim_trace_to(b.rig->sim, out);
    rig_run(b.rig, 3000);
    sim_trace_to(b.rig->sim, NULL);
    fclose(out);
    for (char *rest = story, *line; (line = strsep(&rest, "\n"));)
        lists += strstr(line, "pod/") && strstr(line, "ListContainersResponse");
    free(story);
    cr_expect_eq(lists, 2, "%zu looks", lists);
    bench_close(&b);
}

Test(kubelet, a_kubelet_that_starts_again_adopts_what_runs)
{
    bench_t b = {.rig = rig_new(7)};
    arena_t arena = {0};
    b.args = (kubelet_args_t){.simulated = true, .has_runtime = true, .pod_range = "10.244.3.0/24"};
    kubelet_args_t runtime = kubelet_args_filled(&arena, &b.args, "n1");
    why_t why;
    cr_assert_eq(sim_spawn(b.rig->sim, "n1", "n1", &runtime_sim_actor, "n1", &runtime, &why), 0);
    cr_assert_eq(sim_spawn(b.rig->sim, "n1", "n1", &kubelet_actor, "n1", &b.args, &why), 0);
    cr_expect_str_eq(rig_create(b.rig, POD("a", "")), "CREATED");
    wait_for(&b, "Pod", "a", "status.containerStatuses[0].ready", "true");
    const char *id =
        arena_strdup(&arena, rig_field(b.rig, "status.containerStatuses[0].containerID"));
    sim_kill(b.rig->sim, "kubelet/n1", "test");
    rig_run(b.rig, 5000);
    cr_expect_str_eq(field(&b, "Pod", "a", "status.containerStatuses[0].containerID"), id);
    cr_expect_str_eq(rig_field(b.rig, "status.containerStatuses[0].restartCount"), "");
    arena_done(&arena);
    bench_close(&b);
}

static void list_only_one_pod(actor_t *me, const message_t *msg, const void *body) {
    const Cri__ListPodSandboxRequest *sandboxes = body;
    const Cri__ListContainersRequest *containers = body;
    bool is_of_pod = strstr(msg->type, "Sandbox")
                         ? sandboxes->filter && sandboxes->filter->n_label_selector
                         : containers->filter != NULL;
    if (!is_of_pod) return actor_fail(me, msg, ERR_TOO_LARGE, "the answer is too large");
    for (const handler_t *h = runtime_sim_actor.handlers; h->type; h++)
        if (streq(h->type->name, msg->type)) h->handle(me, msg, body);
}

Test(kubelet, pods_start_stay_and_end_while_the_lists_of_the_runtime_are_too_large)
{
    handler_t handlers[64] = {0};
    actor_def_t crowded = runtime_sim_actor;
    for (size_t i = 0; crowded.handlers[i].type; i++) {
        handlers[i] = crowded.handlers[i];
        if (handlers[i].type == &cri__list_pod_sandbox_request__descriptor ||
            handlers[i].type == &cri__list_containers_request__descriptor)
            handlers[i].handle = list_only_one_pod;
    }
    crowded.handlers = handlers;
    bench_t b = {.rig = rig_new(7)};
    arena_t arena = {0};
    b.args = (kubelet_args_t){.simulated = true, .has_runtime = true, .pod_range = "10.244.3.0/24"};
    kubelet_args_t runtime = kubelet_args_filled(&arena, &b.args, "n1");
    cr_assert_eq(sim_spawn(b.rig->sim, "n1", "n1", &crowded, "n1", &runtime, NULL), 0);
    cr_assert_eq(sim_spawn(b.rig->sim, "n1", "n1", &kubelet_actor, "n1", &b.args, NULL), 0);
    rig_create(b.rig, POD("a", ""));
    wait_for(&b, "Pod", "a", FIRST "ready", "true");
    const char *id = arena_strdup(&arena, rig_field(b.rig, FIRST "containerID"));
    sim_kill(b.rig->sim, "kubelet/n1", "test");
    rig_run(b.rig, 5000);
    cr_expect_str_eq(field(&b, "Pod", "a", FIRST "containerID"), id);
    rig_delete(b.rig, "v1", "Pod", "default", "a");
    wait_for(&b, "Pod", "a", "status.phase", "pods \"a\" not found");
    arena_done(&arena);
    bench_close(&b);
}

Test(kubelet, faults_of_the_runtime_are_survived)
{
    bench_t b;
    bench_open(&b, &(kubelet_args_t){.sim_fault = 0.3});
    arena_t arena = {0};
    for (int i = 0; i < 10; i++)
        cr_expect_str_eq(rig_create(b.rig, arena_printf(&arena, POD("p%d", ""), i)), "CREATED");
    for (int i = 0; i < 10; i++) {
        const char *name = arena_printf(&arena, "p%d", i);
        for (int tries = 0; tries < 20 && !streq(field(&b, "Pod", name, "status.phase"), "Running");
             tries++)
            rig_run(b.rig, 30000);
        cr_expect_str_eq(field(&b, "Pod", name, "status.phase"), "Running");
    }
    arena_done(&arena);
    bench_close(&b);
}

Test(kubelet, an_init_container_that_does_not_end_holds_the_pod_back)
{
    bench_t b;
    bench_open(&b, NULL);
    cr_expect_str_eq(rig_create(b.rig, POD("a", "initContainers: [{name: i, image: busybox}], ")),
                     "CREATED");
    wait_for(&b, "Pod", "a", "status.initContainerStatuses[0].started", "true");
    rig_run(b.rig, 10000);
    cr_expect_str_eq(field(&b, "Pod", "a", "status.phase"), "Pending");
    cr_expect_str_eq(rig_field(b.rig, "status.containerStatuses[0].state.waiting.reason"),
                     "PodInitializing");
    cr_expect_str_eq(rig_field(b.rig, "status.conditions[1].message"),
                     "containers with incomplete status: [i]");
    bench_close(&b);
}

// A pod that has `extra` in its container.
static void create_with(bench_t *b, const char *extra) {
    arena_t arena = {0};
    cr_expect_str_eq(rig_create(b->rig,
                                arena_printf(&arena,
                                             "{kind: Pod, apiVersion: v1, metadata: {name: a}, "
                                             "spec: {nodeName: n1, containers: [{name: c, image: "
                                             "nginx, %s}]}}",
                                             extra)),
                     "CREATED");
    arena_done(&arena);
}

#define CHILD_FOR(seconds) \
    "livenessProbe: {failureThreshold: 1, exec: {command: [leave-child, '" seconds "']}}"

Test(kubelet, an_exec_probe_without_an_answer_fails_unless_the_runtime_hangs)
{
    static const struct {
        const char *probe;
        bool runtime_hangs;
        const char *restarts;
    } rows[] = {
        {CHILD_FOR("600"), false, "1"},
        {CHILD_FOR("600"), true, ""},
        {CHILD_FOR("12"), false, ""},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        bench_t b;
        bench_open(&b, NULL);
        create_with(&b, rows[i].probe);
        wait_for(&b, "Pod", "a", "status.containerStatuses[0].ready", "true");
        if (rows[i].runtime_hangs)
            lose(&b, "runtime.v1.ContainerStatusRequest", 180 * 1000);
        else
            rig_run(b.rig, 180 * 1000);
        rig_run(b.rig, 10 * 1000);
        cr_expect_str_eq(field(&b, "Pod", "a", "status.containerStatuses[0].restartCount"),
                         rows[i].restarts, "row %zu", i);
        bench_close(&b);
    }
}

// Restarting containerd restarted healthy containers.
Test(kubelet, a_runtime_that_cannot_probe_makes_no_container_unhealthy)
{
    static const char *const probes[] = {"exec: {command: [x]}", "httpGet: {port: 80}"};
    static const char *const requests[] = {"runtime.v1.ExecSyncRequest", "troupe.node.Probe"};
    for (size_t i = 0; i < LENGTH_OF(probes); i++) {
        bench_t b;
        arena_t arena = {0};
        bench_open(&b, NULL);
        create_with(&b, arena_printf(&arena, "livenessProbe: {periodSeconds: 1, %s}", probes[i]));
        wait_for(&b, "Pod", "a", "status.containerStatuses[0].ready", "true");
        lose(&b, requests[i], 120 * 1000);
        rig_run(b.rig, 20 * 1000);
        cr_expect_str_eq(field(&b, "Pod", "a", "status.containerStatuses[0].restartCount"), "");
        cr_expect_str_eq(rig_field(b.rig, "status.containerStatuses[0].ready"), "true");
        arena_done(&arena);
        bench_close(&b);
    }
}

Test(kubelet, a_container_is_not_ready_before_its_startup_probe_succeeds)
{
    bench_t b;
    bench_open(&b, NULL);
    create_with(&b, "startupProbe: {initialDelaySeconds: 20, httpGet: {port: 80}}");
    rig_run(b.rig, 15 * 1000);
    cr_expect_str_eq(field(&b, "Pod", "a", "status.phase"), "Running");
    cr_expect_str_neq(rig_field(b.rig, "status.containerStatuses[0].ready"), "true");
    wait_for(&b, "Pod", "a", "status.containerStatuses[0].ready", "true");
    bench_close(&b);
}

Test(kubelet, a_container_is_ready_once_its_post_start_hook_has_ended)
{
    bench_t b;
    bench_open(&b, NULL);
    create_with(&b, "lifecycle: {postStart: {sleep: {seconds: 20}}}");
    rig_run(b.rig, 15 * 1000);
    cr_expect_str_eq(field(&b, "Pod", "a", "status.containerStatuses[0].state.waiting.reason"),
                     "ContainerCreating");
    rig_run(b.rig, 10 * 1000);
    cr_expect_str_eq(field(&b, "Pod", "a", "status.containerStatuses[0].ready"), "true");
    bench_close(&b);
}

Test(kubelet, a_hook_may_sleep_for_no_time)
{
    bench_t b;
    bench_open(&b, NULL);
    create_with(&b, "lifecycle: {postStart: {sleep: {seconds: 0}}}");
    wait_for(&b, "Pod", "a", "status.containerStatuses[0].ready", "true");
    bench_close(&b);
}

Test(kubelet, a_container_whose_post_start_hook_fails_is_restarted)
{
    bench_t b;
    bench_open(&b, NULL);
    create_with(&b, "lifecycle: {postStart: {tcpSocket: {port: 80}}}");
    wait_for(&b, "Pod", "a", "status.containerStatuses[0].restartCount", "1");
    cr_expect_str_eq(rig_field(b.rig, "status.containerStatuses[0].ready"), "");
    bench_close(&b);
}

static void count_runs(void *arg, const char *node, const char *pod, const char *uid, bool runs) {
    *(int *)arg += runs ? 1 : -1;
}

Test(kubelet, a_forced_deletion_ends_the_grace_period_of_an_earlier_one)
{
    bench_t b;
    int running = 0;
    bench_open(&b, &(kubelet_args_t){.sim_runs = count_runs, .sim_runs_arg = &running});
    create_with(&b, "lifecycle: {preStop: {sleep: {seconds: 30}}}");
    wait_for(&b, "Pod", "a", "status.phase", "Running");
    rig_delete(b.rig, "v1", "Pod", "default", "a");
    rig_run(b.rig, 5000);
    cr_expect_eq(running, 1);
    Api__Delete forced = API__DELETE__INIT;
    forced.has_grace = true;
    rig_delete_with(b.rig, "v1", "Pod", "default", "a", &forced);
    rig_run(b.rig, 5000);
    cr_expect_eq(running, 0);
    bench_close(&b);
}

Test(kubelet, a_forced_deletion_also_ends_a_terminating_pod_with_data)
{
    bench_t b;
    int running = 0;
    bench_open(&b, &(kubelet_args_t){.sim_runs = count_runs, .sim_runs_arg = &running});
    rig_create(b.rig, SCRIPTED("stop-time: 1h",
                               "terminationGracePeriodSeconds: 9000, "
                               "volumes: [{name: v, hostPath: {path: /data}}], ",
                               ", volumeMounts: [{name: v, mountPath: /v}]"));
    wait_for(&b, "Pod", "a", "status.phase", "Running");
    rig_delete(b.rig, "v1", "Pod", "default", "a");
    rig_run(b.rig, 5000);
    cr_expect_eq(running, 1);
    Api__Delete forced = API__DELETE__INIT;
    forced.has_grace = true;
    rig_delete_with(b.rig, "v1", "Pod", "default", "a", &forced);
    rig_run(b.rig, 5000);
    cr_expect_eq(running, 0);
    bench_close(&b);
}

Test(kubelet, a_pod_that_waits_for_a_volume_is_deleted_at_once)
{
    bench_t b;
    bench_open(&b, NULL);
    rig_create(b.rig, "{kind: Pod, apiVersion: v1, metadata: {name: a}, spec: {nodeName: n1, "
                      "volumes: [{name: v, configMap: {name: missing}}], containers: [{name: c, "
                      "image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]}}");
    rig_run(b.rig, 70 * 1000); // the back-off is at its longest
    cr_expect_str_eq(rig_delete(b.rig, "v1", "Pod", "default", "a"), "DELETING");
    rig_run(b.rig, 3000);
    cr_expect_str_eq(field(&b, "Pod", "a", "status.phase"), "pods \"a\" not found");
    bench_close(&b);
}

Test(kubelet, an_ephemeral_container_gets_variables_from_a_config_map)
{
    bench_t b;
    bench_open(&b, NULL);
    rig_create(b.rig, "{kind: ConfigMap, apiVersion: v1, metadata: {name: m}, data: {A: b}}");
    rig_create(b.rig, POD("a", ""));
    wait_for(&b, "Pod", "a", "status.phase", "Running");
    rig_patch(b.rig, "v1", "Pod", "default", "a", "ephemeralcontainers", API__PATCH__TYPE__MERGE,
              "{\"spec\":{\"ephemeralContainers\":[{\"name\":\"e\",\"image\":\"i\","
              "\"envFrom\":[{\"configMapRef\":{\"name\":\"m\"}}]}]}}");
    wait_for(&b, "Pod", "a", "status.ephemeralContainerStatuses[0].imageID", "i");
    bench_close(&b);
}

#define NEW_IMAGE "{\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"new\"}]}}"

Test(kubelet, a_pull_that_takes_too_long_gets_more_time)
{
    enum { MINUTE_MS = 60 * 1000 };
    bench_t b;
    bench_open(&b, NULL);
    rig_create(b.rig, SCRIPTED("pull-time: 45m", "", ""));
    rig_run(b.rig, 30 * MINUTE_MS + 5000);
    const char *message = field(&b, "Pod", "a", FIRST "state.waiting.message");
    cr_expect(strstr(message, "has not ended within 30 minutes"), "%s", message);
    rig_run(b.rig, 46 * MINUTE_MS);
    cr_expect_str_eq(field(&b, "Pod", "a", "status.phase"), "Running");
    bench_close(&b);
}

Test(kubelet, another_image_ends_a_back_off)
{
    bench_t b;
    bench_open(&b, NULL);
    create_with(&b, "command: ['false']");
    rig_run(b.rig, 200 * 1000);
    rig_patch(b.rig, "v1", "Pod", "default", "a", NULL, API__PATCH__TYPE__STRATEGIC, NEW_IMAGE);
    rig_run(b.rig, 5000);
    cr_expect_str_eq(field(&b, "Pod", "a", "status.containerStatuses[0].image"), "new");
    bench_close(&b);
}

Test(kubelet, a_container_that_may_not_restart_gets_another_image)
{
    bench_t b;
    bench_open(&b, NULL);
    rig_create(b.rig, POD("a", "restartPolicy: Never, "));
    wait_for(&b, "Pod", "a", "status.phase", "Running");
    rig_patch(b.rig, "v1", "Pod", "default", "a", NULL, API__PATCH__TYPE__STRATEGIC, NEW_IMAGE);
    wait_for(&b, "Pod", "a", "status.containerStatuses[0].image", "new");
    bench_close(&b);
}

Test(kubelet, a_waiting_container_starts_with_the_image_that_it_has_by_then)
{
    bench_t b;
    bench_open(&b, NULL);
    create_with(&b, "envFrom: [{configMapRef: {name: m}}]");
    wait_for(&b, "Pod", "a", "status.containerStatuses[0].state.waiting.reason",
             "CreateContainerConfigError");
    rig_patch(b.rig, "v1", "Pod", "default", "a", NULL, API__PATCH__TYPE__STRATEGIC, NEW_IMAGE);
    rig_create(b.rig, "{kind: ConfigMap, apiVersion: v1, metadata: {name: m}}");
    wait_for(&b, "Pod", "a", "status.phase", "Running");
    cr_expect_str_eq(rig_field(b.rig, "status.containerStatuses[0].image"), "new");
    bench_close(&b);
}

// The first container exits while it is probed.
Test(kubelet, a_late_probe_result_does_not_shorten_the_next_initial_delay)
{
    bench_t b;
    bench_open(&b, NULL);
    create_with(&b, "command: [sleep, '22'], readinessProbe: {initialDelaySeconds: 20, "
                    "periodSeconds: 1, timeoutSeconds: 10, exec: {command: [leave-child, '4']}}");
    wait_for(&b, "Pod", "a", "status.containerStatuses[0].restartCount", "1");
    rig_run(b.rig, 15 * 1000);
    cr_expect_str_eq(field(&b, "Pod", "a", "status.containerStatuses[0].ready"), "");
    bench_close(&b);
}

Test(kubelet, a_pod_names_the_readiness_gate_that_it_waits_for)
{
    bench_t b;
    bench_open(&b, NULL);
    rig_create(b.rig, POD("a", "readinessGates: [{conditionType: a.test/b}], "));
    wait_for(&b, "Pod", "a", "status.conditions[2].message",
             "corresponding condition of pod readiness gate \"a.test/b\" does not exist.");
    bench_close(&b);
}

// ---- tokens -------------------------------------------------------------------------------------
// How often a pod has asked for a token, from the simulation's trace.
static size_t token_requests(FILE *trace, char *const *text) {
    size_t count = 0;
    fflush(trace);
    for (const char *line = *text; line && *line; line = strchr(line, '\n')) {
        if (*line == '\n') line++;
        size_t len = strcspn(line, "\n");
        count += memmem(line, len, "pod/default.a", 13) && memmem(line, len, "api.Create", 10) &&
                 !memmem(line, len, "api.CreateR", 11);
    }
    return count;
}

Test(kubelet, a_token_is_renewed_when_four_fifths_of_its_time_are_over)
{
    char dir[] = "/tmp/kubelet-token-XXXXXX";
    pki_ca_t *ca;
    why_t why;
    cr_assert_not_null(mkdtemp(dir));
    cr_assert_eq(pki_open_or_create(dir, &ca, &why), ERR_OK, "%s", why.text);
    pki_close(&ca);
    apiserver_args_t apiserver = apiserver_args_default;
    apiserver.pki_dir = dir;
    bench_t b;
    bench_open_with(&b, NULL, &apiserver);
    char *text = NULL;
    size_t len = 0;
    FILE *trace = open_memstream(&text, &len);
    wait_for(&b, "Node", "n1", "status.conditions[3].status", "True");
    rig_create(b.rig, "{kind: ServiceAccount, apiVersion: v1, metadata: {name: default}}");
    sim_skew(b.rig->sim, "n1", -3600L * 1000, 0); // the node's clock is behind
    sim_trace_to(b.rig->sim, trace);
    cr_expect_str_eq(
        rig_create(
            b.rig,
            POD("a",
                "automountServiceAccountToken: false, volumes: [{name: t, projected: {sources: "
                "[{}, {serviceAccountToken: {path: token, "
                "expirationSeconds: 600}}]}}], ")),
        "CREATED");
    wait_for(&b, "Pod", "a", "status.phase", "Running");
    cr_expect_eq(token_requests(trace, &text), 1);
    rig_run(b.rig, 470 * 1000);
    cr_expect_eq(token_requests(trace, &text), 1, "it is still good");
    rig_run(b.rig, 20 * 1000);
    cr_expect_eq(token_requests(trace, &text), 2);
    sim_trace_to(b.rig->sim, NULL);
    fclose(trace);
    free(text);
    host_remove_folder(dir);
    bench_close(&b);
}

// ---- resizes ------------------------------------------------------------------------------------
#define SIZED(name, extra, cpu, memory)                                             \
    "{kind: Pod, apiVersion: v1, metadata: {name: " name "}, spec: {nodeName: n1, " \
    "terminationGracePeriodSeconds: 1, containers: [{name: c, image: nginx, " extra \
    "resources: {requests: {cpu: " cpu "}, limits: {memory: " memory "}}}]}}"
#define SIZE(cpu, memory)                                                      \
    "{\"spec\":{\"containers\":[{\"name\":\"c\",\"resources\":{\"requests\":{" \
    "\"cpu\":\"" cpu "\",\"memory\":\"" memory "\"},\"limits\":{\"memory\":\"" memory "\"}}}]}}"
#define STATUS "status.containerStatuses[0]."

static const char *resize(bench_t *b, const char *name, const char *size) {
    return rig_patch(b->rig, "v1", "Pod", "default", name, "resize", API__PATCH__TYPE__STRATEGIC,
                     size);
}

static const char *resize_reason(bench_t *b, const char *name, const char *type) {
    rig_get(b->rig, "v1", "Pod", "default", name);
    const Core__PodCondition *c = pod_condition((const Core__Pod *)b->rig->obj, type);
    return !c ? "none" : is_empty(c->reason) ? "no reason" : c->reason;
}

static void wait_for_reason(bench_t *b, const char *name, const char *type, const char *wanted) {
    for (int i = 0; i < 600 && !streq(resize_reason(b, name, type), wanted); i++)
        rig_run(b->rig, 100);
    cr_assert_str_eq(resize_reason(b, name, type), wanted, "%s: %s", name, type);
}

// The runtime outlives the kubelet, as containerd does. `arena`: for its arguments.
static void open_beside_runtime(bench_t *b, arena_t *arena, const kubelet_args_t *args) {
    *b = (bench_t){.rig = rig_new(7), .args = *args};
    b->args.simulated = b->args.has_runtime = true;
    b->args.pod_range = "10.244.3.0/24";
    kubelet_args_t *runtime = ARENA_NEW(arena, kubelet_args_t);
    *runtime = kubelet_args_filled(arena, &b->args, "n1");
    why_t why;
    cr_assert_eq(sim_spawn(b->rig->sim, "n1", "n1", &runtime_sim_actor, "n1", runtime, &why), 0);
    cr_assert_eq(sim_spawn(b->rig->sim, "n1", "n1", &kubelet_actor, "n1", &b->args, &why), 0);
}

static void open_with_pod(bench_t *b, const kubelet_args_t *args, const char *pod) {
    bench_open(b, args);
    cr_expect_str_eq(rig_create(b->rig, pod), "CREATED");
    wait_for(b, "Pod", "a", "status.phase", "Running");
}

Test(kubelet, a_ready_node_whose_runtime_does_not_start_becomes_not_ready)
{
    bench_t b = {.rig = rig_new(7), .args = {.simulated = true, .has_runtime = true}};
    cr_assert_str_eq(rig_create(b.rig, "{kind: Node, apiVersion: v1, metadata: {name: n1}, status: "
                                       "{conditions: [{type: Ready, status: 'True'}]}}"),
                     "CREATED");
    why_t why;
    cr_assert_eq(sim_spawn(b.rig->sim, "n1", "n1", &kubelet_actor, "n1", &b.args, &why), 0);
    rig_run(b.rig, 4000);
    cr_expect_str_eq(field(&b, "Node", "n1", "status.conditions[3].status"), "True");
    rig_run(b.rig, 2000);
    cr_expect_str_eq(field(&b, "Node", "n1", "status.conditions[3].status"), "False");
    bench_close(&b);
}

Test(kubelet, a_pod_that_the_runtime_has_lost_runs_again_unless_its_policy_is_never)
{
    bench_t b;
    bench_open(&b, NULL);
    rig_create(b.rig, POD("once", "restartPolicy: Never, "));
    rig_create(b.rig, POD("always", ""));
    wait_for(&b, "Pod", "once", "status.phase", "Running");
    wait_for(&b, "Pod", "always", "status.phase", "Running");
    sim_kill(b.rig->sim, "kubelet/n1", "test"); // with its runtime
    wait_for(&b, "Pod", "always", STATUS "restartCount", "1");
    cr_expect_str_eq(field(&b, "Pod", "once", "status.phase"), "Failed");
    cr_expect_str_eq(rig_field(b.rig, STATUS "restartCount"), "");
    cr_expect_str_eq(rig_field(b.rig, STATUS "state.terminated.exitCode"), "137");
    bench_close(&b);
}

// Removes a container of the pod "a" from the runtime, and leaves its sandbox.
static void vanish(bench_t *b, const char *id_path, bool kills_actor) {
    const Cri__RemoveContainerRequest remove = {
        .base.descriptor = &cri__remove_container_request__descriptor,
        .container_id = strrchr(field(b, "Pod", "a", id_path), '/') + 1};
    CLEANUP(free_charp)
    char *actor = str_printf("pod/default.a.%s", rig_field(b->rig, "metadata.uid"));
    sim_tell(b->rig->sim, "kubelet/n1", "runtime/n1", &remove.base);
    rig_run(b->rig, 10);
    if (kills_actor)
        sim_kill(b->rig->sim, actor, "test");
    else
        look_now(b);
    rig_run(b->rig, 10000);
}

Test(kubelet, a_running_container_that_vanishes_has_ended_and_its_policy_applies)
{
    for (int i = 0; i < 4; i++) {
        const bool is_never = i & 1, kills_actor = i & 2;
        bench_t b;
        open_with_pod(&b, NULL, is_never ? POD("a", "restartPolicy: Never, ") : POD("a", ""));
        vanish(&b, STATUS "containerID", kills_actor);
        cr_expect_str_eq(field(&b, "Pod", "a", "status.phase"), is_never ? "Failed" : "Running");
        cr_expect_str_eq(rig_field(b.rig, STATUS "restartCount"), is_never ? "" : "1");
        cr_expect_str_eq(rig_field(b.rig, is_never ? STATUS "state.terminated.exitCode"
                                                   : STATUS "lastState.terminated.exitCode"),
                         "137");
        bench_close(&b);
    }
}

Test(kubelet, a_finished_init_container_of_a_pod_with_the_policy_never_does_not_run_again)
{
#define INIT_FIRST "status.initContainerStatuses[0]."
    for (int i = 0; i < 3; i++) {
        bench_t b;
        bench_open(&b, NULL);
        rig_create(b.rig, "{kind: Pod, apiVersion: v1, metadata: {name: a}, spec: {nodeName: n1, "
                          "restartPolicy: Never, initContainers: [{name: i, image: busybox, "
                          "command: [sleep, '1']}], "
                          "containers: [{name: c, image: nginx, envFrom: [{secretRef: {name: "
                          "late}}]}]}}");
        wait_for(&b, "Pod", "a", STATUS "state.waiting.reason", "CreateContainerConfigError");
        if (i < 2)
            vanish(&b, INIT_FIRST "containerID", i);
        else
            sim_kill(b.rig->sim, "kubelet/n1", "test"); // with its runtime
        rig_run(b.rig, 10000);
        cr_expect_str_eq(field(&b, "Pod", "a", "status.phase"), i < 2 ? "Pending" : "Failed");
        cr_expect_str_eq(rig_field(b.rig, STATUS "state.terminated.exitCode"), i < 2 ? "" : "137");
        cr_expect_str_eq(rig_field(b.rig, INIT_FIRST "restartCount"), "");
        cr_expect_str_eq(rig_field(b.rig, INIT_FIRST "state.terminated.reason"), "Completed");
        bench_close(&b);
    }
}

Test(kubelet, a_rule_that_may_restart_all_containers_repeats_no_finished_one_that_is_lost)
{
    for (int loses_all = 0; loses_all < 2; loses_all++) {
        bench_t b;
        bench_open(&b, NULL);
        rig_create(b.rig, "{kind: Pod, apiVersion: v1, metadata: {name: a}, spec: {nodeName: n1, "
                          "restartPolicy: OnFailure, containers: [{name: c, image: busybox, "
                          "command: ['true']}, {name: d, image: nginx, restartPolicy: OnFailure, "
                          "restartPolicyRules: [{action: RestartAllContainers, exitCodes: "
                          "{operator: In, values: [42]}}]}]}}");
        wait_for(&b, "Pod", "a", STATUS "state.terminated.reason", "Completed");
        rig_run(b.rig, 1000);
        if (loses_all)
            sim_kill(b.rig->sim, "kubelet/n1", "test"); // with its runtime
        else
            vanish(&b, STATUS "containerID", true);
        rig_run(b.rig, 10000);
        cr_expect_str_eq(field(&b, "Pod", "a", STATUS "restartCount"), "");
        cr_expect_str_eq(rig_field(b.rig, STATUS "state.terminated.reason"), "Completed");
        bench_close(&b);
    }
}

Test(kubelet, a_running_container_gets_another_size)
{
    bench_t b;
    open_with_pod(&b, NULL, SIZED("a", "", "100m", "64Mi"));
    cr_expect_str_eq(rig_field(b.rig, STATUS "resources.requests.cpu"), "100m");
    cr_expect_str_eq(rig_field(b.rig, STATUS "allocatedResources.memory"), "64Mi");
    char *id = str_dup(rig_field(b.rig, STATUS "containerID"));
    cr_expect_str_eq(resize(&b, "a", SIZE("200m", "1Gi")), "CONFIGURED");
    wait_for(&b, "Pod", "a", STATUS "resources.requests.cpu", "200m");
    cr_expect_str_eq(rig_field(b.rig, STATUS "resources.limits.memory"), "1Gi");
    cr_expect_str_eq(rig_field(b.rig, STATUS "allocatedResources.cpu"), "200m");
    wait_for(&b, "Pod", "a", "status.resources.requests.cpu", "200m");
    cr_expect_str_eq(rig_field(b.rig, "status.resources.limits.memory"), "1Gi");
    cr_expect_str_eq(rig_field(b.rig, STATUS "containerID"), id);
    cr_expect_str_eq(rig_field(b.rig, STATUS "restartCount"), "");
    cr_expect_str_eq(rig_field(b.rig, "status.observedGeneration"), "2");
    wait_for_reason(&b, "a", "PodResizeInProgress", "none");
    free(id);
    bench_close(&b);
}

Test(kubelet, a_resize_policy_may_demand_a_restart)
{
    bench_t b;
    open_with_pod(&b, NULL,
                  SIZED("a",
                        "resizePolicy: [{resourceName: memory, restartPolicy: "
                        "RestartContainer}], ",
                        "100m", "64Mi"));
    resize(&b, "a", SIZE("200m", "64Mi"));
    wait_for(&b, "Pod", "a", STATUS "resources.requests.cpu", "200m");
    cr_expect_str_eq(rig_field(b.rig, STATUS "restartCount"), "");
    resize(&b, "a", SIZE("200m", "32Mi"));
    wait_for(&b, "Pod", "a", STATUS "restartCount", "1");
    wait_for(&b, "Pod", "a", STATUS "ready", "true");
    cr_expect_str_eq(rig_field(b.rig, STATUS "resources.limits.memory"), "32Mi");
    // No back-off: the container has not failed.
    resize(&b, "a", SIZE("200m", "64Mi"));
    rig_run(b.rig, 5000);
    cr_expect_str_eq(field(&b, "Pod", "a", STATUS "restartCount"), "2");
    cr_expect_str_eq(field(&b, "Pod", "a", STATUS "ready"), "true");
    bench_close(&b);
}

Test(kubelet, an_init_container_is_resized_while_it_runs)
{
#define INIT_STATUS "status.initContainerStatuses[0]."
    bench_t b;
    bench_open(&b, NULL);
    cr_assert_str_eq(rig_create(b.rig, "{kind: Pod, apiVersion: v1, metadata: {name: a}, spec: {"
                                       "nodeName: n1, containers: [{name: c, image: nginx}], "
                                       "initContainers: [{name: i, image: busybox, command: "
                                       "[sleep, '600'], resources: {requests: {cpu: 100m}}}]}}"),
                     "CREATED");
    wait_for(&b, "Pod", "a", INIT_STATUS "resources.requests.cpu", "100m");
    cr_expect_str_eq(resize(&b, "a",
                            "{\"spec\":{\"initContainers\":[{\"name\":\"i\",\"resources\":{"
                            "\"requests\":{\"cpu\":\"200m\"}}}]}}"),
                     "CONFIGURED");
    wait_for(&b, "Pod", "a", INIT_STATUS "resources.requests.cpu", "200m");
    cr_expect_str_eq(rig_field(b.rig, INIT_STATUS "restartCount"), "");
    cr_expect_str_eq(rig_field(b.rig, "status.phase"), "Pending");
    bench_close(&b);
}

Test(kubelet, a_resize_waits_for_room)
{
    bench_t b;
    arena_t arena = {0};
    open_beside_runtime(&b, &arena, &(kubelet_args_t){.cpu_milli = 1000});
    cr_expect_str_eq(rig_create(b.rig, SIZED("a", "", "400m", "64Mi")), "CREATED");
    cr_expect_str_eq(rig_create(b.rig, SIZED("b", "", "400m", "64Mi")), "CREATED");
    wait_for(&b, "Pod", "a", "status.phase", "Running");
    wait_for(&b, "Pod", "b", "status.phase", "Running");
    // Admission checks only the Node object, which may be outdated.
    rig_patch(b.rig, "v1", "Node", "", "n1", "status", API__PATCH__TYPE__MERGE,
              "{\"status\":{\"allocatable\":{\"cpu\":\"2\"}}}");
    cr_assert_str_eq(resize(&b, "a", SIZE("2", "64Mi")), "CONFIGURED");
    rig_patch(b.rig, "v1", "Node", "", "n1", "status", API__PATCH__TYPE__MERGE,
              "{\"status\":{\"allocatable\":{\"cpu\":\"1\"}}}"); // the kubelet's next report
    wait_for_reason(&b, "a", "PodResizePending", "Infeasible");
    resize(&b, "a", SIZE("800m", "64Mi"));
    wait_for_reason(&b, "a", "PodResizePending", "Deferred");
    cr_expect_str_eq(field(&b, "Pod", "a", STATUS "resources.requests.cpu"), "400m");
    cr_expect_str_eq(field(&b, "Pod", "a", STATUS "allocatedResources.cpu"), "400m");
    // A new kubelet knows what it granted.
    sim_kill(b.rig->sim, "kubelet/n1", "test");
    rig_run(b.rig, 5000);
    cr_expect_str_eq(field(&b, "Pod", "a", STATUS "allocatedResources.cpu"), "400m");
    cr_expect_str_eq(resize_reason(&b, "a", "PodResizePending"), "Deferred");
    rig_delete(b.rig, "v1", "Pod", "default", "b");
    wait_for(&b, "Pod", "a", STATUS "resources.requests.cpu", "800m");
    wait_for_reason(&b, "a", "PodResizePending", "none");
    cr_expect_str_eq(rig_field(b.rig, STATUS "restartCount"), "");
    arena_done(&arena);
    bench_close(&b);
}

// The simulated container uses 16 MiB.
Test(kubelet, a_memory_limit_does_not_fall_below_what_is_in_use)
{
    bench_t b;
    open_with_pod(&b, NULL, SIZED("a", "", "100m", "64Mi"));
    resize(&b, "a", SIZE("100m", "8Mi"));
    wait_for_reason(&b, "a", "PodResizeInProgress", "Error");
    const Core__PodCondition *c =
        pod_condition((const Core__Pod *)b.rig->obj, "PodResizeInProgress");
    cr_expect_str_eq(c->message,
                     "cannot decrease memory limits: attempting to set container \"c\" memory "
                     "limit (8388608) below current usage (16777216)");
    cr_expect_str_eq(field(&b, "Pod", "a", STATUS "resources.limits.memory"), "64Mi");
    resize(&b, "a", SIZE("100m", "32Mi"));
    wait_for(&b, "Pod", "a", STATUS "resources.limits.memory", "32Mi");
    wait_for_reason(&b, "a", "PodResizeInProgress", "none");
    bench_close(&b);
}

Test(kubelet, a_resize_is_carried_out_after_a_restart)
{
    bench_t b;
    arena_t arena = {0};
    open_beside_runtime(&b, &arena, &(kubelet_args_t){0});
    cr_expect_str_eq(rig_create(b.rig, SIZED("a", "", "100m", "64Mi")), "CREATED");
    wait_for(&b, "Pod", "a", "status.phase", "Running");
    Actor__FaultRule rule = ACTOR__FAULT_RULE__INIT;
    rule.name = "lost";
    rule.from = rule.to = "*";
    rule.type = "runtime.v1.UpdateContainerResourcesRequest";
    sim_set_fault(b.rig->sim, &rule);
    resize(&b, "a", SIZE("200m", "64Mi"));
    wait_for_reason(&b, "a", "PodResizeInProgress", "no reason");
    cr_expect_str_eq(field(&b, "Pod", "a", STATUS "resources.requests.cpu"), "100m");
    sim_clear_faults(b.rig->sim);
    sim_kill(b.rig->sim, "kubelet/n1", "test");
    wait_for(&b, "Pod", "a", STATUS "resources.requests.cpu", "200m");
    cr_expect_str_eq(rig_field(b.rig, STATUS "restartCount"), "");
    arena_done(&arena);
    bench_close(&b);
}

// Each simulated container uses 16 MiB: the third one leaves less than the threshold.
Test(kubelet, memory_pressure_evicts_one_pod_and_refuses_new_ones_for_a_while)
{
    bench_t b;
    static const char *const thresholds[] = {"memory.available<100Mi"};
    bench_open(&b, &(kubelet_args_t){.memory_bytes = 140 << 20, .eviction_hard = {thresholds, 1}});
    cr_expect_str_eq(rig_create(b.rig, "{kind: PriorityClass, apiVersion: scheduling.k8s.io/v1, "
                                       "metadata: {name: high}, value: 10}"),
                     "CREATED");
    cr_expect_str_eq(rig_create(b.rig, POD("a", "priorityClassName: high, ")), "CREATED");
    cr_expect_str_eq(rig_create(b.rig, POD("b", "")), "CREATED");
    wait_for(&b, "Pod", "b", "status.phase", "Running");
    cr_expect_str_eq(field(&b, "Node", "n1", "status.conditions[0].status"), "False");
    cr_expect_str_eq(rig_create(b.rig, POD("c", "priorityClassName: high, ")), "CREATED");
    wait_for(&b, "Pod", "b", "status.containerStatuses[0].state.terminated.exitCode", "143");
    cr_expect_str_eq(rig_field(b.rig, "status.phase"), "Failed");
    cr_expect_str_eq(rig_field(b.rig, "status.reason"), "Evicted");
    cr_expect_str_eq(rig_field(b.rig, "status.message"),
                     "The node was low on resource: memory. Threshold quantity: 100Mi, available: "
                     "92Mi. The pod was using 16Mi, request is 0. ");
    cr_expect_str_eq(rig_field(b.rig, "status.conditions[5].reason"), "TerminationByKubelet");
    wait_for(&b, "Node", "n1", "status.conditions[0].reason", "KubeletHasInsufficientMemory");
    cr_expect_str_eq(rig_create(b.rig, POD("d", "")), "CREATED");
    wait_for(&b, "Pod", "d", "status.message",
             "Pod was rejected: The node had condition: [MemoryPressure]. ");
    wait_for(&b, "Node", "n1", "status.conditions[0].status", "False");
    cr_expect_str_eq(field(&b, "Pod", "a", "status.phase"), "Running");
    cr_expect_str_eq(field(&b, "Pod", "c", "status.phase"), "Running");
    cr_expect_str_eq(field(&b, "Pod", "b", "status.containerStatuses[0].state.terminated.exitCode"),
                     "143");
    bench_close(&b);
}

Test(kubelet, the_first_pod_ends_the_long_period_between_measurements)
{
    bench_t b;
    static const char *const thresholds[] = {"memory.available<100Mi"};
    bench_open(&b, &(kubelet_args_t){.memory_bytes = 110 << 20, .eviction_hard = {thresholds, 1}});
    rig_run(b.rig, 1000);
    cr_expect_str_eq(rig_create(b.rig, POD("a", "")), "CREATED");
    rig_run(b.rig, 3000);
    cr_expect_str_eq(field(&b, "Node", "n1", "status.conditions[0].reason"),
                     "KubeletHasInsufficientMemory");
    bench_close(&b);
}

// The events of the exit went to the earlier agent, and containerd's status lags behind them.
Test(kubelet, a_stopped_container_is_checked_until_it_shows_as_exited)
{
    bench_t b;
    arena_t arena = {0};
    open_beside_runtime(&b, &arena, &(kubelet_args_t){.sim_exit_ms = 10 * 1000});
    rig_create(b.rig, POD("a", ""));
    wait_for(&b, "Pod", "a", "status.phase", "Running");
    cr_expect_str_eq(rig_delete(b.rig, "v1", "Pod", "default", "a"), "DELETING");
    rig_run(b.rig, 3000);
    sim_kill(b.rig->sim, "kubelet/n1", "test");
    rig_run(b.rig, 20 * 1000);
    cr_expect_str_eq(field(&b, "Pod", "a", "status.phase"), "pods \"a\" not found");
    bench_close(&b);
    arena_done(&arena);
}
