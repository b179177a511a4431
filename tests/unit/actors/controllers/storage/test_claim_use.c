// Claims and their pods in a simulated cluster: scheduler, controllers and nodes together.
#include "actors/kubelet/kubelet.h"
#include "support/cluster.h"
#include "support/leaks.h"

static api_rig_t *rig;

static void set_up(void) {
    static const kubelet_args_t args = {.simulated = true};
    static const char *const nodes[] = {"node-1", "node-2", "node-3"};
    rig = cluster_new(1, 0);
    for (size_t i = 0; i < LENGTH_OF(nodes); i++) {
        why_t why;
        cr_assert_eq(sim_spawn(rig->sim, nodes[i], nodes[i], &kubelet_actor, nodes[i], &args, &why),
                     ERR_OK);
    }
    rig_run(rig, 10 * 1000);
}
static void tear_down(void) {
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
TestSuite(claim_use, .init = set_up, .fini = tear_down);

static void create(const char *text) {
    const char *outcome = rig_create(rig, text);
    cr_assert_str_eq(outcome, "CREATED", "%s", outcome);
}

// Returns the field after five seconds, or the error.
static const char *field(const char *kind, const char *name, const char *path) {
    rig_run(rig, 5000);
    const char *outcome = rig_get(rig, "v1", kind, "default", name);
    return rig->err ? outcome : rig_field(rig, path);
}

#define SPEC(class, mode)                                     \
    "spec: {storageClassName: " class ", accessModes: [" mode \
    "], resources: {requests: {storage: 1}}}"
#define CLAIM(name, class, mode)                                           \
    "{kind: PersistentVolumeClaim, apiVersion: v1, metadata: {name: " name \
    "}, " SPEC(class, mode) "}"
#define POD(name, source)                                                                        \
    "{kind: Pod, apiVersion: v1, metadata: {name: " name "}, spec: {volumes: [{name: v, " source \
    "}], containers: [{name: c, image: i, volumeMounts: [{name: v, mountPath: /v}]}]}}"
#define USES(claim) "persistentVolumeClaim: {claimName: " claim "}"
#define EPHEMERAL   "ephemeral: {volumeClaimTemplate: {" SPEC("local-path", "ReadWriteOnce") "}}"

Test(claim_use, a_volume_is_made_where_its_class_allows)
{
    for (int i = 0; i < 6; i++) {
        create(arena_printf(&rig->arena,
                            "{kind: StorageClass, apiVersion: storage.k8s.io/v1, metadata: {name: "
                            "n%d}, provisioner: troupe.io/local-path, volumeBindingMode: %s, "
                            "allowedTopologies: [{matchLabelExpressions: [{key: "
                            "kubernetes.io/hostname, values: [node-2]}]}]}",
                            i, i % 2 ? "Immediate" : "WaitForFirstConsumer"));
        create(arena_printf(&rig->arena, CLAIM("n%d", "n%d", "ReadWriteOnce"), i, i));
        create(arena_printf(&rig->arena, POD("n%d", USES("n%d")), i, i));
        char name[] = {'n', (char)('0' + i), 0};
        cr_expect_str_eq(field("Pod", name, "spec.nodeName"), "node-2", "%s", name);
    }
}

Test(claim_use, a_pod_waits_if_another_claim_has_the_name_of_its_ephemeral_volume)
{
    create(CLAIM("a-v", "local-path", "ReadWriteOnce"));
    create(POD("a", EPHEMERAL));
    cr_expect(strstr(field("Pod", "a", "status.conditions[0].message"), "pod is not owner"));
    rig_delete(rig, "v1", "PersistentVolumeClaim", "default", "a-v");
    cr_expect_str_eq(field("Pod", "a", "status.phase"), "Running");
}

// Both wait for the claim, so the scheduler gets them in one round.
Test(claim_use, read_write_once_pod_admits_one_pod_at_a_time)
{
    create(POD("a", USES("c")));
    create(POD("b", USES("c")));
    create(CLAIM("c", "local-path", "ReadWriteOncePod"));
    bool a_runs = streq(field("Pod", "a", "status.phase"), "Running");
    const char *first = a_runs ? "a" : "b", *second = a_runs ? "b" : "a";
    cr_expect_str_eq(field("Pod", first, "status.phase"), "Running");
    cr_expect(strstr(field("Pod", second, "status.conditions[0].message"), "ReadWriteOncePod"));
    rig_delete(rig, "v1", "Pod", "default", first);
    cr_expect_str_eq(field("Pod", second, "status.phase"), "Running");
}

// Creates a pod of claim "c" with further fields in its spec.
static void create_user(const char *name, const char *fields) {
    create(arena_printf(&rig->arena,
                        "{kind: Pod, apiVersion: v1, metadata: {name: %s}, spec: {%s, volumes: "
                        "[{name: v, " USES("c") "}], containers: [{name: c, image: i, "
                                                "volumeMounts: [{name: v, mountPath: /v}]}]}}",
                        name, fields));
}

Test(claim_use, read_write_once_pod_preempts_only_for_a_pod_that_fits)
{
    create(CLAIM("c", "local-path", "ReadWriteOncePod"));
    create(POD("low", USES("c")));
    cr_assert_str_eq(field("Pod", "low", "status.phase"), "Running");
    create_user("unfit", "priorityClassName: system-node-critical, nodeSelector: {a: b}");
    cr_expect(strstr(field("Pod", "unfit", "status.conditions[0].message"), "by pod \"low\""));
    cr_assert_str_eq(field("Pod", "low", "status.phase"), "Running");
    create_user("high", "priorityClassName: system-cluster-critical");
    cr_expect_str_eq(field("Pod", "high", "status.phase"), "Running");
    cr_expect_str_neq(field("Pod", "low", "status.phase"), "Running");
}

Test(claim_use, read_write_once_pod_holds_back_a_pod_with_a_node_name)
{
    create(CLAIM("c", "local-path", "ReadWriteOncePod"));
    create(POD("first", USES("c")));
    cr_assert_str_eq(field("Pod", "first", "status.phase"), "Running");
    const char *node = arena_printf(&rig->arena, "nodeName: %s", rig_field(rig, "spec.nodeName"));
    create_user("second", node);
    create_user("third", node);
    cr_expect_str_eq(field("Pod", "second", "status.phase"), "Pending");
    rig_delete(rig, "v1", "Pod", "default", "first");
    rig_run(rig, 60 * 1000);
    cr_expect_str_eq(field("Pod", "second", "status.phase"), "Running");
    cr_expect_str_eq(field("Pod", "third", "status.phase"), "Pending");
}

#define SLOW_WRITER(name)                                                                     \
    "{kind: Pod, apiVersion: v1, metadata: {name: " name                                      \
    ", annotations: {simulated.troupe.io/stop-time: 25s}}, spec: {volumes: [{name: v, " USES( \
        "c") "}], containers: [{name: c, image: i, volumeMounts: [{name: v, mountPath: /v}]}]}}"

Test(claim_use, a_restored_pod_waits_until_the_newer_user_of_its_claim_has_stopped)
{
    const char *ready = "status.containerStatuses[0].ready";
    create(CLAIM("c", "local-path", "ReadWriteOnce"));
    create(SLOW_WRITER("old"));
    cr_assert_str_eq(field("Pod", "old", ready), "true");
    int64_t backup = fake_store_revision(rig->store);
    rig_delete(rig, "v1", "Pod", "default", "old");
    rig_run(rig, 60 * 1000);
    create(SLOW_WRITER("new"));
    cr_assert_str_eq(field("Pod", "new", ready), "true");
    cluster_go_back(rig, backup, backup + 1000);
    rig_run(rig, 10 * 1000);
    cr_expect_str_neq(field("Pod", "old", ready), "true");
    rig_run(rig, 30 * 1000);
    cr_expect_str_eq(field("Pod", "old", ready), "true");
}

#define HOST_WRITER(name)                                                                      \
    "{kind: Pod, apiVersion: v1, metadata: {name: " name                                       \
    ", annotations: {simulated.troupe.io/stop-time: 25s}}, spec: {nodeName: node-1, volumes: " \
    "[{name: v, hostPath: {path: /db}}], containers: [{name: c, image: i, volumeMounts: "      \
    "[{name: v, mountPath: /v}]}]}}"

Test(claim_use, a_pod_waits_for_a_vanished_user_of_its_host_path)
{
    int64_t backup = fake_store_revision(rig->store);
    create(HOST_WRITER("a"));
    cr_assert_str_eq(field("Pod", "a", "status.phase"), "Running");
    cluster_go_back(rig, backup, backup + 1000);
    create(HOST_WRITER("b"));
    cr_expect_str_eq(field("Pod", "b", "status.phase"), "Pending");
    rig_run(rig, 30 * 1000);
    cr_expect_str_eq(field("Pod", "b", "status.phase"), "Running");
}

Test(claim_use, a_claim_that_has_grown_says_what_is_allocated)
{
    create(CLAIM("c", "local-path", "ReadWriteOnce"));
    create(POD("a", USES("c")));
    cr_assert_str_eq(field("Pod", "a", "status.phase"), "Running");
    rig_patch(rig, "v1", "PersistentVolumeClaim", "default", "c", "", API__PATCH__TYPE__MERGE,
              "{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"2\"}}}}");
    cr_expect_str_eq(field("PersistentVolumeClaim", "c", "status.allocatedResources[storage]"),
                     "2");
}

Test(claim_use, a_claim_stays_for_a_pod_that_the_cache_does_not_have_yet)
{
    create(CLAIM("c", "local-path", "ReadWriteOnce"));
    create(POD("a", USES("c")));
    cr_assert_str_eq(field("Pod", "a", "status.phase"), "Running");
    rig_delete(rig, "v1", "Pod", "default", "a");
    rig_run(rig, 5000);
    Actor__FaultRule lost = ACTOR__FAULT_RULE__INIT;
    lost.name = lost.type = "troupe.api.WatchEvents";
    lost.from = "*";
    lost.to = "informers/*";
    lost.probability = 1;
    sim_set_fault(rig->sim, &lost);
    create("{kind: Pod, apiVersion: v1, metadata: {name: b}, spec: {nodeName: node-1, volumes: "
           "[{name: v, " USES("c") "}], containers: [{name: c, image: i}]}}");
    rig_run(rig, 100);
    sim_clear_faults(rig->sim);
    rig_delete(rig, "v1", "PersistentVolumeClaim", "default", "c");
    cr_expect_str_eq(field("PersistentVolumeClaim", "c", "metadata.name"), "c");
    rig_delete(rig, "v1", "Pod", "default", "b");
    cr_expect(strstr(field("PersistentVolumeClaim", "c", "metadata.name"), "not found"));
}

Test(claim_use, a_pod_with_an_ephemeral_volume_is_deleted_in_the_foreground)
{
    create(POD("a", EPHEMERAL));
    cr_assert_str_eq(field("Pod", "a", "status.phase"), "Running");
    Api__Delete options = API__DELETE__INIT;
    options.propagation = "Foreground";
    rig_delete_with(rig, "v1", "Pod", "default", "a", &options);
    cr_expect_str_eq(field("Pod", "a", "status.phase"), "pods \"a\" not found");
}

#define STATIC_CLASS                                                                         \
    "{kind: StorageClass, apiVersion: storage.k8s.io/v1, metadata: {name: s}, provisioner: " \
    "kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}"

static void add_volumes(int node, int count) {
    for (int i = 0; i < count; i++)
        create(arena_printf(
            &rig->arena,
            "{kind: PersistentVolume, apiVersion: v1, metadata: {name: v%d-%d}, spec: "
            "{storageClassName: s, accessModes: [ReadWriteOnce], capacity: {storage: 1}, local: "
            "{path: /v%d}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: "
            "kubernetes.io/hostname, operator: In, values: [node-%d]}]}]}}}}",
            node, i, i, node));
}

// Creates a pod with two claims.
static void add_pod(const char *name, const char *more) {
    for (int i = 0; i < 2; i++)
        create(arena_printf(&rig->arena, CLAIM("%s%d", "s", "ReadWriteOnce"), name, i));
    create(arena_printf(
        &rig->arena,
        "{kind: Pod, apiVersion: v1, metadata: {name: %s}, spec: {%s containers: [{name: c, image: "
        "i}], volumes: [{name: v, " USES("%s0") "}, {name: w, " USES("%s1") "}]}}",
        name, more, name, name));
}

Test(claim_use, a_new_volume_on_the_right_node_starts_a_waiting_pod)
{
    create(STATIC_CLASS);
    add_volumes(1, 2);
    add_pod("a", "nodeSelector: {kubernetes.io/hostname: node-2},");
    cr_expect_str_eq(field("Pod", "a", "spec.nodeName"), "");
    add_volumes(2, 2);
    cr_expect_str_eq(field("Pod", "a", "spec.nodeName"), "node-2");
}

Test(claim_use, a_lost_claim_is_bound_when_its_volume_is_created_again)
{
    static const char volume[] =
        "{kind: PersistentVolume, apiVersion: v1, metadata: {name: own}, spec: {storageClassName: "
        "own, accessModes: [ReadWriteOnce], capacity: {storage: 1}, hostPath: {path: /own}}}";
    create(volume);
    create(CLAIM("c", "own", "ReadWriteOnce"));
    cr_assert_str_eq(field("PersistentVolumeClaim", "c", "status.phase"), "Bound");
    rig_delete(rig, "v1", "PersistentVolume", "", "own");
    rig_patch(rig, "v1", "PersistentVolume", "", "own", "", API__PATCH__TYPE__MERGE,
              "{\"metadata\":{\"finalizers\":null}}");
    cr_assert_str_eq(field("PersistentVolumeClaim", "c", "status.phase"), "Lost");
    create(volume);
    cr_expect_str_eq(field("PersistentVolumeClaim", "c", "status.phase"), "Bound");
}

Test(claim_use, no_claim_is_bound_on_a_node_with_too_few_volumes)
{
    create(STATIC_CLASS);
    add_volumes(1, 1);
    add_volumes(2, 1);
    add_pod("a", "");
    cr_expect(strstr(field("Pod", "a", "status.conditions[0].message"),
                     "didn't find available persistent volumes"));
    cr_expect_str_eq(field("PersistentVolumeClaim", "a0", "status.phase"), "Pending");
    cr_expect_str_eq(field("PersistentVolumeClaim", "a1", "status.phase"), "Pending");
    add_volumes(3, 2);
    cr_expect_str_eq(field("Pod", "a", "spec.nodeName"), "node-3");
}

// All wait for the node's label, so the scheduler gets them in one round.
Test(claim_use, pods_that_compete_for_volumes_get_all_or_none)
{
    static const char *const pods[] = {"a", "b", "c", "d"};
    create(STATIC_CLASS);
    add_volumes(1, 5);
    for (size_t i = 0; i < LENGTH_OF(pods); i++) add_pod(pods[i], "nodeSelector: {a: b},");
    rig_patch(rig, "v1", "Node", "", "node-1", NULL, API__PATCH__TYPE__MERGE,
              "{\"metadata\":{\"labels\":{\"a\":\"b\"}}}");
    int placed = 0, bound = 0;
    for (size_t i = 0; i < LENGTH_OF(pods); i++) {
        placed += *field("Pod", pods[i], "spec.nodeName") != 0;
        for (int k = 0; k < 2; k++) {
            char claim[] = {*pods[i], (char)('0' + k), 0};
            bound += streq(field("PersistentVolumeClaim", claim, "status.phase"), "Bound");
        }
    }
    cr_expect_eq(placed, 2);
    cr_expect_eq(bound, 4);
}
