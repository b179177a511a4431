// Controllers and the scheduler leave out an object that is set aside, and delete nothing for it.
#include "actors/controllers/controllers_actor.h"
#include "actors/scheduler/scheduler_actor.h"
#include "runtime/api/suspect.h"
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"

#define SPEC "{containers: [{name: c, image: i}]}"

// Sets aside the object of the rig's last answer.
static void set_aside(api_rig_t *rig, const char *by) {
    CLEANUP(free_charp) char *uid = str_dup(rig_field(rig, "metadata.uid"));
    CLEANUP(free_charp)
    char *line = str_printf("%s %s %s K - n", by, uid, rig_field(rig, "metadata.resourceVersion"));
    suspect_load_list(line);
}

static bool is_active(void) {
    size_t len = 0;
    return suspect_list(&len)->is_active;
}

static void start(api_rig_t *rig, const actor_def_t *def, const void *args) {
    cr_assert_eq(sim_spawn(rig->sim, "m", "m", def, "m", args, NULL), ERR_OK);
    rig_run(rig, 10 * 1000);
}

static void change(api_rig_t *rig, const char *api_version, const char *kind) {
    rig_patch(rig, api_version, kind, "default", "a", NULL, API__PATCH__TYPE__MERGE,
              "{\"metadata\": {\"annotations\": {\"a\": \"b\"}}}");
    rig_run(rig, 10 * 1000);
    cr_expect_not(is_active());
}

static void finish(api_rig_t *rig) {
    rig_destroy(&rig);
    suspect_load_list(NULL);
    ASSERT_NO_LEAKS();
}

Test(set_aside, a_controller_syncs_the_object_only_after_a_change)
{
    api_rig_t *rig = rig_new(1);
    rig_create(rig,
               "{kind: ReplicaSet, apiVersion: apps/v1, metadata: {name: a}, spec: {selector: "
               "{matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: " SPEC "}}}");
    set_aside(rig, "replicaset-controller");
    start(rig, &controllers_actor, &controllers_args_default);
    cr_expect(is_active());
    rig_get(rig, "apps/v1", "ReplicaSet", "default", "a");
    cr_expect_str_neq(rig_field(rig, "status.replicas"), "1");
    change(rig, "apps/v1", "ReplicaSet");
    rig_get(rig, "apps/v1", "ReplicaSet", "default", "a");
    cr_expect_str_eq(rig_field(rig, "status.replicas"), "1");
    finish(rig);
}

Test(set_aside, a_budget_allows_no_disruption)
{
    api_rig_t *rig = rig_new(1);
    rig_create(rig, "{kind: PodDisruptionBudget, apiVersion: policy/v1, metadata: {name: a}, spec: "
                    "{minAvailable: 1, selector: {}}}");
    rig_patch(rig, "policy/v1", "PodDisruptionBudget", "default", "a", "status",
              API__PATCH__TYPE__MERGE, "{\"status\": {\"disruptionsAllowed\": 2}}");
    const suspect_t budget = suspect_of("controllermanager", rig->kind, rig->obj);
    char line[SUSPECT_LINE_MAX];
    suspect_print(&budget, line); // with a checksum, which outlasts a new status
    suspect_load_list(line);
    start(rig, &controllers_actor, &controllers_args_default);
    rig_get(rig, "policy/v1", "PodDisruptionBudget", "default", "a");
    cr_expect_str_neq(rig_field(rig, "status.disruptionsAllowed"), "2");
    cr_expect(is_active());
    finish(rig);
}

Test(set_aside, a_service_loses_its_endpoints)
{
    api_rig_t *rig = rig_new(1);
    rig_create(rig,
               "{kind: EndpointSlice, apiVersion: discovery.k8s.io/v1, metadata: {name: a, labels: "
               "{kubernetes.io/service-name: a, endpointslice.kubernetes.io/managed-by: "
               "endpointslice-controller.k8s.io}}, addressType: IPv4, endpoints: [{addresses: "
               "[10.244.0.9]}]}");
    cr_assert_eq(rig->err, ERR_OK);
    rig_create(rig, "{kind: Service, apiVersion: v1, metadata: {name: a}, spec: {selector: {a: b}, "
                    "ports: [{port: 80}]}}");
    set_aside(rig, "endpoint-slice-controller");
    start(rig, &controllers_actor, &controllers_args_default);
    rig_get(rig, "discovery.k8s.io/v1", "EndpointSlice", "default", "a");
    cr_expect(is_active() && !rig->err);
    cr_expect_str_empty(rig_field(rig, "endpoints[0].addresses[0]"));
    finish(rig);
}

static void set_pod_status(api_rig_t *rig, const char *phase, const char *ready) {
    rig_patch(rig, "v1", "Pod", "default", "a", "status", API__PATCH__TYPE__MERGE,
              arena_printf(&rig->arena,
                           "{\"status\": {\"phase\": \"%s\", \"podIP\": \"10.244.0.9\", "
                           "\"conditions\": [{\"type\": \"Ready\", \"status\": \"%s\"}]}}",
                           phase, ready));
    cr_assert_eq(rig->err, ERR_OK);
}

static void expect_pod_is_counted(api_rig_t *rig, bool is_counted) {
    rig_get(rig, "v1", "Endpoints", "default", "a");
    cr_expect_str_eq(rig_field(rig, "subsets[0].addresses[0].ip"), is_counted ? "10.244.0.9" : "");
    rig_get(rig, "policy/v1", "PodDisruptionBudget", "default", "a");
    cr_expect_eq(streq(rig_field(rig, "status.currentHealthy"), "1"), is_counted);
}

Test(set_aside, a_pod_that_ends_leaves_its_service_and_its_budget)
{
    api_rig_t *rig = rig_new(1);
    rig_create(rig, "{kind: Service, apiVersion: v1, metadata: {name: a}, spec: {selector: {a: b}, "
                    "ports: [{port: 80}]}}");
    rig_create(rig, "{kind: PodDisruptionBudget, apiVersion: policy/v1, metadata: {name: a}, spec: "
                    "{minAvailable: 1, selector: {}}}");
    rig_create(rig,
               "{kind: Pod, apiVersion: v1, metadata: {name: a, labels: {a: b}}, spec: " SPEC "}");
    set_pod_status(rig, "Running", "True");
    const suspect_t pod = suspect_of("controllers", rig->kind, rig->obj);
    char line[SUSPECT_LINE_MAX];
    suspect_print(&pod, line);
    suspect_load_list(line);
    start(rig, &controllers_actor, &controllers_args_default);
    expect_pod_is_counted(rig, true);
    set_pod_status(rig, "Succeeded", "False");
    rig_run(rig, 10 * 1000);
    cr_expect(is_active());
    expect_pod_is_counted(rig, false);
    finish(rig);
}

Test(set_aside, an_owner_that_subscribers_do_not_get_keeps_its_dependents)
{
    api_rig_t *rig = rig_new(1);
    rig_create(rig, "{kind: ConfigMap, apiVersion: v1, metadata: {name: a}}");
    set_aside(rig, "controllers");
    CLEANUP(free_charp)
    char *owned =
        str_printf("{kind: ConfigMap, apiVersion: v1, metadata: {name: b, ownerReferences: "
                   "[{apiVersion: v1, kind: ConfigMap, name: a, uid: '%s'}]}}",
                   rig_field(rig, "metadata.uid"));
    rig_create(rig, owned);
    free_charp(&owned);
    start(rig, &controllers_actor, &controllers_args_default);
    rig_get(rig, "v1", "ConfigMap", "default", "b");
    cr_expect(is_active() && !rig->err);
    rig_delete(rig, "v1", "ConfigMap", "default", "a");
    rig_run(rig, 10 * 1000);
    rig_get(rig, "v1", "ConfigMap", "default", "b");
    cr_expect(!is_active() && rig->err == ERR_NOT_FOUND);
    finish(rig);
}

Test(set_aside, the_scheduler_tries_a_pod_only_after_a_change)
{
    api_rig_t *rig = rig_new(1);
    rig_create(rig, "{kind: Pod, apiVersion: v1, metadata: {name: a}, spec: " SPEC "}");
    set_aside(rig, "scheduler");
    start(rig, &scheduler_actor, NULL);
    cr_expect(is_active());
    rig_get(rig, "v1", "Pod", "default", "a");
    cr_expect_str_neq(rig_field(rig, "status.conditions[0].reason"), "Unschedulable");
    change(rig, "v1", "Pod");
    rig_get(rig, "v1", "Pod", "default", "a");
    cr_expect_str_eq(rig_field(rig, "status.conditions[0].reason"), "Unschedulable");
    finish(rig);
}

static void add_node(api_rig_t *rig, const char *name) {
    rig_create(rig, arena_printf(&rig->arena, "{kind: Node, apiVersion: v1, metadata: {name: %s}}",
                                 name));
    rig_patch(rig, "v1", "Node", NULL, name, NULL, API__PATCH__TYPE__MERGE,
              "{\"spec\": {\"taints\": null}}");
    rig_patch(rig, "v1", "Node", NULL, name, "status", API__PATCH__TYPE__MERGE,
              "{\"status\": {\"allocatable\": {\"pods\": \"1\"}, \"conditions\": "
              "[{\"type\": \"Ready\", \"status\": \"True\"}]}}");
    cr_assert_eq(rig->err, ERR_OK);
}

static void add_pod(api_rig_t *rig, const char *ns, const char *name, const char *fields) {
    rig_create(rig, arena_printf(&rig->arena,
                                 "{kind: Pod, apiVersion: v1, metadata: {namespace: %s, name: %s}, "
                                 "spec: {%s, containers: [{name: c, image: i}]}}",
                                 ns, name, fields));
    cr_assert_eq(rig->err, ERR_OK);
}

// Without the budget the scheduler would take the pod with the lower priority.
Test(set_aside, a_budget_still_protects_pods_from_preemption)
{
    api_rig_t *rig = rig_new(1);
    rig_create(rig, "{kind: PriorityClass, apiVersion: scheduling.k8s.io/v1, metadata: "
                    "{name: middle}, value: 1}");
    rig_create(rig, "{kind: PriorityClass, apiVersion: scheduling.k8s.io/v1, metadata: "
                    "{name: high}, value: 2}");
    add_node(rig, "n1");
    add_node(rig, "n2");
    add_pod(rig, "default", "a", "nodeName: n1");
    add_pod(rig, "kube-public", "b", "nodeName: n2, priorityClassName: middle");
    add_pod(rig, "kube-public", "c", "priorityClassName: high");
    rig_create(rig, "{kind: PodDisruptionBudget, apiVersion: policy/v1, metadata: {name: a}, "
                    "spec: {minAvailable: 1, selector: {}}}");
    set_aside(rig, "scheduler");
    start(rig, &scheduler_actor, NULL);
    cr_expect(is_active());
    rig_get(rig, "v1", "Pod", "kube-public", "c");
    cr_expect_str_eq(rig_field(rig, "status.nominatedNodeName"), "n2");
    finish(rig);
}
