// What a node may write and list. Its tokens are tested in tests/e2e/api/test_guards.sh.
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"

#define ROLE "node-role.kubernetes.io/"

static void expect_text(const char *got, const char *part) {
    cr_expect(strstr(got, part), "wanted \"%s\" in: %s", part, got);
}

Test(node_restriction, a_node_keeps_its_taints_owners_and_protected_labels)
{
    static const char *const rows[][2] = {
        {"{\"metadata\":{\"labels\":{\"example.com/disk\":\"ssd\"}}}", "CONFIGURED"},
        {"{\"metadata\":{\"labels\":{\"notk8s.io/a\":\"b\"}}}", "CONFIGURED"},
        {"{\"metadata\":{\"labels\":{\"a.node.kubernetes.io/b\":\"c\"}}}", "CONFIGURED"},
        {"{\"metadata\":{\"labels\":{\"topology.kubernetes.io/zone\":\"a\"}}}", "CONFIGURED"},
        {"{\"metadata\":{\"labels\":{\"node-restriction.kubernetes.io/a\":\"b\"}}}",
         "modify labels: node-restriction.kubernetes.io/a"},
        {"{\"metadata\":{\"labels\":{\"k8s.io/a\":\"c\"}}}", "modify labels: k8s.io/a"},
        {"{\"metadata\":{\"labels\":{\"k8s.io/a\":null}}}", "modify labels: k8s.io/a"},
        {"{\"spec\":{\"taints\":null}}", "modify taints"},
        {"{\"spec\":{\"podCIDR\":\"10.244.0.0/24\"}}", "CONFIGURED"},
        {"{\"spec\":{\"podCIDRs\":[\"10.244.0.0/24\",\"fd00::/64\"]}}", "modify podCIDRs"},
        {"{\"spec\":{\"taints\":[{\"key\":\"u\",\"effect\":\"NoSchedule\"}]}}", "modify taints"},
        {"{\"metadata\":{\"ownerReferences\":[{\"apiVersion\":\"v1\",\"kind\":\"Namespace\","
         "\"name\":\"x\",\"uid\":\"1\"}]}}",
         "modify ownerReferences"},
    };
    api_rig_t *rig = rig_new(1);
    expect_text(rig_create(rig, "{apiVersion: v1, kind: Node, metadata: {name: n1, labels: "
                                "{k8s.io/a: b}}, spec: {taints: [{key: t, effect: NoSchedule}]}}"),
                "CREATED");
    rig->as = "kubelet/n1";
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        expect_text(rig_patch(rig, "v1", "Node", "", "n1", "", API__PATCH__TYPE__MERGE, rows[i][0]),
                    rows[i][1]);
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(node_restriction, a_worker_registers_without_the_labels_of_masters)
{
    static const char *const roles[] = {"master", "worker", NULL}; // NULL: it has no Machine
    for (size_t i = 0; i < LENGTH_OF(roles); i++) {
        api_rig_t *rig = rig_new(1);
        if (roles[i])
            expect_text(rig_create(rig, arena_printf(&rig->arena,
                                                     "{apiVersion: cluster.troupe.io/v1, kind: "
                                                     "Machine, metadata: {name: n1}, spec: {role: "
                                                     "%s, address: 10.0.0.1, publicKey: '%040d'}}",
                                                     roles[i], 0)),
                        "CREATED");
        rig->as = "kubelet/n1";
        cr_assert_str_eq(rig_create(rig,
                                    "{apiVersion: v1, kind: Node, metadata: {name: n1, labels: "
                                    "{" ROLE "control-plane: '', " ROLE "gpu: '', "
                                    "node-restriction.kubernetes.io/a: b}}}"),
                         "CREATED");
        bool is_worker = roles[i] && streq(roles[i], "worker");
        cr_expect_eq(!object_label(rig->obj, ROLE "control-plane"), is_worker);
        cr_expect_eq(!object_label(rig->obj, "node-restriction.kubernetes.io/a"), is_worker);
        cr_expect_not_null(object_label(rig->obj, ROLE "gpu"));
        rig_destroy(&rig);
    }
    ASSERT_NO_LEAKS();
}

Test(node_restriction, a_node_lists_its_own_pods_only)
{
    static const char *const rows[][2] = {{"spec.nodeName=n1", "p"},
                                          {"status.phase=Pending,spec.nodeName==n1", "p"},
                                          {"spec.nodeName=n2", "is forbidden"},
                                          {"spec.nodeName!=n1", "is forbidden"},
                                          {"", "is forbidden"}};
    api_rig_t *rig = rig_new(1);
    rig_create(rig, "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {nodeName: n1, "
                    "containers: [{name: c, image: i}]}}");
    rig->as = "kubelet/n1";
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        Api__List list = API__LIST__INIT;
        list.field_selector = rows[i][0];
        expect_text(rig_list(rig, "v1", "Pod", &list), rows[i][1]);
        cr_expect_eq(!rig->err, streq(rows[i][1], "p"), "%s", rows[i][0]);
    }
    expect_text(rig_create(rig, "{apiVersion: v1, kind: Pod, metadata: {name: m, annotations: "
                                "{kubernetes.io/config.mirror: x}, ownerReferences: [{apiVersion: "
                                "apps/v1, kind: ReplicaSet, name: r, uid: '1'}]}, spec: {nodeName: "
                                "n1, containers: [{name: c, image: i}]}}"),
                "with an owner reference set to itself");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(node_restriction, a_mirror_pod_has_no_service_account)
{
    static const char mirror[] = "{apiVersion: v1, kind: Pod, metadata: {name: m, annotations: "
                                 "{kubernetes.io/config.mirror: "
                                 "x}}, spec: {nodeName: n1, serviceAccountName: default, "
                                 "containers: [{name: c, image: i}]}}";
    api_rig_t *rig = rig_new(1);
    expect_text(rig_create(rig, mirror), "a mirror pod may not reference service accounts");
    rig->as = "kubelet/n1"; // kubelets of earlier releases send the account
    cr_assert_str_eq(rig_create(rig, mirror), "CREATED");
    cr_expect_str_eq(rig_field(rig, "spec.serviceAccountName"), "");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(node_restriction, a_node_writes_its_own_slices_and_the_sizes_of_its_claims)
{
#define SLICE(name, node)                                                                      \
    "{apiVersion: resource.k8s.io/v1, kind: ResourceSlice, metadata: {name: " name "}, spec: " \
    "{driver: a.example, nodeName: " node ", pool: {name: p, resourceSliceCount: 1}}}"
    api_rig_t *rig = rig_new(1);
    expect_text(rig_create(rig, SLICE("other", "n2")), "CREATED");
    rig_create(rig, "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: c}, spec: "
                    "{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1}}}}");
    rig_create(rig, "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {nodeName: n1, "
                    "containers: [{name: c, image: i}], volumes: [{name: v, persistentVolumeClaim: "
                    "{claimName: c}}]}}");
    rig->as = "kubelet/n1";
    expect_text(rig_create(rig, SLICE("own", "n1")), "CREATED");
    expect_text(rig_create(rig, SLICE("second", "n2")), "with the same NodeName");
    rig_run(rig, 50);
    expect_text(rig_delete(rig, "resource.k8s.io/v1", "ResourceSlice", "", "own"), "DELETED");
    expect_text(rig_delete(rig, "resource.k8s.io/v1", "ResourceSlice", "", "other"),
                "no relationship");
    static const char *const rows[][2] = {
        {"{\"status\":{\"capacity\":{\"storage\":\"2\"}}}", "CONFIGURED"},
        {"{\"status\":{\"phase\":\"Lost\"}}", "not allowed to update fields"}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        expect_text(rig_patch(rig, "v1", "PersistentVolumeClaim", "default", "c", "status",
                              API__PATCH__TYPE__MERGE, rows[i][0]),
                    rows[i][1]);
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
