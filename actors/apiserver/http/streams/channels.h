// channels - the streams of a command (stdin, stdout …) on an upgraded connection: messages of a
// WebSocket that begin with the channel's number, or a SPDY stream for each.
#pragma once
#include "runtime/net/websocket.h"

typedef struct channels channels_t;

// `fn` as websocket.h describes it; the end of a SPDY stream is a message on CHANNEL_CLOSE, too.
channels_t *channels_new(int fd, bytes_t extra, bool is_spdy, websocket_fn *fn, void *arg) MUST_USE;
// Makes a WebSocket whose messages have no channel number. All channels go to one output.
channels_t *channels_new_plain(int fd, bytes_t extra, websocket_fn *fn, void *arg) MUST_USE;
void channels_use_base64(channels_t *c);               // WebSocket only
void channels_destroy(channels_t **channels);          // does not close the socket
bool channels_run(channels_t *c);                      // false: the connection has ended
bool channels_has_received_close(const channels_t *c); // WebSocket only
uint32_t channels_events(const channels_t *c);         // of epoll, to wait for
// SPDY: nothing is sent until the client has opened this stream, too. Go's client reads no data
// before all its streams are accepted, and a reply behind 50 frames of data never reaches it.
void channels_await(channels_t *c, uint8_t channel);
void channels_send(channels_t *c, uint8_t channel, bytes_t payload);
// Nothing more will be sent. A WebSocket is closed behind what is queued. A SPDY connection ends
// its streams and is closed by the client, which would lose what it has not handled yet otherwise.
void channels_close(channels_t *c);
size_t channels_queued(const channels_t *c);
