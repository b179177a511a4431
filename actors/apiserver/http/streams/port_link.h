// port_link - the connection of a port-forward, in either of its two forms. Both look like SPDY's
// streams to the owner, two for each connection into the pod:
//
//     SPDY/3.1, alone or in a WebSocket     the client opens streams when it likes
//     WebSocket, v4.channel.k8s.io          one connection for each port of the query
//     "ports=80,81":
//                                           channel 0 its data, 1 its errors, 2 the next one's data
//                                           …
#pragma once
#include "runtime/net/http.h"
#include "runtime/net/spdy_server.h"

typedef struct port_link port_link_t;

// `extra`: bytes that were read behind the request.
port_link_t *port_link_new(const http_exchange_t *x, int fd, bytes_t extra,
                           const spdy_handler_t *handler, void *arg) MUST_USE;
void port_link_destroy(port_link_t **link); // does not close the socket
bool port_link_run(port_link_t *l); // reads and writes what the socket allows; false: it has ended
uint32_t port_link_events(const port_link_t *l);         // of epoll, to wait for
bool port_link_has_received_close(const port_link_t *l); // false with SPDY
void port_link_send(port_link_t *l, uint32_t stream, bytes_t data, bool ends);
void port_link_reset(port_link_t *l, uint32_t stream);
size_t port_link_queued(const port_link_t *l);
