// Plans of tunnels for small clusters, and the configuration of WireGuard.
#include "actors/proxy/overlay/route_probes.h"
#include "actors/proxy/overlay/tunnel_findings.h"
#include "runtime/base/text.h"
#include "support/leaks.h"
#include "tests/support/valid.h"

#define KEY_A "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA="
#define KEY_B "BBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBBA="
#define KEY_C "CCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCA="
#define PODS  "10.244.0.0/16,fd00::/48"

enum { NODES_MAX = 4, OTHERS_MAX = 6 };
typedef struct {
    arena_t arena;
    Core__Node *nodes[NODES_MAX];
    route_t others[OTHERS_MAX];
    routes_view_t view;
    tunnel_plan_t plan;
} tunnel_scene_t;

// Node number N is "nN", and has the pod range 10.244.N.0/24. `ipv6` NULL: IPv4 only; "": an IPv6
// range without an address.
static void add_node(tunnel_scene_t *s, const char *ip, const char *ipv6, const char *offer) {
    size_t n = s->view.nodes_len++;
    s->nodes[n] = (Core__Node *)valid_object(
        &s->arena,
        arena_printf(&s->arena,
                     "{apiVersion: v1, kind: Node, metadata: {name: n%zu, annotations: "
                     "{" TUNNEL_OFFER_KEY ": '%s'}}, spec: {podCIDRs: [10.244.%zu.0/24%s]}, "
                     "status: {addresses: [{type: InternalIP, address: %s}, "
                     "{type: InternalIP, address: '%s'}]}}",
                     n, offer, n, ipv6 ? arena_printf(&s->arena, ", 'fd00:0:0:%zu::/64'", n) : "",
                     ip, or_empty(ipv6)));
}

static void add_route(tunnel_scene_t *s, const char *dst, const char *via) {
    s->others[s->view.others_len++] = (route_t){dst, via, "eth0", ""};
}

static void scene_open(tunnel_scene_t *s, const char *ipv6) {
    *s = (tunnel_scene_t){.view = {.node = "n0",
                                   .node_ip = "192.0.2.10",
                                   .node_device = "eth0",
                                   .service_cidr = "",
                                   .nodes = (const Core__Node *const *)s->nodes,
                                   .others = s->others,
                                   .pod_ranges = ipv6 ? PODS : "10.244.0.0/16"}};
    add_node(s, "192.0.2.10", ipv6, "");
    add_route(s, "0.0.0.0/0", "192.0.2.1");
    add_route(s, "192.0.2.0/24", "");
}

static void scene_close(tunnel_scene_t *s) {
    arena_done(&s->arena);
    ASSERT_NO_LEAKS();
}

// Expects the node's offer and all its routes, a line each.
static void expect_plan(tunnel_scene_t *s, pod_network_t setting, bool has_device,
                        const char *offer, const char *routes) {
    routes_view_t view = s->view;
    routes_plan_t plan;
    char *text = NULL;
    size_t size;
    s->plan = tunnel_plan(&view, setting, 1500, &s->arena);
    view.tunnelled = tunnel_routes(&s->plan, &view, has_device, &s->arena, &view.tunnelled_len);
    view.has_no_direct_routes = setting == POD_NETWORK_WIREGUARD || setting == POD_NETWORK_NONE;
    routes_plan(&view, &s->arena, &plan);
    FILE *out = open_memstream(&text, &size);
    routes_plan_print(&plan, out);
    fclose(out);
    const char *offered = tunnel_offer_print(&s->arena, &s->plan.offer);
    cr_expect(streq(offered, offer), "offer: %s", offered);
    cr_expect(streq(text, routes), "routes:\n%s", text);
    free(text);
}

// ---- VXLAN --------------------------------------------------------------------------------------
Test(tunnel, one_segment_has_no_device_and_no_offer)
{
    tunnel_scene_t s;
    scene_open(&s, NULL);
    add_node(&s, "192.0.2.11", NULL, "");
    expect_plan(&s, POD_NETWORK_AUTO, false, "", "add 10.244.1.0/24 via 192.0.2.11\n");
    cr_expect_eq(s.plan.kind, TUNNEL_NONE);
    expect_plan(&s, POD_NETWORK_NONE, false, "", "");
    scene_close(&s);
}

Test(tunnel, a_node_of_an_earlier_release_gets_an_offer_but_no_tunnel)
{
    tunnel_scene_t s;
    scene_open(&s, NULL);
    add_node(&s, "198.51.100.1", NULL, "");
    expect_plan(&s, POD_NETWORK_AUTO, false, "vxlan 1500 192.0.2.0/24",
                "add 10.244.1.0/24 via 198.51.100.1\n");
    cr_expect_eq(s.plan.kind, TUNNEL_NONE);
    scene_close(&s);
}

Test(tunnel, an_upgraded_cluster_keeps_its_routing_between_segments)
{
    tunnel_scene_t s;
    scene_open(&s, NULL);
    add_node(&s, "198.51.100.1", NULL, "vxlan 1400 198.51.100.0/24");
    expect_plan(&s, network_settings_of(NULL).pod_network, false, "",
                "add 10.244.1.0/24 via 198.51.100.1\n");
    scene_close(&s);
}

// Runs a round in which these addresses answer; "!" before one: with an error.
static bool run_round(tunnel_scene_t *s, route_probes_t *probes, const char *answers) {
    route_probes_follow(probes, &s->view, &s->arena);
    route_probes_begin_round(probes);
    for (char *rest = arena_strdup(&s->arena, answers), *one; (one = strsep(&rest, " "));)
        route_probes_note(probes, ip_parse(one + (*one == '!')), *one != '!');
    bool has_changed = route_probes_end_round(probes);
    route_probes_describe(probes, &s->arena, &s->view);
    return has_changed;
}

Test(tunnel, only_the_peer_whose_route_fails_its_test_is_tunnelled)
{
    tunnel_scene_t s;
    route_probes_t probes = {0};
    scene_open(&s, NULL);
    add_node(&s, "192.0.2.11", NULL, "");
    add_node(&s, "192.0.2.130", NULL, "vxlan 1500 192.0.2.0/24");
    for (int i = 1; i <= ROUTE_PROBES_MISSES_MAX; i++) {
        cr_expect(i == 1 || route_probes_are_urgent(&probes));
        run_round(&s, &probes, "192.0.2.11 10.244.1.1 192.0.2.130");
        cr_expect_eq(probes.peers.at[1].state == ROUTE_BLOCKED, i == ROUTE_PROBES_MISSES_MAX);
    }
    expect_plan(&s, POD_NETWORK_AUTO, true, "vxlan 1500 192.0.2.0/25",
                "add 10.244.1.0/24 via 192.0.2.11\n"
                "add 10.244.2.0/24 via 10.244.2.0 dev troupe-vxlan\n");
    cr_expect_null(s.plan.cut_off);
    cr_expect_not(run_round(&s, &probes, "192.0.2.130") || run_round(&s, &probes, ""));
    cr_expect_not(route_probes_are_urgent(&probes));
    cr_expect(run_round(&s, &probes, "10.244.2.1"));
    expect_plan(&s, POD_NETWORK_AUTO, true, "",
                "add 10.244.1.0/24 via 192.0.2.11\nadd 10.244.2.0/24 via 192.0.2.130\n");
    route_probes_done(&probes);
    scene_close(&s);
}

Test(tunnel, a_peer_that_is_off_or_has_no_bridge_keeps_its_route)
{
    tunnel_scene_t s;
    route_probes_t probes = {0};
    scene_open(&s, NULL);
    add_node(&s, "192.0.2.11", NULL, "");
    add_node(&s, "192.0.2.12", NULL, "");
    for (int i = 0; i < 2 * ROUTE_PROBES_MISSES_MAX; i++)
        cr_expect_not(run_round(&s, &probes, "192.0.2.12 !10.244.2.1"));
    cr_expect_not(route_probes_are_urgent(&probes));
    add_route(&s, "10.244.0.0/24", ""); // this node's bridge
    route_probes_follow(&probes, &s.view, &s.arena);
    cr_expect(route_probes_are_urgent(&probes));
    route_probes_done(&probes);
    scene_close(&s);
}

Test(tunnel, a_blocked_route_outlasts_a_restart_and_a_peer_without_an_offer_is_named)
{
    tunnel_scene_t s;
    route_probes_t probes = {0};
    host_findings_t findings = {0};
    scene_open(&s, NULL);
    s.view.nodes_len = 0;
    add_node(&s, "192.0.2.10", NULL, "vxlan 1500");
    add_node(&s, "192.0.2.11", NULL, "");
    run_round(&s, &probes, "");
    expect_plan(&s, POD_NETWORK_AUTO, false, "vxlan 1500", "add 10.244.1.0/24 via 192.0.2.11\n");
    tunnel_report_peers(&s.plan, NULL, &s.arena, &findings);
    cr_assert_eq(findings.len, 1);
    cr_expect_not_null(strstr(findings.at[0].message, "node n1 drops packets"));
    route_probes_done(&probes);
    scene_close(&s);
}

Test(tunnel, only_other_segments_are_tunnelled_with_the_smallest_mtu)
{
    tunnel_scene_t s;
    size_t len;
    scene_open(&s, NULL);
    add_node(&s, "192.0.2.11", NULL, "vxlan 1000 192.0.2.0/24");
    add_node(&s, "198.51.100.1", NULL, "vxlan 1400 198.51.100.0/24");
    expect_plan(&s, POD_NETWORK_AUTO, true, "vxlan 1500 192.0.2.0/24",
                "add 10.244.1.0/24 via 192.0.2.11\n"
                "add 10.244.2.0/24 via 10.244.2.0 dev troupe-vxlan\n");
    cr_expect_eq(s.plan.mtu, 1350);
    const netlink_neighbour_t *all = tunnel_neighbours(&s.plan, &s.arena, &len);
    cr_assert_eq(len, 2);
    cr_expect(all[0].is_forwarding && streq(ip_print(&s.arena, all[0].ip), "198.51.100.1"));
    // Nodes of all releases must compute the same address.
    cr_expect_arr_eq(all[1].mac.at, ((uint8_t[]){0x02, 0x54, 10, 244, 2, 0}), NETLINK_MAC_BYTES);
    cr_expect_not_null(
        strstr(tunnel_rules(&s.plan, PODS, &s.arena), "ip saddr { 198.51.100.1 } accept"));
    scene_close(&s);
}

Test(tunnel, both_ends_use_it_if_only_one_needs_it)
{
    tunnel_scene_t s;
    scene_open(&s, NULL);
    add_node(&s, "192.0.2.11", NULL, "vxlan 1500 192.0.2.11/32");
    expect_plan(&s, POD_NETWORK_AUTO, true, "vxlan 1500 192.0.2.0/24",
                "add 10.244.1.0/24 via 10.244.1.0 dev troupe-vxlan\n");
    scene_close(&s);
}

Test(tunnel, routes_of_the_administrator_at_both_ends_replace_it)
{
    tunnel_scene_t s;
    scene_open(&s, NULL);
    add_node(&s, "198.51.100.1", NULL, "vxlan 1500 198.51.100.0/24 10.244.0.0/16");
    add_route(&s, "10.0.0.0/8", "192.0.2.1"); // too wide to be meant for pods
    cr_expect_eq(tunnel_plan(&s.view, POD_NETWORK_AUTO, 1500, &s.arena).kind, TUNNEL_VXLAN);
    add_route(&s, "10.244.0.0/16", "192.0.2.1");
    cr_expect_eq(tunnel_plan(&s.view, POD_NETWORK_AUTO, 1500, &s.arena).offer.kind, TUNNEL_NONE);
    scene_close(&s);
}

Test(tunnel, ipv6_is_tunnelled_to_a_neighbour_without_such_an_address)
{
    tunnel_scene_t s;
    scene_open(&s, "2001:db8::10");
    add_route(&s, "2001:db8::/64", "");
    add_node(&s, "192.0.2.11", "2001:db8::11", "");
    add_node(&s, "192.0.2.12", "", "vxlan 1300 192.0.2.0/24");
    expect_plan(&s, POD_NETWORK_AUTO, true, "vxlan 1500 192.0.2.0/24 2001:db8::/64",
                "add 10.244.1.0/24 via 192.0.2.11\nadd 10.244.2.0/24 via 192.0.2.12\n"
                "add fd00:0:0:1::/64 via 2001:db8::11\n"
                "add fd00:0:0:2::/64 via fe80::254:af4:200 dev troupe-vxlan\n");
    cr_expect_eq(s.plan.mtu, 1280);
    scene_close(&s);
}

Test(tunnel, an_offer_that_is_not_valid_counts_as_none)
{
    static const char *const texts[] = {"",
                                        "vxlan",
                                        "vxlan 1",
                                        "vxlan 1500 ",
                                        "vxlan 1500 10.0.0.0",
                                        "vxlan 1500 10.0.0.0/8  10.0.0.0/8",
                                        "geneve 1500",
                                        "wireguard 1500",
                                        "wireguard 1500 AAAA",
                                        ("wireguard 1500 " KEY_A "\nEndpoint = 192.0.2.1:1")};
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(texts); i++)
        cr_expect_eq(tunnel_offer_parse(&arena, texts[i]).kind, TUNNEL_NONE, "%s", texts[i]);
    text_t many = {.arena = &arena};
    text_add(&many, "vxlan 1500");
    for (size_t i = 0; i < TUNNEL_DIRECT_MAX; i++) text_add(&many, " 10.0.0.0/8");
    cr_expect_eq(tunnel_offer_parse(&arena, many.at).direct_len, TUNNEL_DIRECT_MAX);
    text_add(&many, " 10.0.0.0/8");
    cr_expect_eq(tunnel_offer_parse(&arena, many.at).kind, TUNNEL_NONE);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

// ---- WireGuard ----------------------------------------------------------------------------------
Test(wireguard, no_pod_is_reached_without_the_device)
{
    tunnel_scene_t s;
    host_findings_t findings = {0};
    scene_open(&s, "");
    add_node(&s, "192.0.2.11", "", "vxlan 1500");
    expect_plan(&s, POD_NETWORK_WIREGUARD, false, "",
                "add 10.244.0.0/16\nadd 10.244.1.0/24\nadd fd00:0:0:1::/64\nadd fd00::/48\n");
    expect_plan(&s, POD_NETWORK_WIREGUARD, true, "",
                "add 10.244.0.0/16\nadd 10.244.1.0/24 dev troupe-wg\n"
                "add fd00:0:0:1::/64 dev troupe-wg\nadd fd00::/48\n");
    cr_expect_eq(s.plan.mtu, 1420);
    tunnel_report_peers(&s.plan, NULL, &s.arena, &findings);
    cr_assert_eq(findings.len, 1);
    cr_expect_not_null(strstr(findings.at[0].message, "node n1: it has no WireGuard key"));
    scene_close(&s);
}

#define DEVICE KEY_C "\t" KEY_A "\t51820\toff\n"
#define PEER(endpoint, handshake) \
    KEY_B "\t(none)\t" endpoint "\t10.244.1.0/24\t" handshake "\t0\t0\t25\n"
#define INTERFACE(key) "[Interface]\nPrivateKey = " key "\nListenPort = 51820\n"
#define WANTED \
    "[Peer]\nPublicKey = " KEY_B "\nAllowedIPs = 10.244.1.0/24\nPersistentKeepalive = 25\n"
#define ENDPOINT "Endpoint = 203.0.113.7:51820\n"

Test(wireguard, the_device_is_configured_only_if_it_differs)
{
    static const struct {
        const char *dump, *config; // "": nothing to do
    } rows[] = {
        {"(none)\t(none)\t40000\toff\n", INTERFACE("new") WANTED ENDPOINT},
        {DEVICE PEER("203.0.113.7:51820", "0"), ""},
        {DEVICE PEER("192.0.2.1:4711", "9900"), ""}, // behind NAT
        {DEVICE PEER("192.0.2.1:4711", "9000"), INTERFACE(KEY_C) WANTED ENDPOINT},
        {DEVICE PEER("192.0.2.1:4711", "9900") KEY_C "\t(none)\t(none)\t(none)\t0\t0\t0\toff\n",
         INTERFACE(KEY_C) WANTED},
    };
    tunnel_scene_t s;
    wireguard_device_t device;
    scene_open(&s, NULL);
    add_node(&s, "192.0.2.11", NULL, "wireguard 1500 " KEY_B);
    add_node(&s, "192.0.2.12", NULL, "wireguard 1500 " KEY_B); // would take the ranges of n1
    object_set_annotation(&s.arena, &s.nodes[1]->base, TUNNEL_ENDPOINT_KEY, "203.0.113.7");
    s.plan = tunnel_plan(&s.view, POD_NETWORK_WIREGUARD, 1500, &s.arena);
    wireguard_peers_t wanted = wireguard_wanted(&s.plan, &s.arena);
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        cr_assert(wireguard_parse(rows[i].dump, &s.arena, &device), "row %zu", i);
        const char *config = or_empty(wireguard_config(&device, wanted, "new", 10000, &s.arena));
        cr_expect(streq(config, rows[i].config), "row %zu:\n%s", i, config);
        cr_expect_eq(wireguard_first_unconnected(&device, wanted) != NULL, i < 2, "row %zu", i);
    }
    cr_expect_not_null(strstr(tunnel_rules(&s.plan, PODS, &s.arena),
                              "hook prerouting priority -300;\n"
                              "    ip saddr 10.244.0.0/16 fib saddr . iif oif missing drop\n"
                              "    ip6 saddr fd00::/48 fib saddr . iif oif missing drop\n"),
                       "%s", tunnel_rules(&s.plan, PODS, &s.arena));
    cr_expect_not(wireguard_parse("", &s.arena, &device));
    cr_expect_not(wireguard_parse(DEVICE KEY_B "\t(none)\n", &s.arena, &device));
    scene_close(&s);
}
