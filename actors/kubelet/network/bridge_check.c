#include "actors/kubelet/network/bridge_check.h"
#include "runtime/base/text.h"
#include "runtime/linux/netlink_device.h"
#include <dirent.h>
#include <fnmatch.h>
#include <net/if.h>

#define POD_DEVICES "veth????????" // as the CNI plugin names them

static const host_finding_t detached = {
    .name = "PodsUnreachable",
    .severity = HOST_WARNING,
    .message = "the pods' bridge was deleted, so running pods have no network",
    .cure = "sudo troupe node stop; sudo troupe down; sudo troupe up -d"};

// The test sandbox of a start brings the bridge up, and only that makes the kernel add its route.
static host_finding_t unrouted(arena_t *arena, const char *bridge) {
    return (host_finding_t){
        .name = "PodsUnreachable",
        .severity = HOST_WARNING,
        .message = "the pods' bridge is down or has lost its address or route, so pods have no "
                   "network",
        .cure = arena_printf(arena, "sudo troupe down; sudo ip link set %s down; sudo troupe up -d",
                             bridge)};
}

typedef struct {
    size_t attached, loose; // to the bridge; to none
} bridge_ports_t;

static bridge_ports_t count_ports(unsigned bridge) {
    bridge_ports_t ports = {0};
    netlink_t *netlink = NULL;
    struct if_nameindex *all = netlink_new(&netlink, NULL) ? NULL : if_nameindex();
    for (const struct if_nameindex *at = all; at && at->if_name; at++) {
        netlink_device_t device;
        if (fnmatch(POD_DEVICES, at->if_name, 0) ||
            netlink_read_device(netlink, at->if_name, &device, NULL) || !device.index)
            continue;
        ports.attached += bridge && device.bridge == bridge;
        ports.loose += !device.bridge;
    }
    if (all) if_freenameindex(all);
    netlink_destroy(&netlink);
    return ports;
}

// The plugin host-local keeps a file for each address of a pod.
static size_t count_pods(const char *run_dir, ip_family_t family) {
    CLEANUP(free_charp) char *path = str_printf("%s/ipam/troupe", run_dir);
    DIR *dir = opendir(path);
    size_t count = 0;
    for (const struct dirent *e; dir && (e = readdir(dir));)
        count += ip_parse(e->d_name).family == family;
    if (dir) closedir(dir);
    return count;
}

// Any range counts: the bridge keeps an earlier one until its pods have ended.
static const route_t *find_route(const host_facts_t *facts, const char *bridge,
                                 ip_family_t family) {
    for (size_t i = 0; i < facts->routes_len; i++) {
        const route_t *route = &facts->routes[i];
        if (streq(route->device, bridge) && cidr_parse_family(route->dst) == family &&
            !has_prefix(route->dst, "fe80:"))
            return route;
    }
    return NULL;
}

// Returns true if the kernel does not use the bridge's route for the address of a pod.
static bool is_diverted(const route_t *route, unsigned bridge) {
    enum { FIRST_POD = 2 };
    netlink_t *netlink = NULL;
    cidr_t range;
    if (!cidr_parse(route->dst, &range) || netlink_new(&netlink, NULL)) return false;
    unsigned device = netlink_way_to(netlink, ip_add(range.ip, FIRST_POD)).device;
    netlink_destroy(&netlink);
    return device != bridge;
}

static host_finding_t diverted(arena_t *arena, const host_needs_t *needs, const route_t *route) {
    const ip_family_t family = cidr_parse_family(route->dst);
    const char *range =
        cidr_parse_family(needs->pod_range) == family ? needs->pod_range : route->dst;
    return (host_finding_t){
        .name = "PodsUnreachable",
        .severity = HOST_WARNING,
        .message = "another route, as of a VPN, takes the packets for this node's pods",
        .cure =
            arena_printf(arena,
                         "`sudo ip%s rule add to %s lookup main priority 1`, also at each boot. "
                         "If this warning stays, delete the narrower route within %s",
                         family == IP_V6 ? " -6" : "", range, route->dst)};
}

void bridge_check_run(bridge_check_t *self, const host_needs_t *needs, const host_facts_t *facts,
                      const char *run_dir, arena_t *arena, host_findings_t *findings) {
    if (is_empty(needs->node_range) && is_empty(needs->node_range_ipv6)) return;
    ip_family_t family = is_empty(needs->node_range) ? IP_V6 : IP_V4;
    unsigned index = if_nametoindex(needs->bridge);
    const route_t *route = find_route(facts, needs->bridge, family);
    const bool is_routed = route != NULL;
    if (route && index && is_diverted(route, index) && count_ports(index).attached) {
        if (self->was_broken) host_findings_add(findings, diverted(arena, needs, route));
        *self = (bridge_check_t){.was_broken = true};
        return;
    }
    if (is_routed && index == self->sound_index) return;
    const bridge_ports_t ports = count_ports(index);
    const host_finding_t down = unrouted(arena, needs->bridge);
    const host_finding_t *fault = ports.attached && !is_routed ? &down : NULL;
    // Loose devices alone may be those of another program.
    if (ports.loose && ports.attached < count_pods(run_dir, family)) fault = &detached;
    if (fault && self->was_broken) host_findings_add(findings, *fault);
    *self = (bridge_check_t){.sound_index = fault ? 0 : index,
                             .was_broken = fault != NULL,
                             .needs_repair = fault != NULL,
                             .lacks_route = !is_routed};
}
