// plugin_client - gRPC clients of node plugins, in the loop of an actor.
//
// A client belongs to one unix socket, and connects again by itself. Replies are checked and
// unpacked. The pool passes the actor's descriptors and timers on to its clients.
#pragma once
#include "runtime/actor/kit.h"
#include "runtime/base/map.h"

typedef struct plugin_client plugin_client_t;

typedef struct {
    actor_t *me;
    uint64_t first_tag; // the timer of a client is this plus the client's number
    uint64_t last_number;
    imap_t by_number;
} plugin_clients_t;

void plugin_clients_on_fd(plugin_clients_t *pool, int fd, uint32_t epoll_events);
void plugin_clients_on_timer(plugin_clients_t *pool, uint64_t number);
// Frees closed clients. Their open calls fail with ERR_UNAVAILABLE. Call it once per round.
void plugin_clients_settle(plugin_clients_t *pool);
void plugin_clients_done(plugin_clients_t *pool); // frees all clients without any callback

// The pool owns the result.
plugin_client_t *plugin_client_open(plugin_clients_t *pool, const char *socket_path) MUST_USE;
// Clears the pointer. It may be called from a callback, and calls none itself.
void plugin_client_close(plugin_client_t **client);
bool plugin_client_is_connected(const plugin_client_t *client);

// How a call has ended, or one message of a stream. It lives until the end of the round.
typedef struct {
    err_t err;
    int code;            // gRPC's status code
    const char *message; // with an error: "rpc error: code = NotFound desc = …", as Go prints it
    const void *body;    // without an error; NULL at the end of a stream
} plugin_reply_t;
typedef void plugin_reply_fn(actor_t *me, uint64_t tag, const plugin_reply_t *reply);

typedef struct {
    const char *path; // "/csi.v1.Node/NodeGetInfo"
    const ProtobufCMessage *request;
    const ProtobufCMessageDescriptor *reply_type;
    int64_t timeout_ms;        // includes the wait for a connection; 0: none, for a stream only
    plugin_reply_fn *on_done;  // called exactly once, and never from within plugin_client_call
    plugin_reply_fn *on_chunk; // not NULL: the call is a server stream
    uint64_t tag;              // for the callbacks
} plugin_call_t;
void plugin_client_call(plugin_client_t *client, const plugin_call_t *call);
