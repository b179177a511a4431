// Connections of streams: sockets on loopback that never make the actor wait.
#include "actors/kubelet/streams/kubelet_stream.h"
#include "runtime/format/ip.h"
#include <errno.h>
#include <poll.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

enum { READ_BYTES = 32 << 10 };

// Returns 0 or an errno.
static int connect_to(const char *ip, uint16_t port, int *ret_fd) {
    struct sockaddr_storage to;
    socklen_t len = ip_to_sockaddr(ip_parse(ip), port, &to);
    int fd CLEANUP(close_fdp) = socket(to.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (fd < 0 || (connect(fd, (struct sockaddr *)&to, len) < 0 && errno != EINPROGRESS))
        return errno;
    *ret_fd = x_steal_fd(&fd);
    return 0;
}

// On loopback a refusal has arrived when connect returns.
static bool is_refused(int fd) {
    struct pollfd one = {fd, POLLOUT, 0};
    return poll(&one, 1, 0) > 0 && (one.revents & POLLERR);
}

err_t connection_begin(actor_t *me, connection_t *c, uint16_t port, why_t *why) {
    int second CLEANUP(close_fdp) = c->fd = -1;
    int code = connect_to("127.0.0.1", port, &c->fd);
    if (code) return why_errno(why, code, "connect to port %u", port);
    if (is_refused(c->fd) && !connect_to("::1", port, &second) && !is_refused(second)) {
        close(c->fd);
        c->fd = x_steal_fd(&second);
    }
    actor_watch_fd(me, c->fd, EPOLLIN | EPOLLOUT);
    return ERR_OK;
}

bool connection_pump(actor_t *me, connection_t *c) {
    size_t sent = 0;
    while (c->fd >= 0 && sent < c->out.len) {
        ssize_t put = send(c->fd, c->out.at + sent, c->out.len - sent, MSG_NOSIGNAL);
        if (put < 0 && errno == EINTR) continue;
        if (put < 0 && errno != EAGAIN && errno != ENOTCONN) return false;
        if (put < 0) break;
        sent += (size_t)put;
    }
    if (sent) memmove(c->out.at, c->out.at + sent, c->out.len - sent + 1);
    c->out.len -= sent;
    if (c->fd < 0) return true;
    uint32_t events = (c->is_held ? 0 : EPOLLIN) | (c->out.len ? EPOLLOUT : 0);
    if (events)
        actor_watch_fd(me, c->fd, events);
    else
        actor_unwatch_fd(me, c->fd);
    return true;
}

int connection_read(connection_t *c) {
    char buf[READ_BYTES];
    ssize_t got = c->fd < 0 ? 0 : recv(c->fd, buf, sizeof buf, 0);
    if (got < 0 && (errno == EAGAIN || errno == EINTR || errno == ENOTCONN)) return 0;
    if (got <= 0) return -1;
    text_addn(&c->in, buf, (size_t)got);
    return 1;
}

void connection_close(actor_t *me, connection_t *c) {
    if (c->fd >= 0) actor_unwatch_fd(me, c->fd);
    close_fdp(&c->fd);
    text_done(&c->in);
    text_done(&c->out);
}
