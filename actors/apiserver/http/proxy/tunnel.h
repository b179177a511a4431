// tunnel - an upgraded connection of a client that leads to a program in a pod: bytes pass as they
// are, whatever protocol the two have agreed on. Part of the gateway's shell.
#pragma once
#include "actors/apiserver/http/proxy/pod_http.h"
#include "runtime/net/http.h"

typedef struct tunnel tunnel_t;

// `pod` is borrowed; `ask` is its stream. `from_client`, `from_pod`: bytes that came before.
tunnel_t *tunnel_new(actor_t *me, http_exchange_t *x, int fd, pod_http_t *pod, uint64_t ask,
                     bytes_t from_client, bytes_t from_pod) MUST_USE;
void tunnel_destroy(tunnel_t **tunnel); // does not close the socket
void tunnel_run(tunnel_t *t);           // the socket is ready, or there is room for input again
void tunnel_send(tunnel_t *t, bytes_t from_pod);
void tunnel_end(tunnel_t *t); // the pod's side: closes behind what is queued
