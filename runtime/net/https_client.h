// https_client - one HTTPS request at a time, for a command that waits for the answer.
//
// A master is known by the cluster's CA, not by its address: each gateway's certificate is also for
// the name "kubernetes". So a master may be reached by any address, host name or forwarded port.
#pragma once
#include "runtime/base/text.h"
#include "runtime/base/why.h"

typedef struct {
    const char *address; // "HOST:PORT"
    const char *ca;      // PEM; NULL: any server will do
    const char *token;   // NULL: none
    int64_t timeout_ms;
    // For a server that is no master. With a name, an empty `ca` means the machine's CAs.
    const char *server_name;
    const char *cert, *key; // PEM, of the client; NULL: none
} https_client_t;

typedef struct {
    int code;
    text_t body;          // on the heap
    int64_t date_wall_ms; // the server's clock; 0: it did not say
} https_answer_t;

// `body` NULL: GET, else POST of JSON. ERR_UNAVAILABLE: no connection.
err_t https_call(const https_client_t *client, const char *path, const char *body,
                 https_answer_t *ret_answer, why_t *why) MUST_USE;
void https_answer_done(https_answer_t *answer);
