// Which remembered flows lead nowhere any more.
#include "actors/proxy/flows.h"
#include "support/leaks.h"
#include <arpa/inet.h>

Test(flows, a_flow_is_stale_when_nobody_of_its_service_answers_it)
{
    static const proxy_endpoint_t ends[] = {{"10.244.0.5", 5353, true}, {"10.244.0.6", 5353, true}};
    static const char *const external[] = {"192.0.2.9"};
    static const proxy_port_t ports[] = {
        {.protocol = "udp",
         .cluster_ip = "10.96.0.10",
         .port = 53,
         .node_port = 30053,
         .external_ips = external,
         .external_ips_len = 1,
         .endpoints = ends,
         .endpoints_len = 2},
        {.protocol = "udp", .cluster_ip = "10.96.0.11", .port = 53},
        {.protocol = "tcp",
         .cluster_ip = "10.96.0.12",
         .port = 53,
         .endpoints = ends,
         .endpoints_len = 2},
    };
    static const struct {
        const char *what, *dst;
        uint16_t port;
        const char *server;
        uint16_t server_port;
        bool stale;
        uint8_t protocol; // 0: UDP
        bool answered;
    } rows[] = {
        {"to an endpoint", "10.96.0.10", 53, "10.244.0.6", 5353, false},
        {"to one that is gone", "10.96.0.10", 53, "10.244.0.7", 5353, true},
        {"to another port of one", "10.96.0.10", 53, "10.244.0.6", 53, true},
        {"untranslated to a service that has endpoints", "10.96.0.10", 53, "10.96.0.10", 53, true},
        {"by an external address", "192.0.2.9", 53, "10.244.0.7", 5353, true},
        {"by the node port", "172.31.0.1", 30053, "10.244.0.7", 5353, true},
        {"by the node port, well", "172.31.0.1", 30053, "10.244.0.5", 5353, false},
        {"to that port of a stranger", "198.51.100.1", 30053, "198.51.100.1", 30053, false},
        {"to a service that has lost its last endpoint", "10.96.0.11", 53, "10.244.0.5", 5353,
         true},
        {"of udp to a service of tcp", "10.96.0.12", 53, "10.244.0.7", 5353, false},
        {"of tcp to a service of udp", "10.96.0.10", 53, "10.244.0.7", 5353, false, IPPROTO_TCP},
        {"of tcp, asking who is gone", "10.96.0.12", 53, "10.244.0.7", 5353, true, IPPROTO_TCP},
        {"of tcp, asking who is there", "10.96.0.12", 53, "10.244.0.5", 5353, false, IPPROTO_TCP},
        {"of tcp, connected to who leaves", "10.96.0.12", 53, "10.244.0.7", 5353, false,
         IPPROTO_TCP, true},
        {"to nobody we know", "10.96.0.99", 53, "10.244.0.7", 5353, false},
        {"to another port of the service's address", "10.96.0.10", 54, "10.244.0.7", 5353, false},
    };
    arena_t arena = {0};
    flow_roads_t roads, none;
    flow_roads(&(proxy_view_t){.ports = ports, .ports_len = LENGTH_OF(ports)}, &arena, &roads);
    flow_roads(&(proxy_view_t){0}, &arena, &none);
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        flow_t flow = {.dst = ip_parse(rows[i].dst),
                       .server = ip_parse(rows[i].server),
                       .dst_port = rows[i].port,
                       .server_port = rows[i].server_port,
                       .protocol = rows[i].protocol ? rows[i].protocol : IPPROTO_UDP,
                       .is_answered = rows[i].answered};
        cr_expect_eq(flow_is_stale(&roads, &flow), rows[i].stale, "%s", rows[i].what);
        cr_expect_not(flow_is_stale(&none, &flow), "%s, without services", rows[i].what);
    }
    flow_roads_t udp;
    flow_roads(&(proxy_view_t){.ports = ports, .ports_len = 2}, &arena, &udp);
    cr_expect(flow_roads_keep_flows(&roads, &udp, IPPROTO_UDP));
    cr_expect_not(flow_roads_keep_flows(&roads, &udp, IPPROTO_TCP));
    cr_expect_not(flow_roads_keep_flows(&none, &udp, IPPROTO_UDP));
    cr_expect(flow_roads_keep_flows(&none, &udp, IPPROTO_TCP));
    for (size_t first = 0; first < 2; first++) {
        proxy_port_t port = ports[0];
        flow_roads_t one, empty;
        port.endpoints += first;
        port.endpoints_len = 1;
        flow_roads(&(proxy_view_t){.ports = &port, .ports_len = 1}, &arena, &one);
        port.endpoints_len = 0;
        flow_roads(&(proxy_view_t){.ports = &port, .ports_len = 1}, &arena, &empty);
        flow_roads(&(proxy_view_t){.ports = ports, .ports_len = 1}, &arena, &udp);
        cr_expect(flow_roads_keep_flows(&one, &udp, IPPROTO_UDP), "a second endpoint");
        cr_expect_not(flow_roads_keep_flows(&udp, &one, IPPROTO_UDP), "one is removed");
        cr_expect_not(flow_roads_keep_flows(&empty, &one, IPPROTO_UDP), "the first endpoint");
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(flows, a_flow_that_began_before_its_rules_is_stale)
{
    static const proxy_endpoint_t pod = {"10.244.0.5", 514}, dns = {"10.96.0.10", 53};
    static const proxy_port_t ports[] = {
        {.protocol = "udp",
         .cluster_ip = "10.96.0.7",
         .port = 514,
         .node_port = 30514,
         .endpoints = &pod,
         .endpoints_len = 1},
        {.protocol = "udp", .cluster_ip = "10.96.0.10", .port = 53, .endpoints = &dns, 1}};
    arena_t arena = {0};
    flow_roads_t roads;
    ip_t own = ip_parse("172.31.0.1"), other = ip_parse("172.31.0.2"), server = ip_parse(dns.ip);
    flow_roads(&(proxy_view_t){.ports = ports, .ports_len = 2, .dns_ip = dns.ip}, &arena, &roads);
    roads.own_ips = &own;
    roads.own_ips_len = 1;
    cr_expect(flow_is_stale(&roads, &(flow_t){own, own, 30514, 30514, IPPROTO_UDP}));
    cr_expect_not(flow_is_stale(&roads, &(flow_t){other, other, 30514, 30514, IPPROTO_UDP}));
    cr_expect_not(flow_is_stale(&roads, &(flow_t){own, own, 30515, 30515, IPPROTO_UDP}));
    // A pod that asked the DNS server of an earlier release, on port 53.
    cr_expect(flow_is_stale(&roads, &(flow_t){server, server, 53, 53, IPPROTO_UDP, true}));
    cr_expect_not(flow_is_stale(&roads, &(flow_t){server, server, 53, 6453, IPPROTO_UDP, true}));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
