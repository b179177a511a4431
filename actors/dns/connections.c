#include "actors/dns/connections.h"
#include "actors/dns/wire.h"
#include "runtime/base/hash.h"
#include "runtime/base/map.h"
#include "runtime/base/text.h"
#include <errno.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

enum {
    CONNECTIONS_MAX = 128, // then the address with the most loses one
    ACCEPTS_MAX = 32,      // in one round
    IDLE_MS = 10 * 1000,
    CHECK_MS = 2 * 1000,
    OUT_BYTES_MAX = 4 * (DNS_TCP_BYTES + 2), // of a client that asks and does not read
};

typedef struct {
    int fd;
    uint32_t number;
    uint64_t source; // a hash of the client's address
    ip_t client;
    int64_t last_ms;
    uint8_t in[2 + DNS_QUERY_BYTES];
    size_t in_len, sent;
    size_t unanswered;
    bool has_asked_all; // the client closed its side, and waits for the rest
    text_t out;
} dns_connection_t;

struct dns_connections {
    actor_t *me;
    uint64_t timer_tag;
    dns_asked_fn asked;
    void *arg;
    imap_t by_fd, by_number;
    uint32_t last_number;
};

static void end(dns_connections_t *c, dns_connection_t *one) {
    actor_unwatch_fd(c->me, one->fd);
    imap_remove(&c->by_fd, (uint64_t)one->fd);
    imap_remove(&c->by_number, one->number);
    close(one->fd);
    text_done(&one->out);
    free(one);
}

static void end_idle(dns_connections_t *c) {
    void *value;
    for (size_t at = 0; imap_next(&c->by_fd, &at, NULL, &value);) {
        dns_connection_t *one = value;
        if (actor_now_ms(c->me) - one->last_ms >= IDLE_MS) end(c, one);
    }
}

static bool is_idle_longer(const dns_connection_t *a, const dns_connection_t *b) {
    return a->last_ms != b->last_ms ? a->last_ms < b->last_ms : a->number < b->number;
}

// The address with the most connections loses the one that has been idle longest.
static void make_room(dns_connections_t *c) {
    size_t counts[CONNECTIONS_MAX] = {0}, len = 0, most = 0;
    CLEANUP(imap_done) imap_t by_source = {0}; // -> one of `counts`
    dns_connection_t *loser = NULL;
    void *value;
    for (size_t at = 0; imap_next(&c->by_fd, &at, NULL, &value);) {
        uint64_t source = ((const dns_connection_t *)value)->source;
        size_t *count = imap_get(&by_source, source);
        if (!count) imap_put(&by_source, source, count = &counts[len++]);
        if (++*count > most) most = *count;
    }
    for (size_t at = 0; imap_next(&c->by_fd, &at, NULL, &value);) {
        dns_connection_t *one = value;
        const size_t *count = imap_get(&by_source, one->source);
        if (*count == most && (!loser || is_idle_longer(one, loser))) loser = one;
    }
    assert(loser);
    end(c, loser);
}

// The socket stays readable if more wait, so other clients are served in between.
void dns_connections_accept(dns_connections_t *c, int listen_fd) {
    for (int i = 0; i < ACCEPTS_MAX; i++) {
        struct sockaddr_storage peer = {0};
        int fd = accept4(listen_fd, (struct sockaddr *)&peer, &(socklen_t){sizeof peer},
                         SOCK_CLOEXEC | SOCK_NONBLOCK);
        if (fd < 0) return;
        if (imap_len(&c->by_fd) == CONNECTIONS_MAX) make_room(c);
        const ip_t ip = ip_from_sockaddr((const struct sockaddr *)&peer);
        dns_connection_t *one = NEW(dns_connection_t);
        one->source = hash_fnv64a(ip.at, ip_len(ip));
        one->client = ip;
        one->fd = fd;
        one->number = ++c->last_number ? c->last_number : ++c->last_number;
        one->last_ms = actor_now_ms(c->me);
        imap_put(&c->by_fd, (uint64_t)fd, one);
        imap_put(&c->by_number, one->number, one);
        actor_watch_fd(c->me, fd, EPOLLIN);
        if (imap_len(&c->by_fd) == 1) actor_timer(c->me, c->timer_tag, CHECK_MS);
    }
}

static void watch(dns_connections_t *c, const dns_connection_t *one) {
    uint32_t events = (one->has_asked_all ? 0 : EPOLLIN) | (one->out.len ? EPOLLOUT : 0);
    if (events)
        actor_watch_fd(c->me, one->fd, events);
    else
        actor_unwatch_fd(c->me, one->fd);
}

// False: the connection has ended.
static bool flush(dns_connections_t *c, dns_connection_t *one) {
    while (one->sent < one->out.len) {
        ssize_t sent =
            send(one->fd, one->out.at + one->sent, one->out.len - one->sent, MSG_NOSIGNAL);
        if (sent < 0 && errno == EAGAIN) {
            watch(c, one);
            return true;
        }
        if (sent < 0) {
            end(c, one);
            return false;
        }
        one->sent += (size_t)sent;
    }
    text_reset(&one->out);
    one->sent = 0;
    watch(c, one);
    if (!one->has_asked_all || one->unanswered) return true;
    end(c, one);
    return false;
}

ip_t dns_connections_client(const dns_connections_t *c, uint32_t number) {
    const dns_connection_t *one = imap_get(&c->by_number, number);
    return one ? one->client : (ip_t){0};
}

void dns_connections_send(dns_connections_t *c, uint32_t number, bytes_t message) {
    dns_connection_t *one = imap_get(&c->by_number, number);
    uint8_t len[2];
    if (!one || one->out.len + message.len + sizeof len > OUT_BYTES_MAX) return;
    dns_put16(len, (uint16_t)message.len);
    if (one->unanswered) one->unanswered--;
    text_addn(&one->out, len, sizeof len);
    text_addn(&one->out, message.at, message.len);
    one->last_ms = actor_now_ms(c->me);
    flush(c, one);
}

// A query may end its own connection, so this looks for it again after each.
static void receive(dns_connections_t *c, dns_connection_t *one) {
    uint32_t number = one->number;
    ssize_t got = recv(one->fd, one->in + one->in_len, sizeof one->in - one->in_len, 0);
    if (got < 0 && (errno == EAGAIN || errno == EINTR)) return;
    if (got < 0) return end(c, one);
    if (got == 0) {
        one->has_asked_all = true;
        flush(c, one);
        return;
    }
    one->in_len += (size_t)got;
    one->last_ms = actor_now_ms(c->me);
    while (one && one->in_len >= 2) {
        size_t len = dns_get16(one->in);
        if (len > DNS_QUERY_BYTES) return end(c, one);
        if (one->in_len < 2 + len) return;
        uint8_t query[DNS_QUERY_BYTES];
        memcpy(query, one->in + 2, len);
        one->in_len -= 2 + len;
        memmove(one->in, one->in + 2 + len, one->in_len);
        one->unanswered++;
        c->asked(c->arg, number, (bytes_t){query, len});
        one = imap_get(&c->by_number, number);
    }
}

bool dns_connections_ready(dns_connections_t *c, int fd) {
    dns_connection_t *one = imap_get(&c->by_fd, (uint64_t)fd);
    if (!one) return false;
    if (!one->out.len || flush(c, one)) receive(c, one);
    return true;
}

void dns_connections_timer(dns_connections_t *c) {
    end_idle(c);
    if (imap_len(&c->by_fd)) actor_timer(c->me, c->timer_tag, CHECK_MS);
}

dns_connections_t *dns_connections_new(actor_t *me, uint64_t timer_tag, dns_asked_fn asked,
                                       void *arg) {
    dns_connections_t *c = NEW(dns_connections_t);
    c->me = me;
    c->timer_tag = timer_tag;
    c->asked = asked;
    c->arg = arg;
    return c;
}

void dns_connections_destroy(dns_connections_t **p) {
    dns_connections_t *c = x_steal(p);
    if (!c) return;
    size_t at = 0;
    void *one;
    while (imap_next(&c->by_fd, &at, NULL, &one)) end(c, one);
    imap_done(&c->by_fd);
    imap_done(&c->by_number);
    free(c);
}
