// The way by which a master requests the URL of an Experiment.
#include "actors/chaos/client_route.h"
#include "support/build.h"
#include "support/leaks.h"

#define SERVICE                                        \
    "metadata.namespace=a; metadata.name=web; "        \
    "spec.type=LoadBalancer; spec.selector[app]=web; " \
    "spec.ports[0].port=80; "
#define PORT   "spec.ports[0].nodePort=30080; "
#define LISTED "status.loadBalancer.ingress[0].ip=10.0.0.240; "
#define LOCAL  "spec.externalTrafficPolicy=Local; "
#define GRANT(reason, message)                                                             \
    "status.conditions[0].type=troupe.io/LoadBalancer; status.conditions[0].status=True; " \
    "status.conditions[0].reason=" reason "; status.conditions[0].message=" message
#define ANNOUNCED_BY(node) LISTED GRANT("Announced", "announced by node " node)

typedef struct {
    const char *service, *ip;
    uint16_t port;
    const char *target;   // the fault's target, or NULL. A node is unplugged
    const char *pod_node; // the node of the Service's ready pod
    const char *wanted;
    const char *pod_fields; // further ones, or NULL
    const char *ingress;    // or NULL
    const char *gateway;    // its Service, or NULL
} route_case_t;

static const void *node_of(arena_t *arena, const char *name, const char *ip) {
    return build(arena, node_kind.type,
                 arena_printf(arena,
                              "metadata.name=%s; status.addresses[0].type=InternalIP; "
                              "status.addresses[0].address=%s",
                              name, ip));
}

static const char *plan_with(arena_t *arena, const route_case_t *c, const hit_t *hit,
                             int64_t now_ms, char **announcer) {
    const Core__Node *nodes[] = {node_of(arena, "m", "10.0.0.1"), node_of(arena, "w", "10.0.0.2")};
    const Core__Service *services[] = {
        (const void *)build(arena, service_kind.type, c->service),
        c->gateway ? (const void *)build(arena, service_kind.type, c->gateway) : NULL};
    const Networking__Ingress *ingress =
        c->ingress ? (const void *)build(arena, &networking__ingress__descriptor, c->ingress)
                   : NULL;
    const Core__Pod *pod = (const void *)build(
        arena, pod_kind.type,
        arena_printf(arena,
                     "metadata.namespace=a; metadata.labels[app]=web; spec.nodeName=%s; "
                     "status.conditions[0].type=Ready; status.conditions[0].status=True; "
                     "metadata.name=web; status.podIPs[0].ip=10.244.0.5; "
                     "spec.containers[0].ports[0].name=http; "
                     "spec.containers[0].ports[0].containerPort=8080",
                     c->pod_node));
    if (c->pod_fields) build_into(arena, (void *)pod, c->pod_fields);
    const client_route_view_t view = {.master = "m",
                                      .host = "Shop.example.com:80",
                                      .path = "/%63art/1?a=b",
                                      .ingresses = &ingress,
                                      .ingresses_len = ingress != NULL,
                                      .services = services,
                                      .services_len = c->gateway ? 2 : 1,
                                      .nodes = nodes,
                                      .nodes_len = 2,
                                      .pods = &pod,
                                      .pods_len = 1,
                                      .hits = hit,
                                      .hits_len = hit != NULL,
                                      .now_ms = now_ms};
    const url_route_t route = client_route_plan(&view, ip_parse(c->ip), c->port, announcer);
    return route.closed ? "closed" : ip_with_port(arena, ip_print(arena, route.ip), route.port);
}

static const char *plan(arena_t *arena, const route_case_t *c, int64_t now_ms) {
    const hit_t hit = {.target = arena_strdup(arena, or_empty(c->target)),
                       .is_of_machine = has_prefix(or_empty(c->target), "node/"),
                       .end_ms = 100};
    CLEANUP(free_charp) char *announcer = NULL;
    return plan_with(arena, c, c->target ? &hit : NULL, now_ms, &announcer);
}

Test(client_route, a_request_enters_where_a_client_does)
{
    static const route_case_t cases[] = {
        {SERVICE PORT ANNOUNCED_BY("w"), "10.0.0.240", 80, NULL, "m", "10.0.0.2:30080"},
        {SERVICE PORT ANNOUNCED_BY("w"), "10.0.0.240", 81, NULL, "m", "10.0.0.240:81"},
        {SERVICE PORT ANNOUNCED_BY("m"), "10.0.0.240", 80, "node/w", "m", "10.0.0.240:80"},
        {SERVICE PORT "spec.externalIPs[0]=10.0.0.2", "10.0.0.2", 80, NULL, "m", "10.0.0.2:30080"},
        {SERVICE PORT, "10.96.0.7", 80, "node/w", "m", "10.96.0.7:80"},
        {SERVICE PORT LOCAL, "10.0.0.1", 30080, NULL, "m", "10.0.0.1:30080"},
        {SERVICE PORT LOCAL, "10.0.0.2", 30080, NULL, "w", "10.0.0.2:30080"},
        {SERVICE LISTED "metadata.labels[service.kubernetes.io/service-proxy-name]=x", "10.0.0.240",
         80, "node/w", "m", "10.0.0.240:80"},
    };
    CLEANUP(arena_done) arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(cases); i++)
        cr_expect_str_eq(plan(&arena, &cases[i], 0), cases[i].wanted, "case %zu", i);
}

Test(client_route, a_shortcut_is_closed_while_a_client_may_fail)
{
    static const route_case_t cases[] = {
        {SERVICE PORT, "10.96.0.7", 80, "node/m", "m", "10.96.0.7:80"},
        {SERVICE ANNOUNCED_BY("w"), "10.0.0.240", 80, "node/w", "m", "10.0.0.240:80"},
        {SERVICE PORT LISTED, "10.0.0.240", 80, "node/w", "m", "10.0.0.240:80"},
        {SERVICE PORT LOCAL, "10.0.0.1", 30080, NULL, "w", "closed"},
        {SERVICE PORT LOCAL ANNOUNCED_BY("m"), "10.0.0.240", 80, NULL, "w", "closed"},
        {SERVICE PORT LOCAL GRANT("NodeAddresses", "x"), "10.0.0.1", 80, NULL, "w", "closed"},
    };
    CLEANUP(arena_done) arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(cases); i++) {
        cr_expect_str_eq(plan(&arena, &cases[i], 99), "closed", "case %zu", i);
        cr_expect_str_eq(plan(&arena, &cases[i], 100), cases[i].wanted, "case %zu, later", i);
    }
}

Test(client_route, an_address_that_moves_to_a_disturbed_proxy_is_closed)
{
    static const char open[] = "10.0.0.2:30080";
    static const route_case_t route = {
        .service = SERVICE PORT ANNOUNCED_BY("w"), .ip = "10.0.0.240", .port = 80, .pod_node = "w"};
    static const struct {
        const char *action, *target, *node, *before, *wanted;
    } cases[] = {
        {"pause", "proxy/w", "", "m", "closed"},
        {"pause", "process/w", "w", "m", "closed"},
        {"drop", "apiserver:proxy", "", "m", "closed"},
        {"drop", "node/w", "w", "m", "closed"},
        {"pause", "proxy/w", "", "w", open},
        {"pause", "proxy/m", "", "m", open},
        {"pause", "kubelet/w", "w", "m", open},
        {"cpu", "process/w", "w", "m", open},
    };
    CLEANUP(arena_done) arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(cases); i++) {
        CLEANUP(free_charp) char *announcer = str_dup(cases[i].before);
        const hit_t hit = {.action = arena_strdup(&arena, cases[i].action),
                           .target = arena_strdup(&arena, cases[i].target),
                           .node = arena_strdup(&arena, cases[i].node),
                           .is_of_bus = streq(cases[i].action, "drop"),
                           .end_ms = 100};
        for (int64_t now_ms = 98; now_ms <= hit.end_ms; now_ms++)
            cr_expect_str_eq(plan_with(&arena, &route, &hit, now_ms, &announcer),
                             now_ms < hit.end_ms ? cases[i].wanted : open, "case %zu", i);
        cr_expect_str_eq(announcer, "w", "case %zu", i);
    }
}

#define TIED                                                                       \
    SERVICE PORT "spec.clusterIPs[0]=10.96.0.7; spec.ports[0].targetPort.type=1; " \
                 "spec.ports[0].targetPort.strVal=http; "
#define STICKY     TIED "spec.sessionAffinity=ClientIP; "
#define SAME_NODE  TIED "spec.internalTrafficPolicy=Local"
#define AT_THE_POD "10.244.0.5:8080"

Test(client_route, a_client_that_is_tied_to_a_pod_has_the_one_that_is_hit)
{
    static const route_case_t cases[] = {
        {STICKY, "10.96.0.7", 80, "pods/a/web", "w", AT_THE_POD},
        {STICKY, "10.96.0.7", 80, "node/w", "w", AT_THE_POD},
        {STICKY, "10.0.0.2", 30080, "pods/a/web", "w", AT_THE_POD},
        {STICKY ANNOUNCED_BY("w"), "10.0.0.240", 80, "pods/a/web", "w", AT_THE_POD},
        {STICKY GRANT("NodeAddresses", "x"), "10.0.0.2", 80, "pods/a/web", "w", AT_THE_POD},
        {STICKY "spec.ports[0].targetPort.type=0; spec.ports[0].targetPort.intVal=81", "10.96.0.7",
         80, "pods/a/web", "w", "10.244.0.5:81"},
        {SAME_NODE, "10.96.0.7", 80, "pods/a/web", "w", AT_THE_POD},
        {SAME_NODE, "10.0.0.2", 30080, "pods/a/web", "w", "10.0.0.2:30080"},
        {TIED, "10.96.0.7", 80, "pods/a/web", "w", "10.96.0.7:80"},
        {STICKY, "10.96.0.8", 80, "pods/a/web", "w", "10.96.0.8:80"},
        {STICKY, "10.96.0.7", 80, "pods/a/db", "w", "10.96.0.7:80"},
        {STICKY, "10.96.0.7", 80, "node/w", "m", "10.96.0.7:80"},
        {STICKY, "10.96.0.7", 80, "pods/a/web", "w", "10.96.0.7:80",
         "status.conditions[0].status=False"},
        {STICKY, "10.96.0.7", 80, "pods/a/web", "w", "10.96.0.7:80",
         "metadata.deletionTimestamp.seconds=1"},
        {STICKY, "10.96.0.7", 80, "pods/a/web", "w", "10.96.0.7:80", "metadata.labels[app]=db"},
        {STICKY LOCAL, "10.0.0.1", 30080, "pods/a/web", "w", "closed"},
        {STICKY LOCAL, "10.0.0.2", 30080, "pods/a/web", "m", "10.0.0.2:30080"},
        {TIED LOCAL, "10.0.0.1", 30080, "pods/a/web", "m", AT_THE_POD},
        {TIED LOCAL, "10.0.0.2", 30080, "pods/a/web", "w", "10.0.0.2:30080"},
        {TIED "spec.trafficDistribution=PreferSameNode", "10.96.0.7", 80, "pods/a/web", "w",
         AT_THE_POD},
        {TIED "metadata.annotations[service.kubernetes.io/topology-mode]=Auto", "10.96.0.7", 80,
         "pods/a/web", "w", AT_THE_POD},
    };
    CLEANUP(arena_done) arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(cases); i++)
        cr_expect_str_eq(plan(&arena, &cases[i], 99), cases[i].wanted, "case %zu", i);
    cr_expect_str_eq(plan(&arena, &cases[0], 1099), AT_THE_POD);
    cr_expect_str_eq(plan(&arena, &cases[0], 1100), "10.96.0.7:80");
}

#define PATH "spec.rules[0].ingressRuleValue.http.paths[0]."
#define RULE(host, path)                                                              \
    "metadata.namespace=a; spec.rules[0].host=" host "; " PATH "path=" path "; " PATH \
    "backend.service.name=web; "
#define SHOP RULE("shop.example.com", "/")
#define GATEWAY(port)                                                            \
    "metadata.labels[service.kubernetes.io/service-proxy-name]=troupe-gateway; " \
    "spec.ports[0].port=" port

Test(client_route, the_ingress_is_closed_while_it_ties_clients_to_a_pod_that_is_hit)
{
    static const char open[] = "10.0.0.1:80", pod[] = "pods/a/web";
    static const struct {
        const char *service, *target, *wanted, *ingress, *gateway, *pod_fields;
    } cases[] = {
        {STICKY, pod, "closed", SHOP},
        {STICKY, "node/w", "closed", SHOP},
        {STICKY, pod, "closed", RULE("*.example.com", "/cart/")},
        {STICKY, pod, "closed", RULE("", "/")},
        {STICKY, pod, "closed", "metadata.namespace=a; spec.defaultBackend.service.name=web"},
        {STICKY, pod, "closed", NULL, GATEWAY("80")},
        {STICKY, pod, open, NULL, GATEWAY("81")},
        {STICKY, pod, open},
        {TIED, pod, open, SHOP},
        {STICKY, "pods/a/db", open, SHOP},
        {STICKY, pod, open, RULE("shop.example.co", "/")},
        {STICKY, pod, open, RULE("shop.example.com", "/admin")},
        {STICKY, pod, open, SHOP "metadata.namespace=b"},
        {STICKY, pod, open, SHOP PATH "backend.service.name=db"},
        {STICKY, pod, open, SHOP, NULL, "status.conditions[0].status=False"},
    };
    CLEANUP(arena_done) arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(cases); i++) {
        const route_case_t c = {.service = cases[i].service,
                                .ip = "10.0.0.1",
                                .port = 80,
                                .target = cases[i].target,
                                .pod_node = "w",
                                .pod_fields = cases[i].pod_fields,
                                .ingress = cases[i].ingress,
                                .gateway = cases[i].gateway};
        cr_expect_str_eq(plan(&arena, &c, 99), cases[i].wanted, "case %zu", i);
        cr_expect_str_eq(plan(&arena, &c, 100), open, "case %zu, later", i);
    }
}
