// The node range controller with a real API server, in the simulator.
#include "actors/controllers/controllers_actor.h"
#include "runtime/client/api_client.h"
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

static void set_fault(api_rig_t *rig, const char *from, const char *to, const char *type,
                      Actor__FaultRule__Kind kind, uint32_t delay_ms) {
    Actor__FaultRule rule = ACTOR__FAULT_RULE__INIT;
    rule.name = (char *)type;
    rule.from = (char *)from;
    rule.to = (char *)to;
    rule.type = (char *)type;
    rule.kind = kind;
    rule.delay_ms = delay_ms;
    sim_set_fault(rig->sim, &rule);
}

static const char *range_of(api_rig_t *rig, const char *node) {
    rig_get(rig, "v1", "Node", "", node);
    return rig_field(rig, "spec.podCIDR");
}

// Not ready, as its taint says: nothing else has to be written to it.
#define NODE(name)                                              \
    "{kind: Node, apiVersion: v1, metadata: {name: " name "}, " \
    "status: {conditions: [{type: Ready, status: 'False'}]}}"

// The write for n2 succeeds, but its reply is lost and the watch is late. Meanwhile n1 arrives,
// which comes first in the order of names.
Test(nodeipam, a_range_whose_write_timed_out_is_given_to_no_other_node)
{
    api_rig_t *rig = rig_new(1);
    controllers_args_t args = controllers_args_default;
    args.node_silent_after_ms = args.node_unheard_after_ms = INT32_MAX; // no other writes to nodes
    why_t why;
    cr_assert_eq(sim_spawn(rig->sim, "m1", "controllers", &controllers_actor, "m1", &args, &why),
                 ERR_OK, "%s", why.text);
    rig_run(rig, 2000);
    set_fault(rig, "controllers/*", "apiserver/*", "troupe.api.Patch",
              ACTOR__FAULT_RULE__KIND__DELAY, 500);
    cr_expect_str_eq(rig_create(rig, NODE("n2")), "CREATED");
    rig_run(rig, 100);
    cr_expect_str_eq(rig_create(rig, NODE("n1")), "CREATED");
    rig_run(rig, 100);
    sim_clear_faults(rig->sim);
    set_fault(rig, "apiserver/*", "controllers/*", "troupe.api.Reply",
              ACTOR__FAULT_RULE__KIND__DROP, 0);
    set_fault(rig, "apiserver/*", "controllers/*", "troupe.api.WatchEvents",
              ACTOR__FAULT_RULE__KIND__DELAY, 2 * API_TIMEOUT_MS);
    rig_run(rig, 1000);
    cr_expect_str_eq(range_of(rig, "n2"), "10.244.0.0/24");
    cr_expect_str_eq(range_of(rig, "n1"), "");
    rig_run(rig, API_TIMEOUT_MS);
    cr_expect_str_eq(range_of(rig, "n1"), "10.244.1.0/24");
    sim_clear_faults(rig->sim);
    rig_run(rig, 3 * API_TIMEOUT_MS);
    cr_expect_str_eq(range_of(rig, "n1"), "10.244.1.0/24");
    cr_expect_str_eq(range_of(rig, "n2"), "10.244.0.0/24");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

// Proxies keep the range of the existing nodes, and masquerade no pod outside of it.
Test(nodeipam, a_changed_pod_range_is_ignored_while_nodes_have_parts_of_the_former_one)
{
    api_rig_t *rig = rig_new(1);
    controllers_args_t args = controllers_args_default;
    args.node_silent_after_ms = args.node_unheard_after_ms = INT32_MAX;
    args.pod_range = "10.42.0.0/16";
    cr_expect_str_eq(rig_create(rig, "{kind: Node, apiVersion: v1, metadata: {name: old}, "
                                     "spec: {podCIDR: 10.244.0.0/25}}"),
                     "CREATED");
    cr_assert_eq(sim_spawn(rig->sim, "m1", "controllers", &controllers_actor, "m1", &args, NULL),
                 ERR_OK);
    cr_expect_str_eq(rig_create(rig, NODE("n1")), "CREATED");
    rig_run(rig, 2000);
    cr_expect_str_eq(range_of(rig, "n1"), "10.244.0.128/25");
    (void)rig_delete(rig, "v1", "Node", "", "old");
    (void)rig_delete(rig, "v1", "Node", "", "n1");
    cr_expect_str_eq(rig_create(rig, NODE("n2")), "CREATED");
    rig_run(rig, 2000);
    cr_expect_str_eq(range_of(rig, "n2"), "10.42.0.0/24");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
