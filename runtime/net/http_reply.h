// http_reply - reads the answer of an HTTP/1.1 server, however its bytes arrive. Pure.
#pragma once
#include "runtime/base/bytes.h"
#include "runtime/base/text.h"
#include "runtime/base/why.h"

typedef struct {
    const char *name, *value;
} http_header_t;

enum { HTTP_REPLY_HEAD_MAX_BYTES = 64 * 1024, HTTP_REPLY_HEADERS_MAX = 128 };
enum { HTTP_REPLY_INTERIM_MAX = 8 }; // heads with a code below 200; each stays in the arena

typedef enum { HTTP_REPLY_HEAD, HTTP_REPLY_BODY, HTTP_REPLY_DONE } http_reply_state_t;
typedef struct {
    http_reply_state_t state;
    bool has_no_body; // set it for HEAD
    arena_t *arena;   // of headers
    int code;         // 101: what follows the head is another protocol's, and `body` gets it
    int early_code;   // of a status line that is complete, even if the rest of the head is not
    http_header_t headers[HTTP_REPLY_HEADERS_MAX + 1]; // those that are about the answer itself
    // Private.
    text_t in;
    enum { LENGTH_TO_END, LENGTH_KNOWN, LENGTH_CHUNKS } length;
    uint64_t left; // of the body, or of the chunk
    bool is_in_chunk;
    int interim_len;
} http_reply_t;

// What belongs to the body is appended to `body`. ERR_MALFORMED: that is no HTTP.
err_t http_reply_read(http_reply_t *r, bytes_t bytes, text_t *body, why_t *why) MUST_USE;
const char *http_reply_header(const http_reply_t *r, const char *name); // NULL: none
// The connection has ended. False: in the middle of the answer.
bool http_reply_end(http_reply_t *r);
void http_reply_done(http_reply_t *r);
