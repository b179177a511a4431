#include "runtime/linux/netlink.h"
#include "runtime/base/vec.h"
#include "runtime/linux/netlink_request.h"
#include <errno.h>
#include <net/if.h>

enum { BUFFER_BYTES = 32 * 1024 }; // the kernel fills a dump up to 32 KiB at a time
enum { IPV6_METRIC = 1 };          // IPv6 would share the traffic among routes with the same metric

struct netlink {
    struct mnl_socket *socket; // NULL: a fake
    uint32_t sequence;
    VEC(route_t) routes; // of a fake; texts are owned
    unsigned failures;   // of a fake: so many lists fail
};

// ---- routes in memory --------------------------------------------------------------------------

netlink_t *netlink_fake_new(void) { return NEW(netlink_t); }
void netlink_fake_fail(netlink_t *nl, unsigned lists) { nl->failures = lists; }

static void fake_delete(netlink_t *nl, const char *dst) {
    for (size_t i = 0; i < nl->routes.len; i++) {
        route_t route = nl->routes.at[i];
        if (!streq(route.dst, dst)) continue;
        vec_remove(&nl->routes, i);
        free((char *)route.dst);
        free((char *)route.via);
        free((char *)route.device);
        free((char *)route.src);
        return;
    }
}

static void fake_add(netlink_t *nl, const route_t *route) {
    fake_delete(nl, route->dst);
    vec_push(&nl->routes, ((route_t){str_dup(route->dst), str_dup(route->via),
                                     str_dup(route->device), str_dup(route->src)}));
}

static err_t fake_list(netlink_t *nl, arena_t *arena, route_t **ret_routes, size_t *ret_len,
                       why_t *why) {
    if (nl->failures) {
        nl->failures--;
        return why_set(why, ERR_UNAVAILABLE, "list routes: interrupted");
    }
    *ret_routes = arena_dup(arena, nl->routes.at, nl->routes.len * sizeof *nl->routes.at);
    *ret_len = nl->routes.len;
    return ERR_OK;
}

// ---- life --------------------------------------------------------------------------------------

static err_t open_socket(struct mnl_socket **ret_socket, why_t *why) {
    struct mnl_socket *socket = mnl_socket_open2(NETLINK_ROUTE, SOCK_CLOEXEC);
    if (!socket) return why_errno(why, errno, "open a netlink socket");
    if (mnl_socket_bind(socket, 0, MNL_SOCKET_AUTOPID) < 0) {
        int code = errno;
        mnl_socket_close(socket);
        return why_errno(why, code, "bind a netlink socket");
    }
    *ret_socket = socket;
    return ERR_OK;
}

// A list that ended in the middle (routes changed meanwhile: EINTR) leaves answers behind, and the
// kernel refuses the next one (EBUSY): the old socket is of no more use.
static void renew_socket(netlink_t *nl) {
    struct mnl_socket *socket;
    why_t why;
    if (open_socket(&socket, &why)) return; // the next list fails again, and tries this again
    mnl_socket_close(nl->socket);
    nl->socket = socket;
}

err_t netlink_new(netlink_t **ret_netlink, why_t *why) {
    struct mnl_socket *socket;
    err_t err = open_socket(&socket, why);
    if (err) return err;
    netlink_t *nl = NEW(netlink_t);
    nl->socket = socket;
    *ret_netlink = nl;
    return ERR_OK;
}

void netlink_destroy(netlink_t **p) {
    netlink_t *nl = x_steal(p);
    if (!nl) return;
    if (nl->socket) mnl_socket_close(nl->socket);
    while (nl->routes.len) fake_delete(nl, nl->routes.at[0].dst);
    vec_done(&nl->routes);
    free(nl);
}

int netlink_fd(const netlink_t *nl) { return mnl_socket_get_fd(nl->socket); }

// ---- asking ------------------------------------------------------------------------------------

struct nlmsghdr *netlink_begin(netlink_t *nl, char *buf, uint16_t type, uint16_t flags) {
    struct nlmsghdr *header = mnl_nlmsg_put_header(buf);
    header->nlmsg_type = type;
    header->nlmsg_flags = NLM_F_REQUEST | flags;
    header->nlmsg_seq = ++nl->sequence;
    return header;
}

void netlink_put_ip(struct nlmsghdr *request, uint16_t type, ip_t ip) {
    if (ip.family != IP_NONE) mnl_attr_put(request, type, ip_len(ip), ip.at);
}

ip_t netlink_get_ip(const struct nlattr *attr) {
    size_t len = attr ? mnl_attr_get_payload_len(attr) : 0;
    ip_t ip = {.family = len == 4 ? IP_V4 : len == 16 ? IP_V6 : IP_NONE};
    if (ip.family != IP_NONE) memcpy(ip.at, mnl_attr_get_payload(attr), len);
    return ip;
}

void netlink_get_attrs(const struct nlmsghdr *header, size_t offset, const struct nlattr **attrs,
                       size_t len) {
    const struct nlattr *attr;
    mnl_attr_for_each(attr, header, offset) if (mnl_attr_get_type(attr) < len)
        attrs[mnl_attr_get_type(attr)] = attr;
}

int netlink_ask(netlink_t *nl, const struct nlmsghdr *request, mnl_cb_t each, void *arg) {
    char buf[BUFFER_BYTES];
    if (mnl_socket_sendto(nl->socket, request, request->nlmsg_len) < 0) return -1;
    int code;
    do {
        ssize_t got = mnl_socket_recvfrom(nl->socket, buf, sizeof buf);
        if (got < 0) return -1;
        code = mnl_cb_run(buf, (size_t)got, request->nlmsg_seq, mnl_socket_get_portid(nl->socket),
                          each, arg);
    } while (code > MNL_CB_STOP);
    return code;
}

err_t netlink_list(netlink_t *nl, const struct nlmsghdr *request, mnl_cb_t each, void *arg,
                   const char *what, why_t *why) {
    if (netlink_ask(nl, request, each, arg) >= 0) return ERR_OK;
    err_t err = why_errno(why, errno, "list %s", what);
    renew_socket(nl);
    return err;
}

// ---- listing -----------------------------------------------------------------------------------

typedef struct {
    arena_t *arena;
    bool wants_others; // instead of ours
    VEC(route_t) found;
} listing_t;

static bool is_link_local(ip_t ip) {
    return ip.family == IP_V6 && ip.at[0] == 0xfe && (ip.at[1] & 0xc0) == 0x80;
}

static int on_route(const struct nlmsghdr *header, void *arg) {
    listing_t *listing = arg;
    arena_t *arena = listing->arena;
    const struct rtmsg *rtm = mnl_nlmsg_get_payload(header);
    const struct nlattr *attrs[RTA_MAX + 1] = {0};
    if ((rtm->rtm_protocol != ROUTE_PROTOCOL) != listing->wants_others ||
        (rtm->rtm_family != AF_INET && rtm->rtm_family != AF_INET6) ||
        (rtm->rtm_flags & RTM_F_CLONED) || rtm->rtm_table != RT_TABLE_MAIN ||
        listing->found.len >= ROUTES_MAX)
        return MNL_CB_OK;
    netlink_get_attrs(header, sizeof *rtm, attrs, LENGTH_OF(attrs));
    cidr_t dst = {netlink_get_ip(attrs[RTA_DST]), rtm->rtm_dst_len};
    dst.ip.family = rtm->rtm_family == AF_INET ? IP_V4 : IP_V6;
    if (is_link_local(dst.ip)) return MNL_CB_OK; // each device has one
    char name[IF_NAMESIZE] = "";
    ip_t via = netlink_get_ip(attrs[RTA_GATEWAY]);
    bool needs_device =
        via.family == IP_NONE || (rtm->rtm_flags & RTNH_F_ONLINK) || is_link_local(via);
    if ((needs_device || listing->wants_others) && attrs[RTA_OIF] && rtm->rtm_type == RTN_UNICAST)
        if_indextoname(mnl_attr_get_u32(attrs[RTA_OIF]), name);
    route_t route = {.dst = cidr_print(arena, dst),
                     .via = ip_print(arena, via),
                     .device = arena_strdup(arena, name),
                     .src = ip_print(arena, netlink_get_ip(attrs[RTA_PREFSRC]))};
    vec_push(&listing->found, route);
    return MNL_CB_OK;
}

static err_t list_routes(netlink_t *nl, bool wants_others, arena_t *arena, route_t **ret_routes,
                         size_t *ret_len, why_t *why) {
    char buf[NETLINK_REQUEST_BYTES] = {0};
    struct nlmsghdr *request = netlink_begin(nl, buf, RTM_GETROUTE, NLM_F_DUMP);
    mnl_nlmsg_put_extra_header(request, sizeof(struct rtmsg)); // all families
    listing_t listing = {.arena = arena, .wants_others = wants_others};
    err_t err = netlink_list(nl, request, on_route, &listing, "routes", why);
    if (!err) {
        *ret_routes =
            arena_dup(arena, listing.found.at, listing.found.len * sizeof *listing.found.at);
        *ret_len = listing.found.len;
    }
    vec_done(&listing.found);
    return err;
}

err_t netlink_routes(netlink_t *nl, arena_t *arena, route_t **ret_routes, size_t *ret_len,
                     why_t *why) {
    if (!nl->socket) return fake_list(nl, arena, ret_routes, ret_len, why);
    return list_routes(nl, false, arena, ret_routes, ret_len, why);
}

err_t netlink_other_routes(netlink_t *nl, arena_t *arena, route_t **ret_routes, size_t *ret_len,
                           why_t *why) {
    *ret_routes = NULL;
    *ret_len = 0;
    return nl->socket ? list_routes(nl, true, arena, ret_routes, ret_len, why) : ERR_OK;
}

static int on_found_route(const struct nlmsghdr *header, void *arg) {
    netlink_way_t *way = arg;
    const struct rtmsg *rtm = mnl_nlmsg_get_payload(header);
    const struct nlattr *attrs[RTA_MAX + 1] = {0};
    netlink_get_attrs(header, sizeof(struct rtmsg), attrs, LENGTH_OF(attrs));
    if (attrs[RTA_OIF]) way->device = mnl_attr_get_u32(attrs[RTA_OIF]);
    way->is_of_other_table = rtm->rtm_table != RT_TABLE_MAIN && rtm->rtm_table != RT_TABLE_LOCAL;
    return MNL_CB_OK;
}

netlink_way_t netlink_way_to(netlink_t *nl, ip_t ip) {
    char buf[NETLINK_REQUEST_BYTES] = {0};
    struct nlmsghdr *request = netlink_begin(nl, buf, RTM_GETROUTE, NLM_F_ACK);
    struct rtmsg *rtm = mnl_nlmsg_put_extra_header(request, sizeof *rtm);
    netlink_way_t way = {0};
    rtm->rtm_flags = RTM_F_LOOKUP_TABLE;
    rtm->rtm_family = netlink_family(ip);
    rtm->rtm_dst_len = (uint8_t)(8 * ip_len(ip));
    netlink_put_ip(request, RTA_DST, ip);
    (void)netlink_ask(nl, request, on_found_route, &way);
    return way;
}

// ---- changing ----------------------------------------------------------------------------------

static err_t change(netlink_t *nl, const route_t *route, uint16_t type, uint16_t flags,
                    why_t *why) {
    char buf[NETLINK_REQUEST_BYTES] = {0};
    cidr_t dst;
    ip_t via = ip_parse(route->via);
    if (!cidr_parse(route->dst, &dst))
        return why_set(why, ERR_BAD_REQUEST, "route to \"%s\": not a CIDR", route->dst);
    if (route->via[0] && via.family != dst.ip.family)
        return why_set(why, ERR_BAD_REQUEST,
                       "route to %s: gateway \"%s\" is no address of its family", route->dst,
                       route->via);
    struct nlmsghdr *request = netlink_begin(nl, buf, type, NLM_F_ACK | flags);
    struct rtmsg *rtm = mnl_nlmsg_put_extra_header(request, sizeof *rtm);
    rtm->rtm_family = netlink_family(dst.ip);
    rtm->rtm_dst_len = dst.bits;
    rtm->rtm_table = RT_TABLE_MAIN;
    rtm->rtm_protocol = ROUTE_PROTOCOL;
    rtm->rtm_type = route->via[0] || route->device[0] ? RTN_UNICAST : RTN_UNREACHABLE;
    rtm->rtm_scope = route->device[0] && !route->via[0] ? RT_SCOPE_LINK : RT_SCOPE_UNIVERSE;
    if (via.family == IP_V4 && route->device[0]) rtm->rtm_flags = RTNH_F_ONLINK;
    netlink_put_ip(request, RTA_DST, dst.ip);
    netlink_put_ip(request, RTA_GATEWAY, via);
    netlink_put_ip(request, RTA_PREFSRC, ip_parse(route->src));
    if (dst.ip.family == IP_V6) mnl_attr_put_u32(request, RTA_PRIORITY, IPV6_METRIC);
    if (route->device[0]) {
        unsigned index = if_nametoindex(route->device);
        if (!index && type == RTM_DELROUTE) return ERR_OK; // it was deleted with its device
        if (!index)
            return why_errno(why, errno, "route to %s: device %s", route->dst, route->device);
        mnl_attr_put_u32(request, RTA_OIF, index);
    }
    if (netlink_ask(nl, request, NULL, NULL) < 0 && !(type == RTM_DELROUTE && errno == ESRCH))
        return why_errno(why, errno, "%s route to %s via %s",
                         type == RTM_NEWROUTE ? "add" : "delete", route->dst,
                         route->via[0] ? route->via : route->device);
    return ERR_OK;
}

err_t netlink_add_route(netlink_t *nl, const route_t *route, why_t *why) {
    if (!nl->socket) {
        fake_add(nl, route);
        return ERR_OK;
    }
    uint16_t replaces = route->via[0] && !route->device[0] ? NLM_F_REPLACE : 0;
    return change(nl, route, RTM_NEWROUTE, NLM_F_CREATE | replaces, why);
}

err_t netlink_delete_route(netlink_t *nl, const route_t *route, why_t *why) {
    if (!nl->socket) {
        fake_delete(nl, route->dst);
        return ERR_OK;
    }
    return change(nl, route, RTM_DELROUTE, 0, why);
}

err_t netlink_delete_link(netlink_t *nl, const char *name, why_t *why) {
    char buf[BUFFER_BYTES];
    unsigned index = if_nametoindex(name);
    if (!index) return ERR_OK;
    struct nlmsghdr *request = netlink_begin(nl, buf, RTM_DELLINK, NLM_F_ACK);
    struct ifinfomsg *link = mnl_nlmsg_put_extra_header(request, sizeof *link);
    link->ifi_index = (int)index;
    if (netlink_ask(nl, request, NULL, NULL) < 0)
        return why_errno(why, errno, "delete network device %s", name);
    return ERR_OK;
}
