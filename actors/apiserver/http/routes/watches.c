// watches - serves watches and logs: answers that continue while the API server sends.
// A watch that asks for a WebSocket is upgraded where another one gets its headers.
#include "actors/apiserver/http/streams/watch_socket.h"
#include "actors/apiserver/http/tables.h"
#include "runtime/base/log.h"
#include "runtime/format/number.h"
#include "runtime/net/upgrade.h"

enum {
    WATCH_TIMEOUT_S = 1800,      // for a watch that does not name one
    WATCH_LAST_MARK_S = 2,       // before the end of a watch: where the next one can begin
    WATCH_LINGER_MS = 10 * 1000, // for a client to close its WebSocket, once it has all events
};

enum { TIMER_END, TIMER_LAST_MARK, TIMER_LINGER };

typedef struct {
    bool is_counted; // among the streams of its user
    bool has_headers, has_events, is_past_initial;
    int64_t revision;             // everything up to here was sent
    const http_header_t *upgrade; // the headers that accept a WebSocket; NULL: none is wanted
    watch_socket_t *socket;       // NULL: it is not accepted yet, or not wanted
} gateway_stream_t;

static gateway_stream_t *stream_of(const gateway_request_t *r) { return r->state; }
static shares_t *counts_of(actor_t *me) {
    return gateway_module_state(me, &gateway_watches_module);
}

// ---- limits -------------------------------------------------------------------------------------
// Returns false if the user has too many watches and logs; the request is refused then.
static bool count_stream(actor_t *me, gateway_request_t *r) {
    const gateway_state_t *g = actor_state(me);
    size_t count = shares_of(counts_of(me), r->sender.name);
    if (count >= (size_t)g->args.watches_max) {
        gateway_send_too_many(
            me, r, "watches",
            arena_printf(&r->arena,
                         "User \"%s\" has %zu watches and logs open, which is the limit. "
                         "Close some, or raise watchesMax of the gateway.\n",
                         r->sender.name, count));
        return false;
    }
    shares_change(counts_of(me), r->sender.name, 0, 1);
    stream_of(r)->is_counted = true;
    return true;
}

static void uncount_stream(actor_t *me, gateway_request_t *r) {
    shares_change(counts_of(me), r->sender.name, stream_of(r)->is_counted, 0);
}

static void report(actor_t *me) {
    actor_gauge(me, "gateway_watches", (int64_t)counts_of(me)->used);
}

static void stop(actor_t *me) { shares_done(counts_of(me)); }

const gateway_module_t gateway_watches_module = {
    .state_size = sizeof(shares_t), .on_tick = report, .tick_ms = GATEWAY_TICK_MS, .stop = stop};

// ---- both ---------------------------------------------------------------------------------------
static void open_stream(actor_t *me, gateway_request_t *r) {
    gateway_leave_seat(me, r);
    if (count_stream(me, r)) gateway_open(me, r, r->translated.message);
}

// The headers go out with the first message of the API server, which has then allowed the request.
static void send_headers(actor_t *me, gateway_request_t *r) {
    if (stream_of(r)->has_headers) return;
    stream_of(r)->has_headers = true;
    if (stream_of(r)->upgrade) {
        stream_of(r)->socket = watch_socket_new(me, r->http, answer_needs_length(&r->form));
        http_upgrade(r->http, stream_of(r)->upgrade);
        return;
    }
    const char *type = r->translated.answer == ANSWER_LOG
                           ? "text/plain"
                           : media_content_type(r->form.media.type, true);
    size_t len;
    http_stream(r->http, 200, type, gateway_headers(r, 0, &len));
}

// A WebSocket takes each event alone. Otherwise the events stay in `out`, and are written together.
static void end_event(gateway_request_t *r, pieces_t *out) {
    if (stream_of(r)->socket) watch_socket_add(stream_of(r)->socket, out);
}

static void write_events(actor_t *me, gateway_request_t *r, pieces_t *events) {
    end_event(r, events);
    if (stream_of(r)->socket)
        watch_socket_run(stream_of(r)->socket);
    else
        http_write_pieces(r->http, events);
    gateway_hold_if_full(me, r);
}

static void end_stream(actor_t *me, gateway_request_t *r) {
    watch_socket_t *socket = stream_of(r)->socket;
    if (!socket) {
        http_end(r->http);
        return;
    }
    if (r->ask) actor_cancel(me, r->ask);
    r->ask = 0;
    watch_socket_end(socket);
    watch_socket_run(socket);
    gateway_timer(me, r, TIMER_LINGER, WATCH_LINGER_MS);
}

// Clients resume a watch that just ends. After an ERROR event, those in Python raise an exception.
static bool can_resume(const gateway_request_t *r, const Meta__Status *failure) {
    return stream_of(r)->revision && (failure->code == 429 || failure->code == 503);
}

// A stream that has begun can report a failure only inside itself. A watch from a revision that is
// gone also answers 200, and reports it in its first event.
static void on_end(actor_t *me, gateway_request_t *r, uint64_t tag, const Meta__Status *failure) {
    if (failure && !stream_of(r)->has_headers && failure->code != 410) {
        gateway_refuse_stream(r, failure);
        return;
    }
    send_headers(me, r);
    if (failure && r->translated.answer == ANSWER_WATCH && !can_resume(r, failure)) {
        pieces_t out = {0};
        answer_event_error(&r->arena, &r->form, failure, &out.own);
        write_events(me, r, &out);
    }
    end_stream(me, r);
}

// ---- watches ------------------------------------------------------------------------------------
static void start_watch(actor_t *me, gateway_request_t *r) {
    const translated_t *watch = &r->translated;
    if (upgrade_of(r->http) == UPGRADE_WEBSOCKET) {
        stream_of(r)->upgrade = upgrade_accept(&r->arena, r->http, UPGRADE_FOR_WATCH);
        if (!stream_of(r)->upgrade) {
            gateway_send_status(r, status_bad_request(&r->arena,
                                                      "the header Sec-WebSocket-Key is missing"));
            return;
        }
    }
    open_stream(me, r);
    if (!stream_of(r)->is_counted) return;
    int64_t seconds = watch->timeout_s > 0 ? watch->timeout_s : WATCH_TIMEOUT_S;
    gateway_timer(me, r, TIMER_END, number_duration_ms(seconds));
    stream_of(r)->revision = watch->from_revision;
    if (watch->wants_bookmarks && seconds > WATCH_LAST_MARK_S)
        gateway_timer(me, r, TIMER_LAST_MARK, (seconds - WATCH_LAST_MARK_S) * 1000);
}

static size_t guess_copied_bytes(const Api__WatchEvents *events) {
    size_t bytes = 0;
    for (size_t i = 0; i < events->n_events; i++)
        if (events->events[i]->object.len < ANSWER_SHARED_MIN_BYTES)
            bytes += 2 * events->events[i]->object.len;
    return bytes;
}

static void on_events(actor_t *me, gateway_request_t *r, uint64_t tag, const void *body) {
    const Api__WatchEvents *events = body;
    gateway_stream_t *stream = r->state;
    arena_t *arena = actor_arena(me);
    r->form.now_wall_ms = actor_wall_ms(me);
    answer_prepare_events(arena, &r->form, r->translated.kind, events);
    pieces_t out = {.own = {.arena = arena}};
    send_headers(me, r);
    if (!stream->socket) text_reserve(&out.own, guess_copied_bytes(events));
    for (size_t i = 0; i < events->n_events; i++) {
        const Api__WatchEvent *event = events->events[i];
        bool is_mark = event->type == API__WATCH_EVENT__TYPE__BOOKMARK;
        bool ends_initial =
            is_mark && r->translated.wants_initial_events && !stream->is_past_initial;
        if (is_mark) stream->is_past_initial = true;
        if (is_mark && !r->translated.wants_bookmarks) continue;
        if (r->translated.skips_initial_events && !stream->is_past_initial) continue;
        err_t err = answer_event(arena, &r->form, r->translated.kind, event, !stream->has_events,
                                 ends_initial, &out);
        if (err) log_warn("gateway", "an event of %s cannot be read", r->translated.kind->plural);
        stream->has_events = true;
        end_event(r, &out);
    }
    if (events->revision > stream->revision) stream->revision = events->revision;
    write_events(me, r, &out);
}

// Shortly before a watch ends the client learns from where it can go on.
static void send_last_mark(actor_t *me, gateway_request_t *r) {
    if (!stream_of(r)->revision) return;
    Api__WatchEvent event = API__WATCH_EVENT__INIT;
    event.type = API__WATCH_EVENT__TYPE__BOOKMARK;
    event.revision = stream_of(r)->revision;
    arena_t *arena = actor_arena(me);
    pieces_t out = {0};
    err_t err = answer_event(arena, &r->form, r->translated.kind, &event, !stream_of(r)->has_events,
                             false, &out);
    assert(!err); // it is made here
    write_events(me, r, &out);
}

static void on_timer(actor_t *me, gateway_request_t *r, unsigned timer) {
    if (timer == TIMER_LINGER && http_queued(r->http))
        gateway_timer(me, r, TIMER_LINGER, WATCH_LINGER_MS);
    else if (timer == TIMER_LINGER)
        http_close(r->http);
    if (!r->ask) return; // it has ended
    send_headers(me, r);
    if (timer == TIMER_LAST_MARK) send_last_mark(me, r);
    if (timer == TIMER_END) end_stream(me, r);
}

static void on_upgraded(actor_t *me, gateway_request_t *r, bytes_t extra) {
    watch_socket_attach(stream_of(r)->socket, r->fd, extra);
}

static void on_ready(gateway_request_t *r) {
    if (stream_of(r)->socket) watch_socket_run(stream_of(r)->socket);
}

static void watch_done(actor_t *me, gateway_request_t *r) {
    watch_socket_destroy(&stream_of(r)->socket);
    uncount_stream(me, r);
}

const gateway_handler_t watch_handler = {.state_size = sizeof(gateway_stream_t),
                                         .start = start_watch,
                                         .replies = {{&api__watch_events__descriptor, on_events}},
                                         .on_end = on_end,
                                         .on_timer = on_timer,
                                         .on_upgraded = on_upgraded,
                                         .on_ready = on_ready,
                                         .done = watch_done};

// ---- logs ---------------------------------------------------------------------------------------
static void on_log(actor_t *me, gateway_request_t *r, uint64_t tag, const void *body) {
    const Api__LogChunk *chunk = body;
    send_headers(me, r);
    http_write(r->http, (bytes_t){chunk->data.data, chunk->data.len});
    gateway_hold_if_full(me, r);
}

const gateway_handler_t log_handler = {.state_size = sizeof(gateway_stream_t),
                                       .start = open_stream,
                                       .replies = {{&api__log_chunk__descriptor, on_log}},
                                       .on_end = on_end,
                                       .done = uncount_stream};
