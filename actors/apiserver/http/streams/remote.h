// remote - exec and attach over an upgraded connection: what the client types goes to the API
// server, what the container writes comes back, and the exit code ends it. A log over a WebSocket
// is the same with one output and no exit code. Part of the gateway's shell.
#pragma once
#include "k8s/meta_v1.pb-c.h"
#include "runtime/actor/kit.h"
#include "runtime/net/http.h"
#include "troupe/api.pb-c.h"

typedef struct remote remote_t;

// `ask` is the stream of Api__ExecOutput. The remote reads and writes the exchange's socket.
remote_t *remote_new(actor_t *me, http_exchange_t *x, uint64_t ask, int fd, bytes_t extra,
                     bool is_terminal) MUST_USE;
// A log: the client sends nothing that matters.
remote_t *remote_new_log(actor_t *me, http_exchange_t *x, uint64_t ask, int fd,
                         bytes_t extra) MUST_USE;
void remote_destroy(remote_t **remote);

void remote_run(remote_t *remote); // the socket is ready, or there is credit for input again
// Returns whether the client has sent input and closed its WebSocket, and the stream is kept open
// to deliver that input. The owner limits this time.
bool remote_lingers(const remote_t *remote);
void remote_output(remote_t *remote, const Api__ExecOutput *output);
// Call it first. A WebSocket gets an empty frame.
void remote_set_outputs(remote_t *remote, bool drops_stdout, bool drops_stderr);
// Holds the output until a SPDY client has opened the streams that it has asked for. Call it next.
void remote_await_streams(remote_t *r);
void remote_log(remote_t *remote, bytes_t lines);
// The stream has ended. NULL: all is well.
void remote_end(remote_t *remote, const Meta__Status *failure);
