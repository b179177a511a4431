// From objects to what the rules are made of: which endpoints get which traffic.
#include "actors/proxy/view.h"
#include "runtime/base/text.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"

typedef struct {
    arena_t arena;
    proxy_view_t view;
} view_world_t;

// The view of node n1 on one service with one slice; texts as tests/support/build reads them.
static void view_of(view_world_t *w, const char *service, const char *slice) {
    const Core__Service *services[] = {
        build(&w->arena, &core__service__descriptor,
              arena_printf(&w->arena,
                           "metadata.name=web; metadata.namespace=d; spec.clusterIP=10.96.0.9; "
                           "spec.ports[0].port=80; %s",
                           service))};
    const Discovery__EndpointSlice *slices[] = {build(
        &w->arena, &discovery__endpoint_slice__descriptor,
        arena_printf(&w->arena,
                     "metadata.name=web-a; metadata.namespace=d; addressType=IPv4;"
                     "metadata.labels[kubernetes.io/service-name]=web; ports[0].port=8080; %s",
                     slice))};
    proxy_objects_t objects = {.node = "n1",
                               .node_ip = "172.31.0.1",
                               .services = services,
                               .services_len = 1,
                               .slices = slices,
                               .slices_len = 1};
    proxy_view(&objects, &w->arena, &w->view);
    cr_assert_eq(w->view.ports_len, 1);
}

#define ENDPOINT(i, ip, node) \
    "endpoints[" #i "].addresses[0]=" ip "; endpoints[" #i "].nodeName=" node ";"
#define READY(i) \
    "endpoints[" #i "].conditions.ready=true; endpoints[" #i "].conditions.serving=true;"
#define LEAVING(i)                                                                         \
    "endpoints[" #i "].conditions.ready=false; endpoints[" #i "].conditions.serving=true;" \
    "endpoints[" #i "].conditions.terminating=true;"

// "IP cluster local": which traffic each endpoint takes.
static const char *print(view_world_t *w) {
    text_t out = {.arena = &w->arena};
    const proxy_port_t *p = &w->view.ports[0];
    for (size_t i = 0; i < p->endpoints_len; i++)
        text_addf(&out, "%s%s%s\n", p->endpoints[i].ip,
                  p->endpoints[i].only_local ? "" : " cluster",
                  p->endpoints[i].is_local ? " local" : "");
    return text_str(&out);
}

Test(proxy_view, terminating_endpoints_take_what_no_ready_one_can)
{
#define LOCAL "spec.externalTrafficPolicy=Local;"
    static const struct {
        const char *name, *service, *slice, *expected;
    } rows[] = {
        {"ready ones first", LOCAL,
         ENDPOINT(0, "10.0.0.1", "n1") LEAVING(0) ENDPOINT(1, "10.0.0.2", "n1") READY(1),
         "10.0.0.2 cluster local\n"},
        {"none ready anywhere", LOCAL, ENDPOINT(0, "10.0.0.1", "n1") LEAVING(0),
         "10.0.0.1 cluster local\n"},
        {"ready ones on other nodes only: local traffic stays here", LOCAL,
         ENDPOINT(0, "10.0.0.1", "n1") LEAVING(0) ENDPOINT(1, "10.0.0.2", "n2") READY(1),
         "10.0.0.1 local\n10.0.0.2 cluster\n"},
        {"the same for traffic from pods", "spec.internalTrafficPolicy=Local;",
         ENDPOINT(0, "10.0.0.1", "n1") LEAVING(0) ENDPOINT(1, "10.0.0.2", "n2") READY(1),
         "10.0.0.1 local\n10.0.0.2 cluster\n"},
        {"without that policy", "",
         ENDPOINT(0, "10.0.0.1", "n1") LEAVING(0) ENDPOINT(1, "10.0.0.2", "n2") READY(1),
         "10.0.0.2 cluster\n"},
        {"terminating ones of other nodes are not needed", LOCAL,
         ENDPOINT(0, "10.0.0.1", "n3") LEAVING(0) ENDPOINT(1, "10.0.0.2", "n2") READY(1),
         "10.0.0.2 cluster\n"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        view_world_t w = {0};
        view_of(&w, rows[i].service, rows[i].slice);
        cr_expect_str_eq(print(&w), rows[i].expected, "%s: %s", rows[i].name, print(&w));
        arena_done(&w.arena);
    }
    ASSERT_NO_LEAKS();
}

Test(proxy_view, a_load_balancers_clients_and_health_check)
{
    view_world_t w = {0};
    view_of(&w,
            LOCAL
            "spec.type=LoadBalancer; spec.healthCheckNodePort=30100; spec.externalIPs[0]=1.1.1.1;"
            "spec.loadBalancerSourceRanges[0]=172.31.0.0/16; "
            "spec.loadBalancerSourceRanges[1]=fd00::/8; "
            "status.loadBalancer.ingress[0].ip=9.9.9.9",
            ENDPOINT(0, "10.0.0.1", "n1") READY(0) ENDPOINT(1, "10.0.0.2", "n1") READY(1)
                ENDPOINT(2, "10.0.0.3", "n1") LEAVING(2) ENDPOINT(3, "10.0.0.4", "n2") READY(3));
    const proxy_port_t *p = &w.view.ports[0];
    cr_assert_eq(p->external_ips_len, 2);
    cr_assert_eq(p->balancer_ips_len, 1);
    cr_assert_str_eq(p->external_ips[1], "9.9.9.9");
    cr_assert_eq(p->source_ranges_len, 1, "of IPv4");
    cr_assert_str_eq(p->source_ranges[0], "172.31.0.0/16");
    cr_assert(p->ranges_have_node);
    cr_assert_eq(w.view.checks_len, 1);
    cr_assert_eq(w.view.checks[0].port, 30100);
    cr_assert_eq(w.view.checks[0].local_len, 2, "ready and on this node");
    arena_done(&w.arena);
    ASSERT_NO_LEAKS();
}

Test(proxy_view, hints_count_only_if_all_endpoints_have_them_and_one_is_for_this_node)
{
#define HINT(i, node) "endpoints[" #i "].hints.forNodes[0].name=" node ";"
#define TWO           ENDPOINT(0, "10.0.0.1", "n2") ENDPOINT(1, "10.0.0.2", "n3")
    static const char *const rows[][2] = {
        {TWO HINT(0, "n1") HINT(1, "n3"), "10.0.0.1 cluster\n"},
        {TWO HINT(0, "n1"), "10.0.0.1 cluster\n10.0.0.2 cluster\n"},
        {TWO HINT(0, "n2") HINT(1, "n3"), "10.0.0.1 cluster\n10.0.0.2 cluster\n"},
        {TWO HINT(0, "n1") LEAVING(0) HINT(1, "n3"), "10.0.0.2 cluster\n"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        view_world_t w = {0};
        view_of(&w, "", rows[i][0]);
        cr_expect_str_eq(print(&w), rows[i][1], "row %zu: %s", i, print(&w));
        arena_done(&w.arena);
    }
    ASSERT_NO_LEAKS();
}

Test(proxy_view, a_load_balancer_with_the_mode_proxy_sees_the_traffic_itself)
{
    view_world_t w = {0};
    view_of(&w,
            "spec.type=LoadBalancer; status.loadBalancer.ingress[0].ip=9.9.9.9;"
            "status.loadBalancer.ingress[0].ipMode=Proxy",
            ENDPOINT(0, "10.0.0.1", "n1"));
    cr_expect_eq(w.view.ports[0].external_ips_len, 0);
    arena_done(&w.arena);
    ASSERT_NO_LEAKS();
}

Test(proxy_view, a_slice_with_the_label_headless_gets_no_traffic)
{
    view_world_t w = {0};
    view_of(&w, "",
            "metadata.labels[service.kubernetes.io/headless]=;" ENDPOINT(0, "10.0.0.1", "n1"));
    cr_expect_str_eq(print(&w), "");
    arena_done(&w.arena);
    ASSERT_NO_LEAKS();
}

Test(proxy_view, source_ranges_never_open_a_load_balancer_to_other_clients)
{
#define ANNOTATED "metadata.annotations[service.beta.kubernetes.io/load-balancer-source-ranges]="
#define FIELD     "spec.loadBalancerSourceRanges[0]="
    static const char *const rows[][2] = {
        {ANNOTATED "192.0.2.0/24 , 198.51.100.7/24", "192.0.2.0/24 198.51.100.0/24 "},
        {ANNOTATED "192.0.2.0/24;" FIELD "198.51.100.0/24", "198.51.100.0/24 "},
        {ANNOTATED "", ""},
        {ANNOTATED "office,192.0.2.0/24", "192.0.2.0/24 "},
        {ANNOTATED "office", "0.0.0.0/32 "},
        {FIELD "192.000.002.0/24", "192.0.2.0/24 "},
        {FIELD "fd00::/8", "0.0.0.0/32 "},
        {FIELD "::/0", "0.0.0.0/32 "},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        view_world_t w = {0};
        view_of(&w, arena_printf(&w.arena, "spec.type=LoadBalancer; %s", rows[i][0]),
                ENDPOINT(0, "10.0.0.1", "n1"));
        text_t ranges = {.arena = &w.arena};
        for (size_t k = 0; k < w.view.ports[0].source_ranges_len; k++)
            text_addf(&ranges, "%s ", w.view.ports[0].source_ranges[k]);
        cr_expect_str_eq(text_str(&ranges), rows[i][1], "row %zu: %s", i, text_str(&ranges));
        arena_done(&w.arena);
    }
    ASSERT_NO_LEAKS();
}

Test(proxy_view, the_range_of_all_ipv4_clients_also_admits_ipv6)
{
    static const char *const rows[][2] = {{"0.0.0.0/0", NULL}, {"192.0.2.0/24", "::/128"}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        view_world_t w = {0};
        const Core__Service *service =
            build(&w.arena, &core__service__descriptor,
                  arena_printf(&w.arena,
                               "metadata.name=web; metadata.namespace=d; spec.clusterIP=fd00::9;"
                               "spec.type=LoadBalancer; spec.ports[0].port=80;" FIELD "%s",
                               rows[i][0]));
        proxy_objects_t objects = {.services = &service, .services_len = 1, .is_ipv6 = true};
        proxy_view(&objects, &w.arena, &w.view);
        cr_assert_eq(w.view.ports[0].source_ranges_len, rows[i][1] != NULL);
        if (rows[i][1]) cr_expect_str_eq(w.view.ports[0].source_ranges[0], rows[i][1]);
        arena_done(&w.arena);
    }
    ASSERT_NO_LEAKS();
}

Test(view, a_port_is_found_by_its_name_and_protocol_among_others)
{
    view_world_t w = {0};
    view_of(&w, "spec.ports[0].name=m; spec.ports[0].protocol=UDP",
            ENDPOINT(0, "10.0.0.1",
                     "n1") "ports[0].name=z; ports[1].name=m; ports[1].port=1;"
                           "ports[2].name=b; ports[2].port=2; ports[3].name=a; ports[3].port=3;"
                           "ports[4].name=m; ports[4].protocol=UDP; ports[4].port=4");
    cr_assert_eq(w.view.ports[0].endpoints_len, 1);
    cr_expect_eq(w.view.ports[0].endpoints[0].port, 4);
    arena_done(&w.arena);
}

Test(proxy_view, the_ports_of_a_service_share_one_list_of_source_ranges)
{
    view_world_t w = {0};
    const Core__Service *service =
        build(&w.arena, &core__service__descriptor,
              "metadata.name=web; metadata.namespace=d; spec.clusterIP=10.96.0.9;"
              "spec.type=LoadBalancer; spec.ports[0].port=80; spec.ports[1].port=81;" FIELD
              "192.0.2.0/24");
    proxy_view(&(proxy_objects_t){.services = &service, .services_len = 1}, &w.arena, &w.view);
    cr_assert_eq(w.view.ports[1].source_ranges_len, 1);
    cr_expect_eq(w.view.ports[0].source_ranges, w.view.ports[1].source_ranges);
    arena_done(&w.arena);
    ASSERT_NO_LEAKS();
}
