// What the access policies of other controllers close, and what they leave open.
#include "tests/support/leaks.h"
#include "tests/unit/actors/shared/routing/gateway_api/gateway_api_rig.h"

#define ALL "allowedRoutes: {namespaces: {from: All}}"
// Listener a serves the routes r and s, and listener b the route t.
#define SITES                                                                                     \
    CLASS GATEWAY("g", LISTENER("a", ALL) LISTENER("b", "hostname: t"), "")                       \
        GATEWAY_API_OBJECT("HTTPRoute", "d", "r",                                                 \
                           "labels: {login: x}, spec: {parentRefs: [{name: g}], hostnames: [r], " \
                           "rules: [{name: open, " TO(80) "}, {name: admin, matches: [{path: "    \
                                                          "{value: /admin}}], " TO(81) "}]}")     \
            ROUTE("e", "s", "hostnames: [s], rules: [{" TO(80) "}]")                              \
                GATEWAY_API_OBJECT("HTTPRoute", "d", "t",                                         \
                                   "spec: {parentRefs: [{name: g, sectionName: b}], hostnames: "  \
                                   "[t], rules: [{" TO(80) "}]}")
#define POLICY(kind, ns, spec) GATEWAY_API_OBJECT(kind, ns, "login", "spec: {" spec "}")
#define LOGIN(ns, targets)     POLICY("SecurityPolicy", ns, "basicAuth: {}, " targets)
#define OF_R                   "targetRefs: [{kind: HTTPRoute, name: r}]"
#define EVERYTHING             "r| r|/admin s| t| "

// `wanted` has the host and the path of each row that leads to pods.
static void expect_open(const char *policies, const char *wanted) {
    CLEANUP(arena_done) arena_t arena = {};
    CLEANUP(gateway_api_plan_done)
    gateway_api_plan_t plan = rig_plan(&arena, arena_printf(&arena, "%s%s", SITES, policies));
    text_t open = {.arena = &arena};
    for (size_t k = 0; k < plan.listeners.len; k++)
        for (size_t i = 0; i < plan.rows.len; i++)
            if (has_prefix(plan.rows.at[i].key, plan.listeners.at[k]->id) &&
                strstr(plan.rows.at[i].value, "to,1,"))
                text_addf(&open, "%s ", strchr(plan.rows.at[i].key, '|') + 1);
    cr_expect_str_eq(text_str(&open), wanted, "open: %s with %.500s", text_str(&open), policies);
}

Test(gateway_api_protections, a_policy_closes_exactly_its_target)
{
    expect_open("", EVERYTHING);
    expect_open(LOGIN("d", OF_R), "s| t| ");
    expect_open(LOGIN("d", "targetRef: {kind: HTTPRoute, name: r}"), "s| t| ");
    expect_open(LOGIN("d", "targetRefs: [{kind: HTTPRoute, name: r, sectionName: admin}]"),
                "r| s| t| ");
    expect_open(LOGIN("d", "targetRefs: [{kind: GRPCRoute, name: r}]"), EVERYTHING);
    expect_open(LOGIN("d", "targetRefs: [{kind: Gateway, name: g}]"), "");
    expect_open(LOGIN("d", "targetRefs: [{kind: Gateway, name: g, sectionName: a}]"), "t| ");
    expect_open(LOGIN("d", "targetSelectors: [{kind: HTTPRoute, matchLabels: {login: x}}]"),
                "s| t| ");
    expect_open(LOGIN("d", "targetSelectors: [{kind: HTTPRoute, matchLabels: [1]}]"), "s| ");
    ASSERT_NO_LEAKS();
}

Test(gateway_api_protections, a_policy_for_a_service_closes_the_rules_that_lead_to_it)
{
    expect_open(POLICY("AuthorizationPolicy", "d", "targetRefs: [{kind: Service, name: web}]"),
                "s| ");
    expect_open(POLICY("AuthorizationPolicy", "d", "targetRefs: [{kind: Service, name: db}]"),
                EVERYTHING);
}

Test(gateway_api_protections, a_route_that_has_come_back_without_its_policy_stays_closed)
{
#define BACK                                                                                       \
    GATEWAY_API_OBJECT("HTTPRoute", "d", "u",                                                      \
                       "annotations: {" GATEWAY_API_WAS_PROTECTED ": 'true'}, spec: {parentRefs: " \
                       "[{name: g}], hostnames: [u], rules: [{" TO(                                \
                           80) "}, {name: admin, "                                                 \
                               "matches: [{path: {value: /admin}}], " TO(81) "}]}")
    expect_open(BACK, EVERYTHING);
    expect_open(BACK LOGIN("d", "targetRef: {kind: HTTPRoute, name: u, sectionName: admin}"),
                "r| r|/admin s| u| t| ");
}

Test(gateway_api_protections, a_policy_reaches_another_namespace_only_with_its_grant)
{
#define FAR LOGIN("f", "targetSelectors: [{kind: HTTPRoute, namespaces: {from: All}}]")
    expect_open(LOGIN("f", "targetRef: {kind: HTTPRoute, namespace: d, name: r}"), EVERYTHING);
    expect_open(LOGIN("f", "targetRef: {kind: GatewayClass, name: troupe}"), EVERYTHING);
    expect_open(FAR, EVERYTHING);
    expect_open(FAR GATEWAY_API_OBJECT("ReferenceGrant", "e", "grant",
                                       "spec: {from: [{kind: SecurityPolicy, namespace: f}]}"),
                "r| r|/admin t| ");
    ASSERT_NO_LEAKS();
}

Test(gateway_api_protections, only_policies_that_may_restrict_access_count)
{
#define OF_G "targetRefs: [{kind: Gateway, name: g}]"
    expect_open(POLICY("SecurityPolicy", "d", "cors: {}, " OF_R), EVERYTHING);
    expect_open(POLICY("SecurityPolicy", "d", "unheardOf: {}, " OF_R), "s| t| ");
    expect_open(POLICY("ClientTrafficPolicy", "d", "tls: {minVersion: '1.3'}, " OF_G), EVERYTHING);
    expect_open(POLICY("ClientTrafficPolicy", "d", "tls: {clientValidation: {}}, " OF_G), "");
    expect_open(POLICY("TrafficPolicy", "d", "retry: {}, " OF_R), EVERYTHING);
    expect_open(POLICY("TrafficPolicy", "d", "extAuth: {}, " OF_R), "s| t| ");
    expect_open(POLICY("AgentgatewayPolicy", "d", "traffic: {authorization: {}}, " OF_R), "s| t| ");
    expect_open(POLICY("AuthPolicy", "d", OF_R), "s| t| ");
    expect_open(POLICY("AuthorizationPolicy", "d", "selector: {matchLabels: {app: a}}"), "");
    expect_open(POLICY("AuthorizationPolicy", "d", ""), "");
    expect_open(POLICY("AuthorizationPolicy", "e", ""), EVERYTHING);
    expect_open(POLICY("AuthorizationPolicy", "d",
                       "selector: {matchLabels: {" GATEWAY_API_GROUP "/gateway-name: other}}"),
                EVERYTHING);
    expect_open(POLICY("AuthorizationPolicy", "d",
                       "selector: {matchLabels: {" GATEWAY_API_GROUP "/gateway-name: g}}"),
                "");
    expect_open(POLICY("AuthorizationPolicy", "istio-system",
                       "targetRefs: [{kind: GatewayClass, name: troupe}]"),
                "");
    expect_open(GATEWAY_API_OBJECT("HTTPRoute", "d", "kong",
                                   "annotations: {konghq.com/plugins: login}, spec: {parentRefs: "
                                   "[{name: g}], hostnames: [kong], rules: [{" TO(80) "}]}"),
                EVERYTHING);
}

Test(gateway_api_protections, selectors_beyond_the_limit_close_their_namespace)
{
    CLEANUP(text_done) text_t yaml = TEXT_HEAP;
    for (int i = 0; i < 1000; i++) {
        if (i == 100) expect_open(yaml.at, EVERYTHING);
        text_add(&yaml, LOGIN("d", "targetSelectors: [{kind: HTTPRoute, matchLabels: {a: b}}]"));
    }
    expect_open(yaml.at, "s| ");
}

Test(gateway_api_protections, the_status_names_the_policy)
{
    CLEANUP(arena_done) arena_t arena = {};
    CLEANUP(gateway_api_plan_done)
    gateway_api_plan_t plan = rig_plan(&arena, SITES LOGIN("d", OF_R));
    cr_assert_str_eq(plan.routes.at[0].refusal.reason, GATEWAY_API_PROTECTED);
    cr_expect(strstr(plan.routes.at[0].refusal.message, "SecurityPolicy d/login"));
}
