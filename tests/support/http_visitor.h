// http_visitor - a client with HTTP/1.1 or HTTP/2, for a server in the test's own thread.
#pragma once
#include "runtime/base/vec.h"
#include "runtime/net/http_reply.h"
#include "tests/support/tls_visitor.h"
#include <nghttp2/nghttp2.h>

typedef struct {
    const char *method, *target;  // method NULL: GET
    const http_header_t *headers; // end with a row of NULL; NULL: none
    bytes_t body;
    bool is_unfinished; // the end of the body never comes
    bool is_unread;     // HTTP/2: the stream's window is never opened further
} http_visit_ask_t;

typedef struct {
    http_visit_ask_t ask;
    int code;             // 0: no answer yet
    text_t headers, body; // headers: "name: value\n", names in lower case
    bool is_over, is_whole;
    // Private.
    int32_t id;
    size_t sent;
    http_reply_t reply;
} http_visit_t;

typedef struct {
    tls_visitor_t tls; // set its first part; protocol "h2" chooses HTTP/2
    nghttp2_session *session;
    VEC(http_visit_t *) visits;
    arena_t arena;
} http_visitor_t;

void http_visitor_open(http_visitor_t *v);
void http_visitor_close(http_visitor_t *v); // frees its visits
// With HTTP/1.1 the visit before must be over.
http_visit_t *http_visitor_ask(http_visitor_t *v, http_visit_ask_t ask);
void http_visitor_cancel(http_visitor_t *v, const http_visit_t *visit); // HTTP/2
void http_visitor_step(http_visitor_t *v); // sends, runs the server once, reads
const http_visit_t *http_visitor_wait(http_visitor_t *v, const http_visit_t *visit); // until over
