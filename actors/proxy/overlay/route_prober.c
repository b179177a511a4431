#include "actors/proxy/overlay/route_prober.h"
#include "runtime/base/log.h"
#include <arpa/inet.h>
#include <errno.h>
#include <linux/filter.h>
#include <net/ethernet.h>
#include <net/if.h>
#include <netinet/ip.h>
#include <netinet/ip_icmp.h>
#include <netpacket/packet.h>

enum { ROUND_MS = 250, ECHO_ID = 0x5452, ANSWERS_MAX = 16 * ROUTE_PROBES_ROUND_MAX };

typedef struct {
    struct iphdr ip;
    struct icmphdr icmp;
} echo_packet_t;
typedef struct {
    echo_packet_t outer, quoted; // an error quotes the request
} echo_answer_t;

// ---- sockets ------------------------------------------------------------------------------------
static void close_sockets(route_prober_t *self) {
    close_fdp(&self->send_fd);
    close_fdp(&self->receive_fd);
    self->device_index = 0;
}

// A packet socket gets an answer also while the tunnel is in use, when rp_filter drops it.
static bool open_sockets(route_prober_t *self, unsigned device_index) {
    struct sock_filter code[] = {
        BPF_STMT(BPF_LD | BPF_B | BPF_ABS, offsetof(echo_answer_t, outer.ip.protocol)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, IPPROTO_ICMP, 0, 5),
        BPF_STMT(BPF_LD | BPF_H | BPF_ABS, offsetof(echo_answer_t, outer.icmp.un.echo.id)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, ECHO_ID, 2, 0),
        BPF_STMT(BPF_LD | BPF_H | BPF_ABS, offsetof(echo_answer_t, quoted.icmp.un.echo.id)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, ECHO_ID, 0, 1),
        BPF_STMT(BPF_RET | BPF_K, sizeof(echo_answer_t)),
        BPF_STMT(BPF_RET | BPF_K, 0),
    };
    const struct sock_fprog filter = {.len = LENGTH_OF(code), .filter = code};
    const struct sockaddr_ll device = {.sll_family = AF_PACKET,
                                       .sll_protocol = htons(ETH_P_IP),
                                       .sll_ifindex = (int)device_index};
    close_sockets(self);
    self->device_index = device_index;
    self->send_fd = socket(AF_INET, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, IPPROTO_RAW);
    self->receive_fd = socket(AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    return self->send_fd >= 0 && self->receive_fd >= 0 &&
           !setsockopt(self->receive_fd, SOL_SOCKET, SO_ATTACH_FILTER, &filter, sizeof filter) &&
           !bind(self->receive_fd, (const struct sockaddr *)&device, sizeof device);
}

// The kernel routes the packet by `via`, and not by its header. With a time to live of 1, a peer
// that does not have the address answers with an error.
static bool send_echo(const route_prober_t *self, ip_t to, ip_t via) {
    const echo_packet_t packet = {.ip = {.version = IPVERSION,
                                         .ihl = sizeof(struct iphdr) / sizeof(uint32_t),
                                         .ttl = 1,
                                         .protocol = IPPROTO_ICMP,
                                         .saddr = htonl(ip_to_v4(self->probes.address)),
                                         .daddr = htonl(ip_to_v4(to))},
                                  .icmp = {.type = ICMP_ECHO,
                                           .checksum = htons(0xffff - (ICMP_ECHO << 8) - ECHO_ID),
                                           .un.echo.id = htons(ECHO_ID)}};
    struct sockaddr_storage address;
    socklen_t len = ip_to_sockaddr(via, 0, &address);
    return sendto(self->send_fd, &packet, sizeof packet, 0, (struct sockaddr *)&address, len) > 0;
}

static ip_t ip_of(uint32_t address) {
    ip_t ip = {.family = IP_V4};
    memcpy(ip.at, &address, sizeof address);
    return ip;
}

// Only the peer's own error shows that the request has arrived.
static bool is_from_peer(const route_probes_t *probes, const echo_answer_t *error) {
    for (size_t i = 0; i < probes->peers.len; i++)
        if (!ip_compare(probes->peers.at[i].address, ip_of(error->outer.ip.saddr))) return true;
    return false;
}

static void read_answers(route_prober_t *self) {
    for (int i = 0; i < ANSWERS_MAX; i++) {
        echo_answer_t answer = {0};
        if (recv(self->receive_fd, &answer, sizeof answer, 0) < 0 && errno == EAGAIN) return;
        uint8_t type = answer.outer.icmp.type;
        if (type == ICMP_ECHOREPLY)
            route_probes_note(&self->probes, ip_of(answer.outer.ip.saddr), true);
        else if ((type == ICMP_TIME_EXCEEDED || type == ICMP_DEST_UNREACH) &&
                 is_from_peer(&self->probes, &answer))
            route_probes_note(&self->probes, ip_of(answer.quoted.ip.daddr), false);
    }
}

// ---- rounds -------------------------------------------------------------------------------------
static void set_timer(route_prober_t *self, actor_t *me) {
    self->has_timer = route_probes_are_urgent(&self->probes);
    if (self->has_timer) actor_timer(me, self->timer_tag, ROUND_MS);
}

bool route_prober_on_timer(route_prober_t *self, actor_t *me) {
    self->has_timer = false;
    if (self->receive_fd < 0) return false;
    read_answers(self);
    bool has_changed = route_probes_end_round(&self->probes);
    route_probes_begin_round(&self->probes);
    for (size_t i = 0; i < self->probes.peers.len; i++) {
        const route_probe_t *peer = &self->probes.peers.at[i];
        if (peer->is_asked && send_echo(self, peer->bridge, peer->address))
            (void)send_echo(self, peer->address, peer->address);
    }
    self->round_ms = actor_now_ms(me);
    set_timer(self, me);
    return has_changed;
}

bool route_prober_on_wakeup(route_prober_t *self, actor_t *me) {
    return !self->has_timer && actor_now_ms(me) - self->round_ms >= ROUND_MS &&
           route_prober_on_timer(self, me);
}

void route_prober_follow(route_prober_t *self, actor_t *me, routes_view_t *view) {
    arena_t *arena = actor_arena(me);
    route_probes_follow(&self->probes, view, arena);
    if (!view || !self->probes.peers.len) return close_sockets(self);
    route_probes_describe(&self->probes, arena, view);
    unsigned index = if_nametoindex(view->node_device);
    if (!index) return close_sockets(self);
    if (index != self->device_index && !open_sockets(self, index)) {
        log_warn(actor_address(me), "the routes to other nodes cannot be tested: %s",
                 strerror(errno));
        return close_sockets(self);
    }
    if (!self->has_timer) set_timer(self, me);
}

void route_prober_init(route_prober_t *self, uint64_t timer_tag) {
    *self = (route_prober_t){.timer_tag = timer_tag, .send_fd = -1, .receive_fd = -1};
}

void route_prober_done(route_prober_t *self) {
    close_sockets(self);
    route_probes_done(&self->probes);
}
