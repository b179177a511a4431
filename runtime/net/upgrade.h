// upgrade - answers a request that asks for another protocol on its connection: Kubernetes' streams
// run over a WebSocket or over SPDY.
//
//     exec, attach    WebSocket: v5.channel.k8s.io, v4.channel.k8s.io, channel.k8s.io
//                     SPDY/3.1:  v4.channel.k8s.io
//     port-forward    WebSocket: SPDY/3.1+portforward.k8s.io, which has SPDY inside, or
//                                v4.channel.k8s.io
//                     SPDY/3.1:  portforward.k8s.io
//     log             WebSocket: binary.k8s.io
//     watch           WebSocket: the same; the events do not depend on the protocol
//
// WebSockets also have v4.base64.channel.k8s.io, base64.channel.k8s.io and base64.binary.k8s.io.
#pragma once
#include "runtime/net/http.h"

typedef enum { UPGRADE_NONE, UPGRADE_WEBSOCKET, UPGRADE_SPDY } upgrade_t;
typedef enum {
    UPGRADE_FOR_COMMAND,
    UPGRADE_FOR_PORTS,
    UPGRADE_FOR_LOG,
    UPGRADE_FOR_WATCH
} upgrade_use_t;

upgrade_t upgrade_of(const http_exchange_t *x); // what the request asks for
// The headers of the answer (http_upgrade). NULL: nothing that is served.
const http_header_t *upgrade_accept(arena_t *arena, const http_exchange_t *x, upgrade_use_t use);
// A port-forward whose WebSocket has channels (port_link.h), not SPDY.
bool upgrade_has_port_channels(const http_exchange_t *x);
// A protocol before v4 was chosen: a command's success has no Status, its failure only a text.
bool upgrade_has_plain_errors(const http_exchange_t *x);
bool upgrade_has_base64(const http_exchange_t *x, upgrade_use_t use);
