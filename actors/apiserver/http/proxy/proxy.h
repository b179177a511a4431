// proxy - the proxy subresource of pods and services: an HTTP request of the client, asked of a
// program in a pod, over a stream of messages. Part of the gateway's shell.
#pragma once
#include "k8s/meta_v1.pb-c.h"
#include "runtime/actor/kit.h"
#include "runtime/net/http.h"
#include "runtime/net/tls_client.h"
#include "troupe/api.pb-c.h"

typedef struct http_proxy http_proxy_t;

// What stands behind "/proxy", decoded; "" where there is no slash.
const char *proxy_path(const http_exchange_t *x, const char *name);
// Where the client goes then: without the slash, relative links of a page would lead elsewhere.
const char *proxy_slash(arena_t *arena, const http_exchange_t *x);
// `stream` is that of Api__ExecOutput. `path` is proxy_path's. `tls` (taken) NULL: in the clear.
// Links of HTML pages and redirects are rewritten: they lead through the proxy.
http_proxy_t *proxy_new(actor_t *me, http_exchange_t *x, uint64_t stream, const char *path,
                        tls_client_t **tls) MUST_USE;
// Another API server, which gets the request as it is. `identity`: headers that tell it who the
// client is; those that the client sent are dropped.
http_proxy_t *proxy_new_server(actor_t *me, http_exchange_t *x, uint64_t stream, tls_client_t **tls,
                               const char *identity) MUST_USE;
void proxy_destroy(http_proxy_t **proxy);
// There is room for more of the request, or an upgraded connection is ready.
void proxy_run(http_proxy_t *p);
// The program has changed to another protocol (101), and so has the client's connection.
void proxy_upgraded(http_proxy_t *p, int fd, bytes_t extra);
// Why the program's answer is of no use; NULL: all is well.
const Meta__Status *proxy_output(http_proxy_t *p, const Api__ExecOutput *output);
// The connection has ended. NULL: the answer is complete, or cut off where it had begun.
const Meta__Status *proxy_end(http_proxy_t *p, const Meta__Status *failure);
