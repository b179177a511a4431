// Frames of a WebSocket's client. The first byte chooses channels and base64.
#include "runtime/net/websocket.h"
#include <sys/socket.h>
#include <unistd.h>

typedef struct {
    websocket_t *socket;
    unsigned calls;
} fuzz_echo_t;

static bool on_message(void *arg, uint8_t channel, bytes_t payload) {
    fuzz_echo_t *echo = arg;
    assert(payload.len <= WEBSOCKET_PIECE_BYTES);
    if (++echo->calls % 3 == 0) return false; // now and then there is no room
    websocket_send(echo->socket, channel, payload);
    return true;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len) {
    enum { TURNS = 16 };
    int ends[2];
    if (!len || socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, ends)) return 0;
    fuzz_echo_t echo = {0};
    echo.socket =
        websocket_new(ends[0], (bytes_t){data + 1, len - 1}, data[0] & 1, on_message, &echo);
    if (data[0] & 2) websocket_use_base64(echo.socket);
    for (int i = 0; i < TURNS && websocket_run(echo.socket); i++) websocket_resume(echo.socket);
    websocket_destroy(&echo.socket);
    close(ends[0]);
    close(ends[1]);
    return 0;
}
