#include "actors/shared/chaos/url_monitor.h"

enum { CODE_CLIENT_ERROR = 400, CODE_SERVER_ERROR = 500 };

static url_request_t *request_at(const url_monitor_t *self, size_t i) {
    return &self->requests[(self->first + i) % URL_MONITOR_REQUESTS];
}

static void close_request(url_request_t *r, actor_t *me) {
    if (me && r->fd >= 0) actor_unwatch_fd(me, r->fd);
    close_fdp(&r->fd);
    http_client_done(&r->http);
}

static bool is_good_code(const url_monitor_t *self, int code) {
    if (self->needs_success) return code / 100 == 2;
    return code < (self->address.is_bare ? CODE_SERVER_ERROR : CODE_CLIENT_ERROR);
}

// The text reaches a terminal and a status, so it keeps only visible ASCII.
static void copy_location(const char *location, url_result_t *result) {
    for (size_t i = 0; location[i] && i + 1 < sizeof result->location; i++)
        result->location[i] = location[i] > ' ' && location[i] <= '~' ? location[i] : '?';
}

static void finish(url_monitor_t *self, actor_t *me, url_request_t *r) {
    url_result_t *result = &r->result;
    result->ended_ms = actor_now_ms(me);
    result->code = r->http.reply.early_code;
    result->is_answered = result->is_whole && is_good_code(self, result->code);
    result->is_available =
        result->is_answered && result->ended_ms - result->began_ms < URL_MONITOR_SLOW_MS;
    if (result->is_whole && url_result_is_redirect(result))
        copy_location(or_empty(http_reply_header(&r->http.reply, "Location")), result);
    close_request(r, me);
}

url_route_t url_monitor_direct_route(const url_monitor_t *self) {
    return (url_route_t){.ip = ip_parse(self->ip),
                         .port = (uint16_t)strtol(self->address.url.port, NULL, 10)};
}

// The certificate is not checked: the question is whether the service answers.
static void begin(url_monitor_t *self, actor_t *me, url_route_t route) {
    url_request_t *r = request_at(self, self->len++);
    struct sockaddr_storage to;
    const socklen_t len = route.closed ? 0 : ip_to_sockaddr(route.ip, route.port, &to);
    CLEANUP(text_done) text_t head = TEXT_HEAP;
    tls_client_t *tls = NULL;
    why_t why;
    *r = (url_request_t){.fd = len ? http_socket_connect((const struct sockaddr *)&to, len) : -1,
                         .result = {.began_ms = actor_now_ms(me), .closed = route.closed}};
    if (r->fd < 0 || (self->address.has_tls && tls_client_new(NULL, &tls, &why)))
        return finish(self, me, r);
    if (tls) tls_client_set_name(tls, self->host);
    http_head_begin(&head, "GET", self->address.url.target, self->host);
    http_head_add(&head, "Connection", "close");
    http_head_end(&head, (bytes_t){0});
    http_client_start(&r->http, &tls, &head);
    actor_watch_fd(me, r->fd, http_client_events(&r->http));
}

void url_monitor_step(url_monitor_t *self, actor_t *me, url_route_t route) {
    const int64_t now_ms = actor_now_ms(me);
    if (!self->requests) self->requests = mem_new(URL_MONITOR_REQUESTS * sizeof *self->requests);
    for (size_t i = 0; i < self->len; i++) {
        url_request_t *r = request_at(self, i);
        if (r->fd >= 0 && now_ms - r->result.began_ms >= URL_MONITOR_TIMEOUT_MS)
            finish(self, me, r);
    }
    if (now_ms < self->next_ms || self->len == URL_MONITOR_REQUESTS) return;
    self->next_ms = now_ms + URL_MONITOR_EVERY_MS;
    begin(self, me, route);
}

void url_monitor_on_fd(url_monitor_t *self, actor_t *me, int fd) {
    for (size_t i = 0; i < self->len; i++) {
        url_request_t *r = request_at(self, i);
        if (r->fd != fd) continue;
        CLEANUP(text_done) text_t body = TEXT_HEAP;
        const err_t err = http_client_on_socket(&r->http, fd, &body, NULL);
        r->result.is_whole = !err && r->http.reply.state == HTTP_REPLY_DONE;
        if (err || r->result.is_whole)
            finish(self, me, r);
        else
            actor_watch_fd(me, fd, http_client_events(&r->http));
    }
}

bool url_monitor_next(url_monitor_t *self, url_result_t *ret_result) {
    if (!self->len || request_at(self, 0)->fd >= 0) return false;
    *ret_result = request_at(self, 0)->result;
    self->first = (self->first + 1) % URL_MONITOR_REQUESTS;
    self->len--;
    return true;
}

void url_monitor_stop(url_monitor_t *self, actor_t *me) {
    for (size_t i = 0; i < self->len; i++) close_request(request_at(self, i), me);
    free(self->requests);
    self->requests = NULL;
    self->len = 0;
}
