// upgrades - serves exec, attach, port-forward, and logs over a WebSocket.
//
//     ask whether the stream would open ──► upgrade the connection ──► open the stream
//
// Clients learn the reason of a refusal from the answer's code, so it must come before the upgrade.
#include "actors/apiserver/http/streams/forward.h"
#include "actors/apiserver/http/streams/remote.h"
#include "actors/apiserver/http/tables.h"
#include "runtime/net/upgrade.h"

// A client closes the connection of its command; one that does not is cut off.
enum { REMOTE_LINGER_MS = 10 * 1000 };
enum { INPUT_LINGER_MS = 60 * 1000 };   // for a command to read the input of a client that has left
enum { SESSION_LINGER_MS = 10 * 1000 }; // the same for terminals and ports, which may never end

// All are NULL before the upgrade.
typedef struct {
    actor_t *me;
    remote_t *remote;
    forward_t *forward;
    bool lingers;    // the timer for the remaining input is set
    bool had_output; // output was still queued when the timer last fired
} gateway_upgraded_t;

static gateway_upgraded_t *state_of(const gateway_request_t *r) { return r->state; }

static void upgrade(gateway_request_t *r, upgrade_use_t use) {
    const http_header_t *headers = upgrade_accept(&r->arena, r->http, use);
    if (!headers) {
        gateway_send_status(r, status_bad_request(&r->arena, "Upgrade request required"));
        return;
    }
    if (use != UPGRADE_FOR_LOG) ((Api__PodExec *)r->translated.message)->admitted = true;
    http_upgrade(r->http, headers);
}

// ---- commands and logs --------------------------------------------------------------------------
static bool is_log(const gateway_request_t *r) { return r->translated.answer == ANSWER_LOG; }

static void start_remote(actor_t *me, gateway_request_t *r) {
    if (!is_log(r)) gateway_leave_seat(me, r);
    gateway_ask(me, r, r->translated.message);
}

static void on_remote_allowed(actor_t *me, gateway_request_t *r, uint64_t tag, const void *body) {
    upgrade(r, is_log(r) ? UPGRADE_FOR_LOG : UPGRADE_FOR_COMMAND);
}

static void on_remote_upgraded(actor_t *me, gateway_request_t *r, bytes_t extra) {
    gateway_open(me, r, r->translated.message);
    state_of(r)->me = me;
    if (is_log(r)) {
        state_of(r)->remote = remote_new_log(me, r->http, r->ask, r->fd, extra);
        return;
    }
    const Api__PodExec *exec = (const Api__PodExec *)r->translated.message;
    state_of(r)->remote = remote_new(me, r->http, r->ask, r->fd, extra, exec->tty);
    remote_set_outputs(state_of(r)->remote, r->translated.drops_stdout, r->translated.drops_stderr);
    if (r->translated.names_output) remote_await_streams(state_of(r)->remote);
}

static void limit_lingering(gateway_request_t *r) {
    gateway_upgraded_t *u = state_of(r);
    if (u->lingers || !(u->forward ? forward_lingers(u->forward) : remote_lingers(u->remote)))
        return;
    u->lingers = true;
    bool is_session = u->forward || ((const Api__PodExec *)r->translated.message)->tty;
    gateway_timer(u->me, r, 0, is_session ? SESSION_LINGER_MS : INPUT_LINGER_MS);
}

static void on_remote_output(actor_t *me, gateway_request_t *r, uint64_t tag, const void *body) {
    remote_output(state_of(r)->remote, body);
    limit_lingering(r);
}

static void on_remote_log(actor_t *me, gateway_request_t *r, uint64_t tag, const void *body) {
    const Api__LogChunk *chunk = body;
    remote_log(state_of(r)->remote, (bytes_t){chunk->data.data, chunk->data.len});
}

static void on_remote_end(actor_t *me, gateway_request_t *r, uint64_t tag,
                          const Meta__Status *failure) {
    if (!state_of(r)->remote) {
        gateway_refuse_stream(r, failure);
        return;
    }
    gateway_timer(me, r, 0, REMOTE_LINGER_MS);
    remote_end(state_of(r)->remote, failure);
}

// A slow client gets all of the output, and then one more period to close its connection.
static void on_linger_timer(actor_t *me, gateway_request_t *r, unsigned timer) {
    bool has_output = http_queued(r->http) > 0, waits = has_output || state_of(r)->had_output;
    state_of(r)->had_output = has_output;
    if (waits)
        gateway_timer(me, r, 0, REMOTE_LINGER_MS);
    else
        http_close(r->http);
}

static void on_remote_ready(gateway_request_t *r) {
    remote_run(state_of(r)->remote);
    limit_lingering(r);
}

static void remote_done(actor_t *me, gateway_request_t *r) { remote_destroy(&state_of(r)->remote); }

const gateway_handler_t remote_handler = {
    .state_size = sizeof(gateway_upgraded_t),
    .start = start_remote,
    .replies = {{&api__reply__descriptor, on_remote_allowed},
                {&api__exec_output__descriptor, on_remote_output},
                {&api__log_chunk__descriptor, on_remote_log}},
    .on_end = on_remote_end,
    .on_timer = on_linger_timer,
    .on_upgraded = on_remote_upgraded,
    .on_ready = on_remote_ready,
    .done = remote_done,
};

// ---- forwarded ports ----------------------------------------------------------------------------
static void start_forward(actor_t *me, gateway_request_t *r) {
    Api__PodExec any_port = *(const Api__PodExec *)r->translated.message;
    any_port.port = 1; // the client names its ports later
    gateway_leave_seat(me, r);
    gateway_ask(me, r, &any_port.base);
}

static void on_forward_allowed(actor_t *me, gateway_request_t *r, uint64_t tag, const void *body) {
    if (upgrade_has_port_channels(r->http) && is_empty(http_query(r->http, "ports")))
        gateway_send_status(r,
                            status_bad_request(&r->arena, "query parameter \"ports\" is required"));
    else
        upgrade(r, UPGRADE_FOR_PORTS);
}

// Each connection to a port is a stream with its own tag, which is one more id of the request.
static uint64_t open_port(actor_t *me, void *arg, const Api__PodExec *request, uint64_t *ret_tag) {
    gateway_state_t *g = actor_state(me);
    *ret_tag = ++g->last_id;
    imap_put(&g->requests, *ret_tag, arg);
    return actor_open(me, API_SERVER, &request->base, STREAM_WINDOW, *ret_tag);
}

static void forget_port(actor_t *me, uint64_t tag) {
    imap_remove(&((gateway_state_t *)actor_state(me))->requests, tag);
}

static void on_forward_upgraded(actor_t *me, gateway_request_t *r, bytes_t extra) {
    state_of(r)->me = me;
    state_of(r)->forward =
        forward_new(me, r->http, r->fd, extra, (const Api__PodExec *)r->translated.message,
                    open_port, forget_port, r);
}

static void on_forward_output(actor_t *me, gateway_request_t *r, uint64_t tag, const void *body) {
    forward_output(state_of(r)->forward, tag, body);
    limit_lingering(r);
}

static void on_forward_end(actor_t *me, gateway_request_t *r, uint64_t tag,
                           const Meta__Status *failure) {
    if (!state_of(r)->forward) {
        gateway_send_status(r, failure);
        return;
    }
    forward_end(state_of(r)->forward, tag, failure);
    limit_lingering(r);
}

static void on_forward_ready(gateway_request_t *r) {
    forward_run(state_of(r)->forward);
    limit_lingering(r);
}

static void forward_done(actor_t *me, gateway_request_t *r) {
    forward_destroy(&state_of(r)->forward);
}

const gateway_handler_t forward_handler = {
    .state_size = sizeof(gateway_upgraded_t),
    .start = start_forward,
    .replies = {{&api__reply__descriptor, on_forward_allowed},
                {&api__exec_output__descriptor, on_forward_output}},
    .on_end = on_forward_end,
    .on_timer = on_linger_timer,
    .on_upgraded = on_forward_upgraded,
    .on_ready = on_forward_ready,
    .done = forward_done,
};
