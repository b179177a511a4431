#include "runtime/net/tls.h"
#include "runtime/base/utf8.h"
#include "runtime/base/vec.h"
#include "runtime/confine/keeper_ops.h"
#include "runtime/crypto/foreign_keys.h"
#include "runtime/crypto/subject_name.h"
#include "runtime/net/byte_queue.h"
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <gnutls/gnutls.h>
#include <gnutls/x509.h>
#include <netinet/tcp.h>
#include <sys/epoll.h>
#include <unistd.h>

enum {
    RECORD_BYTES = 16 * 1024, // the most that a record of TLS holds
    RECORD_OVERHEAD_BYTES = 32,
    RECEIVE_BYTES = 128 * 1024,
    EVENTS_MAX = 64,
    ACCEPTS_MAX = 16,
    SUBJECT_KEPT_MS = 1000, // a certificate that expires is accepted for so much longer
    ORGANIZATIONS_MAX = 64,
    UNSENT_MAX_BYTES = 8 << 20, // all connections together; above it a batch is one record
    TURNS_MAX = 16,             // connections that a thread pool gets at once
    TURN_KEPT_BYTES = 64 * 1024,
};

// AES-128 comes first, as in Kubernetes: it is the fastest. So is X25519, for which nearly all
// clients send a key at once.
#define PRIORITIES                                                                      \
    "NORMAL:-VERS-ALL:+VERS-TLS1.3:+VERS-TLS1.2:-CIPHER-ALL:+AES-128-GCM:+AES-256-GCM:" \
    "+CHACHA20-POLY1305:-GROUP-ALL:+GROUP-X25519:+GROUP-SECP256R1:"                     \
    "+GROUP-SECP384R1:+GROUP-SECP521R1:%SERVER_PRECEDENCE"

// GnuTLS reads and writes memory, so that many records need one system call.
//
//     network ──► received ──────────────► GnuTLS ──► handler.take
//             ◄── to_client ◄── sealed ◄── GnuTLS ◄── plain ◄── handler.give
struct tls_link {
    tls_t *tls;
    int fd;
    uint32_t events; // that are waited for
    gnutls_session_t session;
    const tls_handler_t *handler; // NULL: the handshake is not over
    void *state;
    bool net_has_ended;                      // the client sends no more
    bool client_has_ended, server_has_ended; // the same of what is inside TLS
    bool lingers, is_shut;                   // see tls_linger; the socket is closed for writing
    bool is_due;                             // it is in tls->due
    bool is_over;                            // tls_send closes it
    bool has_moved;                          // the client has taken bytes since the last tls_reap
    int64_t since_ms;                        // it was accepted, or last seen to take bytes
    int64_t accepted_ms;
    bool has_received;
    bool has_frames;     // see tls_cut_at_frames
    char *user;          // NULL: anonymous
    size_t *of_address;  // its counter in tls->by_address; NULL: it has a user, or is being closed
    size_t unsent_bytes; // its part of tls->unsent_bytes
    ip_t peer;
    size_t index; // in tls->links
    byte_queue_t received, to_client;
    text_t *sealed;        // where GnuTLS writes: a buffer of one of tls->turns
    tls_subject_t subject; // common_name NULL: not checked yet
    int64_t subject_ms;
    arena_t arena; // of the subject
};

// The output of one connection in tls_send.
typedef struct {
    tls_link_t *link;
    tls_output_t output;
    text_t plain, sealed;
} tls_turn_t;

struct tls {
    int epoll, listener;
    uint32_t listener_events;
    uint16_t port;
    bool is_small;
    gnutls_certificate_credentials_t credentials;
    VEC(gnutls_certificate_credentials_t) former; // connections may still use them
    gnutls_priority_t priorities;
    tls_open_fn *on_open;
    void *arg;
    VEC(tls_link_t *) links, due; // due: for the next tls_send
    shares_t users;               // connections by user
    imap_t by_address;            // address_key -> size_t *, owned: anonymous connections
    size_t anonymous;             // their sum
    size_t unsent_bytes;          // in `to_client` of all connections
    tls_turn_t turns[TURNS_MAX];  // without a pool only the first is used
    thread_pool_t *pool;
    int64_t turn_ns;
    uint8_t batch[RECEIVE_BYTES];
};

// A descriptor of which nothing is wanted is not watched: epoll tells that the other side has
// closed even so, and again each time.
static void watch(const tls_t *t, int fd, tls_link_t *link, uint32_t *events, uint32_t wanted) {
    if (*events == wanted) return;
    struct epoll_event event = {.events = wanted, .data.ptr = link};
    int change = !*events ? EPOLL_CTL_ADD : wanted ? EPOLL_CTL_MOD : EPOLL_CTL_DEL;
    epoll_ctl(t->epoll, change, fd, &event);
    *events = wanted;
}

static size_t scaled(const tls_t *t, size_t limit) { return t->is_small ? limit / 16 : limit; }

static void set_accepting(tls_t *t, bool accepts) {
    watch(t, t->listener, NULL, &t->listener_events, accepts ? EPOLLIN : 0);
}

// ---- shares -------------------------------------------------------------------------------------
// An IPv6 client can choose among the addresses of its /64, so that counts as one address.
static uint64_t address_key(const tls_link_t *l) {
    uint64_t first_bytes;
    memcpy(&first_bytes, l->peer.at, sizeof first_bytes);
    return first_bytes + 1;
}

static void count_anonymous(tls_link_t *l) {
    l->of_address = imap_get(&l->tls->by_address, address_key(l));
    if (!l->of_address) imap_put(&l->tls->by_address, address_key(l), l->of_address = NEW(size_t));
    ++*l->of_address;
    l->tls->anonymous++;
}

static void uncount_anonymous(tls_link_t *l) {
    if (!l->of_address) return;
    if (!--*l->of_address) free(imap_remove(&l->tls->by_address, address_key(l)));
    l->of_address = NULL;
    l->tls->anonymous--;
}

static void close_soon(tls_link_t *l) {
    uncount_anonymous(l);
    l->is_over = true;
    tls_wake(l);
}

// Closes the oldest anonymous connection of the address that has the most.
static void make_room(tls_t *t) {
    tls_link_t *worst = NULL;
    for (size_t i = 0; i < t->links.len; i++) {
        tls_link_t *l = t->links.at[i];
        if (!l->of_address) continue;
        if (!worst || *l->of_address > *worst->of_address ||
            (*l->of_address == *worst->of_address && l->accepted_ms < worst->accepted_ms))
            worst = l;
    }
    if (worst) close_soon(worst);
}

bool tls_set_user(tls_link_t *l, const char *user, shares_rank_t rank) {
    if (l->user) return true;
    if (!shares_has_room(&l->tls->users, user, rank, 1)) return false;
    shares_change(&l->tls->users, user, 0, 1);
    l->user = str_dup(user);
    uncount_anonymous(l);
    return true;
}

bool tls_has_user(const tls_link_t *l) { return l->user; }

size_t tls_user_connections(const tls_t *t) { return t->users.used; }

static void count_unsent(tls_link_t *l, size_t bytes) {
    l->tls->unsent_bytes = l->tls->unsent_bytes - l->unsent_bytes + bytes;
    l->unsent_bytes = bytes;
}

size_t tls_batch_bytes(const tls_link_t *l) {
    return l->tls->unsent_bytes < UNSENT_MAX_BYTES ? TLS_BATCH_BYTES : RECORD_BYTES;
}

// ---- a connection's life ------------------------------------------------------------------------
static ssize_t on_push(gnutls_transport_ptr_t link, const void *at, size_t len) {
    text_addn(((tls_link_t *)link)->sealed, at, len);
    return (ssize_t)len;
}

static ssize_t on_pull(gnutls_transport_ptr_t link, void *to, size_t max) {
    tls_link_t *l = link;
    size_t len = byte_queue_len(&l->received);
    if (!len && l->net_has_ended) return 0;
    if (!len) {
        gnutls_transport_set_errno(l->session, EAGAIN);
        return -1;
    }
    if (len > max) len = max;
    byte_queue_take(&l->received, to, len);
    return (ssize_t)len;
}

// The link is not in tls->due, or that list is not read any more.
static void link_close(tls_link_t *l) {
    tls_t *t = l->tls;
    l->is_due = true; // its handler may still call tls_wake
    if (l->handler) l->handler->on_closed(l->state);
    gnutls_deinit(l->session);
    uncount_anonymous(l);
    count_unsent(l, 0);
    if (l->user) shares_change(&t->users, l->user, 1, 0);
    free(l->user);
    byte_queue_done(&l->received);
    byte_queue_done(&l->to_client);
    arena_done(&l->arena);
    // A child process between fork and exec has a copy of the descriptor, which stays in epoll.
    watch(t, l->fd, l, &l->events, 0);
    close(l->fd);
    vec_swap_remove(&t->links, l->index);
    if (l->index < t->links.len) t->links.at[l->index]->index = l->index;
    free(l);
    set_accepting(t, true);
}

void tls_wake(tls_link_t *l) {
    if (l->is_due) return;
    l->is_due = true;
    vec_push(&l->tls->due, l);
}

static void accept_one(tls_t *t, int fd, ip_t peer, int64_t now_ms) {
    static const gnutls_datum_t protocols[] = {{(unsigned char *)"h2", 2},
                                               {(unsigned char *)"http/1.1", 8}};
    int yes = 1;
    setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &yes, sizeof yes);
    setsockopt(fd, SOL_SOCKET, SO_KEEPALIVE, &yes, sizeof yes);
    tls_link_t *l = NEW(tls_link_t);
    *l = (tls_link_t){.tls = t, .fd = fd, .since_ms = now_ms, .peer = peer, .index = t->links.len};
    l->accepted_ms = now_ms;
    l->sealed = &t->turns[0].sealed;
    count_anonymous(l);
    gnutls_init(&l->session, GNUTLS_SERVER | GNUTLS_NONBLOCK | GNUTLS_NO_SIGNAL);
    gnutls_priority_set(l->session, t->priorities);
    foreign_guard_session(l->session, NULL);
    gnutls_credentials_set(l->session, GNUTLS_CRD_CERTIFICATE, t->credentials);
    gnutls_certificate_server_set_request(l->session, GNUTLS_CERT_REQUEST);
    gnutls_alpn_set_protocols(l->session, protocols + t->is_small,
                              LENGTH_OF(protocols) - t->is_small, GNUTLS_ALPN_SERVER_PRECEDENCE);
    gnutls_transport_set_ptr(l->session, l);
    gnutls_transport_set_push_function(l->session, on_push);
    gnutls_transport_set_pull_function(l->session, on_pull);
    vec_push(&t->links, l);
    watch(t, fd, l, &l->events, EPOLLIN);
}

// Without a free file descriptor the listener stays ready, so it is not watched for a while.
static void accept_some(tls_t *t, int64_t now_ms) {
    for (int i = 0; i < ACCEPTS_MAX; i++) {
        struct sockaddr_storage peer;
        socklen_t len = sizeof peer;
        int fd = accept4(t->listener, (struct sockaddr *)&peer, &len, SOCK_NONBLOCK | SOCK_CLOEXEC);
        if (fd < 0 && (errno == EMFILE || errno == ENFILE)) {
            set_accepting(t, false);
            if (t->anonymous > TLS_ANONYMOUS_PER_ADDRESS) make_room(t);
        }
        if (fd < 0) return;
        if (t->anonymous >= scaled(t, TLS_ANONYMOUS_MAX) ||
            t->anonymous + t->users.used >= scaled(t, TLS_CONNECTIONS_MAX))
            make_room(t);
        accept_one(t, fd, ip_from_sockaddr((struct sockaddr *)&peer), now_ms);
    }
}

// ---- bytes --------------------------------------------------------------------------------------
// Sends what GnuTLS has written.
static void send_sealed(tls_link_t *l) {
    text_t *sealed = l->sealed;
    if (!byte_queue_send(&l->to_client, l->fd, (bytes_t){(const uint8_t *)sealed->at, sealed->len}))
        l->is_over = true;
    text_reset(sealed);
}

// No record of TLS begins with a capital letter, and each method of HTTP does.
static bool refuse_plain_http(tls_link_t *l, uint8_t first) {
    if (first < 'A' || first > 'Z') return false;
    text_add(l->sealed, "HTTP/1.0 400 Bad Request\r\n\r\n"
                        "Client sent an HTTP request to an HTTPS server.\n");
    send_sealed(l);
    l->is_over = true;
    return true;
}

// GnuTLS also returns GNUTLS_E_AGAIN after a few records of one message, while more have arrived.
static void shake_hands(tls_link_t *l) {
    int code;
    size_t left;
    do {
        left = byte_queue_len(&l->received);
        code = gnutls_handshake(l->session);
    } while (code < 0 && !gnutls_error_is_fatal(code) && byte_queue_len(&l->received) < left);
    if (code < 0 && gnutls_error_is_fatal(code)) gnutls_alert_send_appropriate(l->session, code);
    send_sealed(l); // also the alert that says why it failed
    if (code == 0) l->tls->on_open(l->tls->arg, l);
    bool goes_on = code < 0 && !gnutls_error_is_fatal(code) && !l->net_has_ended;
    if (!l->handler && !goes_on) l->is_over = true;
}

static bool can_deliver(const tls_link_t *l) {
    return l->handler && !l->client_has_ended && (!l->server_has_ended || l->lingers) &&
           (byte_queue_len(&l->received) || l->net_has_ended) && l->handler->wants_input(l->state);
}

static void open_records(tls_link_t *l) {
    uint8_t *buffer = l->tls->batch;
    while (can_deliver(l)) {
        ssize_t got = gnutls_record_recv(l->session, buffer, RECORD_BYTES);
        if (got < 0 && !gnutls_error_is_fatal((int)got)) continue; // half a record, or one of TLS
        l->client_has_ended = got <= 0;
        l->handler->take(l->state, (bytes_t){buffer, got > 0 ? (size_t)got : 0});
    }
    send_sealed(l); // records of TLS itself
}

static void receive(tls_link_t *l) {
    if (byte_queue_len(&l->received) || l->net_has_ended || l->is_over) return;
    ssize_t got = recv(l->fd, l->tls->batch, RECEIVE_BYTES, 0);
    if (got > 0 && !l->has_received && refuse_plain_http(l, l->tls->batch[0])) return;
    l->has_received |= got > 0;
    if (got > 0)
        byte_queue_add(&l->received, (bytes_t){l->tls->batch, (size_t)got});
    else if (got == 0 || (errno != EAGAIN && errno != EINTR))
        l->net_has_ended = true;
    if (!l->handler) shake_hands(l);
    open_records(l);
}

void tls_receive(tls_t *t, int64_t now_ms) {
    struct epoll_event events[EVENTS_MAX];
    int count = epoll_wait(t->epoll, events, t->is_small ? 1 : EVENTS_MAX, 0);
    for (int i = 0; i < count; i++) {
        tls_link_t *l = events[i].data.ptr;
        if (!l) {
            accept_some(t, now_ms);
            continue;
        }
        if (events[i].events != EPOLLOUT) receive(l);
        tls_wake(l);
    }
}

// Returns the size of the WebSocket frame that begins here, or `len`. A wrong cut does no harm.
static size_t frame_len(const uint8_t *at, size_t len) {
    enum { TEXT = 0x81, BINARY = 0x82, SHORT_MAX = 125 };
    if (len < 2 || (at[0] != TEXT && at[0] != BINARY)) return len;
    const size_t digits = at[1] <= SHORT_MAX ? 0 : at[1] == SHORT_MAX + 1 ? 2 : 8;
    if (len <= 2 + digits) return len;
    size_t size = digits ? 0 : at[1];
    for (size_t i = 0; i < digits; i++) size = size << 8 | at[2 + i];
    return size < len - 2 - digits ? 2 + digits + size : len;
}

// Runs in the pool, and changes nothing but its turn and its link.
static void send_turn(void *arg, size_t item, size_t thread) {
    tls_turn_t *turn = (tls_turn_t *)arg + item;
    tls_link_t *l = turn->link;
    const text_t *plain = &turn->plain;
    text_t *usual = l->sealed;
    l->sealed = &turn->sealed;
    text_reserve(l->sealed, plain->len + (plain->len / RECORD_BYTES + 1) * RECORD_OVERHEAD_BYTES);
    enum { CUTS_MAX = 1024 }; // each record costs memory
    size_t end = l->has_frames ? 0 : plain->len, cuts = 0;
    for (size_t at = 0; at < plain->len && !l->is_over;) {
        if (at == end && cuts++ < CUTS_MAX)
            end += frame_len((const uint8_t *)plain->at + at, plain->len - at);
        else if (at == end)
            end = plain->len;
        ssize_t sent = gnutls_record_send(l->session, plain->at + at, end - at);
        l->is_over = sent <= 0;
        at += (size_t)sent;
    }
    l->has_moved |= plain->len > 0;
    l->server_has_ended = turn->output == TLS_OUTPUT_LAST;
    if (l->server_has_ended) gnutls_bye(l->session, GNUTLS_SHUT_WR);
    send_sealed(l);
    l->sealed = usual;
}

// Returns false if the connection is over.
static bool begin_turn(tls_link_t *l) {
    size_t before = byte_queue_len(&l->to_client);
    if (l->is_over || !byte_queue_flush(&l->to_client, l->fd)) return false;
    l->has_moved |= byte_queue_len(&l->to_client) < before;
    open_records(l);
    l->is_due = false; // what happens from here on needs another turn
    return true;
}

// Returns true if the handler has something to send.
static bool fill_turn(tls_link_t *l, tls_turn_t *turn) {
    if (!l->handler || l->server_has_ended || byte_queue_len(&l->to_client)) return false;
    turn->link = l;
    turn->output = l->handler->give(l->state, &turn->plain);
    return turn->plain.len || turn->output != TLS_OUTPUT_ALL;
}

static void end_turn(tls_link_t *l, bool has_more) {
    count_unsent(l, byte_queue_len(&l->to_client));
    bool waits = byte_queue_len(&l->to_client);
    if (l->server_has_ended && !waits) {
        if (!l->is_shut && l->lingers) l->is_shut = !shutdown(l->fd, SHUT_WR);
        l->is_over |= !l->is_shut || !l->lingers || l->net_has_ended;
    }
    if (l->is_over || can_deliver(l)) tls_wake(l);
    bool reads = !byte_queue_len(&l->received) && !l->net_has_ended;
    watch(l->tls, l->fd, l, &l->events, (reads ? EPOLLIN : 0) | (waits || has_more ? EPOLLOUT : 0));
}

static void send_turns(tls_t *t, size_t len) {
    thread_pool_run(t->pool, &t->turn_ns, send_turn, t->turns, len);
    for (size_t i = 0; i < len; i++) {
        tls_turn_t *turn = &t->turns[i];
        end_turn(turn->link, turn->output == TLS_OUTPUT_MORE);
        text_reset(&turn->plain);
        if (!i || turn->plain.cap <= TURN_KEPT_BYTES) continue;
        text_done(&turn->plain);
        text_done(&turn->sealed);
    }
}

void tls_send(tls_t *t) {
    size_t count = t->due.len, turns = 0, bytes = 0;
    for (size_t i = 0; i < count; i++) {
        tls_link_t *l = t->due.at[i];
        if (!begin_turn(l))
            link_close(l);
        else if (fill_turn(l, &t->turns[turns]))
            bytes += t->turns[turns++].plain.len;
        else
            end_turn(l, false);
        bool is_full =
            turns == TURNS_MAX || bytes >= thread_pool_threads(t->pool) * TLS_BATCH_BYTES;
        if (t->pool && !is_full && i + 1 < count) continue;
        send_turns(t, turns);
        turns = bytes = 0;
    }
    vec_remove_first(&t->due, count);
}

bool tls_has_output(const tls_t *t) { return t->due.len; }

void tls_reap(tls_t *t, int64_t now_ms) {
    for (size_t i = 0; i < t->links.len; i++) {
        tls_link_t *l = t->links.at[i];
        if (l->handler && !l->is_shut && (l->has_moved || !(l->events & EPOLLOUT)))
            l->since_ms = now_ms;
        l->has_moved = false;
        bool is_surplus = l->of_address && *l->of_address > TLS_ANONYMOUS_PER_ADDRESS &&
                          now_ms - l->accepted_ms > TLS_SURPLUS_MS;
        if (is_surplus || now_ms - l->since_ms > (l->handler ? TLS_STALL_MS : TLS_HANDSHAKE_MS))
            close_soon(l);
    }
    set_accepting(t, true);
}

// ---- what a handler wants to know ---------------------------------------------------------------
void tls_linger(tls_link_t *l, bool lingers) { l->lingers = lingers; }

void tls_cut_at_frames(tls_link_t *l) { l->has_frames = true; }

void tls_attach(tls_link_t *l, const tls_handler_t *handler, void *state) {
    l->handler = handler;
    l->state = state;
}

bool tls_is_http2(const tls_link_t *l) {
    gnutls_datum_t chosen;
    return gnutls_alpn_get_selected_protocol(l->session, &chosen) == 0 &&
           bytes_eq((bytes_t){chosen.data, chosen.size}, bytes_of_str("h2"));
}

ip_t tls_peer(const tls_link_t *l) { return l->peer; }

// NULL: there is no such part. "": it is unreadable, and names no user or group.
static const char *name_part(arena_t *arena, gnutls_x509_crt_t cert, const char *oid,
                             unsigned index) {
    char text[SUBJECT_NAME_MAX_BYTES];
    size_t size = sizeof text;
    int code = gnutls_x509_crt_get_dn_by_oid(cert, oid, index, 0, text, &size);
    if (code == GNUTLS_E_REQUESTED_DATA_NOT_AVAILABLE) return NULL;
    return code < 0 ? "" : or_empty(subject_name_unescape(arena, text, size));
}

// GnuTLS does not know this attribute, so it returns DER: a tag, a length, and the text.
static const char *uid_of(arena_t *arena, gnutls_x509_crt_t cert) {
    static const char oid[] = "1.3.6.1.4.1.57683.2";
    enum { UTF8_STRING = 12, PRINTABLE_STRING = 19, LENGTH_FOLLOWS = 0x81 };
    char der[UINT8_MAX];
    size_t size = sizeof der;
    if (gnutls_x509_crt_get_dn_by_oid(cert, oid, 0, 1, der, &size) < 0 || size < 3 ||
        (der[0] != UTF8_STRING && der[0] != PRINTABLE_STRING) || name_part(arena, cert, oid, 1))
        return NULL;
    const size_t head = (uint8_t)der[1] == LENGTH_FOLLOWS ? 3 : 2;
    const char *uid = arena_strndup(arena, der + head, size - head);
    return strlen(uid) == size - head && utf8_is_valid(uid, size - head) ? uid : NULL;
}

static tls_subject_t subject_of(arena_t *arena, gnutls_x509_crt_t cert) {
    const char **names = ARENA_ARRAY(arena, const char *, ORGANIZATIONS_MAX + 1);
    size_t len = 0;
    for (unsigned i = 0; i < ORGANIZATIONS_MAX; i++) {
        const char *name = name_part(arena, cert, GNUTLS_OID_X520_ORGANIZATION_NAME, i);
        if (!name) break;
        if (*name) names[len++] = name;
    }
    return (tls_subject_t){.common_name =
                               or_empty(name_part(arena, cert, GNUTLS_OID_X520_COMMON_NAME, 0)),
                           .organizations = names,
                           .uid = uid_of(arena, cert),
                           .from_s = gnutls_x509_crt_get_activation_time(cert),
                           .until_s = gnutls_x509_crt_get_expiration_time(cert)};
}

static tls_subject_t check_subject(arena_t *arena, gnutls_session_t session) {
    static const char *const none[] = {NULL};
    tls_subject_t subject = {"", none};
    unsigned count = 0, problems = 0;
    const gnutls_datum_t *certs = gnutls_certificate_get_peers(session, &count);
    gnutls_typed_vdata_st purpose = {.type = GNUTLS_DT_KEY_PURPOSE_OID,
                                     .data = (void *)GNUTLS_KP_TLS_WWW_CLIENT};
    gnutls_x509_crt_t cert;
    if (!certs || !count) return subject;
    subject.is_refused = true;
    if (gnutls_certificate_verify_peers(session, &purpose, 1, &problems) < 0 || problems ||
        gnutls_x509_crt_init(&cert) < 0)
        return subject;
    if (gnutls_x509_crt_import(cert, &certs[0], GNUTLS_X509_FMT_DER) == 0)
        subject = subject_of(arena, cert);
    gnutls_x509_crt_deinit(cert);
    return subject;
}

tls_subject_t tls_subject(tls_link_t *l, int64_t now_ms) {
    if (l->subject.common_name && now_ms - l->subject_ms < SUBJECT_KEPT_MS) return l->subject;
    arena_clear(&l->arena);
    // The trusted CAs may have changed since the handshake.
    gnutls_credentials_set(l->session, GNUTLS_CRD_CERTIFICATE, l->tls->credentials);
    l->subject = check_subject(&l->arena, l->session);
    l->subject_ms = now_ms;
    return l->subject;
}

const char *tls_peer_chain(const tls_link_t *l, arena_t *arena) {
    text_t chain = {.arena = arena};
    unsigned count = 0;
    const gnutls_datum_t *certs = gnutls_certificate_get_peers(l->session, &count);
    for (unsigned i = 0; certs && i < count; i++) {
        gnutls_datum_t pem;
        if (gnutls_pem_base64_encode2("CERTIFICATE", &certs[i], &pem) < 0) return "";
        text_addn(&chain, pem.data, pem.size);
        gnutls_free(pem.data);
    }
    return text_str(&chain);
}

tls_subject_t tls_subject_of_chain(arena_t *arena, const char *chain, const char *client_ca) {
    static const char *const none[] = {NULL};
    tls_subject_t subject = {.common_name = "", .organizations = none, .is_refused = true};
    CLEANUP(foreign_certs_done) foreign_certs_t certs = {0};
    const gnutls_datum_t ca = {(unsigned char *)client_ca, (unsigned)strlen(client_ca)};
    gnutls_typed_vdata_st purpose = {.type = GNUTLS_DT_KEY_PURPOSE_OID,
                                     .data = (void *)GNUTLS_KP_TLS_WWW_CLIENT};
    gnutls_x509_trust_list_t trusted;
    unsigned problems = 0;
    why_t why;
    if (foreign_chain_read(bytes_of_str(chain), &certs, &why) ||
        gnutls_x509_trust_list_init(&trusted, 0) < 0)
        return subject;
    if (gnutls_x509_trust_list_add_trust_mem(trusted, &ca, NULL, GNUTLS_X509_FMT_PEM, 0, 0) > 0 &&
        gnutls_x509_trust_list_verify_crt2(trusted, certs.at, (unsigned)certs.len, &purpose, 1,
                                           GNUTLS_VERIFY_DISABLE_CRL_CHECKS, &problems,
                                           NULL) >= 0 &&
        !problems)
        subject = subject_of(arena, certs.at[0]);
    gnutls_x509_trust_list_deinit(trusted, true);
    return subject;
}

// ---- life ---------------------------------------------------------------------------------------
static err_t read_certificate(const tls_options_t *o, gnutls_certificate_credentials_t *ret,
                              why_t *why) {
    gnutls_datum_t cert = {(unsigned char *)o->cert, (unsigned)strlen(o->cert)};
    gnutls_datum_t key = {(unsigned char *)o->key, (unsigned)strlen(o->key)};
    gnutls_datum_t ca = {(unsigned char *)o->client_ca, (unsigned)strlen(o->client_ca)};
    int code = gnutls_certificate_allocate_credentials(ret);
    if (code >= 0) foreign_guard_credentials(*ret);
    if (code >= 0)
        code = gnutls_certificate_set_x509_key_mem(*ret, &cert, &key, GNUTLS_X509_FMT_PEM);
    if (code >= 0) code = gnutls_certificate_set_x509_trust_mem(*ret, &ca, GNUTLS_X509_FMT_PEM);
    return code < 0 ? why_set(why, ERR_INVALID, "TLS keys: %s", gnutls_strerror(code)) : ERR_OK;
}

bool tls_can_trust(const char *pem) {
    const gnutls_datum_t datum = {(unsigned char *)pem, (unsigned)strlen(pem)};
    gnutls_certificate_credentials_t credentials;
    if (gnutls_certificate_allocate_credentials(&credentials) < 0) return false;
    const int count =
        gnutls_certificate_set_x509_trust_mem(credentials, &datum, GNUTLS_X509_FMT_PEM);
    gnutls_certificate_free_credentials(credentials);
    return count > 0;
}

err_t tls_renew(tls_t *t, const tls_options_t *options, why_t *why) {
    gnutls_certificate_credentials_t fresh = NULL;
    err_t err = read_certificate(options, &fresh, why);
    if (err && fresh) gnutls_certificate_free_credentials(fresh);
    if (err) return err;
    vec_push(&t->former, t->credentials);
    t->credentials = fresh;
    return ERR_OK;
}

static err_t adopt_listener(tls_t *t, int listener, why_t *why) {
    struct sockaddr_storage at;
    socklen_t len = sizeof at;
    t->listener = fcntl(listener, F_DUPFD_CLOEXEC, 0);
    if (t->listener < 0 || getsockname(t->listener, (struct sockaddr *)&at, &len))
        return why_errno(why, errno, "use the listening socket");
    t->port = ip_port_of_sockaddr(&at);
    return ERR_OK;
}

static err_t listen_at(tls_t *t, const tls_options_t *o, why_t *why) {
    struct sockaddr_storage at;
    socklen_t len = ip_to_sockaddr(ip_parse(o->address ? o->address : "0.0.0.0"), o->port, &at);
    if (!len) return why_set(why, ERR_INVALID, "\"%s\" is not an IP address", o->address);
    int yes = 1, no = 0;
    t->listener = socket(at.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (at.ss_family == AF_INET6)
        setsockopt(t->listener, IPPROTO_IPV6, IPV6_V6ONLY, &no, sizeof no);
    setsockopt(t->listener, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
    if (keeper_bind(t->listener, &at, len) || listen(t->listener, SOMAXCONN) ||
        getsockname(t->listener, (struct sockaddr *)&at, &len))
        return why_errno(why, errno, "listen on %s:%u", o->address ? o->address : "*", o->port);
    t->port = ip_port_of_sockaddr(&at);
    return ERR_OK;
}

err_t tls_new(const tls_options_t *options, tls_open_fn *on_open, void *arg, tls_t **ret,
              why_t *why) {
    tls_t *t = NEW(tls_t);
    *t = (tls_t){.listener = -1, .on_open = on_open, .arg = arg, .is_small = options->is_small};
    t->pool = options->pool;
    t->users = (shares_t){.max = scaled(t, TLS_CONNECTIONS_MAX - TLS_ANONYMOUS_MIN),
                          .reserve = scaled(t, TLS_RESERVED_CONNECTIONS)};
    t->epoll = epoll_create1(EPOLL_CLOEXEC);
    err_t err = read_certificate(options, &t->credentials, why);
    if (!err && gnutls_priority_init(&t->priorities, PRIORITIES, NULL) < 0)
        err = why_set(why, ERR_INVALID, "GnuTLS does not have TLS 1.2 and 1.3");
    if (!err)
        err = options->listener ? adopt_listener(t, *options->listener, why)
                                : listen_at(t, options, why);
    if (!err) set_accepting(t, true);
    if (err)
        tls_destroy(&t);
    else
        *ret = t;
    return err;
}

void tls_destroy(tls_t **tls) {
    tls_t *t = *tls;
    if (!t) return;
    for (size_t i = t->links.len; i-- > 0;) link_close(t->links.at[i]);
    vec_done(&t->links);
    vec_done(&t->due);
    shares_done(&t->users);
    imap_done(&t->by_address);
    if (t->credentials) gnutls_certificate_free_credentials(t->credentials);
    for (size_t i = 0; i < t->former.len; i++) gnutls_certificate_free_credentials(t->former.at[i]);
    vec_done(&t->former);
    if (t->priorities) gnutls_priority_deinit(t->priorities);
    for (size_t i = 0; i < TURNS_MAX; i++) {
        text_done(&t->turns[i].plain);
        text_done(&t->turns[i].sealed);
    }
    close_fdp(&t->listener);
    close_fdp(&t->epoll);
    free(t);
    *tls = NULL;
}

uint16_t tls_port(const tls_t *t) { return t->port; }
int tls_fd(const tls_t *t) { return t->epoll; }
