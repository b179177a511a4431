// spdy_link - a SPDY connection over a socket that does not block: as it is, or inside the binary
// messages of a WebSocket (kubectl's port-forward since 1.31).
#pragma once
#include "runtime/net/spdy_server.h"

typedef struct spdy_link spdy_link_t;

// `extra`: bytes that were read behind the request.
spdy_link_t *spdy_link_new(int fd, bytes_t extra, bool in_websocket, const spdy_handler_t *handler,
                           void *arg) MUST_USE;
void spdy_link_destroy(spdy_link_t **link); // does not close the socket
bool spdy_link_run(spdy_link_t *l); // reads and writes what the socket allows; false: it has ended
uint32_t spdy_link_events(const spdy_link_t *l); // of epoll, to wait for
void spdy_link_send(spdy_link_t *l, uint32_t stream, bytes_t data, bool ends);
void spdy_link_reset(spdy_link_t *l, uint32_t stream);
size_t spdy_link_queued(const spdy_link_t *l);
