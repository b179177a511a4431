// The control plane's part for CSI drivers, in a simulated cluster. The test acts as the sidecars.
#include "actors/kubelet/kubelet.h"
#include "runtime/api/helpers/volumes.h"
#include "support/cluster.h"
#include "support/leaks.h"

#define STORAGE "storage.k8s.io/v1"
static api_rig_t *rig;

static void set_up(void) {
    static const kubelet_args_t args = {.simulated = true};
    static const char *const nodes[] = {"node-1", "node-2"};
    rig = cluster_new(1, 0);
    for (size_t i = 0; i < LENGTH_OF(nodes); i++)
        cr_assert_eq(sim_spawn(rig->sim, nodes[i], nodes[i], &kubelet_actor, nodes[i], &args, NULL),
                     ERR_OK);
    rig_run(rig, 5000);
}
static void tear_down(void) {
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
TestSuite(attachments, .init = set_up, .fini = tear_down);

#define TEXT(...)   arena_printf(&rig->arena, __VA_ARGS__)
#define CREATE(...) cr_assert_str_eq(rig_create(rig, TEXT(__VA_ARGS__)), "CREATED")

// Returns the field after three seconds, or "gone".
static const char *field(const char *version, const char *kind, const char *name,
                         const char *path) {
    rig_run(rig, 3000);
    rig_get(rig, version, kind, streq(kind, "Pod") || strstr(kind, "Claim") ? "default" : "", name);
    return rig->err ? "gone" : rig_field(rig, path);
}

static void patch(const char *version, const char *kind, const char *name, const char *sub,
                  const char *json) {
    const char *outcome = rig_patch(rig, version, kind, strstr(kind, "Claim") ? "default" : "",
                                    name, sub, API__PATCH__TYPE__MERGE, json);
    cr_assert_eq(rig->err, ERR_OK, "%s", outcome);
}

static void claim(const char *name, const char *mode, const char *more) {
    CREATE("{kind: PersistentVolumeClaim, apiVersion: v1, metadata: {name: %s}, spec: {%s "
           "storageClassName: s, accessModes: [%s], resources: {requests: {storage: 10}}}}",
           name, more, mode);
}

static void volume(const char *name, const char *mode, const char *more) {
    CREATE("{kind: PersistentVolume, apiVersion: v1, metadata: {name: %s}, spec: {%s "
           "storageClassName: s, accessModes: [%s], capacity: {storage: 10}, claimRef: {namespace: "
           "default, name: %s}, csi: {driver: d.test, volumeHandle: %s}}}",
           name, more, mode, name, name);
    claim(name, mode, more);
}

static void pod(const char *name, const char *claim_name, const char *more) {
    CREATE("{kind: Pod, apiVersion: v1, metadata: {name: %s}, spec: {%s volumes: [{name: v, "
           "persistentVolumeClaim: {claimName: %s}}], containers: [{name: c, image: i}]}}",
           name, more, claim_name);
}

static const char *name_on(const char *node) {
    return csi_attachment_name(&rig->arena, "d.test", "v", node);
}
static bool is_on(const char *node) {
    return streq(field(STORAGE, "VolumeAttachment", name_on(node), "spec.nodeName"), node);
}
static const char *listed(const char *node) {
    return field("v1", "Node", node, "status.volumesAttached[0].name");
}
static void attach(const char *node) {
    cr_assert(is_on(node));
    patch(STORAGE, "VolumeAttachment", name_on(node), "status", "{\"status\":{\"attached\":true}}");
}

Test(attachments, names_are_those_of_kubernetes)
{
    // printf vd.testnode-1 | sha256sum
    cr_expect_str_eq(name_on("node-1"),
                     "csi-afb3db8265a9e6f7c73cb3d3e77f7b5d23c0a43fe7bc5af47f99a64da8072e1b");
}

Test(attachments, a_volume_for_one_node_moves_only_after_it_is_detached)
{
    volume("v", "ReadWriteOnce", "");
    rig_run(rig, 1000);
    pod("a", "v", "nodeName: node-1,");
    cr_expect_str_eq(listed("node-1"), "");
    attach("node-1");
    cr_expect_str_eq(listed("node-1"), "kubernetes.io/csi/d.test^v");
    pod("b", "v", "nodeName: node-2,");
    cr_expect_not(is_on("node-2"));
    rig_delete(rig, "v1", "Pod", "default", "a");
    cr_expect(is_on("node-2"));
    cr_expect_not(is_on("node-1"));
    cr_expect_str_eq(listed("node-1"), "");
}

Test(attachments, two_nodes_that_ask_at_once_get_a_volume_only_if_it_can_be_shared)
{
    pod("a", "v", "nodeName: node-1,");
    pod("b", "v", "nodeName: node-2,");
    pod("c", "w", "nodeName: node-1,");
    pod("d", "w", "nodeName: node-2,");
    volume("v", "ReadWriteOnce", "");
    volume("w", "ReadWriteMany", "");
    cr_expect_neq(is_on("node-1"), is_on("node-2"));
    rig_list(rig, STORAGE, "VolumeAttachment", &(Api__List)API__LIST__INIT);
    cr_expect_eq(rig->list->n_items, 3);
}

Test(attachments, two_volumes_with_one_handle_are_not_attached_to_two_nodes)
{
    volume("v", "ReadWriteOnce", "");
    CREATE("{kind: PersistentVolume, apiVersion: v1, metadata: {name: same}, spec: {"
           "storageClassName: s, accessModes: [ReadWriteOnce], capacity: {storage: 10}, claimRef: "
           "{namespace: default, name: same}, csi: {driver: d.test, volumeHandle: v}}}");
    claim("same", "ReadWriteOnce", "");
    pod("a", "v", "nodeName: node-1,");
    attach("node-1");
    pod("b", "same", "nodeName: node-2,");
    cr_expect_not(is_on("node-2"));
    rig_delete(rig, "v1", "Pod", "default", "a");
    cr_expect(is_on("node-2"));
}

Test(attachments, a_driver_that_needs_no_attachment_loses_those_that_were_made)
{
    volume("v", "ReadWriteOnce", "");
    pod("a", "v", "nodeName: node-1,");
    cr_expect(is_on("node-1"));
    CREATE("{kind: CSIDriver, apiVersion: " STORAGE
           ", metadata: {name: d.test}, spec: {attachRequired: false}}");
    cr_expect_not(is_on("node-1"));
}

Test(attachments, a_volume_that_names_a_claim_is_bound_although_its_class_differs)
{
    CREATE("{kind: PersistentVolume, apiVersion: v1, metadata: {name: v}, spec: {accessModes: "
           "[ReadWriteOnce], capacity: {storage: 10}, claimRef: {namespace: default, name: c}, "
           "csi: {driver: d.test, volumeHandle: v}}}");
    claim("c", "ReadWriteOnce", "");
    cr_expect_str_eq(field("v1", "PersistentVolumeClaim", "c", "status.phase"), "Bound");
}

// The node "lost" has no kubelet, so it is not Ready.
static void use_on_lost_node(void) {
    CREATE("{kind: Node, apiVersion: v1, metadata: {name: lost}}");
    volume("v", "ReadWriteOnce", "");
    pod("a", "v", "nodeName: lost,");
    attach("lost");
    patch("v1", "Node", "lost", "status",
          "{\"status\":{\"volumesInUse\":[\"kubernetes.io/csi/d.test^v\"]}}");
}

Test(attachments, a_lost_node_keeps_a_volume_in_use_for_six_minutes)
{
    use_on_lost_node();
    Api__Delete now = API__DELETE__INIT;
    now.has_grace = true;
    rig_delete_with(rig, "v1", "Pod", "default", "a", &now);
    rig_run(rig, 350 * 1000);
    cr_expect(is_on("lost"));
    rig_run(rig, 10 * 1000);
    cr_expect_not(is_on("lost"));
}

Test(attachments, a_deleted_node_keeps_a_volume_for_six_minutes)
{
    use_on_lost_node();
    Api__Delete now = API__DELETE__INIT;
    now.has_grace = true;
    rig_delete(rig, "v1", "Node", "", "lost");
    rig_delete_with(rig, "v1", "Pod", "default", "a", &now);
    rig_run(rig, 350 * 1000);
    cr_expect(is_on("lost"));
    rig_run(rig, 10 * 1000);
    cr_expect_not(is_on("lost"));
}

Test(attachments, a_node_that_is_out_of_service_loses_its_pods_and_volumes_at_once)
{
    use_on_lost_node();
    rig_delete(rig, "v1", "Pod", "default", "a");
    cr_expect(is_on("lost"));
    patch("v1", "Node", "lost", NULL,
          "{\"spec\":{\"taints\":[{\"key\":\"node.kubernetes.io/out-of-service\",\"effect\":"
          "\"NoExecute\"}]}}");
    cr_expect_not(is_on("lost"));
    cr_expect_str_eq(field("v1", "Pod", "a", "metadata.name"), "gone");
}

// ---- the scheduler ------------------------------------------------------------------------------
static const char *why_pending(const char *name) {
    return field("v1", "Pod", name, "status.conditions[0].message");
}

Test(attachments, a_pod_whose_volume_is_on_a_lost_node_gets_the_names_of_both)
{
    CREATE("{kind: Node, apiVersion: v1, metadata: {name: lost, labels: {kubernetes.io/hostname: "
           "lost}}}");
    CREATE("{kind: PersistentVolume, apiVersion: v1, metadata: {name: disk}, spec: {"
           "storageClassName: s, accessModes: [ReadWriteOnce], capacity: {storage: 10}, local: "
           "{path: /d}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: "
           "kubernetes.io/hostname, operator: In, values: [lost]}]}]}}}}");
    claim("c", "ReadWriteOnce", "");
    pod("a", "c", "");
    cr_expect(strstr(why_pending("a"), "volume \"disk\" of claim \"c\" is on node \"lost\"."), "%s",
              why_pending("a"));
    rig_delete(rig, "v1", "Node", "", "lost");
    cr_expect(strstr(why_pending("a"), "is on node \"lost\", which is not in the cluster."), "%s",
              why_pending("a"));
}

Test(attachments, a_node_gets_no_more_volumes_than_its_driver_allows)
{
    static const char *const names[] = {"a", "b"};
    for (int i = 1; i <= 2; i++)
        CREATE("{kind: CSINode, apiVersion: " STORAGE
               ", metadata: {name: node-%d}, spec: {drivers: "
               "[{name: d.test, nodeID: x, allocatable: {count: %d}}]}}",
               i, i - 1);
    for (size_t i = 0; i < 2; i++) volume(names[i], "ReadWriteOnce", "");
    pod("a", "a", "");
    cr_expect_str_eq(field("v1", "Pod", "a", "spec.nodeName"), "node-2");
    pod("b", "b", "");
    cr_expect(strstr(why_pending("b"), "2 node(s) exceed max volume count"), "%s",
              why_pending("b"));
    pod("c", "a", "");
    cr_expect_str_eq(field("v1", "Pod", "c", "spec.nodeName"), "node-2");
    patch(
        STORAGE, "CSINode", "node-1", NULL,
        "{\"spec\":{\"drivers\":[{\"name\":\"d.test\",\"nodeID\":\"x\",\"allocatable\":{\"count\":"
        "1}}]}}");
    cr_expect_str_eq(field("v1", "Pod", "b", "spec.nodeName"), "node-1");
}

Test(attachments, a_new_volume_is_made_where_the_driver_has_capacity)
{
    static const char *const selected = "metadata.annotations." ANNOTATION_SELECTED_NODE;
    CREATE("{kind: CSIDriver, apiVersion: " STORAGE
           ", metadata: {name: d.test}, spec: {storageCapacity: true}}");
    CREATE("{kind: StorageClass, apiVersion: " STORAGE
           ", metadata: {name: s}, provisioner: d.test, "
           "volumeBindingMode: WaitForFirstConsumer}");
    claim("v", "ReadWriteOnce", "");
    pod("a", "v", "");
    for (int i = 1; i <= 2; i++) {
        cr_expect(strstr(why_pending("a"), "did not have enough free storage"));
        CREATE("{kind: CSIStorageCapacity, apiVersion: " STORAGE ", metadata: {name: c%d}, "
               "storageClassName: s, capacity: %d, nodeTopology: {matchLabels: "
               "{kubernetes.io/hostname: node-%d}}}",
               i, 5 * i, i);
    }
    cr_expect_str_eq(field("v1", "PersistentVolumeClaim", "v", selected), "node-2");
    cr_expect_str_eq(
        rig_field(rig, "metadata.annotations.volume.kubernetes.io/storage-provisioner"), "d.test");
    CREATE("{kind: PersistentVolume, apiVersion: v1, metadata: {name: v, annotations: "
           "{" ANNOTATION_PROVISIONER ": d.test}}, spec: {storageClassName: s, accessModes: "
           "[ReadWriteOnce], capacity: {storage: 10}, persistentVolumeReclaimPolicy: Delete, "
           "claimRef: {namespace: default, name: v, uid: %s}, csi: {driver: d.test, volumeHandle: "
           "v}}}",
           rig_field(rig, "metadata.uid"));
    cr_expect_str_eq(field("v1", "Pod", "a", "status.phase"), "Running");
    rig_delete(rig, "v1", "Pod", "default", "a");
    rig_delete(rig, "v1", "PersistentVolumeClaim", "default", "v");
    cr_expect_str_eq(field("v1", "PersistentVolume", "v", "status.phase"), "Released");
}

// ---- VolumeAttributesClass ----------------------------------------------------------------------
Test(attachments, a_class_of_attributes_has_a_quota_and_stays_while_it_is_used)
{
    CREATE("{kind: VolumeAttributesClass, apiVersion: " STORAGE
           ", metadata: {name: fast}, driverName: d.test, parameters: {iops: many}}");
    CREATE("{kind: ResourceQuota, apiVersion: v1, metadata: {name: q}, spec: {hard: "
           "{persistentvolumeclaims: 1}, scopeSelector: {matchExpressions: [{scopeName: "
           "VolumeAttributesClass, operator: In, values: [fast]}]}}}");
    rig_run(rig, 1000);
    volume("v", "ReadWriteOnce", "volumeAttributesClassName: fast,");
    volume("w", "ReadWriteOnce", "");
    cr_expect_str_eq(field("v1", "PersistentVolumeClaim", "v",
                           "status.currentVolumeAttributesClassName"),
                     "fast");
    cr_expect(strstr(rig_patch(rig, "v1", "PersistentVolumeClaim", "default", "w", NULL,
                               API__PATCH__TYPE__MERGE,
                               "{\"spec\":{\"volumeAttributesClassName\":\"fast\"}}"),
                     "exceeded quota"));
    cr_expect(strstr(rig_patch(rig, "v1", "PersistentVolumeClaim", "default", "v", NULL,
                               API__PATCH__TYPE__MERGE,
                               "{\"spec\":{\"volumeAttributesClassName\":null}}"),
                     "update to nil is forbidden"));
    rig_delete(rig, STORAGE, "VolumeAttributesClass", "", "fast");
    rig_delete(rig, "v1", "PersistentVolumeClaim", "default", "v");
    cr_expect_str_eq(field(STORAGE, "VolumeAttributesClass", "fast", "metadata.name"), "fast");
    rig_delete(rig, "v1", "PersistentVolume", "", "v");
    cr_expect_str_eq(field(STORAGE, "VolumeAttributesClass", "fast", "metadata.name"), "gone");
}
