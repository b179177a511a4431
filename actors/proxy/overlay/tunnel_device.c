#include "actors/proxy/overlay/tunnel_device.h"
#include "runtime/linux/nftables.h"
#include "runtime/linux/program.h"

static err_t delete_others(netlink_t *nl, tunnel_kind_t kind, why_t *why) {
    err_t err = kind == TUNNEL_VXLAN ? ERR_OK : netlink_delete_link(nl, TUNNEL_VXLAN_DEVICE, why);
    if (!err && kind != TUNNEL_WIREGUARD)
        err = netlink_delete_link(nl, TUNNEL_WIREGUARD_DEVICE, why);
    return err;
}

// The alias records what a device was created for. The device is created again if that changes.
static const char *alias_of(const tunnel_plan_t *plan, ip_t local, arena_t *arena) {
    text_t alias = {.arena = arena};
    text_add(&alias, "pods");
    ROUTES_EACH_FAMILY(f) {
        if (plan->self.ranges[f].ip.family == f)
            text_addf(&alias, " %s", cidr_print(arena, plan->self.ranges[f]));
    }
    if (plan->kind == TUNNEL_VXLAN) text_addf(&alias, " at %s", ip_print(arena, local));
    return alias.at;
}

static err_t create(netlink_t *nl, const tunnel_plan_t *plan, ip_t local, why_t *why) {
    if (plan->kind == TUNNEL_WIREGUARD) return netlink_create_wireguard(nl, plan->device, why);
    const netlink_vxlan_t vxlan = {TUNNEL_VXLAN_ID, plan->port, local, tunnel_mac_of(&plan->self)};
    return netlink_create_vxlan(nl, plan->device, &vxlan, why);
}

static err_t raise_device(netlink_t *nl, const tunnel_plan_t *plan, ip_t local, arena_t *arena,
                          why_t *why) {
    const char *alias = alias_of(plan, local, arena);
    netlink_device_t device;
    err_t err = netlink_read_device(nl, plan->device, &device, why);
    if (!err && *device.alias && !streq(device.alias, alias)) {
        err = netlink_delete_link(nl, plan->device, why);
        device = (netlink_device_t){0};
    }
    if (!err && !device.index) err = create(nl, plan, local, why);
    if (!err && (!device.is_up || device.mtu != plan->mtu || !streq(device.alias, alias)))
        err = netlink_raise_device(nl, plan->device, plan->mtu, alias, why);
    return err;
}

err_t tunnel_device_apply(netlink_t *nl, const tunnel_plan_t *plan, bool has_address,
                          arena_t *arena, why_t *why) {
    ip_t local = has_address ? plan->self.address : (ip_t){plan->self.address.family};
    err_t err = delete_others(nl, plan->kind, why);
    if (err || !plan->kind) return err;
    if ((err = raise_device(nl, plan, local, arena, why))) return err;
    // No pod has the first address of a range. It is the source of the node's own packets.
    ROUTES_EACH_FAMILY(f) {
        if (!err && plan->self.ranges[f].ip.family == f)
            err = netlink_add_address(nl, plan->device, plan->self.ranges[f].ip, why);
    }
    if (plan->kind != TUNNEL_VXLAN) return err;
    // Also after an error: IPv4 must work on a device that refuses IPv6.
    size_t len;
    const netlink_neighbour_t *neighbours = tunnel_neighbours(plan, arena, &len);
    return netlink_set_neighbours(nl, plan->device, neighbours, len, why) ? ERR_IO : err;
}

err_t tunnel_device_remove_all(netlink_t *nl, why_t *why) {
    const char *const argv[] = {"nft", "delete", "table", "inet", TUNNEL_TABLE, NULL};
    err_t err = delete_others(nl, TUNNEL_NONE, why);
    if (!err && nftables_has_table("inet", TUNNEL_TABLE) &&
        program_run(argv, NULL, NULL, NULL) != 0)
        return why_set(why, ERR_IO, "`nft delete table inet " TUNNEL_TABLE "` has failed");
    return err;
}
