#include "actors/dns/lookups.h"
#include "runtime/base/hash.h"
#include "runtime/base/map.h"
#include <errno.h>
#include <sys/epoll.h>
#include <unistd.h>

enum {
    LOOKUPS_MAX = 512,
    CLIENTS_MAX = 128, // of one lookup
    TRIES = 3,
    TRY_MS = 1500, // all of them end before a usual client gives up (5 s)
    LOOKUP_MS = TRIES * TRY_MS,
    SILENT_MS = 10 * 1000, // so long a server that did not answer is asked last
    SILENT_MAX = 16,
    QUERY_BYTES = DNS_HEADER_BYTES + DNS_NAME_BYTES + 4 + 11,
};

// A try by UDP that has timed out. Its socket stays open for a late answer.
typedef struct {
    int fd; // -1: none
    uint16_t id;
    size_t server;
} dns_late_try_t;

typedef struct {
    dns_question_t question;
    dns_route_t route;
    uint64_t source; // a hash of the first client's address
    size_t server;
    int tries, fd;
    uint16_t id;
    bool is_tcp, has_no_edns;
    int64_t deadline_ms, end_ms; // when this try ends; when late answers stop counting
    dns_late_try_t late[TRIES];  // by the number of the try
    VEC(dns_client_t *) clients;
    uint8_t *in; // of TCP: length and message
    size_t in_len;
} dns_lookup_t;

struct dns_lookups {
    actor_t *me;
    uint64_t timer_tag;
    dns_found_fn found;
    void *arg;
    imap_t by_fd;
    VEC(dns_lookup_t *) all;
    dns_cache_t cache;
    struct {
        dns_server_t server;
        int64_t until_ms;
    } silent[SILENT_MAX]; // a ring
    size_t silent_next;
};

dns_client_t *dns_client_new(uint32_t connection, const struct sockaddr_in6 *peer, bytes_t query) {
    dns_client_t *c = mem_new(sizeof *c + query.len);
    c->connection = connection;
    if (peer) c->peer = *peer;
    c->len = (uint16_t)query.len;
    memcpy(c->query, query.at, query.len);
    return c;
}

// ---- servers that do not answer ----------------------------------------------------------------
static bool is_server(const dns_server_t *a, const dns_server_t *b) {
    return a->len == b->len && memcmp(&a->address, &b->address, a->len) == 0;
}

static bool is_silent(const dns_lookups_t *l, const dns_server_t *server) {
    for (size_t i = 0; i < SILENT_MAX; i++)
        if (l->silent[i].until_ms > actor_now_ms(l->me) && is_server(&l->silent[i].server, server))
            return true;
    return false;
}

static void note_silent(dns_lookups_t *l, const dns_server_t *server) {
    if (is_silent(l, server)) return;
    l->silent[l->silent_next].server = *server;
    l->silent[l->silent_next].until_ms = actor_now_ms(l->me) + SILENT_MS;
    l->silent_next = (l->silent_next + 1) % SILENT_MAX;
}

// ---- sending -----------------------------------------------------------------------------------
static size_t write_query(const dns_lookup_t *one, uint8_t out[static QUERY_BYTES]) {
    const dns_question_t *q = &one->question;
    size_t len = DNS_HEADER_BYTES;
    memset(out, 0, QUERY_BYTES);
    dns_put16(out, one->id);
    dns_put16(out + 2, (uint16_t)(DNS_WANTS_RECURSION | (q->is_unchecked ? DNS_UNCHECKED : 0)));
    dns_put16(out + 4, 1);
    memcpy(out + len, q->name.at, q->name.len);
    len += q->name.len;
    dns_put16(out + len, q->type);
    dns_put16(out + len + 2, 1);
    len += 4;
    if (one->has_no_edns) return len;
    dns_put16(out + 10, 1);
    dns_put16(out + len + 1, DNS_OPT);
    dns_put16(out + len + 3, DNS_EDNS_BYTES);
    if (q->wants_dnssec) out[len + 7] = 0x80;
    return len + 11;
}

static void close_fd(dns_lookups_t *l, int *fd) {
    if (*fd < 0) return;
    actor_unwatch_fd(l->me, *fd);
    imap_remove(&l->by_fd, (uint64_t)*fd);
    close(x_steal_fd(fd));
}

static void close_socket(dns_lookups_t *l, dns_lookup_t *one) {
    close_fd(l, &one->fd);
    free(x_steal(&one->in));
    one->in_len = 0;
}

// A socket for each try: the kernel chooses its port at random, and takes packets of this server
// only.
static bool send_query(dns_lookups_t *l, dns_lookup_t *one) {
    const dns_server_t *server = &one->route.servers[one->server];
    uint8_t query[QUERY_BYTES + 2];
    close_socket(l, one);
    one->id = (uint16_t)rng_next(actor_rng(l->me));
    one->deadline_ms = actor_now_ms(l->me) + TRY_MS;
    // A server that has answered once gets as much time for TCP as a whole lookup has.
    if (one->is_tcp) one->deadline_ms = actor_now_ms(l->me) + LOOKUP_MS;
    one->fd = socket(server->address.sin6_family,
                     (one->is_tcp ? SOCK_STREAM : SOCK_DGRAM) | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (one->fd < 0) return false;
    imap_put(&l->by_fd, (uint64_t)one->fd, one);
    if (connect(one->fd, (const struct sockaddr *)&server->address, server->len) < 0 &&
        errno != EINPROGRESS)
        return false;
    actor_watch_fd(l->me, one->fd, one->is_tcp ? EPOLLOUT : EPOLLIN);
    size_t len = write_query(one, query);
    return one->is_tcp || send(one->fd, query, len, MSG_NOSIGNAL) == (ssize_t)len;
}

// ---- the end of a lookup -----------------------------------------------------------------------
static void drop(dns_lookups_t *l, dns_lookup_t *one) {
    close_socket(l, one);
    for (size_t i = 0; i < TRIES; i++) close_fd(l, &one->late[i].fd);
    for (size_t i = 0; i < l->all.len; i++)
        if (l->all.at[i] == one) {
            vec_swap_remove(&l->all, i);
            break;
        }
    for (size_t i = 0; i < one->clients.len; i++) free(one->clients.at[i]);
    vec_done(&one->clients);
    free(one);
}

static void finish(dns_lookups_t *l, dns_lookup_t *one, bytes_t message) {
    if (message.len) dns_cache_put(&l->cache, &one->question, message, actor_now_ms(l->me));
    for (size_t i = 0; i < one->clients.len; i++) l->found(l->arg, one->clients.at[i], message);
    drop(l, one);
}

static void try_next(dns_lookups_t *l, dns_lookup_t *one) {
    while (++one->tries < TRIES) {
        one->server = (one->server + 1) % one->route.len;
        one->is_tcp = false;
        if (send_query(l, one)) return;
    }
    close_socket(l, one);
    one->deadline_ms = one->end_ms;
    for (size_t i = 0; i < TRIES && actor_now_ms(l->me) < one->end_ms; i++)
        if (one->late[i].fd >= 0) return;
    finish(l, one, (bytes_t){0});
}

static void give_up_server(dns_lookups_t *l, dns_lookup_t *one) {
    note_silent(l, &one->route.servers[one->server]);
    try_next(l, one);
}

static void time_out(dns_lookups_t *l, dns_lookup_t *one) {
    if (one->tries >= TRIES) return finish(l, one, (bytes_t){0});
    if (!one->is_tcp) {
        close_fd(l, &one->late[one->tries].fd);
        one->late[one->tries] = (dns_late_try_t){x_steal_fd(&one->fd), one->id, one->server};
    }
    give_up_server(l, one);
}

// ---- receiving ---------------------------------------------------------------------------------
static bool answers(const dns_lookup_t *one, uint16_t id, bytes_t m) {
    dns_name_t name;
    size_t at = DNS_HEADER_BYTES;
    return m.len > DNS_HEADER_BYTES && dns_get16(m.at) == id &&
           dns_get16(m.at + 2) & DNS_IS_REPLY && dns_get16(m.at + 4) == 1 &&
           dns_name_read(m, &at, &name) && dns_name_eq(&name, &one->question.name) &&
           at + 4 <= m.len && dns_get16(m.at + at) == one->question.type;
}

static void take(dns_lookups_t *l, dns_lookup_t *one, bytes_t m) {
    int code = dns_get16(m.at + 2) & 0xF;
    bool is_last = one->tries + 1 >= TRIES || one->route.len == 1;
    if (code == DNS_FORMERR && !one->has_no_edns) {
        one->has_no_edns = true;
        if (!send_query(l, one)) try_next(l, one);
    } else if (dns_get16(m.at + 2) & DNS_TRUNCATED && !one->is_tcp) {
        one->is_tcp = true;
        if (!send_query(l, one)) try_next(l, one);
    } else if ((code == DNS_SERVFAIL || code == DNS_REFUSED) && !is_last) {
        try_next(l, one);
    } else {
        finish(l, one, m);
    }
}

static void receive_packet(dns_lookups_t *l, dns_lookup_t *one) {
    uint8_t buffer[DNS_CACHED_BYTES];
    ssize_t got = recv(one->fd, buffer, sizeof buffer, 0);
    bytes_t m = {buffer, got > 0 ? (size_t)got : 0};
    if (got < 0 && errno != EAGAIN && errno != EINTR)
        give_up_server(l, one); // its host says that no server is there
    else if (answers(one, one->id, m))
        take(l, one, m);
}

// An error from a slow server is ignored, because a later try may still succeed.
static void receive_late(dns_lookups_t *l, dns_lookup_t *one, dns_late_try_t *late) {
    uint8_t buffer[DNS_CACHED_BYTES];
    ssize_t got = recv(late->fd, buffer, sizeof buffer, 0);
    bytes_t m = {buffer, got > 0 ? (size_t)got : 0};
    if (got < 0 && errno != EAGAIN && errno != EINTR) return close_fd(l, &late->fd);
    if (!answers(one, late->id, m)) return;
    close_fd(l, &late->fd);
    int code = dns_get16(m.at + 2) & 0xF;
    if (code == DNS_SERVFAIL || code == DNS_REFUSED || code == DNS_FORMERR) return;
    if (!(dns_get16(m.at + 2) & DNS_TRUNCATED)) return finish(l, one, m);
    if (one->is_tcp && one->fd >= 0) return;
    one->server = late->server;
    one->is_tcp = true;
    if (!send_query(l, one)) try_next(l, one);
}

static void receive_stream(dns_lookups_t *l, dns_lookup_t *one) {
    if (!one->in) { // connected, or refused
        uint8_t query[QUERY_BYTES + 2];
        size_t len = write_query(one, query + 2);
        dns_put16(query, (uint16_t)len);
        if (send(one->fd, query, len + 2, MSG_NOSIGNAL) != (ssize_t)len + 2)
            return give_up_server(l, one);
        one->in = mem_new(DNS_TCP_BYTES + 2);
        return actor_watch_fd(l->me, one->fd, EPOLLIN);
    }
    ssize_t got = recv(one->fd, one->in + one->in_len, DNS_TCP_BYTES + 2 - one->in_len, 0);
    if (got < 0 && (errno == EAGAIN || errno == EINTR)) return;
    if (got <= 0) return give_up_server(l, one);
    one->in_len += (size_t)got;
    if (one->in_len < 2 || one->in_len < 2 + (size_t)dns_get16(one->in)) return;
    bytes_t m = {one->in + 2, dns_get16(one->in)};
    if (answers(one, one->id, m))
        take(l, one, m);
    else
        give_up_server(l, one);
}

bool dns_lookups_ready(dns_lookups_t *l, int fd) {
    dns_lookup_t *one = imap_get(&l->by_fd, (uint64_t)fd);
    if (!one) return false;
    for (size_t i = 0; i < TRIES; i++) {
        if (one->late[i].fd != fd) continue;
        receive_late(l, one, &one->late[i]);
        return true;
    }
    (one->is_tcp ? receive_stream : receive_packet)(l, one);
    return true;
}

static void set_timer(dns_lookups_t *l) {
    int64_t next_ms = actor_now_ms(l->me) + TRY_MS; // no try that starts later ends earlier
    for (size_t i = 0; i < l->all.len; i++)
        if (l->all.at[i]->deadline_ms < next_ms) next_ms = l->all.at[i]->deadline_ms;
    if (l->all.len) actor_timer(l->me, l->timer_tag, next_ms - actor_now_ms(l->me));
}

void dns_lookups_timer(dns_lookups_t *l) {
    for (size_t i = l->all.len; i-- > 0;)
        if (l->all.at[i]->deadline_ms <= actor_now_ms(l->me)) time_out(l, l->all.at[i]);
    set_timer(l);
}

// ---- asking ------------------------------------------------------------------------------------
bytes_t dns_lookups_known(const dns_lookups_t *l, const dns_question_t *q, int64_t *ret_age_s) {
    return dns_cache_get(&l->cache, q, actor_now_ms(l->me), ret_age_s);
}

// All clients of TCP count as one source.
static uint64_t source_of(const dns_client_t *client) {
    struct sockaddr_in v4;
    memcpy(&v4, &client->peer, sizeof v4);
    return client->peer.sin6_family == AF_INET
               ? hash_fnv64a(&v4.sin_addr, sizeof v4.sin_addr)
               : hash_fnv64a(&client->peer.sin6_addr, sizeof client->peer.sin6_addr);
}

// A pod that asks for names whose servers do not answer must not take all places. The source with
// the most lookups loses its oldest one. Returns false if `source` has about as many.
static bool make_room(dns_lookups_t *l, uint64_t source) {
    size_t counts[LOOKUPS_MAX] = {0}, *most = counts;
    dns_lookup_t *oldest[LOOKUPS_MAX] = {0};
    CLEANUP(imap_done) imap_t by_source = {0}; // -> one of `counts`
    for (size_t i = 0; i < l->all.len; i++) {
        dns_lookup_t *one = l->all.at[i];
        size_t *count = imap_get(&by_source, one->source);
        if (!count) imap_put(&by_source, one->source, count = &counts[i]);
        dns_lookup_t **first = &oldest[count - counts];
        if (!*first || one->end_ms < (*first)->end_ms) *first = one;
        if (++*count > *most) most = count;
    }
    const size_t *own = imap_get(&by_source, source);
    if (!oldest[most - counts] || *most <= (own ? *own : 0) + 1) return false;
    finish(l, oldest[most - counts], (bytes_t){0});
    return true;
}

bool dns_lookups_ask(dns_lookups_t *l, const dns_question_t *q, const dns_route_t *route,
                     dns_client_t **client) {
    for (size_t i = 0; i < l->all.len; i++) {
        dns_lookup_t *one = l->all.at[i];
        if (!dns_question_eq(&one->question, q)) continue;
        if (one->clients.len == CLIENTS_MAX) return false;
        vec_push(&one->clients, x_steal(client));
        return true;
    }
    uint64_t source = source_of(*client);
    if (l->all.len == LOOKUPS_MAX && !make_room(l, source)) return false;
    dns_lookup_t *one = NEW(dns_lookup_t);
    *one = (dns_lookup_t){.question = *q, .route = *route, .source = source, .fd = -1};
    one->end_ms = actor_now_ms(l->me) + LOOKUP_MS;
    for (size_t i = 0; i < TRIES; i++) one->late[i].fd = -1;
    while (one->server + 1 < route->len && is_silent(l, &route->servers[one->server]))
        one->server++;
    vec_push(&one->clients, x_steal(client));
    vec_push(&l->all, one);
    if (l->all.len == 1) actor_timer(l->me, l->timer_tag, TRY_MS);
    if (!send_query(l, one)) try_next(l, one);
    return true;
}

void dns_lookups_forget(dns_lookups_t *l) { dns_cache_done(&l->cache); }

// ---- life --------------------------------------------------------------------------------------
dns_lookups_t *dns_lookups_new(actor_t *me, uint64_t timer_tag, dns_found_fn found, void *arg) {
    dns_lookups_t *l = NEW(dns_lookups_t);
    l->me = me;
    l->timer_tag = timer_tag;
    l->found = found;
    l->arg = arg;
    return l;
}

void dns_lookups_destroy(dns_lookups_t **p) {
    dns_lookups_t *l = x_steal(p);
    if (!l) return;
    while (l->all.len) drop(l, l->all.at[0]);
    vec_done(&l->all);
    imap_done(&l->by_fd);
    dns_cache_done(&l->cache);
    free(l);
}
