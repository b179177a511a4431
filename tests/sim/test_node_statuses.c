// The API and a node agree after a restore, and for a pod beyond the limits of one request.
#include "actors/kubelet/kubelet.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/suspect.h"
#include "support/leaks.h"
#include "tests/support/cluster.h"

#define POD                                                                              \
    "{kind: Pod, apiVersion: v1, metadata: {name: a}, spec: {nodeName: n1, containers: " \
    "[{name: c, image: nginx}]}}"

static const kubelet_args_t node_args = {.simulated = true, .pod_range = "10.244.3.0/24"};

static const char *field(api_rig_t *rig, const char *kind, const char *path) {
    bool is_node = streq(kind, "Node");
    const char *outcome =
        rig_get(rig, "v1", kind, is_node ? NULL : "default", is_node ? "n1" : "a");
    return rig->err ? outcome : rig_field(rig, path);
}

static void wait_for(api_rig_t *rig, const char *kind, const char *path, const char *wanted) {
    for (int i = 0; i < 30 && !streq(field(rig, kind, path), wanted); i++) rig_run(rig, 500);
    cr_assert_str_eq(field(rig, kind, path), wanted, "%s: %s", path, field(rig, kind, path));
}

static api_rig_t *new_node(void) {
    api_rig_t *rig = rig_new(1);
    cr_assert_eq(sim_spawn(rig->sim, "n1", "n1", &kubelet_actor, "n1", &node_args, NULL), ERR_OK);
    wait_for(rig, "Node", "status.conditions[3].status", "True");
    return rig;
}

static void patch_status(api_rig_t *rig, const char *kind, const char *json) {
    bool is_node = streq(kind, "Node");
    cr_assert_str_eq(rig_patch(rig, "v1", kind, is_node ? NULL : "default", is_node ? "n1" : "a",
                               "status", API__PATCH__TYPE__MERGE, json),
                     "CONFIGURED");
}

Test(node_statuses, a_restore_is_followed_by_the_true_statuses)
{
    api_rig_t *rig = new_node();
    rig_create(rig, POD);
    wait_for(rig, "Pod", "status.containerStatuses[0].ready", "true");
    patch_status(rig, "Node", "{\"status\":{\"nodeInfo\":{\"kubeletVersion\":\"old\"}}}");
    int64_t backup = fake_store_revision(rig->store);
    rig_run(rig, 1000);                       // times of containers are whole seconds
    sim_kill(rig->sim, "runtime/n1", "test"); // the pod gets a new sandbox and a new container
    rig_run(rig, 60 * 1000);
    wait_for(rig, "Pod", "status.containerStatuses[0].ready", "true");
    const char *path = "status.containerStatuses[0].state.running.startedAt";
    char *started = str_dup(field(rig, "Pod", path));
    char *version = str_dup(field(rig, "Node", "status.nodeInfo.kubeletVersion"));
    cr_assert_str_neq(version, "old");

    sim_pause(rig->sim, "n1", true);
    cluster_go_back(rig, backup, backup + 1000);
    cr_assert_str_neq(field(rig, "Pod", path), started);
    // With this change the pod is newer than the one in the node's cache.
    rig_patch(rig, "v1", "Pod", "default", "a", NULL, API__PATCH__TYPE__MERGE,
              "{\"metadata\":{\"labels\":{\"n\":\"1\"}}}");
    sim_pause(rig->sim, "n1", false);
    wait_for(rig, "Pod", path, started);
    wait_for(rig, "Node", "status.nodeInfo.kubeletVersion", version);
    free(started);
    free(version);
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

// The masters stop while the pod ends, so its last status and its deletion reach the restored
// store.
Test(node_statuses, a_pod_whose_deletion_a_restore_undoes_runs_again)
{
    api_rig_t *rig = new_node();
    rig_create(rig, POD);
    wait_for(rig, "Pod", "status.containerStatuses[0].ready", "true");
    int64_t backup = fake_store_revision(rig->store);
    rig_delete(rig, "v1", "Pod", "default", "a");
    rig_run(rig, 5);
    sim_pause(rig->sim, "n1", true);
    cr_assert_str_eq(field(rig, "Pod", "status.phase"), "Running");
    cluster_go_back(rig, backup, backup + 1000);
    sim_pause(rig->sim, "n1", false);
    rig_run(rig, 60 * 1000);
    cr_expect_str_eq(field(rig, "Pod", "status.phase"), "Running");
    cr_expect_str_eq(field(rig, "Pod", "status.containerStatuses[0].ready"), "true");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(node_statuses, a_wrong_address_is_corrected_once_and_fields_of_others_stay)
{
    api_rig_t *rig = new_node();
    rig_create(rig, POD);
    wait_for(rig, "Pod", "status.containerStatuses[0].ready", "true");
    patch_status(rig, "Pod",
                 "{\"status\":{\"podIP\":\"10.244.3.9\",\"podIPs\":[{\"ip\":\"10.244.3.9\"}]}}");
    wait_for(rig, "Pod", "status.podIP", "10.244.3.2");
    patch_status(rig, "Pod", "{\"status\":{\"message\":\"seen\"}}");
    char *revision = str_dup(rig_field(rig, "metadata.resourceVersion"));
    rig_run(rig, 30 * 1000);
    cr_expect_str_eq(field(rig, "Pod", "metadata.resourceVersion"), revision);
    free(revision);
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

static const char *list_of(api_rig_t *rig, const char *before, size_t len, const char *after) {
    text_t json = {.arena = &rig->arena};
    text_addf(&json, "%s[\"\"", before);
    for (size_t i = 1; i < len; i++) text_add(&json, ",\"\"");
    text_addf(&json, "]%s", after);
    return text_str(&json);
}

Test(node_statuses, a_pod_with_more_elements_than_a_request_runs_and_ends)
{
    api_rig_t *rig = rig_new(1);
    cr_assert_str_eq(
        rig_create(rig, list_of(rig,
                                "{\"kind\":\"Pod\",\"apiVersion\":\"v1\",\"metadata\":{\"name\":"
                                "\"a\"},\"spec\":{\"nodeName\":\"n1\",\"containers\":[{\"name\":"
                                "\"c\",\"image\":\"nginx\",\"lifecycle\":{\"preStop\":{\"exec\":{"
                                "\"command\":",
                                MSG_ELEMENTS_MAX - 2000, "}}}}]}}")),
        "CREATED");
    text_t labels = {.arena = &rig->arena};
    text_add(&labels, "{\"metadata\":{\"labels\":{\"k\":\"\"");
    for (int i = 0; i < 1500; i++) text_addf(&labels, ",\"k%d\":\"\"", i);
    text_add(&labels, "}}}");
    cr_assert_str_eq(rig_patch(rig, "v1", "Pod", "default", "a", NULL, API__PATCH__TYPE__MERGE,
                               text_str(&labels)),
                     "CONFIGURED");
    void *refused = NULL;
    cr_assert_eq(msg_unpack(&rig->arena, rig->obj->descriptor, msg_pack(&rig->arena, rig->obj),
                            &refused, NULL),
                 ERR_TOO_LARGE);
    cr_assert_eq(sim_spawn(rig->sim, "n1", "n1", &kubelet_actor, "n1", &node_args, NULL), ERR_OK);
    wait_for(rig, "Pod", "status.phase", "Running");
    rig_delete(rig, "v1", "Pod", "default", "a");
    wait_for(rig, "Pod", "status.phase", "pods \"a\" not found");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

#define FILLER "lifecycle: {preStop: {exec: {command: ['/%0*d']}}}"

Test(node_statuses, the_largest_pod_gets_a_phase_and_can_be_deleted)
{
    enum { CONTAINERS = 60, STEP_BYTES = 2000 };
    api_rig_t *rig = new_node();
    for (int filler = OBJECT_MAX_BYTES;; filler -= STEP_BYTES) {
        CLEANUP(text_done) text_t pod = TEXT_HEAP;
        text_addf(&pod,
                  "{kind: Pod, apiVersion: v1, metadata: {name: a}, spec: {nodeName: n1, "
                  "containers: [{name: c, image: nginx, " FILLER "}",
                  filler, 0);
        for (int i = 0; i < CONTAINERS; i++) text_addf(&pod, ", {name: c%d, image: nginx}", i);
        text_add(&pod, "]}}");
        const char *outcome = rig_create(rig, text_str(&pod));
        if (!rig->err) break;
        cr_assert_eq(rig->err, ERR_TOO_LARGE, "%s", outcome);
    }
    wait_for(rig, "Pod", "status.phase", "Running");
    cr_expect(strstr(field(rig, "Pod", "status.message"), "the pod is too large"));
    rig_delete(rig, "v1", "Pod", "default", "a");
    cr_assert_eq(rig->err, ERR_OK);
    rig_run(rig, 60 * 1000);
    (void)field(rig, "Pod", "metadata.name");
    cr_expect_eq(rig->err, ERR_NOT_FOUND);
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

// With a stale address it would take the network policies from the next pod with that address.
Test(node_statuses, a_pod_without_room_for_a_larger_status_ends)
{
    api_rig_t *rig = new_node();
    CLEANUP(arena_done) arena_t arena = {0};
    rig_create(rig,
               arena_printf(&arena,
                            "{kind: Pod, apiVersion: v1, metadata: {name: a}, spec: "
                            "{nodeName: n1, activeDeadlineSeconds: 60, "
                            "containers: [{name: c, image: nginx, "
                            "volumeMounts: [{name: v, mountPath: /%0*d}, "
                            "{name: v, mountPath: /a%0*d}], " FILLER "}], volumes: [{name: v}]}}",
                            4000, 0, 4000, 0, OBJECT_MAX_BYTES - 18000, 0));
    cr_assert_eq(rig->err, ERR_OK);
    wait_for(rig, "Pod", "status.phase", "Running");
    cr_assert(strstr(field(rig, "Pod", "status.message"), "the pod is too large"));
    for (int filler = 0, step = 8192; step; step /= 2) {
        rig_patch(rig, "v1", "Pod", "default", "a", "status", API__PATCH__TYPE__MERGE,
                  arena_printf(&arena, "{\"metadata\":{\"annotations\":{\"a\":\"%0*d\"}}}",
                               filler + step, 0));
        if (!rig->err) filler += step;
    }
    rig_run(rig, 120 * 1000);
    wait_for(rig, "Pod", "status.phase", "Failed");
    rig_destroy(&rig);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

static void expect_loss_of_address(bool is_second) {
    api_rig_t *rig = new_node();
    char line[SUSPECT_LINE_MAX];
    rig_create(rig, POD);
    wait_for(rig, "Pod", "status.containerStatuses[0].ready", "true");
    CLEANUP(free_charp) char *address = str_dup(field(rig, "Pod", "status.podIP"));
    const suspect_t pod = suspect_of("kubelet", rig->kind, rig->obj);
    suspect_print(&pod, line);
    sim_crash_process(rig->sim, "n1");
    suspect_load_list(line);
    sim_restart_process(rig->sim, "n1");
    rig_run(rig, 5000);
    cr_assert_str_eq(field(rig, "Pod", "status.podIP"), address);
    if (is_second)
        rig_patch(rig, "v1", "Pod", "default", "a", "status", API__PATCH__TYPE__MERGE,
                  arena_printf(&rig->arena,
                               "{\"status\": {\"podIP\": \"fd00::1\", \"podIPs\": "
                               "[{\"ip\": \"fd00::1\"}, {\"ip\": \"%s\"}]}}",
                               address));
    cr_assert_eq(rig->err, ERR_OK);
    rig_create(rig, "{kind: Pod, apiVersion: v1, metadata: {name: b}, spec: {nodeName: n1, "
                    "containers: [{name: c, image: nginx}]}}");
    wait_for(rig, "Pod", "status.podIP", "");
    rig_get(rig, "v1", "Pod", "default", "b");
    cr_expect_str_eq(rig_field(rig, "status.podIP"), address);
    rig_destroy(&rig);
    suspect_load_list(NULL);
}

Test(node_statuses, a_pod_that_is_set_aside_loses_the_address_that_another_has)
{
    expect_loss_of_address(false);
    expect_loss_of_address(true);
}
