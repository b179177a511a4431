#include "actors/apiserver/http/proxy/proxy.h"
#include "actors/apiserver/http/auth/socket_token.h"
#include "actors/apiserver/http/proxy/html_page.h"
#include "actors/apiserver/http/proxy/pod_http.h"
#include "actors/apiserver/http/proxy/tunnel.h"
#include "runtime/api/errors.h"
#include "runtime/format/percent.h"
#include <strings.h>

#define PATH_CHARACTERS "-._~/:@!$&'()*+,;="

struct http_proxy {
    actor_t *me;
    http_exchange_t *http;
    pod_http_t *pod;
    uint64_t stream;
    tunnel_t *tunnel;           // NULL: HTTP
    text_t early;               // came from the program before the tunnel was there
    bool is_started, has_ended; // is_started: the client has the headers
    link_proxy_t links;         // prefix NULL: links stay as they are
    html_page_t *page;          // NULL: the answer is no page
    arena_t arena;
};

const char *proxy_path(const http_exchange_t *x, const char *name) {
    size_t len = strlen(name);
    for (const char *at = x->path; (at = strchr(at, '/')); at++)
        if (strncmp(at + 1, name, len) == 0 && has_prefix(at + 1 + len, "/proxy"))
            return at + 1 + len + strlen("/proxy");
    return "";
}

// ---- the request --------------------------------------------------------------------------------
static void add_parameter(void *arg, const char *name, const char *value) {
    text_t *out = arg;
    text_addc(out, strchr(text_str(out), '?') ? '&' : '?');
    percent_encode(out, name, strlen(name), "-._~");
    text_addc(out, '=');
    percent_encode(out, value, strlen(value), "-._~/:,");
}

const char *proxy_slash(arena_t *arena, const http_exchange_t *x) {
    text_t to = {.arena = arena};
    percent_encode(&to, x->path, strlen(x->path), PATH_CHARACTERS);
    text_addc(&to, '/');
    http_each_query(x, add_parameter, &to);
    return text_str(&to);
}

typedef struct {
    text_t *out;
    bool has_identity;
} headers_t;

static bool is_one_of_names(const char *name, const char *const *names) {
    while (*names && strcasecmp(name, *names) != 0) names++;
    return *names;
}

// Who the client is concerns the cluster alone, and the connection is the gateway's.
static void add_header(void *arg, const char *name, const char *value) {
    const headers_t *to = arg;
    static const char *const dropped[] = {
        "Authorization", "Connection", "Content-Length",    "Expect",  "Host",
        "Keep-Alive",    "TE",         "Transfer-Encoding", "Upgrade", NULL};
    static const char *const forwarded[] = {"X-Forwarded-For", "X-Forwarded-Uri", NULL};
    if (is_one_of_names(name, dropped)) return;
    if (!to->has_identity && is_one_of_names(name, forwarded)) return; // add_forwarded has them
    if (strncasecmp(name, "Impersonate-", strlen("Impersonate-")) == 0) return;
    if (to->has_identity && strncasecmp(name, "X-Remote-", strlen("X-Remote-")) == 0) return;
    arena_t arena CLEANUP(arena_done) = {0};
    bool is_offer = strcasecmp(name, "Sec-WebSocket-Protocol") == 0;
    if (is_offer) value = socket_token_remove(&arena, value);
    if (*value || !is_offer) http_head_add(to->out, name, value);
}

// Where the client asked, and by which other proxies.
static void add_forwarded(const http_exchange_t *x, text_t *out) {
    enum { PROXIES_MAX = 16 };
    arena_t arena = {0};
    const char *earlier[PROXIES_MAX];
    size_t len = http_request_headers(x, "X-Forwarded-For", earlier, PROXIES_MAX);
    text_add(out, "X-Forwarded-For: ");
    for (size_t i = 0; i < len && i < PROXIES_MAX; i++) text_addf(out, "%s, ", earlier[i]);
    text_addf(out, "%s\r\nX-Forwarded-Uri: ", http_peer(x, &arena));
    percent_encode(out, x->path, strlen(x->path), PATH_CHARACTERS);
    text_add(out, "\r\n");
    arena_done(&arena);
}

static void add_request(const http_exchange_t *x, const char *path, const char *host,
                        const char *identity, text_t *out) {
    text_t target = TEXT_HEAP;
    percent_encode(&target, path, strlen(path), PATH_CHARACTERS);
    http_each_query(x, add_parameter, &target);
    http_head_begin(out, x->method, text_str(&target), host);
    text_done(&target);
    const char *protocol = http_request_header(x, "Upgrade");
    http_head_add(out, "Connection", protocol ? "Upgrade" : "close");
    if (protocol) http_head_add(out, "Upgrade", protocol);
    http_each_header(x, add_header, &(headers_t){out, identity != NULL});
    if (identity)
        text_add(out, identity);
    else
        add_forwarded(x, out);
    http_head_end(out, x->body.len ? x->body : (bytes_t){0});
}

void proxy_run(http_proxy_t *p) {
    pod_http_run(p->pod);
    if (p->tunnel) tunnel_run(p->tunnel);
}

// ---- the answer ---------------------------------------------------------------------------------
static const Meta__Status *refuse(http_proxy_t *p, const char *why) {
    p->has_ended = true;
    if (p->tunnel) {
        tunnel_end(p->tunnel);
        return NULL;
    }
    if (p->is_started) {
        http_break(p->http);
        return NULL;
    }
    return status_new(&p->arena, 502, "",
                      arena_printf(&p->arena, "error trying to reach the pod: %s", why));
}

static bool is_page(const pod_http_t *pod) {
    const char *type = or_empty(http_reply_header(pod_http_reply(pod), "Content-Type"));
    size_t len = strcspn(type, "; ");
    return len == strlen("text/html") && strncasecmp(type, "text/html", len) == 0 &&
           !http_reply_header(pod_http_reply(pod), "Location") &&
           html_page_can_read(or_empty(http_reply_header(pod_http_reply(pod), "Content-Encoding")));
}

// A program's pages are those of this cluster's address now: which other sites may read them is not
// for the program to say.
static const http_header_t *make_headers(http_proxy_t *p, const http_reply_t *reply) {
    static const char *const dropped[] = {"Access-Control-Allow-Credentials",
                                          "Access-Control-Allow-Headers",
                                          "Access-Control-Allow-Methods",
                                          "Access-Control-Allow-Origin", NULL};
    http_header_t *headers = ARENA_ARRAY(&p->arena, http_header_t, HTTP_REPLY_HEADERS_MAX + 1);
    size_t len = 0;
    for (const http_header_t *h = reply->headers; h->name; h++) {
        if (is_one_of_names(h->name, dropped)) continue;
        headers[len] = *h;
        if (strcasecmp(h->name, "Location") == 0)
            headers[len].value = link_through_proxy(&p->arena, &p->links, h->value);
        len++;
    }
    return headers;
}

// `*bytes` becomes the page with its links rewritten, in `out`.
static err_t rewrite(http_proxy_t *p, const http_reply_t *reply, bytes_t *bytes, text_t *out,
                     why_t *why) {
    if (!p->page && !p->is_started && p->links.prefix && is_page(p->pod))
        p->page =
            html_page_new(&p->links,
                          or_empty(http_reply_header(pod_http_reply(p->pod), "Content-Encoding")));
    if (!p->page) return ERR_OK;
    err_t err = html_page_read(p->page, *bytes, out, why);
    if (reply->state == HTTP_REPLY_DONE) html_page_end(p->page, out);
    *bytes = (bytes_t){(const uint8_t *)text_str(out), out->len};
    return err;
}

// ---- another protocol ---------------------------------------------------------------------------
void proxy_upgraded(http_proxy_t *p, int fd, bytes_t extra) {
    bytes_t early = {(const uint8_t *)text_str(&p->early), p->early.len};
    p->tunnel = tunnel_new(p->me, p->http, fd, p->pod, p->has_ended ? 0 : p->stream, extra, early);
    text_done(&p->early);
}

static const Meta__Status *change_protocol(http_proxy_t *p, const http_reply_t *reply,
                                           const text_t *body) {
    if (!http_request_header(p->http, "Upgrade"))
        return refuse(p, "it changed the protocol, which the client did not ask for");
    if (p->tunnel) {
        tunnel_send(p->tunnel, (bytes_t){(const uint8_t *)text_str(body), body->len});
        return NULL;
    }
    text_addn(&p->early, body->at, body->len);
    if (!p->is_started) http_upgrade(p->http, reply->headers);
    p->is_started = true;
    return NULL;
}

static const Meta__Status *pass_on(http_proxy_t *p, const text_t *body) {
    const http_reply_t *reply = pod_http_reply(p->pod);
    if (reply->code == 101) return change_protocol(p, reply, body);
    bytes_t bytes = {(const uint8_t *)text_str(body), body->len};
    text_t page = {.arena = actor_arena(p->me)};
    why_t why;
    if (reply->state == HTTP_REPLY_HEAD || p->has_ended) return NULL;
    if (rewrite(p, reply, &bytes, &page, &why)) return refuse(p, why.text);
    if (!p->is_started)
        http_stream(p->http, reply->code, NULL,
                    p->links.prefix ? make_headers(p, reply) : reply->headers);
    p->is_started = true;
    http_write(p->http, bytes);
    if (reply->state != HTTP_REPLY_DONE) return NULL;
    p->has_ended = true;
    http_end(p->http);
    return NULL;
}

const Meta__Status *proxy_output(http_proxy_t *p, const Api__ExecOutput *output) {
    text_t body = {.arena = actor_arena(p->me)};
    why_t why;
    if (p->has_ended) return NULL;
    if (pod_http_read(p->pod, output, &body, &why)) return refuse(p, why.text);
    return pass_on(p, &body);
}

const Meta__Status *proxy_end(http_proxy_t *p, const Meta__Status *failure) {
    if (p->has_ended) return NULL;
    if (failure && !p->is_started) {
        p->has_ended = true;
        return failure;
    }
    if (pod_http_reply(p->pod)->code == 101) {
        p->has_ended = true;
        if (p->tunnel) tunnel_end(p->tunnel);
        return NULL;
    }
    if (!pod_http_end(p->pod)) return refuse(p, "it closed the connection");
    return pass_on(p, &(text_t){0});
}

// ---- life ---------------------------------------------------------------------------------------
static http_proxy_t *begin(actor_t *me, http_exchange_t *x) {
    http_proxy_t *p = NEW(http_proxy_t);
    p->me = me;
    p->http = x;
    return p;
}

static void ask(http_proxy_t *p, uint64_t stream, tls_client_t **tls, text_t *request) {
    p->stream = stream;
    p->pod = pod_http_new(p->me, stream, tls, request);
}

http_proxy_t *proxy_new(actor_t *me, http_exchange_t *x, uint64_t stream, const char *path,
                        tls_client_t **tls) {
    http_proxy_t *p = begin(me, x);
    text_t request = TEXT_HEAP, prefix = {.arena = &p->arena};
    const char *host = http_request_header(x, "Host");
    // It comes to stand in pages: only what means nothing there stays as it is.
    percent_encode(&prefix, x->path, strlen(x->path) - strlen(path), "-._~/:");
    p->links = (link_proxy_t){text_str(&prefix), arena_strdup(&p->arena, or_empty(host))};
    add_request(x, *path ? path : "/", is_empty(host) ? "localhost" : host, NULL, &request);
    ask(p, stream, tls, &request);
    return p;
}

http_proxy_t *proxy_new_server(actor_t *me, http_exchange_t *x, uint64_t stream, tls_client_t **tls,
                               const char *identity) {
    http_proxy_t *p = begin(me, x);
    text_t request = TEXT_HEAP;
    add_request(x, x->path, "localhost", identity, &request);
    ask(p, stream, tls, &request);
    return p;
}

void proxy_destroy(http_proxy_t **proxy) {
    http_proxy_t *p = *proxy;
    if (!p) return;
    tunnel_destroy(&p->tunnel);
    text_done(&p->early);
    pod_http_destroy(&p->pod);
    html_page_destroy(&p->page);
    arena_done(&p->arena);
    free(p);
    *proxy = NULL;
}
