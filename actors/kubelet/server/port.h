// port - the kubelet's side of its HTTPS port. The actor port/NODE has the socket and TLS
// (actors/kubelet/server). Private to this folder.
//
//     port.c         tells it whether to listen, and reports the result in the Node
//     port_key.c     gets its certificate
//     port_access.c  decides about each client: TokenReview, SubjectAccessReview
//     page_stream.c  sends it the pages
#pragma once
#include "actors/kubelet/server/pages.h"
#include "runtime/actor/metrics.h"
#include "troupe/port.pb-c.h"

// Returns false, and fails the message, unless this node's own port has sent it.
bool port_check_sender(actor_t *me, const message_t *msg);

const char *port_key_client_ca(actor_t *me); // PEM; NULL: the port has got no certificate yet
void port_key_forget(actor_t *me);
void port_key_collect(actor_t *me, metrics_sink_t *sink);
void port_access_expire(actor_t *me, int64_t now_ms); // INT64_MAX empties the cache
// Returns true if a client of the port was allowed to read such a page a moment ago.
bool port_access_was_granted(actor_t *me, const char *path);
