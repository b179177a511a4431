#include "actors/proxy/flows.h"
#include "actors/shared/network/node_dns.h"
#include "runtime/format/ip.h"

// Of others there are no roads.
static uint8_t protocol_of(const proxy_port_t *port) {
    return streq(port->protocol, "tcp")   ? IPPROTO_TCP
           : streq(port->protocol, "udp") ? IPPROTO_UDP
                                          : 0;
}

static int compare(uint64_t a, uint64_t b) { return a < b ? -1 : a > b; }
static int by_way_in(const void *a, const void *b) {
    const flow_road_t *x = a, *y = b;
    int order = compare(x->protocol, y->protocol);
    if (!order) order = ip_compare(x->ip, y->ip);
    if (!order) order = compare(x->port, y->port);
    if (!order) order = ip_compare(x->server, y->server);
    return order ? order : compare(x->server_port, y->server_port);
}

static void add_way_in(flow_roads_t *roads, const proxy_port_t *port, ip_t ip, uint16_t number) {
    flow_road_t road = {.protocol = protocol_of(port), .ip = ip, .port = number};
    if (!port->endpoints_len) roads->at[roads->len++] = road;
    for (size_t i = 0; i < port->endpoints_len; i++) {
        road.server = ip_parse(port->endpoints[i].ip);
        road.server_port = port->endpoints[i].port;
        roads->at[roads->len++] = road;
    }
}

void flow_roads(const proxy_view_t *view, arena_t *arena, flow_roads_t *ret_roads) {
    ip_t dns = ip_parse(view->dns_ip);
    size_t cap = 2; // for the node's DNS server
    for (size_t i = 0; i < view->ports_len; i++) {
        const proxy_port_t *p = &view->ports[i];
        size_t each = p->endpoints_len ? p->endpoints_len : 1;
        if (protocol_of(p)) cap += (2 + p->external_ips_len) * each;
    }
    *ret_roads = (flow_roads_t){.at = ARENA_ARRAY(arena, flow_road_t, cap + 1)};
    for (size_t i = 0; i < view->ports_len; i++) {
        const proxy_port_t *p = &view->ports[i];
        if (!protocol_of(p)) continue;
        ip_t ip = ip_parse(p->cluster_ip);
        if (ip.family && (ip_compare(ip, dns) || p->port != NODE_DNS_ASKED_PORT))
            add_way_in(ret_roads, p, ip, p->port);
        for (size_t k = 0; k < p->external_ips_len; k++)
            add_way_in(ret_roads, p, ip_parse(p->external_ips[k]), p->port);
        if (p->node_port) add_way_in(ret_roads, p, (ip_t){ip.family}, p->node_port);
    }
    for (int i = 0; dns.family && i < 2; i++)
        ret_roads->at[ret_roads->len++] =
            (flow_road_t){i ? IPPROTO_UDP : IPPROTO_TCP, NODE_DNS_ASKED_PORT, NODE_DNS_PORT, dns,
                          dns};
    assert(ret_roads->len <= cap);
    if (ret_roads->len > 1) qsort(ret_roads->at, ret_roads->len, sizeof *ret_roads->at, by_way_in);
}

// The first row that does not stand before `first`.
static size_t seek(const flow_roads_t *roads, const flow_road_t *first) {
    size_t low = 0, high = roads->len;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (by_way_in(&roads->at[middle], first) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

static bool leads(const flow_road_t *road, const flow_t *flow, ip_t ip) {
    return road->protocol == flow->protocol && !ip_compare(road->ip, ip) &&
           road->port == flow->dst_port;
}

// Whether there is this way in, and whether who answers is one of those it leads to.
static bool is_way_in(const flow_roads_t *roads, const flow_t *flow, ip_t ip, bool *ret_leads) {
    flow_road_t first = {.protocol = flow->protocol, .ip = ip, .port = flow->dst_port};
    size_t at = seek(roads, &first);
    if (at == roads->len || !leads(&roads->at[at], flow, ip)) return false;
    first.server = flow->server;
    first.server_port = flow->server_port;
    at = seek(roads, &first);
    *ret_leads = at < roads->len && !by_way_in(&roads->at[at], &first);
    return true;
}

static bool is_own_ip(const flow_roads_t *roads, ip_t ip) {
    for (size_t i = 0; i < roads->own_ips_len; i++)
        if (!ip_compare(roads->own_ips[i], ip)) return true;
    return false;
}

bool flow_is_stale(const flow_roads_t *roads, const flow_t *flow) {
    if (flow->protocol == IPPROTO_TCP && flow->is_answered) return false;
    bool translated = ip_compare(flow->server, flow->dst) || flow->server_port != flow->dst_port;
    bool there;
    if (is_way_in(roads, flow, flow->dst, &there)) return !there;
    // What only passes by to the same port number elsewhere is not ours. A flow to this node that
    // is not translated began before its node port had rules.
    return is_way_in(roads, flow, (ip_t){flow->dst.family}, &there) && !there &&
           (translated || is_own_ip(roads, flow->dst));
}

static flow_roads_t of_protocol(const flow_roads_t *roads, uint8_t protocol) {
    size_t from = seek(roads, &(flow_road_t){.protocol = protocol}),
           to = seek(roads, &(flow_road_t){.protocol = protocol + 1});
    return (flow_roads_t){roads->at + from, to - from};
}

static bool has_same_way_in(const flow_road_t *a, const flow_road_t *b) {
    return a->port == b->port && !ip_compare(a->ip, b->ip);
}

bool flow_roads_keep_flows(const flow_roads_t *was, const flow_roads_t *now, uint8_t protocol) {
    const flow_roads_t old = of_protocol(was, protocol), new = of_protocol(now, protocol);
    size_t kept = 0;
    for (const flow_road_t *road = new.at; road < new.at + new.len; road++) {
        if (kept < old.len && !by_way_in(&old.at[kept], road))
            kept++;
        else if (!(kept < old.len && has_same_way_in(&old.at[kept], road)) &&
                 !(kept && has_same_way_in(&old.at[kept - 1], road)))
            return false;
    }
    return kept == old.len;
}
