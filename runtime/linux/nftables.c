#include "runtime/linux/nftables.h"
#include <arpa/inet.h>
#include <libmnl/libmnl.h>
#include <linux/netfilter.h>
#include <linux/netfilter/nf_tables.h>
#include <linux/netfilter/nfnetlink.h>
#include <pthread.h>
#include <unistd.h>

enum { BUFFER_BYTES = 4096 };

static void *close_socket(void *fd) {
    close((int)(intptr_t)fd);
    return NULL;
}

void nftables_close_socket(int *fd) {
    pthread_t thread;
    if (*fd < 0) return;
    void *taken = (void *)(intptr_t)x_steal_fd(fd); // NOLINT(performance-no-int-to-ptr)
    if (pthread_create(&thread, NULL, close_socket, taken) == 0)
        pthread_detach(thread);
    else
        close_socket(taken);
}

static int open_socket(void) {
    return socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, NETLINK_NETFILTER);
}

static int find_flags(const struct nlattr *attr, void *ret_flags) {
    if (mnl_attr_get_type(attr) == NFTA_TABLE_FLAGS)
        *(uint32_t *)ret_flags = ntohl(mnl_attr_get_u32(attr));
    return MNL_CB_OK;
}

// The kernel has answered when the call to send returns.
static bool get_table(const char *family, const char *name, uint32_t *ret_flags) {
    alignas(struct nlmsghdr) char buffer[BUFFER_BYTES];
    CLEANUP(nftables_close_socket) int fd = open_socket();
    if (fd < 0) return false;
    struct nlmsghdr *message = mnl_nlmsg_put_header(buffer);
    message->nlmsg_type = NFNL_SUBSYS_NFTABLES << 8 | NFT_MSG_GETTABLE;
    message->nlmsg_flags = NLM_F_REQUEST;
    struct nfgenmsg *header = mnl_nlmsg_put_extra_header(message, sizeof *header);
    header->nfgen_family = streq(family, "ip")    ? NFPROTO_IPV4
                           : streq(family, "ip6") ? NFPROTO_IPV6
                                                  : NFPROTO_INET;
    mnl_attr_put_strz(message, NFTA_TABLE_NAME, name);
    bool is_there = send(fd, message, message->nlmsg_len, 0) > 0 &&
                    recv(fd, buffer, sizeof buffer, 0) > 0 && message->nlmsg_type != NLMSG_ERROR;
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

static int find_name(const struct nlattr *attr, void *ret_name) {
    if (mnl_attr_get_type(attr) == NFTA_TABLE_NAME &&
        mnl_attr_validate(attr, MNL_TYPE_NUL_STRING) == 0)
        *(const char **)ret_name = mnl_attr_get_str(attr);
    return MNL_CB_OK;
}

static void add_table(const struct nlmsghdr *message, text_t *out) {
    const struct nfgenmsg *header = mnl_nlmsg_get_payload(message);
    const char *name = NULL, *family = header->nfgen_family == NFPROTO_IPV4   ? "ip"
                                       : header->nfgen_family == NFPROTO_IPV6 ? "ip6"
                                       : header->nfgen_family == NFPROTO_INET ? "inet"
                                                                              : NULL;
    mnl_attr_parse(message, sizeof *header, find_name, (void *)&name);
    if (family && name) text_addf(out, "%s %s\n", family, name);
}

// The kernel prepares the next part of the list during each receive. A change of rules meanwhile
// marks the list as interrupted, which does not matter for the names of tables.
void nftables_list_tables(text_t *out) {
    enum { LIST_BUFFER_BYTES = 32 * 1024 };
    alignas(struct nlmsghdr) char buffer[LIST_BUFFER_BYTES];
    CLEANUP(nftables_close_socket) int fd = open_socket();
    if (fd < 0) return;
    struct nlmsghdr *message = mnl_nlmsg_put_header(buffer);
    message->nlmsg_type = NFNL_SUBSYS_NFTABLES << 8 | NFT_MSG_GETTABLE;
    message->nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP;
    mnl_nlmsg_put_extra_header(message, sizeof(struct nfgenmsg));
    bool is_sent = send(fd, message, message->nlmsg_len, 0) > 0;
    for (int len; is_sent && (len = (int)recv(fd, buffer, sizeof buffer, 0)) > 0;)
        for (const struct nlmsghdr *at = message; mnl_nlmsg_ok(at, len);
             at = mnl_nlmsg_next(at, &len))
            if (at->nlmsg_type == (NFNL_SUBSYS_NFTABLES << 8 | NFT_MSG_NEWTABLE))
                add_table(at, out);
}
