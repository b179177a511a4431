#include "actors/proxy/policy/policy_kernel.h"
#include "actors/proxy/policy/policy_render.h"
#include "actors/shared/host/host_check.h"
#include "runtime/linux/netlink_device.h"
#include "runtime/linux/nftables.h"
#include <errno.h>
#include <fcntl.h>
#include <ifaddrs.h>
#include <libmnl/libmnl.h>
#include <linux/netfilter.h>
#include <linux/netfilter/nf_tables.h>
#include <linux/netfilter/nfnetlink.h>
#include <unistd.h>

enum { BUFFER_BYTES = 8192, READS_MAX = 1024 };
#define NFT_TYPE(message) (NFNL_SUBSYS_NFTABLES << 8 | (message))

// The kernel prepares the first part of a dump while it receives the request, so nothing blocks.
bool policy_kernel_has_rules(void) {
    alignas(struct nlmsghdr) char buf[BUFFER_BYTES] = {0};
    CLEANUP(nftables_close_socket)
    int fd = socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, NETLINK_NETFILTER);
    struct nlmsghdr *header = mnl_nlmsg_put_header(buf);
    header->nlmsg_type = NFT_TYPE(NFT_MSG_GETRULE);
    header->nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP;
    struct nfgenmsg *general = mnl_nlmsg_put_extra_header(header, sizeof *general);
    general->nfgen_family = NFPROTO_INET;
    mnl_attr_put_strz(header, NFTA_RULE_TABLE, POLICY_TABLE_NAME);
    mnl_attr_put_strz(header, NFTA_RULE_CHAIN, POLICY_INGRESS_CHAIN);
    return fd >= 0 && send(fd, buf, header->nlmsg_len, 0) > 0 &&
           recv(fd, buf, sizeof buf, 0) >= (ssize_t)sizeof *header &&
           header->nlmsg_type == NFT_TYPE(NFT_MSG_NEWRULE);
}

// Notifications about tables, chains, rules, sets and elements all begin with the table's name.
static bool is_about_table(const struct nlmsghdr *header) {
    size_t len = sizeof(struct nfgenmsg) + MNL_ATTR_HDRLEN + sizeof POLICY_TABLE_NAME;
    if (mnl_nlmsg_get_payload_len(header) < len) return false;
    const struct nlattr *first = mnl_nlmsg_get_payload_offset(header, sizeof(struct nfgenmsg));
    return mnl_attr_get_type(first) == NFTA_TABLE_NAME &&
           memcmp(mnl_attr_get_payload(first), POLICY_TABLE_NAME, sizeof POLICY_TABLE_NAME) == 0;
}

void policy_kernel_read_commits(int fd, policy_commits_t *commits) {
    alignas(struct nlmsghdr) char buf[BUFFER_BYTES];
    for (int i = 0; i < READS_MAX; i++) {
        int len = (int)recv(fd, buf, sizeof buf, 0);
        if (len < 0 && errno != ENOBUFS) break;
        commits->has_gap |= len < 0;
        for (const struct nlmsghdr *header = (void *)buf; mnl_nlmsg_ok(header, len);
             header = mnl_nlmsg_next(header, &len)) {
            bool is_end = header->nlmsg_type == NFT_TYPE(NFT_MSG_NEWGEN);
            commits->commits += is_end && commits->is_touched;
            commits->is_touched = !is_end && (commits->is_touched || is_about_table(header));
        }
    }
}

static bool has_address(const struct sockaddr *address, ip_t ip) {
    if (!address || address->sa_family != (ip.family == IP_V4 ? AF_INET : AF_INET6)) return false;
    size_t offset = ip.family == IP_V4 ? offsetof(struct sockaddr_in, sin_addr)
                                       : offsetof(struct sockaddr_in6, sin6_addr);
    return memcmp((const char *)address + offset, ip.at, ip_len(ip)) == 0;
}

const char *policy_kernel_find_bridge(arena_t *arena, const char *pod_range) {
    cidr_t range;
    struct ifaddrs *all;
    const char *found = NULL;
    if (!cidr_parse(pod_range, &range) || getifaddrs(&all) != 0) return NULL;
    ip_t gateway = ip_add(cidr_masked(range).ip, 1);
    for (const struct ifaddrs *one = all; one && !found; one = one->ifa_next)
        if (has_address(one->ifa_addr, gateway) && !strpbrk(one->ifa_name, "\"*\\:"))
            found = arena_strdup(arena, one->ifa_name);
    freeifaddrs(all);
    return found;
}

static bool turn_on(const char *name) {
    if (host_switch_read(name) > 0) return true;
    CLEANUP(free_charp) char *path = host_switch_path(name);
    CLEANUP(close_fdp) int fd = open(path, O_WRONLY | O_CLOEXEC);
    return fd >= 0 && write(fd, "1\n", 2) == 2;
}

// Pods have link-local IPv6 addresses also in a cluster without IPv6.
bool policy_kernel_filter_bridge(const char *bridge) {
    CLEANUP(netlink_destroy) netlink_t *netlink = NULL;
    if (!host_module_is_loaded(HOST_MODULE_BR_NETFILTER)) return false;
    if (!bridge || (!netlink_new(&netlink, NULL) && !netlink_filter_bridge(netlink, bridge, NULL)))
        return true;
    return turn_on("net.bridge.bridge-nf-call-iptables") &&
           turn_on("net.bridge.bridge-nf-call-ip6tables");
}
