// Conditions that say whether what an object names is there: the priority level of a FlowSchema,
// the server behind an APIService.
#include "actors/controllers/controllers_actor.h"
#include "support/api_rig.h"
#include "support/leaks.h"

#define FLOW   "flowcontrol.apiserver.k8s.io/v1"
#define API    "apiregistration.k8s.io/v1"
#define STATUS "status.conditions[0]."

static api_rig_t *rig_with_controllers(void) {
    api_rig_t *rig = rig_new(1);
    why_t why;
    cr_assert_eq(sim_spawn(rig->sim, "m1", "controllers", &controllers_actor, "m1", NULL, &why),
                 ERR_OK, "%s", why.text);
    return rig;
}

// The first condition: "STATUS REASON".
static const char *condition(api_rig_t *rig, const char *api_version, const char *kind,
                             const char *name) {
    rig_run(rig, 3000);
    rig_get(rig, api_version, kind, "", name);
    const char *status = arena_strdup(&rig->arena, rig_field(rig, STATUS "status"));
    return arena_printf(&rig->arena, "%s %s", status, rig_field(rig, STATUS "reason"));
}

Test(found_conditions, of_flow_schemas)
{
    api_rig_t *rig = rig_with_controllers();
    cr_expect_str_eq(rig_create(rig, "{kind: FlowSchema, apiVersion: " FLOW
                                     ", metadata: {name: a}, spec: {priorityLevelConfiguration: "
                                     "{name: mine}}}"),
                     "CREATED");
    cr_expect_str_eq(condition(rig, FLOW, "FlowSchema", "a"), "True NotFound");
    cr_expect_str_eq(rig_create(rig, "{kind: PriorityLevelConfiguration, apiVersion: " FLOW
                                     ", metadata: {name: mine}, spec: {type: Limited, limited: "
                                     "{limitResponse: {type: Reject}}}}"),
                     "CREATED");
    cr_expect_str_eq(condition(rig, FLOW, "FlowSchema", "a"), "False Found");
    cr_expect_str_eq(condition(rig, FLOW, "FlowSchema", "catch-all"), "False Found");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(found_conditions, of_api_services)
{
    api_rig_t *rig = rig_with_controllers();
    cr_expect_str_eq(condition(rig, API, "APIService", "v1.apps"), "True Local");
    cr_expect_str_eq(
        rig_create(rig, "{kind: APIService, apiVersion: " API ", metadata: {name: v1.a.example}, "
                        "spec: {group: a.example, version: v1, groupPriorityMinimum: 10, "
                        "versionPriority: 1, service: {namespace: default, name: s}}}"),
        "CREATED");
    cr_expect_str_eq(condition(rig, API, "APIService", "v1.a.example"), "False ServiceNotFound");
    rig_create(rig, "{kind: Service, apiVersion: v1, metadata: {name: s}, spec: {ports: [{port: "
                    "80}]}}");
    cr_expect_str_eq(condition(rig, API, "APIService", "v1.a.example"), "False ServicePortError");
    rig_patch(rig, "v1", "Service", "default", "s", "", API__PATCH__TYPE__MERGE,
              "{\"spec\":{\"ports\":[{\"port\":443}]}}");
    cr_expect_str_eq(condition(rig, API, "APIService", "v1.a.example"), "False MissingEndpoints");
    cr_expect_str_eq(rig_create(rig,
                                "{kind: EndpointSlice, apiVersion: discovery.k8s.io/v1, "
                                "metadata: {name: s, labels: {kubernetes.io/service-name: s}}, "
                                "addressType: IPv4, endpoints: [{addresses: [10.1.2.3]}], "
                                "ports: [{port: 443}]}"),
                     "CREATED");
    cr_expect_str_eq(condition(rig, API, "APIService", "v1.a.example"),
                     "False EndpointsAccessError");
    rig_patch(rig, "discovery.k8s.io/v1", "EndpointSlice", "default", "s", "",
              API__PATCH__TYPE__MERGE,
              "{\"endpoints\":[{\"addresses\":[\"10.1.2.3\"],"
              "\"targetRef\":{\"kind\":\"Pod\",\"name\":\"p\"}}]}");
    cr_expect_str_eq(condition(rig, API, "APIService", "v1.a.example"), "True Passed");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
