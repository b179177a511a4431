#include "runtime/linux/own_address.h"
#include "runtime/base/fs.h"
#include "runtime/format/ip.h"
#include "runtime/linux/netlink.h"
#include <arpa/inet.h>
#include <errno.h>
#include <ifaddrs.h>
#include <linux/ethtool.h>
#include <linux/if_addr.h>
#include <linux/sockios.h>
#include <net/if.h>
#include <sys/ioctl.h>
#include <unistd.h>

// Connecting a datagram socket sends nothing, but chooses the way out (TEST-NET-3, RFC 5737).
static bool of_default_route(char out[static INET_ADDRSTRLEN]) {
    CLEANUP(close_fdp) int fd = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    struct sockaddr_in to = {.sin_family = AF_INET, .sin_port = htons(9)}, from;
    socklen_t from_len = sizeof from;
    inet_pton(AF_INET, "203.0.113.1", &to.sin_addr);
    return fd >= 0 && connect(fd, (struct sockaddr *)&to, sizeof to) == 0 &&
           getsockname(fd, (struct sockaddr *)&from, &from_len) == 0 &&
           inet_ntop(AF_INET, &from.sin_addr, out, INET_ADDRSTRLEN);
}

static bool is_bridge(int fd, const char *device) {
    struct ethtool_drvinfo info = {.cmd = ETHTOOL_GDRVINFO};
    struct ifreq ask = {.ifr_data = (void *)&info};
    snprintf(ask.ifr_name, sizeof ask.ifr_name, "%s", device);
    return ioctl(fd, SIOCETHTOOL, &ask) == 0 && streq(info.driver, "bridge");
}

static bool is_ipv4(const struct ifaddrs *at) {
    return at->ifa_addr && at->ifa_addr->sa_family == AF_INET;
}

own_addresses_t own_addresses(arena_t *arena) {
    CLEANUP(close_fdp) int fd = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    char text[INET_ADDRSTRLEN];
    own_addresses_t found = {.of_route = of_default_route(text) ? arena_strdup(arena, text) : ""};
    struct ifaddrs *all = NULL;
    size_t room = 1;
    if (getifaddrs(&all) < 0) return found;
    for (const struct ifaddrs *at = all; at; at = at->ifa_next) room += is_ipv4(at);
    own_address_t *list = ARENA_ARRAY(arena, own_address_t, room);
    for (const struct ifaddrs *at = all; at; at = at->ifa_next) {
        if (!is_ipv4(at)) continue;
        const struct sockaddr_in *in = (const void *)at->ifa_addr;
        inet_ntop(AF_INET, &in->sin_addr, text, sizeof text);
        bool is_up = (at->ifa_flags & (IFF_UP | IFF_LOOPBACK)) == IFF_UP;
        list[found.len++] =
            (own_address_t){arena_strdup(arena, text), arena_strdup(arena, at->ifa_name),
                            is_up && !is_bridge(fd, at->ifa_name) &&
                                !has_prefix(at->ifa_name, "troupe-")};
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
    const own_addresses_t all = own_addresses(arena);
    for (size_t i = 0; !*all.of_route && i < all.len; i++)
        if (all.at[i].is_usable) return all.at[i].ip;
    return all.of_route;
}

bool own_address_is_local(const char *ip) {
    CLEANUP(close_fdp) int fd = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    struct sockaddr_in at = {.sin_family = AF_INET};
    if (inet_pton(AF_INET, ip, &at.sin_addr) != 1) return false;
    return bind(fd, (struct sockaddr *)&at, sizeof at) == 0 || errno != EADDRNOTAVAIL;
}

// ---- IPv6 ---------------------------------------------------------------------------------------
// A line has the address in 32 hexadecimal digits, then index, prefix length, scope, flags, device.
const char *own_address_choose_ipv6(arena_t *arena, const char *table, const char *device,
                                    const char *present) {
    enum { UNFIT = IFA_F_TEMPORARY | IFA_F_DADFAILED | IFA_F_DEPRECATED };
    const char *best = "";
    int best_rank = -1;
    for (char *rest = arena_strdup(arena, table), *line; (line = strsep(&rest, "\n"));) {
        char digits[33], name[OWN_DEVICE_SIZE];
        unsigned bits, scope, flags;
        ip_t ip = {IP_V6};
        if (sscanf(line, "%32s %*x %x %x %x %15s", digits, &bits, &scope, &flags, name) != 5 ||
            strlen(digits) != 2 * sizeof ip.at || !streq(name, device) || scope || (flags & UNFIT))
            continue;
        for (size_t i = 0; i < sizeof ip.at; i++) sscanf(digits + 2 * i, "%2hhx", &ip.at[i]);
        const char *text = ip_print(arena, ip);
        // An address without a network may be one that moves between machines.
        int rank = 4 * (bits < 128) + 2 * streq(text, present) + !!(flags & IFA_F_PERMANENT);
        if (rank > best_rank || (rank == best_rank && strcmp(text, best) < 0))
            best = text, best_rank = rank;
    }
    return best;
}

const char *own_address_ipv6(arena_t *arena, const char *ipv4, const char *present) {
    enum { TABLE_BYTES_MAX = 1 << 20 };
    text_t table = {.arena = arena};
    if (fs_read("/proc/thread-self/net/if_inet6", TABLE_BYTES_MAX, &table, NULL)) return present;
    return own_address_choose_ipv6(arena, text_str(&table), netlink_device_of(arena, ipv4),
                                   present);
}
