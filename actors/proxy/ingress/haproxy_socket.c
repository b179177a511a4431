#include "actors/proxy/ingress/haproxy_socket.h"
#include <errno.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

enum { READ_BYTES = 16 * 1024, ANSWER_MAX_BYTES = 64 << 20 };

err_t haproxy_socket_ask(haproxy_socket_t *s, actor_t *me, const char *path, const char *line,
                         why_t *why) {
    assert(s->fd < 0);
    struct sockaddr_un to = {.sun_family = AF_UNIX};
    snprintf(to.sun_path, sizeof to.sun_path, "%s", path);
    int fd CLEANUP(close_fdp) = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (fd < 0) return why_errno(why, errno, "open a socket");
    if (connect(fd, (struct sockaddr *)&to, sizeof to) != 0)
        return errno == ENOENT || errno == ECONNREFUSED
                   ? why_set(why, ERR_NOT_FOUND, "HAProxy does not run")
                   : why_set(why, ERR_IO, "connect to %s: %s", path, strerror(errno));
    // A line is much shorter than the socket's buffer.
    if (send(fd, line, strlen(line), MSG_NOSIGNAL) != (ssize_t)strlen(line))
        return why_set(why, ERR_IO, "write to %s: %s", path, strerror(errno));
    s->fd = x_steal_fd(&fd);
    actor_watch_fd(me, s->fd, EPOLLIN);
    return ERR_OK;
}

bool haproxy_socket_read(haproxy_socket_t *s) {
    char buffer[READ_BYTES];
    ssize_t got = read(s->fd, buffer, sizeof buffer);
    if (got <= 0) return got == 0 || (errno != EAGAIN && errno != EINTR);
    text_addn(&s->answer, buffer, (size_t)got);
    return s->answer.len > ANSWER_MAX_BYTES;
}

void haproxy_socket_close(haproxy_socket_t *s, actor_t *me) {
    if (s->fd >= 0) actor_unwatch_fd(me, s->fd);
    close_fdp(&s->fd);
    text_done(&s->answer);
    s->answer = TEXT_HEAP;
}
