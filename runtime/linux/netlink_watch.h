// netlink_watch - sockets that become readable when routes, addresses or nftables rules change.
#pragma once
#include "runtime/base/check.h"

typedef enum {
    NETLINK_WATCH_ROUTES, // IPv4, as the addresses
    NETLINK_WATCH_ADDRESSES,
    NETLINK_WATCH_ROUTES_AND_ADDRESSES,
    NETLINK_WATCH_NFTABLES,
    NETLINK_WATCH_DEVICES_AND_IPV6_ROUTES, // each start of a pod changes them
} netlink_watch_t;

// Returns a descriptor that the caller closes, or -1 if the kernel has no such notifications.
int netlink_watch_open(netlink_watch_t what);
// Adds the notifications of IPv6 to a watch of routes or addresses. `fd` may be -1.
void netlink_watch_add_ipv6(int fd, netlink_watch_t what);
// Reads what has arrived. Returns the number of nftables transactions in it, or NETLINK_WATCH_MANY
// if notifications were lost.
size_t netlink_watch_read(int fd);
enum { NETLINK_WATCH_MANY = 1 << 20 };
