#include "runtime/net/http_client.h"
#include <errno.h>
#include <sys/epoll.h>
#include <unistd.h>

enum { PIECE_BYTES = 32 * 1024 };

// ---- writing a request --------------------------------------------------------------------------
static void add_escaped(text_t *out, const char *text, bool has_spaces) {
    for (const char *c = text; *c; c++) {
        bool is_inner_space = has_spaces && (*c == ' ' || *c == '\t') && c != text && c[1];
        if ((unsigned char)*c > ' ' || is_inner_space)
            text_addc(out, *c);
        else
            text_addf(out, "%%%02X", (unsigned)*c);
    }
}

void http_head_begin(text_t *out, const char *method, const char *target, const char *host) {
    add_escaped(out, method, false);
    text_addc(out, ' ');
    add_escaped(out, target, false);
    text_add(out, " HTTP/1.1\r\n");
    http_head_add(out, "Host", host);
}

void http_head_add(text_t *out, const char *name, const char *value) {
    add_escaped(out, name, false);
    text_add(out, ": ");
    add_escaped(out, value, true);
    text_add(out, "\r\n");
}

void http_head_end(text_t *out, bytes_t body) {
    if (body.at) text_addf(out, "Content-Length: %zu\r\n", body.len);
    text_add(out, "\r\n");
    text_addn(out, body.at, body.len);
}

// ---- the exchange -------------------------------------------------------------------------------
static bytes_t bytes_of_text(const text_t *text) {
    return (bytes_t){(const uint8_t *)text_str(text), text->len};
}

void http_client_start(http_client_t *c, tls_client_t **tls, const text_t *request) {
    *c = (http_client_t){.tls = tls ? x_steal(tls) : NULL};
    c->reply = (http_reply_t){.arena = &c->arena, .has_no_body = has_prefix(request->at, "HEAD ")};
    http_client_write(c, bytes_of_text(request));
}

void http_client_write(http_client_t *c, bytes_t bytes) {
    if (!c->tls) {
        text_addn(&c->out, bytes.at, bytes.len);
        return;
    }
    text_t none = TEXT_HEAP;
    tls_client_write(c->tls, bytes);
    // This begins the handshake, too. After an error the next http_client_receive fails as well.
    (void)!tls_client_run(c->tls, (bytes_t){0}, &none, &c->out, NULL);
    text_done(&none);
}

bytes_t http_client_unsent(const http_client_t *c) {
    return (bytes_t){(const uint8_t *)text_str(&c->out) + c->sent, c->out.len - c->sent};
}

void http_client_sent(http_client_t *c, size_t len) {
    c->sent += len;
    if (c->sent < c->out.len) return;
    text_reset(&c->out);
    c->sent = 0;
}

// Text that precedes an error of TLS is read, too: a server may answer and then break off.
err_t http_client_receive(http_client_t *c, bytes_t received, text_t *body, why_t *why) {
    if (!c->tls) return http_reply_read(&c->reply, received, body, why);
    text_t plain = TEXT_HEAP;
    err_t broken = tls_client_run(c->tls, received, &plain, &c->out, why);
    err_t err = http_reply_read(&c->reply, bytes_of_text(&plain), body, why);
    text_done(&plain);
    return err || c->reply.state == HTTP_REPLY_DONE ? err : broken;
}

void http_client_done(http_client_t *c) {
    tls_client_destroy(&c->tls);
    http_reply_done(&c->reply);
    text_done(&c->out);
    arena_done(&c->arena);
    *c = (http_client_t){0};
}

// ---- over a socket ------------------------------------------------------------------------------
int http_socket_connect(const struct sockaddr *address, socklen_t len) {
    int fd = socket(address->sa_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (fd >= 0 && connect(fd, address, len) < 0 && errno != EINPROGRESS) close_fdp(&fd);
    return fd;
}

int http_socket_error(int fd) {
    int code = 0;
    socklen_t len = sizeof code;
    return getsockopt(fd, SOL_SOCKET, SO_ERROR, &code, &len) < 0 ? errno : code;
}

uint32_t http_client_events(const http_client_t *c) {
    return EPOLLIN | (c->sent < c->out.len ? EPOLLOUT : 0);
}

// A failed send is not reported here: the server may have answered before it closed the connection.
static void send_unsent(http_client_t *c, int fd) {
    bytes_t unsent = http_client_unsent(c);
    ssize_t put = unsent.len ? send(fd, unsent.at, unsent.len, MSG_NOSIGNAL) : 0;
    if (put > 0) http_client_sent(c, (size_t)put);
}

err_t http_client_on_socket(http_client_t *c, int fd, text_t *body, why_t *why) {
    uint8_t piece[PIECE_BYTES];
    send_unsent(c, fd);
    ssize_t got = recv(fd, piece, sizeof piece, 0);
    if (got > 0) return http_client_receive(c, (bytes_t){piece, (size_t)got}, body, why);
    if (got == 0) return http_reply_end(&c->reply) ? ERR_OK : why_set(why, ERR_UNAVAILABLE, "EOF");
    if (errno == EAGAIN || errno == EINTR) return ERR_OK;
    return why_set(why, ERR_UNAVAILABLE, "%s", strerror(errno));
}
