#include "actors/apiserver/http/auth/oidc_fetch.h"
#include "runtime/format/url.h"
#include <errno.h>
#include <netdb.h>
#include <sys/epoll.h>
#include <unistd.h>

err_t oidc_discovery_parse(arena_t *arena, const char *issuer, bytes_t json, const char **ret_url,
                           why_t *why) {
    enum { NODES_MAX = 10 * 1000 };
    node_t *root;
    url_t url;
    if (node_parse_json(arena, (const char *)json.at, json.len, NODES_MAX, &root, why))
        return why_wrap(why, ERR_MALFORMED, "the answer is not JSON");
    if (!streq(or_empty(node_get_str(root, "issuer")), issuer))
        return why_set(why, ERR_MALFORMED, "the document is that of issuer \"%.200s\"",
                       or_empty(node_get_str(root, "issuer")));
    *ret_url = arena_strdup(arena, or_empty(node_get_str(root, "jwks_uri")));
    return url_parse_https(arena, *ret_url, &url, why) ? why_wrap(why, ERR_MALFORMED, "jwks_uri")
                                                       : ERR_OK;
}

static void close_fd(actor_t *me, oidc_fetch_t *f) {
    if (f->fd < 0) return;
    actor_unwatch_fd(me, f->fd);
    close(f->fd);
    f->fd = -1;
}

static void begin_step(oidc_fetch_t *f, oidc_fetch_phase_t phase) {
    f->phase = phase;
    f->step++;
}

static err_t begin_get(actor_t *me, oidc_fetch_t *f, const char *text, why_t *why) {
    url_t url;
    tls_client_t *tls = NULL;
    close_fd(me, f);
    http_client_done(&f->http);
    text_reset(&f->body);
    f->url = text;
    err_t err = url_parse_https(&f->arena, text, &url, why);
    if (!err)
        err = tls_client_new(&(tls_trust_t){url.host, bytes_of_str(f->issuer->authorities)}, &tls,
                             why);
    if (err) return err;
    // The host is sent as written: some issuers derive their own URL from it.
    text_t request = {.arena = &f->arena};
    http_head_begin(&request, "GET", url.target, url.authority);
    http_head_add(&request, "Accept", "application/json, */*");
    http_head_add(&request, "User-Agent", "troupe");
    http_head_add(&request, "Connection", "close");
    http_head_end(&request, (bytes_t){0});
    http_client_start(&f->http, &tls, &request);
    begin_step(f, OIDC_FETCH_LOOKUP);
    f->fd = host_lookup_begin(url.host, url.port);
    if (f->fd < 0) return why_errno(why, errno, "lookup");
    actor_watch_fd(me, f->fd, EPOLLIN);
    return ERR_OK;
}

err_t oidc_fetch_new(actor_t *me, const oidc_issuer_t *issuer, oidc_fetch_t **ret, why_t *why) {
    *ret = NEW(oidc_fetch_t);
    **ret = (oidc_fetch_t){.fd = -1, .issuer = issuer};
    return begin_get(me, *ret, issuer->discovery_url, why);
}

static err_t connect_to_next(actor_t *me, oidc_fetch_t *f, why_t *why) {
    close_fd(me, f);
    begin_step(f, OIDC_FETCH_CONNECT);
    f->fd = host_lookup_connect(&f->found);
    if (f->fd < 0) return why_errno(why, errno, "connect");
    actor_watch_fd(me, f->fd, EPOLLOUT);
    return ERR_OK;
}

static err_t on_lookup(actor_t *me, oidc_fetch_t *f, why_t *why) {
    f->found = host_lookup_read(f->fd);
    if (!f->found.code) return connect_to_next(me, f, why);
    close_fd(me, f);
    return why_set(why, ERR_UNAVAILABLE, "lookup: %s", gai_strerror(f->found.code));
}

static err_t on_answer(actor_t *me, oidc_fetch_t *f, jwks_t **ret_keys, why_t *why) {
    bytes_t body = {(const uint8_t *)text_str(&f->body), f->body.len};
    const char *keys_url = NULL;
    if (f->http.reply.code != 200)
        return why_set(why, ERR_UNAVAILABLE, "the answer has the code %d", f->http.reply.code);
    if (f->url != f->issuer->discovery_url) return jwks_parse(body, ret_keys, why);
    err_t err = oidc_discovery_parse(&f->arena, f->issuer->url, body, &keys_url, why);
    return err || !keys_url ? err : begin_get(me, f, keys_url, why);
}

err_t oidc_fetch_on_fd(actor_t *me, oidc_fetch_t *f, jwks_t **ret_keys, why_t *why) {
    *ret_keys = NULL;
    if (f->phase == OIDC_FETCH_LOOKUP) return on_lookup(me, f, why);
    int code = f->phase == OIDC_FETCH_CONNECT ? http_socket_error(f->fd) : 0;
    if (code && host_lookup_has_more(&f->found)) return connect_to_next(me, f, why);
    if (code) return why_errno(why, code, "connect");
    if (f->phase == OIDC_FETCH_CONNECT) begin_step(f, OIDC_FETCH_HTTP);
    err_t err = http_client_on_socket(&f->http, f->fd, &f->body, why);
    if (err) return err;
    if (f->body.len > OIDC_ANSWER_MAX_BYTES)
        return why_set(why, ERR_TOO_LARGE, "the answer has more than %d bytes",
                       OIDC_ANSWER_MAX_BYTES);
    if (f->http.reply.state == HTTP_REPLY_DONE) return on_answer(me, f, ret_keys, why);
    actor_watch_fd(me, f->fd, http_client_events(&f->http));
    return ERR_OK;
}

void oidc_fetch_destroy(actor_t *me, oidc_fetch_t **fetch) {
    oidc_fetch_t *f = *fetch;
    *fetch = NULL;
    if (!f) return;
    close_fd(me, f);
    http_client_done(&f->http);
    text_done(&f->body);
    arena_done(&f->arena);
    free(f);
}
