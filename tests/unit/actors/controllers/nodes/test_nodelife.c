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
