// spdy_server - the server's side of a SPDY/3.1 connection: several streams of bytes, each opened
// by the client with headers. Pure: bytes in, calls and bytes out.
//
// kubectl up to 1.28 (`exec`, `attach`) and all versions (`port-forward`) use it. Kubernetes'
// clients neither keep nor send flow-control windows, so there are none here: a slow side fills the
// socket.
#pragma once
#include "runtime/base/bytes.h"
#include "runtime/base/text.h"
#include "runtime/base/why.h"

enum {
    SPDY_FRAME_MAX_BYTES = 64 * 1024,   // of a control frame; data arrives in pieces
    SPDY_HEADERS_MAX_BYTES = 64 * 1024, // unpacked
    SPDY_STREAMS_MAX = 1024,            // open at once
};

typedef struct spdy_server spdy_server_t;
typedef struct {
    const char *name, *value;
} spdy_header_t;

typedef struct {
    // The client has opened a stream; `headers` end with a row whose name is NULL.
    void (*on_stream)(void *arg, uint32_t stream, const spdy_header_t *headers);
    // False: it cannot be taken now. spdy_server_read gives it again.
    bool (*on_data)(void *arg, uint32_t stream, bytes_t data);
    void (*on_end)(void *arg, uint32_t stream, bool is_reset); // the client sends no more
} spdy_handler_t;

spdy_server_t *spdy_server_new(const spdy_handler_t *handler, void *arg) MUST_USE;
void spdy_server_destroy(spdy_server_t **spdy);
// Takes as many bytes as it can; the rest must be given again, with what follows it. ERR_MALFORMED:
// the connection is of no use any more.
err_t spdy_server_read(spdy_server_t *s, bytes_t bytes, size_t *ret_taken, why_t *why) MUST_USE;

// What is to be sent is appended to `out`. `ends`: nothing follows on this stream.
void spdy_server_send(uint32_t stream, bytes_t data, bool ends, text_t *out);
void spdy_server_reset(uint32_t stream, text_t *out);
// Answers to the client's frames, since the last call.
void spdy_server_take_answers(spdy_server_t *s, text_t *out);

// The text from which packed headers take names and values (both sides know it).
void spdy_dictionary(text_t *out);

const char *spdy_header(const spdy_header_t *headers, const char *name); // "": none
