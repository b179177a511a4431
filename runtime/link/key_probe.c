#include "runtime/link/key_probe.h"
#include "runtime/link/link.h"
#include <zmq.h>

#define MONITOR "inproc://key-probe"

static bool set_int(void *socket, int option, int value) {
    return !zmq_setsockopt(socket, option, &value, sizeof value);
}

static bool use_new_key(void *socket, const char *server_key) {
    char public_key[LINK_KEY_TEXT], secret_key[LINK_KEY_TEXT];
    return !zmq_curve_keypair(public_key, secret_key) &&
           !zmq_setsockopt(socket, ZMQ_CURVE_SERVERKEY, server_key, strlen(server_key) + 1) &&
           !zmq_setsockopt(socket, ZMQ_CURVE_PUBLICKEY, public_key, sizeof public_key) &&
           !zmq_setsockopt(socket, ZMQ_CURVE_SECRETKEY, secret_key, sizeof secret_key);
}

// The first frame of an event begins with its number.
static bool is_refused(void *monitor) {
    uint16_t event = 0;
    return zmq_recv(monitor, &event, sizeof event, 0) > 0 &&
           event == ZMQ_EVENT_HANDSHAKE_FAILED_AUTH;
}

bool key_probe(const char *endpoint, const char *server_key, int64_t timeout_ms) {
    const int outcomes = ZMQ_EVENT_HANDSHAKE_FAILED_AUTH | ZMQ_EVENT_CONNECT_RETRIED;
    void *context = zmq_ctx_new();
    void *socket = zmq_socket(context, ZMQ_DEALER), *monitor = zmq_socket(context, ZMQ_PAIR);
    const bool listens =
        socket && monitor && set_int(socket, ZMQ_LINGER, 0) && set_int(socket, ZMQ_IPV6, 1) &&
        set_int(monitor, ZMQ_RCVTIMEO, (int)timeout_ms) && use_new_key(socket, server_key) &&
        !zmq_socket_monitor(socket, MONITOR, outcomes) && !zmq_connect(monitor, MONITOR) &&
        !zmq_connect(socket, endpoint) && is_refused(monitor);
    (void)zmq_socket_monitor(socket, NULL, 0);
    (void)zmq_close(monitor);
    (void)zmq_close(socket);
    (void)zmq_ctx_term(context);
    return listens;
}
