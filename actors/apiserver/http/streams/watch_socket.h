// watch_socket - sends the events of a watch over a WebSocket, one message for each.
//
//     watch_socket_new ──► watch_socket_attach, when the connection is upgraded ──► http_close
//
// Events may be sent before that. What waits counts as the exchange's queue (http_queued), so a
// slow client pauses its watch and is limited like any other. The client's messages are dropped.
#pragma once
#include "runtime/actor/kit.h"
#include "runtime/net/http.h"

typedef struct watch_socket watch_socket_t;

// `is_protobuf`: each event begins with its length, which is left out. JSON goes as text.
watch_socket_t *watch_socket_new(actor_t *me, http_exchange_t *x, bool is_protobuf) MUST_USE;
void watch_socket_destroy(watch_socket_t **socket);
void watch_socket_attach(watch_socket_t *socket, int fd, bytes_t extra);
void watch_socket_add(watch_socket_t *socket, pieces_t *event); // takes it; it may be empty
void watch_socket_end(watch_socket_t *socket);                  // after what is queued
// Reads and writes what the socket allows. Call it after the two above, and when it is ready.
void watch_socket_run(watch_socket_t *socket);
