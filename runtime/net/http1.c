// http1 - HTTP/1.1 over libmicrohttpd. That library reads sockets, so each connection becomes a
// socket pair, and this file carries the bytes between the pair and TLS.
//
// libmicrohttpd could end TLS itself. But a connection that it upgrades to another protocol then
// travels in records of four bytes: its own buffers are used up by the request (release 0.9.75).
//
// It polls a connection only while that can go on. An exchange that waits for its owner is
// suspended, and resumed when there is something to send.
#include "runtime/base/map.h"
#include "runtime/net/http_parts.h"
#include <errno.h>
#include <microhttpd.h>
#include <sys/epoll.h>
#include <unistd.h>

enum { EVENTS_MAX = 64, STREAM_BLOCK_BYTES = 16 * 1024 };

typedef struct http1_exchange http1_exchange_t;

typedef struct {
    http1_t *server;
    tls_link_t *link;
    int fd, given;   // our end of the pair; libmicrohttpd's, for look-ups only
    uint32_t events; // that are waited for, edge-triggered
    size_t index;    // in server->connections
    byte_queue_t to_server;
    bool has_output, is_closed; // libmicrohttpd has written; has closed its end
    bool client_has_ended, is_shut;
    bool is_reading, is_late; // a request has begun and is not complete; for too long
    int64_t reading_since_ms;
    http1_exchange_t *exchange; // NULL: between two requests
} http1_connection_t;

struct http1_exchange {
    exchange_t base;
    http1_t *server;
    http1_connection_t *connection; // NULL: the client is gone
    struct MHD_Connection *mhd;
    struct MHD_Response *response;              // until it is given to libmicrohttpd
    struct MHD_UpgradeResponseHandle *upgraded; // NULL: not, or given back
    bool is_suspended, is_complete;             // is_complete: all of the request was read
    size_t index;                               // in server->exchanges
};

struct http1 {
    http_owner_t *owner;
    struct MHD_Daemon *daemon;
    int epoll; // our ends of the pairs, and libmicrohttpd's epoll descriptor
    VEC(http1_connection_t *) connections;
    VEC(http1_exchange_t *) exchanges;
    bool is_idle;    // libmicrohttpd has no connection and nothing to do
    imap_t by_given; // libmicrohttpd's descriptor + 1 -> http1_connection_t *
};

static void resume(http1_exchange_t *x) {
    if (!x->is_suspended) return;
    x->is_suspended = false;
    MHD_resume_connection(x->mhd);
}

static void suspend(http1_exchange_t *x) {
    if (x->is_suspended) return;
    x->is_suspended = true;
    MHD_suspend_connection(x->mhd);
}

// libmicrohttpd ends the exchange when it looks at it next.
static void abandon_exchange(http1_connection_t *c) {
    if (!c->exchange) return;
    resume(c->exchange);
    c->exchange->connection = NULL;
    c->exchange = NULL;
}

// ---- answers ------------------------------------------------------------------------------------
static ssize_t on_read(void *arg, uint64_t position, char *buffer, size_t max) {
    http1_exchange_t *x = arg;
    size_t pending = exchange_pending(&x->base), len = pending < max ? pending : max;
    if (!x->connection || (!len && x->base.is_broken)) return MHD_CONTENT_READER_END_WITH_ERROR;
    if (!len && x->base.state != EXCHANGE_STREAMING) return MHD_CONTENT_READER_END_OF_STREAM;
    if (len)
        exchange_take(&x->base, buffer, len);
    else
        suspend(x);
    return (ssize_t)len;
}

static void on_upgrade(void *arg, struct MHD_Connection *mhd, void *state, const char *extra,
                       size_t extra_len, MHD_socket fd, struct MHD_UpgradeResponseHandle *handle) {
    http1_exchange_t *x = arg;
    const http_owner_t *owner = x->base.owner;
    x->upgraded = handle;
    if (x->connection) tls_cut_at_frames(x->connection->link);
    owner->handler.on_upgraded(owner->arg, &x->base.face, fd,
                               (bytes_t){(const uint8_t *)extra, extra_len});
}

void http_close(http_exchange_t *face) {
    http1_exchange_t *x = (http1_exchange_t *)face;
    if (x->base.state != EXCHANGE_UPGRADED || !x->upgraded) return;
    struct MHD_UpgradeResponseHandle *handle = x->upgraded;
    x->upgraded = NULL;
    MHD_upgrade_action(handle, MHD_UPGRADE_ACTION_CLOSE);
}

static struct MHD_Response *response_new(http1_exchange_t *x) {
    const pieces_t *whole = &x->base.whole;
    if (x->base.state == EXCHANGE_UPGRADED) return MHD_create_response_for_upgrade(on_upgrade, x);
    if (x->base.state == EXCHANGE_STREAMING)
        return MHD_create_response_from_callback(MHD_SIZE_UNKNOWN, STREAM_BLOCK_BYTES, on_read, x,
                                                 NULL);
    // libmicrohttpd takes vectors as well, but keeps them in the connection's small memory.
    if (whole->shared.len || x->base.left > HTTP_BLOCK_BYTES)
        return MHD_create_response_from_callback(x->base.left, HTTP_BLOCK_BYTES, on_read, x, NULL);
    x->base.is_lent = true;
    return MHD_create_response_from_buffer(whole->own.len, whole->own.at, MHD_RESPMEM_PERSISTENT);
}

static void http1_answer(exchange_t *base, const http_header_t *headers) {
    http1_exchange_t *x = (http1_exchange_t *)base;
    x->response = response_new(x);
    for (const http_header_t *h = headers; h->name; h++)
        MHD_add_response_header(x->response, h->name, h->value);
    resume(x);
}

static void http1_wake(exchange_t *base) { resume((http1_exchange_t *)base); }

static void http1_read_body(exchange_t *base) {
    http1_exchange_t *x = (http1_exchange_t *)base;
    if (x->connection) x->connection->reading_since_ms = base->owner->now_ms;
    resume(x);
}

static tls_link_t *http1_link(const exchange_t *base) {
    const http1_connection_t *c = ((const http1_exchange_t *)base)->connection;
    return c ? c->link : NULL;
}

// ---- requests -----------------------------------------------------------------------------------
// The request's first line is there. Returns the state for the calls below.
static void *on_target(void *arg, const char *target, struct MHD_Connection *mhd) {
    static const http_protocol_t protocol = {http1_answer, http1_wake, http1_wake, http1_read_body,
                                             http1_link};
    http1_t *server = arg;
    int fd = MHD_get_connection_info(mhd, MHD_CONNECTION_INFO_CONNECTION_FD)->connect_fd;
    http1_exchange_t *x = NEW(http1_exchange_t);
    *x = (http1_exchange_t){.base = {.protocol = &protocol, .owner = server->owner},
                            .server = server,
                            .connection = imap_get(&server->by_given, (uint64_t)fd + 1),
                            .mhd = mhd,
                            .index = server->exchanges.len};
    x->base.face.path = http_target_parse(&x->base.arena, or_empty(target), &x->base.query);
    x->base.face.header_bytes = strlen(or_empty(target));
    vec_push(&server->exchanges, x);
    if (!x->connection) return x;
    abandon_exchange(x->connection);
    x->connection->exchange = x;
    return x;
}

static enum MHD_Result add_header(void *arg, enum MHD_ValueKind kind, const char *name,
                                  const char *value) {
    exchange_t *x = arg;
    x->face.header_bytes += strlen(name) + strlen(or_empty(value)) + HTTP_FIELD_OVERHEAD_BYTES;
    vec_push(&x->headers, ((http_header_t){arena_strdup(&x->arena, name),
                                           arena_strdup(&x->arena, or_empty(value))}));
    return MHD_YES;
}

// Called for the headers, for each part of the body, at the end, and after each suspension.
// An answer waits for the end of a body that is dropped: most clients do not read while they send.
static enum MHD_Result on_access(void *arg, struct MHD_Connection *mhd, const char *url,
                                 const char *method, const char *version, const char *upload,
                                 size_t *upload_len, void **state) {
    http1_exchange_t *x = *state;
    exchange_t *base = &x->base;
    if (!x->connection) return MHD_NO;
    if (!base->face.method) {
        base->face.method = arena_strdup(&base->arena, method);
        MHD_get_connection_values(mhd, MHD_HEADER_KIND, add_header, base);
        exchange_end_headers(base);
        if (exchange_is_large(base)) exchange_deliver_early(base, x->connection->link);
        return MHD_YES;
    }
    if (*upload_len) {
        exchange_add_body(base, (bytes_t){(const uint8_t *)upload, *upload_len});
        *upload_len = 0;
        if (exchange_is_large(base)) exchange_deliver_early(base, x->connection->link);
        if (base->body_state == BODY_PAUSED) suspend(x);
        return MHD_YES;
    }
    if (!x->is_complete) {
        x->is_complete = true;
        x->connection->is_reading = false;
        exchange_end_body(base, x->connection->link);
    }
    if (!x->response) {
        suspend(x);
        return MHD_YES;
    }
    enum MHD_Result result = MHD_queue_response(mhd, (unsigned)base->face.code, x->response);
    MHD_destroy_response(x->response);
    x->response = NULL;
    return result;
}

static void http1_exchange_destroy(http1_t *server, size_t index) {
    http1_exchange_t *x = server->exchanges.at[index];
    if (x->connection) x->connection->exchange = NULL;
    vec_swap_remove(&server->exchanges, index);
    if (index < server->exchanges.len) server->exchanges.at[index]->index = index;
    exchange_done(&x->base);
    if (x->response) MHD_destroy_response(x->response);
    free(x);
}

static void on_completed(void *arg, struct MHD_Connection *mhd, void **state,
                         enum MHD_RequestTerminationCode code) {
    const http1_exchange_t *x = *state;
    *state = NULL;
    if (x) http1_exchange_destroy(arg, x->index);
}

// ---- between TLS and the pair -------------------------------------------------------------------
static void watch_pair(http1_connection_t *c) {
    uint32_t wanted =
        EPOLLET | EPOLLIN | EPOLLRDHUP | (byte_queue_len(&c->to_server) ? EPOLLOUT : 0);
    if (wanted == c->events) return;
    struct epoll_event event = {.events = wanted, .data.ptr = c};
    epoll_ctl(c->server->epoll, c->events ? EPOLL_CTL_MOD : EPOLL_CTL_ADD, c->fd, &event);
    c->events = wanted;
}

static void send_to_server(http1_connection_t *c, bytes_t bytes) {
    if (!byte_queue_flush(&c->to_server, c->fd) || !byte_queue_send(&c->to_server, c->fd, bytes))
        byte_queue_done(&c->to_server); // a server that has closed gets no more
    if (c->client_has_ended && !byte_queue_len(&c->to_server) && !c->is_shut)
        c->is_shut = shutdown(c->fd, SHUT_WR) == 0;
    watch_pair(c);
}

static bool http1_wants_input(const void *state) {
    return !byte_queue_len(&((const http1_connection_t *)state)->to_server);
}

static void http1_take(void *state, bytes_t bytes) {
    http1_connection_t *c = state;
    if (c->client_has_ended) return;
    c->client_has_ended = !bytes.len;
    if (!c->is_reading && (!c->exchange || c->exchange->base.state == EXCHANGE_READING)) {
        c->is_reading = true;
        c->reading_since_ms = c->server->owner->now_ms;
    }
    send_to_server(c, bytes);
}

static tls_output_t http1_give(void *state, text_t *out) {
    http1_connection_t *c = state;
    if (!c->has_output) return TLS_OUTPUT_ALL;
    size_t batch = tls_batch_bytes(c->link);
    text_reserve(out, batch);
    ssize_t got = recv(c->fd, out->at + out->len, batch, 0);
    if (got > 0) out->len += (size_t)got;
    if (got > 0 || (got < 0 && errno == EAGAIN)) {
        c->has_output = got == (ssize_t)batch || c->is_closed;
        return c->has_output ? TLS_OUTPUT_MORE : TLS_OUTPUT_ALL;
    }
    if (c->is_late && c->is_reading)
        text_addf(out,
                  "HTTP/1.1 408 Request Timeout\r\nConnection: close\r\n"
                  "Content-Type: text/plain\r\nContent-Length: %zu\r\n\r\n" HTTP_LATE_TEXT,
                  strlen(HTTP_LATE_TEXT));
    return TLS_OUTPUT_LAST;
}

static void http1_on_closed(void *state) {
    http1_connection_t *c = state;
    http1_t *server = c->server;
    abandon_exchange(c);
    // libmicrohttpd may have closed its end, and the number be another connection's by now.
    if (imap_get(&server->by_given, (uint64_t)c->given + 1) == c)
        imap_remove(&server->by_given, (uint64_t)c->given + 1);
    vec_swap_remove(&server->connections, c->index);
    if (c->index < server->connections.len) server->connections.at[c->index]->index = c->index;
    byte_queue_done(&c->to_server);
    epoll_ctl(server->epoll, EPOLL_CTL_DEL, c->fd, NULL);
    close(c->fd);
    free(c);
}

void http1_accept(http1_t *server, tls_link_t *link) {
    static const tls_handler_t handler = {http1_wants_input, http1_take, http1_give,
                                          http1_on_closed};
    struct sockaddr_storage peer;
    socklen_t peer_len = ip_to_sockaddr(tls_peer(link), 0, &peer);
    int ends[2];
    server->is_idle = false;
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0, ends)) return;
    if (MHD_add_connection(server->daemon, ends[1], (const struct sockaddr *)&peer, peer_len) !=
        MHD_YES) {
        close(ends[0]); // it has closed the other one
        return;
    }
    http1_connection_t *c = NEW(http1_connection_t);
    *c = (http1_connection_t){.server = server,
                              .link = link,
                              .fd = ends[0],
                              .given = ends[1],
                              .index = server->connections.len};
    vec_push(&server->connections, c);
    imap_put(&server->by_given, (uint64_t)c->given + 1, c);
    watch_pair(c);
    tls_attach(link, &handler, c);
    tls_linger(link, true); // until the other end of the pair is closed in both directions
}

// ---- the server ---------------------------------------------------------------------------------
void http1_run(http1_t *server) {
    if (server->is_idle) return; // saves two system calls for each request with HTTP/2
    MHD_run(server->daemon);
    struct epoll_event events[EVENTS_MAX];
    int count = epoll_wait(server->epoll, events, EVENTS_MAX, 0);
    for (int i = 0; i < count; i++) {
        http1_connection_t *c = events[i].data.ptr;
        if (!c) continue; // libmicrohttpd's own descriptor
        c->is_closed |= (events[i].events & (EPOLLRDHUP | EPOLLHUP | EPOLLERR)) != 0;
        if (events[i].events & (EPOLLHUP | EPOLLERR)) tls_linger(c->link, false);
        c->has_output |= events[i].events != EPOLLOUT;
        send_to_server(c, (bytes_t){0});
        tls_wake(c->link);
    }
    server->is_idle = !count && !server->connections.len && !server->exchanges.len &&
                      http1_timeout_ms(server) < 0;
}

void http1_reap(http1_t *server, int64_t now_ms) {
    for (size_t i = 0; i < server->connections.len; i++) {
        http1_connection_t *c = server->connections.at[i];
        if (c->is_shut && c->exchange && c->exchange->is_suspended) abandon_exchange(c);
        // libmicrohttpd misses an end that comes together with the last bytes. This wakes it again.
        if (c->is_shut) shutdown(c->fd, SHUT_WR);
        if (c->client_has_ended || !c->is_reading) continue;
        if (now_ms - c->reading_since_ms <= HTTP_REQUEST_MAX_MS) continue;
        // libmicrohttpd closes a connection that ends inside a request. The 408 follows that.
        c->is_late = c->client_has_ended = true;
        send_to_server(c, (bytes_t){0});
    }
}

http1_t *http1_new(http_owner_t *owner) {
    http1_t *server = NEW(http1_t);
    server->owner = owner;
    server->epoll = epoll_create1(EPOLL_CLOEXEC);
    server->daemon = MHD_start_daemon(
        MHD_USE_EPOLL | MHD_USE_NO_LISTEN_SOCKET | MHD_ALLOW_SUSPEND_RESUME | MHD_ALLOW_UPGRADE, 0,
        NULL, NULL, on_access, server, MHD_OPTION_URI_LOG_CALLBACK, on_target, server,
        MHD_OPTION_NOTIFY_COMPLETED, on_completed, server, MHD_OPTION_CONNECTION_LIMIT,
        (unsigned)TLS_CONNECTIONS_MAX, MHD_OPTION_CONNECTION_TIMEOUT,
        (unsigned)(HTTP_IDLE_MS / 1000), MHD_OPTION_CONNECTION_MEMORY_LIMIT,
        (size_t)HTTP_HEADERS_MAX_BYTES, MHD_OPTION_END);
    struct epoll_event event = {.events = EPOLLIN};
    if (!server->daemon ||
        epoll_ctl(server->epoll, EPOLL_CTL_ADD,
                  MHD_get_daemon_info(server->daemon, MHD_DAEMON_INFO_EPOLL_FD)->epoll_fd, &event))
        http1_destroy(&server);
    return server;
}

void http1_destroy(http1_t **server) {
    http1_t *s = *server;
    if (!s) return;
    assert(!s->connections.len);
    // libmicrohttpd aborts when it is stopped with suspended connections. Upgraded ones are such.
    for (size_t i = 0; i < s->exchanges.len; i++) http_close(&s->exchanges.at[i]->base.face);
    if (s->daemon) MHD_stop_daemon(s->daemon);
    vec_done(&s->connections);
    vec_done(&s->exchanges);
    imap_done(&s->by_given);
    close_fdp(&s->epoll);
    free(s);
    *server = NULL;
}

int http1_fd(const http1_t *server) { return server->epoll; }

int64_t http1_timeout_ms(const http1_t *server) {
    MHD_UNSIGNED_LONG_LONG ms;
    return MHD_get_timeout(server->daemon, &ms) == MHD_YES ? (int64_t)ms : -1;
}
