// netlink_device - creates tunnels, bridges and veth pairs, and sets their addresses and
// neighbours.
#pragma once
#include "runtime/format/ip.h"
#include "runtime/linux/netlink.h"

enum { NETLINK_MAC_BYTES = 6, NETLINK_ALIAS_MAX = 256 };
typedef struct {
    uint8_t at[NETLINK_MAC_BYTES];
} netlink_mac_t;

typedef struct {
    unsigned index; // 0: there is no such device
    uint32_t mtu;
    bool is_up;
    bool is_bridge, is_veth;
    bool calls_netfilter;          // a bridge: see netlink_filter_bridge
    unsigned peer, bridge;         // indexes; 0: none. The peer may be in another namespace
    char alias[NETLINK_ALIAS_MAX]; // a free text; `ip link` shows it
} netlink_device_t;
err_t netlink_read_device(netlink_t *nl, const char *name, netlink_device_t *ret_device,
                          why_t *why) MUST_USE;
// Sets the MTU and the alias, and brings the device up.
err_t netlink_raise_device(netlink_t *nl, const char *name, uint32_t mtu, const char *alias,
                           why_t *why) MUST_USE;
err_t netlink_lower_device(netlink_t *nl, const char *name, why_t *why) MUST_USE;
// Adds a single address without a route. One that is there already is no error.
err_t netlink_add_address(netlink_t *nl, const char *name, ip_t ip, why_t *why) MUST_USE;
// Adds an address and the route to its network.
err_t netlink_add_network(netlink_t *nl, const char *name, cidr_t address, why_t *why) MUST_USE;

// Unlike the routes of netlink.h it has no mark, so no actor takes it for its own.
err_t netlink_add_default_route(netlink_t *nl, ip_t gateway, why_t *why) MUST_USE;

// The bridge keeps its MAC address when ports come and go.
err_t netlink_create_gateway_bridge(netlink_t *nl, const char *name, netlink_mac_t mac,
                                    why_t *why) MUST_USE;
// Creates a pair. The end `peer` has this MAC address, and is in the network of the process `pid`.
err_t netlink_create_veth(netlink_t *nl, const char *name, const char *peer, netlink_mac_t mac,
                          pid_t pid, why_t *why) MUST_USE;
// Brings a device up as a port of the bridge. With "" it leaves its bridge, and keeps its carrier.
err_t netlink_attach_device(netlink_t *nl, const char *name, const char *bridge,
                            why_t *why) MUST_USE;

// Makes the IPv4 and IPv6 packets between the ports of this bridge pass netfilter, whatever the
// sysctls of br_netfilter say. That module must be loaded to have an effect. Repeated without harm.
err_t netlink_filter_bridge(netlink_t *nl, const char *name, why_t *why) MUST_USE;
// Lets a bridge send a frame back through the port by which it came.
err_t netlink_allow_hairpin(netlink_t *nl, const char *port, why_t *why) MUST_USE;

typedef struct {
    uint32_t id;
    uint16_t port;
    ip_t local; // source of the outer packets
    netlink_mac_t mac;
} netlink_vxlan_t;
// The device learns no addresses from packets.
err_t netlink_create_vxlan(netlink_t *nl, const char *name, const netlink_vxlan_t *vxlan,
                           why_t *why) MUST_USE;
err_t netlink_create_wireguard(netlink_t *nl, const char *name, why_t *why) MUST_USE;

// A permanent entry: `ip` has that MAC address. In the forwarding table of a VXLAN device: frames
// for that MAC address are sent to the machine `ip`.
typedef struct {
    bool is_forwarding;
    netlink_mac_t mac;
    ip_t ip;
} netlink_neighbour_t;
// Makes the device's permanent entries equal to `wanted`.
err_t netlink_set_neighbours(netlink_t *nl, const char *name, const netlink_neighbour_t *wanted,
                             size_t len, why_t *why) MUST_USE;
