// http_client - one HTTP/1.1 request and its answer, with or without TLS. Nothing here blocks.
//
//     http_head_*  ──►  http_client_start  ──►  http_client_unsent  ──►  a stream of messages,
//     body, c.reply  ◄──  http_client_receive  ◄──────────────────────   or a socket
//
// The owner moves the bytes, or gives a socket to http_client_on_socket. libcurl is not used: it
// cannot run over messages, and it would add its libraries to every process.
#pragma once
#include "runtime/net/http_reply.h"
#include "runtime/net/tls_client.h"
#include <sys/socket.h>

// ---- writing a request --------------------------------------------------------------------------
// Control characters are written as %XX, so that no text can add a header or a request. So are
// spaces in a target, and spaces at the ends of a value, which the server would drop.
void http_head_begin(text_t *out, const char *method, const char *target, const char *host);
void http_head_add(text_t *out, const char *name, const char *value);
// Adds the body's length, unless `body.at` is NULL, the empty line and the body.
void http_head_end(text_t *out, bytes_t body);

// ---- the exchange -------------------------------------------------------------------------------
typedef struct {
    http_reply_t reply;
    // Private.
    tls_client_t *tls; // NULL: in the clear
    text_t out;
    size_t sent;
    arena_t arena;
} http_client_t;

// `tls` is taken; NULL or *tls NULL: in the clear. `c` must not move until http_client_done.
void http_client_start(http_client_t *c, tls_client_t **tls, const text_t *request);
// Sends more behind the request, after an answer with code 101.
void http_client_write(http_client_t *c, bytes_t bytes);
bytes_t http_client_unsent(const http_client_t *c);
void http_client_sent(http_client_t *c, size_t len);
// Reads what the server sent, and adds what belongs to the body to `body`.
err_t http_client_receive(http_client_t *c, bytes_t received, text_t *body, why_t *why) MUST_USE;
// Also accepts a client that is all zeros, and leaves it so.
void http_client_done(http_client_t *c);

// ---- over a socket ------------------------------------------------------------------------------
// Returns a socket that does not block and has begun to connect, or -1 with errno.
int http_socket_connect(const struct sockaddr *address, socklen_t len);
// Returns the errno of a failed connection, or 0. Call it when the socket is ready.
int http_socket_error(int fd);
// Returns EPOLLIN, and EPOLLOUT while bytes are unsent. They equal poll's flags.
uint32_t http_client_events(const http_client_t *c);
// Sends and receives what it can. The answer is complete when reply.state is HTTP_REPLY_DONE.
// ERR_UNAVAILABLE: the connection ended before that.
err_t http_client_on_socket(http_client_t *c, int fd, text_t *body, why_t *why) MUST_USE;
