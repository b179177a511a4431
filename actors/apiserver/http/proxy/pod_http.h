// pod_http - one HTTP request to a program in a pod, or to another API server: its bytes go through
// the API server as messages (Api__ExecInput, Api__ExecOutput). Part of the gateway's shell.
#pragma once
#include "runtime/client/stream_http.h"
#include "troupe/api.pb-c.h"

typedef struct pod_http pod_http_t;

// `ask` is the stream. `tls` and `request` are taken; `*tls` NULL: in the clear.
pod_http_t *pod_http_new(actor_t *me, uint64_t ask, tls_client_t **tls, text_t *request) MUST_USE;
void pod_http_destroy(pod_http_t **http);
void pod_http_run(pod_http_t *http);                  // there is room for more of the request
void pod_http_write(pod_http_t *http, bytes_t bytes); // behind the request: after code 101
size_t pod_http_queued(const pod_http_t *http);       // bytes that had no room yet
// What came from the program; `body` gets what belongs to the body.
err_t pod_http_read(pod_http_t *http, const Api__ExecOutput *output, text_t *body,
                    why_t *why) MUST_USE;
bool pod_http_end(pod_http_t *http); // the stream has ended; false: in the middle of the answer
const http_reply_t *pod_http_reply(const pod_http_t *http);
