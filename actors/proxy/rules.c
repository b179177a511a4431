#include "actors/proxy/rules.h"
#include "actors/shared/network/node_dns.h"
#include "runtime/base/map.h"
#include "runtime/base/vec.h"
#include "runtime/format/ip.h"
#include <gnutls/crypto.h>

enum { HASH_CHARS = 16, SHA256_BYTES = 32 };
#define MARK       "0x4000/0x4000"
#define NO_SERVICE "-m comment --comment \"no service has this address and port\""

const char *const table_names[TABLE_COUNT] = {"nat", "filter"};

#define NEW_ONLY "-m conntrack --ctstate NEW "
#define PORTALS  "-m comment --comment \"kubernetes service portals\""
#define EXTERNAL "-m comment --comment \"kubernetes externally-visible service portals\""
#define BALANCER "-m comment --comment \"kubernetes load balancer firewall\""
const jump_t proxy_jumps[] = {
    {TABLE_NAT, "PREROUTING", PORTALS, "KUBE-SERVICES"},
    {TABLE_NAT, "OUTPUT", PORTALS, "KUBE-SERVICES"},
    {TABLE_NAT, "POSTROUTING", "-m comment --comment \"kubernetes postrouting rules\"",
     "KUBE-POSTROUTING"},
    {TABLE_FILTER, "INPUT", NEW_ONLY EXTERNAL, "KUBE-EXTERNAL-SERVICES"},
    {TABLE_FILTER, "INPUT", "", "KUBE-FIREWALL"},
    {TABLE_FILTER, "OUTPUT", NEW_ONLY PORTALS, "KUBE-SERVICES"},
    {TABLE_FILTER, "OUTPUT", "", "KUBE-FIREWALL"},
    {TABLE_FILTER, "FORWARD", "-m comment --comment \"kubernetes forwarding rules\"",
     "KUBE-FORWARD"},
    {TABLE_FILTER, "FORWARD", NEW_ONLY PORTALS, "KUBE-SERVICES"},
    {TABLE_FILTER, "FORWARD", NEW_ONLY EXTERNAL, "KUBE-EXTERNAL-SERVICES"},
    {TABLE_FILTER, "INPUT", "-m comment --comment \"kubernetes health check service ports\"",
     "KUBE-NODEPORTS"},
    {TABLE_FILTER, "INPUT", NEW_ONLY BALANCER, "KUBE-PROXY-FIREWALL"},
    {TABLE_FILTER, "OUTPUT", NEW_ONLY BALANCER, "KUBE-PROXY-FIREWALL"},
    {TABLE_FILTER, "FORWARD", NEW_ONLY BALANCER, "KUBE-PROXY-FIREWALL"},
};

const chain_t proxy_localnet_guard = {
    TABLE_FILTER, "KUBE-FIREWALL",
    "-A KUBE-FIREWALL ! -s 127.0.0.0/8 -d 127.0.0.0/8 -m comment --comment \"block incoming "
    "localnet connections\" -m conntrack ! --ctstate RELATED,ESTABLISHED,DNAT -j DROP\n"};

static_assert(LENGTH_OF(proxy_jumps) <= 32, "one bit each in missing_jumps");
const size_t proxy_jumps_len = LENGTH_OF(proxy_jumps);

// RFC 4648 base32 of the first ten bytes: 16 characters of 5 bits each.
const char *chain_name(arena_t *arena, const char *prefix, const char *text) {
    static const char alphabet[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    uint8_t digest[SHA256_BYTES];
    int code = gnutls_hash_fast(GNUTLS_DIG_SHA256, text, strlen(text), digest);
    assert(code == 0);
    char encoded[HASH_CHARS + 1] = {0};
    for (size_t i = 0; i < HASH_CHARS; i++) {
        size_t bit = i * 5, byte = bit / 8, shift = bit % 8;
        unsigned window = (unsigned)(digest[byte] << 8) | digest[byte + 1];
        encoded[i] = alphabet[(window >> (11 - shift)) & 31];
    }
    return arena_printf(arena, "%s%s", prefix, encoded);
}

// ---- building ----------------------------------------------------------------------------------

typedef struct {
    const proxy_view_t *view;
    arena_t *arena, *scratch; // the second for parts of one port's rules
    VEC(chain_t) chains;
    text_t rules;                            // of the chain that is being made
    text_t services, nodeports;              // nat
    text_t reject_services, reject_external; // filter
    text_t firewall;                         // filter: load balancers' addresses
} build_t;

static void add_chain(build_t *b, table_t table, const char *name, const text_t *rules) {
    vec_push(&b->chains,
             ((chain_t){table, name, arena_strndup(b->arena, text_str(rules), rules->len)}));
}

// For the rules of the next chain: there are tens of thousands, and each text that grows in the
// arena would leave its smaller forms there.
static text_t *start_chain(build_t *b) {
    text_reset(&b->rules);
    return &b->rules;
}

static const char *host(const build_t *b, const char *ip) {
    return arena_printf(b->scratch, "%s/%d", ip, b->view->is_ipv6 ? 128 : 32);
}

static const char *host_mask(const build_t *b) {
    return b->view->is_ipv6 ? "ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff" : "255.255.255.255";
}

const char *proxy_endpoint_text(arena_t *arena, const proxy_endpoint_t *e) {
    return arena_printf(arena, strchr(e->ip, ':') ? "[%s]:%u" : "%s:%u", e->ip, e->port);
}

// Where endpoints wait for traffic: one chain each.
static void add_endpoint_chain(build_t *b, const proxy_port_t *p, const char *label,
                               const char *sep, const proxy_endpoint_t *e) {
    text_t *rules = start_chain(b);
    // A pod that reaches itself through its service must not see its own address as the source.
    text_addf(rules, "-A %s -s %s -m comment --comment \"%s\" -j KUBE-MARK-MASQ\n", sep,
              host(b, e->ip), label);
    text_addf(rules, "-A %s -p %s -m comment --comment \"%s\"", sep, p->protocol, label);
    if (p->affinity == AFFINITY_CLIENT_IP)
        text_addf(rules, " -m recent --name %s --set --mask %s --rsource", sep, host_mask(b));
    text_addf(rules, " -m %s -j DNAT --to-destination %s\n", p->protocol,
              proxy_endpoint_text(b->scratch, e));
    add_chain(b, TABLE_NAT, sep, rules);
}

// The choice among endpoints: the i-th of n is taken with probability 1/(n-i), so each gets 1/n.
static void add_choice(const build_t *b, const proxy_port_t *p, const char *label,
                       const char *chain, const char *const *seps,
                       const proxy_endpoint_t *const *chosen, size_t len, text_t *rules) {
    for (size_t i = 0; p->affinity == AFFINITY_CLIENT_IP && i < len; i++)
        text_addf(rules,
                  "-A %s -m comment --comment \"%s -> %s:%u\" -m recent --name %s --rcheck "
                  "--seconds %d --reap --mask %s --rsource -j %s\n",
                  chain, label, chosen[i]->ip, chosen[i]->port, seps[i], p->affinity_seconds,
                  host_mask(b), seps[i]);
    for (size_t i = 0; i < len; i++) {
        text_addf(rules, "-A %s -m comment --comment \"%s -> %s:%u\"", chain, label, chosen[i]->ip,
                  chosen[i]->port);
        if (i + 1 < len)
            text_addf(rules, " -m statistic --mode random --probability %.10f",
                      1.0 / (double)(len - i));
        text_addf(rules, " -j %s\n", seps[i]);
    }
}

static bool is_external(const proxy_port_t *p) { return p->node_port || p->external_ips_len; }

// Chains that the port has no use for are NULL: a name costs a hash.
typedef struct {
    const char *label, *hash_text, *svc, *svl, *ext, *fw;
    const char **seps;
    size_t local_len;
} names_t;

static names_t name_port(build_t *b, const proxy_port_t *p) {
    names_t n = {0};
    n.label = arena_printf(b->arena, p->port_name[0] ? "%s/%s:%s" : "%s/%s", p->ns, p->service,
                           p->port_name);
    n.hash_text = arena_printf(b->arena, "%s%s", n.label, p->protocol);
    n.svc = chain_name(b->arena, "KUBE-SVC-", n.hash_text);
    if (p->local_internal || p->local_external)
        n.svl = chain_name(b->arena, "KUBE-SVL-", n.hash_text);
    if (is_external(p)) n.ext = chain_name(b->arena, "KUBE-EXT-", n.hash_text);
    if (p->balancer_ips_len) n.fw = chain_name(b->arena, "KUBE-FW-", n.hash_text);
    n.seps = ARENA_ARRAY(b->arena, const char *, p->endpoints_len);
    for (size_t i = 0; i < p->endpoints_len; i++) {
        n.seps[i] = chain_name(b->arena, "KUBE-SEP-",
                               arena_printf(b->arena, "%s%s:%u", n.hash_text, p->endpoints[i].ip,
                                            p->endpoints[i].port));
        n.local_len += p->endpoints[i].is_local;
    }
    return n;
}

static void add_policy_chain(build_t *b, const proxy_port_t *p, const names_t *n, const char *chain,
                             bool local_only) {
    const proxy_endpoint_t **chosen =
        ARENA_ARRAY(b->arena, const proxy_endpoint_t *, p->endpoints_len);
    const char **seps = ARENA_ARRAY(b->arena, const char *, p->endpoints_len);
    size_t len = 0;
    for (size_t i = 0; i < p->endpoints_len; i++)
        if (local_only ? p->endpoints[i].is_local : !p->endpoints[i].only_local) {
            chosen[len] = &p->endpoints[i];
            seps[len++] = n->seps[i];
        }
    text_t *rules = start_chain(b);
    // Who comes from outside the pod network must get the answer back through this node.
    if (b->view->cluster_cidr[0])
        text_addf(rules,
                  "-A %s ! -s %s -d %s -p %s -m comment --comment \"%s cluster IP\" -m %s "
                  "--dport %u -j KUBE-MARK-MASQ\n",
                  chain, b->view->cluster_cidr, host(b, p->cluster_ip), p->protocol, n->label,
                  p->protocol, p->port);
    add_choice(b, p, n->label, chain, seps, chosen, len, rules);
    add_chain(b, TABLE_NAT, chain, rules);
}

// From outside: node ports and external addresses. With the Local policy the client's address is
// kept, and only endpoints of this node answer.
static void add_external_chain(build_t *b, const proxy_port_t *p, const names_t *n) {
    text_t *rules = start_chain(b);
    if (p->local_external) {
        if (b->view->cluster_cidr[0])
            text_addf(rules,
                      "-A %s -s %s -m comment --comment \"pod traffic for %s external "
                      "destinations\" -j %s\n",
                      n->ext, b->view->cluster_cidr, n->label, n->svc);
        text_addf(rules,
                  "-A %s -m comment --comment \"masquerade LOCAL traffic for %s external "
                  "destinations\" -m addrtype --src-type LOCAL -j KUBE-MARK-MASQ\n",
                  n->ext, n->label);
        text_addf(rules,
                  "-A %s -m comment --comment \"route LOCAL traffic for %s external destinations\" "
                  "-m addrtype --src-type LOCAL -j %s\n",
                  n->ext, n->label, n->svc);
        if (n->local_len) text_addf(rules, "-A %s -j %s\n", n->ext, n->svl);
    } else {
        text_addf(rules,
                  "-A %s -m comment --comment \"masquerade traffic for %s external destinations\" "
                  "-j KUBE-MARK-MASQ\n",
                  n->ext, n->label);
        text_addf(rules, "-A %s -j %s\n", n->ext, n->svc);
    }
    add_chain(b, TABLE_NAT, n->ext, rules);
}

// Lets the named clients of a load balancer's addresses through. What reaches the end of this chain
// keeps its destination, which KUBE-PROXY-FIREWALL drops.
static void add_firewall(build_t *b, const proxy_port_t *p, const names_t *n) {
    text_t *rules = start_chain(b);
    for (size_t i = 0; i < p->source_ranges_len; i++)
        text_addf(rules, "-A %s -s %s -m comment --comment \"%s loadbalancer IP\" -j %s\n", n->fw,
                  p->source_ranges[i], n->label, n->ext);
    for (size_t i = p->external_ips_len - p->balancer_ips_len; i < p->external_ips_len; i++) {
        // Where the address is set up on this node, its own packets have it as their source, too.
        if (p->ranges_have_node)
            text_addf(rules, "-A %s -s %s -m comment --comment \"%s loadbalancer IP\" -j %s\n",
                      n->fw, host(b, p->external_ips[i]), n->label, n->ext);
        text_addf(&b->firewall,
                  "-A KUBE-PROXY-FIREWALL -d %s -p %s -m comment --comment \"%s traffic not "
                  "accepted by %s\" -m %s --dport %u -j DROP\n",
                  host(b, p->external_ips[i]), p->protocol, n->label, n->fw, p->protocol, p->port);
    }
    add_chain(b, TABLE_NAT, n->fw, rules);
}

static void add_rejects(build_t *b, const proxy_port_t *p, const names_t *n, bool internal,
                        bool external) {
    const char *why = p->endpoints_len ? "has no local endpoints" : "has no endpoints";
    const char *target = p->endpoints_len ? "DROP" : "REJECT";
    if (internal)
        text_addf(&b->reject_services,
                  "-A KUBE-SERVICES -d %s -p %s -m comment --comment \"%s %s\" -m %s --dport %u "
                  "-j %s\n",
                  host(b, p->cluster_ip), p->protocol, n->label, why, p->protocol, p->port, target);
    if (!external) return;
    for (size_t i = 0; i < p->external_ips_len; i++)
        text_addf(&b->reject_external,
                  "-A KUBE-EXTERNAL-SERVICES -d %s -p %s -m comment --comment \"%s %s\" -m %s "
                  "--dport %u -j %s\n",
                  host(b, p->external_ips[i]), p->protocol, n->label, why, p->protocol, p->port,
                  target);
    if (p->node_port)
        text_addf(&b->reject_external,
                  "-A KUBE-EXTERNAL-SERVICES -p %s -m comment --comment \"%s %s\" -m addrtype "
                  "--dst-type LOCAL -m %s --dport %u -j %s\n",
                  p->protocol, n->label, why, p->protocol, p->node_port, target);
}

static void add_entrances(build_t *b, const proxy_port_t *p, const names_t *n,
                          const char *internal_chain, bool external) {
    if (internal_chain)
        text_addf(&b->services,
                  "-A KUBE-SERVICES -d %s -p %s -m comment --comment \"%s cluster IP\" -m %s "
                  "--dport %u -j %s\n",
                  host(b, p->cluster_ip), p->protocol, n->label, p->protocol, p->port,
                  internal_chain);
    for (size_t i = 0; external && i < p->external_ips_len; i++) {
        bool is_balancer = i >= p->external_ips_len - p->balancer_ips_len;
        text_addf(&b->services,
                  "-A KUBE-SERVICES -d %s -p %s -m comment --comment \"%s %s IP\" -m %s "
                  "--dport %u -j %s\n",
                  host(b, p->external_ips[i]), p->protocol, n->label,
                  is_balancer ? "loadbalancer" : "external", p->protocol, p->port,
                  is_balancer && p->source_ranges_len ? n->fw : n->ext);
    }
    if (external && p->node_port)
        text_addf(&b->nodeports,
                  "-A KUBE-NODEPORTS -p %s -m comment --comment \"%s\" -m %s --dport %u -j %s\n",
                  p->protocol, n->label, p->protocol, p->node_port, n->ext);
}

bool proxy_port_is_answered_by_nodes(const proxy_port_t *p) {
    return p->endpoints_len == 1 && streq(p->endpoints[0].ip, p->cluster_ip);
}

static void add_port(build_t *b, const proxy_port_t *given) {
    proxy_port_t p = *given;
    if (proxy_port_is_answered_by_nodes(given)) {
        text_addf(&b->reject_services,
                  "-A KUBE-SERVICES -d %s -p %s -m comment --comment \"%s/%s:%s\" -m %s --dport "
                  "%u -j RETURN\n",
                  host(b, p.cluster_ip), p.protocol, p.ns, p.service, p.port_name, p.protocol,
                  p.port);
        return;
    }
    if (b->view->is_in_nftables) return;
    names_t n = name_port(b, &p);
    bool external = is_external(&p);
    bool internal_serves = p.local_internal ? n.local_len > 0 : p.endpoints_len > 0;
    bool external_serves = p.local_external ? n.local_len > 0 : p.endpoints_len > 0;
    // With the Local policy, clients on this node and pods still reach every endpoint.
    bool needs_svc = p.endpoints_len && (!p.local_internal || external);
    bool needs_svl = n.local_len && (p.local_internal || (external && p.local_external));
    for (size_t i = 0; i < p.endpoints_len; i++)
        if (needs_svc || p.endpoints[i].is_local)
            add_endpoint_chain(b, &p, n.label, n.seps[i], &p.endpoints[i]);
    if (needs_svc) add_policy_chain(b, &p, &n, n.svc, false);
    if (needs_svl) add_policy_chain(b, &p, &n, n.svl, true);
    if (external && p.endpoints_len) add_external_chain(b, &p, &n);
    if (p.endpoints_len && p.balancer_ips_len && p.source_ranges_len) add_firewall(b, &p, &n);
    add_entrances(b, &p, &n,
                  !internal_serves   ? NULL
                  : p.local_internal ? n.svl
                                     : n.svc,
                  external && p.endpoints_len);
    add_rejects(b, &p, &n, !internal_serves, external && !external_serves);
}

static void add_fixed_chains(build_t *b) {
    const proxy_view_t *v = b->view;
    text_t mark = {.arena = b->arena}, post = {.arena = b->arena}, forward = {.arena = b->arena},
           firewall = {.arena = b->arena};
    text_add(&mark, "-A KUBE-MARK-MASQ -j MARK --or-mark 0x4000\n");
    // What pods send out of the pod network leaves under the node's address.
    if (v->cluster_cidr[0])
        text_addf(&post,
                  "-A KUBE-POSTROUTING -s %s ! -d %s -m comment --comment \"pods reach the outside "
                  "as their node\" -j MASQUERADE --random-fully\n",
                  v->cluster_cidr, v->cluster_cidr);
    text_add(&post, "-A KUBE-POSTROUTING -m mark ! --mark " MARK " -j RETURN\n"
                    "-A KUBE-POSTROUTING -j MARK --xor-mark 0x4000\n"
                    "-A KUBE-POSTROUTING -m comment --comment \"kubernetes service traffic "
                    "requiring SNAT\" -j MASQUERADE --random-fully\n");
    text_add(
        &forward,
        "-A KUBE-FORWARD -m conntrack --ctstate INVALID -j DROP\n"
        "-A KUBE-FORWARD -m comment --comment \"kubernetes forwarding rules\" -m mark --mark " MARK
        " -j ACCEPT\n"
        "-A KUBE-FORWARD -m comment --comment \"kubernetes forwarding conntrack rule\" -m "
        "conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT\n");
    if (v->cluster_cidr[0])
        text_addf(&forward,
                  "-A KUBE-FORWARD -s %s -m comment --comment \"pods may send\" -j ACCEPT\n-A "
                  "KUBE-FORWARD -d %s -m comment --comment \"pods may be reached\" -j ACCEPT\n",
                  v->cluster_cidr, v->cluster_cidr);
    if (!v->is_ipv6) text_add(&firewall, proxy_localnet_guard.rules);
    add_chain(b, TABLE_NAT, "KUBE-MARK-MASQ", &mark);
    add_chain(b, TABLE_NAT, "KUBE-POSTROUTING", &post);
    add_chain(b, TABLE_FILTER, "KUBE-FORWARD", &forward);
    add_chain(b, TABLE_FILTER, "KUBE-FIREWALL", &firewall);
}

const proxy_port_t *proxy_api_port(const proxy_view_t *view) {
    for (size_t i = 0; i < view->ports_len; i++)
        if (streq(view->ports[i].service, "kubernetes") && streq(view->ports[i].ns, "default"))
            return &view->ports[i];
    return NULL;
}

static void add_node_dns(build_t *b, text_t *open_ports) {
    static const char *const protocols[] = {"tcp", "udp"};
    const char *ip = b->view->dns_ip;
    for (size_t i = 0; !is_empty(ip) && i < LENGTH_OF(protocols); i++) {
        const char *match =
            arena_printf(b->arena,
                         "-d %s -p %s -m comment --comment \"the node's DNS server\" -m %s --dport",
                         host(b, ip), protocols[i], protocols[i]);
        text_addf(&b->services, "-A KUBE-SERVICES %s %d -j DNAT --to-destination %s\n", match,
                  NODE_DNS_ASKED_PORT, ip_with_port(b->arena, ip, NODE_DNS_PORT));
        text_addf(&b->reject_services, "-A KUBE-SERVICES %s %d -j RETURN\n", match, NODE_DNS_PORT);
        text_addf(open_ports, "-A KUBE-NODEPORTS %s %d -j ACCEPT\n", match, NODE_DNS_PORT);
    }
}

// A host's own firewall must not keep load balancers from asking, nor pods from their DNS server
// and the API. Other services with endpoints on the node stay behind it: any user may write
// endpoints.
static void add_open_ports(build_t *b) {
    text_t *rules = start_chain(b);
    const proxy_port_t *api = proxy_api_port(b->view);
    add_node_dns(b, rules);
    if (api && b->view->cluster_cidr[0])
        text_addf(rules,
                  "-A KUBE-NODEPORTS -s %s -p tcp -m comment --comment \"pods reach the API\" -m "
                  "conntrack --ctstate DNAT --ctorigdst %s --ctorigdstport %u -j ACCEPT\n",
                  b->view->cluster_cidr, api->cluster_ip, api->port);
    for (size_t i = 0; i < b->view->checks_len; i++) {
        const health_check_t *check = &b->view->checks[i];
        text_addf(rules,
                  "-A KUBE-NODEPORTS -p tcp -m comment --comment \"%s/%s health check node port\" "
                  "-m tcp --dport %u -j ACCEPT\n",
                  check->ns, check->service, check->port);
    }
    for (size_t i = 0; i < b->view->ports_len; i++) {
        const proxy_port_t *p = &b->view->ports[i];
        if (proxy_port_is_answered_by_nodes(p) && !streq(p->cluster_ip, or_empty(b->view->dns_ip)))
            text_addf(rules,
                      "-A KUBE-NODEPORTS -d %s -p %s -m comment --comment \"%s/%s:%s\" -m %s "
                      "--dport %u -j ACCEPT\n",
                      host(b, p->cluster_ip), p->protocol, p->ns, p->service, p->port_name,
                      p->protocol, p->port);
    }
    add_chain(b, TABLE_FILTER, "KUBE-NODEPORTS", rules);
}

// The node that announces an address holds it as its own, which would open its programs, node ports
// and host ports there. The original destination also finds packets that were translated.
static void close_announced_ip(build_t *b, const char *ip, const char *chain,
                               const text_t *open_ports) {
    text_t *rules = start_chain(b);
    text_add(rules, text_str(open_ports));
    text_addf(rules, "-A %s -p %s -j RETURN\n-A %s -j REJECT\n", chain,
              b->view->is_ipv6 ? "ipv6-icmp" : "icmp", chain);
    add_chain(b, TABLE_FILTER, chain, rules);
    text_addf(&b->firewall,
              "-A KUBE-PROXY-FIREWALL -m comment --comment \"only the ports of services\" -m "
              "conntrack --ctorigdst %s -j %s\n",
              ip, chain);
}

// A host port takes all local addresses, and its rules come after ours.
static void keep_listeners(build_t *b) {
    for (size_t i = 0; i < b->view->listeners_len; i++) {
        const proxy_listener_t *l = &b->view->listeners[i];
        if (ip_is_v6(l->ip) == b->view->is_ipv6)
            text_addf(&b->services,
                      "-A KUBE-SERVICES -d %s -p tcp -m conntrack --ctorigdstport %d -j ACCEPT\n",
                      host(b, l->ip), l->port);
    }
}

static void close_announced_ips(build_t *b) {
    const proxy_view_t *v = b->view;
    struct {
        const char *chain;
        text_t open_ports;
    } *of = arena_alloc(b->arena, (v->announced_ips_len + 1) * sizeof *of), *one;
    map_t by_ip = {.borrows_keys = true};
    for (size_t i = 0; i < v->announced_ips_len; i++) {
        if (ip_is_v6(v->announced_ips[i]) != v->is_ipv6) continue;
        of[i].chain = chain_name(b->arena, "KUBE-FW-", v->announced_ips[i]);
        map_put(&by_ip, v->announced_ips[i], &of[i]);
        if (streq(v->announced_ips[i], or_empty(v->ingress_ip)))
            text_addf(&of[i].open_ports,
                      "-A %s -p tcp -m conntrack --ctorigdstport 80 -j RETURN\n"
                      "-A %s -p tcp -m conntrack --ctorigdstport 443 -j RETURN\n",
                      of[i].chain, of[i].chain);
    }
    for (size_t i = 0; i < v->listeners_len; i++) // but no node port or host port of that number
        if ((one = map_get(&by_ip, v->listeners[i].ip)))
            text_addf(&one->open_ports,
                      "-A %s -p tcp -m conntrack ! --ctstate DNAT --ctorigdstport %d -j RETURN\n",
                      one->chain, v->listeners[i].port);
    for (size_t i = 0; map_len(&by_ip) && i < v->ports_len; i++)
        for (size_t k = 0; k < v->ports[i].external_ips_len; k++)
            if ((one = map_get(&by_ip, v->ports[i].external_ips[k])))
                text_addf(&one->open_ports,
                          "-A %s -p %s -m conntrack --ctorigdstport %u -j RETURN\n", one->chain,
                          v->ports[i].protocol, v->ports[i].port);
    for (size_t i = 0; i < v->announced_ips_len; i++) {
        if (of[i].chain) close_announced_ip(b, v->announced_ips[i], of[i].chain, &of[i].open_ports);
        text_done(&of[i].open_ports);
    }
    map_done(&by_ip);
}

static int chain_order(const void *va, const void *vb) {
    const chain_t *a = va, *b = vb;
    if (a->table != b->table) return a->table < b->table ? -1 : 1;
    return strcmp(a->name, b->name);
}

void proxy_rules(const proxy_view_t *view, arena_t *arena, chains_t *ret_chains) {
    assert(view->ports || view->ports_len == 0);
    build_t b = {.view = view,
                 .arena = arena,
                 .rules = TEXT_HEAP,
                 .services = TEXT_HEAP,
                 .nodeports = TEXT_HEAP,
                 .reject_services = TEXT_HEAP,
                 .reject_external = TEXT_HEAP,
                 .firewall = TEXT_HEAP};
    arena_t scratch = {0};
    b.scratch = &scratch;
    add_fixed_chains(&b);
    add_open_ports(&b);
    keep_listeners(&b);
    for (size_t i = 0; i < view->ports_len; i++) {
        SUSPECT_MARK(proxy_port_suspect(&view->ports[i]));
        add_port(&b, &view->ports[i]);
        arena_clear(&scratch);
    }
    arena_done(&scratch);
    close_announced_ips(&b);
    if (view->is_ipv6) text_add(&b.services, "-A KUBE-SERVICES -d ::1/128 -j RETURN\n");
    text_add(
        &b.services,
        "-A KUBE-SERVICES -m comment --comment \"kubernetes service nodeports; NOTE: this must be "
        "the last rule in this chain\" -m addrtype --dst-type LOCAL -j KUBE-NODEPORTS\n");
    if (view->service_cidr[0])
        text_addf(&b.reject_services, "-A KUBE-SERVICES -d %s " NO_SERVICE " -j REJECT\n",
                  view->service_cidr);
    add_chain(&b, TABLE_NAT, "KUBE-SERVICES", &b.services);
    add_chain(&b, TABLE_NAT, "KUBE-NODEPORTS", &b.nodeports);
    add_chain(&b, TABLE_FILTER, "KUBE-SERVICES", &b.reject_services);
    add_chain(&b, TABLE_FILTER, "KUBE-EXTERNAL-SERVICES", &b.reject_external);
    add_chain(&b, TABLE_FILTER, "KUBE-PROXY-FIREWALL", &b.firewall);
    qsort(b.chains.at, b.chains.len, sizeof *b.chains.at, chain_order);
    *ret_chains =
        (chains_t){arena_dup(arena, b.chains.at, b.chains.len * sizeof *b.chains.at), b.chains.len};
    vec_done(&b.chains);
    text_t *const texts[] = {&b.rules,           &b.services,        &b.nodeports,
                             &b.reject_services, &b.reject_external, &b.firewall};
    for (size_t i = 0; i < LENGTH_OF(texts); i++) text_done(texts[i]);
}

// ---- printing ----------------------------------------------------------------------------------

typedef VEC(const chain_t *) chain_refs_t;
typedef struct {
    chain_refs_t written, gone;
    text_t edits;   // single rules of chains that stay
    uint32_t jumps; // bits of proxy_jumps
} table_change_t;

static void print_chains(const chain_refs_t *chains, text_t *out) {
    for (size_t i = 0; i < chains->len; i++) text_addf(out, ":%s - [0:0]\n", chains->at[i]->name);
    for (size_t i = 0; i < chains->len; i++) text_add(out, chains->at[i]->rules);
}

// A chain's rules lead only to chains of a lower level, except on the top level.
enum { TOP_LEVEL = 5 };
static int level_of(const chain_t *chain) {
    static const char *const prefixes[TOP_LEVEL] = {"KUBE-MARK-MASQ", "KUBE-SEP-", "KUBE-SV",
                                                    "KUBE-EXT-", "KUBE-FW-"};
    int level = 0;
    while (level < TOP_LEVEL && !has_prefix(chain->name, prefixes[level])) level++;
    return level;
}

static int by_level(const void *va, const void *vb) {
    const chain_t *a = *(const chain_t *const *)va, *b = *(const chain_t *const *)vb;
    int order = level_of(a) - level_of(b);
    return order ? order : strcmp(a->name, b->name);
}

// Moves the first chains into transactions of their own, `max` each, until so many are left.
// Nothing leads to a new one before the last transaction.
static void print_blocks(table_t table, size_t max, chain_refs_t *chains, text_t *out) {
    if (chains->len <= max) return;
    qsort(chains->at, chains->len, sizeof *chains->at, by_level);
    size_t at = 0;
    for (; chains->len - at > max; at += max) {
        text_addf(out, "*%s\n", table_names[table]);
        print_chains(&(chain_refs_t){.at = chains->at + at, .len = max}, out);
        text_add(out, "COMMIT\n");
    }
    chains->len -= at;
    memmove(chains->at, chains->at + at, chains->len * sizeof *chains->at);
}

// Chains are declared before rules refer to them; a declared chain is emptied, which with --noflush
// is what replaces its rules. The whole input is one transaction per table.
static void print_table(table_t table, const table_change_t *change, text_t *out) {
    text_addf(out, "*%s\n", table_names[table]);
    for (size_t i = 0; i < change->written.len; i++)
        text_addf(out, ":%s - [0:0]\n", change->written.at[i]->name);
    for (size_t i = 0; i < change->gone.len; i++)
        text_addf(out, ":%s - [0:0]\n", change->gone.at[i]->name);
    for (size_t i = 0; i < proxy_jumps_len; i++) {
        const jump_t *jump = &proxy_jumps[i];
        if ((change->jumps & 1u << i) && jump->table == table)
            text_addf(out, "-I %s %s -j %s\n", jump->chain, jump->match, jump->target);
    }
    for (size_t i = 0; i < change->written.len; i++) text_add(out, change->written.at[i]->rules);
    text_add(out, text_str(&change->edits)); // before the chains go that these rules lead to
    for (size_t i = 0; i < change->gone.len; i++)
        text_addf(out, "-X %s\n", change->gone.at[i]->name);
    text_add(out, "COMMIT\n");
}

// Many chains that go are deleted afterwards, `max` in a transaction, from the top level down.
static void print_in_blocks(table_t table, size_t max, table_change_t *change, text_t *out) {
    const chain_refs_t gone = change->gone;
    size_t left = 0;
    if (gone.len > max) qsort(gone.at, gone.len, sizeof *gone.at, by_level);
    while (gone.len - left > max && level_of(gone.at[left]) < TOP_LEVEL) left++;
    print_blocks(table, max, &change->written, out);
    table_change_t first = *change;
    first.gone = (chain_refs_t){.at = left ? gone.at + left : gone.at, .len = gone.len - left};
    print_table(table, &first, out);
    while (left) {
        size_t len = left < max ? left : max;
        left -= len;
        print_table(table, &(table_change_t){.gone = {.at = gone.at + left, .len = len}}, out);
    }
}

// Prints and frees the changes.
static bool print_tables(table_change_t changes[TABLE_COUNT], size_t transaction_max, text_t *out) {
    bool any = false;
    for (table_t t = 0; t < TABLE_COUNT; t++) {
        if (changes[t].written.len || changes[t].gone.len || changes[t].edits.len) {
            any = true;
            print_in_blocks(t, transaction_max ? transaction_max : SIZE_MAX, &changes[t], out);
        }
        vec_done(&changes[t].written);
        vec_done(&changes[t].gone);
        text_done(&changes[t].edits);
    }
    return any;
}

void chains_print(const chains_t *chains, const chains_t *stale, uint32_t missing_jumps,
                  size_t transaction_max, text_t *out) {
    table_change_t changes[TABLE_COUNT] = {{.jumps = missing_jumps}, {.jumps = missing_jumps}};
    for (size_t i = 0; i < chains->len; i++)
        vec_push(&changes[chains->at[i].table].written, &chains->at[i]);
    for (size_t i = 0; stale && i < stale->len; i++)
        vec_push(&changes[stale->at[i].table].gone, &stale->at[i]);
    print_tables(changes, transaction_max, out);
}

// The chains that have a rule for each service. These rules do not overlap, so that their order
// does not matter; only the last one must stay last.
static bool is_list(const chain_t *chain) {
    static const char *const names[] = {"KUBE-SERVICES", "KUBE-NODEPORTS", "KUBE-EXTERNAL-SERVICES",
                                        "KUBE-PROXY-FIREWALL"};
    for (size_t i = 0; i < LENGTH_OF(names); i++)
        if (streq(chain->name, names[i])) return true;
    return false;
}

static void count_rules(map_t *counts, arena_t *arena, const char *rules, int by) {
    while (*rules) {
        size_t len = strcspn(rules, "\n");
        const char *rule = arena_strndup(arena, rules, len);
        intptr_t count = (intptr_t)map_get(counts, rule) + by;
        if (count)
            map_put(counts, rule, (void *)count);
        else
            map_remove(counts, rule);
        rules += len + (rules[len] == '\n');
    }
}

// The rule for the whole service range comes and goes with the range. It belongs behind the others.
static char verb_to_add(const char *rule) {
    return strstr(rule, NO_SERVICE) ? 'A' : 'I';
}

// Deletes and inserts single rules. False: so many differ that the chain is better written anew.
static bool edit_rules(const chain_t *was, const chain_t *is, text_t *out) {
    enum { EDITS_MAX = 64 };
    arena_t arena = {0};
    map_t counts = {0}; // rule -> how many more there shall be
    const char *old = was->rules, *new = is->rules;
    size_t same = 0, line = 0; // what both begin with need not be counted
    for (; old[same] && old[same] == new[same]; same++)
        if (old[same] == '\n') line = same + 1;
    count_rules(&counts, &arena, old + line, -1);
    count_rules(&counts, &arena, new + line, 1);
    size_t edits = 0; // equal rules count singly: each deletion searches the chain
    void *more;
    for (size_t at = 0; map_next(&counts, &at, NULL, &more);) edits += (size_t)labs((intptr_t)more);
    bool few = edits <= EDITS_MAX;
    const char **rules = map_sorted_keys(&counts);
    for (size_t i = 0; few && i < map_len(&counts); i++)
        for (intptr_t count = (intptr_t)map_get(&counts, rules[i]); count;
             count -= count > 0 ? 1 : -1)
            text_addf(out, "-%c%s\n", count > 0 ? verb_to_add(rules[i]) : 'D',
                      rules[i] + strlen("-A"));
    free(rules);
    map_done(&counts);
    arena_done(&arena);
    return few;
}

static void change_chain(const chain_t *was, const chain_t *is, table_change_t *change) {
    if (streq(was->rules, is->rules)) return;
    if (is_list(is) && edit_rules(was, is, &change->edits)) return;
    vec_push(&change->written, is);
}

bool chains_print_change(const chains_t *was, const chains_t *is, size_t transaction_max,
                         text_t *out) {
    table_change_t changes[TABLE_COUNT] = {0};
    size_t a = 0, b = 0;
    while (a < was->len || b < is->len) { // both sorted: one walk over the two
        int order = a == was->len ? 1 : b == is->len ? -1 : chain_order(&was->at[a], &is->at[b]);
        if (order < 0)
            vec_push(&changes[was->at[a].table].gone, &was->at[a]);
        else if (order > 0)
            vec_push(&changes[is->at[b].table].written, &is->at[b]);
        else
            change_chain(&was->at[a], &is->at[b], &changes[is->at[b].table]);
        a += order <= 0;
        b += order >= 0;
    }
    return print_tables(changes, transaction_max, out);
}
