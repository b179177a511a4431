// plugin_server - a gRPC server for unary calls on a unix socket, in the loop of an actor.
//
// Programs on the node call the kubelet through it. Each call is answered at once. There is no TLS,
// streaming or compression. Source: gRPC over HTTP/2 (grpc/doc/PROTOCOL-HTTP2.md).
#pragma once
#include "runtime/actor/kit.h"

enum {
    PLUGIN_SERVER_CONNECTIONS_MAX = 32, // one more closes the oldest
    PLUGIN_SERVER_CALLS_MAX = 16,       // of one connection at a time
    PLUGIN_SERVER_REQUEST_MAX_BYTES = 16 << 10,
};

typedef struct {
    const char *path; // "/v1beta1.Registration/Register"
    const ProtobufCMessageDescriptor *request_type;
    // Returns the reply, or NULL and the text of an error.
    const ProtobufCMessage *(*call)(actor_t *me, const void *request, const char **ret_error);
} plugin_method_t;

typedef struct plugin_server plugin_server_t;
// Replaces a socket that is at the path. `methods` is borrowed, and ends with a row without a path.
plugin_server_t *plugin_server_new(actor_t *me, const char *path, const plugin_method_t *methods,
                                   why_t *why) MUST_USE;
void plugin_server_destroy(plugin_server_t **server);
void plugin_server_on_fd(plugin_server_t *server, int fd); // ignores other descriptors
