// Replicated volumes in a simulated cluster. The test writes what the nodes would report.
#include "actors/controllers/storage/copies_pods.h"
#include "actors/kubelet/kubelet.h"
#include "actors/shared/volumes/verdict.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/client/api_client.h"
#include "support/cluster.h"
#include "support/leaks.h"

static api_rig_t *rig;
static const char *volume;
static const char *other_volumes = ""; // of the pod

static const char *patch(const char *kind, const char *name, const char *json) {
    const char *ns = streq(kind, "Node") || streq(kind, "PersistentVolume") ? "" : "default";
    return rig_patch(rig, "v1", kind, ns, name, NULL, API__PATCH__TYPE__MERGE, json);
}

static void offer(const char *node) {
    patch("Node", node, "{\"metadata\":{\"labels\":{\"" LABEL_DRBD "\":\"true\"}}}");
    cr_assert_not(rig->err);
}

static void set_up(void) {
    static const kubelet_args_t args = {.simulated = true};
    static const char *const nodes[] = {"node-1", "node-2", "node-3"};
    rig = cluster_new(1, 0);
    for (size_t i = 0; i < LENGTH_OF(nodes); i++)
        cr_assert_not(
            sim_spawn(rig->sim, nodes[i], nodes[i], &kubelet_actor, nodes[i], &args, NULL));
    rig_run(rig, 10000);
    offer("node-1");
}
static void tear_down(void) {
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
TestSuite(copies, .init = set_up, .fini = tear_down);

static const char *field(const char *kind, const char *name, const char *path) {
    const char *outcome =
        rig_get(rig, "v1", kind, streq(kind, "PersistentVolume") ? "" : "default", name);
    return rig->err ? outcome : rig_field(rig, path);
}

static verdict_t stored(void) {
    verdict_t verdict;
    rig_get(rig, "v1", "PersistentVolume", "", volume);
    cr_assert(verdict_of(&rig->arena, (const Core__PersistentVolume *)rig->obj, &verdict));
    return verdict;
}

static verdict_t next_verdict(void) {
    const verdict_t old = stored();
    return verdict_next(&old, 0);
}

static const char *write_as(const char *node, const verdict_t *next) {
    rig->as = arena_printf(&rig->arena, "kubelet/%s/test", node);
    const char *outcome = patch("PersistentVolume", volume, verdict_patch(&rig->arena, next));
    const err_t err = rig->err;
    rig->as = "test/t";
    rig_run(rig, 500);
    return err ? outcome : "";
}

static void report_whole(void) {
    verdict_t next = next_verdict();
    next.primary.state = COPY_SERVING;
    next.second.state = COPY_READY;
    next.is_whole = true;
    cr_assert_str_empty(write_as(next.primary.node, &next));
}

static const char *take_over(void) {
    verdict_t next = next_verdict();
    const volume_copy_t former = next.primary;
    next.primary = next.second;
    next.primary.state = COPY_SERVING;
    next.second = former;
    verdict_begin_term(&next);
    return write_as(next.primary.node, &next);
}

static void create_set(const char *tolerations) {
    rig_create(
        rig,
        arena_printf(
            &rig->arena,
            "{kind: StatefulSet, apiVersion: apps/v1, metadata: {name: db}, spec: {selector: "
            "{matchLabels: {a: b}}, volumeClaimTemplates: [{metadata: {name: v}, spec: "
            "{storageClassName: replicated, accessModes: [ReadWriteOnce], resources: {requests: "
            "{storage: 1Gi}}}}], template: {metadata: {labels: {a: b}}, spec: {tolerations: [%s], "
            "volumes: [%s], containers: [{name: c, image: i, volumeMounts: [{name: v, mountPath: "
            "/v}]}]}}}}",
            tolerations, other_volumes));
    cr_assert_not(rig->err);
    rig_run(rig, 3000);
}

#define TOLERATES(more) "{key: node.kubernetes.io/unreachable, operator: Exists" more "}"
#define BY_DEFAULT      TOLERATES(", effect: NoExecute, tolerationSeconds: 300")

// The primary is node-1, and the second copy is on node-2.
static void start_database(const char *tolerations) {
    create_set(tolerations);
    offer("node-2");
    rig_run(rig, 30000);
    volume = field("PersistentVolumeClaim", "v-db-0", "spec.volumeName");
    report_whole();
    cr_assert_str_eq(field("Pod", "db-0", "status.phase"), "Running");
    cr_assert_str_eq(stored().primary.node, "node-1");
    cr_assert_str_eq(stored().second.node, "node-2");
}

Test(copies, a_claim_waits_for_two_nodes_with_drbd)
{
    create_set("");
    rig_run(rig, 30000);
    cr_expect_str_eq(field("PersistentVolumeClaim", "v-db-0", "status.phase"), "Pending");
    offer("node-3");
    rig_run(rig, 60000);
    volume = field("PersistentVolumeClaim", "v-db-0", "spec.volumeName");
    cr_expect_str_eq(stored().second.node, "node-3");
    cr_expect_eq(stored().port, VERDICT_FIRST_PORT);
}

Test(copies, data_that_wait_for_a_claim_need_no_second_node)
{
    patch("Node", "node-1",
          "{\"metadata\":{\"annotations\":{\"" ANNOTATION_AWAITED "\":\",default/v-db-0,\"}}}");
    create_set("");
    cr_assert_str_eq(field("PersistentVolumeClaim", "v-db-0", "status.phase"), "Bound");
    volume = field("PersistentVolumeClaim", "v-db-0", "spec.volumeName");
    cr_expect_str_eq(stored().primary.node, "node-1");
    cr_expect_str_empty(stored().second.node);
    offer("node-2");
    rig_run(rig, 30000);
    cr_expect_str_eq(stored().second.node, "node-2");
}

Test(copies, the_pod_of_a_lost_node_is_replaced_only_after_the_takeover)
{
    start_database(BY_DEFAULT);
    sim_crash_process(rig->sim, "node-1");
    rig_run(rig, 5000);
    cr_expect_eq(stored().handover, HANDOVER_NONE);
    cr_expect(strstr(take_over(), "only when it is asked to"));
    rig_run(rig, 1500);
    cr_expect_eq(stored().handover, HANDOVER_URGENT);
    rig_run(rig, 60000);
    cr_expect_str_eq(field("Pod", "db-0", "spec.nodeName"), "node-1");
    cr_assert_str_empty(take_over());
    rig_run(rig, 1000);
    cr_expect_str_eq(field("Pod", "db-0", "spec.nodeName"), "node-2");
    cr_expect_str_eq(field("Pod", "db-0", "status.phase"), "Running");
}

Test(copies, an_ephemeral_local_volume_does_not_prevent_the_failover)
{
    other_volumes =
        "{name: scratch, ephemeral: {volumeClaimTemplate: {spec: {storageClassName: "
        "local-path, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1}}}}}}";
    start_database(BY_DEFAULT);
    sim_crash_process(rig->sim, "node-1");
    rig_run(rig, 7000);
    cr_assert_eq(stored().handover, HANDOVER_URGENT);
    cr_assert_str_empty(take_over());
    rig_run(rig, 5000);
    cr_expect_str_eq(field("Pod", "db-0", "spec.nodeName"), "node-2");
    cr_expect_str_eq(field("Pod", "db-0", "status.phase"), "Running");
}

Test(copies, the_pod_of_a_node_whose_disk_hangs_is_replaced_without_its_kubelet)
{
    start_database(BY_DEFAULT);
    verdict_t next = next_verdict();
    next.primary.state = COPY_STOPPED;
    volume_copy_set_reason(&next.primary, COPY_REASON_DISK_HANGS);
    next.primary.problem = "other words";
    cr_assert_str_empty(write_as("node-1", &next));
    cr_assert_eq(stored().handover, HANDOVER_URGENT);
    cr_assert_str_empty(take_over());
    rig_run(rig, 1000);
    cr_expect_str_eq(field("Pod", "db-0", "spec.nodeName"), "node-2");
}

Test(copies, a_failover_also_comes_when_most_nodes_are_lost)
{
    static const kubelet_args_t args = {.simulated = true};
    static const char *const spare[] = {"node-4", "node-5"};
    start_database(BY_DEFAULT);
    for (size_t i = 0; i < LENGTH_OF(spare); i++)
        cr_assert_not(
            sim_spawn(rig->sim, spare[i], spare[i], &kubelet_actor, spare[i], &args, NULL));
    rig_run(rig, 10000);
    for (size_t i = 0; i < LENGTH_OF(spare); i++) sim_crash_process(rig->sim, spare[i]);
    rig_run(rig, 30000);
    sim_crash_process(rig->sim, "node-1");
    rig_run(rig, 6500);
    cr_assert_eq(stored().handover, HANDOVER_URGENT);
    cr_assert_str_empty(take_over());
    rig_run(rig, 1000);
    cr_expect_str_eq(field("Pod", "db-0", "spec.nodeName"), "node-2");
}

Test(copies, a_node_that_restarts_is_not_lost_while_it_is_ready)
{
    Core__NodeCondition ready = {.type = "Ready", .status = "True"}, *conditions = &ready;
    Core__Taint taint = {.key = "node.kubernetes.io/unreachable", .effect = "NoSchedule"};
    Core__Taint *taints = &taint;
    const Core__Node node = {.spec = &(Core__NodeSpec){.n_taints = 1, .taints = &taints},
                             .status =
                                 &(Core__NodeStatus){.n_conditions = 1, .conditions = &conditions}};
    cr_expect_null(copies_lost_taint(&node));
    ready.status = "Unknown";
    cr_expect_not_null(copies_lost_taint(&node));
}

Test(copies, a_waiting_pod_is_placed_when_the_volume_has_moved)
{
    start_database(BY_DEFAULT);
    patch("Node", "node-1", "{\"spec\":{\"unschedulable\":true}}");
    rig_delete(rig, "v1", "Pod", "default", "db-0");
    rig_run(rig, 10000);
    cr_assert_str_eq(field("Pod", "db-0", "status.phase"), "Pending");
    verdict_t next = next_verdict();
    next.primary.state = COPY_STOPPED;
    cr_assert_str_empty(write_as("node-1", &next));
    cr_assert_str_empty(take_over());
    rig_run(rig, 1000);
    cr_expect_str_eq(field("Pod", "db-0", "spec.nodeName"), "node-2");
}

Test(copies, a_pod_that_the_scheduler_refuses_tries_the_other_node)
{
    start_database(BY_DEFAULT);
    rig_create(rig,
               "{kind: Pod, apiVersion: v1, metadata: {name: rival}, spec: {nodeName: node-1, "
               "containers: [{name: c, image: i}], affinity: {podAntiAffinity: "
               "{requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: "
               "{a: b}}, topologyKey: kubernetes.io/hostname}]}}}}");
    cr_assert_not(rig->err);
    rig_delete(rig, "v1", "Pod", "default", "db-0");
    rig_run(rig, 10000);
    cr_expect_eq(stored().handover, HANDOVER_NONE);
    rig_run(rig, 10000);
    cr_assert_eq(stored().handover, HANDOVER_GENTLE);
    verdict_t next = next_verdict();
    next.primary.state = COPY_STOPPED;
    cr_assert_str_empty(write_as("node-1", &next));
    cr_assert_str_empty(take_over());
    rig_run(rig, 1000);
    cr_expect_str_eq(field("Pod", "db-0", "spec.nodeName"), "node-2");
}

Test(copies, a_toleration_of_the_pod_counts)
{
    start_database(TOLERATES(", effect: NoExecute, tolerationSeconds: 60"));
    sim_crash_process(rig->sim, "node-1");
    rig_run(rig, 55000);
    cr_expect_eq(stored().handover, HANDOVER_NONE);
    rig_run(rig, 10000);
    cr_expect_eq(stored().handover, HANDOVER_URGENT);
}

Test(copies, a_toleration_without_a_time_or_a_cordon_prevents_the_failover)
{
    start_database(TOLERATES(""));
    sim_crash_process(rig->sim, "node-1");
    rig_run(rig, 400000);
    cr_expect_eq(stored().handover, HANDOVER_NONE);
    patch("Node", "node-2", "{\"spec\":{\"unschedulable\":true}}");
    rig_delete(rig, "v1", "Pod", "default", "db-0");
    rig_run(rig, 10000);
    cr_expect_eq(stored().handover, HANDOVER_NONE);
    patch("Node", "node-2", "{\"spec\":{\"unschedulable\":false}}");
    rig_run(rig, 1000);
    cr_expect_eq(stored().handover, HANDOVER_URGENT);
}

static const char *bound_pod(void) {
    (void)stored();
    return or_empty(object_annotation(rig->obj, ANNOTATION_BOUND_POD));
}

Test(copies, a_pod_that_prevents_the_failover_is_named_until_it_is_deleted)
{
    start_database(BY_DEFAULT);
    cr_expect_str_empty(bound_pod());
    rig_create(rig,
               "{kind: Pod, apiVersion: v1, metadata: {name: dump}, spec: {nodeSelector: "
               "{kubernetes.io/hostname: node-1}, containers: [{name: c, image: i}], volumes: "
               "[{name: v, persistentVolumeClaim: {claimName: v-db-0}}], tolerations: [" BY_DEFAULT
               "]}}");
    rig_run(rig, 3000);
    cr_expect_str_eq(bound_pod(), "dump");
    sim_crash_process(rig->sim, "node-1");
    rig_run(rig, 20000);
    cr_expect_eq(stored().handover, HANDOVER_NONE);
    rig_delete(rig, "v1", "Pod", "default", "dump");
    rig_run(rig, 1000);
    cr_expect_eq(stored().handover, HANDOVER_URGENT);
    cr_expect_str_empty(bound_pod());
}

static const char eviction[] = "{kind: Eviction, apiVersion: policy/v1, metadata: {name: db-0}}";

// The kernel keeps the copy current while Troupe is stopped on its node.
Test(copies, an_eviction_waits_for_the_node_of_a_current_second_copy)
{
    start_database(BY_DEFAULT);
    sim_crash_process(rig->sim, "node-2");
    rig_patch(rig, "v1", "Node", "", "node-2", "status", API__PATCH__TYPE__MERGE,
              "{\"status\":{\"conditions\":[{\"type\":\"Ready\",\"status\":\"True\","
              "\"reason\":\"KubeletRestarting\"}]}}");
    cr_assert_not(rig->err);
    cr_expect(strstr(rig_create_below(rig, "Pod", "db-0", "eviction", eviction), "is stopped"));
    rig_run(rig, 1000);
    cr_expect(stored().is_second_away, "for the metric");
    rig_run(rig, 600000);
    cr_assert(stored().is_whole && stored().is_second_away);
    cr_assert_str_eq(field("Node", "node-2", "status.conditions[0].status"), "Unknown");
    cr_expect(strstr(rig_create_below(rig, "Pod", "db-0", "eviction", eviction), "not Ready"));
    sim_restart_process(rig->sim, "node-2");
    rig_run(rig, 10000);
    cr_expect_not(stored().is_second_away);
}

Test(copies, the_verdict_says_when_the_only_current_copy_is_away)
{
    start_database(BY_DEFAULT);
    verdict_t next = next_verdict();
    next.is_whole = false;
    cr_assert_str_empty(write_as("node-1", &next));
    cr_expect_not(stored().is_primary_away);
    sim_crash_process(rig->sim, "node-1");
    rig_run(rig, 3000);
    cr_expect(stored().is_primary_away);
    sim_restart_process(rig->sim, "node-1");
    rig_run(rig, 10000);
    cr_expect_not(stored().is_primary_away);
}

Test(copies, a_lost_primary_is_named_before_the_second_copy_can_give_itself_up)
{
    start_database(BY_DEFAULT);
    sim_crash_process(rig->sim, "node-1");
    rig_run(rig, 3000);
    cr_expect(stored().is_whole && stored().is_primary_away);
}

Test(copies, an_eviction_waits_for_the_second_copy_and_then_moves_the_volume)
{
    start_database(BY_DEFAULT);
    verdict_t next = next_verdict();
    next.is_whole = false;
    cr_assert_str_empty(write_as("node-1", &next));
    patch("Node", "node-1", "{\"spec\":{\"unschedulable\":true}}");
    cr_expect(strstr(rig_create_below(rig, "Pod", "db-0", "eviction", eviction), "is not current"));
    report_whole();
    cr_expect_eq(stored().handover, HANDOVER_NONE);
    rig_create_below(rig, "Pod", "db-0", "eviction", eviction);
    rig_run(rig, 5000);
    cr_expect_eq(stored().handover, HANDOVER_GENTLE);
}

Test(copies, a_lost_second_copy_is_made_anew_after_ten_minutes)
{
    start_database(BY_DEFAULT);
    offer("node-3");
    sim_crash_process(rig->sim, "node-2");
    verdict_t next = next_verdict();
    next.is_whole = false;
    cr_assert_str_empty(write_as("node-1", &next));
    rig_run(rig, 590000);
    cr_expect_str_eq(stored().second.node, "node-2");
    rig_run(rig, 80000);
    cr_expect_str_eq(stored().second.node, "node-3");
    cr_expect_eq(stored().second.state, COPY_NEW);
}

Test(copies, each_new_second_copy_has_ten_minutes_of_its_own)
{
    start_database(BY_DEFAULT);
    offer("node-3");
    static const char *const nodes[] = {"node-2", "node-3", "node-2"};
    for (size_t i = 0; i < 2; i++) {
        verdict_t next = next_verdict();
        next.is_whole = false;
        next.second.problem = "no room";
        cr_assert_str_empty(write_as(nodes[i], &next));
        rig_run(rig, 500000);
        cr_assert_str_eq(stored().second.node, nodes[i]);
        rig_run(rig, 170000);
        cr_assert_str_eq(stored().second.node, nodes[i + 1]);
    }
}

Test(copies, a_node_changes_only_what_is_its_own)
{
    start_database(BY_DEFAULT);
    verdict_t next = next_verdict();
    next.is_whole = false;
    cr_expect(strstr(write_as("node-3", &next), "has no copy"));
    cr_assert_str_empty(write_as("node-1", &next));
    next = next_verdict();
    next.is_whole = true;
    cr_expect(strstr(write_as("node-2", &next), "cannot declare itself current"));
    next.second.node = "node-3";
    cr_expect(strstr(write_as("node-1", &next), "cannot place copies"));
    const char *secret = arena_printf(&rig->arena, VERDICT_SECRET_PREFIX "%s", volume);
    for (int node = 1; node <= 3; node++) {
        rig->as = arena_printf(&rig->arena, "kubelet/node-%d/test", node);
        rig_get(rig, "v1", "Secret", VERDICT_SECRET_NAMESPACE, secret);
        cr_expect_eq(rig->err, node < 3 ? ERR_OK : ERR_FORBIDDEN, "node-%d", node);
    }
}

Test(copies, a_bound_volume_has_its_secret_after_a_deletion_in_the_foreground)
{
    start_database(BY_DEFAULT);
    Api__Delete options = API__DELETE__INIT;
    options.propagation = "Foreground";
    rig_delete_with(rig, "v1", "PersistentVolume", "", volume, &options);
    cr_assert_not(rig->err);
    rig_run(rig, 10000);
    cr_expect_str_eq(field("PersistentVolume", volume, "status.phase"), "Bound");
    rig_get(rig, "v1", "Secret", VERDICT_SECRET_NAMESPACE,
            arena_printf(&rig->arena, VERDICT_SECRET_PREFIX "%s", volume));
    cr_expect_not(rig->err);
}

Test(copies, an_applied_export_keeps_the_stored_verdict)
{
    start_database(BY_DEFAULT);
    const verdict_t exported = stored();
    verdict_t next = next_verdict();
    next.is_whole = false;
    cr_assert_str_empty(write_as("node-1", &next));
    patch("PersistentVolume", volume, verdict_patch(&rig->arena, &exported));
    cr_expect_not(rig->err);
    patch("PersistentVolume", volume, "{\"metadata\":{\"annotations\":null}}");
    cr_expect_not(rig->err);
    cr_expect_eq(stored().epoch, next.epoch);
    cr_expect(
        strstr(rig_create(rig, "{kind: PersistentVolume, apiVersion: v1, metadata: {name: x}, "
                               "spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1}, "
                               "csi: {driver: " REPLICATED_DRIVER ", volumeHandle: x}}}"),
               "only a claim"));
}

Test(copies, a_restore_begins_a_doubt)
{
    start_database(BY_DEFAULT);
    (void)stored();
    const int64_t revision = object_revision(rig->obj);
    cluster_go_back(rig, revision, revision + 10L * VERDICT_STALE_REVISIONS);
    cluster_all_back(rig);
    rig_run(rig, 60000);
    cr_expect(stored().is_doubted);
    cr_expect_not(stored().is_whole);
    verdict_t next = next_verdict();
    next.is_doubted = false;
    cr_expect(strstr(write_as("node-1", &next), "cannot end a doubt"));
}

Test(copies, the_class_of_a_claim_changes_only_with_its_volume)
{
    rig_create(rig,
               "{kind: PersistentVolumeClaim, apiVersion: v1, metadata: {name: c, annotations: "
               "{" ANNOTATION_SELECTED_NODE ": node-1}}, spec: {storageClassName: local-path, "
               "accessModes: [ReadWriteOnce], resources: {requests: {storage: 1}}}}");
    rig_run(rig, 3000);
    cr_assert_str_eq(field("PersistentVolumeClaim", "c", "status.phase"), "Bound");
    cr_expect(strstr(patch("PersistentVolumeClaim", "c",
                           "{\"spec\":{\"storageClassName\":\"replicated\"}}"),
                     "only by `troupe volume move --replicate`"));
}

Test(copies, a_claim_has_grown_only_if_the_larger_copy_serves)
{
    start_database(BY_DEFAULT);
    patch("PersistentVolumeClaim", "v-db-0",
          "{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"2Gi\"}}}}");
    rig_run(rig, 3000);
    verdict_t next = next_verdict();
    next.primary.state = COPY_STOPPED;
    next.primary.bytes = 2LL << 30;
    cr_assert_str_empty(write_as("node-1", &next));
    cr_expect_str_eq(field("PersistentVolumeClaim", "v-db-0", "status.capacity[storage]"), "1Gi");
    report_whole();
    cr_expect_str_eq(field("PersistentVolumeClaim", "v-db-0", "status.capacity[storage]"), "2Gi");
}

Test(copies, the_pod_of_a_node_that_shuts_down_gets_its_grace_period)
{
    Core__NodeCondition ready = {.type = "Ready",
                                 .status = "False",
                                 .reason = "KubeletShuttingDown"};
    Core__NodeCondition *conditions = &ready;
    const Core__Node node = {.status =
                                 &(Core__NodeStatus){.n_conditions = 1, .conditions = &conditions}};
    Core__ContainerState state = {.running = &(Core__ContainerStateRunning){.startedat = NULL}};
    Core__ContainerStatus *containers = &(Core__ContainerStatus){.state = &state};
    const Core__Pod pod = {.spec = &(Core__PodSpec){.terminationgraceperiodseconds = 60},
                           .status = &(Core__PodStatus){.n_containerstatuses = 1,
                                                        .containerstatuses = &containers}};
    cr_expect_eq(copies_pod_shutdown_ms(&pod, &node), 60000 + COPIES_FAILOVER_MS);
    ready.status = "Unknown";
    cr_expect_eq(copies_pod_shutdown_ms(&pod, &node), 0, "the node is lost meanwhile");
    ready.status = "False";
    state.running = NULL;
    cr_expect_eq(copies_pod_shutdown_ms(&pod, &node), 0, "the pod has ended");
}

static void report_unwhole(copy_reason_t reason, int64_t different_bytes) {
    start_database(BY_DEFAULT);
    offer("node-3");
    verdict_t next = next_verdict();
    next.is_whole = false;
    volume_copy_set_reason(&next.primary, reason);
    next.different_bytes = different_bytes;
    cr_assert_str_empty(write_as("node-1", &next));
}

Test(copies, a_sync_that_keeps_breaking_moves_to_a_third_node)
{
    report_unwhole(COPY_REASON_SYNC_BREAKS, 0);
    rig_run(rig, 590000);
    cr_expect_str_eq(stored().second.node, "node-2");
    rig_run(rig, 80000);
    cr_expect_str_eq(stored().second.node, "node-3");
}

Test(copies, a_copy_that_differs_is_not_replaced_while_its_node_is_away)
{
    report_unwhole(COPY_REASON_NONE, 4096);
    sim_crash_process(rig->sim, "node-2");
    rig_run(rig, 700000);
    cr_expect(streq(stored().second.node, "node-2") && stored().different_bytes);
}

// Returns the warnings, one in a line.
static const char *cordon(const char *node, bool is_on) {
    Api__Resource resource = rig_resource(rig, "v1", "Node", "", node);
    char *json = arena_printf(&rig->arena, "{\"spec\":{\"unschedulable\":%s}}", json_bool(is_on));
    Api__Patch request = API__PATCH__INIT;
    request.resource = &resource;
    request.type = API__PATCH__TYPE__MERGE;
    request.patch = (ProtobufCBinaryData){.len = strlen(json), .data = (uint8_t *)json};
    void *body;
    cr_assert_not(sim_ask(rig->sim, rig->as, "apiserver", &request.base, 1000, &rig->arena,
                          &api__reply__descriptor, &body, NULL));
    const Api__Reply *reply = body;
    text_t all = {.arena = &rig->arena};
    for (size_t i = 0; i < reply->n_warnings; i++) text_addf(&all, "%s\n", reply->warnings[i]);
    return text_str(&all);
}

Test(copies, a_cordon_names_the_claims_with_a_copy_on_the_node)
{
    start_database(BY_DEFAULT);
    cr_expect_str_empty(cordon("node-3", true));
    cr_expect_str_eq(cordon("node-2", true), "node node-2 has a copy of these claims, which cannot "
                                             "fail over while it is off: default/v-db-0\n");
    cr_expect_str_empty(cordon("node-2", true), "it is cordoned already");
    cr_expect_str_empty(cordon("node-2", false));
    cr_expect(strstr(cordon("node-1", true), "has a copy"));
}

Test(copies, a_cordon_says_if_the_node_has_the_only_current_copy)
{
    report_unwhole(COPY_REASON_NONE, 0);
    cr_expect_str_eq(cordon("node-1", true),
                     "node node-1 has the ONLY current copy of these "
                     "claims, which stop while it is off: default/v-db-0\n");
    cr_expect(strstr(cordon("node-2", true), "has a copy"));
    cordon("node-2", false);
    report_whole();
    sim_crash_process(rig->sim, "node-1");
    rig_run(rig, 7000);
    cr_expect(strstr(cordon("node-2", true), "ONLY"), "the primary is lost");
}
