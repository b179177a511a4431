#include "runtime/linux/netlink_device.h"
#include "runtime/base/vec.h"
#include "runtime/linux/netlink_request.h"
#include <arpa/inet.h>
#include <errno.h>
#include <linux/veth.h>
#include <net/if.h>

// ---- devices ------------------------------------------------------------------------------------
static struct nlmsghdr *begin_link(netlink_t *nl, char *buf, uint16_t type, uint16_t flags,
                                   struct ifinfomsg link) {
    struct nlmsghdr *request = netlink_begin(nl, buf, type, NLM_F_ACK | flags);
    *(struct ifinfomsg *)mnl_nlmsg_put_extra_header(request, sizeof link) = link;
    return request;
}

static const struct nlattr *find_nested(const struct nlattr *nest, uint16_t type) {
    const struct nlattr *attr;
    if (!nest) return NULL;
    mnl_attr_for_each_nested(attr, nest) if (mnl_attr_get_type(attr) == type) return attr;
    return NULL;
}

static void read_kind(const struct nlattr *info, netlink_device_t *device) {
    const struct nlattr *kind = find_nested(info, IFLA_INFO_KIND);
    device->is_veth = kind && streq(mnl_attr_get_str(kind), "veth");
    device->is_bridge = kind && streq(mnl_attr_get_str(kind), "bridge");
    const struct nlattr *data = device->is_bridge ? find_nested(info, IFLA_INFO_DATA) : NULL;
    const struct nlattr *v4 = find_nested(data, IFLA_BR_NF_CALL_IPTABLES);
    const struct nlattr *v6 = find_nested(data, IFLA_BR_NF_CALL_IP6TABLES);
    device->calls_netfilter = v4 && v6 && mnl_attr_get_u8(v4) && mnl_attr_get_u8(v6);
}

static int on_device(const struct nlmsghdr *header, void *arg) {
    netlink_device_t *device = arg;
    const struct ifinfomsg *link = mnl_nlmsg_get_payload(header);
    const struct nlattr *attrs[IFLA_MAX + 1] = {0};
    netlink_get_attrs(header, sizeof *link, attrs, LENGTH_OF(attrs));
    device->index = (unsigned)link->ifi_index;
    device->is_up = link->ifi_flags & IFF_UP;
    if (attrs[IFLA_MTU]) device->mtu = mnl_attr_get_u32(attrs[IFLA_MTU]);
    if (attrs[IFLA_LINK]) device->peer = mnl_attr_get_u32(attrs[IFLA_LINK]);
    if (attrs[IFLA_MASTER]) device->bridge = mnl_attr_get_u32(attrs[IFLA_MASTER]);
    read_kind(attrs[IFLA_LINKINFO], device);
    if (attrs[IFLA_IFALIAS])
        snprintf(device->alias, sizeof device->alias, "%s", mnl_attr_get_str(attrs[IFLA_IFALIAS]));
    return MNL_CB_OK;
}

err_t netlink_read_device(netlink_t *nl, const char *name, netlink_device_t *ret_device,
                          why_t *why) {
    char buf[NETLINK_REQUEST_BYTES] = {0};
    struct ifinfomsg link = {.ifi_index = (int)if_nametoindex(name)};
    *ret_device = (netlink_device_t){0};
    if (link.ifi_index &&
        netlink_ask(nl, begin_link(nl, buf, RTM_GETLINK, 0, link), on_device, ret_device) < 0)
        return why_errno(why, errno, "read network device %s", name);
    return ERR_OK;
}

err_t netlink_raise_device(netlink_t *nl, const char *name, uint32_t mtu, const char *alias,
                           why_t *why) {
    char buf[NETLINK_REQUEST_BYTES] = {0};
    struct ifinfomsg link = {.ifi_flags = IFF_UP, .ifi_change = IFF_UP};
    struct nlmsghdr *request = begin_link(nl, buf, RTM_SETLINK, 0, link);
    mnl_attr_put_strz(request, IFLA_IFNAME, name);
    mnl_attr_put_u32(request, IFLA_MTU, mtu);
    mnl_attr_put(request, IFLA_IFALIAS, strnlen(alias, NETLINK_ALIAS_MAX - 1), alias);
    if (netlink_ask(nl, request, NULL, NULL) < 0)
        return why_errno(why, errno, "bring up network device %s", name);
    return ERR_OK;
}

err_t netlink_lower_device(netlink_t *nl, const char *name, why_t *why) {
    char buf[NETLINK_REQUEST_BYTES] = {0};
    struct nlmsghdr *request =
        begin_link(nl, buf, RTM_SETLINK, 0, (struct ifinfomsg){.ifi_change = IFF_UP});
    mnl_attr_put_strz(request, IFLA_IFNAME, name);
    if (netlink_ask(nl, request, NULL, NULL) < 0)
        return why_errno(why, errno, "take down network device %s", name);
    return ERR_OK;
}

err_t netlink_attach_device(netlink_t *nl, const char *name, const char *bridge, why_t *why) {
    char buf[NETLINK_REQUEST_BYTES] = {0};
    struct ifinfomsg link = {.ifi_flags = IFF_UP, .ifi_change = IFF_UP};
    struct nlmsghdr *request = begin_link(nl, buf, RTM_SETLINK, 0, link);
    mnl_attr_put_strz(request, IFLA_IFNAME, name);
    mnl_attr_put_u32(request, IFLA_MASTER, *bridge ? if_nametoindex(bridge) : 0);
    if (netlink_ask(nl, request, NULL, NULL) < 0)
        return why_errno(why, errno, "connect network device %s", name);
    return ERR_OK;
}

// It reads first, because each write wakes all programs that watch the devices.
err_t netlink_filter_bridge(netlink_t *nl, const char *name, why_t *why) {
    char buf[NETLINK_REQUEST_BYTES] = {0};
    netlink_device_t device;
    const err_t err = netlink_read_device(nl, name, &device, why);
    if (err || device.calls_netfilter) return err;
    if (!device.is_bridge) return why_set(why, ERR_NOT_FOUND, "there is no bridge %s", name);
    struct nlmsghdr *request =
        begin_link(nl, buf, RTM_NEWLINK, 0, (struct ifinfomsg){.ifi_index = (int)device.index});
    struct nlattr *info = mnl_attr_nest_start(request, IFLA_LINKINFO);
    mnl_attr_put_strz(request, IFLA_INFO_KIND, "bridge");
    struct nlattr *data = mnl_attr_nest_start(request, IFLA_INFO_DATA);
    mnl_attr_put_u8(request, IFLA_BR_NF_CALL_IPTABLES, 1);
    mnl_attr_put_u8(request, IFLA_BR_NF_CALL_IP6TABLES, 1);
    mnl_attr_nest_end(request, data);
    mnl_attr_nest_end(request, info);
    if (netlink_ask(nl, request, NULL, NULL) < 0)
        return why_errno(why, errno, "turn on netfilter for bridge %s", name);
    return ERR_OK;
}

err_t netlink_allow_hairpin(netlink_t *nl, const char *port, why_t *why) {
    char buf[NETLINK_REQUEST_BYTES] = {0};
    const struct ifinfomsg link = {.ifi_family = AF_BRIDGE, .ifi_index = (int)if_nametoindex(port)};
    struct nlmsghdr *request = begin_link(nl, buf, RTM_SETLINK, 0, link);
    struct nlattr *settings = mnl_attr_nest_start(request, IFLA_PROTINFO);
    mnl_attr_put_u8(request, IFLA_BRPORT_MODE, 1);
    mnl_attr_nest_end(request, settings);
    if (netlink_ask(nl, request, NULL, NULL) < 0)
        return why_errno(why, errno, "set the hairpin mode of %s", port);
    return ERR_OK;
}

err_t netlink_add_address(netlink_t *nl, const char *name, ip_t ip, why_t *why) {
    return netlink_add_network(nl, name, (cidr_t){ip, (int)(8 * ip_len(ip))}, why);
}

err_t netlink_add_network(netlink_t *nl, const char *name, cidr_t address, why_t *why) {
    const ip_t ip = address.ip;
    char buf[NETLINK_REQUEST_BYTES] = {0};
    struct nlmsghdr *request =
        netlink_begin(nl, buf, RTM_NEWADDR, NLM_F_ACK | NLM_F_CREATE | NLM_F_EXCL);
    struct ifaddrmsg *about = mnl_nlmsg_put_extra_header(request, sizeof *about);
    about->ifa_family = netlink_family(ip);
    about->ifa_prefixlen = (uint8_t)address.bits;
    about->ifa_index = if_nametoindex(name);
    netlink_put_ip(request, IFA_LOCAL, ip);
    if (ip.family == IP_V6)
        mnl_attr_put_u32(request, IFA_FLAGS,
                         IFA_F_NODAD | (address.bits == 128 ? IFA_F_NOPREFIXROUTE : 0));
    if (ip.family == IP_V4 && address.bits < 31)
        mnl_attr_put_u32(request, IFA_BROADCAST, htonl(ip_to_v4(ip) | UINT32_MAX >> address.bits));
    if (netlink_ask(nl, request, NULL, NULL) < 0 && errno != EEXIST)
        return why_errno(why, errno, "add an address to network device %s", name);
    return ERR_OK;
}

err_t netlink_add_default_route(netlink_t *nl, ip_t gateway, why_t *why) {
    char buf[NETLINK_REQUEST_BYTES] = {0};
    struct nlmsghdr *request = netlink_begin(nl, buf, RTM_NEWROUTE, NLM_F_ACK | NLM_F_CREATE);
    *(struct rtmsg *)mnl_nlmsg_put_extra_header(request, sizeof(struct rtmsg)) =
        (struct rtmsg){.rtm_family = netlink_family(gateway),
                       .rtm_table = RT_TABLE_MAIN,
                       .rtm_protocol = RTPROT_BOOT,
                       .rtm_type = RTN_UNICAST};
    netlink_put_ip(request, RTA_GATEWAY, gateway);
    if (netlink_ask(nl, request, NULL, NULL) < 0)
        return why_errno(why, errno, "add the default route");
    return ERR_OK;
}

// `mac` may be NULL. `vxlan` is NULL for other kinds.
static err_t create(netlink_t *nl, const char *name, const char *kind, const netlink_mac_t *mac,
                    const netlink_vxlan_t *vxlan, why_t *why) {
    char buf[NETLINK_REQUEST_BYTES] = {0};
    struct nlmsghdr *request =
        begin_link(nl, buf, RTM_NEWLINK, NLM_F_CREATE | NLM_F_EXCL, (struct ifinfomsg){0});
    mnl_attr_put_strz(request, IFLA_IFNAME, name);
    if (mac) mnl_attr_put(request, IFLA_ADDRESS, sizeof mac->at, mac->at);
    struct nlattr *info = mnl_attr_nest_start(request, IFLA_LINKINFO);
    mnl_attr_put_strz(request, IFLA_INFO_KIND, kind);
    if (vxlan) {
        struct nlattr *data = mnl_attr_nest_start(request, IFLA_INFO_DATA);
        mnl_attr_put_u32(request, IFLA_VXLAN_ID, vxlan->id);
        mnl_attr_put_u16(request, IFLA_VXLAN_PORT, htons(vxlan->port));
        mnl_attr_put_u8(request, IFLA_VXLAN_LEARNING, 0);
        netlink_put_ip(request, vxlan->local.family == IP_V4 ? IFLA_VXLAN_LOCAL : IFLA_VXLAN_LOCAL6,
                       vxlan->local);
        mnl_attr_nest_end(request, data);
    }
    mnl_attr_nest_end(request, info);
    if (netlink_ask(nl, request, NULL, NULL) < 0)
        return why_errno(why, errno, "create network device %s", name);
    return ERR_OK;
}

err_t netlink_create_vxlan(netlink_t *nl, const char *name, const netlink_vxlan_t *vxlan,
                           why_t *why) {
    return create(nl, name, "vxlan", &vxlan->mac, vxlan, why);
}

err_t netlink_create_wireguard(netlink_t *nl, const char *name, why_t *why) {
    return create(nl, name, "wireguard", NULL, NULL, why);
}

err_t netlink_create_gateway_bridge(netlink_t *nl, const char *name, netlink_mac_t mac,
                                    why_t *why) {
    return create(nl, name, "bridge", &mac, NULL, why);
}

err_t netlink_create_veth(netlink_t *nl, const char *name, const char *peer, netlink_mac_t mac,
                          pid_t pid, why_t *why) {
    char buf[NETLINK_REQUEST_BYTES] = {0};
    struct nlmsghdr *request =
        begin_link(nl, buf, RTM_NEWLINK, NLM_F_CREATE | NLM_F_EXCL, (struct ifinfomsg){0});
    mnl_attr_put_strz(request, IFLA_IFNAME, name);
    struct nlattr *info = mnl_attr_nest_start(request, IFLA_LINKINFO);
    mnl_attr_put_strz(request, IFLA_INFO_KIND, "veth");
    struct nlattr *data = mnl_attr_nest_start(request, IFLA_INFO_DATA);
    struct nlattr *other = mnl_attr_nest_start(request, VETH_INFO_PEER);
    mnl_nlmsg_put_extra_header(request, sizeof(struct ifinfomsg));
    mnl_attr_put_strz(request, IFLA_IFNAME, peer);
    mnl_attr_put(request, IFLA_ADDRESS, sizeof mac.at, mac.at);
    mnl_attr_put_u32(request, IFLA_NET_NS_PID, (uint32_t)pid);
    mnl_attr_nest_end(request, other);
    mnl_attr_nest_end(request, data);
    mnl_attr_nest_end(request, info);
    if (netlink_ask(nl, request, NULL, NULL) < 0)
        return why_errno(why, errno, "create network device %s", name);
    return ERR_OK;
}

// ---- neighbours ---------------------------------------------------------------------------------
typedef struct {
    int index;
    VEC(netlink_neighbour_t) found;
} neighbour_listing_t;

static int on_neighbour(const struct nlmsghdr *header, void *arg) {
    neighbour_listing_t *listing = arg;
    const struct ndmsg *about = mnl_nlmsg_get_payload(header);
    const struct nlattr *attrs[NDA_MAX + 1] = {0};
    if (about->ndm_ifindex != listing->index || !(about->ndm_state & NUD_PERMANENT))
        return MNL_CB_OK;
    netlink_get_attrs(header, sizeof *about, attrs, LENGTH_OF(attrs));
    netlink_neighbour_t entry = {.is_forwarding = about->ndm_family == AF_BRIDGE,
                                 .ip = netlink_get_ip(attrs[NDA_DST])};
    const struct nlattr *mac = attrs[NDA_LLADDR];
    if (entry.ip.family == IP_NONE || !mac || mnl_attr_get_payload_len(mac) != NETLINK_MAC_BYTES)
        return MNL_CB_OK;
    memcpy(entry.mac.at, mnl_attr_get_payload(mac), NETLINK_MAC_BYTES);
    vec_push(&listing->found, entry);
    return MNL_CB_OK;
}

static err_t list_neighbours(netlink_t *nl, uint8_t family, neighbour_listing_t *listing,
                             why_t *why) {
    char buf[NETLINK_REQUEST_BYTES] = {0};
    struct nlmsghdr *request = netlink_begin(nl, buf, RTM_GETNEIGH, NLM_F_DUMP);
    struct ndmsg *about = mnl_nlmsg_put_extra_header(request, sizeof *about);
    about->ndm_family = family;
    return netlink_list(nl, request, on_neighbour, listing, "neighbours", why);
}

static int change_neighbour(netlink_t *nl, int index, const netlink_neighbour_t *entry,
                            uint16_t type, uint16_t flags) {
    char buf[NETLINK_REQUEST_BYTES] = {0};
    struct nlmsghdr *request = netlink_begin(nl, buf, type, NLM_F_ACK | flags);
    struct ndmsg *about = mnl_nlmsg_put_extra_header(request, sizeof *about);
    about->ndm_family = entry->is_forwarding ? AF_BRIDGE : netlink_family(entry->ip);
    about->ndm_ifindex = index;
    about->ndm_state = NUD_PERMANENT;
    about->ndm_flags = entry->is_forwarding ? NTF_SELF : 0;
    netlink_put_ip(request, NDA_DST, entry->ip);
    mnl_attr_put(request, NDA_LLADDR, sizeof entry->mac.at, entry->mac.at);
    return netlink_ask(nl, request, NULL, NULL);
}

static bool is_among(const netlink_neighbour_t *entry, const netlink_neighbour_t *all, size_t len) {
    for (size_t i = 0; i < len; i++)
        if (memcmp(all[i].mac.at, entry->mac.at, NETLINK_MAC_BYTES) == 0 &&
            all[i].is_forwarding == entry->is_forwarding && ip_compare(all[i].ip, entry->ip) == 0)
            return true;
    return false;
}

err_t netlink_set_neighbours(netlink_t *nl, const char *name, const netlink_neighbour_t *wanted,
                             size_t len, why_t *why) {
    neighbour_listing_t listing = {.index = (int)if_nametoindex(name)};
    err_t err = list_neighbours(nl, AF_UNSPEC, &listing, why);
    if (!err) err = list_neighbours(nl, AF_BRIDGE, &listing, why);
    for (size_t i = 0; !err && i < listing.found.len; i++)
        if (!is_among(&listing.found.at[i], wanted, len) &&
            change_neighbour(nl, listing.index, &listing.found.at[i], RTM_DELNEIGH, 0) < 0)
            err = why_errno(why, errno, "delete a neighbour of network device %s", name);
    bool is_listed = !err; // an entry that the kernel refuses must not keep the others out
    for (size_t i = 0; is_listed && i < len; i++)
        if (!is_among(&wanted[i], listing.found.at, listing.found.len) &&
            change_neighbour(nl, listing.index, &wanted[i], RTM_NEWNEIGH,
                             NLM_F_CREATE | NLM_F_REPLACE) < 0)
            err = why_errno(why, errno, "add a neighbour to network device %s", name);
    vec_done(&listing.found);
    return err;
}
