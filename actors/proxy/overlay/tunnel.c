#include "actors/proxy/overlay/tunnel.h"
#include "runtime/api/kinds.h"
#include "runtime/base/hash.h"
#include "runtime/base/text.h"

enum {
    VXLAN_BYTES_V4 = 50, // of the outer headers
    VXLAN_BYTES_V6 = 70,
    WIREGUARD_BYTES = 80, // as over IPv6: a peer may change its address and its family
    MTU_MIN_V4 = 576,
    MTU_MIN_V6 = 1280, // the kernel turns IPv6 off on a device with less
};

typedef struct {
    const routes_view_t *view;
    cidr_t pod_ranges[ROUTES_FAMILIES]; // of the cluster
    tunnel_peer_t self, *peers;
    size_t peers_len;
} tunnel_nodes_t;

static bool has_range(const routes_node_t *node, ip_family_t family) {
    return node->ranges[family].ip.family == family;
}

static tunnel_nodes_t read_nodes(const routes_view_t *v, tunnel_kind_t kind, arena_t *arena) {
    tunnel_nodes_t all = {.view = v, .peers = ARENA_ARRAY(arena, tunnel_peer_t, v->nodes_len + 1)};
    ROUTES_EACH_FAMILY(f) all.pod_ranges[f] = host_range_in(v->pod_ranges, f);
    for (size_t i = 0; i < v->nodes_len; i++) {
        const ProtobufCMessage *object = &v->nodes[i]->base;
        tunnel_peer_t one = {.node = routes_node_of(v->nodes[i])};
        one.offer = tunnel_offer_parse(arena, object_annotation(object, TUNNEL_OFFER_KEY));
        if (one.offer.kind != kind) one.offer = (tunnel_offer_t){0};
        if (kind == TUNNEL_WIREGUARD)
            one.endpoint = ip_parse(object_annotation(object, TUNNEL_ENDPOINT_KEY));
        if (one.endpoint.family == IP_NONE) one.endpoint = one.node.address;
        for (size_t k = 0; k < v->results_len; k++)
            if (ip_compare(v->results[k].address, one.node.ips[IP_V4]) == 0)
                one.route = v->results[k].state;
        if (streq(one.node.name, v->node))
            all.self = one;
        else
            all.peers[all.peers_len++] = one;
    }
    return all;
}

// ---- VXLAN --------------------------------------------------------------------------------------
// A wider route, such as the default route, says nothing about the pods.
static bool routes_pods_of(const tunnel_nodes_t *all, cidr_t dst, const routes_node_t *node) {
    cidr_t cluster = all->pod_ranges[dst.ip.family];
    return cidr_contains(cluster, dst.ip) && dst.bits >= cluster.bits &&
           cidr_contains(dst, node->ranges[dst.ip.family].ip);
}

static bool is_direct(const tunnel_nodes_t *all, const route_t *route, cidr_t dst) {
    bool is_attached = !*route->via && *route->device;
    if (is_attached && cidr_contains(dst, all->self.node.ips[dst.ip.family])) return true;
    for (size_t i = 0; i < all->peers_len; i++) {
        const routes_node_t *node = &all->peers[i].node;
        if (routes_pods_of(all, dst, node) ||
            (is_attached && cidr_contains(dst, node->ips[dst.ip.family])))
            return true;
    }
    return false;
}

static bool leads_to(const tunnel_nodes_t *all, cidr_t dst, const routes_node_t *node) {
    return cidr_contains(dst, node->ips[dst.ip.family]) || routes_pods_of(all, dst, node);
}

static bool leads_to_state(const tunnel_nodes_t *all, cidr_t dst, route_state_t state) {
    for (size_t i = 0; i < all->peers_len; i++)
        if (all->peers[i].route == state && leads_to(all, dst, &all->peers[i].node)) return true;
    return false;
}

// Adds `dst` without the peers whose route is blocked. If no route in it works, nothing is added,
// so that a node that joins later gets the tunnel at once.
static void add_unblocked(const tunnel_nodes_t *all, cidr_t dst, cidr_t *direct, size_t *len) {
    if (!leads_to_state(all, dst, ROUTE_BLOCKED)) {
        if (*len < TUNNEL_DIRECT_MAX) direct[(*len)++] = dst;
    } else if (dst.bits < 8 * (int)ip_len(dst.ip) && leads_to_state(all, dst, ROUTE_WORKS)) {
        cidr_t half = {cidr_masked(dst).ip, dst.bits + 1};
        add_unblocked(all, half, direct, len);
        half.ip.at[dst.bits / 8] |= 0x80 >> dst.bits % 8;
        add_unblocked(all, half, direct, len);
    }
}

static tunnel_offer_t vxlan_offer(const tunnel_nodes_t *all, uint32_t mtu, arena_t *arena) {
    const routes_view_t *v = all->view;
    cidr_t *direct = ARENA_ARRAY(arena, cidr_t, TUNNEL_DIRECT_MAX), dst;
    size_t len = 0;
    for (size_t i = 0; i < v->others_len; i++)
        if (cidr_parse(v->others[i].dst, &dst) && is_direct(all, &v->others[i], dst))
            add_unblocked(all, dst, direct, &len);
    return (tunnel_offer_t){TUNNEL_VXLAN, mtu, direct, len};
}

static bool reaches(const tunnel_nodes_t *all, const tunnel_offer_t *from, const routes_node_t *to,
                    ip_family_t family) {
    for (size_t i = 0; i < from->direct_len; i++)
        if (from->direct[i].ip.family == family && leads_to(all, from->direct[i], to)) return true;
    return false;
}

// Marks the tunnelled ranges. Returns whether this node has to offer the tunnel.
static bool choose_vxlan(tunnel_nodes_t *all, const tunnel_offer_t *own) {
    const routes_node_t *self = &all->self.node;
    bool is_needed = false;
    for (tunnel_peer_t *peer = all->peers; peer < all->peers + all->peers_len; peer++) {
        if (self->address.family == IP_NONE || peer->endpoint.family != self->address.family ||
            ip_compare(peer->endpoint, self->address) == 0)
            continue;
        ROUTES_EACH_FAMILY(f) {
            if (!has_range(self, f) || !has_range(&peer->node, f)) continue;
            if (reaches(all, own, &peer->node, f) &&
                (!peer->offer.kind || reaches(all, &peer->offer, self, f)))
                continue;
            is_needed = true;
            peer->is_tunnelled[f] = peer->offer.kind;
        }
    }
    return is_needed;
}

netlink_mac_t tunnel_mac_of(const routes_node_t *node) {
    netlink_mac_t mac = {{0x02, 0x54}};
    if (has_range(node, IP_V4)) {
        memcpy(mac.at + 2, node->ranges[IP_V4].ip.at, 4);
        return mac;
    }
    uint64_t hash = hash_fnv64a(node->ranges[IP_V6].ip.at, 16);
    for (size_t i = 1; i < NETLINK_MAC_BYTES; i++) mac.at[i] = (uint8_t)(hash >> 8 * (i - 1));
    return mac;
}

// The address only selects a neighbour entry. It is in no packet.
static ip_t gateway_of(const routes_node_t *node, ip_family_t family) {
    if (family == IP_V4) return node->ranges[IP_V4].ip;
    ip_t ip = {IP_V6, {0xfe, 0x80}};
    netlink_mac_t mac = tunnel_mac_of(node);
    memcpy(ip.at + sizeof ip.at - sizeof mac.at, mac.at, sizeof mac.at);
    return ip;
}

netlink_neighbour_t *tunnel_neighbours(const tunnel_plan_t *plan, arena_t *arena, size_t *ret_len) {
    netlink_neighbour_t *all = ARENA_ARRAY(arena, netlink_neighbour_t, 3 * plan->peers_len + 1);
    size_t len = 0;
    for (const tunnel_peer_t *peer = plan->peers; peer < plan->peers + plan->peers_len; peer++) {
        netlink_mac_t mac = tunnel_mac_of(&peer->node);
        all[len++] = (netlink_neighbour_t){true, mac, peer->endpoint};
        ROUTES_EACH_FAMILY(f) {
            if (peer->is_tunnelled[f])
                all[len++] = (netlink_neighbour_t){false, mac, gateway_of(&peer->node, f)};
        }
    }
    *ret_len = len;
    return all;
}

// ---- both kinds ---------------------------------------------------------------------------------
static size_t keep_tunnelled(tunnel_nodes_t *all, arena_t *arena) {
    size_t len = 0;
    for (size_t i = 0; i < all->peers_len; i++) {
        tunnel_peer_t peer = all->peers[i];
        ROUTES_EACH_FAMILY(f) {
            if (peer.is_tunnelled[f] &&
                routes_would_hide_network(all->view, cidr_print(arena, peer.node.ranges[f])))
                peer.is_tunnelled[f] = false;
        }
        if (peer.is_tunnelled[IP_V4] || peer.is_tunnelled[IP_V6]) all->peers[len++] = peer;
    }
    return len;
}

static uint32_t mtu_of(const tunnel_plan_t *plan) {
    uint32_t mtu = plan->offer.mtu, least = has_range(&plan->self, IP_V6) ? MTU_MIN_V6 : MTU_MIN_V4;
    for (size_t i = 0; i < plan->peers_len; i++)
        if (plan->peers[i].offer.kind && plan->peers[i].offer.mtu < mtu)
            mtu = plan->peers[i].offer.mtu;
    uint32_t headers = plan->kind == TUNNEL_WIREGUARD       ? WIREGUARD_BYTES
                       : plan->self.address.family == IP_V4 ? VXLAN_BYTES_V4
                                                            : VXLAN_BYTES_V6;
    return mtu > least + headers ? mtu - headers : least;
}

tunnel_plan_t tunnel_plan(const routes_view_t *view, pod_network_t setting, uint32_t node_mtu,
                          arena_t *arena) {
    if (setting == POD_NETWORK_ROUTES || setting == POD_NETWORK_NONE) return (tunnel_plan_t){0};
    tunnel_kind_t kind = setting == POD_NETWORK_WIREGUARD ? TUNNEL_WIREGUARD : TUNNEL_VXLAN;
    tunnel_nodes_t all = read_nodes(view, kind, arena);
    tunnel_plan_t plan = {.self = all.self.node, .offer = {kind, node_mtu}, .peers = all.peers};
    if (kind == TUNNEL_VXLAN) {
        plan.offer = vxlan_offer(&all, node_mtu, arena);
        if (setting == POD_NETWORK_VXLAN) plan.offer.direct_len = 0;
        if (!choose_vxlan(&all, &plan.offer)) return (tunnel_plan_t){0};
        for (size_t i = 0; i < all.peers_len && !plan.cut_off; i++)
            if (all.peers[i].route == ROUTE_BLOCKED && !all.peers[i].offer.kind)
                plan.cut_off = all.peers[i].node.name;
    } else {
        for (size_t i = 0; i < all.peers_len; i++)
            ROUTES_EACH_FAMILY(f) all.peers[i].is_tunnelled[f] = has_range(&all.peers[i].node, f);
    }
    plan.peers_len = keep_tunnelled(&all, arena);
    if (kind == TUNNEL_VXLAN && !plan.peers_len) return plan;
    plan.kind = kind;
    plan.device = kind == TUNNEL_VXLAN ? TUNNEL_VXLAN_DEVICE : TUNNEL_WIREGUARD_DEVICE;
    plan.port = kind == TUNNEL_VXLAN ? TUNNEL_VXLAN_PORT : TUNNEL_WIREGUARD_PORT;
    plan.mtu = mtu_of(&plan);
    return plan;
}

route_t *tunnel_routes(const tunnel_plan_t *plan, const routes_view_t *view, bool has_device,
                       arena_t *arena, size_t *ret_len) {
    route_t *routes = ARENA_ARRAY(arena, route_t, 2 * plan->peers_len + 2);
    bool is_vxlan = plan->kind == TUNNEL_VXLAN;
    *ret_len = 0;
    if (!plan->kind || (is_vxlan && !has_device)) return routes;
    ROUTES_EACH_FAMILY(f) {
        for (const tunnel_peer_t *p = plan->peers; p < plan->peers + plan->peers_len; p++)
            if (p->is_tunnelled[f])
                routes[(*ret_len)++] =
                    (route_t){cidr_print(arena, p->node.ranges[f]),
                              is_vxlan ? ip_print(arena, gateway_of(&p->node, f)) : "",
                              has_device ? plan->device : "", ""};
        cidr_t cluster = host_range_in(view->pod_ranges, f);
        bool is_all_here = has_range(&plan->self, f) && plan->self.ranges[f].bits <= cluster.bits;
        if (is_vxlan || cluster.ip.family != f || is_all_here) continue;
        const char *range = cidr_print(arena, cluster);
        if (!routes_would_hide_network(view, range))
            routes[(*ret_len)++] = (route_t){range, "", "", ""};
    }
    return routes;
}

// ---- rules --------------------------------------------------------------------------------------
static void add_chain(text_t *out, const char *name, const char *hook, const char *rules) {
    text_addf(out, "  chain %s {\n    type %s;\n%s  }\n", name, hook, rules);
}

// VXLAN proves no sender. Packets with Troupe's number are accepted only from the peers. A pod may
// not send them: they would leave with the address of its node.
static void add_vxlan_guards(text_t *out, const tunnel_plan_t *plan, const char *pod_ranges,
                             arena_t *arena) {
    cidr_t pods = host_range_in(pod_ranges, plan->self.address.family);
    const char *ip = plan->self.address.family == IP_V4 ? "ip" : "ip6";
    const char *is_ours =
        arena_printf(arena, "udp dport %d @th,96,24 %d", plan->port, TUNNEL_VXLAN_ID);
    text_t peers = {.arena = arena};
    for (size_t i = 0; i < plan->peers_len; i++)
        text_addf(&peers, "%s%s", i ? ", " : "", ip_print(arena, plan->peers[i].endpoint));
    add_chain(out, "strangers", "filter hook input priority -150",
              arena_printf(arena, "    %s %s saddr { %s } accept\n    %s drop\n", is_ours, ip,
                           text_str(&peers), is_ours));
    if (pods.ip.family == IP_NONE) return;
    const char *range = cidr_print(arena, pods);
    add_chain(out, "pods", "filter hook forward priority -150",
              arena_printf(arena, "    %s %s saddr %s %s daddr != %s drop\n", is_ours, ip, range,
                           ip, range));
}

const char *tunnel_rules(const tunnel_plan_t *plan, const char *pod_ranges, arena_t *arena) {
    text_t out = {.arena = arena}, sources = {.arena = arena}, unencrypted = {.arena = arena};
    text_add(&out, "add table inet " TUNNEL_TABLE "\ndelete table inet " TUNNEL_TABLE "\n");
    if (!plan->kind) return out.at;
    ROUTES_EACH_FAMILY(f) {
        cidr_t range = host_range_in(pod_ranges, f);
        if (range.ip.family != f) continue;
        const char *ip = f == IP_V4 ? "ip" : "ip6", *text = cidr_print(arena, range);
        text_addf(&sources, "    oifname \"%s\" %s saddr != %s masquerade\n", plan->device, ip,
                  text);
        text_addf(&unencrypted, "    %s saddr %s fib saddr . iif oif missing drop\n", ip, text);
    }
    text_add(&out, "table inet " TUNNEL_TABLE " {\n");
    // TCP then needs no ICMP to find the MTU. Clients outside of the cluster may not get any.
    add_chain(&out, "segments", "filter hook forward priority -150",
              arena_printf(arena,
                           "    oifname \"%s\" tcp flags & (syn | rst) == syn "
                           "tcp option maxseg size set rt mtu\n",
                           plan->device));
    // The reply must return through the tunnel. The chain follows those of services, which clear
    // their mark: it would otherwise be inherited by the outer packet.
    add_chain(&out, "sources", "nat hook postrouting priority 110", text_str(&sources));
    // A pod's address is accepted only from the device that its route leads to.
    if (plan->kind == TUNNEL_WIREGUARD)
        add_chain(&out, "unencrypted", "filter hook prerouting priority -300",
                  text_str(&unencrypted));
    else
        add_vxlan_guards(&out, plan, pod_ranges, arena);
    text_add(&out, "}\n");
    return out.at;
}
