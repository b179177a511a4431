// Which of an Ingress and a listener gets a name.
#include "actors/proxy/ingress/shared_hosts.h"
#include "tests/support/leaks.h"
#include "tests/unit/actors/shared/routing/gateway_api/gateway_api_rig.h"

#define PASSTHROUGH "protocol: TLS, tls: {mode: Passthrough}"
#define TERMINATE   "protocol: TLS, tls: {mode: Terminate, certificateRefs: [{name: good}]}"
#define HTTPS       "protocol: HTTPS, tls: {certificateRefs: [{name: good}]}"
#define BROKEN      "protocol: HTTPS, tls: {certificateRefs: [{name: bad}]}"

// One listener on port 443 with at most one route, and one Ingress with one rule.
typedef struct {
    const char *protocol, *listener_host;  // NULL: the listener has no hostname
    const char *route_ns, *route_host;     // NULL: there is no route; it has no hostname
    const char *ingress_ns, *ingress_host; // NULL: "d"; "a.x"
    const char *tls_host;                  // NULL: the Ingress has no `tls` entry
    bool redirects, is_fence;              // the rule
    bool has_second;                       // namespace "f" has a rule for the host, too
    bool has_secret;                       // that entry is usable
    const char *default_names;             // NULL: there is no default certificate
} shared_hosts_scene_t;

static const char *gateway_of(arena_t *arena, shared_hosts_scene_t s) {
    text_t yaml = {.arena = arena};
    text_addf(&yaml,
              CLASS GATEWAY("g",
                            "{name: l, port: 443, hostname: '%s', %s, "
                            "allowedRoutes: {namespaces: {from: All}}}",
                            ""),
              or_empty(s.listener_host), s.protocol);
    if (s.route_ns)
        text_addf(&yaml,
                  GATEWAY_API_OBJECT("%s", "%s", "r",
                                     "spec: {parentRefs: [{namespace: d, name: g}], hostnames: "
                                     "[%s], rules: [{" TO(80) "}]}"),
                  strstr(s.protocol, "HTTPS") ? "HTTPRoute" : "TLSRoute", s.route_ns,
                  s.route_host ? arena_printf(arena, "'%s'", s.route_host) : "");
    return yaml.at;
}

// The losses have no listeners any more.
static shared_hosts_t divide(arena_t *arena, shared_hosts_scene_t s) {
    CLEANUP(gateway_api_plan_done)
    gateway_api_plan_t gateways = rig_plan(arena, gateway_of(arena, s));
    const Networking__Ingress *ingress =
        build(arena, &networking__ingress__descriptor,
              arena_printf(arena, "metadata.namespace=%s; metadata.name=i; %s%s",
                           s.ingress_ns ? s.ingress_ns : "d",
                           s.tls_host ? "spec.tls[0].hosts[0]=" : "spec.ingressClassName=troupe",
                           or_empty(s.tls_host)));
    CLEANUP(ingress_plan_done)
    ingress_plan_t plan = {.gateways = &gateways, .default_names = s.default_names};
    vec_push(&plan.served, ingress);
    const char *host = s.ingress_host ? s.ingress_host : "a.x";
    if (s.is_fence)
        vec_push(&plan.fences, ((ingress_fence_t){.host = host, .ingress = ingress}));
    else
        vec_push(&plan.routes,
                 ((ingress_route_t){.host = host, .ingress = ingress, .redirects = s.redirects}));
    const Networking__Ingress *second =
        build(arena, &networking__ingress__descriptor, "metadata.namespace=f; metadata.name=i");
    if (s.has_second) vec_push(&plan.routes, ((ingress_route_t){.host = host, .ingress = second}));
    if (s.has_secret)
        vec_push(&plan.certificates,
                 ((ingress_certificate_t){.host = s.tls_host, .ingress = ingress}));
    if (s.default_names)
        vec_push(&plan.certificates, ((ingress_certificate_t){.host = "", .ingress = ingress}));
    return shared_hosts_divide(arena, &plan);
}

static const char *find_row(arena_t *arena, shared_hosts_t division, const char *class) {
    const char *key = arena_printf(arena, "\ntls|%s ", class);
    const char *row = strstr(arena_printf(arena, "\n%s", division.rows), key);
    return row ? arena_strndup(arena, row + strlen(key), strcspn(row + strlen(key), "\n")) : NULL;
}

// Looks the name up as gateway_api.lua does.
static const char *owner_of(arena_t *arena, shared_hosts_t division, const char *name) {
    const char *owner = find_row(arena, division, *name ? name : "-");
    if (!owner && strchr(name, '.')) owner = find_row(arena, division, strchr(name, '.'));
    for (; name && !owner; name = gateway_api_wider_host(arena, name))
        owner = find_row(arena, division, name);
    return owner;
}

static void expect_owner(const char *name, const char *wanted, shared_hosts_scene_t s) {
    CLEANUP(arena_done) arena_t arena = {0};
    const shared_hosts_t division = divide(&arena, s);
    text_t out = {.arena = &arena};
    text_add(&out, owner_of(&arena, division, name));
    for (const shared_hosts_loss_t *loss = division.losses; loss; loss = loss->next)
        text_add(&out, loss->ingress                             ? ", Ingress loses"
                       : strstr(loss->message, "/i has TLS for") ? ", loses TLS"
                                                                 : ", loses rules");
    cr_expect_str_eq(text_str(&out), wanted, "got '%s', wanted '%s'", text_str(&out), wanted);
}
#define EXPECT_OWNER(name, wanted, ...) \
    expect_owner(name, wanted, (shared_hosts_scene_t){__VA_ARGS__})
#define NAMED(type, ns) .protocol = (type), .listener_host = "a.x", .route_ns = (ns)

Test(shared_hosts, an_ingress_gives_a_name_only_to_its_own_namespace)
{
    EXPECT_OWNER("a.x", "listener", NAMED(PASSTHROUGH, "d"));
    EXPECT_OWNER("a.x", "listener", NAMED(PASSTHROUGH, "e"), .ingress_ns = "e");
    EXPECT_OWNER("a.x", "listener", NAMED(PASSTHROUGH, "d"), .default_names = "a.x ");
    EXPECT_OWNER("a.x", "listener", NAMED(TERMINATE, "e"));
    EXPECT_OWNER("a.x", "ingress, loses TLS", NAMED(PASSTHROUGH, "d"), .has_second = true);
    EXPECT_OWNER("a.x", "ingress, loses TLS", NAMED(PASSTHROUGH, "d"), .ingress_ns = "e",
                 .is_fence = true);
    EXPECT_OWNER("a.x", "ingress, loses TLS", .protocol = PASSTHROUGH, .listener_host = "*.x",
                 .route_ns = "e", .route_host = "a.x");
    EXPECT_OWNER("a.x", "ingress, loses TLS", NAMED(TERMINATE, "d"), .ingress_ns = "e");
    EXPECT_OWNER("a.x", "ingress, loses TLS", NAMED(PASSTHROUGH, NULL));
    EXPECT_OWNER("a.x", "ingress, loses TLS", .protocol = PASSTHROUGH, .route_ns = "d");
    ASSERT_NO_LEAKS();
}

Test(shared_hosts, an_ingress_that_asks_for_tls_gives_no_name_away)
{
    EXPECT_OWNER("a.x", "ingress, loses TLS", NAMED(PASSTHROUGH, "d"), .redirects = true);
    EXPECT_OWNER("a.x", "ingress, loses TLS", NAMED(PASSTHROUGH, "d"), .ingress_host = "b.x",
                 .tls_host = "a.x", .has_secret = true);
    EXPECT_OWNER("a.x", "ingress, loses TLS", NAMED(PASSTHROUGH, "d"), .tls_host = "a.x");
    EXPECT_OWNER("a.x", "ingress, loses TLS", NAMED(PASSTHROUGH, "d"), .tls_host = "*.x",
                 .has_secret = true);
    EXPECT_OWNER("a.x", "listener", NAMED(PASSTHROUGH, "d"), .tls_host = "b.x", .has_secret = true);
}

Test(shared_hosts, an_https_listener_lends_its_certificate_if_the_ingresses_have_none)
{
    EXPECT_OWNER("a.x", "lent", .protocol = HTTPS);
    EXPECT_OWNER("a.x", "lent, loses rules", NAMED(HTTPS, "e"), .tls_host = "a.x");
    EXPECT_OWNER("a.x", "lent, loses rules", NAMED(HTTPS, "e"), .default_names = "b.x ");
    EXPECT_OWNER("a.x", "lent, loses rules", NAMED(HTTPS, "d"), .default_names = "*.x ");
    EXPECT_OWNER("a.x", "ingress, loses rules, loses TLS", NAMED(HTTPS, "d"), .ingress_ns = "e",
                 .default_names = "*.x ");
    EXPECT_OWNER("a.x", "ingress, loses rules, loses TLS", NAMED(HTTPS, "d"), .tls_host = "a.x",
                 .has_secret = true);
}

Test(shared_hosts, a_gateway_without_hostnames_replaces_no_default_certificate)
{
    EXPECT_OWNER("a.x", "ingress", .protocol = HTTPS, .default_names = "");
    EXPECT_OWNER("a.x", "ingress, loses rules, loses TLS", .protocol = HTTPS, .route_ns = "d",
                 .default_names = "");
}

Test(shared_hosts, rules_without_a_host_get_the_names_that_no_route_has)
{
#define BESIDE_ONE_ROUTE .protocol = HTTPS, .route_ns = "e", .route_host = "*.x", .ingress_host = ""
    EXPECT_OWNER("a.b.x", "listener", BESIDE_ONE_ROUTE);
    EXPECT_OWNER("a.y", "free", BESIDE_ONE_ROUTE);
    EXPECT_OWNER("", "free", BESIDE_ONE_ROUTE);
    EXPECT_OWNER("a.x", "free", .protocol = HTTPS, .listener_host = "*.x", .ingress_host = "");
    EXPECT_OWNER("a.y", "listener, Ingress loses", .protocol = HTTPS, .route_ns = "e",
                 .ingress_host = "");
}

Test(shared_hosts, an_exact_host_goes_before_a_wildcard_also_at_a_closed_listener)
{
    CLEANUP(arena_done) arena_t arena = {0};
    shared_hosts_scene_t s = {.protocol = HTTPS,
                              .route_ns = "e",
                              .route_host = "a.x",
                              .ingress_host = "*.x",
                              .tls_host = "*.x",
                              .has_secret = true};
    expect_owner("a.x", "listener", s);
    expect_owner("b.x", "ingress", s);
    expect_owner("a.b.x", "listener", s);
    cr_expect(strstr(divide(&arena, s).rows, "443|a.x "));
    s.protocol = BROKEN;
    cr_expect(strstr(divide(&arena, s).rows, "443|a.x "));
}

static bool covers(const char *pattern, const char *name, bool has_one_label) {
    if (!pattern || !*pattern || streq(pattern, name)) return true;
    if (*pattern != '*') return false;
    return has_one_label ? streq(strchrnul(name, '.'), pattern + 1) : has_suffix(name, pattern + 1);
}

static void check_name(arena_t *arena, shared_hosts_scene_t s, shared_hosts_t division,
                       const char *name) {
    const char *owner = owner_of(arena, division, name);
    const bool is_listened = covers(s.listener_host, name, false);
    const bool is_routed = is_listened && s.route_ns && covers(s.route_host, name, false);
    const bool is_of_ingress = *s.ingress_host && covers(s.ingress_host, name, true);
    const bool is_beaten =
        *s.ingress_host == '*' && (streq(or_empty(s.listener_host), name) ||
                                   (is_routed && streq(or_empty(s.route_host), name)));
    const char *scene = arena_printf(arena, "%s for %s, rule '%s', tls '%s':\n%s", owner, name,
                                     s.ingress_host, or_empty(s.tls_host), gateway_of(arena, s));
    // An Ingress keeps its HTTPS, whatever another namespace does.
    const bool is_given =
        is_routed && (streq(s.route_ns, "d") || streq(or_empty(s.listener_host), name));
    if (is_listened && is_of_ingress && !is_beaten && (s.has_secret || !is_given))
        cr_assert(streq(owner, "ingress") || (!s.has_secret && streq(owner, "lent")), "%s", scene);
    // A route keeps each name that no Ingress has, and no loss is silent.
    if (is_routed && (!is_of_ingress || is_beaten))
        cr_assert_str_eq(owner, "listener", "%s", scene);
    if (is_routed && !streq(owner, "listener")) cr_assert(division.losses, "%s", scene);
    if (streq(owner, "lent")) cr_assert(strstr(s.protocol, "HTTPS"), "%s", scene);
}

Test(shared_hosts, no_combination_takes_a_name_from_another_namespace_silently)
{
    static const char *const protocols[] = {HTTPS, PASSTHROUGH, TERMINATE};
    static const char *const hosts[] = {NULL, "a.x", "*.x", "a.b.x", "*.b.x"};
    static const char *const namespaces[] = {NULL, "d", "e"};
    static const char *const names[] = {"a.x", "b.x", "a.b.x", "c.b.x", "c.a.b.x", "a.y", "x"};
    enum { SCENES = 3 * 5 * 3 * 5 * 5 * 2 * 2 };
    for (size_t i = 0; i < SCENES; i++) {
        CLEANUP(arena_done) arena_t arena = {0};
        shared_hosts_scene_t s = {.protocol = protocols[i % 3],
                                  .listener_host = hosts[i / 3 % 5],
                                  .route_ns = namespaces[i / 15 % 3],
                                  .route_host = hosts[i / 45 % 5],
                                  .ingress_host = or_empty(hosts[i / 225 % 5]),
                                  .default_names = i / 1125 % 2 ? "*.x " : NULL};
        s.has_secret = i / 2250 && *s.ingress_host;
        s.tls_host = s.has_secret ? s.ingress_host : NULL;
        const shared_hosts_t division = divide(&arena, s);
        for (size_t k = 0; k < LENGTH_OF(names); k++) check_name(&arena, s, division, names[k]);
    }
}
