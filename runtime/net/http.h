// http - an HTTPS server for HTTP/1.1 and HTTP/2 that runs in the event loop of its owner.
//
// The owner gets each request when its body is there, or when the body turns out to be large. A
// large body is received only if the owner wants it. The owner answers at once or later:
//
//     on_request(x) ──► http_read_body(x) ──► on_body(x)           if x->pending_bytes
//     on_request(x) ──► http_answer(x, …)                          one body
//                  └──► http_stream(x, …), http_write(x, …) …, http_end(x)
//     on_gone(x)        the answer was sent or the client closed; x is invalid afterwards
//
// Watch http_fds for EPOLLIN. Call http_run when one is ready, when http_timeout_ms has passed, and
// once after answers were given outside of a callback.
#pragma once
#include "runtime/base/bytes.h"
#include "runtime/base/text.h"
#include "runtime/base/why.h"
#include "runtime/net/http_reply.h" // http_header_t
#include "runtime/net/pieces.h"
#include "runtime/net/tls.h"

enum {
    HTTP_BODY_MAX_BYTES = 3 << 20,      // of a request, as kube-apiserver limits it
    HTTP_SMALL_BODY_BYTES = 32 * 1024,  // a larger body waits for http_read_body
    HTTP_QUEUE_MAX_BYTES = 256 * 1024,  // for a stream: past it the owner should pause its source
    HTTP_BLOCK_BYTES = 64 * 1024,       // a larger answer is sent in blocks
    HTTP_HEADERS_MAX_BYTES = 64 * 1024, // of a request: 431
    HTTP_REQUEST_MAX_MS = 60 * 1000,    // from a request's first byte to its last: 408
    HTTP_IDLE_MS = 120 * 1000,          // a connection without a request is closed
    HTTP_STREAMS_MAX = 250, // of a connection with HTTP/2; clients then open another one
    HTTP_UNFINISHED_MAX_BYTES = 8 << 20, // its requests before http_read_body: 429
    HTTP_RESETS_BURST = 10 * 1000,       // streams that its client may cancel at once: GOAWAY
    HTTP_RESETS_PER_S = 1000,
    HTTP_FIRST_ARENA_BYTES = 960, // most requests need no more, and a watch keeps it for long
};

typedef struct http_server http_server_t;
typedef struct {
    const char *method, *path; // the path is decoded
    bytes_t body;
    size_t pending_bytes;   // the most that a body can have which is not received yet; else 0
    bool is_body_too_large; // `body` is empty then
    size_t header_bytes;    // with the path
    // The subject of the client's certificate, if the trusted CA signed it: "" if there is none.
    const char *common_name;
    const char *const *organizations; // ends with NULL
    const char *certificate_uid;      // NULL: it has none
    bool is_certificate_refused;      // see tls_subject_t
    int64_t certificate_from_s, certificate_until_s;
    int code;    // of the answer; 0: none yet
    void *owner; // for the owner's use; NULL at first
} http_exchange_t;

typedef struct {
    void (*on_request)(void *arg, http_exchange_t *x);
    void (*on_drained)(void *arg, http_exchange_t *x); // the queue is empty again
    // After http_upgrade: the connection is the owner's, in the clear, as a socket that does not
    // block. `extra` was read behind the request.
    void (*on_upgraded)(void *arg, http_exchange_t *x, int fd, bytes_t extra);
    void (*on_gone)(void *arg, http_exchange_t *x);
    void (*on_body)(void *arg, http_exchange_t *x); // after http_read_body: complete or too large
    // An answer is given, also one of the server itself (408). Its headers are fixed then, and the
    // body of the request is freed afterwards. `is_whole`: it is no stream. May be NULL.
    void (*on_answer)(void *arg, http_exchange_t *x, bool is_whole);
} http_handler_t;

err_t http_new(const tls_options_t *options, const http_handler_t *handler, void *arg,
               http_server_t **ret_server, why_t *why) MUST_USE;
// See tls_renew.
err_t http_renew(http_server_t *server, const tls_options_t *options, why_t *why) MUST_USE;
void http_destroy(http_server_t **server); // on_gone is called for each open exchange
uint16_t http_port(const http_server_t *server);
void http_fds(const http_server_t *server, int ret_fds[static 2]);
int64_t http_timeout_ms(const http_server_t *server); // -1: none
void http_run(http_server_t *server, int64_t now_ms);
// Ends what has waited too long for its client. Call it every few seconds, and http_run after it.
void http_reap(http_server_t *server, int64_t now_ms);

// Returns how many bytes of answers are kept for all clients.
size_t http_total_queued(const http_server_t *server);
size_t http_user_connections(const http_server_t *server); // see tls_user_connections

// Receives a pending body. Returns true if it is there already. Otherwise the owner waits for
// on_body, or for on_gone if the client is too slow. An answer instead of this call drops the body.
bool http_read_body(http_exchange_t *x);
// Counts the connection for a user; see tls_set_user.
bool http_set_user(http_exchange_t *x, const char *user, shares_rank_t rank);
// Returns the client's certificates; see tls_peer_chain.
const char *http_client_chain(const http_exchange_t *x, arena_t *arena);
// The client's address, as text in the arena.
const char *http_peer(const http_exchange_t *x, arena_t *arena);
const char *http_query(const http_exchange_t *x, const char *name); // decoded; NULL: not given
const char *http_request_header(const http_exchange_t *x, const char *name); // NULL: not given

// Adds a header to the answer, whichever is given later. The texts are copied.
void http_add_header(http_exchange_t *x, const char *name, const char *value);
// `body` is taken. `headers` end with a row whose name is NULL; NULL: none.
void http_answer(http_exchange_t *x, int code, const char *content_type,
                 const http_header_t *headers, text_t *body);
void http_answer_pieces(http_exchange_t *x, int code, const char *content_type,
                        const http_header_t *headers, pieces_t *body); // the same
void http_stream(http_exchange_t *x, int code, const char *content_type,
                 const http_header_t *headers);
void http_write(http_exchange_t *x, bytes_t bytes); // copied
// Takes the pieces, and does not copy the shared ones. A stream uses this or http_write, not both.
void http_write_pieces(http_exchange_t *x, pieces_t *pieces);
// Returns how many bytes of the answer are kept for the client, and http_abort would free.
size_t http_queued(const http_exchange_t *x);
// Returns when the client last had all of the answer, or had taken 256 KiB more of it.
int64_t http_progress_ms(const http_exchange_t *x);
void http_end(http_exchange_t *x); // after what is queued
// The same for a stream that lacks its end: the client sees that, as the connection breaks off.
void http_break(http_exchange_t *x);
// Breaks off an answer of which bytes are queued, or a stream, and frees what is not sent yet.
void http_abort(http_exchange_t *x);

// All values of a parameter, or of a header, that may be repeated: how many there are; at most
// `max` are written.
size_t http_query_all(const http_exchange_t *x, const char *name, const char **ret_values,
                      size_t max);
size_t http_request_headers(const http_exchange_t *x, const char *name, const char **ret_values,
                            size_t max);
// Every parameter, decoded, and every header.
typedef void http_pair_fn(void *arg, const char *name, const char *value);
void http_each_query(const http_exchange_t *x, http_pair_fn *fn, void *arg);
void http_each_header(const http_exchange_t *x, http_pair_fn *fn, void *arg);
// Answers 101 (Switching Protocols) to a request with the header Upgrade.
// http_close gives the connection back, which ends it.
void http_upgrade(http_exchange_t *x, const http_header_t *headers);
void http_close(http_exchange_t *x);
// Reports how many bytes the owner keeps for an upgraded connection. They count for http_queued and
// on_drained, and http_abort closes the connection.
void http_set_queued(http_exchange_t *x, size_t bytes);
