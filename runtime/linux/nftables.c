#include "runtime/linux/nftables.h"
#include <libmnl/libmnl.h>
#include <linux/netfilter.h>
#include <linux/netfilter/nf_tables.h>
#include <linux/netfilter/nfnetlink.h>

enum { BUFFER_BYTES = 4096 };

// The kernel has answered when the call to send returns.
bool nftables_has_table(const char *family, const char *name) {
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
    return is_there;
}
