// streams - exchanges that go on: watches and logs, and connections that were upgraded for commands
// and forwarded ports.
#include "actors/gateway/gateway.h"
#include "actors/gateway/rest/media.h"
#include "runtime/base/log.h"
#include "runtime/net/upgrade.h"

// A client closes the connection of its command; one that does not is cut off.
enum { REMOTE_LINGER_MS = 10 * 1000 };

// ---- watches and logs ---------------------------------------------------------------------------
void gateway_start_stream(actor_t *me, open_t *o) {
    if (o->is_started) return;
    o->is_started = true;
    audit_event(me, &o->arena, &o->audit, AUDIT_STARTED, 200);
    const char *type = o->request.answer == ANSWER_LOG
                           ? "text/plain"
                           : media_content_type(o->form.media.type, true);
    size_t len;
    http_stream(o->http, 200, type, gateway_headers(o, 0, &len));
}

// The client reads slowly: the API server waits.
static void hold_if_full(actor_t *me, open_t *o) {
    if (o->is_held || !o->ask || http_queued(o->http) < HTTP_QUEUE_MAX_BYTES) return;
    o->is_held = true;
    actor_stream_hold(me, o->ask, true);
}

static int by_longest_wait(const void *a, const void *b) {
    const open_t *x = *(open_t *const *)a, *y = *(open_t *const *)b;
    if (x->queued_since_ms != y->queued_since_ms)
        return x->queued_since_ms < y->queued_since_ms ? -1 : 1;
    return x->id < y->id ? -1 : x->id > y->id;
}

// Counts what waits for clients, and aborts the streams that have waited longest until a quarter of
// the limit is free. The next count is therefore many writes away.
static void limit_queues(actor_t *me) {
    gateway_state_t *g = actor_state(me);
    VEC(open_t *) waiting = {0};
    size_t at = 0;
    uint64_t id;
    void *value;
    g->queued_bytes = 0;
    while (imap_next(&g->open, &at, &id, &value)) {
        open_t *o = value;
        if (!o->is_started || !http_queued(o->http)) continue;
        g->queued_bytes += http_queued(o->http);
        vec_push(&waiting, o);
    }
    if (waiting.len > 1) qsort(waiting.at, waiting.len, sizeof(open_t *), by_longest_wait);
    for (size_t i = 0; i < waiting.len && g->queued_bytes > STREAMS_QUEUED_MAX_BYTES / 4 * 3; i++) {
        open_t *o = waiting.at[i];
        g->queued_bytes -= http_queued(o->http);
        if (o->ask) actor_cancel(me, o->ask);
        o->ask = 0;
        http_abort(o->http);
        actor_count(me, "gateway_unread_streams_total", 1);
    }
    vec_done(&waiting);
}

static void write_stream(actor_t *me, open_t *o, bytes_t bytes) {
    gateway_state_t *g = actor_state(me);
    gateway_start_stream(me, o);
    if (!http_queued(o->http)) o->queued_since_ms = actor_now_ms(me);
    http_write(o->http, bytes);
    hold_if_full(me, o);
    g->queued_bytes += bytes.len;
    if (g->queued_bytes > STREAMS_QUEUED_MAX_BYTES) limit_queues(me);
}

void gateway_on_events(actor_t *me, const message_t *msg, const void *body) {
    const Api__WatchEvents *events = body;
    open_t *o = gateway_open_of(me, msg);
    if (!o) return;
    arena_t *arena = actor_arena(me);
    o->form.now_wall_ms = actor_wall_ms(me);
    text_t out = {.arena = arena};
    for (size_t i = 0; i < events->n_events; i++) {
        const Api__WatchEvent *event = events->events[i];
        bool is_mark = event->type == API__WATCH_EVENT__TYPE__BOOKMARK;
        bool ends_initial = is_mark && o->request.wants_initial_events && !o->is_past_initial;
        if (is_mark) o->is_past_initial = true;
        if (is_mark && !o->request.wants_bookmarks) continue;
        err_t err = answer_event(arena, &o->form, o->request.kind, event, !o->has_events,
                                 ends_initial, &out);
        if (err) log_warn("gateway", "an event of %s cannot be read", o->request.kind->plural);
        o->has_events = true;
    }
    if (events->revision > o->revision) o->revision = events->revision;
    write_stream(me, o, (bytes_t){(const uint8_t *)text_str(&out), out.len});
}

// Shortly before a watch ends the client learns from where it can go on.
void gateway_send_last_mark(actor_t *me, open_t *o) {
    if (!o->revision) return;
    Api__WatchEvent event = API__WATCH_EVENT__INIT;
    event.type = API__WATCH_EVENT__TYPE__BOOKMARK;
    event.revision = o->revision;
    arena_t *arena = actor_arena(me);
    text_t out = {.arena = arena};
    err_t err = answer_event(arena, &o->form, o->request.kind, &event, !o->has_events, false, &out);
    assert(!err); // it is made here
    write_stream(me, o, (bytes_t){(const uint8_t *)text_str(&out), out.len});
}

void gateway_on_log(actor_t *me, const message_t *msg, const void *body) {
    const Api__LogChunk *chunk = body;
    open_t *o = gateway_open_of(me, msg);
    bytes_t lines = {chunk->data.data, chunk->data.len};
    if (o && o->remote)
        remote_log(o->remote, lines);
    else if (o)
        write_stream(me, o, lines);
}

// ---- upgraded connections -----------------------------------------------------------------------
static uint64_t open_port(actor_t *me, void *arg, const Api__PodExec *request, uint64_t *ret_tag) {
    gateway_state_t *g = actor_state(me);
    *ret_tag = ++g->last_id;
    imap_put(&g->open, *ret_tag, arg);
    return actor_open(me, API_SERVER, &request->base, STREAM_WINDOW, *ret_tag);
}

static void forget_port(actor_t *me, uint64_t tag) {
    imap_remove(&((gateway_state_t *)actor_state(me))->open, tag);
}

static bool lacks_ports(const open_t *o) {
    return o->request.answer == ANSWER_FORWARD && upgrade_has_port_channels(o->http) &&
           is_empty(http_query(o->http, "ports"));
}

void gateway_upgrade(open_t *o) {
    answer_kind_t answer = o->request.answer;
    upgrade_use_t use = answer == ANSWER_FORWARD ? UPGRADE_FOR_PORTS
                        : answer == ANSWER_LOG   ? UPGRADE_FOR_LOG
                                                 : UPGRADE_FOR_COMMAND;
    const http_header_t *headers = upgrade_accept(&o->arena, o->http, use);
    const char *why_not = lacks_ports(o) ? "query parameter \"ports\" is required"
                          : !headers     ? "Upgrade request required"
                                         : NULL;
    if (why_not) {
        gateway_send_status(o, status_bad_request(&o->arena, why_not));
        return;
    }
    if (answer != ANSWER_LOG) ((Api__PodExec *)o->request.message)->admitted = true;
    http_upgrade(o->http, headers); // gateway_on_upgraded opens the stream
}

void gateway_on_upgraded(void *arg, http_exchange_t *x, int fd, bytes_t extra) {
    actor_t *me = arg;
    gateway_state_t *g = actor_state(me);
    open_t *o = x->owner;
    o->is_stream = true;
    o->fd = fd;
    imap_put(&g->upgraded, (uint64_t)fd, o);
    if (o->proxy) {
        proxy_upgraded(o->proxy, fd, extra);
        return;
    }
    if (o->request.answer == ANSWER_FORWARD) {
        o->forward = forward_new(me, x, fd, extra, (const Api__PodExec *)o->request.message,
                                 open_port, forget_port, o);
        return;
    }
    o->ask = actor_open(me, API_SERVER, o->request.message, STREAM_WINDOW, o->id);
    o->remote = o->request.answer == ANSWER_LOG ? remote_new_log(me, x, o->ask, fd, extra)
                                                : remote_new(me, x, o->ask, fd, extra);
}

void gateway_run_upgraded(const open_t *o) {
    if (o->remote) remote_run(o->remote);
    if (o->forward) forward_run(o->forward);
    if (o->proxy) proxy_run(o->proxy);
}

// ---- programs in pods ---------------------------------------------------------------------------
static void send_to_slash(open_t *o) {
    text_t body = TEXT_HEAP;
    const http_header_t headers[] = {{"Location", proxy_slash(&o->arena, o->http)}, {0}};
    http_answer(o->http, 301, NULL, headers, &body);
}

void gateway_begin_proxy(actor_t *me, open_t *o, const char *name) {
    const char *path = proxy_path(o->http, name);
    if (!*path && (streq(o->http->method, "GET") || streq(o->http->method, "HEAD"))) {
        send_to_slash(o);
        return;
    }
    tls_client_t *tls = NULL;
    why_t why;
    err_t err = o->request.has_tls ? tls_client_new(NULL, &tls, &why) : ERR_OK;
    assert(!err); // it trusts any certificate
    o->is_stream = true;
    o->ask = actor_open(me, API_SERVER, o->request.message, STREAM_WINDOW, o->id);
    o->proxy = proxy_new(me, o->http, o->ask, path, &tls);
}

static void proxy_answered(actor_t *me, open_t *o, const void *output) {
    const Meta__Status *status = proxy_output(o->proxy, output);
    hold_if_full(me, o);
    if (status) gateway_send_status(o, status);
}

// ---- messages of both ---------------------------------------------------------------------------
void gateway_on_output(actor_t *me, const message_t *msg, const void *body) {
    open_t *o = gateway_open_of(me, msg);
    if (o && o->remote) remote_output(o->remote, body);
    if (o && o->forward) forward_output(o->forward, msg->tag, body);
    if (o && o->proxy) proxy_answered(me, o, body);
}

// There is room for input again.
void gateway_on_credit(actor_t *me, const message_t *msg, const void *body) {
    const open_t *o = gateway_open_of(me, msg);
    if (o) gateway_run_upgraded(o);
}

// False: the exchange is neither an upgraded connection nor a proxy's.
static bool end_connection(actor_t *me, open_t *o, uint64_t tag, const Meta__Status *status) {
    if (o->forward) forward_end(o->forward, tag, status);
    if (o->proxy) {
        const Meta__Status *refusal = proxy_end(o->proxy, status);
        if (refusal) gateway_send_status(o, refusal);
    }
    if (!o->remote) return o->forward || o->proxy;
    actor_timer(me, o->id, REMOTE_LINGER_MS);
    remote_end(o->remote, status);
    return true;
}

// A stream that has begun can tell of a failure only inside itself.
static void end_stream(open_t *o, const Meta__Status *status) {
    if (status && o->request.answer == ANSWER_WATCH) {
        text_t out = TEXT_HEAP;
        answer_event_error(&o->arena, &o->form, status, &out);
        http_write(o->http, (bytes_t){(const uint8_t *)text_str(&out), out.len});
        text_done(&out);
    }
    http_end(o->http);
}

// The log of a pod that waits for a node is empty, so `kubectl logs -l` goes on to the other pods.
static void refuse_stream(open_t *o, const Meta__Status *status) {
    text_t nothing = TEXT_HEAP;
    if (o->request.answer == ANSWER_LOG && status_is_unbound(status))
        http_answer(o->http, 204, NULL, NULL, &nothing);
    else
        gateway_send_status(o, status);
}

static const Meta__Status *status_of(open_t *o, const Actor__Failure *failure) {
    api_failure_t f = api_failure(&o->arena, failure);
    return f.status ? f.status : status_from_err(&o->arena, f.err, f.why);
}

void gateway_on_failure(actor_t *me, const message_t *msg, const void *body) {
    open_t *o = gateway_open_of(me, msg);
    if (!o) return;
    o->ask = 0;
    gateway_list_done(actor_state(me), &o->list);
    const Actor__Failure *failure = body;
    for (size_t i = 0; i < failure->n_warnings; i++)
        warnings_add(&o->request.warnings, "%s", failure->warnings[i]);
    const Meta__Status *status = status_of(o, failure);
    if (end_connection(me, o, msg->tag, status)) return;
    // A watch from a revision that is gone answers 200 and says it in its first event.
    if (o->request.answer == ANSWER_WATCH && status->code == 410) gateway_start_stream(me, o);
    if (o->is_started)
        end_stream(o, status);
    else
        refuse_stream(o, status);
}

void gateway_on_stream_end(actor_t *me, const message_t *msg, const void *body) {
    const Actor__StreamEnd *end = body;
    open_t *o = gateway_open_of(me, msg);
    if (!o) return;
    o->ask = 0;
    Actor__Failure failure = ACTOR__FAILURE__INIT;
    failure.err = end->err;
    failure.why = end->why;
    failure.status = end->status;
    const Meta__Status *status = end->err ? status_of(o, &failure) : NULL;
    if (end_connection(me, o, msg->tag, status)) return;
    if (status && !o->is_started && status->code != 410) {
        refuse_stream(o, status);
        return;
    }
    gateway_start_stream(me, o);
    end_stream(o, status);
}
