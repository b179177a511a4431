#include "runtime/net/http_parts.h"
#include <arpa/inet.h>
#include <strings.h>

struct http_server {
    http_owner_t owner;
    tls_t *tls;
    http1_t *http1;
    http2_t *http2;
};

// ---- requests -----------------------------------------------------------------------------------
void exchange_add_body(exchange_t *x, bytes_t bytes) {
    if (x->body.len + bytes.len > HTTP_BODY_MAX_BYTES) x->face.is_body_too_large = true;
    if (x->face.is_body_too_large)
        text_done(&x->body);
    else
        text_addn(&x->body, bytes.at, bytes.len);
}

static void copy_subject(exchange_t *x, tls_subject_t subject) {
    size_t count = 0;
    while (subject.organizations[count]) count++;
    const char **names = ARENA_ARRAY(&x->arena, const char *, count + 1);
    for (size_t i = 0; i < count; i++) names[i] = arena_strdup(&x->arena, subject.organizations[i]);
    x->face.organizations = names;
    x->face.is_certificate_refused = subject.is_refused;
    x->face.common_name = arena_strdup(&x->arena, subject.common_name);
}

void exchange_deliver(exchange_t *x, tls_link_t *link) {
    x->state = EXCHANGE_WAITING;
    x->is_delivered = true;
    x->face.body = (bytes_t){(const uint8_t *)text_str(&x->body), x->body.len};
    x->peer = *tls_peer(link);
    copy_subject(x, tls_subject(link, x->owner->now_ms));
    x->owner->handler.on_request(x->owner->arg, &x->face);
}

void exchange_done(exchange_t *x) {
    if (x->is_delivered) x->owner->handler.on_gone(x->owner->arg, &x->face);
    vec_done(&x->headers);
    vec_done(&x->query);
    text_done(&x->body);
    pieces_done(&x->whole);
    free(x->parts);
    byte_queue_done(&x->queue);
    arena_done(&x->arena);
}

const char *http_peer(const http_exchange_t *face, arena_t *arena) {
    char text[INET_ADDRSTRLEN] = "";
    inet_ntop(AF_INET, &((const exchange_t *)face)->peer.sin_addr, text, sizeof text);
    return arena_strdup(arena, text);
}

static size_t values_of(const http_pairs_t *pairs, int (*compare)(const char *, const char *),
                        const char *name, const char **ret_values, size_t max) {
    size_t count = 0;
    for (size_t i = 0; i < pairs->len; i++) {
        if (compare(pairs->at[i].name, name) != 0) continue;
        if (count < max) ret_values[count] = pairs->at[i].value;
        count++;
    }
    return count;
}

size_t http_query_all(const http_exchange_t *x, const char *name, const char **ret_values,
                      size_t max) {
    return values_of(&((const exchange_t *)x)->query, strcmp, name, ret_values, max);
}

size_t http_request_headers(const http_exchange_t *x, const char *name, const char **ret_values,
                            size_t max) {
    return values_of(&((const exchange_t *)x)->headers, strcasecmp, name, ret_values, max);
}

const char *http_query(const http_exchange_t *x, const char *name) {
    const char *value = NULL;
    http_query_all(x, name, &value, 1);
    return value;
}

const char *http_request_header(const http_exchange_t *x, const char *name) {
    const char *value = NULL;
    http_request_headers(x, name, &value, 1);
    return value;
}

static void each_pair(const http_pairs_t *pairs, http_pair_fn *fn, void *arg) {
    for (size_t i = 0; i < pairs->len; i++) fn(arg, pairs->at[i].name, pairs->at[i].value);
}

void http_each_query(const http_exchange_t *x, http_pair_fn *fn, void *arg) {
    each_pair(&((const exchange_t *)x)->query, fn, arg);
}

void http_each_header(const http_exchange_t *x, http_pair_fn *fn, void *arg) {
    each_pair(&((const exchange_t *)x)->headers, fn, arg);
}

// ---- answers ------------------------------------------------------------------------------------
static void answer(exchange_t *x, exchange_state_t state, int code, const char *content_type,
                   const http_header_t *headers) {
    assert(x->state == EXCHANGE_WAITING);
    size_t len = 0;
    bool has_cache_control = false;
    for (; headers && headers[len].name; len++)
        has_cache_control |= strcasecmp(headers[len].name, "Cache-Control") == 0;
    http_header_t *all = ARENA_ARRAY(&x->arena, http_header_t, len + 3);
    if (len) memcpy(all, headers, len * sizeof *all);
    if (content_type) all[len++] = (http_header_t){"Content-Type", content_type};
    if (!has_cache_control) all[len] = (http_header_t){"Cache-Control", "no-cache, private"};
    x->state = state;
    x->face.code = code;
    x->protocol->answer(x, all);
}

void http_answer_pieces(http_exchange_t *face, int code, const char *content_type,
                        const http_header_t *headers, pieces_t *body) {
    exchange_t *x = (exchange_t *)face;
    size_t count;
    x->whole = *body;
    *body = (pieces_t){0};
    x->parts = pieces_vectors(&x->whole, &count);
    x->left = pieces_len(&x->whole);
    answer(x, EXCHANGE_ANSWERED, code, content_type, headers);
}

void http_answer(http_exchange_t *x, int code, const char *content_type,
                 const http_header_t *headers, text_t *body) {
    pieces_t pieces = {.own = *body};
    *body = TEXT_HEAP;
    http_answer_pieces(x, code, content_type, headers, &pieces);
}

void http_stream(http_exchange_t *x, int code, const char *content_type,
                 const http_header_t *headers) {
    answer((exchange_t *)x, EXCHANGE_STREAMING, code, content_type, headers);
}

void http_upgrade(http_exchange_t *x, const http_header_t *headers) {
    answer((exchange_t *)x, EXCHANGE_UPGRADED, 101, NULL, headers);
}

void http_write(http_exchange_t *face, bytes_t bytes) {
    exchange_t *x = (exchange_t *)face;
    if (x->state != EXCHANGE_STREAMING || !bytes.len) return;
    byte_queue_add(&x->queue, bytes);
    x->protocol->wake(x);
}

size_t http_queued(const http_exchange_t *x) {
    return byte_queue_len(&((const exchange_t *)x)->queue);
}

void http_end(http_exchange_t *face) {
    exchange_t *x = (exchange_t *)face;
    if (x->state != EXCHANGE_STREAMING) return;
    x->state = EXCHANGE_ENDED;
    x->protocol->wake(x);
}

void http_break(http_exchange_t *face) {
    exchange_t *x = (exchange_t *)face;
    x->is_broken |= x->state == EXCHANGE_STREAMING;
    http_end(face);
}

void http_abort(http_exchange_t *face) {
    exchange_t *x = (exchange_t *)face;
    byte_queue_done(&x->queue);
    x->is_broken = true;
    if (x->state == EXCHANGE_ANSWERED) {
        assert(pieces_len(&x->whole) > HTTP_BLOCK_BYTES); // libmicrohttpd borrows a smaller one
        pieces_done(&x->whole);
        x->left = 0;
    }
    http_end(face);
}

size_t http_unsent(const http_exchange_t *x) { return ((const exchange_t *)x)->left; }

size_t exchange_pending(const exchange_t *x) {
    return x->state == EXCHANGE_ANSWERED ? x->left : byte_queue_len(&x->queue);
}

static void take_parts(exchange_t *x, char *to, size_t len) {
    x->left -= len;
    while (len) {
        struct iovec *part = &x->parts[x->part];
        size_t size = part->iov_len < len ? part->iov_len : len;
        to = mempcpy(to, part->iov_base, size);
        *part = (struct iovec){(char *)part->iov_base + size, part->iov_len - size};
        x->part += !part->iov_len;
        len -= size;
    }
}

void exchange_take(exchange_t *x, char *to, size_t len) {
    if (x->state == EXCHANGE_ANSWERED) {
        take_parts(x, to, len);
        return;
    }
    byte_queue_take(&x->queue, to, len);
    if (x->state == EXCHANGE_STREAMING && !byte_queue_len(&x->queue))
        x->owner->handler.on_drained(x->owner->arg, &x->face);
}

// ---- the server ---------------------------------------------------------------------------------
static void on_open(void *arg, tls_link_t *link) {
    const http_server_t *s = arg;
    if (tls_is_http2(link))
        http2_accept(s->http2, link);
    else
        http1_accept(s->http1, link);
}

err_t http_new(const tls_options_t *options, const http_handler_t *handler, void *arg,
               http_server_t **ret_server, why_t *why) {
    http_server_t *s = NEW(http_server_t);
    s->owner = (http_owner_t){.handler = *handler, .arg = arg};
    s->http1 = http1_new(&s->owner);
    s->http2 = http2_new(&s->owner);
    err_t err = s->http1 ? tls_new(options, on_open, s, &s->tls, why)
                         : why_set(why, ERR_INTERNAL, "libmicrohttpd does not start");
    if (err)
        http_destroy(&s);
    else
        *ret_server = s;
    return err;
}

void http_destroy(http_server_t **server) {
    http_server_t *s = *server;
    if (!s) return;
    tls_destroy(&s->tls);
    http1_destroy(&s->http1);
    http2_destroy(&s->http2);
    free(s);
    *server = NULL;
}

err_t http_renew(http_server_t *s, const tls_options_t *options, why_t *why) {
    return tls_renew(s->tls, options, why);
}

uint16_t http_port(const http_server_t *s) { return tls_port(s->tls); }

void http_fds(const http_server_t *s, int ret_fds[static 2]) {
    ret_fds[0] = http1_fd(s->http1);
    ret_fds[1] = tls_fd(s->tls);
}

void http_run(http_server_t *s, int64_t now_ms) {
    s->owner.now_ms = now_ms;
    tls_receive(s->tls, now_ms);
    http1_run(s->http1);
    tls_send(s->tls);
}

void http_reap(http_server_t *s, int64_t now_ms) {
    tls_reap(s->tls, now_ms);
    http1_reap(s->http1, now_ms);
    http2_reap(s->http2, now_ms);
}

int64_t http_timeout_ms(const http_server_t *s) {
    return tls_has_output(s->tls) ? 0 : http1_timeout_ms(s->http1);
}
