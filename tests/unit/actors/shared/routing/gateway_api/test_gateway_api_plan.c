// From Gateways and routes to the table, and to the reasons why something is not served.
#include "actors/shared/routing/gateway_api/gateway_api_inner.h"
#include "runtime/api/suspect.h"
#include "tests/support/leaks.h"
#include "tests/unit/actors/shared/routing/gateway_api/gateway_api_rig.h"

#define WEB  CLASS GATEWAY("g", LISTENER("a", ""), "")
#define OPEN CLASS GATEWAY("g", LISTENER("a", "allowedRoutes: {namespaces: {from: All}}"), "")

static void add_fault(text_t *out, const char *name, const char *what, gateway_api_fault_t fault) {
    if (fault.reason) text_addf(out, "%s %s%s\n", name, what, fault.reason);
}

static void add_result(text_t *out, const gateway_api_result_t *one) {
    for (const gateway_api_link_t *link = one->links; link; link = link->next) {
        add_fault(out, one->object.name, "", link->refusal);
        add_fault(out, one->object.name, "conflict ", link->conflict);
    }
    add_fault(out, one->object.name, "", one->refusal);
    add_fault(out, one->object.name, "unresolved ", one->unresolved);
    add_fault(out, one->object.name, "partly ", one->partial);
}

// Prints the faults, and the rows of routes with the name of their listener in place of its id.
static void expect_plan(const char *yaml, const char *wanted) {
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(gateway_api_plan_done) gateway_api_plan_t plan = rig_plan(&arena, yaml);
    text_t out = {.arena = &arena};
    for (size_t i = 0; i < plan.parents.len; i++) {
        const gateway_api_parent_t *parent = plan.parents.at[i];
        add_fault(&out, parent->object.name, "", parent->refusal);
        for (size_t k = 0; k < parent->listeners_len; k++) {
            add_fault(&out, parent->listeners[k].name, "", parent->listeners[k].refusal);
            add_fault(&out, parent->listeners[k].name, "unresolved ",
                      parent->listeners[k].unresolved);
        }
    }
    for (size_t i = 0; i < plan.policies.len; i++) add_result(&out, &plan.policies.at[i]->result);
    for (size_t i = 0; i < plan.routes.len; i++) add_result(&out, &plan.routes.at[i]);
    for (size_t k = 0; k < plan.listeners.len; k++)
        for (size_t i = 0; i < plan.rows.len; i++) {
            const gateway_api_listener_t *l = plan.listeners.at[k];
            if (has_prefix(plan.rows.at[i].key, l->id))
                text_addf(&out, "%s%s %s\n", l->name, plan.rows.at[i].key + strlen(l->id),
                          plan.rows.at[i].value);
        }
    cr_expect_str_eq(text_str(&out), wanted, "got:\n%.2000s", text_str(&out));
}

Test(gateway_api_plan, more_conditions_go_first_and_then_the_older_route)
{
    expect_plan(WEB ROUTE("d", "z", "rules: [{" TO(80) "}]") ROUTE(
                    "d", "r",
                    "rules: [{" TO(
                        81) ", matches: [{}, {queryParams: [{name: q, value: a}]},"
                            "{headers: [{name: A, value: b}, {name: a, value: c}]}, {method: PUT},"
                            "{path: {type: Exact, value: /a/}}, {path: {value: //a/}}]}]"),
                "a|| method,PUT|to,1,d_web_81_http!header,a,b|to,1,d_web_81_http!"
                "query,q,a|to,1,d_web_81_http!to,1,d_web_80_http\n"
                "a||/a to,1,d_web_81_http\n"
                "a||=/a/ to,1,d_web_81_http\n");
    ASSERT_NO_LEAKS();
}

Test(gateway_api_plan, a_match_of_all_calls_takes_only_grpc)
{
    expect_plan(WEB ROUTE("d", "r", "rules: [{" TO(80) "}]")
                    GATEWAY_API_OBJECT("GRPCRoute", "d", "s",
                                       "spec: {parentRefs: [{name: g}], rules: [{" TO(81) "}]}"),
                "a|| type,application/grpc|grpc|to,1,d_web_81_h2c!to,1,d_web_80_http\n");
}

Test(gateway_api_plan, a_route_gets_the_hosts_that_it_shares_with_a_listener)
{
    expect_plan(CLASS GATEWAY("g", LISTENER("a", "hostname: '*.b.c'"), "")
                    ROUTE("d", "r", "hostnames: ['*.c', x.y.b.c, b.c], rules: [{" TO(80) "}]")
                        ROUTE("d", "none", "hostnames: [b.c]")
                            ROUTE("d", "bad", "hostnames: ['a b']"),
                "none NoMatchingListenerHostname\nbad UnsupportedValue\n"
                "a|*.c| to,1,d_web_80_http\na|x.y.b.c| to,1,d_web_80_http\n");
}

// The script tries the hosts of a listener's rows from the narrowest to the widest.
Test(gateway_api_plan, routes_keep_their_own_hostnames_at_a_narrower_listener)
{
#define THREE(kind)                                                                              \
    GATEWAY_API_OBJECT(kind, "d", "any", "spec: {parentRefs: [{name: g}], rules: [{}]}")         \
    GATEWAY_API_OBJECT(kind, "d", "wild", "spec: {parentRefs: [{name: g}], hostnames: ['*.c']}") \
    GATEWAY_API_OBJECT(kind, "d", "exact", "spec: {parentRefs: [{name: g}], hostnames: [b.c]}")
#define AT_B_C CLASS GATEWAY("g", LISTENER("a", "hostname: b.c"), "")
#define CALLS  " type,application/grpc|grpc|fail\n"
    expect_plan(AT_B_C THREE("HTTPRoute"), "a|*.c| fail\na|b.c| fail\na|| fail\n");
    expect_plan(AT_B_C THREE("GRPCRoute"), "a|*.c|" CALLS "a|b.c|" CALLS "a||" CALLS);
    expect_plan(CLASS GATEWAY("g",
                              "{name: a, hostname: b.c, port: 443, protocol: TLS, tls: {mode: "
                              "Passthrough}}",
                              "") THREE("TLSRoute"),
                "a|*.c| fail\na|b.c| fail\na|| fail\n");
    // A fence stands before the routes with narrower hostnames, too.
    expect_plan(AT_B_C ROUTE("d", "r", "rules: [{retry: {}, matches: [{path: {value: /a}}]}]"),
                "r UnsupportedValue\na|b.c|~ start,/a|spare,2|fail\na||/a fail\n");
}

Test(gateway_api_plan, a_listener_admits_only_its_namespaces)
{
    expect_plan(WEB ROUTE("e", "r", ""), "r NotAllowedByListeners\n");
    expect_plan(CLASS GATEWAY("g",
                              LISTENER("a", "allowedRoutes: {namespaces: {from: Selector, "
                                            "selector: {matchLabels: {team: e}}}}"),
                              "") ROUTE("d", "r", "") ROUTE("e", "s", "rules: [{" TO(80) "}]"),
                "r NotAllowedByListeners\na|| to,1,e_web_80_http\n");
}

#define GRANT(from, to)                                                              \
    GATEWAY_API_OBJECT(                                                              \
        "ReferenceGrant", "e", "grant",                                              \
        "spec: {from: [{group: gateway.networking.k8s.io, namespace: d, kind: " from \
        "}], to: [{" to "}]}")
#define ACROSS                                                                                 \
    ROUTE("d", "r",                                                                            \
          "rules: [{backendRefs: [{namespace: e, name: web, port: 80, weight: 3}, {name: db, " \
          "port: 80}]}]")

Test(gateway_api_plan, a_backend_of_another_namespace_needs_its_grant)
{
    static const char refused[] =
        "r unresolved RefNotPermitted\na|| pick,4|to,3,|to,1,d_db_80_http\n";
    expect_plan(WEB ACROSS, refused);
    expect_plan(WEB ACROSS GRANT("TLSRoute", "kind: Service"), refused);
    expect_plan(WEB ACROSS GRANT("HTTPRoute", "kind: Secret"), refused);
    expect_plan(WEB ACROSS GRANT("HTTPRoute", "kind: Service, name: db"), refused);
    expect_plan(WEB ACROSS GRANT("HTTPRoute", "kind: Service, name: web"),
                "a|| pick,4|to,3,e_web_80_http|to,1,d_db_80_http\n");
    ASSERT_NO_LEAKS();
}

#define SECURE(reference)                                                                    \
    CLASS GATEWAY("g",                                                                       \
                  "{name: a, port: 443, protocol: HTTPS, tls: {certificateRefs: [" reference \
                  "]}}",                                                                     \
                  "") ROUTE("d", "r", "")

Test(gateway_api_plan, a_listener_without_its_certificate_serves_no_route)
{
    expect_plan(SECURE("{name: good}"), "a|| fail\n");
    expect_plan(SECURE("{name: bad}, {name: good}"),
                "a unresolved InvalidCertificateRef\na|| fail\n");
    expect_plan(SECURE("{name: bad}"), "a unresolved InvalidCertificateRef\na| closed\n");
    expect_plan(SECURE("{namespace: e, name: good}"), "a unresolved RefNotPermitted\na| closed\n");
    expect_plan(SECURE("{namespace: e, name: good}") GRANT("Gateway", "kind: Secret"),
                "a|| fail\n");
}

#define RULE(text) WEB ROUTE("d", "r", "rules: [{" TO(80) ", " text "}]")
#define SET(name, value)                                                                 \
    "filters: [{type: RequestHeaderModifier, requestHeaderModifier: {set: [{name: " name \
    ", value: " value "}]}}]"

Test(gateway_api_plan, what_is_not_supported_fails_closed)
{
    static const char *const rules[] = {
        RULE("filters: [{type: ExtensionRef}]"),
        RULE("filters: [{type: RequestMirror}]"),
        RULE("filters: {type: CORS}"),
        RULE("retry: {}"),
        RULE("matches: {path: {value: /a}}"),
        RULE("timeouts: {idle: 1s}"),
        RULE(SET("a", "b, from: secret")),
        RULE("filters: [{type: CORS, cors: {}, when: {}}]"),
        RULE("filters: [{type: CORS, cors: {denyOrigins: [a]}}]"),
        RULE("filters: [{type: URLRewrite, urlRewrite: {port: 1}}]"),
        RULE("filters: [{type: URLRewrite, urlRewrite: {path: {type: ReplaceFullPath, "
             "replaceFullPath: /, query: a}}}]"),
        RULE("filters: [{type: RequestHeaderModifier, requestHeaderModifier: {keep: [a]}}]"),
        RULE("filters: [{type: RequestHeaderModifier, requestHeaderModifier: {remove: a}}]"),
        WEB ROUTE("d", "r", "rules: [{backendRefs: [{name: web, port: 80, tls: {}}]}]"),
        WEB ROUTE("d", "r", "clients: [], rules: [{" TO(80) "}]"),
        RULE("timeouts: {request: soon}"),
        RULE(SET("Content-Length", "'1'")),
        RULE(SET("a", "\"b\\r\\nc: d\"")),
        RULE(SET("'a b'", "c")),
        RULE("filters: [{type: RequestRedirect, requestRedirect: {hostname: 'a|b'}}]"),
        WEB ROUTE("d", "r",
                  "rules: [{backendRefs: [{name: web, port: 80, filters: [{type: A}]}]}]"),
    };
    for (size_t i = 0; i < LENGTH_OF(rules); i++)
        expect_plan(rules[i], "r UnsupportedValue\na|| fail\n");
    expect_plan(
        RULE("matches: [{path: {type: RegularExpression, value: /a.*}}, {path: {value: /b}}]"),
        "r partly UnsupportedValue\na||/b to,1,d_web_80_http\n");
    expect_plan(RULE("matches: [{path: {value: /a, invert: true}}]"), "r UnsupportedValue\n");
    expect_plan(RULE("matches: [{headers: [{name: a, value: b, invert: true}]}]"),
                "r UnsupportedValue\n");
    expect_plan(CLASS GATEWAY("g", LISTENER("a", ""), "tls: {frontend: {}}") ROUTE("d", "r", ""),
                "g Invalid\nr NoMatchingParent\n");
    ASSERT_NO_LEAKS();
}

#define GUARDED(pattern)                                                                       \
    WEB ROUTE("d", "r",                                                                        \
              "rules: [{filters: [{type: Other}], matches: [{path: {type: RegularExpression, " \
              "value: '" pattern "'}}]}, {matches: [{path: {value: /a}}], " TO(80) "}]")

Test(gateway_api_plan, a_failing_pattern_goes_before_all_rules_of_its_host)
{
    expect_plan(GUARDED("/a/b.c") ROUTE("d", "s", "rules: [{" TO(81) "}]"),
                "r partly UnsupportedValue\na|| to,1,d_web_81_http\n"
                "a||/a to,1,d_web_80_http\na||~ start,/a/b|fail\n");
    expect_plan(GUARDED("b.*"),
                "r partly UnsupportedValue\na||/a to,1,d_web_80_http\na||~ start,/|fail\n");
}

Test(gateway_api_plan, a_failing_path_has_a_fence)
{
    expect_plan(RULE("retry: {}, matches: [{path: {value: /a}, method: PUT},"
                     "{path: {type: Exact, value: /b}}]"),
                "r UnsupportedValue\na||/a method,PUT|fail\na||=/b fail\n"
                "a||~ like,/b|spare,3|fail!start,/a|method,PUT|spare,2|fail\n");
}

Test(gateway_api_plan, a_route_that_is_set_aside_closes_its_hosts)
{
    suspect_load_list("ingress r 0 HTTPRoute d r");
    expect_plan(WEB ROUTE("d", "r", "hostnames: [h], rules: [{" TO(80) "}]"),
                "a|h| fail\na|h|~ start,/|fail\n");
    suspect_load_list(NULL);
}

Test(gateway_api_plan, text_of_users_is_encoded)
{
    expect_plan(RULE("matches: [{path: {value: '/ ;&|'}}], " SET("'a|'", "'%[src] ,!&;#\\'")),
                "a||/%20%3B%26%7C set,a%7C,%25%5Bsrc%5D%20%2C%21%26%3B%23%5C|to,1,d_web_80_http\n");
}

Test(gateway_api_plan, gateways_share_the_ports_of_the_nodes)
{
    expect_plan(WEB GATEWAY("h",
                            LISTENER("same", "") LISTENER(
                                "other", "hostname: x") "{name: ssh, port: 22, protocol: TCP}, "
                                                        "{name: plain, port: 443, protocol: HTTP},"
                                                        "{name: udp, port: 99, protocol: UDP}, "
                                                        "{name: one, port: 90, protocol: TCP},"
                                                        "{name: two, port: 90, protocol: HTTP}",
                            ""),
                "same HostnameConflict\nssh PortUnavailable\nplain PortUnavailable\n"
                "udp UnsupportedProtocol\none ProtocolConflict\ntwo ProtocolConflict\n");
    // The load balancer has not given this port to the Gateway.
    expect_plan(CLASS GATEWAY("g", "{name: a, port: 81, protocol: HTTP}", "") ROUTE("d", "r", ""),
                "");
}

#define FOREIGN(name, listeners)             \
    GATEWAY_API_OBJECT("Gateway", "e", name, \
                       "spec: {gatewayClassName: troupe, listeners: [" listeners "]}")

Test(gateway_api_plan, a_newer_gateway_of_another_namespace_takes_no_host)
{
    expect_plan(WEB FOREIGN("h", LISTENER("x", "hostname: shop")),
                "h ListenersNotValid\nx HostnameConflict\n");
    expect_plan(CLASS GATEWAY("g", LISTENER("a", "hostname: '*.c'"), "")
                    FOREIGN("h", LISTENER("x", "hostname: a.b.c") LISTENER("w", "hostname: '*.b.c'")
                                     LISTENER("z", "hostname: c") LISTENER("wider", "")),
                "x HostnameConflict\nw HostnameConflict\n");
    expect_plan(CLASS GATEWAY("g", LISTENER("a", "hostname: a"),
                              "allowedListeners: {namespaces: {from: Same}}")
                    GATEWAY_API_OBJECT("ListenerSet", "d", "s",
                                       "spec: {parentRef: {name: g}, listeners: [" LISTENER(
                                           "b", "hostname: b") "]}")
                        FOREIGN("h", LISTENER("x", "hostname: b")),
                "h ListenersNotValid\nx HostnameConflict\n");
}

Test(gateway_api_plan, a_listener_without_its_service_keeps_its_hosts_closed)
{
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(gateway_api_plan_done)
    gateway_api_plan_t plan = rig_plan(&arena, CLASS FOREIGN("h", LISTENER("x", "hostname: shop"))
                                                   GATEWAY("g", LISTENER("a", ""), ""));
    cr_expect_str_eq(plan.rows.at[0].key, "*:80|shop");
    cr_expect(has_suffix(plan.rows.at[0].value, ",closed"));
}

// `yaml` has an owner of shop on port 80 that cannot serve it.
static void expect_closed(const char *yaml) {
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(gateway_api_plan_done)
    gateway_api_plan_t plan =
        rig_plan(&arena,
                 arena_printf(&arena, CLASS "%s" FOREIGN("rival", LISTENER("x", "hostname: shop")),
                              yaml));
    const char *row = "", *reason = "";
    for (size_t i = 0; i < plan.rows.len; i++)
        if (streq(plan.rows.at[i].key, "*:80|shop")) row = plan.rows.at[i].value;
    for (size_t i = 0; i < plan.parents.len; i++)
        if (streq(plan.parents.at[i]->object.name, "rival"))
            reason = or_empty(plan.parents.at[i]->listeners[0].refusal.reason);
    cr_expect(has_suffix(row, ",closed") && has_suffix(reason, "Conflict"), "%.300s", yaml);
}

#define SHOP LISTENER("a", "hostname: shop")
#define SHOP_SET                                \
    GATEWAY_API_OBJECT("ListenerSet", "d", "s", \
                       "spec: {parentRef: {name: g}, listeners: [" SHOP "]}")

Test(gateway_api_plan, an_owner_that_cannot_serve_keeps_its_hosts_closed)
{
    expect_closed(GATEWAY("g", SHOP, "tls: {frontend: {}}"));
    expect_closed(GATEWAY("g", SHOP, "infrastructure: {parametersRef: {}}"));
    expect_closed(GATEWAY("g", SHOP, "addresses: [{type: Hostname}]"));
    expect_closed(GATEWAY("g", SHOP, "addresses: [{value: 10.0.0.1}]"));
    expect_closed(GATEWAY("g", LISTENER("a", "hostname: shop, tls: {options: {a: b}}"), ""));
    expect_closed(GATEWAY("g", SHOP SHOP, ""));
    expect_closed(GATEWAY("g", LISTENER("b", "hostname: b"),
                          "tls: {frontend: {}}, allowedListeners: {namespaces: {from: Same}}")
                      SHOP_SET);
    CLEANUP(text_done) text_t yaml = TEXT_HEAP;
    for (int i = 0; i < 1000; i++)
        text_addf(&yaml, GATEWAY("g%d", LISTENER("a", "hostname: h%d"), ""), i, i);
    text_add(&yaml, GATEWAY("g", SHOP, ""));
    expect_closed(yaml.at);
}

static bool has_row(const char *yaml, gateway_api_view_t view, const char *end) {
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(gateway_api_plan_done) gateway_api_plan_t plan = rig_plan_of(&arena, yaml, view);
    bool found = false;
    for (size_t i = 0; i < plan.rows.len; i++)
        found |=
            has_suffix(arena_printf(&arena, "%s %s", plan.rows.at[i].key, plan.rows.at[i].value),
                       end);
    return found;
}

Test(gateway_api_plan, the_hosts_of_routes_stay_closed_while_their_listener_cannot_serve)
{
#define REFUSED CLASS GATEWAY("g", LISTENER("a", ""), "tls: {frontend: {}}")
    const gateway_api_view_t whole = {}, partial = {.is_partial = true};
    cr_expect(has_row(REFUSED ROUTE("d", "r", "hostnames: [shop]"), whole, "|shop closed"));
    cr_expect_not(has_row(REFUSED ROUTE("e", "r", "hostnames: [shop]"), whole, "|shop closed"));
    cr_expect(has_row(WEB ROUTE("d", "r", "hostnames: [shop]"), partial, "|shop closed"));
    cr_expect_not(has_row(WEB ROUTE("d", "r", "hostnames: [shop]"), partial, "fail"));
    cr_expect_not(has_row(WEB ROUTE("d", "r", "hostnames: [shop]"), whole, "closed"));
    ASSERT_NO_LEAKS();
}

Test(gateway_api_plan, the_address_of_a_service_is_a_site_without_its_gateway)
{
    CLEANUP(arena_done) arena_t arena = {0};
    const Core__Service *service = rig_find_service(&arena, "d/g-troupe");
    const ProtobufCMessage *all[] = {&service->base};
    const gateway_api_view_t view = {.has_pool = true, .services = {.at = all, .len = 1}};
    cr_expect_not(has_row(CLASS, view, ":80 http"), "it still has the addresses of the nodes");
    service->status->conditions[0]->reason = "Announced";
    cr_expect(has_row(CLASS, view, "10.0.0.1:80 http") && has_row(CLASS, view, "10.0.0.1:443 tls"));
}

Test(gateway_api_plan, a_route_reports_the_hosts_that_an_older_gateway_takes)
{
#define OLDER                                                                          \
    CLASS GATEWAY_API_OBJECT("Gateway", "e", "old",                                    \
                             "spec: {gatewayClassName: troupe, listeners: [" LISTENER( \
                                 "o", "hostname: '*.x'") "]}") GATEWAY("g", LISTENER("a", ""), "")
    expect_plan(OLDER ROUTE("d", "r", "hostnames: [a.b.x]"),
                "r HostnameConflict\nr conflict HostnameConflict\na|a.b.x| fail\n");
    expect_plan(OLDER ROUTE("d", "r", "hostnames: ['*.x', z]"),
                "r conflict HostnameConflict\na|*.x| fail\na|z| fail\n");
    expect_plan(OLDER ROUTE("d", "r", "hostnames: [x]"), "a|x| fail\n");
    expect_plan(OLDER ROUTE("d", "r", ""), "a|| fail\n");
    ASSERT_NO_LEAKS();
}

static const char *claims_of(arena_t *arena, const char *yaml, const char *before) {
    CLEANUP(gateway_api_plan_done)
    gateway_api_plan_t plan = rig_plan_of(arena, yaml, (gateway_api_view_t){.claims = before});
    return gateway_api_print_claims(arena, &plan);
}

// Returns the names of the owners. The ConfigMap has the claims of the plan `before`.
static const char *owners_after(arena_t *arena, const char *before, const char *yaml) {
    const char *fields =
        arena_printf(arena, "data[" GATEWAY_API_CLAIMS "]=%s", claims_of(arena, before, ""));
    const gateway_api_view_t view = {.published =
                                         build(arena, &core__config_map__descriptor, fields)};
    CLEANUP(gateway_api_plan_done) gateway_api_plan_t plan = rig_plan_of(arena, yaml, view);
    text_t names = {.arena = arena};
    for (size_t i = 0; i < plan.owners.len; i++) text_add(&names, plan.owners.at[i]->name);
    return text_str(&names);
}

Test(gateway_api_plan, an_edit_of_an_older_gateway_takes_nothing_from_a_running_one)
{
    CLEANUP(arena_done) arena_t arena = {0};
// NOLINTBEGIN(bugprone-macro-parentheses)
#define BOTH(added, newer) \
    CLASS GATEWAY("g", LISTENER("a", "hostname: a") added, "") FOREIGN("h", LISTENER("b", newer))
    // NOLINTEND(bugprone-macro-parentheses)
    const char *const named = BOTH("", "hostname: b.x"), *const wide = BOTH("", "");
    cr_expect_str_eq(owners_after(&arena, named, BOTH(LISTENER("w", ""), "hostname: b.x")), "abw");
    cr_expect_str_eq(
        owners_after(&arena, named, BOTH(LISTENER("s", "hostname: b.x"), "hostname: b.x")), "ab");
    cr_expect_str_eq(owners_after(&arena, wide, BOTH(LISTENER("n", "hostname: '*.x'"), "")), "ab");
    const char *const later = BOTH(LISTENER("w", ""), "hostname: b.x");
    CLEANUP(gateway_api_plan_done)
    gateway_api_plan_t settled = rig_plan_of(
        &arena, later,
        (gateway_api_view_t){.claims = claims_of(&arena, later, claims_of(&arena, named, ""))});
    cr_expect_eq(settled.owners.len, 3, "both stay when both are incumbents");
    cr_expect_str_eq(owners_after(&arena, WEB, BOTH(LISTENER("w", ""), "hostname: b.x")), "wa");
}

Test(gateway_api_plan, a_listener_set_that_is_not_admitted_claims_nothing)
{
    expect_plan(CLASS GATEWAY("g", LISTENER("b", "hostname: b"), "")
                    SHOP_SET FOREIGN("h", LISTENER("x", "hostname: shop")),
                "s NotAllowed\n");
}

Test(gateway_api_plan, claims_have_shares)
{
    CLEANUP(arena_done) arena_t arena = {0};
    text_t yaml = {.arena = &arena};
    text_add(&yaml, CLASS);
    for (int i = 0; i < 100; i++) {
        text_t listeners = {.arena = &arena};
        for (int k = 0; k < 60; k++) text_addf(&listeners, LISTENER("a", "hostname: h%d-%d"), i, k);
        text_addf(&yaml, FOREIGN("h%d", "%s"), i, listeners.at);
    }
    text_add(&yaml, GATEWAY("g", SHOP, ""));
    CLEANUP(gateway_api_plan_done) gateway_api_plan_t plan = rig_plan(&arena, yaml.at);
    cr_expect_eq(plan.owners.len, 83 * 60 + 1);
    cr_expect(plan.parents.at[100]->listeners[0].is_open);
}

Test(gateway_api_plan, a_gateway_that_gets_no_service_claims_no_host)
{
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(gateway_api_plan_done)
    gateway_api_plan_t plan =
        rig_plan(&arena, CLASS FOREIGN("forbidden", LISTENER("x", ""))
                             GATEWAY("g", LISTENER("a", "hostname: shop"), ""));
    cr_expect(plan.parents.at[1]->listeners[0].is_open);
    cr_expect_eq(plan.rows.len, 2);
    cr_expect_str_eq(plan.parents.at[0]->unassigned.message,
                     "Service e/forbidden-troupe: exceeded quota");
}

// No two texts with the same id are known, so the test claims the id.
Test(gateway_api_plan, a_listener_whose_id_is_taken_is_refused)
{
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(gateway_api_plan_done) gateway_api_plan_t plan = rig_plan(&arena, WEB);
    CLEANUP(map_done) map_t claims = {0};
    gateway_api_planner_t p = {.arena = &arena, .view = &(gateway_api_view_t){.is_on = true}};
    gateway_api_parent_t *gateway = plan.parents.at[0];
    map_put(&claims, gateway->listeners[0].id, gateway);
    gateway->listeners_len = 0;
    gateway_api_accept_listeners(&p, gateway, &claims);
    cr_expect_str_eq(gateway->listeners[0].refusal.reason, "UnsupportedValue");
    arena_done(&p.scratch);
}

Test(gateway_api_plan, a_route_that_makes_a_row_too_long_is_refused)
{
    CLEANUP(arena_done) arena_t arena = {0};
    text_t matches = {.arena = &arena};
    for (int i = 0; i < 40; i++) text_addf(&matches, "{headers: [{name: a, value: a%02000d}]},", i);
    const char *yaml =
        arena_printf(&arena,
                     WEB ROUTE("d", "long", "hostnames: [h], rules: [{matches: [%s], " TO(81) "}]")
                         ROUTE("d", "short", "rules: [{" TO(80) "}]"),
                     matches.at);
    expect_plan(yaml, "long TooManyRules\na|h| fail\na|| to,1,d_web_80_http\n");
}

#define POLICY(name, section, validation)                                              \
    GATEWAY_API_OBJECT("BackendTLSPolicy", "d", name,                                  \
                       "spec: {targetRefs: [{kind: Service, name: web, " section "}]," \
                       "validation: {hostname: a, " validation "}}")
#define AUTHORITY(name) "caCertificateRefs: [{kind: ConfigMap, name: " name "}]"

Test(gateway_api_plan, a_policy_that_is_not_usable_closes_its_backend)
{
    expect_plan(RULE("") POLICY("p", "", AUTHORITY("bad")) POLICY("q", "", AUTHORITY("good")),
                "p NoValidCACertificate\np unresolved InvalidCACertificateRef\nq Conflicted\n"
                "r unresolved UnsupportedProtocol\na|| to,1,\n");
    expect_plan(RULE("") POLICY("p", "", AUTHORITY("good") ", subjectAltNames: [{}]"),
                "p Invalid\nr unresolved UnsupportedProtocol\na|| to,1,\n");
    expect_plan(RULE("") POLICY("p", "sectionName: secure", AUTHORITY("bad")),
                "p NoValidCACertificate\np unresolved InvalidCACertificateRef\n"
                "a|| to,1,d_web_80_http\n");
}

Test(gateway_api_plan, the_certificates_of_a_policy_are_counted_and_limited)
{
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(gateway_api_plan_done)
    gateway_api_plan_t plan = rig_plan(&arena, RULE("") POLICY("p", "", AUTHORITY("roots")));
    cr_expect_eq(plan.backends.at[0].authority_len, 150);
    expect_plan(RULE("") POLICY("p", "", AUTHORITY("roots}, {kind: ConfigMap, name: roots")),
                "p Invalid\nr unresolved UnsupportedProtocol\na|| to,1,\n");
}

Test(gateway_api_plan, a_policy_for_an_unknown_port_gets_a_status)
{
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(gateway_api_plan_done)
    gateway_api_plan_t plan =
        rig_plan(&arena, RULE("") POLICY("p", "sectionName: typo", AUTHORITY("good")));
    cr_expect_str_eq(plan.policies.at[0]->result.refusal.reason, "TargetNotFound");
    cr_expect_not_null(plan.policies.at[0]->result.links);
}

#define TLS_LISTENER(name, mode)                                                       \
    "{name: " name ", hostname: " name ", port: 443, protocol: TLS, tls: {mode: " mode \
    ", certificateRefs: [{name: good}]}},"

Test(gateway_api_plan, a_policy_applies_to_a_tls_route_only_where_tls_ends)
{
    expect_plan(CLASS GATEWAY("g", TLS_LISTENER("a", "Terminate") TLS_LISTENER("b", "Passthrough"),
                              "")
                    GATEWAY_API_OBJECT("TLSRoute", "d", "r",
                                       "spec: {parentRefs: [{name: g}], rules: [{" TO(80) "}]}")
                        POLICY("p", "", AUTHORITY("bad")),
                "p NoValidCACertificate\np unresolved InvalidCACertificateRef\n"
                "r unresolved UnsupportedProtocol\na|| to,1,\nb|| to,1,d_web_80_tcp\n");
}

Test(gateway_api_plan, a_namespace_that_needs_too_many_checks_delays_no_other)
{
    CLEANUP(arena_done) arena_t arena = {0};
    text_t listeners = {.arena = &arena}, hosts = {.arena = &arena}, yaml = {.arena = &arena};
    for (int i = 0; i < 64; i++)
        text_addf(&listeners,
                  LISTENER("l%d", "hostname: l%d, allowedRoutes: {namespaces: {from: All}}"), i, i);
    for (int i = 0; i < 1000; i++) text_addf(&hosts, "h%d,", i);
    text_addf(&yaml, CLASS GATEWAY("g", "%s", ""), listeners.at);
    for (int i = 0; i < 33; i++)
        text_addf(&yaml, ROUTE("e", "r%d", "hostnames: [%s]"), i, hosts.at);
    text_add(&yaml, ROUTE("d", "small", ""));
    CLEANUP(gateway_api_plan_done) gateway_api_plan_t plan = rig_plan(&arena, yaml.at);
    cr_expect_str_eq(plan.routes.at[31].links->refusal.reason, "NoMatchingListenerHostname");
    cr_expect_str_eq(plan.routes.at[32].links->refusal.reason, "ShareExceeded");
    cr_expect_null(plan.routes.at[33].links->refusal.reason);
}

// 250 hosts, 250 matches and 40 KB of actions would give 2.5 GB.
Test(gateway_api_plan, a_route_is_not_expanded_before_it_has_room)
{
    CLEANUP(arena_done) arena_t arena = {0};
    text_t hosts = {.arena = &arena}, paths = {.arena = &arena};
    for (int i = 0; i < 250; i++) {
        text_addf(&hosts, "h%d,", i);
        text_addf(&paths, "{path: {value: /%d}},", i);
    }
    const char *yaml = arena_printf(
        &arena,
        WEB ROUTE("d", "r", "hostnames: [%s], rules: [{matches: [%s], " SET("a", "a%040000d") "}]"),
        hosts.at, paths.at, 0);
    CLEANUP(gateway_api_plan_done) gateway_api_plan_t plan = rig_plan(&arena, yaml);
    cr_expect_str_eq(plan.routes.at[0].refusal.reason, "ShareExceeded");
    cr_expect_lt(arena.used, 2 << 20);
}

Test(gateway_api_plan, the_namespace_that_exceeds_its_share_pays)
{
    CLEANUP(arena_done) arena_t arena = {0};
    text_t hosts = {.arena = &arena}, paths = {.arena = &arena};
    for (int i = 0; i < 250; i++) {
        text_addf(&hosts, "h%d,", i);
        text_addf(&paths, "{path: {value: /%d}},", i);
    }
    const char *yaml =
        arena_printf(&arena,
                     OPEN ROUTE("e", "large",
                                "hostnames: [%s], rules: [{matches: [%s], " TO(80) "}]")
                         ROUTE("d", "small", "rules: [{" TO(80) "}]"),
                     hosts.at, paths.at);
    const gateway_api_view_t view = {};
    cr_expect(has_row(yaml, view, "|| to,1,d_web_80_http"));
    cr_expect_not(has_row(yaml, view, "e_web_80_http"));
    cr_expect(has_row(yaml, view, "|h249| fail"), "its hosts do not go to the wider route");
}

// Each route has 30,000 matches, so the second one has room only for its refusals.
Test(gateway_api_plan, a_route_beyond_its_share_keeps_its_paths_closed)
{
    CLEANUP(arena_done) arena_t arena = {0};
    text_t hosts = {.arena = &arena}, paths = {.arena = &arena};
    for (int i = 0; i < 200; i++) text_addf(&hosts, "h%d,", i);
    for (int i = 0; i < 150; i++) text_addf(&paths, "{path: {value: /%d}},", i);
    const char *yaml =
        arena_printf(&arena,
                     WEB ROUTE("d", "r", "hostnames: [%s], rules: [{matches: [%s], " TO(80) "}]")
                         ROUTE("d", "s",
                               "hostnames: [late, %s], rules: [{matches: [%s], " TO(81) "}]"),
                     hosts.at, paths.at, hosts.at, paths.at);
    const gateway_api_view_t view = {};
    cr_expect(has_row(yaml, view, "|h7|/9 to,1,d_web_80_http"));
    cr_expect(has_row(yaml, view, "|late|/9 fail"));
    cr_expect_not(has_row(yaml, view, "|late| fail"));
}
