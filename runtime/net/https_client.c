#include "runtime/net/https_client.h"
#include "runtime/base/clock.h"
#include "runtime/net/http_client.h"
#include <errno.h>
#include <netdb.h>
#include <poll.h>
#include <time.h>
#include <unistd.h>

#define SERVER_NAME "kubernetes"
enum { ANSWER_MAX_BYTES = 16 << 20 };

// ---- the connection -----------------------------------------------------------------------------
static bool await(int fd, short events, int64_t deadline_ms) {
    int64_t left_ms = deadline_ms - clock_monotonic_ms();
    struct pollfd one = {fd, events, 0};
    return left_ms > 0 && poll(&one, 1, (int)left_ms) > 0;
}

// An address that does not answer leaves half of the time to the next ones.
static int connect_to(const struct addrinfo *at, int64_t deadline_ms) {
    if (at->ai_next) deadline_ms -= (deadline_ms - clock_monotonic_ms()) / 2;
    int fd = http_socket_connect(at->ai_addr, at->ai_addrlen);
    int code = fd < 0 ? errno : await(fd, POLLOUT, deadline_ms) ? http_socket_error(fd) : ETIMEDOUT;
    if (code) close_fdp(&fd);
    errno = code;
    return fd;
}

static err_t open_connection(const char *address, int64_t deadline_ms, int *ret_fd, why_t *why) {
    CLEANUP(free_charp) char *host = str_dup(address);
    char *port = strrchr(host, ':');
    if (!port) return why_set(why, ERR_USAGE, "\"%s\": want HOST:PORT", address);
    *port++ = 0;
    if (*host == '[') memmove(host, host + 1, strlen(host));
    host[strcspn(host, "]")] = 0;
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

// ---- request and answer -------------------------------------------------------------------------
static void print_request(text_t *out, const https_client_t *c, const char *path,
                          const char *body) {
    http_head_begin(out, body ? "POST" : "GET", path, c->server_name ? c->address : SERVER_NAME);
    http_head_add(out, "Accept", "application/json");
    http_head_add(out, "User-Agent", "troupe");
    http_head_add(out, "Connection", "close");
    if (c->token)
        http_head_add(out, "Authorization", arena_printf(out->arena, "Bearer %s", c->token));
    if (body) http_head_add(out, "Content-Type", "application/json");
    http_head_end(out, body ? bytes_of_str(body) : (bytes_t){0});
}

static int64_t date_of(const http_reply_t *reply) {
    struct tm tm = {0};
    const char *date = or_empty(http_reply_header(reply, "Date"));
    return strptime(date, "%a, %d %b %Y %H:%M:%S", &tm) ? (int64_t)timegm(&tm) * 1000 : 0;
}

static err_t read_answer(http_client_t *c, int fd, int64_t deadline_ms, https_answer_t *ret,
                         why_t *why) {
    while (c->reply.state != HTTP_REPLY_DONE) {
        if (!await(fd, (short)http_client_events(c), deadline_ms))
            return why_set(why, ERR_TIMEOUT, "no answer in time");
        err_t err = http_client_on_socket(c, fd, &ret->body, why);
        if (err == ERR_UNAVAILABLE)
            return why_set(why, ERR_IO, "the connection ended before the answer was complete");
        if (err) return err;
        if (ret->body.len > ANSWER_MAX_BYTES)
            return why_set(why, ERR_TOO_LARGE, "the answer is too large");
    }
    ret->code = c->reply.code;
    ret->date_wall_ms = date_of(&c->reply);
    return ERR_OK;
}

err_t https_call(const https_client_t *client, const char *path, const char *body,
                 https_answer_t *ret, why_t *why) {
    int64_t deadline_ms = clock_monotonic_ms() + client->timeout_ms;
    CLEANUP(close_fdp) int fd = -1;
    *ret = (https_answer_t){0};
    err_t err = open_connection(client->address, deadline_ms, &fd, why);
    if (err) return err;
    const tls_trust_t trust = {client->server_name ? client->server_name : SERVER_NAME,
                               bytes_of_str(or_empty(client->ca))};
    tls_client_t *tls = NULL;
    err = tls_client_new(client->ca ? &trust : NULL, &tls, why);
    if (!err && client->cert) err = tls_client_set_certificate(tls, client->cert, client->key, why);
    if (err) tls_client_destroy(&tls);
    if (!err) {
        arena_t arena = {0};
        text_t request = {.arena = &arena};
        http_client_t http;
        print_request(&request, client, path, body);
        http_client_start(&http, &tls, &request);
        err = read_answer(&http, fd, deadline_ms, ret, why);
        http_client_done(&http);
        arena_done(&arena);
    }
    if (err) https_answer_done(ret);
    return err ? why_wrap(why, err, "%s", client->address) : ERR_OK;
}

void https_answer_done(https_answer_t *answer) {
    if (answer->body.at) explicit_bzero(answer->body.at, answer->body.len);
    text_done(&answer->body);
    *answer = (https_answer_t){0};
}
