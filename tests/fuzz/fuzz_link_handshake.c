// A stranger at the TCP port of a link. The first byte chooses what the others are:
//
//     0   bytes on the connection
//     1   the secret key, and then the routing id, of a CURVE client
//     2   the same, but the client claims the public key that is allowed
#include "fuzz/own_network.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/io/tree_remove.h"
#include "runtime/link/link.h"
#include "runtime/process/process.h"
#include <zmq.h>

#define ENDPOINT "tcp://127.0.0.1:6440"
enum { PORT = 6440, KEY_BYTES = 32, ROUTING_ID_MAX = 255 };

static char folder[] = "/tmp/troupe-fuzz-XXXXXX", key_file[64], server_key[LINK_KEY_TEXT];
static process_t *server;
static void *context;

static void end(void) {
    zmq_ctx_term(context);
    process_destroy(&server);
    (void)!tree_remove(folder, TREE_MOUNTS_STAY, NULL);
}

// The server's own key is the only one that is allowed.
int LLVMFuzzerInitialize(int *argc, char ***argv) {
    char secret[LINK_KEY_TEXT];
    own_network_enter();
    log_set_level(LOG_LEVEL_ERROR);
    if (!mkdtemp(folder) || zmq_curve_keypair(server_key, secret)) abort();
    snprintf(key_file, sizeof key_file, "%s/master.cert", folder);
    CLEANUP(free_charp)
    char *keys = str_printf("public-key = \"%s\"\nsecret-key = \"%s\"\n", server_key, secret);
    static const listen_options_t at = {.endpoint = ENDPOINT,
                                        .key_file = key_file,
                                        .allowed_keys_dir = folder};
    why_t why;
    if (fs_write(key_file, keys, strlen(keys), &why) ||
        process_new(&(process_options_t){.name = "master", .host = "h"}, &server, &why) ||
        process_listen(server, &at, &why))
        abort();
    context = zmq_ctx_new();
    return atexit(end);
}

// The server closes the connection when it has read all.
static void send_bytes(const uint8_t *data, size_t len) {
    CLEANUP(close_fdp) int fd = own_network_send(PORT, data, len);
    char answer[4096];
    (void)shutdown(fd, SHUT_WR);
    while (recv(fd, answer, sizeof answer, 0) > 0) {}
}

static void set_identity(void *client, const uint8_t *data, size_t len, bool claims_allowed_key) {
    char secret[LINK_KEY_TEXT], public[LINK_KEY_TEXT];
    size_t id_len = len - KEY_BYTES < ROUTING_ID_MAX ? len - KEY_BYTES : ROUTING_ID_MAX;
    if (!zmq_z85_encode(secret, data, KEY_BYTES) || zmq_curve_public(public, secret)) abort();
    zmq_setsockopt(client, ZMQ_CURVE_SERVERKEY, server_key, LINK_KEY_TEXT);
    zmq_setsockopt(client, ZMQ_CURVE_PUBLICKEY, claims_allowed_key ? server_key : public,
                   LINK_KEY_TEXT);
    zmq_setsockopt(client, ZMQ_CURVE_SECRETKEY, secret, LINK_KEY_TEXT);
    zmq_setsockopt(client, ZMQ_ROUTING_ID, data + KEY_BYTES, id_len);
}

static void shake_hands(const uint8_t *data, size_t len, bool claims_allowed_key) {
    enum {
        ENDS =
            ZMQ_EVENT_HANDSHAKE_SUCCEEDED | ZMQ_EVENT_HANDSHAKE_FAILED_AUTH | ZMQ_EVENT_DISCONNECTED
    };
    static uint64_t count; // the name of a closed socket stays in use for a moment
    CLEANUP(free_charp) char *name = str_printf("inproc://%llu", (unsigned long long)count++);
    void *client = zmq_socket(context, ZMQ_DEALER), *monitor = zmq_socket(context, ZMQ_PAIR);
    const int never = -1, at_once = 0;
    uint16_t event;
    zmq_setsockopt(client, ZMQ_RECONNECT_IVL, &never, sizeof never);
    zmq_setsockopt(client, ZMQ_LINGER, &at_once, sizeof at_once);
    set_identity(client, data, len, claims_allowed_key);
    if (zmq_socket_monitor(client, name, ENDS) || zmq_connect(monitor, name) ||
        zmq_connect(client, ENDPOINT))
        abort();
    while (zmq_recv(monitor, &event, sizeof event, 0) < 0) {} // libFuzzer's timer interrupts it
    assert(event != ZMQ_EVENT_HANDSHAKE_SUCCEEDED);
    zmq_socket_monitor(client, NULL, 0);
    zmq_close(client);
    zmq_close(monitor);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len) {
    if (len > KEY_BYTES && data[0] % 3)
        shake_hands(data + 1, len - 1, data[0] % 3 == 2);
    else if (len)
        send_bytes(data + 1, len - 1);
    return 0;
}
