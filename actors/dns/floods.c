#include "actors/dns/floods.h"
#include <arpa/inet.h>
#include <linux/filter.h>
#include <linux/sock_diag.h>
#include <string.h>
#include <sys/socket.h>

enum {
    SOURCE_OFFSET_V4 = 12, // in the IP header
    SOURCE_OFFSET_V6 = 8,
    INSTRUCTIONS_PER_ADDRESS_MAX = 9,
    FLOODER_PART = 8, // a flooder has sent more than an eighth of the packets
};

static bool is_half_full(int fd) {
    uint32_t memory[SK_MEMINFO_VARS] = {0};
    return getsockopt(fd, SOL_SOCKET, SO_MEMINFO, memory, &(socklen_t){sizeof memory}) == 0 &&
           memory[SK_MEMINFO_RMEM_ALLOC] > memory[SK_MEMINFO_RCVBUF] / 2;
}

static size_t count_equal(ip_t ip, const ip_t *all, size_t len) {
    size_t count = 0;
    for (size_t i = 0; i < len; i++) count += ip_compare(ip, all[i]) == 0;
    return count;
}

// Each address is compared word by word. A difference jumps to the next address.
static void attach_filter(const dns_floods_t *floods, int fd) {
    struct sock_filter code[DNS_FLOODERS_MAX * INSTRUCTIONS_PER_ADDRESS_MAX + 1];
    unsigned short len = 0;
    for (size_t i = 0; i < floods->len; i++) {
        const ip_t *ip = &floods->dropped[i];
        uint32_t source =
            (uint32_t)SKF_NET_OFF + (ip->family == IP_V4 ? SOURCE_OFFSET_V4 : SOURCE_OFFSET_V6);
        uint32_t words = (uint32_t)ip_len(*ip) / 4, word;
        for (uint32_t k = 0; k < words; k++) {
            memcpy(&word, ip->at + 4 * k, sizeof word);
            code[len++] = (struct sock_filter)BPF_STMT(BPF_LD | BPF_W | BPF_ABS, source + 4 * k);
            code[len++] = (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, ntohl(word), 0,
                                                       (uint8_t)(2 * (words - k) - 1));
        }
        code[len++] = (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, 0);
    }
    code[len++] = (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, UINT32_MAX);
    const struct sock_fprog program = {.len = len, .filter = code};
    // If this fails, the socket keeps its last filter.
    (void)setsockopt(fd, SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof program);
}

bool dns_floods_check(dns_floods_t *floods, int fd, const ip_t *senders, size_t len) {
    if (floods->len == DNS_FLOODERS_MAX || !is_half_full(fd)) return false;
    const ip_t *flooder = NULL;
    size_t most = len / FLOODER_PART;
    for (size_t i = 0; i < len; i++) {
        size_t count = count_equal(senders[i], senders, len);
        if (count <= most || count_equal(senders[i], floods->dropped, floods->len)) continue;
        most = count;
        flooder = &senders[i];
    }
    if (!flooder) return false;
    floods->dropped[floods->len++] = *flooder;
    attach_filter(floods, fd);
    return floods->len == 1;
}

void dns_floods_reset(dns_floods_t *floods, int fd) {
    floods->len = 0;
    if (fd >= 0) (void)setsockopt(fd, SOL_SOCKET, SO_DETACH_FILTER, &(int){0}, sizeof(int));
}
