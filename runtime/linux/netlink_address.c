// netlink_address - adds, removes and lists the addresses of this machine. See netlink.h.
#include "runtime/base/hash.h"
#include "runtime/base/vec.h"
#include "runtime/linux/netlink_request.h"
#include <errno.h>
#include <ifaddrs.h>
#include <net/if.h>

// An IPv6 address has no label. Its metric stands for it, and has no effect without a route.
static uint32_t metric_of(const char *label) {
    return (uint32_t)hash_fnv64a(label, strlen(label)) >> 1;
}

// ---- changing -----------------------------------------------------------------------------------
typedef struct {
    const char *device, *label, *ip; // label NULL: none
    uint32_t lifetime_s;             // 0: for ever
} netlink_address_t;

// A deprecated IPv6 address is never the source of packets that leave the host, nor is an IPv4
// address with the scope of the host.
static void put_address(struct nlmsghdr *request, const netlink_address_t *a, ip_t ip) {
    struct ifaddrmsg *about = mnl_nlmsg_put_extra_header(request, sizeof *about);
    about->ifa_family = netlink_family(ip);
    about->ifa_prefixlen = (uint8_t)(8 * ip_len(ip));
    about->ifa_scope = a->label ? RT_SCOPE_HOST : RT_SCOPE_UNIVERSE;
    about->ifa_index = if_nametoindex(a->device);
    netlink_put_ip(request, IFA_LOCAL, ip);
    struct ifa_cacheinfo life = {.ifa_valid = a->lifetime_s ? a->lifetime_s : UINT32_MAX};
    if (ip.family == IP_V4) {
        life.ifa_prefered = life.ifa_valid;
        if (a->label) mnl_attr_put_strz(request, IFA_LABEL, a->label);
    } else {
        mnl_attr_put_u32(request, IFA_FLAGS, IFA_F_NODAD | IFA_F_NOPREFIXROUTE);
        if (a->label) mnl_attr_put_u32(request, IFA_RT_PRIORITY, metric_of(a->label));
    }
    mnl_attr_put(request, IFA_CACHEINFO, sizeof life, &life);
}

static err_t change(netlink_t *nl, const netlink_address_t *a, uint16_t type, uint16_t flags,
                    why_t *why) {
    char buf[NETLINK_REQUEST_BYTES] = {0};
    ip_t ip = ip_parse(a->ip);
    if (!ip.family) return why_set(why, ERR_BAD_REQUEST, "\"%s\" is no IP address", a->ip);
    struct nlmsghdr *request = netlink_begin(nl, buf, type, NLM_F_ACK | flags);
    put_address(request, a, ip);
    if (netlink_ask(nl, request, NULL, NULL) < 0 && errno != EEXIST && errno != EADDRNOTAVAIL)
        return why_errno(why, errno, "%s address %s of the device %s",
                         type == RTM_NEWADDR ? "add" : "delete", a->ip, a->device);
    return ERR_OK;
}

err_t netlink_hold_address(netlink_t *nl, const char *device, const char *ip, uint32_t lifetime_s,
                           why_t *why) {
    const netlink_address_t address = {device, NULL, ip, lifetime_s};
    return lifetime_s ? change(nl, &address, RTM_NEWADDR, NLM_F_CREATE | NLM_F_REPLACE, why)
                      : change(nl, &address, RTM_DELADDR, 0, why);
}

err_t netlink_add_local(netlink_t *nl, const char *label, const char *device, const char *ip,
                        why_t *why) {
    return change(nl, &(netlink_address_t){device, label, ip}, RTM_NEWADDR,
                  NLM_F_CREATE | NLM_F_EXCL, why);
}

err_t netlink_delete_local(netlink_t *nl, const char *label, const char *ip, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *device = ip_is_v6(ip) ? netlink_device_of(&arena, ip) : "lo";
    return *device ? change(nl, &(netlink_address_t){device, label, ip}, RTM_DELADDR, 0, why)
                   : ERR_OK;
}

// ---- listing ------------------------------------------------------------------------------------
typedef struct {
    const char *label;
    arena_t *arena;
    VEC(const char *) found;
} address_listing_t;

static int on_address(const struct nlmsghdr *header, void *arg) {
    address_listing_t *listing = arg;
    const struct nlattr *attrs[IFA_MAX + 1] = {0};
    netlink_get_attrs(header, sizeof(struct ifaddrmsg), attrs, LENGTH_OF(attrs));
    bool has_label = attrs[IFA_LABEL]
                         ? streq(mnl_attr_get_str(attrs[IFA_LABEL]), listing->label)
                         : attrs[IFA_RT_PRIORITY] && mnl_attr_get_u32(attrs[IFA_RT_PRIORITY]) ==
                                                         metric_of(listing->label);
    if (has_label)
        vec_push(&listing->found, ip_print(listing->arena, netlink_get_ip(attrs[IFA_ADDRESS])));
    return MNL_CB_OK;
}

const char **netlink_locals_of(arena_t *arena, const char *label, size_t *ret_len) {
    enum { TRIES = 8 }; // a list fails if an address changes meanwhile
    address_listing_t listing = {label, arena};
    netlink_t *nl = NULL;
    why_t why;
    (void)!netlink_new(&nl, &why);
    for (int i = 0; nl && i < TRIES; i++) {
        char buf[NETLINK_REQUEST_BYTES] = {0};
        struct nlmsghdr *request = netlink_begin(nl, buf, RTM_GETADDR, NLM_F_DUMP);
        mnl_nlmsg_put_extra_header(request, sizeof(struct ifaddrmsg)); // all families
        vec_reset(&listing.found);
        if (!netlink_list(nl, request, on_address, &listing, "addresses", &why)) break;
    }
    netlink_destroy(&nl);
    const char **found = ARENA_ARRAY(arena, const char *, listing.found.len + 1);
    for (*ret_len = 0; *ret_len < listing.found.len; ++*ret_len)
        found[*ret_len] = listing.found.at[*ret_len];
    vec_done(&listing.found);
    return found;
}

const char *netlink_local_of(arena_t *arena, const char *label) {
    size_t len;
    return or_empty(netlink_locals_of(arena, label, &len)[0]);
}

const ip_t *netlink_own_addresses(arena_t *arena, size_t *ret_len) {
    struct ifaddrs *all;
    size_t cap = 1;
    *ret_len = 0;
    if (getifaddrs(&all) != 0) return NULL;
    for (struct ifaddrs *one = all; one; one = one->ifa_next) cap++;
    ip_t *found = ARENA_ARRAY(arena, ip_t, cap);
    for (struct ifaddrs *one = all; one; one = one->ifa_next) {
        found[*ret_len] = ip_from_sockaddr(one->ifa_addr);
        *ret_len += found[*ret_len].family != IP_NONE;
    }
    freeifaddrs(all);
    return found;
}

const char *netlink_device_of(arena_t *arena, const char *ip) {
    ip_t wanted = ip_parse(ip);
    struct ifaddrs *all, *one;
    const char *found = "";
    if (wanted.family == IP_NONE || getifaddrs(&all) != 0) return found;
    for (one = all; one && !found[0]; one = one->ifa_next)
        if (ip_compare(ip_from_sockaddr(one->ifa_addr), wanted) == 0)
            found = arena_strdup(arena, one->ifa_name);
    freeifaddrs(all);
    return found;
}
