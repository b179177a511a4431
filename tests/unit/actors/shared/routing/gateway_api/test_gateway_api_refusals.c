// What the plan refuses. Each case differs from one that is served in one point.
#include "actors/shared/routing/load_balancer.h"
#include "tests/support/leaks.h"
#include "tests/unit/actors/shared/routing/gateway_api/gateway_api_rig.h"

#define WEB   CLASS GATEWAY("g", LISTENER("a", "allowedRoutes: {namespaces: {from: All}}"), "")
#define PLAIN ROUTE("d", "r", "rules: [{" TO(80) "}]")

// Returns true if a rule leads to a backend whose name begins so.
static bool is_served_in(gateway_api_view_t view, const char *backend, const char *yaml) {
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(gateway_api_plan_done) gateway_api_plan_t plan = rig_plan_of(&arena, yaml, view);
    bool found = false;
    for (size_t i = 0; i < plan.rows.len; i++)
        found |= strstr(plan.rows.at[i].value, arena_printf(&arena, "to,1,%s", backend)) != NULL;
    return found;
}

static bool is_served(const char *backend, const char *yaml) {
    return is_served_in((gateway_api_view_t){}, backend, yaml);
}

#define GRANT(ns, group, kind, from)                                                         \
    GATEWAY_API_OBJECT("ReferenceGrant", ns, "grant",                                        \
                       "spec: {to: [{kind: Service}], from: [{group: " group ", kind: " kind \
                       ", namespace: " from "}]}")
#define REFERRING(kind, ns, name, to)                                                          \
    GATEWAY_API_OBJECT(kind, ns, name,                                                         \
                       "spec: {parentRefs: [{namespace: d, name: g}], hostnames: [" name "], " \
                       "rules: [{backendRefs: [{port: 80, " to "}]}]}")
#define GRANTED                                         \
    WEB GRANT("e", GATEWAY_API_GROUP, "HTTPRoute", "d") \
        REFERRING("HTTPRoute", "d", "r", "namespace: e, name: web")

Test(gateway_api_refusals, a_grant_in_use_opens_nothing_for_others)
{
    cr_expect(is_served("e_web", GRANTED));
    cr_expect_not(
        is_served("e_db", GRANTED REFERRING("GRPCRoute", "d", "s", "namespace: e, name: db")));
    cr_expect_not(
        is_served("e_db", GRANTED REFERRING("HTTPRoute", "f", "s", "namespace: e, name: db")));
    cr_expect_not(is_served("f_db",
                            GRANTED GRANT("f", GATEWAY_API_GROUP, "HTTPRoute", "h")
                                REFERRING("HTTPRoute", "d", "s", "namespace: f, name: db")));
    cr_expect_not(is_served("e_web",
                            WEB GRANT("e", "other", "HTTPRoute", "d")
                                REFERRING("HTTPRoute", "d", "r", "namespace: e, name: web")));
    cr_expect_not(
        is_served("d_web", WEB REFERRING("HTTPRoute", "d", "r", "group: other, name: web")));
    ASSERT_NO_LEAKS();
}

#define SELECTING(expression)                                                             \
    CLASS GATEWAY("g",                                                                    \
                  LISTENER("a", "allowedRoutes: {namespaces: {from: Selector, selector: " \
                                "{matchExpressions: [" expression "]}}}"),                \
                  "") PLAIN

Test(gateway_api_refusals, a_route_attaches_only_where_it_may)
{
    cr_expect(is_served("d_web", SELECTING("{key: team, operator: Exists}")));
    cr_expect_not(is_served("d_web", SELECTING("{key: team, operator: Perhaps}")));
#define AT_PORT(port)                                                  \
    WEB GATEWAY_API_OBJECT("HTTPRoute", "d", "r",                      \
                           "spec: {parentRefs: [{name: g, port: " port \
                           "}], rules: [{" TO(80) "}]}")
    cr_expect(is_served("d_web", AT_PORT("80")));
    cr_expect_not(is_served("d_web", AT_PORT("81")));
}

#define SECURE(port, listener, tls, gateway)                                                      \
    CLASS GATEWAY("g",                                                                            \
                  "{name: a, port: " port                                                         \
                  ", protocol: HTTPS, tls: {certificateRefs: [{name: good}], " tls "}, " listener \
                  "}",                                                                            \
                  gateway)                                                                        \
    PLAIN

Test(gateway_api_refusals, a_listener_is_refused_with_any_field_that_would_have_no_effect)
{
    cr_expect(is_served("d_web", SECURE("443", "", "", "")));
    cr_expect_not(is_served("d_web", SECURE("443", "", "frontendValidation: {}", "")));
    cr_expect_not(is_served("d_web", SECURE("443", "", "mode: Passthrough", "")));
    cr_expect_not(is_served("d_web", SECURE("443", "clients: []", "", "")));
    cr_expect_not(is_served("d_web", SECURE("443", "", "", "backendTLS: {}")));
    cr_expect_not(is_served("d_web", SECURE("80", "", "", "")));
}

#define POLICY(name, section, validation, more)                                        \
    GATEWAY_API_OBJECT("BackendTLSPolicy", "d", name,                                  \
                       "spec: {targetRefs: [{kind: Service, name: web, " section "}]," \
                       "validation: {" validation "}, " more "}")
#define TRUSTING(references) "hostname: a, caCertificateRefs: [" references "]"
#define GOOD                 "{kind: ConfigMap, name: good}"
#define TO_SECURE            WEB ROUTE("d", "r", "rules: [{" TO(81) "}]")

Test(gateway_api_refusals, a_backend_is_closed_unless_its_whole_policy_is_usable)
{
    cr_expect(is_served("d_web", TO_SECURE POLICY("p", "", TRUSTING(GOOD), "")));
    cr_expect_not(is_served("d_web", TO_SECURE POLICY("p", "", TRUSTING(GOOD), "pins: []")));
    cr_expect_not(is_served("d_web", TO_SECURE POLICY("p", "", TRUSTING(GOOD) ", pins: []", "")));
    cr_expect_not(is_served(
        "d_web", TO_SECURE POLICY("p", "", TRUSTING(GOOD ", {kind: ConfigMap, name: bad}"), "")));
    cr_expect_not(is_served(
        "d_web", TO_SECURE POLICY("p", "", "hostname: 'a b', caCertificateRefs: [" GOOD "]", "")));
    cr_expect_not(is_served("d_web", TO_SECURE POLICY("p", "", TRUSTING(GOOD), "")
                                         POLICY("q", "sectionName: secure", TRUSTING(""), "")));
}

typedef enum { OF_ANOTHER, WITHOUT_OWNER, ORPHAN, UNMARKED, WITH_RANGES } gateway_api_change_t;
static gateway_api_change_t change;

static const Core__Service *find_changed(void *arena, const char *key) {
    static const char *ranges[] = {"10.0.0.0/8"};
    Core__Service *s = (Core__Service *)rig_find_service(arena, key);
    if (!streq(key, "d/g-troupe")) return s;
    if (change == OF_ANOTHER || change == ORPHAN)
        s->metadata =
            build(arena, &meta__object_meta__descriptor,
                  arena_printf(
                      arena, "labels[" LOAD_BALANCER_PROXY_LABEL "]=" LOAD_BALANCER_OF_GATEWAY "%s",
                      change == ORPHAN
                          ? ""
                          : "; ownerReferences[0].uid=h; ownerReferences[0].controller=true"));
    if (change == WITHOUT_OWNER) s->metadata->n_ownerreferences = 0;
    if (change == UNMARKED) s->status->n_conditions = 1;
    if (change == WITH_RANGES) {
        s->spec->loadbalancersourceranges = ranges;
        s->spec->n_loadbalancersourceranges = 1;
    }
    return s;
}

Test(gateway_api_refusals, a_gateway_is_served_only_by_its_own_service_without_source_ranges)
{
    for (change = OF_ANOTHER; change <= WITH_RANGES; change++)
        cr_expect_eq(is_served_in((gateway_api_view_t){.find_service = find_changed}, "d_web",
                                  WEB PLAIN),
                     change == ORPHAN, "change %d", (int)change);
}

Test(gateway_api_refusals, a_gateway_whose_service_name_is_taken_keeps_no_other_from_a_host)
{
    cr_expect(is_served("d_web",
                        CLASS GATEWAY_API_OBJECT(
                            "Gateway", "e", "taken",
                            "spec: {gatewayClassName: troupe, listeners: [" LISTENER("x", "") "]}")
                            GATEWAY("g", LISTENER("a", ""), "") PLAIN));
}
