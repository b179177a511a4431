#include "runtime/net/websocket.h"
#include "runtime/base/vec.h"
#include "runtime/format/base64.h"
#include <errno.h>
#include <gnutls/crypto.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <wslay/wslay.h>

struct websocket {
    int fd;
    wslay_event_context_ptr context;
    websocket_fn *on_message;
    void *arg;
    text_t piece;          // of the message that is being read; it begins with the channel
    VEC(blob_t *) waiting; // messages that could not be taken yet
    blob_t *extra;         // read before the socket is
    size_t extra_used;
    bool is_in_control_frame;
    bool has_channels, is_text, is_base64, has_ended, is_closing, is_shut;
};

void websocket_accept(const char *key, text_t *out) {
    enum { SHA1_BYTES = 20, TEXT_BYTES = 28 };
    text_t joined = TEXT_HEAP;
    text_addf(&joined, "%s258EAFA5-E914-47DA-95CA-C5AB0DC85B11", key);
    uint8_t digest[SHA1_BYTES];
    char encoded[TEXT_BYTES + 1] = "";
    if (gnutls_hash_fast(GNUTLS_DIG_SHA1, joined.at, joined.len, digest) == 0)
        base64_print(digest, sizeof digest, encoded);
    text_addn(out, encoded, strlen(encoded));
    text_done(&joined);
}

// Input waits for a slow owner, and for a client that sends pings and does not read the answers.
static bool is_paused(const websocket_t *w) {
    enum { UNSENT_MESSAGES_MAX = 4096 };
    return w->waiting.len || wslay_event_get_queued_msg_count(w->context) > UNSENT_MESSAGES_MAX;
}

// ---- what libwslay calls ------------------------------------------------------------------------
static ssize_t on_recv(wslay_event_context_ptr context, uint8_t *buffer, size_t len, int flags,
                       void *arg) {
    websocket_t *w = arg;
    if (is_paused(w)) {
        wslay_event_set_error(context, WSLAY_ERR_WOULDBLOCK);
        return -1;
    }
    size_t left = w->extra ? w->extra->len - w->extra_used : 0;
    if (left) {
        if (left < len) len = left;
        memcpy(buffer, w->extra->at + w->extra_used, len);
        w->extra_used += len;
        return (ssize_t)len;
    }
    ssize_t got = recv(w->fd, buffer, len, MSG_DONTWAIT);
    if (got > 0) return got;
    bool is_empty_now = got < 0 && (errno == EAGAIN || errno == EINTR);
    if (!is_empty_now) w->has_ended = true;
    wslay_event_set_error(context,
                          is_empty_now ? WSLAY_ERR_WOULDBLOCK : WSLAY_ERR_CALLBACK_FAILURE);
    return -1;
}

static ssize_t on_send(wslay_event_context_ptr context, const uint8_t *data, size_t len, int flags,
                       void *arg) {
    const websocket_t *w = arg;
    ssize_t sent = send(w->fd, data, len, MSG_DONTWAIT | MSG_NOSIGNAL);
    if (sent >= 0) return sent;
    bool is_full = errno == EAGAIN || errno == EINTR;
    wslay_event_set_error(context, is_full ? WSLAY_ERR_WOULDBLOCK : WSLAY_ERR_CALLBACK_FAILURE);
    return -1;
}

// A message that is no base64 is dropped, as one for an unknown channel is.
static bool give_decoded(const websocket_t *w, uint8_t channel, bytes_t text) {
    uint8_t *decoded = mem_new(text.len + 1);
    size_t len;
    bool is_taken = base64_parse((const char *)text.at, text.len, decoded, &len) ||
                    w->on_message(w->arg, channel, (bytes_t){decoded, len});
    free(decoded);
    return is_taken;
}

static bool give(const websocket_t *w, const uint8_t *at, size_t len) {
    uint8_t channel = !w->has_channels ? 0 : w->is_base64 ? at[0] - '0' : at[0];
    bytes_t payload = {at + w->has_channels, len - w->has_channels};
    return w->is_base64 ? give_decoded(w, channel, payload)
                        : w->on_message(w->arg, channel, payload);
}

// Passes on `piece`. Its channel stays for the rest of the message.
static void give_piece(websocket_t *w) {
    const uint8_t *at = (const uint8_t *)w->piece.at;
    if (w->waiting.len || !give(w, at, w->piece.len))
        vec_push(&w->waiting, blob_from(at, w->piece.len));
    w->piece.len = w->has_channels;
}

static void on_frame(wslay_event_context_ptr context,
                     const struct wslay_event_on_frame_recv_start_arg *frame, void *arg) {
    ((websocket_t *)arg)->is_in_control_frame = wslay_is_ctrl_frame(frame->opcode);
}

static void on_chunk(wslay_event_context_ptr context,
                     const struct wslay_event_on_frame_recv_chunk_arg *chunk, void *arg) {
    static_assert(WEBSOCKET_PIECE_BYTES % 4 == 0, "base64 is decoded piece by piece");
    websocket_t *w = arg;
    const size_t full = WEBSOCKET_PIECE_BYTES + w->has_channels;
    for (size_t at = 0, len; !w->is_in_control_frame && at < chunk->data_length; at += len) {
        if (w->piece.len == full) give_piece(w);
        len = chunk->data_length - at;
        if (len > full - w->piece.len) len = full - w->piece.len;
        text_addn(&w->piece, chunk->data + at, len);
    }
}

static void on_message(wslay_event_context_ptr context,
                       const struct wslay_event_on_msg_recv_arg *message, void *arg) {
    websocket_t *w = arg;
    if (wslay_is_ctrl_frame(message->opcode) || !w->piece.len) return;
    give_piece(w);
    text_done(&w->piece);
}

// ---- life ---------------------------------------------------------------------------------------
websocket_t *websocket_new(int fd, bytes_t extra, bool has_channels, websocket_fn *message_fn,
                           void *arg) {
    static const struct wslay_event_callbacks callbacks = {.recv_callback = on_recv,
                                                           .send_callback = on_send,
                                                           .on_frame_recv_start_callback = on_frame,
                                                           .on_frame_recv_chunk_callback = on_chunk,
                                                           .on_msg_recv_callback = on_message};
    websocket_t *w = NEW(websocket_t);
    websocket_attach(w, fd, extra);
    w->has_channels = has_channels;
    w->on_message = message_fn;
    w->arg = arg;
    int code = wslay_event_context_server_init(&w->context, &callbacks, w);
    assert(code == 0);
    wslay_event_config_set_no_buffering(w->context, 1);
    return w;
}

void websocket_attach(websocket_t *w, int fd, bytes_t extra) {
    assert(!w->extra);
    w->fd = fd;
    if (extra.len) w->extra = blob_from(extra.at, extra.len);
}

void websocket_use_text(websocket_t *w) { w->is_text = true; }

void websocket_use_base64(websocket_t *w) { w->is_text = w->is_base64 = true; }

void websocket_destroy(websocket_t **websocket) {
    websocket_t *w = *websocket;
    if (!w) return;
    wslay_event_context_free(w->context);
    for (size_t i = 0; i < w->waiting.len; i++) blob_unref(&w->waiting.at[i]);
    vec_done(&w->waiting);
    text_done(&w->piece);
    blob_unref(&w->extra);
    free(w);
    *websocket = NULL;
}

bool websocket_run(websocket_t *w) {
    bool ok = wslay_event_recv(w->context) == 0 || !w->has_ended;
    if (ok) ok = wslay_event_send(w->context) == 0;
    // libwslay sends control frames first: a close that is queued early would drop what waits.
    if (ok && w->is_closing && !wslay_event_get_queued_msg_count(w->context)) {
        w->is_closing = false;
        wslay_event_queue_close(w->context, WSLAY_CODE_NORMAL_CLOSURE, NULL, 0);
        ok = wslay_event_send(w->context) == 0;
    }
    // The Python client finds frames in its TLS buffer only when the socket becomes readable.
    if (ok && !w->is_shut && wslay_event_get_close_sent(w->context))
        w->is_shut = !shutdown(w->fd, SHUT_WR);
    if (w->waiting.len && websocket_has_received_close(w)) return true; // they came before it
    return ok && (wslay_event_want_read(w->context) || wslay_event_want_write(w->context));
}

bool websocket_has_received_close(const websocket_t *w) {
    return wslay_event_get_close_received(w->context);
}

uint32_t websocket_events(const websocket_t *w) {
    bool reads = !is_paused(w) && wslay_event_want_read(w->context);
    return (reads ? EPOLLIN : 0) | (wslay_event_want_write(w->context) ? EPOLLOUT : 0);
}

void websocket_resume(websocket_t *w) {
    while (w->waiting.len && give(w, w->waiting.at[0]->at, w->waiting.at[0]->len)) {
        blob_unref(&w->waiting.at[0]);
        vec_remove(&w->waiting, 0);
    }
}

void websocket_send(websocket_t *w, uint8_t channel, bytes_t payload) {
    text_t message = TEXT_HEAP;
    if (w->has_channels) text_addc(&message, (char)(w->is_base64 ? '0' + channel : channel));
    if (w->is_base64) {
        text_reserve(&message, base64_size(payload.len));
        base64_print(payload.at, payload.len, message.at + message.len);
        message.len += base64_size(payload.len);
    } else {
        text_addn(&message, payload.at, payload.len);
    }
    struct wslay_event_msg out = {w->is_text ? WSLAY_TEXT_FRAME : WSLAY_BINARY_FRAME,
                                  (const uint8_t *)message.at, message.len};
    wslay_event_queue_msg(w->context, &out); // copied
    text_done(&message);
}

void websocket_close(websocket_t *w) { w->is_closing = true; }

size_t websocket_queued(const websocket_t *w) {
    return wslay_event_get_queued_msg_length(w->context);
}
