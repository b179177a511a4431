// forward - port-forward over an upgraded connection: any number of connections into one pod, each
// two SPDY streams of the client and a stream of messages to the API server. Part of the gateway's
// shell.
//
//     client                      gateway                          pod
//     stream "error", id 7 ──┐
//     stream "data",  id 7 ──┴──► PodExec {port} ───────────────► connection to the port
#pragma once
#include "k8s/meta_v1.pb-c.h"
#include "runtime/actor/kit.h"
#include "runtime/net/http.h"
#include "troupe/api.pb-c.h"

typedef struct forward forward_t;

// Opens the stream of one connection: its id, under which answers come (0: too many), and the tag
// by which the owner finds this again.
typedef uint64_t forward_open_fn(actor_t *me, void *arg, const Api__PodExec *request,
                                 uint64_t *ret_tag);
typedef void forward_forget_fn(actor_t *me, uint64_t tag); // no answers are wanted any more

// `request` names the pod; it is borrowed and must live as long as this.
forward_t *forward_new(actor_t *me, http_exchange_t *x, int fd, bytes_t extra,
                       const Api__PodExec *request, forward_open_fn *open,
                       forward_forget_fn *forget, void *arg) MUST_USE;
void forward_destroy(forward_t **forward);

void forward_run(forward_t *f); // the socket is ready, or there is credit for input again
// Returns whether the client has closed its WebSocket, and connections are kept open to deliver its
// input. The owner limits this time.
bool forward_lingers(const forward_t *f);
void forward_output(forward_t *f, uint64_t tag, const Api__ExecOutput *output);
// The pod's connection has ended. NULL: all is well.
void forward_end(forward_t *f, uint64_t tag, const Meta__Status *failure);
