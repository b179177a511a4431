#include "actors/apiserver/http/streams/watch_socket.h"
#include "runtime/net/websocket.h"

enum { LENGTH_PREFIX_BYTES = 4 };

struct watch_socket {
    actor_t *me;
    http_exchange_t *http;
    websocket_t *websocket; // NULL: the connection has ended
    int fd;                 // -1: it is not upgraded yet
    uint32_t events;        // that are waited for
    bool is_protobuf;
};

static bool drop_message(void *arg, uint8_t channel, bytes_t payload) { return true; }

static void wait_for(watch_socket_t *s, uint32_t events) {
    if (events == s->events) return;
    s->events = events;
    if (events)
        actor_watch_fd(s->me, s->fd, events);
    else
        actor_unwatch_fd(s->me, s->fd);
}

watch_socket_t *watch_socket_new(actor_t *me, http_exchange_t *x, bool is_protobuf) {
    watch_socket_t *s = NEW(watch_socket_t);
    *s = (watch_socket_t){.me = me, .http = x, .fd = -1, .is_protobuf = is_protobuf};
    s->websocket = websocket_new(-1, (bytes_t){0}, false, drop_message, NULL);
    if (!is_protobuf) websocket_use_text(s->websocket);
    return s;
}

void watch_socket_destroy(watch_socket_t **socket) {
    watch_socket_t *s = x_steal(socket);
    if (!s) return;
    wait_for(s, 0);
    websocket_destroy(&s->websocket);
    free(s);
}

void watch_socket_attach(watch_socket_t *s, int fd, bytes_t extra) {
    s->fd = fd;
    websocket_attach(s->websocket, fd, extra);
    watch_socket_run(s);
}

void watch_socket_add(watch_socket_t *s, pieces_t *event) {
    CLEANUP(text_done) text_t whole = TEXT_HEAP;
    size_t skipped = s->is_protobuf ? LENGTH_PREFIX_BYTES : 0;
    pieces_join(event, &whole);
    pieces_done(event);
    if (s->websocket && whole.len > skipped)
        websocket_send(s->websocket, 0,
                       (bytes_t){(const uint8_t *)whole.at + skipped, whole.len - skipped});
}

void watch_socket_end(watch_socket_t *s) {
    if (s->websocket) websocket_close(s->websocket);
}

void watch_socket_run(watch_socket_t *s) {
    if (!s->websocket) return;
    if (s->fd >= 0 && !websocket_run(s->websocket)) {
        wait_for(s, 0);
        websocket_destroy(&s->websocket);
        http_close(s->http);
        return;
    }
    if (s->fd >= 0) wait_for(s, websocket_events(s->websocket));
    http_set_queued(s->http, websocket_queued(s->websocket));
}
