#include "actors/proxy/nftables/nft_load.h"
#include "actors/proxy/nftables/nft_table.h"
#include "actors/proxy/proxy_actor.h"
#include "runtime/base/fs.h"
#include "runtime/format/ip.h"
#include <arpa/inet.h>
#include <errno.h>
#include <libmnl/libmnl.h>
#include <linux/netfilter.h>
#include <linux/netfilter/nf_tables.h>
#include <linux/netfilter/nfnetlink.h>
#include <unistd.h>

enum {
    // The kernel holds a page for each element's notification until the transaction ends, so larger
    // ones are slower.
    BATCH_BYTES = 8 * 1024,
    SPARE_BYTES = 1024, // for the element that fills a batch, and the batch's end
    REGISTER_BYTES = 4,
};

// One transaction while it is built.
typedef struct {
    struct mnl_socket *socket;
    struct nlmsghdr *last; // NULL: the batch is empty
    struct nlattr *list;   // of the elements in the last message
    const char *set;       // that gets them; NULL: the last message is of another type
    alignas(struct nlmsghdr) char at[BATCH_BYTES + SPARE_BYTES];
} nft_batch_t;

// ---- transactions -------------------------------------------------------------------------------

static void put_header(nft_batch_t *b, uint16_t type, uint8_t family) {
    b->last = mnl_nlmsg_put_header(b->last ? mnl_nlmsg_get_payload_tail(b->last) : b->at);
    b->last->nlmsg_type = type;
    b->last->nlmsg_flags = NLM_F_REQUEST;
    *(struct nfgenmsg *)mnl_nlmsg_put_extra_header(b->last, sizeof(struct nfgenmsg)) =
        (struct nfgenmsg){family, NFNETLINK_V0, htons(NFNL_SUBSYS_NFTABLES)};
    b->set = NULL;
}

static void put_message(nft_batch_t *b, uint8_t type, uint8_t family) {
    if (!b->last) put_header(b, NFNL_MSG_BATCH_BEGIN, NFPROTO_UNSPEC);
    put_header(b, NFNL_SUBSYS_NFTABLES << 8 | type, family);
}

static size_t batch_len(const nft_batch_t *b) {
    return b->last ? (size_t)((char *)mnl_nlmsg_get_payload_tail(b->last) - b->at) : 0;
}

// The transaction has ended when the call to send returns. The kernel answers only with errors.
static err_t commit(nft_batch_t *b, why_t *why) {
    if (!b->last) return ERR_OK;
    put_header(b, NFNL_MSG_BATCH_END, NFPROTO_UNSPEC);
    ssize_t len = mnl_socket_sendto(b->socket, b->at, batch_len(b));
    b->last = NULL;
    if (len > 0) len = mnl_socket_recvfrom(b->socket, b->at, sizeof b->at);
    if (len < 0 && errno == EAGAIN) return ERR_OK;
    const struct nlmsgerr *answer = mnl_nlmsg_get_payload((struct nlmsghdr *)b->at);
    return why_errno(why, len < 0 ? errno : -answer->error, "fill the table " NFT_SERVICES_TABLE);
}

// ---- elements -----------------------------------------------------------------------------------

// Writes a field as the rules have it in their registers. Returns its length; 0: it is invalid.
// A number is a port, unless it follows one: then it is a result of numgen, in host byte order.
static size_t encode_field(const char *word, bool *follows_port, uint8_t *to) {
    uint8_t protocol = streq(word, "tcp")    ? IPPROTO_TCP
                       : streq(word, "udp")  ? IPPROTO_UDP
                       : streq(word, "sctp") ? IPPROTO_SCTP
                                             : 0;
    if (protocol) {
        *to = protocol;
        return REGISTER_BYTES;
    }
    char *end;
    uint32_t number = (uint32_t)strtoul(word, &end, 10);
    if (!*end) {
        if (*follows_port)
            memcpy(to, &number, sizeof number);
        else
            memcpy(to, &(uint16_t){htons((uint16_t)number)}, sizeof(uint16_t));
        *follows_port = true;
        return REGISTER_BYTES;
    }
    ip_t ip = ip_parse(word);
    memcpy(to, ip.at, ip_len(ip));
    return ip.family ? ip_len(ip) : 0;
}

// Reads "FIELD . FIELD …" until " : " or the end. Returns false if a field is invalid.
static bool put_fields(struct nlmsghdr *message, uint16_t type, char **rest) {
    uint8_t fields[NFT_DATA_VALUE_MAXLEN + sizeof(ip_t)] = {0};
    size_t len = 0;
    bool follows_port = false;
    do {
        size_t field_len = encode_field(strsep(rest, " "), &follows_port, fields + len);
        len += field_len;
        if (!field_len || len > NFT_DATA_VALUE_MAXLEN) return false;
    } while (*rest && streq(strsep(rest, " "), ".") && *rest);
    struct nlattr *data = mnl_attr_nest_start(message, type);
    mnl_attr_put(message, NFTA_DATA_VALUE, len, fields);
    mnl_attr_nest_end(message, data);
    return true;
}

// Elements of one set that follow each other share a message.
static err_t add_element(nft_batch_t *b, uint8_t family, const char *set, char *fields,
                         why_t *why) {
    if (!b->set || !streq(b->set, set)) {
        put_message(b, NFT_MSG_NEWSETELEM, family);
        mnl_attr_put_strz(b->last, NFTA_SET_ELEM_LIST_TABLE, NFT_SERVICES_TABLE);
        mnl_attr_put(b->last, NFTA_SET_ELEM_LIST_SET, strnlen(set, NFT_SET_MAXNAMELEN), set);
        b->list = mnl_attr_nest_start(b->last, NFTA_SET_ELEM_LIST_ELEMENTS);
        b->set = set;
    }
    struct nlattr *element = mnl_attr_nest_start(b->last, NFTA_LIST_ELEM);
    if (!put_fields(b->last, NFTA_SET_ELEM_KEY, &fields) ||
        (fields && !put_fields(b->last, NFTA_SET_ELEM_DATA, &fields)))
        return why_set(why, ERR_INVALID, "an element of the set %s is invalid", set);
    mnl_attr_nest_end(b->last, element);
    mnl_attr_nest_end(b->last, b->list);
    return batch_len(b) < BATCH_BYTES ? ERR_OK : commit(b, why);
}

// ---- tables -------------------------------------------------------------------------------------

static err_t fill_and_activate(nft_batch_t *b, char *input, why_t *why) {
    bool is_filled[NFPROTO_NUMPROTO] = {0};
    uint8_t family = NFPROTO_UNSPEC;
    err_t err = ERR_OK;
    for (char *line; !err && (line = strsep(&input, "\n")) && *line;) {
        const char *name = strsep(&line, " ");
        if (line) {
            err = add_element(b, family, name, line, why);
            continue;
        }
        family = streq(name, nft_family(true)) ? NFPROTO_IPV6 : NFPROTO_IPV4;
        is_filled[family] = true;
        b->set = NULL;
    }
    // The kernel activates a table before the end of the transaction, so that has no elements.
    if (err || (err = commit(b, why))) return err;
    for (size_t i = 0; i < LENGTH_OF(is_filled); i++) {
        if (!is_filled[i]) continue;
        put_message(b, NFT_MSG_NEWTABLE, (uint8_t)i);
        mnl_attr_put_strz(b->last, NFTA_TABLE_NAME, NFT_SERVICES_TABLE);
        mnl_attr_put_u32(b->last, NFTA_TABLE_FLAGS, 0);
    }
    return commit(b, why);
}

err_t nft_load(char *input, why_t *why) {
    nft_batch_t batch = {mnl_socket_open2(NETLINK_NETFILTER, SOCK_CLOEXEC | SOCK_NONBLOCK)};
    if (!batch.socket) return why_errno(why, errno, "open a socket of nftables");
    err_t err = fill_and_activate(&batch, input, why);
    mnl_socket_close(batch.socket);
    return err;
}

err_t proxy_load_services(why_t *why) {
    constexpr size_t input_max_bytes = 1 << 30;
    CLEANUP(text_done) text_t input = TEXT_HEAP;
    const err_t err = fs_read_fd(STDIN_FILENO, "the input", input_max_bytes, &input, why);
    return err ? err : nft_load(input.at, why);
}
