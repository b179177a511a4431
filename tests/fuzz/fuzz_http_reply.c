// An answer of a program in a pod. The first byte says how many bytes come at once.
#include "runtime/net/http_reply.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len) {
    if (!len) return 0;
    arena_t arena = {0};
    http_reply_t reply = {.arena = &arena};
    text_t body = TEXT_HEAP;
    size_t piece = (size_t)data[0] + 1;
    for (size_t at = 1; at < len; at += piece) {
        size_t n = len - at < piece ? len - at : piece;
        if (http_reply_read(&reply, (bytes_t){data + at, n}, &body, NULL)) break;
    }
    assert(body.len <= len);
    http_reply_end(&reply);
    http_reply_done(&reply);
    text_done(&body);
    arena_done(&arena);
    return 0;
}
