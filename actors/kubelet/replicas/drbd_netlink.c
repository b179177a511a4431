// The numbers are those of the kernel's include/linux/drbd_genl.h, which no package installs.
#include "actors/kubelet/replicas/drbd_netlink.h"
#include "runtime/base/fs.h"
#include "runtime/format/ip.h"
#include <errno.h>
#include <libmnl/libmnl.h>
#include <linux/genetlink.h>

enum { MESSAGE_BYTES = 8192, COMMAND_CONNECT = 10, PROTOCOL_C = 3 };
enum { ATTR_CONTEXT = 2, ATTR_OPTIONS = 5 };
enum { CONTEXT_RESOURCE = 2, CONTEXT_ADDRESS = 3, CONTEXT_PEER_ADDRESS = 4 };
enum {
    NET_SECRET = 1,
    NET_HMAC_ALG = 2,
    NET_VERIFY_ALG = 4,
    NET_CSUMS_ALG = 5,
    NET_PROTOCOL = 6,
    NET_CONNECT_INT = 7,
    NET_TIMEOUT = 8,
    NET_PING_INT = 9,
    NET_PING_TIMEOUT = 10,
    NET_KO_COUNT = 13,
};
// A reply has the result of a change of state, or a code from 101 on.
enum { STATE_CHANGED = 1, CODE_FIRST = 100, CODE_NO_ERROR = 101 };

typedef struct {
    uint32_t minor;
    int32_t code; // the result, in a reply
} drbd_header_t;

typedef struct {
    uint16_t id;    // 0: the module is not loaded
    uint32_t group; // its only multicast group
} drbd_family_t;

static struct nlmsghdr *begin_request(char *buf, uint16_t family, uint8_t command) {
    struct nlmsghdr *header = mnl_nlmsg_put_header(buf);
    header->nlmsg_type = family;
    header->nlmsg_flags = NLM_F_REQUEST;
    struct genlmsghdr *generic = mnl_nlmsg_put_extra_header(header, sizeof *generic);
    *generic = (struct genlmsghdr){.cmd = command, .version = 1};
    return header;
}

// The reply replaces the request. The kernel answers before `send` returns.
static bool ask(int fd, struct nlmsghdr *message) {
    const uint16_t type = message->nlmsg_type;
    if (fd < 0 || send(fd, message, message->nlmsg_len, 0) < 0) return false;
    const int len = (int)recv(fd, message, MESSAGE_BYTES, 0);
    if (len < 0) return false;
    const bool is_complete = mnl_nlmsg_ok(message, len);
    errno = is_complete && message->nlmsg_type == NLMSG_ERROR
                ? -((const struct nlmsgerr *)mnl_nlmsg_get_payload(message))->error
                : EPROTO;
    return is_complete && message->nlmsg_type == type;
}

static uint32_t group_in(const struct nlattr *groups) {
    const struct nlattr *group, *field;
    mnl_attr_for_each_nested(group, groups) {
        mnl_attr_for_each_nested(field, group) {
            if (mnl_attr_get_type(field) == CTRL_ATTR_MCAST_GRP_ID) return mnl_attr_get_u32(field);
        }
    }
    return 0;
}

static drbd_family_t find_family(int fd) {
    alignas(struct nlmsghdr) char buf[MESSAGE_BYTES] = {0};
    struct nlmsghdr *message = begin_request(buf, GENL_ID_CTRL, CTRL_CMD_GETFAMILY);
    mnl_attr_put_strz(message, CTRL_ATTR_FAMILY_NAME, "drbd");
    drbd_family_t family = {0};
    const struct nlattr *attr;
    if (!ask(fd, message)) return family;
    mnl_attr_for_each(attr, message, sizeof(struct genlmsghdr)) {
        if (mnl_attr_get_type(attr) == CTRL_ATTR_FAMILY_ID) family.id = mnl_attr_get_u16(attr);
        if (mnl_attr_get_type(attr) == CTRL_ATTR_MCAST_GROUPS) family.group = group_in(attr);
    }
    return family;
}

static int open_socket(void) {
    return socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, NETLINK_GENERIC);
}

int drbd_netlink_watch(void) {
    CLEANUP(close_fdp) int fd = open_socket();
    const uint32_t group = find_family(fd).group;
    if (!group || setsockopt(fd, SOL_NETLINK, NETLINK_ADD_MEMBERSHIP, &group, sizeof group))
        return -1;
    return x_steal_fd(&fd);
}

// drbdsetup later finds the connection by these bytes.
static void put_address(struct nlmsghdr *message, uint16_t type, const char *ip, uint32_t port) {
    struct sockaddr_storage address = {0};
    const socklen_t len = ip_to_sockaddr(ip_parse(ip), (uint16_t)port, &address);
    mnl_attr_put(message, type, len, &address);
}

// A peer is lost after 3 s without traffic and 3 s without an answer, or when its disk has taken
// 8 times 2.5 s for a write. DRBD wants that time below both intervals. A sync sends only blocks
// whose checksums differ.
static void put_options(struct nlmsghdr *message, const char *secret, bool can_compare) {
    enum { INTERVAL_S = 3, PING_TIMEOUT_TENTHS = 30, TIMEOUT_TENTHS = 25, TIMEOUTS_MAX = 8 };
    struct nlattr *nest = mnl_attr_nest_start(message, ATTR_OPTIONS);
    mnl_attr_put_strz(message, NET_SECRET, secret);
    mnl_attr_put_strz(message, NET_HMAC_ALG, DRBD_CHECKSUM);
    mnl_attr_put_strz(message, NET_CSUMS_ALG, DRBD_CHECKSUM);
    if (can_compare) mnl_attr_put_strz(message, NET_VERIFY_ALG, DRBD_CHECKSUM);
    mnl_attr_put_u32(message, NET_PROTOCOL, PROTOCOL_C);
    mnl_attr_put_u32(message, NET_CONNECT_INT, INTERVAL_S);
    mnl_attr_put_u32(message, NET_PING_INT, INTERVAL_S);
    mnl_attr_put_u32(message, NET_PING_TIMEOUT, PING_TIMEOUT_TENTHS);
    mnl_attr_put_u32(message, NET_TIMEOUT, TIMEOUT_TENTHS);
    mnl_attr_put_u32(message, NET_KO_COUNT, TIMEOUTS_MAX);
    mnl_attr_nest_end(message, nest);
}

err_t drbd_netlink_connect(const char *resource, const Replicas__Link *link, const char *secret,
                           why_t *why) {
    assert(strlen(resource) + strlen(secret) < MESSAGE_BYTES / 2);
    alignas(struct nlmsghdr) char buf[MESSAGE_BYTES] = {0};
    CLEANUP(close_fdp) int fd = open_socket();
    const drbd_family_t family = find_family(fd);
    if (!family.id) return why_errno(why, errno, "find DRBD's netlink interface");
    struct nlmsghdr *message = begin_request(buf, family.id, COMMAND_CONNECT);
    drbd_header_t *header = mnl_nlmsg_put_extra_header(message, sizeof *header);
    header->minor = UINT32_MAX; // none
    struct nlattr *nest = mnl_attr_nest_start(message, ATTR_CONTEXT);
    mnl_attr_put_strz(message, CONTEXT_RESOURCE, resource);
    put_address(message, CONTEXT_ADDRESS, link->address, link->port);
    put_address(message, CONTEXT_PEER_ADDRESS, link->peer_address, link->port);
    mnl_attr_nest_end(message, nest);
    put_options(message, secret, link->can_compare);
    if (!ask(fd, message)) return why_errno(why, errno, "connect DRBD's resource %s", resource);
    const int code = header->code;
    if (code == CODE_NO_ERROR || (code >= STATE_CHANGED && code < CODE_FIRST)) return ERR_OK;
    return why_set(why, ERR_IO, "DRBD refuses to connect with the code %d; `dmesg` may say why",
                   code);
}
