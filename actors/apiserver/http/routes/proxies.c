// proxies - passes a request on to a program in a pod (the proxy subresource), or to another API
// server (aggregator.h).
#include "actors/apiserver/http/aggregator.h"
#include "actors/apiserver/http/proxy/proxy.h"
#include "actors/apiserver/http/tables.h"

typedef struct {
    http_proxy_t *proxy;
    record_t *service; // the APIService of another API server; one reference
} gateway_proxied_t;

static gateway_proxied_t *state_of(const gateway_request_t *r) { return r->state; }

static void on_output(actor_t *me, gateway_request_t *r, uint64_t tag, const void *body) {
    const Meta__Status *status = proxy_output(state_of(r)->proxy, body);
    gateway_hold_if_full(me, r);
    if (status) gateway_send_status(r, status);
}

static void on_end(actor_t *me, gateway_request_t *r, uint64_t tag, const Meta__Status *failure) {
    const Meta__Status *status = proxy_end(state_of(r)->proxy, failure);
    if (status) gateway_send_status(r, status);
}

static void on_upgraded(actor_t *me, gateway_request_t *r, bytes_t extra) {
    proxy_upgraded(state_of(r)->proxy, r->fd, extra);
}

static void on_ready(gateway_request_t *r) { proxy_run(state_of(r)->proxy); }

static void done(actor_t *me, gateway_request_t *r) {
    proxy_destroy(&state_of(r)->proxy);
    record_unref(&state_of(r)->service);
}

#define PROXY_HANDLER(start_fn)                               \
    {.reads_body = true,                                      \
     .state_size = sizeof(gateway_proxied_t),                 \
     .start = (start_fn),                                     \
     .replies = {{&api__exec_output__descriptor, on_output}}, \
     .on_end = on_end,                                        \
     .on_upgraded = on_upgraded,                              \
     .on_ready = on_ready,                                    \
     .done = done}

// ---- programs in pods ---------------------------------------------------------------------------
static void send_to_slash(gateway_request_t *r) {
    text_t body = TEXT_HEAP;
    const http_header_t headers[] = {{"Location", proxy_slash(&r->arena, r->http)}, {0}};
    http_answer(r->http, 301, NULL, headers, &body);
}

static void start_pod_proxy(actor_t *me, gateway_request_t *r) {
    gateway_leave_seat(me, r);
    const char *path = proxy_path(r->http, r->route.name);
    if (!*path && (streq(r->http->method, "GET") || streq(r->http->method, "HEAD"))) {
        send_to_slash(r);
        return;
    }
    tls_client_t *tls = NULL;
    why_t why;
    err_t err = r->translated.has_tls ? tls_client_new(NULL, &tls, &why) : ERR_OK;
    assert(!err); // it trusts any certificate
    ((Api__PodExec *)r->translated.message)->proxy_path = path;
    gateway_open(me, r, r->translated.message);
    state_of(r)->proxy = proxy_new(me, r->http, r->ask, path, &tls);
}

const gateway_handler_t pod_proxy_handler = PROXY_HANDLER(start_pod_proxy);

// ---- other API servers --------------------------------------------------------------------------
static void start_aggregated(actor_t *me, gateway_request_t *r) {
    tls_client_t *tls = NULL;
    why_t why;
    const char *client = r->rank == SHARES_ADMIN ? NULL : r->sender.name;
    if (aggregator_connect(me, state_of(r)->service, client, r->id, &r->ask, &tls, &why)) {
        gateway_send_status(r, status_new(&r->arena, 503, "ServiceUnavailable", why.text));
        return;
    }
    gateway_leave_seat(me, r); // the other server has its own limits
    r->is_stream = true;
    state_of(r)->proxy = proxy_new_server(me, r->http, r->ask, &tls, aggregator_identity(me, r));
}

static const gateway_handler_t aggregated_handler = PROXY_HANDLER(start_aggregated);

// This is a stage and no route, because the APIServices may change while a request waits.
bool gateway_aggregate(actor_t *me, gateway_request_t *r) {
    route_kind_t kind = r->route.kind;
    bool has_version = kind == ROUTE_OBJECTS || kind == ROUTE_RESOURCES || kind == ROUTE_OPENAPI;
    if (!has_version || r->http->is_body_too_large) return true;
    record_t *service = aggregator_find(me, &r->arena, r->route.group, r->route.version);
    if (!service) return true;
    gateway_set_handler(r, &aggregated_handler);
    state_of(r)->service = service;
    r->refusal = NULL; // the other server checks the header Accept itself
    return true;
}
