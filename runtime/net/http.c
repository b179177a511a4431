#include "runtime/net/http_parts.h"
#include <arpa/inet.h>
#include <strings.h>

enum {
    PROGRESS_BYTES = 256 * 1024,
    SHARED_COUNTED_BYTES = 8 << 20, // larger shared pieces are documents that are kept anyway
};

struct http_server {
    http_owner_t owner;
    tls_t *tls;
    http1_t *http1;
    http2_t *http2;
};

// ---- requests -----------------------------------------------------------------------------------
static void copy_subject(exchange_t *x, tls_subject_t subject) {
    size_t count = 0;
    while (subject.organizations[count]) count++;
    const char **names = ARENA_ARRAY(&x->arena, const char *, count + 1);
    for (size_t i = 0; i < count; i++) names[i] = arena_strdup(&x->arena, subject.organizations[i]);
    x->face.organizations = names;
    x->face.is_certificate_refused = subject.is_refused;
    x->face.certificate_from_s = subject.from_s;
    x->face.certificate_until_s = subject.until_s;
    x->face.certificate_uid = subject.uid ? arena_strdup(&x->arena, subject.uid) : NULL;
    x->face.common_name = arena_strdup(&x->arena, subject.common_name);
}

static void deliver(exchange_t *x, tls_link_t *link) {
    x->state = EXCHANGE_WAITING;
    x->is_delivered = true;
    x->peer = tls_peer(link);
    copy_subject(x, tls_subject(link, x->owner->now_ms));
    x->owner->handler.on_request(x->owner->arg, &x->face);
}

static void close_body(exchange_t *x) {
    x->body_state = BODY_OVER;
    x->face.pending_bytes = 0;
    x->face.body = (bytes_t){(const uint8_t *)text_str(&x->body), x->body.len};
}

static void drop_body(exchange_t *x) {
    text_done(&x->body);
    close_body(x);
}

void exchange_end_headers(exchange_t *x) {
    // Both libraries have checked the number. With chunks libmicrohttpd ignores it.
    const char *length = http_request_header(&x->face, "Content-Length");
    if (length && !http_request_header(&x->face, "Transfer-Encoding"))
        x->declared_bytes = strtoull(length, NULL, 10);
}

void exchange_add_body(exchange_t *x, bytes_t bytes) {
    if (x->body_state == BODY_OVER) return;
    if (x->body.len + bytes.len <= HTTP_BODY_MAX_BYTES) {
        text_addn(&x->body, bytes.at, bytes.len);
        return;
    }
    bool is_wanted = x->body_state == BODY_WANTED;
    x->face.is_body_too_large = true;
    drop_body(x);
    if (is_wanted) x->owner->handler.on_body(x->owner->arg, &x->face);
}

bool exchange_is_large(const exchange_t *x) {
    return x->state == EXCHANGE_READING &&
           (x->declared_bytes > HTTP_SMALL_BODY_BYTES || x->body.len > HTTP_SMALL_BODY_BYTES);
}

void exchange_deliver_early(exchange_t *x, tls_link_t *link) {
    x->body_state = BODY_PAUSED;
    x->face.pending_bytes = x->declared_bytes ? x->declared_bytes : HTTP_BODY_MAX_BYTES;
    x->face.is_body_too_large = x->declared_bytes > HTTP_BODY_MAX_BYTES;
    if (x->face.is_body_too_large) drop_body(x);
    deliver(x, link);
}

void exchange_end_body(exchange_t *x, tls_link_t *link) {
    exchange_body_t before = x->body_state;
    if (before == BODY_OVER) return;
    if (before == BODY_PAUSED) { // the owner sees the body only after http_read_body
        x->body_state = BODY_OVER;
        return;
    }
    close_body(x);
    if (before == BODY_WANTED)
        x->owner->handler.on_body(x->owner->arg, &x->face);
    else
        deliver(x, link);
}

bool http_read_body(http_exchange_t *face) {
    exchange_t *x = (exchange_t *)face;
    if (x->body_state == BODY_OVER) {
        close_body(x);
        return true;
    }
    assert(x->body_state == BODY_PAUSED);
    x->body_state = BODY_WANTED;
    if (x->declared_bytes > x->body.len) text_reserve(&x->body, x->declared_bytes - x->body.len);
    x->protocol->read_body(x);
    return false;
}

bool http_set_user(http_exchange_t *face, const char *user, shares_rank_t rank) {
    const exchange_t *x = (exchange_t *)face;
    tls_link_t *link = x->protocol->link(x);
    return !link || tls_set_user(link, user, rank);
}

const char *http_client_chain(const http_exchange_t *face, arena_t *arena) {
    const exchange_t *x = (const exchange_t *)face;
    const tls_link_t *link = x->protocol->link(x);
    return link ? tls_peer_chain(link, arena) : "";
}

// A buffer counts whole until its last byte is sent.
static void count_queued(exchange_t *x) {
    size_t shared = x->whole.shared_bytes;
    if (shared > SHARED_COUNTED_BYTES) shared = SHARED_COUNTED_BYTES;
    size_t whole = x->is_lent || !x->left ? 0 : x->whole.own.len + shared;
    size_t bytes = whole + x->queue.bytes.len + x->blobs_left + x->blob_taken + x->upgraded_bytes;
    if (!x->queued_bytes) x->progress_ms = x->owner->now_ms;
    x->owner->queued_bytes = x->owner->queued_bytes - x->queued_bytes + bytes;
    x->queued_bytes = bytes;
}

static void drop_queued(exchange_t *x) {
    byte_queue_done(&x->queue);
    for (size_t i = x->blob; i < x->blobs.len; i++) blob_unref(&x->blobs.at[i]);
    vec_done(&x->blobs);
    x->blob = x->blob_taken = x->blobs_left = x->left = x->upgraded_bytes = 0;
    pieces_done(&x->whole);
    count_queued(x);
}

void exchange_done(exchange_t *x) {
    if (x->is_delivered) x->owner->handler.on_gone(x->owner->arg, &x->face);
    vec_done(&x->headers);
    vec_done(&x->query);
    vec_done(&x->added);
    text_done(&x->body);
    drop_queued(x);
    free(x->parts);
    arena_done(&x->arena);
}

const char *http_peer(const http_exchange_t *face, arena_t *arena) {
    return ip_print(arena, ((const exchange_t *)face)->peer);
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
static bool has_header(const http_header_t *headers, const char *name) {
    for (; headers && headers->name; headers++)
        if (strcasecmp(headers->name, name) == 0) return true;
    return false;
}

void http_add_header(http_exchange_t *face, const char *name, const char *value) {
    exchange_t *x = (exchange_t *)face;
    vec_push(&x->added,
             ((http_header_t){arena_strdup(&x->arena, name), arena_strdup(&x->arena, value)}));
}

static void answer(exchange_t *x, exchange_state_t state, int code, const char *content_type,
                   const http_header_t *headers) {
    assert(x->state == EXCHANGE_WAITING);
    size_t len = 0;
    while (headers && headers[len].name) len++;
    bool has_cache_control = has_header(headers, "Cache-Control");
    http_header_t *all = ARENA_ARRAY(&x->arena, http_header_t, len + x->added.len + 3);
    if (len) memcpy(all, headers, len * sizeof *all);
    for (size_t i = 0; i < x->added.len; i++)
        if (!has_header(headers, x->added.at[i].name)) all[len++] = x->added.at[i];
    if (content_type) all[len++] = (http_header_t){"Content-Type", content_type};
    if (!has_cache_control) all[len] = (http_header_t){"Cache-Control", "no-cache, private"};
    x->state = state;
    x->face.code = code;
    x->protocol->answer(x, all);
    count_queued(x);
    if (x->is_delivered && x->owner->handler.on_answer)
        x->owner->handler.on_answer(x->owner->arg, &x->face, state == EXCHANGE_ANSWERED);
    drop_body(x);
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
    count_queued(x);
    x->protocol->wake(x);
}

static void queue_blob(exchange_t *x, blob_t *blob) {
    vec_push(&x->blobs, blob);
    x->blobs_left += blob->len;
}

void http_write_pieces(http_exchange_t *face, pieces_t *pieces) {
    exchange_t *x = (exchange_t *)face;
    if (x->state == EXCHANGE_STREAMING) {
        vec_remove_first(&x->blobs, x->blob);
        x->blob = 0;
        for (size_t i = 0, own = 0; i <= pieces->shared.len; i++) {
            const piece_t *piece = i < pieces->shared.len ? &pieces->shared.at[i] : NULL;
            size_t own_end = piece ? piece->own_end : pieces->own.len;
            if (own_end > own) queue_blob(x, blob_from(pieces->own.at + own, own_end - own));
            if (piece && piece->blob->len) queue_blob(x, blob_ref(piece->blob));
            own = own_end;
        }
        count_queued(x);
        x->protocol->wake(x);
    }
    pieces_done(pieces);
}

size_t http_queued(const http_exchange_t *x) { return ((const exchange_t *)x)->queued_bytes; }

int64_t http_progress_ms(const http_exchange_t *x) { return ((const exchange_t *)x)->progress_ms; }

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
    assert(!x->is_lent);
    drop_queued(x);
    x->is_broken = true;
    if (x->state == EXCHANGE_STREAMING) x->state = EXCHANGE_ENDED;
    if (x->state == EXCHANGE_UPGRADED)
        http_close(face);
    else
        x->protocol->abort(x);
}

size_t exchange_pending(const exchange_t *x) {
    return x->state == EXCHANGE_ANSWERED ? x->left : byte_queue_len(&x->queue) + x->blobs_left;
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
    if (!x->left) pieces_done(&x->whole);
}

static void take_blobs(exchange_t *x, char *to, size_t len) {
    x->blobs_left -= len;
    while (len) {
        blob_t **blob = &x->blobs.at[x->blob];
        size_t left = (*blob)->len - x->blob_taken, size = left < len ? left : len;
        to = mempcpy(to, (*blob)->at + x->blob_taken, size);
        len -= size;
        x->blob_taken += size;
        if (size < left) continue;
        blob_unref(blob);
        x->blob++;
        x->blob_taken = 0;
    }
}

static void count_taken(exchange_t *x, size_t len) {
    count_queued(x);
    x->taken_bytes += len;
    if (x->taken_bytes >= PROGRESS_BYTES) {
        x->taken_bytes = 0;
        x->progress_ms = x->owner->now_ms;
    }
    if (!x->queued_bytes && x->is_delivered) x->owner->handler.on_drained(x->owner->arg, &x->face);
}

void exchange_take(exchange_t *x, char *to, size_t len) {
    if (x->state == EXCHANGE_ANSWERED)
        take_parts(x, to, len);
    else if (x->blobs_left)
        take_blobs(x, to, len);
    else
        byte_queue_take(&x->queue, to, len);
    count_taken(x, len);
}

void http_set_queued(http_exchange_t *face, size_t bytes) {
    exchange_t *x = (exchange_t *)face;
    size_t before = x->upgraded_bytes;
    assert(x->state == EXCHANGE_UPGRADED);
    x->upgraded_bytes = bytes;
    if (bytes != before) count_taken(x, bytes < before ? before - bytes : 0);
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

size_t http_total_queued(const http_server_t *s) { return s->owner.queued_bytes; }

size_t http_user_connections(const http_server_t *s) { return tls_user_connections(s->tls); }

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
