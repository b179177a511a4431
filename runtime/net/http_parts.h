// http_parts - what the files of the HTTPS server (http.h) share.
//
//     http.c    the server; requests and answers, whatever their protocol
//     http1.c   HTTP/1.1 over libmicrohttpd, and upgrades
//     http2.c   HTTP/2 over libnghttp2
#pragma once
#include "runtime/net/byte_queue.h"
#include "runtime/net/http.h"
#include "runtime/net/http_target.h"

enum { HTTP_FIELD_OVERHEAD_BYTES = 32 }; // as RFC 9113 counts the size of headers

// What all connections of a server have in common.
typedef struct {
    http_handler_t handler;
    void *arg;
    int64_t now_ms;      // the time of the last http_run
    size_t queued_bytes; // see http_total_queued
} http_owner_t;

//     READING ──► WAITING ──► ANSWERED       the body is in `whole`
//                        ├──► STREAMING ──► ENDED     … in `queue`
//                        └──► UPGRADED       the owner reads and writes the connection
typedef enum {
    EXCHANGE_READING,
    EXCHANGE_WAITING,
    EXCHANGE_ANSWERED,
    EXCHANGE_STREAMING,
    EXCHANGE_ENDED,
    EXCHANGE_UPGRADED,
} exchange_state_t;

//     SMALL ──► PAUSED ──► WANTED ──► OVER         each may go to OVER: complete, or dropped
typedef enum { BODY_SMALL, BODY_PAUSED, BODY_WANTED, BODY_OVER } exchange_body_t;

typedef struct exchange exchange_t;
typedef struct {
    // Code, state and body are set. `headers` end with a row whose name is NULL.
    void (*answer)(exchange_t *x, const http_header_t *headers);
    void (*wake)(exchange_t *x); // a stream has more bytes, or has ended
    void (*abort)(exchange_t *x);
    void (*read_body)(exchange_t *x);
    tls_link_t *(*link)(const exchange_t *x); // NULL: the client is gone
} http_protocol_t;

// A request and its answer. It is the first member of a protocol's own struct.
struct exchange {
    http_exchange_t face; // first: the owner's pointer is this struct's
    const http_protocol_t *protocol;
    http_owner_t *owner;
    exchange_state_t state;
    exchange_body_t body_state;
    size_t declared_bytes; // by Content-Length; 0: not given
    bool is_lent;          // libmicrohttpd reads `whole` itself
    size_t queued_bytes;   // its part of owner->queued_bytes
    size_t upgraded_bytes; // see http_set_queued
    size_t taken_bytes;    // since progress_ms
    int64_t progress_ms;
    bool is_delivered; // the owner has got it
    bool is_broken;    // the stream has no proper end
    ip_t peer;
    http_pairs_t headers, query; // their texts are in the arena, or outlive the exchange
    http_pairs_t added;          // by http_add_header
    text_t body;
    pieces_t whole;
    struct iovec *parts; // what is left of `whole`, from `part` on
    size_t part, left;   // left: bytes
    byte_queue_t queue;
    VEC(blob_t *) blobs;                 // from http_write_pieces, from `blob` on
    size_t blob, blob_taken, blobs_left; // the last two: bytes
    arena_t arena;
};

// ---- http.c -------------------------------------------------------------------------------------
void exchange_end_headers(exchange_t *x);
void exchange_add_body(exchange_t *x, bytes_t bytes);
// Returns true if the request is not delivered yet, and its body is known to be large.
bool exchange_is_large(const exchange_t *x);
void exchange_deliver_early(exchange_t *x, tls_link_t *link); // such a request, without its body
void exchange_end_body(exchange_t *x, tls_link_t *link);      // the request is complete
size_t exchange_pending(const exchange_t *x);            // bytes of the answer that can be sent now
void exchange_take(exchange_t *x, char *to, size_t len); // so many of them
void exchange_done(exchange_t *x);                       // tells the owner

#define HTTP_LATE_TEXT "The request was not complete after 60 s.\n"

// ---- http1.c ------------------------------------------------------------------------------------
typedef struct http1 http1_t;
http1_t *http1_new(http_owner_t *owner) MUST_USE; // NULL: libmicrohttpd does not start
void http1_destroy(http1_t **server);             // after its links are closed
void http1_accept(http1_t *server, tls_link_t *link);
int http1_fd(const http1_t *server);
void http1_run(http1_t *server);
int64_t http1_timeout_ms(const http1_t *server);
void http1_reap(http1_t *server, int64_t now_ms);

// ---- http2.c ------------------------------------------------------------------------------------
typedef struct http2 http2_t;
http2_t *http2_new(http_owner_t *owner) MUST_USE;
void http2_destroy(http2_t **server); // after its links are closed
void http2_accept(http2_t *server, tls_link_t *link);
void http2_reap(http2_t *server, int64_t now_ms);
