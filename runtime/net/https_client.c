#include "runtime/net/https_client.h"
#include "runtime/base/clock.h"
#include "runtime/net/http_reply.h"
#include "runtime/net/tls_client.h"
#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <poll.h>
#include <strings.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#define SERVER_NAME "kubernetes"
enum { PIECE_BYTES = 16 * 1024, ANSWER_MAX_BYTES = 16 << 20 };

// ---- the connection -----------------------------------------------------------------------------
static bool await(int fd, short events, int64_t deadline_ms) {
    int64_t left_ms = deadline_ms - clock_monotonic_ms();
    struct pollfd one = {fd, events, 0};
    return left_ms > 0 && poll(&one, 1, (int)left_ms) > 0;
}

static int connect_to(const struct addrinfo *at, int64_t deadline_ms) {
    int fd = socket(at->ai_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (fd < 0) return -1;
    int code = connect(fd, at->ai_addr, at->ai_addrlen) < 0 ? errno : 0;
    socklen_t len = sizeof code;
    if (code == EINPROGRESS) code = await(fd, POLLOUT, deadline_ms) ? 0 : ETIMEDOUT;
    if (!code) getsockopt(fd, SOL_SOCKET, SO_ERROR, &code, &len);
    if (!code) return fd;
    close(fd);
    errno = code;
    return -1;
}

static err_t open_connection(const char *address, int64_t deadline_ms, int *ret_fd, why_t *why) {
    CLEANUP(free_charp) char *host = str_dup(address);
    char *port = strrchr(host, ':');
    if (!port) return why_set(why, ERR_USAGE, "\"%s\": want HOST:PORT", address);
    *port++ = 0;
    struct addrinfo wanted = {.ai_socktype = SOCK_STREAM}, *found = NULL;
    int code = getaddrinfo(host, port, &wanted, &found);
    if (code)
        return why_set(why, ERR_UNAVAILABLE, "%s: %s; check the name, or give an IP address", host,
                       gai_strerror(code));
    int fd = -1;
    for (const struct addrinfo *at = found; at && fd < 0; at = at->ai_next)
        fd = connect_to(at, deadline_ms);
    code = errno;
    freeaddrinfo(found);
    *ret_fd = fd;
    return fd >= 0 ? ERR_OK
                   : why_set(why, ERR_UNAVAILABLE,
                             "no connection to %s: %s. Check that Troupe runs there and that the "
                             "port is open",
                             address, strerror(code));
}

static err_t send_all(int fd, text_t *out, int64_t deadline_ms, why_t *why) {
    size_t sent = 0;
    while (sent < out->len) {
        ssize_t put = send(fd, out->at + sent, out->len - sent, MSG_NOSIGNAL);
        if (put > 0)
            sent += (size_t)put;
        else if (errno != EAGAIN || !await(fd, POLLOUT, deadline_ms))
            return why_errno(why, errno, "send");
    }
    text_reset(out);
    return ERR_OK;
}

// ---- request and answer -------------------------------------------------------------------------
static void print_request(text_t *out, const https_client_t *c, const char *path,
                          const char *body) {
    text_addf(out, "%s %s HTTP/1.1\r\nHost: " SERVER_NAME "\r\nAccept: application/json\r\n",
              body ? "POST" : "GET", path);
    text_add(out, "User-Agent: troupe\r\nConnection: close\r\n");
    if (c->token) text_addf(out, "Authorization: Bearer %s\r\n", c->token);
    if (body)
        text_addf(out, "Content-Type: application/json\r\nContent-Length: %zu\r\n", strlen(body));
    text_addf(out, "\r\n%s", or_empty(body));
}

static int64_t date_of(const http_reply_t *reply) {
    struct tm tm = {0};
    for (const http_header_t *h = reply->headers; h->name; h++)
        if (strcasecmp(h->name, "Date") == 0 && strptime(h->value, "%a, %d %b %Y %H:%M:%S", &tm))
            return (int64_t)timegm(&tm) * 1000;
    return 0;
}

typedef struct {
    int fd;
    tls_client_t *tls;
    http_reply_t reply;
    text_t plain, out;
    int64_t deadline_ms;
} https_session_t;

static err_t read_answer(https_session_t *s, https_answer_t *ret, why_t *why) {
    char piece[PIECE_BYTES];
    bytes_t received = {0};
    bool is_open = true;
    while (is_open && s->reply.state != HTTP_REPLY_DONE) {
        text_reset(&s->plain);
        err_t err = tls_client_run(s->tls, received, &s->plain, &s->out, why);
        if (!err) err = send_all(s->fd, &s->out, s->deadline_ms, why);
        const bytes_t plain = {(const uint8_t *)s->plain.at, s->plain.len};
        if (!err && plain.len) err = http_reply_read(&s->reply, plain, &ret->body, why);
        if (!err && ret->body.len > ANSWER_MAX_BYTES)
            err = why_set(why, ERR_TOO_LARGE, "the answer is too large");
        if (err) return err;
        if (s->reply.state == HTTP_REPLY_DONE) break;
        if (!await(s->fd, POLLIN, s->deadline_ms))
            return why_set(why, ERR_TIMEOUT, "no answer in time");
        ssize_t got = recv(s->fd, piece, sizeof piece, 0);
        is_open = got > 0;
        received = (bytes_t){(const uint8_t *)piece, got > 0 ? (size_t)got : 0};
    }
    if (!is_open && !http_reply_end(&s->reply))
        return why_set(why, ERR_IO, "the connection ended before the answer was complete");
    ret->code = s->reply.code;
    ret->date_wall_ms = date_of(&s->reply);
    return ERR_OK;
}

err_t https_call(const https_client_t *client, const char *path, const char *body,
                 https_answer_t *ret, why_t *why) {
    arena_t arena = {0};
    https_session_t s = {.fd = -1,
                         .reply = {.arena = &arena},
                         .deadline_ms = clock_monotonic_ms() + client->timeout_ms};
    *ret = (https_answer_t){0};
    err_t err = open_connection(client->address, s.deadline_ms, &s.fd, why);
    if (err) return err;
    const tls_trust_t trust = {.host = SERVER_NAME,
                               .authorities = {(const uint8_t *)client->ca,
                                               client->ca ? strlen(client->ca) : 0}};
    err = tls_client_new(client->ca ? &trust : NULL, &s.tls, why);
    if (!err) {
        text_t request = {.arena = &arena};
        print_request(&request, client, path, body);
        tls_client_write(s.tls, (bytes_t){(const uint8_t *)request.at, request.len});
        err = read_answer(&s, ret, why);
    }
    tls_client_destroy(&s.tls);
    http_reply_done(&s.reply);
    text_done(&s.plain);
    text_done(&s.out);
    close(s.fd);
    arena_done(&arena);
    if (err) https_answer_done(ret);
    return err ? why_wrap(why, err, "%s", client->address) : ERR_OK;
}

void https_answer_done(https_answer_t *answer) {
    if (answer->body.at) explicit_bzero(answer->body.at, answer->body.len);
    text_done(&answer->body);
    *answer = (https_answer_t){0};
}
