#include "actors/apiserver/webhooks/webhooks_actor.h"
#include "runtime/base/map.h"
#include "runtime/client/stream_http.h"
#include "runtime/format/url.h"
#include "runtime/net/host_lookup.h"
#include "troupe/api.pb-c.h"
#include "troupe/webhook.pb-c.h"
#include <errno.h>
#include <netdb.h>
#include <sys/epoll.h>
#include <unistd.h>

enum {
    REQUESTS_MAX = 1024,
    ANSWER_MAX_BYTES = 3 << 20, // as much as a request to the API server may have
    STREAM_WINDOW = 16,
};

typedef struct {
    uint64_t id; // tag of its timer and of its stream
    caller_t *caller;
    char *url;
    http_client_t http;
    text_t body;     // of the answer
    int fd;          // -1: none
    bool is_lookup;  // fd is that of host_lookup_begin
    bool is_open;    // fd is connected
    uint64_t stream; // to a pod; 0: none
    host_lookup_t found;
} webhook_request_t;

typedef struct {
    imap_t calls; // id -> webhook_request_t *
    uint64_t last;
} webhooks_t;

// ---- the end ------------------------------------------------------------------------------------
static void close_fd(actor_t *me, webhook_request_t *c) {
    if (c->fd < 0) return;
    actor_unwatch_fd(me, c->fd);
    close(c->fd);
    c->fd = -1;
}

static void call_free(actor_t *me, webhook_request_t *c) {
    webhooks_t *self = actor_state(me);
    imap_remove(&self->calls, c->id);
    close_fd(me, c);
    actor_timer_cancel(me, c->id);
    if (c->stream) actor_cancel(me, c->stream);
    if (c->caller) caller_drop(&c->caller);
    http_client_done(&c->http);
    text_done(&c->body);
    free(c->url);
    free(c);
}

// As Go's HTTP client names the request that failed.
static void fail(actor_t *me, webhook_request_t *c, const char *why) {
    caller_fail(me, &c->caller, ERR_UNAVAILABLE,
                arena_printf(actor_arena(me), "Post \"%s\": %s", c->url, why));
    call_free(me, c);
}

static void answer(actor_t *me, webhook_request_t *c) {
    Webhook__Answer answer = WEBHOOK__ANSWER__INIT;
    answer.code = c->http.reply.code;
    answer.body = (ProtobufCBinaryData){c->body.len, (uint8_t *)text_str(&c->body)};
    caller_reply(me, &c->caller, &answer.base);
    call_free(me, c);
}

// Ends the call, or goes on with it, after the HTTP client has run.
static void continue_call(actor_t *me, webhook_request_t *c, err_t err, why_t *why) {
    if (!err && c->body.len > ANSWER_MAX_BYTES)
        err = why_set(why, ERR_TOO_LARGE, "its answer has more than %d bytes", ANSWER_MAX_BYTES);
    if (err)
        fail(me, c, why->text);
    else if (c->http.reply.state == HTTP_REPLY_DONE)
        answer(me, c);
    else if (c->stream)
        stream_http_push(me, c->stream, &c->http);
    else
        actor_watch_fd(me, c->fd, http_client_events(&c->http));
}

// ---- by a socket --------------------------------------------------------------------------------
static void connect_to_next(actor_t *me, webhook_request_t *c) {
    close_fd(me, c);
    c->is_lookup = false;
    if (c->found.code) {
        fail(me, c, arena_printf(actor_arena(me), "lookup: %s", gai_strerror(c->found.code)));
        return;
    }
    c->fd = host_lookup_connect(&c->found);
    if (c->fd < 0) {
        fail(me, c, arena_printf(actor_arena(me), "connect: %s", strerror(errno)));
        return;
    }
    actor_watch_fd(me, c->fd, EPOLLOUT);
}

static void on_socket(actor_t *me, webhook_request_t *c) {
    why_t why;
    int code = c->is_open ? 0 : http_socket_error(c->fd);
    if (code && host_lookup_has_more(&c->found)) return connect_to_next(me, c);
    c->is_open = true;
    err_t err = code ? why_errno(&why, code, "connect")
                     : http_client_on_socket(&c->http, c->fd, &c->body, &why);
    continue_call(me, c, err, &why);
}

static void on_fd(actor_t *me, int fd, uint32_t events) {
    webhooks_t *self = actor_state(me);
    size_t at = 0;
    uint64_t id;
    void *value;
    while (imap_next(&self->calls, &at, &id, &value)) {
        webhook_request_t *c = value;
        if (c->fd != fd) continue;
        if (c->is_lookup) {
            c->found = host_lookup_read(fd);
            connect_to_next(me, c);
        } else {
            on_socket(me, c);
        }
        return;
    }
}

// ---- by a stream to a pod -----------------------------------------------------------------------
// The API server finds the pod, and its node's kubelet connects: this host needs no way to it.
static void open_stream(actor_t *me, webhook_request_t *c, const Webhook__Service *service) {
    arena_t *arena = actor_arena(me);
    Api__PodExec request = API__POD_EXEC__INIT;
    request.namespace_ = service->namespace_;
    request.service = service->name;
    request.service_port = arena_printf(arena, "%d", service->port);
    request.proxy_verb = "create";
    c->stream = actor_open(me, arena_printf(arena, "apiserver/%s", actor_name(me)), &request.base,
                           STREAM_WINDOW, c->id);
}

static webhook_request_t *call_of(actor_t *me, uint64_t id) {
    return imap_get(&((webhooks_t *)actor_state(me))->calls, id);
}

static void on_output(actor_t *me, const message_t *msg, const void *body) {
    const Api__ExecOutput *output = body;
    webhook_request_t *c = call_of(me, msg->tag);
    if (!c || !output->data.len) return;
    why_t why;
    bytes_t received = {output->data.data, output->data.len};
    continue_call(me, c, http_client_receive(&c->http, received, &c->body, &why), &why);
}

static void on_stream_end(actor_t *me, const message_t *msg, const void *body) {
    const Actor__StreamEnd *end = body;
    webhook_request_t *c = call_of(me, msg->tag);
    if (!c) return;
    c->stream = 0;
    if (http_reply_end(&c->http.reply))
        answer(me, c);
    else
        fail(me, c, end->err ? or_empty(end->why) : "EOF");
}

static void on_failure(actor_t *me, const message_t *msg, const void *body) {
    webhook_request_t *c = call_of(me, msg->tag);
    if (!c) return;
    c->stream = 0;
    fail(me, c, or_empty(((const Actor__Failure *)body)->why));
}

static void on_credit(actor_t *me, const message_t *msg, const void *body) {
    webhooks_t *self = actor_state(me);
    uint64_t stream = ((const Actor__StreamCredit *)body)->stream;
    size_t at = 0;
    uint64_t id;
    void *value;
    while (imap_next(&self->calls, &at, &id, &value)) {
        webhook_request_t *c = value;
        if (c->stream != stream) continue;
        stream_http_push(me, stream, &c->http);
        return;
    }
}

// ---- a request ----------------------------------------------------------------------------------
static void add_request(const url_t *url, const Webhook__Call *call, text_t *out) {
    const char *host = arena_printf(out->arena, strchr(url->host, ':') ? "[%s]:%s" : "%s:%s",
                                    url->host, url->port);
    http_head_begin(out, "POST", url->target, host);
    http_head_add(out, "Content-Type", "application/json");
    http_head_add(out, "Accept", "application/json, */*");
    http_head_add(out, "Accept-Encoding", "identity");
    http_head_add(out, "Connection", "close");
    http_head_end(out,
                  call->body.len ? (bytes_t){call->body.data, call->body.len} : bytes_of_str(""));
}

static void begin(actor_t *me, webhook_request_t *c, const url_t *url, const Webhook__Call *call) {
    if (call->service) {
        open_stream(me, c, call->service);
        stream_http_push(me, c->stream, &c->http);
        return;
    }
    c->fd = host_lookup_begin(url->host, url->port);
    c->is_lookup = true;
    if (c->fd < 0)
        fail(me, c, strerror(errno));
    else
        actor_watch_fd(me, c->fd, EPOLLIN);
}

static void on_call(actor_t *me, const message_t *msg, const void *body) {
    webhooks_t *self = actor_state(me);
    const Webhook__Call *call = body;
    url_t url;
    why_t why;
    tls_client_t *tls = NULL;
    err_t err = url_parse_https(actor_arena(me), or_empty(call->url), &url, &why);
    if (!err && imap_len(&self->calls) >= REQUESTS_MAX)
        err = why_set(&why, ERR_OVERLOADED, "%d requests to webhooks are under way", REQUESTS_MAX);
    if (!err) {
        tls_trust_t trust = {url.host, {call->authorities.data, call->authorities.len}};
        err = tls_client_new(&trust, &tls, &why);
    }
    if (err) {
        actor_fail(me, msg, err, why.text);
        return;
    }
    webhook_request_t *c = NEW(webhook_request_t);
    *c = (webhook_request_t){.id = ++self->last,
                             .caller = actor_keep_caller(me, msg),
                             .url = str_dup(call->url),
                             .fd = -1};
    text_t request = {.arena = actor_arena(me)};
    add_request(&url, call, &request);
    http_client_start(&c->http, &tls, &request);
    imap_put(&self->calls, c->id, c);
    actor_timer(me, c->id, call->timeout_ms > 0 ? call->timeout_ms : ASK_TIMEOUT_DEFAULT_MS);
    begin(me, c, &url, call);
}

static void on_timer(actor_t *me, uint64_t tag) {
    webhook_request_t *c = call_of(me, tag);
    if (c) fail(me, c, "context deadline exceeded");
}

static void stop(actor_t *me) {
    webhooks_t *self = actor_state(me);
    size_t at = 0;
    uint64_t id;
    void *value;
    while (imap_len(&self->calls)) {
        at = 0;
        if (!imap_next(&self->calls, &at, &id, &value)) break;
        call_free(me, value);
    }
    imap_done(&self->calls);
}

static const handler_t handlers[] = {
    {&webhook__call__descriptor, on_call, .from = "apiserver test"},
    {&api__exec_output__descriptor, on_output, .from = "apiserver test"},
    {&actor__stream_end__descriptor, on_stream_end},
    {&actor__stream_credit__descriptor, on_credit},
    {&actor__failure__descriptor, on_failure},
    {NULL},
};

const actor_def_t webhooks_actor = {
    .role = "webhooks",
    .state_size = sizeof(webhooks_t),
    .handlers = handlers,
    .on_timer = on_timer,
    .on_fd = on_fd,
    .stop = stop,
};
