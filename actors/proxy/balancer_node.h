// balancer_node - does this node's share for Services of type LoadBalancer. A part of the proxy
// actor.
//
// It finds the ports that a program of the machine listens on, which no service may take over.
// Announced addresses that the machine has itself count among these, and are left alone. And
// it holds the addresses that this node announces. The kernel answers for them, also while
// Troupe is down. Those of IPv4 are on the loopback device; IPv6 needs them on that of the LAN.
#pragma once
#include "actors/proxy/kept_ports.h"
#include "actors/proxy/own_ports.h"
#include "actors/proxy/rules.h"
#include "runtime/client/informer.h"
#include "runtime/client/recorder.h"
#include "runtime/linux/netlink.h"

#define BALANCER_ADDRESS_LABEL "lo:lb"
enum { BALANCER_NODE_TAGS = 2 };

enum { BALANCER_OTHER_IPS_MAX = 4 }; // of each family; each multiplies the rules of a port
typedef struct {
    const char *at[2 * BALANCER_OTHER_IPS_MAX];
    size_t len;
} balancer_other_ips_t;
// Returns the machine's addresses for the setting loadBalancerAddresses=all, beside those of its
// Node object. In the arena.
balancer_other_ips_t balancer_node_find_other_ips(arena_t *arena, const char *node_ipv4,
                                                  const char *node_ipv6);

typedef struct {
    uint64_t timer_tag; // 0: not started
    recorder_t recorder;
    const own_ports_t *own_ports; // borrowed
    netlink_t *netlink;           // NULL until an address is first changed
    int arp_fd;
    const char *node_ips[IP_V6 + 1]; // by family; borrowed during balancer_node_settle
    map_t taken_ports[IP_V6 + 1];    // by family, as in proxy_objects_t
    kept_ports_t kept;
    bool serves_all_addresses;      // the proxy sets it
    balancer_other_ips_t other_ips; // in `other_ips_arena`
    arena_t other_ips_arena;
    bool is_dirty; // the proxy sets it when such a service or the node's address changes
    bool is_due;   // the timer has rung
    int64_t pause_ms;
    // Addresses whose other ports are closed: by the rules that are being written, and by the
    // kernel.
    map_t closing, closed;
} balancer_node_t;

// Uses BALANCER_NODE_TAGS tags from `first_tag`. The caller passes replies to `recorder`.
void balancer_node_start(balancer_node_t *self, actor_t *me, const char *node,
                         const own_ports_t *own_ports, uint64_t first_tag);
void balancer_node_stop(balancer_node_t *self); // also without a start
bool balancer_node_on_timer(balancer_node_t *self, actor_t *me, uint64_t tag);
// `services` are those of load_balancer_index. Returns true if `taken_ports` or
// `other_ips` have changed. An address is "" if the node has none.
bool balancer_node_settle(balancer_node_t *self, actor_t *me, records_t services,
                          const char *node_ipv4, const char *node_ipv6);

// A node takes an address only after its rules have closed all ports but those of services. The
// first function returns the addresses for the next rules, sorted. The second is called when these
// are written, and returns true if there is more to settle.
const char *const *balancer_node_begin_rules(balancer_node_t *self, arena_t *arena,
                                             records_t services, size_t *ret_len);
bool balancer_node_end_rules(balancer_node_t *self);
// Returns the ports of Gateways that HAProxy has. They are open at announced addresses.
const proxy_listener_t *balancer_node_listeners(arena_t *arena, records_t services,
                                                const char *run_dir, size_t *ret_len);
