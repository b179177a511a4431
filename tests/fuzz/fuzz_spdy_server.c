// Bytes of a SPDY client. The first one says how many are given at once.
#include "runtime/net/spdy_server.h"

static void on_stream(void *arg, uint32_t stream, const spdy_header_t *headers) {
    assert(spdy_header(headers, "streamtype"));
}
static bool on_data(void *arg, uint32_t stream, bytes_t data) {
    unsigned *calls = arg;
    return ++*calls % 3; // now and then there is no room
}
static void on_end(void *arg, uint32_t stream, bool is_reset) {}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len) {
    static const spdy_handler_t handler = {on_stream, on_data, on_end};
    if (!len) return 0;
    size_t piece = (size_t)data[0] + 1, from = 1, there = 1, taken;
    unsigned calls = 0;
    spdy_server_t *server = spdy_server_new(&handler, &calls);
    text_t answers = TEXT_HEAP;
    while (there < len) {
        there = there + piece < len ? there + piece : len;
        if (spdy_server_read(server, (bytes_t){data + from, there - from}, &taken, NULL)) break;
        assert(taken <= there - from);
        from += taken;
        spdy_server_take_answers(server, &answers);
        text_reset(&answers);
    }
    text_done(&answers);
    spdy_server_destroy(&server);
    return 0;
}
