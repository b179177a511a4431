// Bytes of a client at a health port of the proxy. The first one chooses the port.
#include "actors/shared/network/health.h"
#include "fuzz/own_network.h"
#include "runtime/base/text.h"

enum { SERVICE_PORT = 30000, OWN_PORT = 10256, TURNS = 8 };

static health_t *health;

int LLVMFuzzerInitialize(int *argc, char ***argv) {
    const health_check_t check = {
        .ns = "a", .service = "web", .port = SERVICE_PORT, .local_len = 1};
    own_network_enter();
    if (health_new(&health, NULL) || health_set(health, &check, 1, NULL)) abort();
    health_open_own_pages(health);
    return 0;
}

static void serve(int fd, text_t *answers) {
    for (int i = 0; i < TURNS; i++) {
        char piece[4096];
        health_serve(health);
        ssize_t got = recv(fd, piece, sizeof piece, MSG_DONTWAIT);
        if (got > 0) text_addn(answers, piece, (size_t)got);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len) {
    if (!len) return 0;
    health_set_working(health, data[0] & 2);
    int fd = own_network_send(data[0] & 1 ? SERVICE_PORT : OWN_PORT, data + 1, len - 1);
    CLEANUP(text_done) text_t answers = TEXT_HEAP;
    serve(fd, &answers);
    // A reset frees the server's connection and the client's port at once.
    setsockopt(fd, SOL_SOCKET, SO_LINGER, &(struct linger){.l_onoff = 1}, sizeof(struct linger));
    close(fd);
    serve(-1, &answers);
    assert(!answers.len || has_prefix(answers.at, "HTTP/1."));
    return 0;
}
