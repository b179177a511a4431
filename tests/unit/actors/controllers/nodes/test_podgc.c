// What a pod's status says when a controller removes the pod. A finalizer keeps it, as a Job's
// does.
#include "actors/controllers/controllers_actor.h"
#include "runtime/format/rfc3339.h"
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

#define NODE(taint)                                                                        \
    "{kind: Node, apiVersion: v1, metadata: {name: n1}, spec: {taints: [{key: " taint ", " \
    "effect: NoExecute}]}, status: {conditions: [{type: Ready, status: 'False'}]}}"

static api_rig_t *rig;

static void set_up(void) {
    why_t why;
    rig = rig_new(1);
    cr_assert_eq(sim_spawn(rig->sim, "m1", "controllers", &controllers_actor, "m1",
                           &controllers_args_default, &why),
                 ERR_OK, "%s", why.text);
    rig_run(rig, 2000);
}

static void tear_down(void) {
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
TestSuite(podgc, .init = set_up, .fini = tear_down);

static void create_pod(const char *node) {
    const char *text = arena_printf(&rig->arena,
                                    "{kind: Pod, apiVersion: v1, metadata: {name: a, finalizers: "
                                    "[test.io/keep]}, spec: {nodeName: '%s', containers: "
                                    "[{name: c, image: i}]}}",
                                    node);
    cr_assert_str_eq(rig_create(rig, text), "CREATED");
}

static void patch_status(const char *json) {
    cr_assert_str_eq(rig_patch(rig, "v1", "Pod", "default", "a", "status", API__PATCH__TYPE__MERGE,
                               json),
                     "CONFIGURED");
}

// Returns "PHASE GRACE-PERIOD CONDITION REASON".
static const char *state_after(int64_t ms) {
    rig_run(rig, ms);
    rig_get(rig, "v1", "Pod", "default", "a");
    return arena_printf(&rig->arena, "%s %s %s %s", rig_field(rig, "status.phase"),
                        rig_field(rig, "metadata.deletionGracePeriodSeconds"),
                        rig_field(rig, "status.conditions[0].status"),
                        rig_field(rig, "status.conditions[0].reason"));
}
#define EXPECT_STATE(ms, wanted)                                       \
    do {                                                               \
        const char *state = state_after(ms);                           \
        cr_expect_str_eq(state, wanted, "the state is \"%s\"", state); \
    } while (0)

Test(podgc, a_deleted_pod_without_a_node_fails)
{
    create_pod("");
    rig_delete(rig, "v1", "Pod", "default", "a");
    EXPECT_STATE(1000, "Failed 0  ");
}

Test(podgc, a_pod_of_a_missing_node_fails_as_disrupted)
{
    create_pod("n1");
    EXPECT_STATE(30000, "Pending   ");
    EXPECT_STATE(15000, "Failed 0 True DeletionByPodGC");
}

Test(podgc, a_pod_that_has_ended_keeps_its_status)
{
    create_pod("n1");
    patch_status("{\"status\": {\"phase\": \"Succeeded\"}}");
    EXPECT_STATE(45000, "Succeeded 0  ");
}

Test(podgc, a_taint_marks_a_pod_and_leaves_its_phase_to_the_kubelet)
{
    cr_assert_str_eq(rig_create(rig, NODE("test.io/repair")), "CREATED");
    create_pod("n1");
    EXPECT_STATE(20000, "Pending 30 True DeletionByTaintManager");
    EXPECT_STATE(200000, "Pending 30 True DeletionByTaintManager");
}

Test(podgc, a_pod_of_a_node_that_is_out_of_service_fails)
{
    cr_assert_str_eq(rig_create(rig, NODE("node.kubernetes.io/out-of-service")), "CREATED");
    create_pod("n1");
    EXPECT_STATE(20000, "Failed 0 True DeletionByTaintManager");
}

Test(podgc, the_condition_is_taken_back_if_no_deletion_follows)
{
    char now[TIME_TEXT_MAX];
    create_pod("");
    patch_status(arena_printf(&rig->arena,
                              "{\"status\": {\"conditions\": [{\"type\": \"DisruptionTarget\", "
                              "\"status\": \"True\", \"lastTransitionTime\": \"%s\"}]}}",
                              rfc3339_of_ms(sim_wall_ms(rig->sim), now)));
    EXPECT_STATE(100000, "Pending  True ");
    EXPECT_STATE(30000, "Pending  False ");
}
