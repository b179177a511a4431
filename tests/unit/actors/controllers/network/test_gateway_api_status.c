// From the plan of the Gateway API to patches.
#include "actors/controllers/network/gateway_api_status.h"
#include "tests/support/leaks.h"
#include "tests/unit/actors/shared/routing/gateway_api/gateway_api_rig.h"

#define WEB     CLASS GATEWAY("g", LISTENER("a", ""), "")
#define FOREIGN "{\"controllerName\":\"other\"}"
#define CONDITION(type, status, reason) \
    "{\"type\":\"" type "\",\"status\":\"" status "\",\"reason\":\"" reason "\",\"message\":\""

// `status` is a patch, or "{}".
static const char *route_patch(arena_t *arena, const char *spec, const char *status,
                               const char *now) {
    CLEANUP(gateway_api_plan_done)
    gateway_api_plan_t plan =
        rig_plan(arena,
                 arena_printf(arena,
                              WEB GATEWAY_API_OBJECT("HTTPRoute", "d", "r", "spec: {%s}, %.*s"),
                              spec, (int)strlen(status) - 2, status + 1));
    return gateway_api_status_of_links(arena, &plan.routes.at[0], now);
}

Test(gateway_api_status, a_route_is_written_once_and_keeps_its_times)
{
    arena_t arena = {0};
    const char *first = route_patch(&arena, "parentRefs: [{name: g}]", "{}", "t1");
    cr_assert(
        strstr(first, CONDITION("Accepted", "True", "Accepted") "\",\"observedGeneration\":7"));
    cr_expect_null(route_patch(&arena, "parentRefs: [{name: g}]", first, "t2"));
    const char *second =
        route_patch(&arena, "parentRefs: [{name: g}], rules: [{" TO(99) "}]", first, "t2");
    cr_expect(strstr(second, CONDITION("ResolvedRefs", "False", "BackendNotFound")));
    cr_expect(strstr(second, "\"t1\"") && strstr(second, "\"t2\""), "%s", second);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(gateway_api_status, entries_of_other_controllers_stay)
{
    arena_t arena = {0};
    static const char foreign[] = "{\"status\":{\"parents\":[" FOREIGN "]}}";
    cr_expect_null(route_patch(&arena, "parentRefs: [{name: other}]", foreign, "t"));
    const char *both = route_patch(&arena, "parentRefs: [{name: g}]", foreign, "t");
    cr_expect(strstr(both, FOREIGN) && strstr(both, GATEWAY_API_CONTROLLER));
    cr_expect_str_eq(route_patch(&arena, "parentRefs: [{name: other}]", both, "t"), foreign);
    arena_done(&arena);
}

Test(gateway_api_status, a_gateway_is_programmed_when_its_service_has_an_address)
{
    arena_t arena = {0};
    gateway_api_plan_t plan = rig_plan(
        &arena,
        WEB GATEWAY("h", LISTENER("a", "hostname: x") LISTENER("b", "hostname: z"),
                    "infrastructure: {labels: {a: b, service.kubernetes.io/service-proxy-name: c}}")
            ROUTE("d", "r", ""));
    const char *served = gateway_api_status_of_parent(&arena, plan.parents.at[0], "t");
    cr_expect(strstr(served, "\"attachedRoutes\":1") && strstr(served, "\"value\":\"10.0.0.1\"") &&
                  !strstr(served, "False"),
              "%s", served);
    const char *waiting = gateway_api_status_of_parent(&arena, plan.parents.at[1], "t");
    cr_expect(strstr(waiting, CONDITION("Programmed", "False", "AddressNotAssigned")));
    const char *service = gateway_api_status_service(&arena, &plan, plan.parents.at[1]);
    cr_expect(strstr(service, "\"ports\":[{\"name\":\"port-80\",\"port\":80}]") &&
                  strstr(service, "\"a\":\"b\"") && strstr(service, "name\":\"troupe-gateway\""),
              "%s", service);
    gateway_api_plan_done(&plan);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

// `status` is a patch, or "{}".
static const char *set_patch(arena_t *arena, const char *gateway, const char *status) {
    CLEANUP(gateway_api_plan_done)
    gateway_api_plan_t plan =
        rig_plan(arena,
                 arena_printf(arena,
                              CLASS
                              "%s" GATEWAY_API_OBJECT("ListenerSet", "d", "s",
                                                      "spec: {parentRef: {name: g}, listeners: "
                                                      "[" LISTENER("b", "hostname: b") "]}, %.*s"),
                              gateway, (int)strlen(status) - 2, status + 1));
    return *gateway ? gateway_api_status_of_parent(arena, plan.parents.at[1], "t")
                    : gateway_api_status_of_other(arena, &plan.others.at[0], "t");
}

Test(gateway_api_status, a_listener_set_is_not_accepted_after_its_gateway_has_gone)
{
    CLEANUP(arena_done) arena_t arena = {0};
    const char *served =
        set_patch(&arena,
                  GATEWAY("g", LISTENER("a", ""), "allowedListeners: {namespaces: {from: Same}}"),
                  "{}");
    const char *alone = set_patch(&arena, "", served);
    cr_assert(alone && strstr(alone, CONDITION("Accepted", "False", "ParentNotAccepted")));
    cr_expect_null(set_patch(&arena, "", alone));
    cr_expect_null(
        set_patch(&arena, "", "{status: {conditions: [{type: Accepted, status: 'True'}]}}"));
}

// `status` is a patch, or "{}".
static const char *gateway_patch(arena_t *arena, const char *class, const char *spec,
                                 const char *status) {
    CLEANUP(gateway_api_plan_done)
    gateway_api_plan_t plan =
        rig_plan(arena,
                 arena_printf(arena,
                              "%s" GATEWAY_API_OBJECT("Gateway", "d", "g",
                                                      "spec: {gatewayClassName: troupe, %s}, %.*s"),
                              class, spec, (int)strlen(status) - 2, status + 1));
    return *class ? gateway_api_status_of_parent(arena, plan.parents.at[0], "t")
                  : gateway_api_status_of_other(arena, &plan.others.at[0], "t");
}

Test(gateway_api_status, a_gateway_without_its_class_loses_its_status)
{
    CLEANUP(arena_done) arena_t arena = {0};
    const char *const specs[] = {"listeners: [" LISTENER("a", "") "]", "listeners: []"};
    for (size_t i = 0; i < LENGTH_OF(specs); i++) {
        const char *alone =
            gateway_patch(&arena, "", specs[i], gateway_patch(&arena, CLASS, specs[i], "{}"));
        cr_assert(alone && strstr(alone, CONDITION("Programmed", "Unknown", "Pending")));
        cr_expect(strstr(alone, "\"listeners\":[],\"addresses\":[]"));
        cr_expect_null(gateway_patch(&arena, "", specs[i], alone));
    }
    cr_expect_null(gateway_patch(&arena, "", "",
                                 "{status: {conditions: [{type: Accepted, status: 'True'}]}}"));
}
