#include "actors/apiserver/webhooks/webhooks_actor.h"
#include "runtime/base/map.h"
#include "runtime/net/host_lookup.h"
#include "runtime/net/http_reply.h"
#include "runtime/net/tls_client.h"
#include "runtime/net/url.h"
#include "troupe/api.pb-c.h"
#include "troupe/webhook.pb-c.h"
#include <errno.h>
#include <netdb.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

enum {
    REQUESTS_MAX = 1024,
    ANSWER_MAX_BYTES = 3 << 20, // as much as a request to the API server may have
    PIECE_BYTES = 32 << 10,
    STREAM_WINDOW = 16,
};

typedef struct {
    uint64_t id; // tag of its timer and of its stream
    caller_t *caller;
    arena_t arena;
    char *url;
    tls_client_t *tls;
    http_reply_t reply;
    text_t out, body; // to be sent, encrypted; the answer's
    size_t sent;
    int fd;          // -1: none
    bool is_lookup;  // fd is that of host_lookup_begin
    bool is_open;    // fd is connected
    uint64_t stream; // to a pod; 0: none
} call_t;

typedef struct {
    imap_t calls; // id -> call_t *
    uint64_t last;
} webhooks_t;

// ---- the end ------------------------------------------------------------------------------------
static void close_fd(actor_t *me, call_t *c) {
    if (c->fd < 0) return;
    actor_unwatch_fd(me, c->fd);
    close(c->fd);
    c->fd = -1;
}

static void call_free(actor_t *me, call_t *c) {
    webhooks_t *self = actor_state(me);
    imap_remove(&self->calls, c->id);
    close_fd(me, c);
    actor_timer_cancel(me, c->id);
    if (c->stream) actor_cancel(me, c->stream);
    if (c->caller) caller_drop(&c->caller);
    tls_client_destroy(&c->tls);
    http_reply_done(&c->reply);
    text_done(&c->out);
    text_done(&c->body);
    free(c->url);
    arena_done(&c->arena);
    free(c);
}

// As Go's HTTP client names the request that failed.
static void fail(actor_t *me, call_t *c, const char *why) {
    caller_fail(me, &c->caller, ERR_UNAVAILABLE,
                arena_printf(actor_arena(me), "Post \"%s\": %s", c->url, why));
    call_free(me, c);
}

static void answer(actor_t *me, call_t *c) {
    Webhook__Answer answer = WEBHOOK__ANSWER__INIT;
    answer.code = c->reply.code;
    answer.body = (ProtobufCBinaryData){c->body.len, (uint8_t *)text_str(&c->body)};
    caller_reply(me, &c->caller, &answer.base);
    call_free(me, c);
}

// ---- sending ------------------------------------------------------------------------------------
static bool push_piece(actor_t *me, const call_t *c, size_t len) {
    Api__ExecInput input = API__EXEC_INPUT__INIT;
    input.data = (ProtobufCBinaryData){len, (uint8_t *)c->out.at + c->sent};
    return actor_push(me, c->stream, &input.base);
}

// What the road takes now. False: it is broken (errno).
static bool flush(actor_t *me, call_t *c) {
    while (c->sent < c->out.len && (c->stream || c->is_open)) {
        size_t left = c->out.len - c->sent, len = left < PIECE_BYTES ? left : PIECE_BYTES;
        if (c->stream && !push_piece(me, c, len)) return true; // goes on with the next credit
        ssize_t put =
            c->stream ? (ssize_t)len : send(c->fd, c->out.at + c->sent, len, MSG_NOSIGNAL);
        if (put < 0 && errno != EAGAIN && errno != EINTR) return false;
        if (put < 0) break;
        c->sent += (size_t)put;
    }
    bool is_done = c->sent == c->out.len;
    if (is_done) {
        text_reset(&c->out);
        c->sent = 0;
    }
    if (c->is_open) actor_watch_fd(me, c->fd, EPOLLIN | (is_done ? 0 : EPOLLOUT));
    return true;
}

// ---- receiving ----------------------------------------------------------------------------------
static void receive(actor_t *me, call_t *c, bytes_t received) {
    text_t plain = {.arena = actor_arena(me)};
    why_t why;
    err_t err = tls_client_run(c->tls, received, &plain, &c->out, &why);
    if (!err)
        err = http_reply_read(&c->reply, (bytes_t){(const uint8_t *)text_str(&plain), plain.len},
                              &c->body, &why);
    if (!err && c->body.len > ANSWER_MAX_BYTES)
        err = why_set(&why, ERR_TOO_LARGE, "its answer has more than %d bytes", ANSWER_MAX_BYTES);
    if (err)
        fail(me, c, why.text);
    else if (c->reply.state == HTTP_REPLY_DONE)
        answer(me, c);
    else if (!flush(me, c))
        fail(me, c, strerror(errno));
}

static void road_ended(actor_t *me, call_t *c, const char *why) {
    if (http_reply_end(&c->reply))
        answer(me, c);
    else
        fail(me, c, why);
}

// ---- by a socket --------------------------------------------------------------------------------
static void connect_to(actor_t *me, call_t *c, const host_lookup_t *found) {
    close_fd(me, c);
    c->is_lookup = false;
    if (found->code) {
        fail(me, c, arena_printf(actor_arena(me), "lookup: %s", gai_strerror(found->code)));
        return;
    }
    c->fd = socket(found->address.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (c->fd < 0 || (connect(c->fd, (const struct sockaddr *)&found->address, found->len) < 0 &&
                      errno != EINPROGRESS)) {
        fail(me, c, arena_printf(actor_arena(me), "connect: %s", strerror(errno)));
        return;
    }
    actor_watch_fd(me, c->fd, EPOLLOUT);
}

static void on_connected(actor_t *me, call_t *c) {
    int code = 0;
    socklen_t len = sizeof code;
    if (getsockopt(c->fd, SOL_SOCKET, SO_ERROR, &code, &len) < 0) code = errno;
    if (code) {
        fail(me, c, arena_printf(actor_arena(me), "connect: %s", strerror(code)));
        return;
    }
    c->is_open = true;
    if (!flush(me, c)) fail(me, c, strerror(errno));
}

static void read_socket(actor_t *me, call_t *c) {
    uint8_t *piece = arena_alloc(actor_arena(me), PIECE_BYTES);
    ssize_t got = recv(c->fd, piece, PIECE_BYTES, 0);
    if (got > 0)
        receive(me, c, (bytes_t){piece, (size_t)got});
    else if (got == 0)
        road_ended(me, c, "EOF");
    else if (errno != EAGAIN && errno != EINTR)
        fail(me, c, strerror(errno));
    else if (!flush(me, c))
        fail(me, c, strerror(errno));
}

static void on_fd(actor_t *me, int fd, uint32_t events) {
    webhooks_t *self = actor_state(me);
    size_t at = 0;
    uint64_t id;
    void *value;
    while (imap_next(&self->calls, &at, &id, &value)) {
        call_t *c = value;
        if (c->fd != fd) continue;
        if (c->is_lookup) {
            host_lookup_t found = host_lookup_read(fd);
            connect_to(me, c, &found);
        } else if (!c->is_open) {
            on_connected(me, c);
        } else {
            read_socket(me, c);
        }
        return;
    }
}

// ---- by a stream to a pod -----------------------------------------------------------------------
// The API server finds the pod, and its node's kubelet connects: this host needs no way to it.
static void open_stream(actor_t *me, call_t *c, const Webhook__Service *service) {
    arena_t *arena = actor_arena(me);
    Api__PodExec request = API__POD_EXEC__INIT;
    request.namespace_ = service->namespace_;
    request.service = service->name;
    request.service_port = arena_printf(arena, "%d", service->port);
    request.proxy_verb = "create";
    c->stream = actor_open(me, arena_printf(arena, "apiserver/%s", actor_name(me)), &request.base,
                           STREAM_WINDOW, c->id);
}

static call_t *call_of(actor_t *me, uint64_t id) {
    return imap_get(&((webhooks_t *)actor_state(me))->calls, id);
}

static void on_output(actor_t *me, const message_t *msg, const void *body) {
    const Api__ExecOutput *output = body;
    call_t *c = call_of(me, msg->tag);
    if (c && output->data.len) receive(me, c, (bytes_t){output->data.data, output->data.len});
}

static void on_stream_end(actor_t *me, const message_t *msg, const void *body) {
    const Actor__StreamEnd *end = body;
    call_t *c = call_of(me, msg->tag);
    if (!c) return;
    c->stream = 0;
    road_ended(me, c, end->err ? or_empty(end->why) : "EOF");
}

static void on_failure(actor_t *me, const message_t *msg, const void *body) {
    call_t *c = call_of(me, msg->tag);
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
        call_t *c = value;
        if (c->stream != stream) continue;
        (void)flush(me, c); // a stream's end is told by itself
        return;
    }
}

// ---- a request ----------------------------------------------------------------------------------
static void add_request(const url_t *url, const Webhook__Call *call, text_t *out) {
    bool has_colon = strchr(url->host, ':') != NULL;
    text_addf(out,
              "POST %s HTTP/1.1\r\nHost: %s%s%s:%s\r\nContent-Type: application/json\r\n"
              "Accept: application/json, */*\r\nConnection: close\r\nContent-Length: %zu\r\n\r\n",
              url->path, has_colon ? "[" : "", url->host, has_colon ? "]" : "", url->port,
              call->body.len);
    text_addn(out, (const char *)call->body.data, call->body.len);
}

static void begin(actor_t *me, call_t *c, const url_t *url, const Webhook__Call *call) {
    text_t request = {.arena = actor_arena(me)};
    add_request(url, call, &request);
    tls_client_write(c->tls, (bytes_t){(const uint8_t *)request.at, request.len});
    if (call->service) {
        open_stream(me, c, call->service);
    } else {
        c->fd = host_lookup_begin(url->host, url->port);
        c->is_lookup = true;
        if (c->fd < 0) {
            fail(me, c, strerror(errno));
            return;
        }
        actor_watch_fd(me, c->fd, EPOLLIN);
    }
    receive(me, c, (bytes_t){0}); // begins the handshake
}

static void on_call(actor_t *me, const message_t *msg, const void *body) {
    webhooks_t *self = actor_state(me);
    const Webhook__Call *call = body;
    url_t url;
    why_t why;
    tls_client_t *tls = NULL;
    err_t err = url_parse(actor_arena(me), or_empty(call->url), &url, &why);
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
    call_t *c = NEW(call_t);
    *c = (call_t){.id = ++self->last,
                  .caller = actor_keep_caller(me, msg),
                  .url = str_dup(call->url),
                  .tls = tls,
                  .fd = -1,
                  .out = TEXT_HEAP,
                  .body = TEXT_HEAP};
    c->reply = (http_reply_t){.arena = &c->arena};
    imap_put(&self->calls, c->id, c);
    actor_timer(me, c->id, call->timeout_ms > 0 ? call->timeout_ms : ASK_TIMEOUT_DEFAULT_MS);
    begin(me, c, &url, call);
}

static void on_timer(actor_t *me, uint64_t tag) {
    call_t *c = call_of(me, tag);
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
