// websocket - the server's side of a WebSocket (RFC 6455) on a socket that does not block, over
// libwslay. With Kubernetes' channels the first byte of each message is its channel.
// In base64, which pages in a browser use, messages are text and the channel is a digit.
#pragma once
#include "runtime/base/bytes.h"
#include "runtime/base/text.h"

enum {
    CHANNEL_STDIN,
    CHANNEL_STDOUT,
    CHANNEL_STDERR,
    CHANNEL_ERROR,       // a Status at the end
    CHANNEL_RESIZE,      // {"Width": 80, "Height": 24}
    CHANNEL_CLOSE = 255, // v5: the channel in the second byte has ended
};
// A longer message is given in pieces of this size, each with the message's channel.
enum { WEBSOCKET_PIECE_BYTES = 64 << 10 };

typedef struct websocket websocket_t;
// False: the message cannot be taken now. It is given again after websocket_resume.
typedef bool websocket_fn(void *arg, uint8_t channel, bytes_t payload);

// The value of Sec-WebSocket-Accept for a client's Sec-WebSocket-Key.
void websocket_accept(const char *key, text_t *out);

// `extra`: bytes that were read behind the request.
// Without channels, `channel` is always 0.
websocket_t *websocket_new(int fd, bytes_t extra, bool has_channels, websocket_fn *on_message,
                           void *arg) MUST_USE;
// Gives the socket to a WebSocket that was made with -1. Until then it only queues messages.
void websocket_attach(websocket_t *w, int fd, bytes_t extra);
void websocket_use_text(websocket_t *w);         // what is sent is UTF-8; before the first message
void websocket_use_base64(websocket_t *w);       // before the first message
void websocket_destroy(websocket_t **websocket); // does not close the socket
bool websocket_run(websocket_t *w); // reads and writes what the socket allows; false: it has ended
bool websocket_has_received_close(const websocket_t *w);
uint32_t websocket_events(const websocket_t *w); // of epoll, to wait for
void websocket_resume(websocket_t *w);
void websocket_send(websocket_t *w, uint8_t channel, bytes_t payload);
void websocket_close(websocket_t *w); // after what is queued
size_t websocket_queued(const websocket_t *w);
