#include "runtime/linux/own_address.h"
#include "runtime/base/fs.h"
#include "runtime/format/ip.h"
#include "runtime/linux/netlink.h"
#include <errno.h>
#include <ifaddrs.h>
#include <linux/ethtool.h>
#include <linux/if_addr.h>
#include <linux/sockios.h>
#include <net/if.h>
#include <netinet/in.h>
#include <sys/ioctl.h>
#include <unistd.h>

// ---- IPv6 ---------------------------------------------------------------------------------------
typedef struct {
    const char *ip;
    char device[OWN_DEVICE_SIZE];
    unsigned bits, flags;
} own_ipv6_t;

// Returns NULL if the kernel has no IPv6.
static char *read_ipv6_table(arena_t *arena) {
    enum { TABLE_BYTES_MAX = 1 << 20 };
    text_t table = {.arena = arena};
    return fs_read("/proc/thread-self/net/if_inet6", TABLE_BYTES_MAX, &table, NULL)
               ? NULL
               : arena_strdup(arena, text_str(&table));
}

// Reads lines up to the next lasting global address. A line has the address in 32 hexadecimal
// digits, then index, prefix length, scope, flags, device.
static bool next_lasting(arena_t *arena, char **rest, own_ipv6_t *ret) {
    enum { UNFIT = IFA_F_TEMPORARY | IFA_F_DADFAILED | IFA_F_DEPRECATED };
    for (char *line; (line = strsep(rest, "\n"));) {
        char digits[33];
        unsigned scope;
        ip_t ip = {IP_V6};
        if (sscanf(line, "%32s %*x %x %x %x %15s", digits, &ret->bits, &scope, &ret->flags,
                   ret->device) != 5 ||
            strlen(digits) != 2 * sizeof ip.at || scope || (ret->flags & UNFIT))
            continue;
        for (size_t i = 0; i < sizeof ip.at; i++) sscanf(digits + 2 * i, "%2hhx", &ip.at[i]);
        ret->ip = ip_print(arena, ip);
        return true;
    }
    return false;
}

const char *own_address_choose_ipv6(arena_t *arena, const char *table, const char *device,
                                    const char *present) {
    const char *best = "";
    int best_rank = -1;
    own_ipv6_t one;
    for (char *rest = arena_strdup(arena, table); next_lasting(arena, &rest, &one);) {
        // An address without a network may be one that moves between machines.
        int rank =
            4 * (one.bits < 128) + 2 * streq(one.ip, present) + !!(one.flags & IFA_F_PERMANENT);
        if (streq(one.device, device) &&
            (rank > best_rank || (rank == best_rank && strcmp(one.ip, best) < 0)))
            best = one.ip, best_rank = rank;
    }
    return best;
}

const char *own_address_ipv6(arena_t *arena, const char *ipv4, const char *present) {
    const char *table = read_ipv6_table(arena);
    return table ? own_address_choose_ipv6(arena, table, netlink_device_of(arena, ipv4), present)
                 : present;
}

// No socket can listen on an address while the kernel checks that it is unique.
static bool is_lasting(arena_t *arena, const char *table, const char *ip) {
    own_ipv6_t one;
    for (char *rest = arena_strdup(arena, table); next_lasting(arena, &rest, &one);)
        if (streq(one.ip, ip)) return !(one.flags & IFA_F_TENTATIVE);
    return false;
}

// The kernel's choice of a source is of no use here: it may be temporary, or of another device.
static const char *of_default_route_ipv6(arena_t *arena) {
    netlink_t *netlink = NULL;
    route_t *routes;
    size_t len = 0;
    why_t why;
    if (netlink_new(&netlink, &why) || netlink_other_routes(netlink, arena, &routes, &len, &why))
        len = 0;
    netlink_destroy(&netlink);
    for (size_t i = 0; i < len; i++)
        if (streq(routes[i].dst, "::/0") && *routes[i].device)
            return own_address_choose_ipv6(arena, or_empty(read_ipv6_table(arena)),
                                           routes[i].device, routes[i].src);
    return "";
}

// ---- both families ------------------------------------------------------------------------------
#define FAR_ADDRESS "203.0.113.1" // TEST-NET-3 of RFC 5737

// Connecting a datagram socket sends nothing, but chooses the way out.
static const char *of_default_route(arena_t *arena, ip_family_t family) {
    if (family == IP_V6) return of_default_route_ipv6(arena);
    struct sockaddr_storage to, from;
    socklen_t len = ip_to_sockaddr(ip_parse(FAR_ADDRESS), 9, &to), from_len = sizeof from;
    CLEANUP(close_fdp) int fd = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    bool has_route = fd >= 0 && connect(fd, (struct sockaddr *)&to, len) == 0 &&
                     getsockname(fd, (struct sockaddr *)&from, &from_len) == 0;
    return has_route ? ip_print(arena, ip_from_sockaddr((struct sockaddr *)&from)) : "";
}

static bool is_bridge(int fd, const char *device) {
    struct ethtool_drvinfo info = {.cmd = ETHTOOL_GDRVINFO};
    struct ifreq ask = {.ifr_data = (void *)&info};
    snprintf(ask.ifr_name, sizeof ask.ifr_name, "%s", device);
    return ioctl(fd, SIOCETHTOOL, &ask) == 0 && streq(info.driver, "bridge");
}

// If the interface of the default route has lost its address, the kernel borrows any other source,
// also that of the pods' bridge. A bridge is the machine's own only if the route leaves by it.
static bool is_borrowed_source(int fd, const char *device) {
    if (has_prefix(device, "troupe-")) return true;
    if (!is_bridge(fd, device)) return false;
    netlink_t *netlink = NULL;
    why_t why;
    if (netlink_new(&netlink, &why)) return false;
    const unsigned out = netlink_way_to(netlink, ip_parse(FAR_ADDRESS)).device;
    netlink_destroy(&netlink);
    return out && out != if_nametoindex(device);
}

static int prefix_bits(const struct sockaddr *netmask) {
    const ip_t mask = ip_from_sockaddr(netmask);
    int bits = 0;
    for (size_t i = 0; i < ip_len(mask); i++) bits += __builtin_popcount(mask.at[i]);
    return bits;
}

own_addresses_t own_addresses(arena_t *arena, ip_family_t family) {
    CLEANUP(close_fdp) int fd = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    own_addresses_t found = {.of_route = of_default_route(arena, family)};
    const char *table = or_empty(family == IP_V6 ? read_ipv6_table(arena) : NULL);
    struct ifaddrs *all = NULL;
    size_t room = 1;
    if (getifaddrs(&all) < 0) return found;
    for (const struct ifaddrs *at = all; at; at = at->ifa_next) room++;
    own_address_t *list = ARENA_ARRAY(arena, own_address_t, room);
    for (const struct ifaddrs *at = all; at; at = at->ifa_next) {
        ip_t ip = ip_from_sockaddr(at->ifa_addr);
        if (ip.family != family) continue;
        const char *text = ip_print(arena, ip);
        if (family == IP_V6 && !is_lasting(arena, table, text)) continue;
        bool is_up = (at->ifa_flags & (IFF_UP | IFF_LOOPBACK)) == IFF_UP;
        list[found.len++] = (own_address_t){text, arena_strdup(arena, at->ifa_name),
                                            is_up && !is_bridge(fd, at->ifa_name) &&
                                                !has_prefix(at->ifa_name, "troupe-"),
                                            prefix_bits(at->ifa_netmask)};
        if (family == IP_V4 && streq(text, found.of_route) && is_borrowed_source(fd, at->ifa_name))
            found.of_route = "";
    }
    freeifaddrs(all);
    found.at = list;
    return found;
}

const own_address_t *own_addresses_find(const own_addresses_t *all, const char *ip) {
    for (size_t i = 0; i < all->len; i++)
        if (streq(all->at[i].ip, ip)) return &all->at[i];
    return NULL;
}

const char *own_address(arena_t *arena) {
    for (ip_family_t family = IP_V4; family <= IP_V6; family++) {
        const own_addresses_t all = own_addresses(arena, family);
        if (*all.of_route && !own_address_is_link_local(all.of_route)) return all.of_route;
        for (size_t i = 0; i < all.len; i++)
            if (all.at[i].is_usable && !own_address_is_link_local(all.at[i].ip))
                return all.at[i].ip;
    }
    return "";
}

bool own_address_is_link_local(const char *ip) {
    return has_prefix(ip, "169.254.") || has_prefix(ip, "fe80:");
}

bool own_address_is_local(const char *ip) {
    struct sockaddr_storage at;
    socklen_t len = ip_to_sockaddr(ip_parse(ip), 0, &at);
    CLEANUP(close_fdp) int fd = len ? socket(at.ss_family, SOCK_DGRAM | SOCK_CLOEXEC, 0) : -1;
    return len && (bind(fd, (struct sockaddr *)&at, len) == 0 || errno != EADDRNOTAVAIL);
}

bool own_address_has_free_port(uint16_t port) {
    CLEANUP(close_fdp) int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    int on = 1;
    struct sockaddr_in at = {.sin_family = AF_INET, .sin_port = htons(port)};
    // As servers do: connections of an earlier one that are not over yet do not count.
    return fd < 0 || setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) < 0 ||
           bind(fd, (struct sockaddr *)&at, sizeof at) == 0;
}
