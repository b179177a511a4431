// netlink - the kernel's routes, as far as we own them: marked with a protocol number of ours, so
// that we never touch anybody else's (rtnetlink(7)). Requests are answered by the kernel at once.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"
#include "runtime/format/ip.h"

enum { ROUTE_PROTOCOL = 84, ROUTES_MAX = 20000 }; // not in iproute2's rt_protos

// "10.244.1.0/24 via 172.31.0.2" or "10.96.0.0/16 dev eth0 src 172.31.0.1".
// With both `via` and `device`, the gateway need not be in a network of the device. With neither,
// the destination is unreachable.
typedef struct {
    const char *dst;    // CIDR
    const char *via;    // gateway; "" when the route is on a device
    const char *device; // "" when via says it
    const char *src;    // preferred source; "" when the kernel chooses
} route_t;

typedef struct netlink netlink_t;
err_t netlink_new(netlink_t **ret_netlink, why_t *why) MUST_USE;
void netlink_destroy(netlink_t **nl);
int netlink_fd(const netlink_t *nl);
// Routes in memory, for tests and the simulator; the next `lists` calls of netlink_routes fail.
netlink_t *netlink_fake_new(void) MUST_USE;
void netlink_fake_fail(netlink_t *nl, unsigned lists);
// Our routes in the main table, in the kernel's order; strings live in the arena.
err_t netlink_routes(netlink_t *nl, arena_t *arena, route_t **ret_routes, size_t *ret_len,
                     why_t *why) MUST_USE;
// The same of all other routes. These name their device also if they have a gateway.
err_t netlink_other_routes(netlink_t *nl, arena_t *arena, route_t **ret_routes, size_t *ret_len,
                           why_t *why) MUST_USE;
// How the kernel sends to an address, after all routing rules. All zero: it does not.
typedef struct {
    unsigned device;        // its index
    bool is_of_other_table; // than the main one
} netlink_way_t;
netlink_way_t netlink_way_to(netlink_t *nl, ip_t ip);
// A route with only a gateway replaces one to the same destination. Other routes take precedence
// over it, and leave it in the table.
err_t netlink_add_route(netlink_t *nl, const route_t *route, why_t *why) MUST_USE;
err_t netlink_delete_route(netlink_t *nl, const route_t *route, why_t *why) MUST_USE;
// A network device, with all that is attached to it. One that is not there is no error.
err_t netlink_delete_link(netlink_t *nl, const char *name, why_t *why) MUST_USE;

// An address that the host answers on, but does not send from. The label ("lo:dns") finds it again,
// also after a restart. For IPv4 the device must be "lo". What is there already, or is gone, is no
// error.
err_t netlink_add_local(netlink_t *nl, const char *label, const char *device, const char *ip,
                        why_t *why) MUST_USE;
err_t netlink_delete_local(netlink_t *nl, const char *label, const char *ip, why_t *why) MUST_USE;
// Adds or renews one address on a device. The kernel removes it after `lifetime_s`; 0 removes it
// now.
err_t netlink_hold_address(netlink_t *nl, const char *device, const char *ip, uint32_t lifetime_s,
                           why_t *why) MUST_USE;
// The first address with this label, "" when there is none. In the arena.
const char *netlink_local_of(arena_t *arena, const char *label);
const char **netlink_locals_of(arena_t *arena, const char *label, size_t *ret_len); // all of them

// Returns all addresses of this host. In the arena.
const ip_t *netlink_own_addresses(arena_t *arena, size_t *ret_len);
// The device that has this address, "" when none has. In the arena.
const char *netlink_device_of(arena_t *arena, const char *ip);
