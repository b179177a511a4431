#include "runtime/linux/nftables.h"
#include <arpa/inet.h>
#include <libmnl/libmnl.h>
#include <linux/netfilter.h>
#include <linux/netfilter/nf_tables.h>
#include <linux/netfilter/nfnetlink.h>

enum { BUFFER_BYTES = 4096 };

static int find_flags(const struct nlattr *attr, void *ret_flags) {
    if (mnl_attr_get_type(attr) == NFTA_TABLE_FLAGS)
        *(uint32_t *)ret_flags = ntohl(mnl_attr_get_u32(attr));
    return MNL_CB_OK;
}

// The kernel has answered when the call to send returns.
static bool get_table(const char *family, const char *name, uint32_t *ret_flags) {
    _Alignas(struct nlmsghdr) char buffer[BUFFER_BYTES];
    struct mnl_socket *socket = mnl_socket_open2(NETLINK_NETFILTER, SOCK_CLOEXEC | SOCK_NONBLOCK);
    if (!socket) return false;
    struct nlmsghdr *message = mnl_nlmsg_put_header(buffer);
    message->nlmsg_type = NFNL_SUBSYS_NFTABLES << 8 | NFT_MSG_GETTABLE;
    message->nlmsg_flags = NLM_F_REQUEST;
    struct nfgenmsg *header = mnl_nlmsg_put_extra_header(message, sizeof *header);
    header->nfgen_family = streq(family, "ip")    ? NFPROTO_IPV4
                           : streq(family, "ip6") ? NFPROTO_IPV6
                                                  : NFPROTO_INET;
    mnl_attr_put_strz(message, NFTA_TABLE_NAME, name);
    bool is_there = mnl_socket_sendto(socket, message, message->nlmsg_len) > 0 &&
                    mnl_socket_recvfrom(socket, buffer, sizeof buffer) > 0 &&
                    message->nlmsg_type != NLMSG_ERROR;
    mnl_socket_close(socket);
    if (is_there) mnl_attr_parse(message, sizeof *header, find_flags, ret_flags);
    return is_there;
}

bool nftables_has_table(const char *family, const char *name) {
    return get_table(family, name, &(uint32_t){0});
}

bool nftables_has_active_table(const char *family, const char *name) {
    uint32_t flags = 0;
    return get_table(family, name, &flags) && !(flags & NFT_TABLE_F_DORMANT);
}
