#include "cli/cni/pod_link.h"
#include "runtime/base/fs.h"
#include "runtime/linux/netlink_device.h"
#include <errno.h>
#include <fcntl.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <sched.h>
#include <sys/file.h>
#include <sys/random.h>
#include <unistd.h>

static cidr_t gateway_of(const cni_network_t *network) {
    return (cidr_t){ip_add(cidr_masked(network->range).ip, 1), network->range.bits};
}

bool pod_link_is_prepared(const cni_network_t *network) {
    const cidr_t gateway = gateway_of(network);
    struct ifaddrs *all;
    bool has_gateway = false;
    if (fs_number_after("/proc/sys/net/ipv4/ip_forward", "") != 1 || getifaddrs(&all)) return false;
    for (const struct ifaddrs *a = all; a; a = a->ifa_next)
        has_gateway |=
            streq(a->ifa_name, network->bridge) && (a->ifa_flags & IFF_UP) &&
            !ip_compare(ip_from_sockaddr(a->ifa_addr), gateway.ip) &&
            __builtin_popcount(ip_to_v4(ip_from_sockaddr(a->ifa_netmask))) == gateway.bits;
    freeifaddrs(all);
    return has_gateway;
}

// ---- the address --------------------------------------------------------------------------------
static bool write_all(const char *path, int flags, const char *text) {
    CLEANUP(close_fdp) int fd = open(path, O_WRONLY | O_CLOEXEC | flags, 0644);
    return fd >= 0 && write(fd, text, strlen(text)) == (ssize_t)strlen(text);
}

// Returns IP_NONE if all are in use, or the folder cannot be written.
static ip_t reserve_address(arena_t *arena, const cni_network_t *network, const cni_pod_t *pod) {
    const char *last_path = arena_printf(arena, "%s/last_reserved_ip.0", network->leases);
    const char *owner = arena_printf(arena, "%s\r\n%s", pod->id, pod->device);
    CLEANUP(close_fdp)
    int lock = open(arena_printf(arena, "%s/lock", network->leases), O_RDONLY | O_CLOEXEC);
    char last[sizeof "255.255.255.255"];
    if (lock < 0 || flock(lock, LOCK_EX)) return (ip_t){0};
    (void)fs_read_start(last_path, last, sizeof last);
    const ip_t first = cni_next_address(network->range, ip_parse(last));
    ip_t ip = first;
    do {
        const char *name = ip_print(arena, ip);
        const char *path = arena_printf(arena, "%s/%s", network->leases, name);
        if (write_all(path, O_CREAT | O_EXCL, owner)) {
            (void)write_all(last_path, O_CREAT | O_TRUNC, name);
            return ip;
        }
        if (errno != EEXIST) {
            (void)unlink(path); // an empty file would reserve the address for good
            break;
        }
        ip = cni_next_address(network->range, ip);
    } while (ip_compare(ip, first));
    return (ip_t){0};
}

// ---- the link -----------------------------------------------------------------------------------
typedef struct {
    const cni_network_t *network;
    const cni_pod_t *pod;
    cidr_t address;
    char port[IF_NAMESIZE]; // the end of the link that is on the bridge
    netlink_t *outside, *inside;
} pod_link_t;

static err_t enter(int netns, why_t *why) {
    return setns(netns, CLONE_NEWNET) ? why_errno(why, errno, "enter a network namespace") : ERR_OK;
}

static err_t add_port(arena_t *arena, pod_link_t *l, why_t *why) {
    enum { LOCAL_UNICAST = 2 };
    netlink_mac_t mac;
    uint32_t number;
    if (getrandom(&mac, sizeof mac, 0) < 0 || getrandom(&number, sizeof number, 0) < 0)
        return why_errno(why, errno, "get random numbers");
    *mac.at = LOCAL_UNICAST;
    (void)snprintf(l->port, sizeof l->port, "veth%08x", number);
    err_t err = netlink_create_veth(l->inside, l->pod->device, l->port, mac, getpid(), why);
    // A node takes no routes from its pods.
    (void)write_all(arena_printf(arena, "/proc/sys/net/ipv6/conf/%s/accept_ra", l->port), 0, "0");
    if (!err) err = netlink_raise_device(l->outside, l->port, l->network->mtu, "", why);
    if (!err) err = netlink_attach_device(l->outside, l->port, l->network->bridge, why);
    return err ? err : netlink_allow_hairpin(l->outside, l->port, why);
}

// With arp_notify, the link announces its address when it comes up. An earlier pod may have had it.
static err_t configure_pod(arena_t *arena, const pod_link_t *l, why_t *why) {
    const char *device = l->pod->device;
    (void)write_all(arena_printf(arena, "/proc/sys/net/ipv4/conf/%s/arp_notify", device), 0, "1");
    (void)write_all(arena_printf(arena, "/proc/sys/net/ipv6/conf/%s/accept_dad", device), 0, "0");
    err_t err = netlink_add_network(l->inside, device, l->address, why);
    if (!err) err = netlink_raise_device(l->inside, device, l->network->mtu, "", why);
    return err ? err : netlink_add_default_route(l->inside, gateway_of(l->network).ip, why);
}

static err_t connect_pod(arena_t *arena, pod_link_t *l, why_t *why) {
    CLEANUP(close_fdp) int own = open("/proc/self/ns/net", O_RDONLY | O_CLOEXEC);
    CLEANUP(close_fdp) int pod = open(l->pod->netns, O_RDONLY | O_CLOEXEC);
    if (own < 0 || pod < 0) return why_errno(why, errno, "open %s", l->pod->netns);
    err_t err = netlink_new(&l->outside, why);
    if (!err) err = enter(pod, why);
    if (!err) err = netlink_new(&l->inside, why);
    if (!err) err = enter(own, why);
    if (!err) err = add_port(arena, l, why);
    if (!err) err = enter(pod, why);
    return err ? err : configure_pod(arena, l, why);
}

// After a failure the runtime calls DEL, which frees the address.
err_t pod_link_add(arena_t *arena, const cni_network_t *network, const cni_pod_t *pod, text_t *out,
                   why_t *why) {
    pod_link_t l = {network, pod, {reserve_address(arena, network, pod), network->range.bits}};
    if (!l.address.ip.family) return why_set(why, ERR_UNAVAILABLE, "no address is free");
    const err_t err = connect_pod(arena, &l, why);
    netlink_destroy(&l.outside);
    netlink_destroy(&l.inside);
    if (err) return ERR_IO;
    json_addf(
        out,
        "{'cniVersion':'0.4.0','interfaces':[{'name':'%s'},{'name':'%s'},{'name':'%s',"
        "'sandbox':'%s'}],'ips':[{'version':'4','interface':2,'address':'%s','gateway':'%s'}],"
        "'routes':[{'dst':'0.0.0.0/0'}],'dns':{}}",
        network->bridge, l.port, pod->device, pod->netns, cidr_print(arena, l.address),
        ip_print(arena, gateway_of(network).ip));
    return ERR_OK;
}
