// requests - keeps each request until the HTTP server is done with it, and passes its replies and
// timers to its handler.
#include "actors/apiserver/http/tables.h"

enum {
    TIMER_SHIFT = 48, // the tag of a timer is its number, then the request's id
    CACHE_AGE_MS = 10 * 1000,
};

gateway_request_t *gateway_find(actor_t *me, uint64_t id) {
    const gateway_state_t *g = actor_state(me);
    return imap_get(&g->requests, id);
}

void gateway_set_handler(gateway_request_t *r, const gateway_handler_t *handler) {
    free(r->state);
    r->handler = handler;
    r->state = handler->state_size ? mem_new(handler->state_size) : NULL;
}

// ---- messages -----------------------------------------------------------------------------------
void gateway_ask(actor_t *me, gateway_request_t *r, const ProtobufCMessage *message) {
    r->is_stream = false;
    r->ask = actor_ask(me, API_SERVER, message, ANSWER_TIMEOUT_MS, r->id);
}

void gateway_open(actor_t *me, gateway_request_t *r, const ProtobufCMessage *message) {
    r->is_stream = true;
    bool is_watch = message->descriptor == &api__watch__descriptor;
    r->ask = actor_open(me, API_SERVER, message, is_watch ? WATCH_WINDOW : STREAM_WINDOW, r->id);
}

void gateway_hold_if_full(actor_t *me, gateway_request_t *r) {
    if (r->is_held || !r->ask || http_queued(r->http) < HTTP_QUEUE_MAX_BYTES) return;
    r->is_held = true;
    actor_stream_hold(me, r->ask, true);
}

const Meta__Status *gateway_failure(gateway_request_t *r, const Actor__Failure *failure) {
    gateway_take_warnings(r, failure->warnings, failure->n_warnings);
    api_failure_t f = api_failure(&r->arena, failure);
    return f.status ? f.status : status_from_err(&r->arena, f.err, f.why);
}

static const Meta__Status *failure_of_end(gateway_request_t *r, const Actor__StreamEnd *end) {
    Actor__Failure failure = ACTOR__FAILURE__INIT;
    failure.err = end->err;
    failure.why = end->why;
    failure.status = end->status;
    return end->err ? gateway_failure(r, &failure) : NULL;
}

static void on_end(actor_t *me, gateway_request_t *r, uint64_t tag, const Meta__Status *failure) {
    r->ask = 0;
    if (r->handler->on_end)
        r->handler->on_end(me, r, tag, failure);
    else if (failure)
        gateway_send_status(r, failure);
}

void gateway_pass_reply(actor_t *me, gateway_request_t *r, uint64_t tag,
                        const ProtobufCMessage *body) {
    const gateway_handler_t *handler = r->handler;
    if (!r->is_stream) r->ask = 0;
    for (size_t i = 0; i < LENGTH_OF(handler->replies); i++) {
        if (handler->replies[i].type != body->descriptor) continue;
        handler->replies[i].handle(me, r, tag, body);
        return;
    }
    if (!r->is_stream)
        gateway_send_status(
            r, status_from_err(&r->arena, ERR_CORRUPT,
                               arena_printf(&r->arena, "unexpected reply %s from the API server",
                                            body->descriptor->name)));
}

static void on_message(actor_t *me, uint64_t tag, const ProtobufCMessage *body) {
    gateway_request_t *r = gateway_find(me, tag);
    if (!r || !r->is_started || (r->explored && gateway_takes_reply(me, r, body))) return;
    if (body->descriptor == &actor__failure__descriptor)
        on_end(me, r, tag, gateway_failure(r, (const Actor__Failure *)body));
    else if (body->descriptor == &actor__stream_end__descriptor)
        on_end(me, r, tag, failure_of_end(r, (const Actor__StreamEnd *)body));
    else if (body->descriptor != &actor__stream_credit__descriptor)
        gateway_pass_reply(me, r, tag, body);
    else if (r->handler->on_ready)
        r->handler->on_ready(r);
    gateway_limit_output(me);
}

// ---- time ---------------------------------------------------------------------------------------
static uint64_t timer_tag(const gateway_request_t *r, unsigned timer) {
    return (uint64_t)timer << TIMER_SHIFT | r->id;
}

void gateway_timer(actor_t *me, gateway_request_t *r, unsigned timer, int64_t delay_ms) {
    assert(timer < GATEWAY_TIMERS && r->handler->on_timer);
    r->timers |= 1U << timer;
    actor_timer(me, timer_tag(r, timer), delay_ms);
}

static void on_timer(actor_t *me, uint64_t tag) {
    gateway_request_t *r = gateway_find(me, tag & ((1ULL << TIMER_SHIFT) - 1));
    if (r) r->handler->on_timer(me, r, (unsigned)(tag >> TIMER_SHIFT));
}

static void age_cache(actor_t *me) {
    gateway_state_t *g = actor_state(me);
    encode_cache_age(&g->written);
}

const gateway_module_t requests_module = {
    .on_timer = on_timer, .on_message = on_message, .on_tick = age_cache, .tick_ms = CACHE_AGE_MS};

// ---- the HTTP server ----------------------------------------------------------------------------
static void on_request(void *arg, http_exchange_t *x) {
    actor_t *me = arg;
    gateway_state_t *g = actor_state(me);
    gateway_request_t *r = NEW(gateway_request_t);
    r->id = ++g->last_id;
    r->http = x;
    r->began_us = actor_now_us(me);
    arena_reserve(&r->arena, HTTP_FIRST_ARENA_BYTES);
    r->translated.warnings.arena = &r->arena;
    r->form.now_wall_ms = actor_wall_ms(me);
    // What a write returns is seldom asked for again, and would fill the memory.
    if (streq(x->method, "GET")) r->form.written = &g->written;
    x->owner = r;
    imap_put(&g->requests, r->id, r);
    actor_count(me, "gateway_requests_total", 1);
    if (g->auditor.policy) gateway_open_audit(me, r);
    gateway_continue(me, r);
}

static void on_drained(void *arg, http_exchange_t *x) {
    gateway_request_t *r = x->owner;
    if (r->handler->on_drained) r->handler->on_drained(arg, r);
    if (!r->is_held || !r->ask) return;
    r->is_held = false;
    actor_stream_hold(arg, r->ask, false);
}

static void on_upgraded(void *arg, http_exchange_t *x, int fd, bytes_t extra) {
    gateway_state_t *g = actor_state(arg);
    gateway_request_t *r = x->owner;
    r->is_stream = true;
    r->fd = fd;
    imap_put(&g->upgraded, (uint64_t)fd, r);
    if (r->handler->on_upgraded)
        r->handler->on_upgraded(arg, r, extra);
    else // gateway_abort came first
        http_close(x);
}

static void on_body(void *arg, http_exchange_t *x) { gateway_on_body(arg, x->owner); }

// A client that does not read must keep no seat.
static void on_answer(void *arg, http_exchange_t *x, bool is_whole) {
    gateway_request_t *r = x->owner;
    gateway_leave_seat(arg, r);
    gateway_discharge(arg, r, false);
    if (r->audit && is_whole) gateway_close_audit(arg, r);
    if (r->audit && !is_whole && r->verb && r->handler != &list_handler)
        audit_write(arg, r->audit, AUDIT_STARTED, x->code);
    if (r->upload) gateway_end_upload(arg, r, is_whole);
}

static void end_handler(actor_t *me, gateway_request_t *r) {
    if (r->ask && r->is_stream) actor_cancel(me, r->ask);
    if (r->ask && !r->is_stream) actor_forget(me, r->ask);
    for (unsigned timer = 0; r->timers >> timer; timer++)
        actor_timer_cancel(me, timer_tag(r, timer));
    if (r->handler->done) r->handler->done(me, r);
    r->ask = r->timers = 0;
}

void gateway_abort(actor_t *me, gateway_request_t *r) {
    static const gateway_handler_t ended = {0};
    end_handler(me, r);
    gateway_set_handler(r, &ended);
    http_abort(r->http);
    actor_count(me, "gateway_unread_answers_total", 1);
}

static void on_gone(void *arg, http_exchange_t *x) {
    actor_t *me = arg;
    gateway_state_t *g = actor_state(me);
    gateway_request_t *r = x->owner;
    gateway_count_request(me, r);
    gateway_leave_seat(me, r);
    gateway_discharge(me, r, true);
    imap_remove(&g->requests, r->id);
    if (imap_get(&g->upgraded, (uint64_t)r->fd) == r) imap_remove(&g->upgraded, (uint64_t)r->fd);
    end_handler(me, r);
    if (r->audit) gateway_close_audit(me, r);
    if (r->upload) gateway_end_upload(me, r, true);
    free(r->state);
    blob_unref(&r->reply);
    scheme_unref(&r->form.scheme);
    arena_done(&r->arena);
    free(r);
}

const http_handler_t gateway_http_handler = {on_request, on_drained, on_upgraded,
                                             on_gone,    on_body,    on_answer};
