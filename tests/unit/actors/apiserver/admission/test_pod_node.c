// The admission plugins that depend on the node of a pod.
#include "support/api_rig.h"
#include "support/leaks.h"

#define ZONE "topology.kubernetes.io/zone"
#define POD(name, spec)                                                    \
    "{kind: Pod, apiVersion: v1, metadata: {name: " name "}, spec: {" spec \
    "containers: [{name: c, image: i}]}}"

static api_rig_t *rig_with_node(void) {
    api_rig_t *rig = rig_new(1);
    cr_assert_str_eq(rig_create(rig,
                                "{kind: Node, apiVersion: v1, metadata: {name: m, labels: {" ZONE
                                ": east, other: a}}}"),
                     "CREATED");
    return rig;
}

static void set_status(api_rig_t *rig, const char *json) {
    cr_assert_str_eq(rig_patch(rig, "v1", "Node", "", "m", "status", API__PATCH__TYPE__MERGE,
                               arena_printf(&rig->arena, "{\"status\":%s}", json)),
                     "CONFIGURED");
}

Test(pod_node, a_pod_gets_the_zone_of_its_node)
{
    api_rig_t *rig = rig_with_node();
    cr_assert_str_eq(rig_create(rig, POD("placed", "nodeName: m, ")), "CREATED");
    cr_expect_str_eq(object_label(rig->obj, ZONE), "east");
    cr_assert_str_eq(rig_create(rig, POD("bound", "")), "CREATED");
    cr_expect_null(object_label(rig->obj, ZONE));
    rig_bind(rig, "default", "bound", "m");
    rig_get(rig, "v1", "Pod", "default", "bound");
    cr_expect_str_eq(object_label(rig->obj, ZONE), "east");
    cr_expect_null(object_label(rig->obj, "other"));
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

static const char *resize(api_rig_t *rig) {
    return rig_patch(rig, "v1", "Pod", "default", "a", "resize", API__PATCH__TYPE__MERGE,
                     "{\"spec\":{\"resources\":{\"requests\":{\"cpu\":\"2\"}}}}");
}

Test(pod_node, a_whole_pod_is_resized_only_on_a_node_that_declares_it)
{
    api_rig_t *rig = rig_with_node();
    cr_assert_str_eq(rig_create(rig, POD("a", "nodeName: m, resources: {requests: {cpu: 1}}, ")),
                     "CREATED");
    cr_expect_str_eq(
        resize(rig),
        "pods \"a\" is forbidden: pod update requires features "
        "InPlacePodLevelResourcesVerticalScaling which are not available on node \"m\"");
    set_status(rig, "{\"declaredFeatures\":[\"InPlacePodLevelResourcesVerticalScaling\"]}");
    cr_expect_str_eq(resize(rig), "CONFIGURED");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(pod_node, a_pod_is_not_resized_beyond_its_node)
{
    api_rig_t *rig = rig_with_node();
    cr_assert_str_eq(rig_create(rig, POD("a", "nodeName: m, resources: {requests: {cpu: 1}}, ")),
                     "CREATED");
    set_status(rig, "{\"declaredFeatures\":[\"InPlacePodLevelResourcesVerticalScaling\"],"
                    "\"allocatable\":{\"cpu\":\"1500m\"}}");
    cr_expect_str_eq(resize(rig), "pods \"a\" is forbidden: node didn't have enough allocatable "
                                  "resources: cpu, requested: 2000, allocatable: 1500");
    set_status(rig, "{\"allocatable\":{\"cpu\":\"2\"}}");
    cr_expect_str_eq(resize(rig), "CONFIGURED");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(pod_node, a_binding_clears_the_nominated_node)
{
    api_rig_t *rig = rig_with_node();
    cr_assert_str_eq(rig_create(rig, POD("a", "")), "CREATED");
    rig_patch(rig, "v1", "Pod", "default", "a", "status", API__PATCH__TYPE__MERGE,
              "{\"status\":{\"nominatedNodeName\":\"m\"}}");
    cr_assert_str_eq(rig_field(rig, "status.nominatedNodeName"), "m");
    cr_assert_str_eq(rig_bind(rig, "default", "a", "m"), "CONFIGURED");
    rig_get(rig, "v1", "Pod", "default", "a");
    cr_expect_str_eq(rig_field(rig, "status.nominatedNodeName"), "");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
