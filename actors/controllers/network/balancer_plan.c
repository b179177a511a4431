#include "actors/controllers/network/balancer_plan.h"
#include "actors/controllers/network/balancer_wishes.h"
#include "actors/controllers/network/endpoints_plan.h"
#include "actors/shared/routing/gateway_api/gateway_api_kinds.h"
#include "actors/shared/routing/port_list.h"
#include "runtime/api/kinds/core/service_ranges.h"
#include "runtime/api/message/conditions.h"
#include "runtime/api/shares.h"
#include "runtime/base/hash.h"
#include "runtime/base/str_list.h"

typedef struct {
    const balancer_view_t *view;
    arena_t *arena;
    map_t port_owners;     // "80/TCP" or "ADDRESS 80/TCP" -> "service ns/name"
    map_t address_owners;  // address -> the first Core__Service that has it
    map_t kept_addresses;  // a service that gains a family must not take one of them
    map_t named_addresses; // that services ask for; no other service draws them
    map_t shared;          // "FAMILY KEY" -> the first address of Services with that sharing key
    map_t host_ports;      // "80/TCP" -> host_port_user_t
    struct {
        size_t range;
        ip_t ip;
    } next[IP_V6 + 1]; // by family: the search for a free address goes on from here
} balancer_planner_t;

// The wanted status of one service.
typedef struct {
    const char *reason, *message; // NULL: the service gets no condition
    const char **ips;
    size_t ips_len;
    const char *grant; // the message of LOAD_BALANCER_GRANT; NULL: it gets no such condition
} balancer_result_t;

static const char *service_label(arena_t *arena, const Core__Service *s) {
    return arena_printf(arena, "service %s/%s", s->metadata->namespace_, s->metadata->name);
}

static const char *port_name(arena_t *arena, const Core__ServicePort *port) {
    return load_balancer_port_name(arena, port->port, port->protocol);
}

static bool has_family(const Core__Service *s, const char *family) {
    return s->spec->n_ipfamilies ? str_list_has(s->spec->ipfamilies, s->spec->n_ipfamilies, family)
                                 : streq(family, "IPv4");
}

static size_t ingress_len(const Core__Service *s) {
    return s->status && s->status->loadbalancer ? s->status->loadbalancer->n_ingress : 0;
}

// Any tenant can ask for a port that a program of the node has. That must not affect other ports.
static bool lacks_haproxy(const Core__Service *s, const balancer_candidate_t *node) {
    if (!node->lacks_ingress || !(load_balancer_is_of_ingress(s) || load_balancer_is_of_gateway(s)))
        return false;
    for (size_t i = 0; node->taken_ports && i < s->spec->n_ports; i++) {
        char name[sizeof "-2147483648/TCP"];
        snprintf(name, sizeof name, "%d/TCP", s->spec->ports[i]->port);
        if (port_list_has(node->taken_ports, name)) return true;
    }
    return !node->taken_ports;
}

static bool can_serve(const balancer_view_t *view, const Core__Service *s,
                      const balancer_candidate_t *node) {
    return node->is_eligible && (node->ip.family || node->ipv6.family) && !lacks_haproxy(s, node) &&
           (!balancer_wishes_is_local(s) ||
            view->has_endpoint(view->has_endpoint_arg, s, node->name));
}

static const balancer_candidate_t *node_with(const balancer_view_t *view, ip_t ip) {
    for (size_t i = 0; ip.family != IP_NONE && i < view->nodes_len; i++)
        if (!ip_compare(view->nodes[i].ip, ip) || !ip_compare(view->nodes[i].ipv6, ip) ||
            !ip_compare(view->nodes[i].external, ip))
            return &view->nodes[i];
    return NULL;
}

// ---- the nodes' addresses -----------------------------------------------------------------------

typedef struct host_port_user {
    const Core__Pod *pod;
    struct host_port_user *next;
} host_port_user_t;

static void index_host_ports(balancer_planner_t *p, const Core__Pod *pod) {
    for (size_t c = 0; c < pod->spec->n_containers; c++)
        for (size_t i = 0; i < pod->spec->containers[c]->n_ports; i++) {
            const Core__ContainerPort *own = pod->spec->containers[c]->ports[i];
            if (!own->hostport) continue;
            host_port_user_t *user = ARENA_NEW(p->arena, host_port_user_t);
            user->pod = pod;
            user->next =
                map_put(&p->host_ports,
                        load_balancer_port_name(p->arena, own->hostport, own->protocol), user);
        }
}

// The service's own pods may have the port: they get the traffic either way.
static const char *pod_with_port(const balancer_planner_t *p, const Core__Service *s,
                                 const char *port) {
    for (const host_port_user_t *user = map_get(&p->host_ports, port); user; user = user->next) {
        const Core__Pod *pod = user->pod;
        if (!streq(pod->metadata->namespace_, s->metadata->namespace_) ||
            !service_selects(s, &pod->base))
            return arena_printf(p->arena, "pod %s/%s", pod->metadata->namespace_,
                                pod->metadata->name);
    }
    return NULL;
}

#define INGRESSES "the Ingresses"
#define GATEWAYS  "a Gateway"
static size_t count_shared_ports(const Core__Service *s) {
    return s->spec->n_ports < GATEWAY_API_PORTS_MAX ? s->spec->n_ports : GATEWAY_API_PORTS_MAX;
}

static void keep_shared_ports(balancer_planner_t *p, const Core__Service *s) {
    for (size_t i = 0; load_balancer_is_shared(s) && i < count_shared_ports(s); i++) {
        const char *port = port_name(p->arena, s->spec->ports[i]);
        if (load_balancer_shares_port(s, port)) map_put(&p->port_owners, port, (void *)GATEWAYS);
    }
}

static void reserve_web_ports(balancer_planner_t *p) {
    for (size_t i = 0; i < p->view->services_len; i++)
        if (load_balancer_has_web_port(p->view->services[i])) return;
    map_put(&p->port_owners, "80/TCP", (void *)INGRESSES);
    map_put(&p->port_owners, "443/TCP", (void *)INGRESSES);
}

// The port of an unused tunnel stays free: users run their own WireGuard behind a LoadBalancer.
static void reserve_tunnel_port(balancer_planner_t *p) {
    pod_network_t network = p->view->settings.pod_network;
    if (network == POD_NETWORK_ROUTES || network == POD_NETWORK_NONE) return;
    map_put(&p->port_owners, network == POD_NETWORK_WIREGUARD ? "51820/UDP" : "8472/UDP",
            (void *)"the pod network");
}

static void reserve_ports(balancer_planner_t *p) {
    static const char *const own_ports[] = {"6440/TCP", "6441/TCP", "6443/TCP"};
    for (size_t i = 0; i < p->view->services_len; i++) keep_shared_ports(p, p->view->services[i]);
    for (size_t i = 0; i < LENGTH_OF(own_ports); i++)
        map_put(&p->port_owners, own_ports[i], (void *)"the masters");
    // A node would find the port free while its kubelet restarts.
    if (p->view->settings.has_kubelet_port)
        map_put(&p->port_owners, "10250/TCP", (void *)"the kubelets");
    reserve_tunnel_port(p);
    if (p->view->has_ingresses) reserve_web_ports(p);
    for (size_t i = p->view->pods_len; i-- > 0;) index_host_ports(p, p->view->pods[i]);
    for (size_t i = 0; i < p->view->services_len; i++) {
        const Core__Service *s = p->view->services[i];
        for (size_t k = 0; s->spec && k < s->spec->n_ports; k++) {
            const Core__ServicePort *port = s->spec->ports[k];
            if (port->nodeport)
                map_put(&p->port_owners,
                        load_balancer_port_name(p->arena, port->nodeport, port->protocol),
                        (void *)service_label(p->arena, s));
        }
    }
}

// Takes all ports of the service, or none. Returns NULL, or what prevents it. `address` is "" for
// those of the nodes.
static const char *take_ports(balancer_planner_t *p, const Core__Service *s, const char *address,
                              bool checks_pods) {
    const char *label = service_label(p->arena, s);
    const char **keys = ARENA_ARRAY(p->arena, const char *, s->spec->n_ports + 1);
    for (size_t i = 0; i < s->spec->n_ports; i++) {
        const char *port = port_name(p->arena, s->spec->ports[i]);
        keys[i] = arena_printf(p->arena, "%s%s%s", address, *address ? " " : "", port);
        const char *owner = checks_pods ? pod_with_port(p, s, port) : NULL;
        if (!owner) owner = map_get(&p->port_owners, keys[i]);
        if (owner && !streq(owner, label))
            return arena_printf(p->arena, "port %s is used by %s", keys[i], owner);
    }
    for (size_t i = 0; i < s->spec->n_ports; i++) map_put(&p->port_owners, keys[i], (void *)label);
    return NULL;
}

static balancer_result_t port_in_use(arena_t *arena, const char *conflict) {
    return (balancer_result_t){
        .reason = "PortInUse",
        .message = arena_printf(arena,
                                "%s; choose another port, or give each service an address with "
                                "`troupe config set loadBalancer=RANGE`",
                                conflict)};
}

static balancer_result_t grant_ports(balancer_planner_t *p, const Core__Service *s) {
    const char *conflict = take_ports(p, s, "", !load_balancer_keeps_ports(p->arena, s));
    if (conflict) return port_in_use(p->arena, conflict);
    const char *ports = load_balancer_port_list(p->arena, s);
    return (balancer_result_t){.reason = LOAD_BALANCER_ON_NODES,
                               .message = arena_printf(p->arena, "each node serves%s%s",
                                                       *ports ? " " : "", ports),
                               .grant = ports};
}

// A Gateway gets each port that is free, or that only other Gateways or the Ingresses have.
static balancer_result_t grant_shared_ports(balancer_planner_t *p, const Core__Service *s) {
    text_t granted = {.arena = p->arena}, refused = {.arena = p->arena};
    for (size_t i = 0; i < count_shared_ports(s); i++) {
        const char *port = port_name(p->arena, s->spec->ports[i]);
        const char *owner = map_get(&p->port_owners, port);
        if (!owner) owner = pod_with_port(p, s, port);
        if (owner && !streq(owner, GATEWAYS) && !streq(owner, INGRESSES)) {
            text_addf(&refused, "; port %s is used by %s", port, owner);
            continue;
        }
        map_put(&p->port_owners, port, (void *)GATEWAYS);
        text_addf(&granted, " %s", port);
    }
    if (!granted.len && refused.len) return port_in_use(p->arena, refused.at + strlen("; "));
    return (balancer_result_t){.reason = LOAD_BALANCER_SHARED,
                               .message = arena_printf(p->arena, "each node shares%s%s",
                                                       text_str(&granted), text_str(&refused)),
                               .grant = granted.len ? granted.at + 1 : ""};
}

// A range has no name, so any address that Troupe chose could be on the wrong network.
static const balancer_result_t no_such_pool = {
    .reason = "UnsupportedPool",
    .message = "Troupe has no named pools; remove the annotation address-pool, or name a free "
               "address of each family with metallb.io/loadBalancerIPs"};

static bool has_node_addresses(const balancer_result_t *result) {
    return streq(result->reason, LOAD_BALANCER_ON_NODES) ||
           streq(result->reason, LOAD_BALANCER_SHARED);
}

static balancer_result_t plan_on_nodes(balancer_planner_t *p, const Core__Service *s) {
    const balancer_view_t *view = p->view;
    const char *wish = or_empty(s->spec->loadbalancerip);
    const balancer_candidate_t *only = node_with(view, ip_parse(wish));
    if (!*wish && *balancer_wishes_pool(s)) return no_such_pool;
    if (*wish && !only)
        return (balancer_result_t){
            "AddressNotAvailable",
            arena_printf(p->arena,
                         "loadBalancerIP %.50s is not the address of a node; set a range that has "
                         "it with `troupe config set loadBalancer=RANGE`",
                         wish)};
    balancer_result_t result =
        load_balancer_is_of_gateway(s) ? grant_shared_ports(p, s) : grant_ports(p, s);
    if (!has_node_addresses(&result)) return result;
    result.ips = ARENA_ARRAY(p->arena, const char *, BALANCER_NODE_ADDRESSES_MAX + 1);
    for (size_t i = 0; i < view->nodes_len && result.ips_len < BALANCER_NODE_ADDRESSES_MAX; i++) {
        const balancer_candidate_t *node = &view->nodes[i];
        if (only ? only != node : !can_serve(view, s, node)) continue;
        const ip_t own[] = {node->ip, node->ipv6};
        for (size_t k = 0; k < LENGTH_OF(own); k++) {
            if (!own[k].family || !has_family(s, ip_family_name(own[k].family))) continue;
            const char *ip =
                ip_print(p->arena,
                         node->external.family == own[k].family ? node->external : own[k]);
            if (!str_list_has(result.ips, result.ips_len, ip)) result.ips[result.ips_len++] = ip;
        }
    }
    return result;
}

// ---- addresses of the pool ----------------------------------------------------------------------

static bool is_of_cluster(const balancer_view_t *view, ip_t ip) {
    for (size_t i = 0; i < view->machines_len; i++)
        if (!ip_compare(ip, ip_parse(view->machines[i]->spec->address))) return true;
    return node_with(view, ip) || !ip_compare(ip, ip_parse(view->api_address));
}

static bool is_assignable(const balancer_view_t *view, ip_t ip) {
    return address_pool_contains(&view->settings.pool, ip) && !is_of_cluster(view, ip) &&
           ip_compare(ip, view->settings.ingress.address);
}

// Returns the address of a family that the service has and may keep, or IP_NONE.
static ip_t kept_address(const balancer_view_t *view, const Core__Service *s, ip_family_t family) {
    ip_t wish = ip_parse(s->spec->loadbalancerip);
    for (size_t i = 0; load_balancer_condition(s) && i < ingress_len(s); i++) {
        ip_t ip = ip_parse(s->status->loadbalancer->ingress[i]->ip);
        if (ip.family == family && is_assignable(view, ip) &&
            (wish.family != family || !ip_compare(ip, wish)))
            return ip;
    }
    return (ip_t){0};
}

static bool pool_has_family(const address_pool_t *pool, ip_family_t family) {
    for (size_t i = 0; i < pool->len; i++)
        if (pool->at[i].first.family == family) return true;
    return false;
}

// Addresses that end in 0 or 255 are left out: in most networks they are not those of hosts.
static bool is_drawn(ip_t ip) {
    uint8_t last = ip.at[ip_len(ip) - 1];
    return last && last != UINT8_MAX;
}

static ip_t next_free_address(balancer_planner_t *p, ip_family_t family) {
    const address_pool_t *pool = &p->view->settings.pool;
    ip_t *ip = &p->next[family].ip;
    for (size_t *at = &p->next[family].range; *at < pool->len; ++*at, *ip = (ip_t){0}) {
        if (pool->at[*at].first.family != family) continue;
        if (ip->family == IP_NONE) *ip = pool->at[*at].first;
        for (; ip_compare(*ip, pool->at[*at].last) <= 0; *ip = ip_add(*ip, 1)) {
            const char *address = ip_print(p->arena, *ip);
            if (is_drawn(*ip) && is_assignable(p->view, *ip) &&
                !map_get(&p->address_owners, address) && !map_get(&p->kept_addresses, address) &&
                !map_get(&p->named_addresses, address))
                return *ip;
        }
    }
    return (ip_t){0};
}

static int common_bits(ip_t a, ip_t b) {
    int bits = 0;
    while (bits < 8 * (int)ip_len(a) && !((a.at[bits / 8] ^ b.at[bits / 8]) & 0x80 >> bits % 8))
        bits++;
    return bits;
}

// A node in the address's subnet has a longer prefix in common with it than any other node. Among
// equals the present node stays; else a hash spreads the addresses.
static const char *choose_announcer(const balancer_view_t *view, const Core__Service *s, ip_t ip) {
    const char *present = load_balancer_announcer(s), *best = NULL;
    uint64_t best_score = 0;
    for (size_t i = 0; i < view->nodes_len; i++) {
        const balancer_candidate_t *node = &view->nodes[i];
        if (!can_serve(view, s, node)) continue;
        uint32_t hash = (uint32_t)hash_fnv64a_more(hash_fnv64a(node->name, strlen(node->name)),
                                                   ip.at, ip_len(ip));
        uint64_t score = (uint64_t)common_bits(ip.family == IP_V6 ? node->ipv6 : node->ip, ip)
                             << 33 |
                         (uint64_t)streq(node->name, present) << 32 | hash;
        if (!best || score > best_score) best = node->name, best_score = score;
    }
    // If no node is ready, they may only have lost the masters.
    return best ? best : present;
}

static const balancer_result_t range_full = {
    .reason = "RangeFull",
    .message =
        "all addresses are in use; add a range with `troupe config set loadBalancer=RANGE,RANGE`"};

static bool has_free_ports(balancer_planner_t *p, const Core__Service *s, const char *address) {
    for (size_t i = 0; i < s->spec->n_ports; i++)
        if (map_get(&p->port_owners, arena_printf(p->arena, "%s %s", address,
                                                  port_name(p->arena, s->spec->ports[i]))))
            return false;
    return true;
}

static bool is_open_to(balancer_planner_t *p, const Core__Service *s, ip_t ip, bool is_kept) {
    const char *address = ip_print(p->arena, ip);
    const Core__Service *other = map_get(&p->address_owners, address);
    if (!other && !is_kept) other = map_get(&p->kept_addresses, address);
    return ip.family && is_assignable(p->view, ip) &&
           (!other || other == s ||
            (balancer_wishes_may_share(other, s) && has_free_ports(p, s, address)));
}

static const char *sharing_key(balancer_planner_t *p, const Core__Service *s, ip_family_t family) {
    return arena_printf(p->arena, "%d %s", family, balancer_wishes_sharing_key(s));
}

// Earlier releases ignored annotations. So a Service whose wish cannot be met gets another address.
static ip_t choose_address(balancer_planner_t *p, const Core__Service *s, ip_family_t family) {
    ip_t wish = balancer_wishes_address(s, family), kept = kept_address(p->view, s, family);
    ip_t shared = ip_parse(map_get(&p->shared, sharing_key(p, s, family)));
    if (is_open_to(p, s, wish, !ip_compare(wish, kept))) return wish;
    if (is_open_to(p, s, kept, true)) return kept;
    if (is_open_to(p, s, shared, false)) return shared;
    const ip_t former = balancer_wishes_former(s, family);
    return is_open_to(p, s, former, false) ? former : next_free_address(p, family);
}

// Clients know only the former address of a restored Service. A drawn one could be that of another
// Service of the same restore, whose clients would then reach this one.
static const char *awaited_address(balancer_planner_t *p, const Core__Service *s,
                                   ip_family_t family) {
    const ip_t former = balancer_wishes_former(s, family);
    const bool is_taken =
        former.family && is_assignable(p->view, former) && !is_open_to(p, s, former, false);
    return is_taken ? ip_print(p->arena, former) : NULL;
}

// Takes an address of the family. The result has no reason, or says why there is none. `*ret_first`
// is set if another service has the address.
static balancer_result_t take_address(balancer_planner_t *p, const Core__Service *s,
                                      ip_family_t family, const char **ret_address,
                                      const Core__Service **ret_first) {
    const char *awaited = awaited_address(p, s, family);
    if (awaited)
        return (balancer_result_t){
            "AddressNotAvailable",
            arena_printf(p->arena,
                         "its former address %s is in use; free that, or type `kubectl annotate "
                         "service -n %s %s " LOAD_BALANCER_FORMER_KEY "-` for another one",
                         awaited, s->metadata->namespace_, s->metadata->name)};
    ip_t ip = ip_parse(s->spec->loadbalancerip);
    if (ip.family != family) {
        const ip_t wish = balancer_wishes_address(s, family);
        const bool is_kept = !ip_compare(wish, kept_address(p->view, s, family));
        if (*balancer_wishes_pool(s) && !is_open_to(p, s, wish, is_kept)) return no_such_pool;
        ip = choose_address(p, s, family);
    }
    if (ip.family == IP_NONE) return range_full;
    const char *address = *ret_address = ip_print(p->arena, ip);
    const Core__Service *first = map_get(&p->address_owners, address);
    if (first && !balancer_wishes_may_share(first, s))
        return (balancer_result_t){"AddressNotAvailable",
                                   arena_printf(p->arena, "loadBalancerIP %s is used by %s",
                                                address, service_label(p->arena, first))};
    const char *conflict = take_ports(p, s, address, false);
    if (conflict) return (balancer_result_t){"PortInUse", conflict};
    if (first)
        *ret_first = first;
    else
        map_put(&p->address_owners, address, (void *)s);
    if (*balancer_wishes_sharing_key(s) && !map_get(&p->shared, sharing_key(p, s, family)))
        map_put(&p->shared, sharing_key(p, s, family), (void *)address);
    return (balancer_result_t){0};
}

// Returns true also if the service names no address.
static bool can_have_named(const balancer_view_t *view, const Core__Service *s) {
    ip_t named = ip_parse(s->spec->loadbalancerip);
    return is_empty(s->spec->loadbalancerip) ||
           (is_assignable(view, named) && has_family(s, ip_family_name(named.family)));
}

static const char *announcement(const balancer_planner_t *p, const char *node) {
    return *node ? arena_printf(p->arena, "announced by node %s", node)
                 : "no node has a ready endpoint yet";
}

static balancer_result_t plan_in_pool(balancer_planner_t *p, const Core__Service *s) {
    const char *wish = or_empty(s->spec->loadbalancerip);
    ip_t named = ip_parse(wish);
    if (!can_have_named(p->view, s))
        return (balancer_result_t){
            "AddressNotAvailable",
            arena_printf(p->arena,
                         "loadBalancerIP %.50s is not a free address of the range that `troupe "
                         "config show` has",
                         wish)};
    balancer_result_t result = {LOAD_BALANCER_ANNOUNCED,
                                .ips = ARENA_ARRAY(p->arena, const char *, 2)};
    const Core__Service *leader = s;
    for (ip_family_t family = IP_V4; family <= IP_V6; family++) {
        if (!has_family(s, ip_family_name(family)) ||
            !pool_has_family(&p->view->settings.pool, family))
            continue;
        balancer_result_t refusal =
            take_address(p, s, family, &result.ips[result.ips_len++], &leader);
        if (refusal.reason) return refusal;
    }
    if (!result.ips_len)
        return (balancer_result_t){"AddressNotAvailable",
                                   "the range of load balancers lacks the service's family; add a "
                                   "range with `troupe config set loadBalancer=RANGE,RANGE`"};
    // Services that share an address must choose the same node.
    result.grant = choose_announcer(p->view, leader, *wish ? named : ip_parse(result.ips[0]));
    result.message = announcement(p, result.grant);
    return result;
}

// This address needs no range, and no other Service gets it.
static balancer_result_t plan_ingress(const balancer_planner_t *p, const Core__Service *s) {
    ip_t ip = p->view->settings.ingress.address;
    if (!ip.family || ip_compare(ip, ip_parse(s->spec->loadbalancerip)))
        return (balancer_result_t){0};
    if (service_ranges_of(p->arena, s).len)
        return (balancer_result_t){.reason = "UnsupportedSourceRanges",
                                   .message = "source ranges cannot limit the clients of "
                                              "Ingresses; remove them from this Service"};
    if (is_of_cluster(p->view, ip))
        return (balancer_result_t){.reason = "AddressNotAvailable",
                                   .message = "ingressAddress belongs to a node or to the API; "
                                              "choose a free address"};
    const char *address = ip_print(p->arena, ip), *node = choose_announcer(p->view, s, ip);
    return (balancer_result_t){.reason = LOAD_BALANCER_ANNOUNCED,
                               .message = announcement(p, node),
                               .grant = node,
                               .ips = arena_dup(p->arena, &address, sizeof address),
                               .ips_len = 1};
}

// ---- the status ---------------------------------------------------------------------------------

static bool is_served(const balancer_result_t *result) { return result->ips; }

// With the mode Proxy a node does not intercept packets for the addresses of other nodes.
static Core__LoadBalancerStatus *addresses_of(arena_t *arena, const balancer_result_t *result) {
    Core__LoadBalancerStatus *all =
        MSG_NEW(arena, Core__LoadBalancerStatus, core__load_balancer_status__descriptor);
    all->ingress = ARENA_ARRAY(arena, Core__LoadBalancerIngress *, result->ips_len + 1);
    for (size_t i = 0; i < result->ips_len; i++) {
        Core__LoadBalancerIngress *one =
            MSG_NEW(arena, Core__LoadBalancerIngress, core__load_balancer_ingress__descriptor);
        one->ip = result->ips[i];
        one->ipmode = has_node_addresses(result) ? "Proxy" : "VIP";
        all->ingress[all->n_ingress++] = one;
    }
    return all;
}

static Meta__Condition *condition_of(const balancer_planner_t *p, const Meta__Condition *old,
                                     const balancer_result_t *result) {
    Meta__Condition *condition = MSG_NEW(p->arena, Meta__Condition, meta__condition__descriptor);
    condition->type = LOAD_BALANCER_CONDITION;
    condition->status = is_served(result) ? "True" : "False";
    condition->reason = result->reason;
    condition->message = result->message;
    condition->lasttransitiontime = old && streq(or_empty(old->status), condition->status)
                                        ? old->lasttransitiontime
                                        : time_new(p->arena, p->view->now_wall_ms / 1000 * 1000);
    return condition;
}

static bool has_addresses(const Core__Service *s, const Core__LoadBalancerStatus *wanted) {
    return wanted->n_ingress
               ? ingress_len(s) && msg_equal(&s->status->loadbalancer->base, &wanted->base)
               : !ingress_len(s);
}

static const char *unmet_wish(arena_t *arena, const Core__Service *s,
                              const balancer_result_t *result) {
    size_t met = 0;
    if (!is_served(result)) return NULL;
    for (ip_family_t family = IP_V4; family <= IP_V6; family++) {
        const ip_t former = balancer_wishes_former(s, family);
        if (former.family && !str_list_has(result->ips, result->ips_len, ip_print(arena, former)))
            return ip_print(arena, former);
    }
    if (!*balancer_wishes_text(s)) return NULL;
    for (ip_family_t family = IP_V4; family <= IP_V6; family++) {
        ip_t wish = balancer_wishes_address(s, family);
        if (wish.family && !str_list_has(result->ips, result->ips_len, ip_print(arena, wish)))
            return balancer_wishes_text(s);
        met += wish.family != IP_NONE;
    }
    return met ? NULL : balancer_wishes_text(s);
}

static void add_warning(arena_t *arena, const Core__Service *s, const balancer_result_t *result,
                        balancer_plan_t *plan) {
    const char *wish = unmet_wish(arena, s, result);
    if (wish)
        plan->warnings[plan->warnings_len++] = (balancer_warning_t){
            .service = s,
            .reason = "AddressNotAvailable",
            .message =
                arena_printf(arena,
                             "an annotation asks for %.100s, but the service has got another "
                             "address; it must be free, and in the range of `troupe config set "
                             "loadBalancer=RANGE`",
                             wish)};
}

static void add_action(const balancer_planner_t *p, const Core__Service *s,
                       const balancer_result_t *result, balancer_plan_t *plan) {
    const Meta__Condition *old = load_balancer_condition(s);
    bool is_same = old && result->reason && streq(or_empty(old->reason), result->reason) &&
                   streq(or_empty(old->message), result->message);
    Core__ServiceStatus *status =
        MSG_NEW(p->arena, Core__ServiceStatus, core__service_status__descriptor);
    status->loadbalancer = addresses_of(p->arena, result);
    const Meta__Condition *old_grant = CONDITION_OF(s->status, LOAD_BALANCER_GRANT);
    const bool has_grant = old_grant && result->grant
                               ? streq(or_empty(old_grant->message), result->grant)
                               : !old_grant && !result->grant;
    if (is_same && has_grant && has_addresses(s, status->loadbalancer)) return;
    size_t old_len = s->status ? s->status->n_conditions : 0;
    status->conditions = ARENA_ARRAY(p->arena, Meta__Condition *, old_len + 2);
    for (size_t i = 0; i < old_len; i++)
        if (s->status->conditions[i] != old && s->status->conditions[i] != old_grant)
            status->conditions[status->n_conditions++] = s->status->conditions[i];
    Meta__Condition *condition = result->reason ? condition_of(p, old, result) : NULL;
    if (condition) status->conditions[status->n_conditions++] = condition;
    if (condition && result->grant) {
        Meta__Condition *grant = arena_dup(p->arena, condition, sizeof *condition);
        grant->type = LOAD_BALANCER_GRANT;
        grant->message = result->grant;
        status->conditions[status->n_conditions++] = grant;
    }
    plan->at[plan->len++] = (balancer_action_t){s, status, is_same ? NULL : condition};
}

// ---- all services -------------------------------------------------------------------------------

// A service without a class is left to a controller that has already given it an address. One
// with the label of Gateways waits for its mark.
static bool is_ours(const balancer_view_t *view, const Core__Service *s) {
    if (!view->settings.has_load_balancer || !streq(or_empty(s->spec->type), "LoadBalancer"))
        return false;
    if (load_balancer_has_gateway_label(s) && !load_balancer_is_of_gateway(s)) return false;
    if (s->spec->loadbalancerclass) return streq(s->spec->loadbalancerclass, LOAD_BALANCER_CLASS);
    return load_balancer_condition(s) || !ingress_len(s);
}

typedef struct {
    const Core__Service *service;
    int rank; // 0: keeps what it has; 1: names an address; 2: takes any
    int64_t created_ms;
    size_t position;
    bool is_left_out; // the pool is full, and the service's namespace has its share
} balancer_claim_t;

static int claim_order(const void *va, const void *vb) {
    const balancer_claim_t *a = va, *b = vb;
    if (a->rank != b->rank) return a->rank - b->rank;
    if (a->created_ms != b->created_ms) return a->created_ms < b->created_ms ? -1 : 1;
    return a->position < b->position ? -1 : 1;
}

// Returns false if the service keeps no address, or names one that it does not have yet.
static bool reserve_addresses(balancer_planner_t *p, const Core__Service *s) {
    bool keeps = false;
    for (ip_family_t family = IP_V4; family <= IP_V6; family++) {
        ip_t ip = kept_address(p->view, s, family);
        if (!ip.family || !has_family(s, ip_family_name(family))) continue;
        map_put(&p->kept_addresses, ip_print(p->arena, ip), (void *)s);
        keeps = true;
    }
    for (ip_family_t family = IP_V4; family <= IP_V6; family++) {
        ip_t wish = balancer_wishes_address(s, family);
        keeps &=
            !is_assignable(p->view, wish) || !ip_compare(wish, kept_address(p->view, s, family));
    }
    ip_family_t named = ip_parse(s->spec->loadbalancerip).family;
    return keeps && (!named || kept_address(p->view, s, named).family);
}

static int rank_of(balancer_planner_t *p, const Core__Service *s) {
    bool has_pool = p->view->settings.pool.len;
    if (has_pool ? reserve_addresses(p, s) : load_balancer_keeps_ports(p->arena, s)) return 0;
    // A service whose ports have changed comes before those that wait for one of them.
    return (has_pool ? balancer_wishes_names_address(s) : load_balancer_is_on_nodes(s)) ? 1 : 2;
}

static void reserve_named_addresses(balancer_planner_t *p, const Core__Service *s) {
    ip_t named = ip_parse(s->spec->loadbalancerip);
    for (ip_family_t family = IP_V4; can_have_named(p->view, s) && family <= IP_V6; family++) {
        ip_t ip = named.family == family ? named : balancer_wishes_address(s, family);
        if (!ip.family) ip = balancer_wishes_former(s, family);
        if (ip.family && has_family(s, ip_family_name(family)))
            map_put(&p->named_addresses, ip_print(p->arena, ip), (void *)s);
    }
}

// ---- shares of a full pool ----------------------------------------------------------------------

// Stops counting at `enough`.
static uint64_t count_pool(const balancer_planner_t *of, ip_family_t family, uint64_t enough) {
    CLEANUP(arena_done) arena_t scratch = {0};
    CLEANUP(map_done) map_t seen = {0}; // ranges may overlap
    balancer_planner_t p = {.view = of->view, .arena = &scratch};
    for (ip_t ip; map_len(&seen) < enough && (ip = next_free_address(&p, family)).family;) {
        map_put(&seen, ip_print(&scratch, ip), &seen);
        p.next[family].ip = ip_add(ip, 1);
    }
    return map_len(&seen);
}

// The first service on an address. Before it has drawn one, its label stands for the address.
typedef struct {
    const share_item_t *item;
    const Core__Service *service;
    const char *address;
} balancer_payer_t;

// Returns the payer of the address that a service without one will share, or NULL.
static const balancer_payer_t *find_partner(balancer_planner_t *p, const Core__Service *s,
                                            ip_family_t family, const map_t *payers) {
    const char *const keys[] = {ip_print(p->arena, balancer_wishes_address(s, family)),
                                sharing_key(p, s, family)};
    for (size_t i = 0; i < LENGTH_OF(keys); i++) {
        const balancer_payer_t *payer = map_get(payers, keys[i]);
        if (payer && balancer_wishes_may_share(payer->service, s) &&
            has_free_ports(p, s, payer->address))
            return payer;
    }
    return NULL;
}

// Returns the address that the service names, keeps or can ask for; IP_NONE if it will draw one.
static ip_t expected_address(const balancer_planner_t *p, const Core__Service *s,
                             ip_family_t family, const map_t *payers) {
    ip_t named = ip_parse(s->spec->loadbalancerip), kept = kept_address(p->view, s, family);
    if (named.family == family) return named;
    if (kept.family) return kept;
    ip_t wish = balancer_wishes_address(s, family);
    const char *address = ip_print(p->arena, wish);
    bool is_free = !map_get(payers, address) && !map_get(&p->kept_addresses, address);
    return is_free && is_assignable(p->view, wish) ? wish : (ip_t){0};
}

// Sets one cost for each family. An address that several services share is charged to the first;
// returns the item of that one, or else `item`. `payers` has them by address and by sharing key.
// The service takes its ports.
static const share_item_t *charge(balancer_planner_t *p, const Core__Service *s, share_item_t *item,
                                  map_t *payers) {
    const share_item_t *charged = item;
    bool has_key = *balancer_wishes_sharing_key(s);
    *item = shares_item_of_service(s->metadata);
    if (!can_have_named(p->view, s)) return item;
    if (*balancer_wishes_pool(s) && !balancer_wishes_names_address(s)) return item;
    for (ip_family_t family = IP_V4; family <= IP_V6; family++) {
        if (!has_family(s, ip_family_name(family)) ||
            !pool_has_family(&p->view->settings.pool, family))
            continue;
        ip_t ip = expected_address(p, s, family, payers);
        const char *address =
            ip.family ? ip_print(p->arena, ip)
                      : arena_printf(p->arena, "%s %d", service_label(p->arena, s), family);
        const balancer_payer_t *payer =
            ip.family ? map_get(payers, address) : find_partner(p, s, family, payers);
        if (payer && (has_key || balancer_wishes_names_address(s)))
            charged = payer->item;
        else
            item->costs[family == IP_V6] = !ip.family || is_drawn(ip);
        if (!payer) {
            const balancer_payer_t own = {.item = item, .service = s, .address = address};
            payer = arena_dup(p->arena, &own, sizeof own);
            map_put(payers, address, (void *)payer);
        }
        if (has_key && !map_get(payers, sharing_key(p, s, family)))
            map_put(payers, sharing_key(p, s, family), (void *)payer);
        take_ports(p, s, payer->address, false);
    }
    return charged;
}

static bool keeps_address(const balancer_view_t *view, const Core__Service *s) {
    return kept_address(view, s, IP_V4).family || kept_address(view, s, IP_V6).family;
}

// `claims` are sorted. Services of kube-system are served first, and the others share the rest.
// A service that has an address is never left out: its clients depend on that address.
static void divide_pool(balancer_planner_t *p, balancer_claim_t *claims, size_t len) {
    share_item_t *items = ARENA_ARRAY(p->arena, share_item_t, len);
    const share_item_t **payers = ARENA_ARRAY(p->arena, const share_item_t *, len);
    CLEANUP(map_done) map_t by_address = {0};
    share_limit_t limits[] = {{.max = count_pool(p, IP_V4, len)},
                              {.max = count_pool(p, IP_V6, len)}};
    for (size_t i = 0; i < len; i++)
        payers[i] = charge(p, claims[i].service, &items[i], &by_address);
    for (size_t i = 0; i < len; i++) {
        items[i].rank = (int64_t)i;
        for (size_t k = 0; items[i].is_exempt && k < LENGTH_OF(limits); k++) {
            limits[k].max -= limits[k].max ? items[i].costs[k] : 0;
            items[i].costs[k] = 0;
        }
    }
    map_done(&p->port_owners);
    shares_divide(items, len, limits, LENGTH_OF(limits));
    for (size_t i = 0; i < len; i++)
        if (keeps_address(p->view, claims[i].service)) items[i].exceeded = nullptr;
    for (size_t i = 0; i < len; i++)
        claims[i].is_left_out = !items[i].is_exempt && !keeps_address(p->view, claims[i].service) &&
                                (items[i].exceeded || payers[i]->exceeded);
}

// ---- the plan -----------------------------------------------------------------------------------

void balancer_plan(const balancer_view_t *view, arena_t *arena, balancer_plan_t *ret_plan) {
    balancer_planner_t p = {.view = view, .arena = arena};
    balancer_claim_t *claims = ARENA_ARRAY(arena, balancer_claim_t, view->services_len + 1);
    size_t len = 0;
    *ret_plan =
        (balancer_plan_t){.at = ARENA_ARRAY(arena, balancer_action_t, view->services_len + 1),
                          .warnings =
                              ARENA_ARRAY(arena, balancer_warning_t, view->services_len + 1)};
    for (size_t i = 0; i < view->services_len; i++) {
        const Core__Service *s = view->services[i];
        if (!s->spec) continue;
        if (load_balancer_is_of_ingress(s)) {
            const balancer_result_t result = plan_ingress(&p, s);
            if (result.reason || load_balancer_condition(s)) add_action(&p, s, &result, ret_plan);
            continue;
        }
        if (is_ours(view, s)) {
            claims[len++] = (balancer_claim_t){s, rank_of(&p, s),
                                               time_wall_ms(s->metadata->creationtimestamp), i};
            continue;
        }
        if (load_balancer_condition(s)) add_action(&p, s, &(balancer_result_t){0}, ret_plan);
    }
    qsort(claims, len, sizeof *claims, claim_order);
    if (len && !view->settings.pool.len) reserve_ports(&p);
    if (len && view->settings.pool.len) divide_pool(&p, claims, len);
    for (size_t i = 0; view->settings.pool.len && i < len; i++)
        if (!claims[i].is_left_out) reserve_named_addresses(&p, claims[i].service);
    for (size_t i = 0; i < len; i++) {
        const Core__Service *s = claims[i].service;
        balancer_result_t result = claims[i].is_left_out     ? range_full
                                   : view->settings.pool.len ? plan_in_pool(&p, s)
                                                             : plan_on_nodes(&p, s);
        add_action(&p, s, &result, ret_plan);
        add_warning(arena, s, &result, ret_plan);
    }
    map_done(&p.named_addresses);
    map_done(&p.port_owners);
    map_done(&p.address_owners);
    map_done(&p.kept_addresses);
    map_done(&p.shared);
    map_done(&p.host_ports);
}
