// port_visits - takes one request of the kubelet's port from its arrival to the end of its answer.
#include "actors/kubelet/server/port_state.h"
#include "troupe/api.pb-c.h"
#include "troupe/port.pb-c.h"
#include <stdio.h>
#include <strings.h>

#define PLAIN_TEXT "text/plain; charset=utf-8"
enum {
    UNREAD_MAX_BYTES = 32 << 20, // answers that wait for their clients
    PAGES_MAX = 64,              // the kubelet's other streams are for logs and exec
    PAGE_WINDOW = 4,
    AUTHORIZE_TIMEOUT_MS = 30 * 1000,
};

typedef struct {
    uint64_t tag, ask; // the ask or the stream; 0: neither is open
    http_exchange_t *http;
    bool is_authorized, has_stream, is_begun;
    int64_t missing_bytes; // of the body
} port_visit_t;

static const http_header_t page_headers[] = {{"X-Content-Type-Options", "nosniff"}, {0}};

// Returns NULL if its client is gone, or if the server has answered 408.
static port_visit_t *visit_of(actor_t *me, uint64_t tag) {
    port_server_t *self = actor_state(me);
    port_visit_t *v = imap_get(&self->visits, tag);
    self->must_run = true;
    return v && (v->is_begun || !v->http->code) ? v : NULL;
}

// Closing the connection makes each attempt with another token cost a handshake.
static void refuse(port_visit_t *v, int code, const char *text) {
    static const http_header_t headers[] = {{"Connection", "close"}, {0}};
    text_t body = TEXT_HEAP;
    text_addf(&body, "%s\n", text);
    http_answer(v->http, code, PLAIN_TEXT, headers, &body);
}

// ---- rights -------------------------------------------------------------------------------------
// Returns "" if the request has no bearer token that could be valid.
static const char *token_of(const http_exchange_t *x) {
    const char *header = http_request_header(x, "Authorization");
    if (!header || strncasecmp(header, "Bearer ", strlen("Bearer ")) != 0) return "";
    const char *token = header + strlen("Bearer ");
    token += strspn(token, " ");
    for (const unsigned char *c = (const unsigned char *)token; *c; c++)
        if (*c <= ' ' || *c > '~') return "";
    return token;
}

static void on_request(void *arg, http_exchange_t *x) {
    port_server_t *self = actor_state(arg);
    port_visit_t *v = x->owner = NEW(port_visit_t);
    *v = (port_visit_t){.tag = ++self->last_tag, .http = x};
    imap_put(&self->visits, v->tag, v);
    self->asked_ms = actor_now_ms(arg);
    Port__Authorize who = PORT__AUTHORIZE__INIT;
    who.path = x->path;
    who.token = token_of(x);
    if (*x->common_name) who.chain = http_client_chain(x, actor_arena(arg));
    if (!*who.token && !*who.chain) return refuse(v, 401, "Unauthorized");
    v->ask = actor_ask(arg, self->kubelet, &who.base, AUTHORIZE_TIMEOUT_MS, v->tag);
}

void port_on_decision(actor_t *me, const message_t *msg, const void *body) {
    port_server_t *self = actor_state(me);
    const Port__Decision *decision = body;
    port_visit_t *v = visit_of(me, msg->tag);
    if (!v) return;
    v->ask = 0;
    if (decision->code != 200) return refuse(v, decision->code, decision->text);
    if (!http_set_user(v->http, decision->text, (shares_rank_t)decision->rank))
        return refuse(v, 429, "this user has too many connections to the node; close some");
    if (http_total_queued(self->http) > UNREAD_MAX_BYTES || self->pages >= PAGES_MAX)
        return refuse(v, 429, "too many answers of this node are not read yet; try again later");
    Port__Page page = PORT__PAGE__INIT;
    page.method = v->http->method;
    page.path = v->http->path;
    page.has_log_query = http_query(v->http, "query") != NULL;
    v->ask = actor_open(me, self->kubelet, &page.base, PAGE_WINDOW, v->tag);
    v->is_authorized = v->has_stream = true;
    self->pages++;
}

// ---- the answer ---------------------------------------------------------------------------------
// The first chunk has the whole head (page_stream.c). Removes it from `data`.
static void begin_answer(actor_t *me, port_visit_t *v, bytes_t *data) {
    const char *head = arena_strndup(actor_arena(me), (const char *)data->at, data->len);
    const char *end = strstr(head, "\r\n\r\n"), *type = strstr(head, "Content-Type: ");
    const char *length = strstr(head, "Content-Length: ");
    assert(end && type && length);
    int code = (int)strtol(head + strlen("HTTP/1.1 "), NULL, 10);
    type += strlen("Content-Type: ");
    type = arena_strndup(actor_arena(me), type, strcspn(type, "\r"));
    size_t head_len = (size_t)(end - head) + strlen("\r\n\r\n");
    *data = (bytes_t){data->at + head_len, data->len - head_len};
    v->missing_bytes = strtoll(length + strlen("Content-Length: "), NULL, 10);
    if ((int64_t)data->len == v->missing_bytes) {
        text_t whole = TEXT_HEAP;
        if (data->len) text_addn(&whole, data->at, data->len);
        return http_answer(v->http, code, type, page_headers, &whole);
    }
    if (streq(v->http->method, "HEAD")) v->missing_bytes = 0;
    v->is_begun = true;
    http_stream(v->http, code, type, page_headers);
}

void port_on_output(actor_t *me, const message_t *msg, const void *body) {
    const Api__ExecOutput *output = body;
    bytes_t data = {output->data.data, output->data.len};
    port_visit_t *v = visit_of(me, msg->tag);
    if (v && !v->is_begun) begin_answer(me, v, &data);
    v = visit_of(me, msg->tag);
    if (!v || !data.len) return;
    v->missing_bytes -= (int64_t)data.len;
    http_write(v->http, data);
    actor_stream_hold(me, v->ask, http_queued(v->http) > HTTP_QUEUE_MAX_BYTES);
}

static void on_drained(void *arg, http_exchange_t *x) {
    const port_visit_t *v = x->owner;
    if (v->has_stream) actor_stream_hold(arg, v->ask, false);
}

static void close_stream(actor_t *me, port_visit_t *v) {
    port_server_t *self = actor_state(me);
    if (v->has_stream) actor_cancel(me, v->ask);
    if (v->ask && !v->has_stream) actor_forget(me, v->ask);
    self->pages -= v->has_stream;
    v->has_stream = false;
    v->ask = 0;
}

void port_end_visit(actor_t *me, uint64_t tag, err_t err) {
    port_visit_t *v = visit_of(me, tag);
    if (!v) return;
    close_stream(me, v);
    if (!v->is_begun)
        refuse(v, 503,
               v->is_authorized ? "the node's agent cannot make this page now; try again later"
                                : "the node's agent does not answer");
    else if (err || v->missing_bytes)
        http_break(v->http);
    else
        http_end(v->http);
}

static void on_gone(void *arg, http_exchange_t *x) {
    port_server_t *self = actor_state(arg);
    port_visit_t *v = x->owner;
    self->served[x->code % PORT_CODES]++;
    imap_remove(&self->visits, v->tag);
    close_stream(arg, v);
    free(v);
}

const http_handler_t port_visits_handler = {.on_request = on_request,
                                            .on_drained = on_drained,
                                            .on_gone = on_gone};
