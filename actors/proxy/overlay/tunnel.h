// tunnel - decides which nodes are reached through a tunnel, and what its device needs. Pure.
//
// VXLAN is used between two nodes if both offer it, and one of them does not reach the other
// without it. Both ends compute that from the same two offers, so they agree. A peer
// whose direct route has failed its test is left out of the networks that an offer names.
#pragma once
#include "actors/proxy/routes.h"
#include "actors/shared/network/tunnel_offer.h"
#include "runtime/api/helpers/network_settings.h"
#include "runtime/linux/netlink_device.h"

enum { TUNNEL_VXLAN_PORT = 8472, TUNNEL_VXLAN_ID = 84, TUNNEL_WIREGUARD_PORT = 51820 };

typedef struct {
    routes_node_t node;
    tunnel_offer_t offer;               // only if it is of the cluster's kind
    ip_t endpoint;                      // where the tunnel's packets go; may be IP_NONE
    route_state_t route;                // the direct one
    bool is_tunnelled[ROUTES_FAMILIES]; // its pod range of that family
} tunnel_peer_t;

typedef struct {
    tunnel_kind_t kind; // of the device; TUNNEL_NONE: there is none
    const char *device;
    uint16_t port;
    uint32_t mtu;
    routes_node_t self;
    tunnel_offer_t offer;       // of this node, without its key
    const tunnel_peer_t *peers; // those with a tunnelled range, in the order of the view
    size_t peers_len;
    const char *cut_off; // a peer with a blocked route and without an offer; NULL: none
} tunnel_plan_t;

// `node_mtu` is that of the device with the node's address.
tunnel_plan_t tunnel_plan(const routes_view_t *view, pod_network_t setting, uint32_t node_mtu,
                          arena_t *arena);
// Returns the routes to the tunnelled ranges. Without its device, WireGuard's are unreachable, as
// is the rest of the cluster's pod range: no packet of a pod takes the default route.
route_t *tunnel_routes(const tunnel_plan_t *plan, const routes_view_t *view, bool has_device,
                       arena_t *arena, size_t *ret_len);
// Returns the entries of the VXLAN device.
netlink_neighbour_t *tunnel_neighbours(const tunnel_plan_t *plan, arena_t *arena, size_t *ret_len);
// Returns the MAC address of a node's VXLAN device. It follows from the pod range.
netlink_mac_t tunnel_mac_of(const routes_node_t *node);

#define TUNNEL_TABLE "troupe-tunnel" // of nftables, in the family inet
// Returns the input of `nft -f` that replaces the table, or removes it if there is no device.
const char *tunnel_rules(const tunnel_plan_t *plan, const char *pod_ranges, arena_t *arena);
