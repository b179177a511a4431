#include "runtime/linux/neighbours.h"
#include "runtime/format/ip.h"
#include <errno.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netinet/icmp6.h>
#include <netinet/if_ether.h>
#include <netpacket/packet.h>
#include <poll.h>
#include <sys/ioctl.h>

enum { PROBES = 3, PROBE_WAIT_MS = 250, PACKETS_MAX = 1000 };

// ---- the device ---------------------------------------------------------------------------------
// DHCPv6 gives addresses without a prefix; their network is a /64.
static cidr_t subnet_of(const struct ifaddrs *a) {
    ip_t mask = ip_from_sockaddr(a->ifa_netmask);
    cidr_t subnet = {ip_from_sockaddr(a->ifa_addr), 0};
    for (size_t i = 0; i < sizeof mask.at; i++) subnet.bits += __builtin_popcount(mask.at[i]);
    if (subnet.bits == 128) subnet.bits = 64;
    return cidr_masked(subnet);
}

static bool is_host_of(cidr_t subnet, ip_t ip) {
    return cidr_contains(subnet, ip) && ip_compare(ip, subnet.ip) &&
           (ip.family == IP_V6 || cidr_contains(subnet, ip_add(ip, 1)));
}

const char *neighbours_device_for(arena_t *arena, const char *own_ip, const char *ip) {
    ip_t own = ip_parse(own_ip), other = ip_parse(ip);
    struct ifaddrs *all = NULL;
    const char *found = NULL;
    if (!own.family || !ip_compare(own, other) || getifaddrs(&all)) return NULL;
    for (const struct ifaddrs *a = all; a && !found; a = a->ifa_next) {
        bool has_neighbours = !(a->ifa_flags & (IFF_NOARP | IFF_LOOPBACK | IFF_POINTOPOINT));
        if (has_neighbours && !ip_compare(ip_from_sockaddr(a->ifa_addr), own) &&
            is_host_of(subnet_of(a), other))
            found = arena_strndup(arena, a->ifa_name, strcspn(a->ifa_name, ":"));
    }
    freeifaddrs(all);
    return found;
}

static bool read_mac(int fd, const char *device, uint8_t ret_mac[static ETH_ALEN]) {
    struct ifreq own = {0};
    snprintf(own.ifr_name, sizeof own.ifr_name, "%s", device);
    if (fd < 0 || ioctl(fd, SIOCGIFHWADDR, &own)) return false;
    memcpy(ret_mac, own.ifr_hwaddr.sa_data, ETH_ALEN);
    return true;
}

// ---- IPv4 ---------------------------------------------------------------------------------------
static err_t send_arp(int fd, const char *device, ip_t sender, ip_t target, why_t *why) {
    struct ether_arp request = {.ea_hdr = {htons(ARPHRD_ETHER), htons(ETH_P_IP), ETH_ALEN,
                                           sizeof(struct in_addr), htons(ARPOP_REQUEST)}};
    struct sockaddr_ll to = {.sll_family = AF_PACKET,
                             .sll_protocol = htons(ETH_P_ARP),
                             .sll_ifindex = (int)if_nametoindex(device),
                             .sll_halen = ETH_ALEN};
    memset(to.sll_addr, UINT8_MAX, ETH_ALEN);
    memcpy(request.arp_spa, sender.at, sizeof request.arp_spa);
    memcpy(request.arp_tpa, target.at, sizeof request.arp_tpa);
    bool is_sent = read_mac(fd, device, request.arp_sha) &&
                   sendto(fd, &request, sizeof request, 0, (struct sockaddr *)&to, sizeof to) >= 0;
    return is_sent ? ERR_OK : why_errno(why, errno, "ARP on %s", device);
}

// A second device of this machine on the same segment answers for all of its addresses.
static bool is_own_mac(const uint8_t mac[static ETH_ALEN]) {
    struct ifaddrs *all = NULL;
    bool is_own = false;
    if (getifaddrs(&all)) return false;
    for (const struct ifaddrs *a = all; a; a = a->ifa_next)
        is_own |= a->ifa_addr && a->ifa_addr->sa_family == AF_PACKET &&
                  !memcmp(((const struct sockaddr_ll *)(const void *)a->ifa_addr)->sll_addr, mac,
                          ETH_ALEN);
    freeifaddrs(all);
    return is_own;
}

// Reads one packet. ERR_EXISTS: another machine has the address. ERR_NOT_FOUND: none is waiting.
static err_t read_arp(int fd, ip_t ip) {
    struct ether_arp got;
    const ssize_t len = recv(fd, &got, sizeof got, MSG_DONTWAIT);
    if (len < 0) return ERR_NOT_FOUND;
    return len == (ssize_t)sizeof got && !memcmp(got.arp_spa, ip.at, sizeof got.arp_spa) &&
                   !is_own_mac(got.arp_sha)
               ? ERR_EXISTS
               : ERR_OK;
}

// ---- IPv6 ---------------------------------------------------------------------------------------
typedef struct {
    struct nd_neighbor_advert head; // a solicitation has the same form
    struct nd_opt_hdr option;
    uint8_t mac[ETH_ALEN];
} neighbour_packet_t;

// Neighbours accept only packets that no router has forwarded.
static int open_discovery(void) {
    int fd = socket(AF_INET6, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, IPPROTO_ICMPV6);
    const int hops = UINT8_MAX, loops = 0;
    if (fd >= 0) setsockopt(fd, IPPROTO_IPV6, IPV6_MULTICAST_HOPS, &hops, sizeof hops);
    if (fd >= 0) setsockopt(fd, IPPROTO_IPV6, IPV6_MULTICAST_LOOP, &loops, sizeof loops);
    return fd;
}

// An advertisement goes to all nodes, a solicitation to the group of the address's last 3 bytes.
static err_t send_discovery(int fd, const char *device, uint8_t type, ip_t ip, why_t *why) {
    enum { GROUP_FROM = 13 };
    bool advertises = type == ND_NEIGHBOR_ADVERT;
    neighbour_packet_t packet = {
        .option = {advertises ? ND_OPT_TARGET_LINKADDR : ND_OPT_SOURCE_LINKADDR, 1}};
    packet.head.nd_na_type = type;
    packet.head.nd_na_flags_reserved = advertises ? ND_NA_FLAG_OVERRIDE : 0;
    memcpy(&packet.head.nd_na_target, ip.at, sizeof ip.at);
    ip_t group = ip_parse(advertises ? "ff02::1" : "ff02::1:ff00:0");
    if (!advertises) memcpy(group.at + GROUP_FROM, ip.at + GROUP_FROM, sizeof ip.at - GROUP_FROM);
    struct sockaddr_in6 to = {.sin6_family = AF_INET6, .sin6_scope_id = if_nametoindex(device)};
    memcpy(&to.sin6_addr, group.at, sizeof group.at);
    bool is_sent = read_mac(fd, device, packet.mac) &&
                   sendto(fd, &packet, sizeof packet, 0, (struct sockaddr *)&to, sizeof to) >= 0;
    return is_sent ? ERR_OK : why_errno(why, errno, "neighbour discovery on %s", device);
}

// As read_arp.
static err_t read_discovery(int fd, ip_t ip) {
    struct nd_neighbor_advert got;
    const ssize_t len = recv(fd, &got, sizeof got, MSG_DONTWAIT);
    if (len < 0) return ERR_NOT_FOUND;
    return len == (ssize_t)sizeof got && got.nd_na_type == ND_NEIGHBOR_ADVERT &&
                   !memcmp(&got.nd_na_target, ip.at, sizeof ip.at)
               ? ERR_EXISTS
               : ERR_OK;
}

// ---- both ---------------------------------------------------------------------------------------
err_t neighbours_announce(int *arp_fd, const char *device, const char *ip, why_t *why) {
    ip_t own = ip_parse(ip);
    if (own.family == IP_V6) {
        CLEANUP(close_fdp) int fd = open_discovery();
        return send_discovery(fd, device, ND_NEIGHBOR_ADVERT, own, why);
    }
    if (*arp_fd < 0) *arp_fd = socket(AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    return send_arp(*arp_fd, device, own, own, why);
}

static bool has_carrier(int fd, const char *device) {
    struct ifreq own = {0};
    snprintf(own.ifr_name, sizeof own.ifr_name, "%s", device);
    return ioctl(fd, SIOCGIFFLAGS, &own) || own.ifr_flags & IFF_RUNNING;
}

// Pods and other networks must not answer. The socket receives nothing before it is bound.
static int bind_to_device(int fd, const char *device, bool is_ipv6) {
    const struct sockaddr_ll own = {.sll_family = AF_PACKET,
                                    .sll_protocol = htons(ETH_P_ARP),
                                    .sll_ifindex = (int)if_nametoindex(device)};
    return is_ipv6 ? setsockopt(fd, SOL_SOCKET, SO_BINDTODEVICE, device, (socklen_t)strlen(device))
                   : bind(fd, (const struct sockaddr *)&own, sizeof own);
}

err_t neighbours_watch(int *fd, const char *device, const char *ip, why_t *why) {
    const ip_t wanted = ip_parse(ip);
    const bool is_ipv6 = wanted.family == IP_V6;
    bool is_claimed = false;
    if (*fd < 0) *fd = is_ipv6 ? open_discovery() : socket(AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (*fd < 0 || bind_to_device(*fd, device, is_ipv6))
        return why_errno(why, errno, "listen on %s", device);
    if (!has_carrier(*fd, device)) return why_set(why, ERR_UNAVAILABLE, "%s has no link", device);
    err_t err = ERR_OK;
    for (int i = 0; err != ERR_NOT_FOUND && i < PACKETS_MAX; i++) {
        err = is_ipv6 ? read_discovery(*fd, wanted) : read_arp(*fd, wanted);
        is_claimed |= err == ERR_EXISTS;
    }
    err = is_ipv6 ? send_discovery(*fd, device, ND_NEIGHBOR_SOLICIT, wanted, why)
                  : send_arp(*fd, device, (ip_t){IP_V4}, wanted, why);
    return is_claimed ? why_set(why, ERR_EXISTS, "another machine has the address %s", ip) : err;
}

err_t neighbours_probe(const char *device, const char *ip, why_t *why) {
    CLEANUP(close_fdp) int fd = -1;
    err_t err = neighbours_watch(&fd, device, ip, why);
    for (int i = 0; !err && i < PROBES; i++) {
        (void)poll(NULL, 0, PROBE_WAIT_MS);
        err = neighbours_watch(&fd, device, ip, why);
    }
    return err;
}
