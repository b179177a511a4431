#include "runtime/linux/arp.h"
#include "runtime/base/clock.h"
#include <arpa/inet.h>
#include <errno.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netinet/if_ether.h>
#include <netpacket/packet.h>
#include <poll.h>
#include <sys/ioctl.h>

enum { PROBES = 3, PROBE_WAIT_MS = 250 };

static uint32_t ip_of(const struct sockaddr *address) {
    return ((const struct sockaddr_in *)(const void *)address)->sin_addr.s_addr;
}

const char *arp_device_for(arena_t *arena, const char *own_ip, const char *ip) {
    uint32_t own = 0, other = 0;
    struct ifaddrs *all = NULL;
    const char *found = NULL;
    if (inet_pton(AF_INET, own_ip, &own) != 1 || inet_pton(AF_INET, ip, &other) != 1 ||
        own == other || getifaddrs(&all))
        return NULL;
    for (const struct ifaddrs *a = all; a && !found; a = a->ifa_next) {
        if (!a->ifa_addr || a->ifa_addr->sa_family != AF_INET || ip_of(a->ifa_addr) != own)
            continue;
        uint32_t mask = ip_of(a->ifa_netmask), host = other & ~mask;
        bool has_arp = !(a->ifa_flags & (IFF_NOARP | IFF_LOOPBACK | IFF_POINTOPOINT));
        if (has_arp && !((own ^ other) & mask) && host && host != ~mask)
            found = arena_strndup(arena, a->ifa_name, strcspn(a->ifa_name, ":"));
    }
    freeifaddrs(all);
    return found;
}

int arp_open(void) { return socket(AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0); }

static err_t broadcast(int fd, const char *device, const char *sender, const char *target,
                       why_t *why) {
    struct ifreq own = {0};
    struct ether_arp request = {.ea_hdr = {htons(ARPHRD_ETHER), htons(ETH_P_IP), ETH_ALEN,
                                           sizeof(struct in_addr), htons(ARPOP_REQUEST)}};
    struct sockaddr_ll to = {.sll_family = AF_PACKET,
                             .sll_protocol = htons(ETH_P_ARP),
                             .sll_ifindex = (int)if_nametoindex(device),
                             .sll_halen = ETH_ALEN};
    snprintf(own.ifr_name, sizeof own.ifr_name, "%s", device);
    if (fd < 0 || ioctl(fd, SIOCGIFHWADDR, &own)) return why_errno(why, errno, "ARP on %s", device);
    memset(to.sll_addr, UINT8_MAX, ETH_ALEN);
    memcpy(request.arp_sha, own.ifr_hwaddr.sa_data, ETH_ALEN);
    inet_pton(AF_INET, sender, request.arp_spa);
    inet_pton(AF_INET, target, request.arp_tpa);
    return sendto(fd, &request, sizeof request, 0, (struct sockaddr *)&to, sizeof to) < 0
               ? why_errno(why, errno, "ARP on %s", device)
               : ERR_OK;
}

err_t arp_announce(int fd, const char *device, const char *ip, why_t *why) {
    return broadcast(fd, device, ip, ip, why);
}

err_t arp_probe(const char *device, const char *ip, why_t *why) {
    CLEANUP(close_fdp) int fd = socket(AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC, htons(ETH_P_ARP));
    struct in_addr wanted = {0};
    inet_pton(AF_INET, ip, &wanted);
    for (int i = 0; i < PROBES; i++) {
        err_t err = broadcast(fd, device, "0.0.0.0", ip, why);
        if (err) return err;
        int64_t end_ms = clock_monotonic_ms() + PROBE_WAIT_MS, left_ms = PROBE_WAIT_MS;
        for (; left_ms > 0 && poll(&(struct pollfd){fd, POLLIN, 0}, 1, (int)left_ms) > 0;
             left_ms = end_ms - clock_monotonic_ms()) {
            struct ether_arp got;
            if (recv(fd, &got, sizeof got, 0) == (ssize_t)sizeof got &&
                !memcmp(got.arp_spa, &wanted, sizeof wanted))
                return why_set(why, ERR_EXISTS, "another machine has the address %s", ip);
        }
    }
    return ERR_OK;
}
