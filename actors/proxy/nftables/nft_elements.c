#include "actors/proxy/nftables/nft_elements.h"
#include "runtime/base/hash.h"
#include "runtime/base/map.h"

typedef struct {
    const proxy_view_t *view;
    const char *family;
    arena_t *arena;
    nft_elements_t *out;
    map_t claimed; // keys of external addresses
} nft_render_t;

// One way to a service port.
typedef struct {
    const char *kind; // "cluster", "external" or "node"
    const char *ip;   // NULL: a node port
    uint16_t port;
    const char *key;
} nft_entrance_t;

static nft_entrance_t entrance(const nft_render_t *r, const proxy_port_t *p, const char *kind,
                               const char *ip, uint16_t port) {
    return (nft_entrance_t){kind, ip, port,
                            arena_printf(r->arena, "%s%s%s . %u", or_empty(ip), ip ? " . " : "",
                                         p->protocol, port)};
}

static const char *match_of(const nft_render_t *r, const proxy_port_t *p,
                            const nft_entrance_t *in) {
    if (in->ip)
        return arena_printf(r->arena, "%s daddr %s %s dport %u", r->family, in->ip, p->protocol,
                            in->port);
    return arena_printf(r->arena, "%s dport %u %s", p->protocol, in->port,
                        nft_match_node(r->view->is_ipv6));
}

static bool is_chosen(const proxy_endpoint_t *e, bool only_local) {
    return only_local ? e->is_local : !e->only_local;
}

static size_t count_chosen(const proxy_port_t *p, bool only_local) {
    size_t len = 0;
    for (size_t i = 0; i < p->endpoints_len; i++) len += is_chosen(&p->endpoints[i], only_local);
    return len;
}

// Only packets to these entrances pass the rules, so other services pay nothing for them.
static void lead_to_rules(const nft_render_t *r, const nft_entrance_t *in) {
    text_addf(&r->out->elements, "ruled_%s %s\n", in->ip ? "address" : "node", in->key);
}

// Each namespace has one set for the clients of all its endpoints. nft 1.0 has no constants in a
// key, so numgen gives the endpoint's number. If the set is full, these rules do not match and the
// map chooses.
static void add_affinity(const nft_render_t *r, const proxy_port_t *p, const nft_entrance_t *in,
                         bool only_local, text_t *rules) {
    const char *match = match_of(r, p, in);
    const char *set = arena_printf(r->arena, "@" NFT_AFFINITY_SET "%s", p->ns);
    text_t first_visits = {.arena = r->arena};
    size_t left = count_chosen(p, only_local);
    lead_to_rules(r, in);
    for (size_t i = 0; i < p->endpoints_len; i++) {
        const proxy_endpoint_t *e = &p->endpoints[i];
        if (!is_chosen(e, only_local)) continue;
        const char *target = proxy_endpoint_text(r->arena, e);
        const char *name =
            arena_printf(r->arena, "%s/%s:%s %s", p->ns, p->service, p->port_name, target);
        const char *client = arena_printf(r->arena, "%s saddr . numgen inc mod 1 offset %u",
                                          r->family, hash_fnv32a(name, strlen(name)) >> 1);
        const char *action = arena_printf(r->arena, "update %s { %s timeout %ds } dnat to %s", set,
                                          client, p->affinity_seconds, target);
        text_addf(rules, "%s %s %s %s\n", match, client, set, action);
        text_addf(&first_visits, "%s numgen random mod %zu 0 %s\n", match, left--, action);
    }
    text_add(rules, text_str(&first_visits));
}

// `prefix` is "outside_" for clients that are neither pods nor this node.
static void add_choice(const nft_render_t *r, const proxy_port_t *p, const nft_entrance_t *in,
                       const char *prefix, bool only_local) {
    size_t len = count_chosen(p, only_local), number = 0;
    if (!len) return text_addf(&r->out->elements, "dropped_%s %s\n", in->kind, in->key);
    for (size_t i = 0; i < p->endpoints_len; i++)
        if (is_chosen(&p->endpoints[i], only_local))
            text_addf(&r->out->elements, "%s%s_%zu %s . %zu : %s . %u\n", prefix, in->kind, len,
                      in->key, number++, p->endpoints[i].ip, p->endpoints[i].port);
    if (p->affinity == AFFINITY_CLIENT_IP)
        add_affinity(r, p, in, only_local, *prefix ? &r->out->outside : &r->out->inside);
}

static void add_entrance(const nft_render_t *r, const proxy_port_t *p, const nft_entrance_t *in) {
    if (!p->endpoints_len)
        return text_addf(&r->out->elements, "refused_%s %s\n", in->ip ? "address" : "node",
                         in->key);
    if (streq(in->kind, "cluster")) return add_choice(r, p, in, "", p->local_internal);
    add_choice(r, p, in, "", false);
    if (p->local_external)
        add_choice(r, p, in, "outside_", true);
    else
        text_addf(&r->out->elements, "masquerade_%s %s\n", in->kind, in->key);
}

static void add_source_ranges(const nft_render_t *r, const proxy_port_t *p,
                              const nft_entrance_t *in) {
    text_t *rules = &r->out->source_ranges;
    lead_to_rules(r, in);
    text_addf(rules, "%s %s saddr != {", match_of(r, p, in), r->family);
    for (size_t i = 0; i < p->source_ranges_len; i++) text_addf(rules, " %s,", p->source_ranges[i]);
    // Where the address is set up on this node, its own packets have it as their source, too.
    text_addf(rules, " %s } drop\n", p->ranges_have_node ? in->ip : "");
}

static void add_port(nft_render_t *r, const proxy_port_t *p) {
    nft_entrance_t in = entrance(r, p, "cluster", p->cluster_ip, p->port);
    add_entrance(r, p, &in);
    // Backwards, so that an address that is listed twice gets the balancer's source ranges.
    for (size_t i = p->external_ips_len; i-- > 0;) {
        in = entrance(r, p, "external", p->external_ips[i], p->port);
        if (map_put(&r->claimed, in.key, r)) continue;
        add_entrance(r, p, &in);
        if (p->source_ranges_len && i >= p->external_ips_len - p->balancer_ips_len)
            add_source_ranges(r, p, &in);
    }
    if (p->node_port) {
        in = entrance(r, p, "node", NULL, p->node_port);
        add_entrance(r, p, &in);
    }
    for (size_t i = 0; i < p->endpoints_len; i++)
        if (p->endpoints[i].may_be_local)
            text_addf(&r->out->elements, "hairpin %s . %s\n", p->endpoints[i].ip,
                      p->endpoints[i].ip);
}

void nft_elements(const proxy_view_t *view, arena_t *arena, nft_elements_t *out) {
    nft_render_t r = {view, nft_family(view->is_ipv6), arena, out};
    for (size_t i = 0; i < view->ports_len; i++) {
        SUSPECT_MARK(proxy_port_suspect(&view->ports[i]));
        if (!proxy_port_is_answered_by_nodes(&view->ports[i])) add_port(&r, &view->ports[i]);
    }
    map_done(&r.claimed);
}
