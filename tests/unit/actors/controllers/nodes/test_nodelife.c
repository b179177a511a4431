// The node lifecycle controller with a real API server, in the simulator.
#include "actors/controllers/controllers_actor.h"
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

#define NODE(name, version)                                                        \
    "{kind: Node, apiVersion: v1, metadata: {name: " name "}, status: {nodeInfo: " \
    "{kubeletVersion: '" version "'}, conditions: [{type: Ready, status: 'True'}]}}"
#define LEASE(name, at)                                                                           \
    "{kind: Lease, apiVersion: coordination.k8s.io/v1, metadata: {name: " name ", "               \
    "namespace: kube-node-lease}, spec: {holderIdentity: " name ", renewTime: '2030-01-01T00:" at \
    ".000000Z'}}"

static const char *ready_of(api_rig_t *rig, const char *node) {
    rig_get(rig, "v1", "Node", "", node);
    return rig_field(rig, "status.conditions[0].status");
}

static api_rig_t *rig_with_controllers(void) {
    api_rig_t *rig = rig_new(1);
    why_t why;
    cr_assert_eq(sim_spawn(rig->sim, "m1", "controllers", &controllers_actor, "m1",
                           &controllers_args_default, &why),
                 ERR_OK, "%s", why.text);
    rig_run(rig, 2000);
    return rig;
}

static void report_alive(api_rig_t *rig, const char *node) {
    Api__NodeAlive alive = API__NODE_ALIVE__INIT;
    alive.node = (char *)node;
    sim_tell(rig->sim, "test/t", "apiserver", &alive.base);
}

Test(nodelife, a_status_that_comes_before_the_first_report_is_not_overwritten_at_once)
{
    api_rig_t *rig = rig_with_controllers();
    cr_expect_str_eq(rig_create(rig, NODE("ours", "v1.33.0+troupe-1")), "CREATED");
    report_alive(rig, "ours");
    rig_run(rig, 5000);
    cr_assert_str_eq(ready_of(rig, "ours"), "Unknown");
    rig_patch(rig, "v1", "Node", "", "ours", "status", API__PATCH__TYPE__MERGE,
              "{\"status\": {\"conditions\": [{\"type\": \"Ready\", \"status\": \"True\", "
              "\"lastHeartbeatTime\": \"2030-01-01T00:00:00Z\"}]}}");
    rig_run(rig, 500);
    cr_expect_str_eq(ready_of(rig, "ours"), "True");
    rig_run(rig, 500); // no report follows
    cr_expect_str_eq(ready_of(rig, "ours"), "Unknown");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

// A virtual kubelet renews its Lease through the API and reports to no API server.
Test(nodelife, a_node_of_another_kubelet_is_ready_while_its_lease_is_renewed)
{
    api_rig_t *rig = rig_with_controllers();
    cr_expect_str_eq(rig_create(rig, NODE("ours", "v1.33.0+troupe-1")), "CREATED");
    cr_expect_str_eq(rig_create(rig, NODE("renewed", "v1.33.0")), "CREATED");
    cr_expect_str_eq(rig_create(rig, NODE("lost", "v1.33.0")), "CREATED");
    cr_expect_str_eq(rig_create(rig, LEASE("renewed", "00:00")), "CREATED");
    rig_run(rig, 40 * 1000);
    cr_expect_str_eq(ready_of(rig, "ours"), "Unknown");
    cr_expect_str_eq(ready_of(rig, "renewed"), "True");
    cr_expect_str_eq(ready_of(rig, "lost"), "True");
    cr_expect_str_eq(rig_apply(rig, LEASE("renewed", "00:40")), "CONFIGURED");
    rig_run(rig, 40 * 1000);
    cr_expect_str_eq(ready_of(rig, "renewed"), "True");
    cr_expect_str_eq(ready_of(rig, "lost"), "Unknown");
    cr_expect_str_eq(rig_field(rig, "spec.taints[0].key"), "node.kubernetes.io/unreachable");
    rig_run(rig, 20 * 1000);
    cr_expect_str_eq(ready_of(rig, "renewed"), "Unknown");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

// ---- restarts, and a master that is cut off -----------------------------------------------------
#define OURS(name) NODE(name, "v1.33.0+troupe-1")

static void set_reason(api_rig_t *rig, const char *node, const char *reason) {
    rig_patch(rig, "v1", "Node", "", node, "status", API__PATCH__TYPE__MERGE,
              arena_printf(&rig->arena,
                           "{\"status\": {\"conditions\": [{\"type\": \"Ready\", \"status\": "
                           "\"True\", \"reason\": \"%s\"}]}}",
                           reason));
}

// `nodes` has names of two letters, such as "m1 w2".
static void run_with(api_rig_t *rig, const char *nodes, int64_t ms) {
    for (; ms > 0; ms -= 200) {
        for (size_t i = 0; i < strlen(nodes); i += 3)
            report_alive(rig, arena_strndup(&rig->arena, nodes + i, 2));
        rig_run(rig, 200);
    }
}

static void add_ready_pod(api_rig_t *rig, const char *node) {
    rig_create(rig, arena_printf(&rig->arena,
                                 "{kind: Pod, apiVersion: v1, metadata: {name: p}, spec: "
                                 "{nodeName: %s, containers: [{name: c, image: nginx}]}}",
                                 node));
    rig_patch(rig, "v1", "Pod", "default", "p", "status", API__PATCH__TYPE__MERGE,
              "{\"status\": {\"phase\": \"Running\", \"conditions\": [{\"type\": \"Ready\", "
              "\"status\": \"True\"}]}}");
}

// The master m1, which takes pods, and two workers. A ready pod runs on w1.
static api_rig_t *rig_with_pod(void) {
    api_rig_t *rig = rig_with_controllers();
    rig_create(rig, OURS("m1"));
    rig_create(rig, OURS("w1"));
    rig_create(rig, OURS("w2"));
    add_ready_pod(rig, "w1");
    run_with(rig, "m1 w1 w2", 4000);
    return rig;
}

static void expect_pod_ready_after(api_rig_t *rig, const char *nodes, int64_t ms, bool is_ready) {
    run_with(rig, nodes, ms);
    rig_get(rig, "v1", "Pod", "default", "p");
    cr_expect_str_eq(rig_field(rig, "status.conditions[0].status"), is_ready ? "True" : "False",
                     "after %d ms with %s", (int)ms, nodes);
}

static void finish(api_rig_t *rig) {
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(nodelife, a_node_that_announced_a_restart_is_waited_for_but_not_for_ever)
{
    api_rig_t *rig = rig_with_pod();
    set_reason(rig, "w1", "KubeletRestarting");
    expect_pod_ready_after(rig, "m1 w2", 29000, true);
    expect_pod_ready_after(rig, "m1 w2", 2000, false);
    finish(rig);
}

Test(nodelife, an_announced_restart_outlasts_the_api_server)
{
    api_rig_t *rig = rig_with_pod();
    set_reason(rig, "w1", "KubeletRestarting");
    sim_kill(rig->sim, "apiserver/m1", "test");
    expect_pod_ready_after(rig, "m1 w2", 20000, true);
    set_reason(rig, "w1", "KubeletReady"); // before its first report
    expect_pod_ready_after(rig, "m1 w2", 400, true);
    expect_pod_ready_after(rig, "m1 w1 w2", 2000, true);
    expect_pod_ready_after(rig, "m1 w2", 1000, false);
    finish(rig);
}

Test(nodelife, a_master_that_is_cut_off_leaves_the_pods_ready_for_a_while)
{
    api_rig_t *rig = rig_with_pod();
    run_with(rig, "m1 w2", 200); // w1 times out first
    expect_pod_ready_after(rig, "m1", 49000, true);
    cr_expect_str_eq(ready_of(rig, "w1"), "Unknown");
    expect_pod_ready_after(rig, "m1", 3000, false);
    finish(rig);
}

Test(nodelife, after_a_cut_the_other_nodes_have_ten_seconds_to_return)
{
    api_rig_t *rig = rig_with_pod();
    expect_pod_ready_after(rig, "m1", 5000, true);
    expect_pod_ready_after(rig, "m1 w2", 9600, true);
    expect_pod_ready_after(rig, "m1 w2", 800, false);
    finish(rig);
}

Test(nodelife, a_node_that_was_only_late_hardly_delays_the_timeout_of_another)
{
    api_rig_t *rig = rig_with_pod();
    run_with(rig, "m1 w2", 200);
    expect_pod_ready_after(rig, "m1", 400, true);
    rig_run(rig, 100);
    cr_assert_str_eq(ready_of(rig, "w1"), "Unknown");
    expect_pod_ready_after(rig, "m1 w2", 200, true);
    expect_pod_ready_after(rig, "m1 w2", 800, false);
    finish(rig);
}

Test(nodelife, a_master_that_starts_without_network_leaves_the_pods_ready)
{
    api_rig_t *rig = rig_with_pod();
    sim_kill(rig->sim, "apiserver/m1", "test");
    expect_pod_ready_after(rig, "m1", 20000, true);
    cr_expect_str_eq(ready_of(rig, "w1"), "Unknown");
    finish(rig);
}

Test(nodelife, the_only_worker_times_out_as_usual_if_the_master_takes_pods)
{
    api_rig_t *rig = rig_with_pod();
    rig_delete(rig, "v1", "Node", "", "w2");
    expect_pod_ready_after(rig, "m1", 1000, false);
    finish(rig);
}

Test(nodelife, the_pods_of_a_single_machine_stay_ready_while_its_kubelet_is_late)
{
    api_rig_t *rig = rig_with_controllers();
    rig_create(rig, OURS("m1"));
    add_ready_pod(rig, "m1");
    run_with(rig, "m1", 4000);
    expect_pod_ready_after(rig, "", 49000, true);
    cr_expect_str_eq(ready_of(rig, "m1"), "Unknown");
    expect_pod_ready_after(rig, "", 3000, false);
    finish(rig);
}
