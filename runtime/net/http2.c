// http2 - HTTP/2 (RFC 9113) over libnghttp2, which reads and writes memory. Programs in Go, such as
// kubectl, Helm and operators, choose it: all their watches and requests share one connection.
//
// libnghttp2 checks frames and headers, and keeps the windows. A request with the header Upgrade is
// malformed here, so clients of exec and port-forward open a connection with HTTP/1.1.
#include "runtime/base/clock.h"
#include "runtime/net/http_parts.h"
#include <nghttp2/nghttp2.h>
#include <strings.h>
#include <time.h>

enum {
    WINDOW_BYTES = 1 << 20, // the connection's, for bodies of requests
    // A stream keeps the protocol's first window until the owner wants its body.
    STREAM_WINDOW_BYTES = NGHTTP2_INITIAL_WINDOW_SIZE,
    // While all connections hold more than HELD_MAX_BYTES, each has one of the two small limits.
    HELD_MAX_BYTES = 16 << 20,
    HELD_BY_USER_BYTES = 128 * 1024,
    HELD_BY_ANONYMOUS_BYTES = 8 * 1024,
    FRAMES_QUEUED_MAX = 1000, // above it a client must read before it may send more
    ANSWERED_BYTES = 4096,    // a stream whose answer is not sent, without headers and body
    FRAME_HEADER_BYTES = 9,
    LINGER_MS = 1000,
};

typedef struct http2_connection http2_connection_t;

typedef struct {
    exchange_t base;
    http2_connection_t *connection;
    int32_t id;
    size_t index;      // in connection->streams
    size_t held_bytes; // its part of connection->held_bytes
    text_t cookies;
    bool is_deferred; // libnghttp2 waits for more of the answer
    bool lingers;     // the answer is sent, and the request is not complete
    bool has_moved;   // the client has taken bytes since the last http2_reap
    int64_t since_ms; // the request began, or the client was last seen to take bytes
} http2_stream_t;

struct http2_connection {
    http2_t *server;
    tls_link_t *link;
    nghttp2_session *session;
    size_t index; // in server->connections
    VEC(http2_stream_t *) streams;
    size_t held_bytes; // requests that are not complete, or whose answer is not sent
    int64_t used_ms;   // when it last had a stream
    bool has_ended;    // the client sends no more, or has broken the protocol
    text_t *out;       // while libnghttp2 writes
};

struct http2 {
    http_owner_t *owner;
    size_t held_bytes; // all connections together
    nghttp2_session_callbacks *callbacks;
    nghttp2_option *options;
    VEC(http2_connection_t *) connections;
    time_t date_s;
    char date[32]; // that second as a header
};

// ---- memory -------------------------------------------------------------------------------------
static void set_held(http2_stream_t *s, size_t bytes) {
    http2_connection_t *c = s->connection;
    c->held_bytes = c->held_bytes - s->held_bytes + bytes;
    c->server->held_bytes = c->server->held_bytes - s->held_bytes + bytes;
    s->held_bytes = bytes;
}

static bool holds_too_much(const http2_connection_t *c) {
    if (c->server->held_bytes <= HELD_MAX_BYTES) return c->held_bytes > HTTP_UNFINISHED_MAX_BYTES;
    return c->held_bytes > (tls_has_user(c->link) ? HELD_BY_USER_BYTES : HELD_BY_ANONYMOUS_BYTES);
}

// ---- answers ------------------------------------------------------------------------------------
// Says how much the next frame has; on_send_data writes it.
static ssize_t on_read_data(nghttp2_session *session, int32_t id, uint8_t *buffer, size_t max,
                            uint32_t *flags, nghttp2_data_source *source, void *arg) {
    http2_stream_t *s = source->ptr;
    size_t pending = exchange_pending(&s->base), len = pending < max ? pending : max;
    bool goes_on = s->base.state == EXCHANGE_STREAMING;
    if (!len && s->base.is_broken)
        return NGHTTP2_ERR_TEMPORAL_CALLBACK_FAILURE; // resets the stream
    s->is_deferred = !len && goes_on;
    if (s->is_deferred) return NGHTTP2_ERR_DEFERRED;
    *flags |= NGHTTP2_DATA_FLAG_NO_COPY;
    if (len == pending && !goes_on && !s->base.is_broken) *flags |= NGHTTP2_DATA_FLAG_EOF;
    return (ssize_t)len;
}

static int on_send_data(nghttp2_session *session, nghttp2_frame *frame, const uint8_t *header,
                        size_t len, nghttp2_data_source *source, void *arg) {
    http2_stream_t *s = source->ptr;
    text_t *out = s->connection->out;
    if (len > exchange_pending(&s->base)) return NGHTTP2_ERR_TEMPORAL_CALLBACK_FAILURE; // aborted
    size_t batch = tls_batch_bytes(s->connection->link), pending = exchange_pending(&s->base);
    size_t room = batch > out->len ? batch - out->len : 0;
    text_reserve(out, pending < room ? pending : room); // to grow in steps would copy it
    text_addn(out, header, FRAME_HEADER_BYTES);
    text_reserve(out, len);
    exchange_take(&s->base, out->at + out->len, len);
    out->len += len;
    s->has_moved = true;
    return out->len < batch ? 0 : NGHTTP2_ERR_PAUSE;
}

static const char *date_now(http2_t *server) {
    time_t now = (time_t)(clock_wall_ms() / 1000);
    struct tm parts;
    if (now != server->date_s && gmtime_r(&now, &parts))
        strftime(server->date, sizeof server->date, "%a, %d %b %Y %H:%M:%S GMT", &parts);
    server->date_s = now;
    return server->date;
}

static nghttp2_nv field_of(const char *name, const char *value) {
    return (nghttp2_nv){(uint8_t *)name, (uint8_t *)value, strlen(name), strlen(value), 0};
}

static nghttp2_nv *fields_of(http2_stream_t *s, const http_header_t *headers, bool has_length,
                             size_t *ret_len) {
    exchange_t *x = &s->base;
    size_t max = 3, len = 0;
    for (const http_header_t *h = headers; h->name; h++) max++;
    nghttp2_nv *fields = ARENA_ARRAY(&x->arena, nghttp2_nv, max);
    fields[len++] = field_of(":status", arena_printf(&x->arena, "%d", x->face.code));
    bool has_date = false;
    for (const http_header_t *h = headers; h->name; h++) {
        nghttp2_nv field = field_of(h->name, h->value);
        has_date |= strcasecmp(h->name, "Date") == 0;
        // One bad header of a program behind the proxy would make the client refuse the answer.
        if (nghttp2_check_header_value(field.value, field.valuelen)) fields[len++] = field;
    }
    if (!has_date) fields[len++] = field_of("date", date_now(s->connection->server));
    if (has_length)
        fields[len++] = field_of("content-length", arena_printf(&x->arena, "%zu", x->left));
    *ret_len = len;
    return fields;
}

static void reset(const http2_stream_t *s, uint32_t code) {
    nghttp2_submit_rst_stream(s->connection->session, NGHTTP2_FLAG_NONE, s->id, code);
    tls_wake(s->connection->link);
}

static void http2_answer(exchange_t *x, const http_header_t *headers) {
    assert(x->state != EXCHANGE_UPGRADED);
    http2_stream_t *s = (http2_stream_t *)x;
    bool is_empty_by_code = x->face.code == 204 || x->face.code == 304;
    bool has_body = !is_empty_by_code && !streq(x->face.method, "HEAD");
    size_t len;
    nghttp2_nv *fields =
        fields_of(s, headers, x->state == EXCHANGE_ANSWERED && !is_empty_by_code, &len);
    const nghttp2_data_provider body = {.source.ptr = s, .read_callback = on_read_data};
    s->has_moved = true;
    set_held(s, x->state == EXCHANGE_ANSWERED ? ANSWERED_BYTES + x->face.header_bytes : 0);
    if (nghttp2_submit_response(s->connection->session, s->id, fields, len,
                                has_body ? &body : NULL))
        reset(s, NGHTTP2_INTERNAL_ERROR);
    tls_wake(s->connection->link);
}

static void http2_wake(exchange_t *x) {
    http2_stream_t *s = (http2_stream_t *)x;
    if (s->is_deferred) nghttp2_session_resume_data(s->connection->session, s->id);
    s->is_deferred = false;
    tls_wake(s->connection->link);
}

static void http2_abort(exchange_t *x) { reset((http2_stream_t *)x, NGHTTP2_INTERNAL_ERROR); }

// The window lets the client exceed the limit of a body, so that it gets 413.
static void open_window(const http2_stream_t *s) {
    nghttp2_session_set_local_window_size(s->connection->session, NGHTTP2_FLAG_NONE, s->id,
                                          HTTP_BODY_MAX_BYTES + WINDOW_BYTES);
    tls_wake(s->connection->link);
}

// An answer that is complete before its request ends with a reset. curl 7.88 drops an answer that
// the reset follows at once, so the owner's answers linger, and the rest of the body is dropped.
static int on_frame_sent(nghttp2_session *session, const nghttp2_frame *frame, void *arg) {
    bool is_answer = frame->hd.type == NGHTTP2_DATA || frame->hd.type == NGHTTP2_HEADERS;
    if (!is_answer || !(frame->hd.flags & NGHTTP2_FLAG_END_STREAM) ||
        nghttp2_session_get_stream_remote_close(session, frame->hd.stream_id) != 0)
        return 0;
    http2_stream_t *s = nghttp2_session_get_stream_user_data(session, frame->hd.stream_id);
    if (!s) return 0;
    s->lingers = s->base.is_delivered;
    s->since_ms = s->base.owner->now_ms;
    if (s->lingers)
        open_window(s);
    else
        reset(s, NGHTTP2_NO_ERROR);
    return 0;
}

// The client would wait for ever for headers that libnghttp2 has not sent, such as too large ones.
static int on_frame_dropped(nghttp2_session *session, const nghttp2_frame *frame, int error,
                            void *arg) {
    if (frame->hd.type == NGHTTP2_HEADERS && error == NGHTTP2_ERR_FRAME_SIZE_ERROR)
        nghttp2_submit_rst_stream(session, NGHTTP2_FLAG_NONE, frame->hd.stream_id,
                                  NGHTTP2_INTERNAL_ERROR);
    return 0;
}

// ---- requests -----------------------------------------------------------------------------------
// Answers a request that the owner does not get, or whose body it waits for.
static void refuse(http2_stream_t *s, int code, const char *text) {
    static const http_header_t retry[] = {{"Retry-After", "1"}, {NULL, NULL}};
    text_t body = TEXT_HEAP;
    text_add(&body, text);
    s->base.state = EXCHANGE_WAITING;
    http_answer(&s->base.face, code, "text/plain; charset=utf-8", code == 429 ? retry : NULL,
                &body);
}

// Counts bytes of a request that are kept until it is complete. False: it is refused.
static bool hold(http2_stream_t *s, size_t bytes) {
    set_held(s, s->held_bytes + bytes);
    if (!holds_too_much(s->connection)) return true;
    refuse(s, 429, "Too many large requests on one connection, please try again later.\n");
    return false;
}

// NULL: the stream is closed, or its request is not read any more.
static http2_stream_t *stream_being_read(nghttp2_session *session, int32_t id) {
    http2_stream_t *s = nghttp2_session_get_stream_user_data(session, id);
    return s && s->base.state == EXCHANGE_READING ? s : NULL;
}

// A client with "Expect: 100-continue" sends no body until it gets this answer.
static void ask_for_body(const http2_stream_t *s) {
    const nghttp2_nv status = field_of(":status", "100");
    if (strcasecmp(or_empty(http_request_header(&s->base.face, "Expect")), "100-continue") == 0)
        (void)nghttp2_submit_headers(s->connection->session, NGHTTP2_FLAG_NONE, s->id, NULL,
                                     &status, 1, NULL);
}

static void http2_read_body(exchange_t *x) {
    http2_stream_t *s = (http2_stream_t *)x;
    set_held(s, 0);
    s->since_ms = x->owner->now_ms;
    open_window(s);
}

static tls_link_t *http2_link(const exchange_t *x) {
    return ((const http2_stream_t *)x)->connection->link;
}

static int on_begin_headers(nghttp2_session *session, const nghttp2_frame *frame, void *arg) {
    static const http_protocol_t protocol = {http2_answer, http2_wake, http2_abort, http2_read_body,
                                             http2_link};
    http2_connection_t *c = arg;
    if (frame->headers.cat != NGHTTP2_HCAT_REQUEST) return 0;
    if (holds_too_much(c)) { // a refusal with a body would be one more answer to keep
        nghttp2_submit_rst_stream(session, NGHTTP2_FLAG_NONE, frame->hd.stream_id,
                                  NGHTTP2_REFUSED_STREAM);
        return 0;
    }
    http2_stream_t *s = NEW(http2_stream_t);
    *s = (http2_stream_t){.base = {.face = {.method = "", .path = ""},
                                   .protocol = &protocol,
                                   .owner = c->server->owner},
                          .connection = c,
                          .id = frame->hd.stream_id,
                          .index = c->streams.len,
                          .since_ms = c->server->owner->now_ms};
    arena_reserve(&s->base.arena, HTTP_FIRST_ARENA_BYTES);
    s->cookies.arena = &s->base.arena;
    vec_push(&c->streams, s);
    nghttp2_session_set_stream_user_data(session, s->id, s);
    return 0;
}

static const char *trimmed(arena_t *arena, const char *value) {
    value += strspn(value, " \t");
    size_t len = strlen(value);
    while (len && (value[len - 1] == ' ' || value[len - 1] == '\t')) len--;
    return arena_strndup(arena, value, len);
}

static void add_field(http2_stream_t *s, const char *name, const char *value) {
    exchange_t *x = &s->base;
    if (streq(name, ":method"))
        x->face.method = arena_strdup(&x->arena, value);
    else if (streq(name, ":path"))
        x->face.path = http_target_parse(&x->arena, value, &x->query);
    else if (streq(name, ":authority"))
        vec_push(&x->headers, ((http_header_t){"host", trimmed(&x->arena, value)}));
    else if (streq(name, "cookie")) // they come one by one, and HTTP/1.1 has them in one line
        text_addf(&s->cookies, "%s%s", s->cookies.len ? "; " : "", value);
    else if (*name != ':')
        vec_push(&x->headers,
                 ((http_header_t){arena_strdup(&x->arena, name), trimmed(&x->arena, value)}));
}

// Names and values end with NUL, and have none inside.
static int on_header(nghttp2_session *session, const nghttp2_frame *frame, const uint8_t *name,
                     size_t name_len, const uint8_t *value, size_t value_len, uint8_t flags,
                     void *arg) {
    http2_stream_t *s = stream_being_read(session, frame->hd.stream_id);
    if (!s || frame->headers.cat != NGHTTP2_HCAT_REQUEST) return 0; // trailers are dropped
    size_t size = name_len + value_len + HTTP_FIELD_OVERHEAD_BYTES;
    s->base.face.header_bytes += size;
    if (s->base.face.header_bytes > HTTP_HEADERS_MAX_BYTES)
        refuse(s, 431, "The headers of the request are larger than 64 KiB.\n");
    else if (hold(s, size))
        add_field(s, (const char *)name, (const char *)value);
    return 0;
}

// The client can fill the stream's window while the owner decides, so all of it counts.
static void deliver_if_large(http2_stream_t *s) {
    if (exchange_is_large(&s->base) && hold(s, STREAM_WINDOW_BYTES - s->base.body.len))
        exchange_deliver_early(&s->base, s->connection->link);
}

static int on_data(nghttp2_session *session, uint8_t flags, int32_t id, const uint8_t *data,
                   size_t len, void *arg) {
    http2_stream_t *s = nghttp2_session_get_stream_user_data(session, id);
    nghttp2_session_consume_connection(session, len);
    if (!s || (s->base.state == EXCHANGE_READING && !hold(s, len))) return 0;
    exchange_add_body(&s->base, (bytes_t){data, len});
    deliver_if_large(s);
    return 0;
}

static int on_frame(nghttp2_session *session, const nghttp2_frame *frame, void *arg) {
    if (frame->hd.type != NGHTTP2_DATA && frame->hd.type != NGHTTP2_HEADERS) return 0;
    http2_stream_t *s = nghttp2_session_get_stream_user_data(session, frame->hd.stream_id);
    if (!s) return 0;
    bool is_head = frame->hd.type == NGHTTP2_HEADERS && frame->headers.cat == NGHTTP2_HCAT_REQUEST;
    if (is_head && s->cookies.len)
        vec_push(&s->base.headers, ((http_header_t){"cookie", s->cookies.at}));
    if (frame->hd.flags & NGHTTP2_FLAG_END_STREAM) {
        if (s->base.state == EXCHANGE_READING) set_held(s, 0);
        exchange_end_body(&s->base, s->connection->link);
    } else if (is_head) {
        exchange_end_headers(&s->base);
        if (s->base.state == EXCHANGE_READING) ask_for_body(s);
        deliver_if_large(s);
    }
    return 0;
}

static void stream_destroy(http2_connection_t *c, size_t index) {
    http2_stream_t *s = c->streams.at[index];
    set_held(s, 0);
    vec_swap_remove(&c->streams, index);
    if (index < c->streams.len) c->streams.at[index]->index = index;
    c->used_ms = c->server->owner->now_ms;
    exchange_done(&s->base);
    free(s);
}

static int on_stream_closed(nghttp2_session *session, int32_t id, uint32_t error, void *arg) {
    const http2_stream_t *s = nghttp2_session_get_stream_user_data(session, id);
    if (s) stream_destroy(arg, s->index);
    return 0;
}

// ---- connections --------------------------------------------------------------------------------
static bool http2_wants_input(const void *state) {
    const http2_connection_t *c = state;
    return !c->has_ended && nghttp2_session_get_outbound_queue_size(c->session) < FRAMES_QUEUED_MAX;
}

static void http2_take(void *state, bytes_t bytes) {
    http2_connection_t *c = state;
    c->has_ended = !bytes.len || nghttp2_session_mem_recv(c->session, bytes.at, bytes.len) < 0;
}

static tls_output_t http2_give(void *state, text_t *out) {
    http2_connection_t *c = state;
    ssize_t len = c->has_ended ? -1 : 1;
    size_t batch = tls_batch_bytes(c->link);
    c->out = out;
    while (len > 0 && out->len < batch) {
        const uint8_t *frames;
        len = nghttp2_session_mem_send(c->session, &frames);
        if (len > 0) text_addn(out, frames, (size_t)len);
    }
    c->out = NULL;
    if (len < 0) return TLS_OUTPUT_LAST;
    if (out->len >= batch) return TLS_OUTPUT_MORE;
    bool goes_on = nghttp2_session_want_read(c->session) || nghttp2_session_want_write(c->session);
    return goes_on ? TLS_OUTPUT_ALL : TLS_OUTPUT_LAST;
}

static void http2_on_closed(void *state) {
    http2_connection_t *c = state;
    http2_t *server = c->server;
    while (c->streams.len) stream_destroy(c, c->streams.len - 1);
    nghttp2_session_del(c->session);
    vec_done(&c->streams);
    vec_swap_remove(&server->connections, c->index);
    if (c->index < server->connections.len) server->connections.at[c->index]->index = c->index;
    free(c);
}

void http2_accept(http2_t *server, tls_link_t *link) {
    static const tls_handler_t handler = {http2_wants_input, http2_take, http2_give,
                                          http2_on_closed};
    static const nghttp2_settings_entry settings[] = {
        {NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS, HTTP_STREAMS_MAX}};
    http2_connection_t *c = NEW(http2_connection_t);
    *c = (http2_connection_t){.server = server,
                              .link = link,
                              .index = server->connections.len,
                              .used_ms = server->owner->now_ms};
    if (nghttp2_session_server_new2(&c->session, server->callbacks, c, server->options)) {
        free(c);
        return;
    }
    nghttp2_submit_settings(c->session, NGHTTP2_FLAG_NONE, settings, LENGTH_OF(settings));
    nghttp2_session_set_local_window_size(c->session, NGHTTP2_FLAG_NONE, 0, WINDOW_BYTES);
    vec_push(&server->connections, c);
    tls_attach(link, &handler, c);
}

// ---- the server ---------------------------------------------------------------------------------
static void reap_stream(http2_stream_t *s, int64_t now_ms) {
    if (s->base.state == EXCHANGE_READING || s->base.body_state == BODY_WANTED) {
        if (now_ms - s->since_ms > HTTP_REQUEST_MAX_MS) refuse(s, 408, HTTP_LATE_TEXT);
        return;
    }
    if (s->lingers) {
        if (now_ms - s->since_ms > LINGER_MS) reset(s, NGHTTP2_NO_ERROR);
        return;
    }
    bool waits_for_owner = s->base.state == EXCHANGE_WAITING ||
                           (s->base.state == EXCHANGE_STREAMING && !exchange_pending(&s->base));
    if (s->has_moved || waits_for_owner) s->since_ms = now_ms;
    s->has_moved = false;
    if (now_ms - s->since_ms > TLS_STALL_MS) reset(s, NGHTTP2_CANCEL);
}

void http2_reap(http2_t *server, int64_t now_ms) {
    for (size_t i = 0; i < server->connections.len; i++) {
        http2_connection_t *c = server->connections.at[i];
        for (size_t k = 0; k < c->streams.len; k++) reap_stream(c->streams.at[k], now_ms);
        if (c->streams.len || now_ms - c->used_ms <= HTTP_IDLE_MS) continue;
        // GOAWAY tells the client that a request which it has sent meanwhile may be repeated.
        nghttp2_session_terminate_session(c->session, NGHTTP2_NO_ERROR);
        tls_wake(c->link);
    }
}

http2_t *http2_new(http_owner_t *owner) {
    http2_t *server = NEW(http2_t);
    server->owner = owner;
    bool failed =
        nghttp2_session_callbacks_new(&server->callbacks) || nghttp2_option_new(&server->options);
    assert(!failed); // only without memory
    nghttp2_session_callbacks *on = server->callbacks;
    nghttp2_session_callbacks_set_on_begin_headers_callback(on, on_begin_headers);
    nghttp2_session_callbacks_set_on_header_callback(on, on_header);
    nghttp2_session_callbacks_set_on_data_chunk_recv_callback(on, on_data);
    nghttp2_session_callbacks_set_on_frame_recv_callback(on, on_frame);
    nghttp2_session_callbacks_set_send_data_callback(on, on_send_data);
    nghttp2_session_callbacks_set_on_frame_send_callback(on, on_frame_sent);
    nghttp2_session_callbacks_set_on_frame_not_send_callback(on, on_frame_dropped);
    nghttp2_session_callbacks_set_on_stream_close_callback(on, on_stream_closed);
    nghttp2_option_set_no_closed_streams(server->options, 1);
    nghttp2_option_set_no_auto_window_update(server->options, 1);
    // Go's clients send header values with spaces at their ends. add_field removes them.
    nghttp2_option_set_no_rfc9113_leading_and_trailing_ws_validation(server->options, 1);
    // An operator that restarts its informers cancels thousands of watches within seconds.
    nghttp2_option_set_stream_reset_rate_limit(server->options, HTTP_RESETS_BURST,
                                               HTTP_RESETS_PER_S);
    return server;
}

void http2_destroy(http2_t **server) {
    http2_t *s = *server;
    if (!s) return;
    assert(!s->connections.len);
    nghttp2_session_callbacks_del(s->callbacks);
    nghttp2_option_del(s->options);
    vec_done(&s->connections);
    free(s);
    *server = NULL;
}
