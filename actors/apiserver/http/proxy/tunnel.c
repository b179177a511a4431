#include "actors/apiserver/http/proxy/tunnel.h"
#include <errno.h>
#include <sys/epoll.h>
#include <sys/socket.h>

enum { TUNNEL_READ_BYTES = 32 * 1024 };

struct tunnel {
    actor_t *me;
    http_exchange_t *http;
    int fd;
    uint32_t events; // that are waited for
    pod_http_t *pod;
    uint64_t ask; // 0: the pod's side has ended
    text_t out;   // to the client
    bool is_held;
};

// False: the client has closed.
static bool write_out(tunnel_t *t) {
    size_t sent = 0;
    ssize_t put = 0;
    while (sent < t->out.len && put >= 0) {
        put = send(t->fd, t->out.at + sent, t->out.len - sent, MSG_NOSIGNAL);
        if (put > 0) sent += (size_t)put;
    }
    if (put < 0 && errno != EAGAIN && errno != EINTR) return false;
    if (sent) memmove(t->out.at, t->out.at + sent, t->out.len - sent);
    t->out.len -= sent;
    return true;
}

static bool has_room(const tunnel_t *t) { return t->ask && !pod_http_queued(t->pod); }

// False: the client has closed.
static bool read_in(tunnel_t *t) {
    char buf[TUNNEL_READ_BYTES];
    while (has_room(t)) {
        ssize_t got = recv(t->fd, buf, sizeof buf, 0);
        if (got < 0) return errno == EAGAIN || errno == EINTR;
        if (got == 0) return false;
        pod_http_write(t->pod, (bytes_t){(const uint8_t *)buf, (size_t)got});
    }
    return true;
}

void tunnel_run(tunnel_t *t) {
    bool is_over = !write_out(t) || !read_in(t) || (!t->ask && !t->out.len);
    if (is_over) {
        http_close(t->http); // on_gone ends the rest
        return;
    }
    bool is_full = t->out.len > HTTP_QUEUE_MAX_BYTES;
    if (t->ask && is_full != t->is_held) actor_stream_hold(t->me, t->ask, is_full);
    t->is_held = is_full;
    uint32_t events = (has_room(t) ? EPOLLIN : 0) | (t->out.len ? EPOLLOUT : 0);
    if (events == t->events) return;
    t->events = events;
    if (events)
        actor_watch_fd(t->me, t->fd, events);
    else // tunnel_run is called when the pod takes more
        actor_unwatch_fd(t->me, t->fd);
}

void tunnel_send(tunnel_t *t, bytes_t from_pod) {
    text_addn(&t->out, from_pod.at, from_pod.len);
    tunnel_run(t);
}

void tunnel_end(tunnel_t *t) {
    t->ask = 0;
    tunnel_run(t);
}

tunnel_t *tunnel_new(actor_t *me, http_exchange_t *x, int fd, pod_http_t *pod, uint64_t ask,
                     bytes_t from_client, bytes_t from_pod) {
    tunnel_t *t = NEW(tunnel_t);
    *t = (tunnel_t){.me = me, .http = x, .fd = fd, .pod = pod, .ask = ask};
    text_addn(&t->out, from_pod.at, from_pod.len);
    if (from_client.len) pod_http_write(pod, from_client);
    t->events = EPOLLIN | EPOLLOUT; // the first event begins it
    actor_watch_fd(me, fd, t->events);
    return t;
}

void tunnel_destroy(tunnel_t **tunnel) {
    tunnel_t *t = *tunnel;
    if (!t) return;
    if (t->events) actor_unwatch_fd(t->me, t->fd);
    text_done(&t->out);
    free(t);
    *tunnel = NULL;
}
