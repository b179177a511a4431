// rules - what services should look like in iptables. Pure: a view in, chains out.
//
// The chains are kube-proxy's, by name and comment:
//
//     nat: PREROUTING, OUTPUT ─► KUBE-SERVICES ─► KUBE-SVC-x ─► KUBE-SEP-y ─► DNAT to a pod
//                                      │             ▲ each with probability 1/n, 1/(n-1), …, 1
//                                      └► KUBE-NODEPORTS ─► KUBE-EXT-x (masquerade) ─┘
//     nat: POSTROUTING ─► KUBE-POSTROUTING: masquerade what KUBE-MARK-MASQ marked
//     filter: services without endpoints are rejected, as is what no service owns in the range;
//             what KUBE-FW-x did not let through to a load balancer's address is dropped; an address of
//             the load balancers' range has only the ports of its services
//
// One set of chains is one canonical text, byte for byte the same for the same view. Chains are
// kept apart so that a change of one service touches its own and single rules of those that list
// services.
#pragma once
#include "actors/shared/network/health.h"
#include "runtime/api/suspect.h"
#include "runtime/base/arena.h"
#include "runtime/base/text.h"

typedef struct {
    const char *ip;
    uint16_t port;
    bool is_local;   // on this node: takes what a Local policy keeps here
    bool only_local; // takes nothing else: it terminates, or its hints name other clients
    bool may_be_local; // on this node, or its node is not known
} proxy_endpoint_t;
typedef enum { AFFINITY_NONE, AFFINITY_CLIENT_IP } affinity_t;
typedef struct {
    const char *ns, *service, *port_name; // port_name "" when the service has one port
    const char *protocol;                 // "tcp", "udp", "sctp"
    const char *cluster_ip;               // of the view's family, as all addresses
    const char *const *external_ips;      // external IPs and load balancer IPs
    size_t external_ips_len;
    size_t balancer_ips_len; // the last so many of them are the load balancer's
    // Clients that may use the load balancer's addresses (CIDR); none: all may.
    const char *const *source_ranges;
    size_t source_ranges_len;
    bool ranges_have_node;    // this node is such a client
    uint16_t port, node_port; // node_port 0: none
    bool local_external;      // externalTrafficPolicy: Local
    bool local_internal;      // internalTrafficPolicy: Local
    affinity_t affinity;
    int32_t affinity_seconds;
    const proxy_endpoint_t *endpoints; // those that get traffic, sorted by ip and port
    size_t endpoints_len;
    const ProtobufCMessage *object; // the Service, valid in the round of the view; may be NULL
} proxy_port_t;
static inline suspect_t proxy_port_suspect(const proxy_port_t *port) {
    return port->object ? suspect_of("proxy", &service_kind, port->object) : (suspect_t){0};
}

typedef struct {
    const char *ip;
    int port;
} proxy_listener_t;

typedef struct {
    const char *cluster_cidr;  // pods: traffic from elsewhere is masqueraded; "" : none is known
    const char *service_cidr;  // "" : nothing is rejected for having no service
    const proxy_port_t *ports; // sorted by ns, service, port_name, protocol
    size_t ports_len;
    const health_check_t *checks; // sorted by port
    size_t checks_len;
    const char *dns_ip; // where the node's DNS server listens (node_dns.h); NULL or "": nowhere
    bool is_ipv6;
    bool is_in_nftables; // that has the services; iptables gets only the other rules
    // Addresses of the load balancers' range, of both families, sorted. A node may hold them.
    const char *const *announced_ips;
    size_t announced_ips_len;
    const char *ingress_ip; // the one of them that has the ports 80 and 443; may be NULL
    const proxy_listener_t *listeners; // the ports that Gateways have at those addresses
    size_t listeners_len;
} proxy_view_t;
enum { PROXY_FAMILIES = 2 }; // IPv4, then IPv6

// Returns "10.0.0.1:80" or "[fd00::1]:80".
const char *proxy_endpoint_text(arena_t *arena, const proxy_endpoint_t *endpoint);
// Returns true if the port's only endpoint is its own address, which each node has and answers by
// itself: the cluster's DNS server. It gets no rules, and nothing may reject it.
bool proxy_port_is_answered_by_nodes(const proxy_port_t *port);
// Returns the port of Service default/kubernetes, or NULL.
const proxy_port_t *proxy_api_port(const proxy_view_t *view);

typedef enum { TABLE_NAT, TABLE_FILTER, TABLE_COUNT } table_t;
extern const char *const table_names[TABLE_COUNT];
typedef struct {
    table_t table;
    const char *name;
    const char *rules; // "-A NAME …\n" lines
} chain_t;
typedef struct {
    chain_t *at; // sorted by table and name
    size_t len;
} chains_t;

enum {
    PROXY_PORTS_MAX = 50000,
    PROXY_ENDPOINTS_MAX = 250000,
    // Chains that iptables-nft-restore is given at once: its time grows with the square of them.
    NFT_TRANSACTION_MAX = 250,
};

// Chains live in the arena. The caller keeps the view within the limits (service_costs.h).
void proxy_rules(const proxy_view_t *view, arena_t *arena, chains_t *ret_chains);
// Input for iptables-restore --noflush: everything. The chains of `stale` (KUBE- chains that exist
// and are not wanted; NULL: none) are emptied and deleted; of proxy_jumps, those whose bit is set
// in `missing_jumps` are inserted. At most `transaction_max` chains a transaction (0: all in one
// for each table); what packets meet first changes after the others, and old chains go last.
void chains_print(const chains_t *chains, const chains_t *stale, uint32_t missing_jumps,
                  size_t transaction_max, text_t *out);
// Only what differs between two sets: whole chains, and single rules of those that have one for
// each service. False: they are equal and nothing was printed.
bool chains_print_change(const chains_t *was, const chains_t *is, size_t transaction_max,
                         text_t *out);
// The jumps from the built-in chains into ours. Each is inserted first in its chain, in this order:
// of several in one chain, a packet meets the last row first.
typedef struct {
    table_t table;
    const char *chain, *match, *target;
} jump_t;
extern const jump_t proxy_jumps[];
extern const size_t proxy_jumps_len;
// Node ports and host ports need route_localnet. This chain keeps other packets away from 127/8.
extern const chain_t proxy_localnet_guard;

// "KUBE-SVC-XXXXXXXXXXXXXXXX": prefix + 16 characters of base32(sha256(text)), as kube-proxy has
// it.
const char *chain_name(arena_t *arena, const char *prefix, const char *text);
