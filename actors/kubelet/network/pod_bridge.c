#include "actors/kubelet/network/pod_bridge.h"
#include "actors/kubelet/network/cni_cache.h"
#include "actors/shared/host/host_repair.h"
#include "runtime/base/fs.h"
#include "runtime/linux/netlink_device.h"
#include <dirent.h>
#include <net/if.h>

// It is always the same, so that the ARP caches of running pods are right for a new bridge.
static const netlink_mac_t gateway_mac = {{0x02, 't', 'r', 'o', 'u', 'p'}};

void pod_bridge_make(const char *bridge, text_t *done) {
    CLEANUP(netlink_destroy) netlink_t *nl = NULL;
    if (netlink_new(&nl, NULL)) return;
    if (!if_nametoindex(bridge) && !netlink_create_gateway_bridge(nl, bridge, gateway_mac, NULL))
        text_addf(done, "created the pods' bridge %s\n", bridge);
    if (netlink_filter_bridge(nl, bridge, NULL)) host_repair_all_bridges(true, done);
}

// The kernel adds the route of an existing address only when its device comes up.
static void restore_addresses(netlink_t *nl, const char *bridge, const cni_link_t *link,
                              text_t *done) {
    err_t err = netlink_lower_device(nl, bridge, NULL);
    if (!err) err = netlink_attach_device(nl, bridge, "", NULL);
    for (size_t i = 0; !err && i < link->gateways_len; i++)
        err = netlink_add_network(nl, bridge, link->gateways[i], NULL);
    if (!err) text_addf(done, "restored the addresses and routes of %s\n", bridge);
}

// The file of an address begins with a line that has the sandbox's id.
static cni_link_t read_link(arena_t *arena, const char *lease, const char *bridge) {
    char id[128];
    if (!fs_read_start(lease, id, sizeof id)) return (cni_link_t){0};
    id[strcspn(id, "\r\n")] = 0;
    return cni_cache_read_link(arena, CNI_CACHE_DIR, id, bridge);
}

void pod_bridge_connect(const char *bridge, const char *run_dir, bool lacks_route, text_t *done) {
    arena_t *arena = done->arena;
    const char *leases = arena_printf(arena, "%s/ipam/troupe", run_dir);
    CLEANUP(netlink_destroy) netlink_t *nl = NULL;
    DIR *dir = !if_nametoindex(bridge) || netlink_new(&nl, NULL) ? NULL : opendir(leases);
    for (const struct dirent *e; dir && (e = readdir(dir));) {
        if (!ip_parse(e->d_name).family) continue;
        const cni_link_t link =
            read_link(arena, arena_printf(arena, "%s/%s", leases, e->d_name), bridge);
        netlink_device_t port;
        if (!link.port || netlink_read_device(nl, link.port, &port, NULL) || !port.index) continue;
        if (lacks_route) restore_addresses(nl, bridge, &link, done);
        lacks_route = false;
        if (!port.bridge && !netlink_attach_device(nl, link.port, bridge, NULL) &&
            !netlink_allow_hairpin(nl, link.port, NULL))
            text_addf(done, "attached the pod at %s to %s again\n", e->d_name, bridge);
    }
    if (dir) closedir(dir);
}
