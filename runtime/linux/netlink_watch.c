#include "runtime/linux/netlink_watch.h"
#include <errno.h>
#include <libmnl/libmnl.h>
#include <linux/netfilter/nf_tables.h>
#include <linux/netfilter/nfnetlink.h>
#include <linux/rtnetlink.h>

enum { WATCH_BUFFER_BYTES = 8192, WATCH_READS_MAX = 256 };

int netlink_watch_open(netlink_watch_t what) {
    static const struct {
        int protocol;
        uint32_t groups;
    } watches[] = {[NETLINK_WATCH_ROUTES] = {NETLINK_ROUTE, RTMGRP_IPV4_ROUTE},
                   [NETLINK_WATCH_ADDRESSES] = {NETLINK_ROUTE, RTMGRP_IPV4_IFADDR},
                   [NETLINK_WATCH_ROUTES_AND_ADDRESSES] = {NETLINK_ROUTE,
                                                           RTMGRP_IPV4_ROUTE | RTMGRP_IPV4_IFADDR},
                   [NETLINK_WATCH_NFTABLES] = {NETLINK_NETFILTER, 1U << (NFNLGRP_NFTABLES - 1)},
                   [NETLINK_WATCH_DEVICES_AND_IPV6_ROUTES] = {NETLINK_ROUTE,
                                                              RTMGRP_LINK | RTMGRP_IPV6_ROUTE}};
    struct sockaddr_nl at = {.nl_family = AF_NETLINK, .nl_groups = watches[what].groups};
    CLEANUP(close_fdp)
    int fd = socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, watches[what].protocol);
    return fd >= 0 && bind(fd, (struct sockaddr *)&at, sizeof at) == 0 ? x_steal_fd(&fd) : -1;
}

static void join_group(int fd, int group) {
    if (fd >= 0) setsockopt(fd, SOL_NETLINK, NETLINK_ADD_MEMBERSHIP, &group, sizeof group);
}

void netlink_watch_add_ipv6(int fd, netlink_watch_t what) {
    if (what != NETLINK_WATCH_ROUTES) join_group(fd, RTNLGRP_IPV6_IFADDR);
    if (what != NETLINK_WATCH_ADDRESSES) join_group(fd, RTNLGRP_IPV6_ROUTE);
}

size_t netlink_watch_read(int fd) {
    alignas(struct nlmsghdr) char buf[WATCH_BUFFER_BYTES];
    size_t transactions = 0;
    for (int i = 0; i < WATCH_READS_MAX; i++) {
        int len = (int)recv(fd, buf, sizeof buf, 0);
        if (len < 0 && errno != ENOBUFS) break;
        if (len < 0) transactions = NETLINK_WATCH_MANY;
        for (const struct nlmsghdr *header = (void *)buf; mnl_nlmsg_ok(header, len);
             header = mnl_nlmsg_next(header, &len))
            transactions += header->nlmsg_type == (NFNL_SUBSYS_NFTABLES << 8 | NFT_MSG_NEWGEN);
    }
    return transactions;
}
