// The connecting side: one peer, a DEALER for each lane; both new after every end of either.
#include "runtime/link/link_inner.h"
#include "runtime/base/log.h"
#include "runtime/io/machine_folder.h"
#include <errno.h>

//   waiting ──timer──► open ──Hello on the control lane──► up
//      ▲                │ closed, refused, silent             │ closed
//      └── back-off ────┴─────────────────────────────────────┘
enum { TIMER_RETRY = 1, TIMER_HELLO, TIMER_STUCK };
enum { QUICK_IPC_ATTEMPTS = 24 }; // before the delay begins to double
enum { ROUND_MAX = 512 };

typedef struct {
    link_t link;
    link_socket_t sockets[LANES];
    conn_t conns[LANES];
    bool is_open;
    bool must_close;   // asked for by lose(); done in settle
    bool was_up;       // since it was opened
    bool is_told;      // this row of failures is in the log
    unsigned attempts; // in a row, without having been up
    uint64_t session;
    bool is_tcp;
} connector_t;

static const char *const end_texts[] = {"closed, or its heartbeats have stopped", "no answer",
                                        "the handshake failed", "our key is not known there"};

static void lose(link_t *l, conn_t *c) { ((connector_t *)l)->must_close = true; }
static_assert(offsetof(connector_t, link) == 0, "the state is the link");

// ---- open and close -----------------------------------------------------------------------------
static void close_all(connector_t *self, actor_t *me, const char *reason) {
    for (int i = 0; i < LANES; i++) {
        if (!self->conns[i].link) continue;
        conn_lose(&self->conns[i], reason);
        conn_done(&self->conns[i]);
        self->conns[i] = (conn_t){0};
    }
    for (int i = 0; i < LANES; i++) link_socket_close(me, &self->sockets[i]);
    self->is_open = self->must_close = self->link.is_greeting = false;
    actor_timer_cancel(me, TIMER_HELLO);
}

static void try_again(connector_t *self, actor_t *me, const char *reason) {
    const connect_options_t *o = &self->link.args->connect;
    if (self->was_up) self->attempts = 0, self->is_told = false;
    // A process of this machine usually starts along with us, and an attempt costs little.
    unsigned quick = self->is_tcp ? 0 : QUICK_IPC_ATTEMPTS;
    // The parent reports the state of a hub.
    if (!self->is_told && self->attempts == quick + 3 && !o->is_hub)
        log_warn(actor_address(me), "%s (%s): %s; trying on",
                 is_empty(o->peer) ? "the peer" : o->peer, o->endpoint, reason);
    self->is_told |= self->attempts == quick + 3;
    close_all(self, me, reason);
    self->attempts++;
    int64_t delay_ms = link_retry_delay_ms(self->attempts > quick ? self->attempts - quick : 1);
    actor_timer(me, TIMER_RETRY, delay_ms / 2 + rng_between(actor_rng(me), 0, delay_ms / 2));
}

// The name of a certificate is the name of its owner.
static char *principal_of_server(const connector_t *self) {
    const connect_options_t *o = &self->link.args->connect;
    if (!self->is_tcp) return str_dup(o->is_hub ? LINK_PRINCIPAL_HUB : "part");
    if (o->server_key) return str_dup(o->peer);
    const char *file = o->server_key_file, *slash = strrchr(file, '/');
    const char *base = slash ? slash + 1 : file, *dot = strrchr(base, '.');
    return str_dup_n(base, dot ? (size_t)(dot - base) : strlen(base));
}

// While the key of a machine is rotated, its server has one of two keys. They are tried by turns.
static err_t set_keys(const connector_t *self, void *socket, why_t *why) {
    machine_folder_t *machines = self->link.args->of.machines;
    connect_options_t o = self->link.args->connect;
    char second[MACHINE_KEY_SIZE] = "";
    if (machines && o.server_key && self->attempts > 0 && self->attempts % 2 == 0)
        machine_folder_second_key(machines, o.peer, second);
    if (*second) o.server_key = second;
    return link_curve_client(socket, &o, why);
}

static err_t open_lane(connector_t *self, actor_t *me, lane_kind_t kind, why_t *why) {
    const link_args_t *args = self->link.args;
    link_socket_t *s = &self->sockets[kind];
    bool has_heartbeats = self->is_tcp || args->connect.has_heartbeats;
    err_t e = link_socket_open(me, &args->of, ZMQ_DEALER, has_heartbeats, s, why);
    if (!e && self->is_tcp) e = set_keys(self, s->socket, why);
    if (!e && zmq_connect(s->socket, args->connect.endpoint) < 0)
        e = why_set(why, ERR_INVALID, "%s: %s", args->connect.endpoint, zmq_strerror(errno));
    if (e) return e;
    CLEANUP(free_charp) char *principal = principal_of_server(self);
    conn_init(&self->conns[kind], &self->link, s, principal);
    self->link.own[kind] = &self->conns[kind];
    conn_greet(&self->conns[kind], kind, self->session);
    return ERR_OK;
}

static err_t open_all(connector_t *self, actor_t *me, why_t *why) {
    self->is_open = true;
    self->was_up = false;
    self->session = (uint64_t)actor_now_us(me) + self->attempts;
    link_greets(&self->link);
    err_t e = open_lane(self, me, LANE_CONTROL, why);
    if (!e) e = open_lane(self, me, LANE_BULK, why);
    if (!e) actor_timer(me, TIMER_HELLO, LINK_HELLO_CONNECTS * actor_timeouts(me)->connect_ms);
    return e;
}

// ---- rounds -------------------------------------------------------------------------------------
static void receive(connector_t *self, lane_kind_t kind) {
    conn_t *c = &self->conns[kind];
    for (int i = 0; i < ROUND_MAX && !c->lost; i++) {
        link_frames_t f;
        link_frames_init(&f);
        link_received_t got = link_socket_receive(&self->sockets[kind], false, &f);
        if (got == LINK_GARBAGE)
            conn_refuse(c, "not a message of two frames");
        else if (got == LINK_RECEIVED)
            conn_receive(c, (bytes_t){zmq_msg_data(&f.head), zmq_msg_size(&f.head)},
                         (bytes_t){zmq_msg_data(&f.body), zmq_msg_size(&f.body)});
        link_frames_done(&f);
        if (got == LINK_NOTHING) return;
    }
}

// Why the connection ended; NULL: it has not.
static const char *watch(connector_t *self, lane_kind_t kind) {
    uint16_t event;
    uint32_t value;
    const char *ended = NULL;
    while (link_socket_event(&self->sockets[kind], &event, &value)) {
        if (event == ZMQ_EVENT_HANDSHAKE_FAILED_AUTH) ended = end_texts[3];
        if (ended) continue;
        if (event == ZMQ_EVENT_DISCONNECTED) ended = end_texts[0];
        if (event == ZMQ_EVENT_CLOSED) ended = end_texts[1];
        if (event == ZMQ_EVENT_HANDSHAKE_FAILED_NO_DETAIL ||
            event == ZMQ_EVENT_HANDSHAKE_FAILED_PROTOCOL)
            ended = end_texts[2];
    }
    return ended;
}

static void read_lanes(connector_t *self) {
    receive(self, LANE_CONTROL);
    // Not before its actors are known: see raise_if_ready.
    if (link_peer_is_up(&self->link, &self->conns[LANE_CONTROL])) receive(self, LANE_BULK);
}

static bool has_news(connector_t *self) {
    bool news = false;
    for (int i = 0; i < LANES; i++) {
        // A Hello is refused until its connection stands, and libzmq looks for that in a send now
        // and then only: the signal that it does may be read by now.
        bool waits = self->conns[i].hello;
        int events = waits || self->sockets[i].look ? link_socket_events(&self->sockets[i]) : 0;
        bool is_heard = i == LANE_CONTROL || self->was_up;
        news |= (is_heard && (events & ZMQ_POLLIN)) || (waits && (events & ZMQ_POLLOUT));
    }
    return news;
}

static void settle(actor_t *me) {
    connector_t *self = actor_state(me);
    if (!self->is_open) {
        link_settle(&self->link); // nobody to tell: forgets the news
        return;
    }
    read_lanes(self);
    bool was_up = self->was_up;
    self->was_up |= link_peer_is_up(&self->link, &self->conns[LANE_CONTROL]);
    if (self->was_up && !was_up) actor_timer_cancel(me, TIMER_HELLO);
    const char *ended = watch(self, LANE_CONTROL), *bulk_ended = watch(self, LANE_BULK);
    if (!ended) ended = bulk_ended;
    if (!ended && link_socket_is_outdated(me, self->conns[LANE_CONTROL].socket))
        ended = LINK_OUTDATED;
    if (!ended && self->must_close) ended = "it was given up";
    if (!ended && link_settle(&self->link) && self->was_up)
        actor_timer(me, TIMER_STUCK, LINK_STUCK_MS);
    if (!ended && self->must_close) ended = "it was given up";
    if (ended)
        try_again(self, me, ended);
    else if (has_news(self))
        actor_settle_again(me);
}

static void on_fd(actor_t *me, int fd, uint32_t events) {
    connector_t *self = actor_state(me);
    bool is_monitor = false;
    for (int i = 0; i < LANES; i++) is_monitor |= link_socket_rang(&self->sockets[i], fd);
    // Both lanes end together: their last words are read before that.
    for (int i = 0; i < LANES && is_monitor; i++) self->sockets[i].look = true;
}

static void on_timer(actor_t *me, uint64_t tag) {
    connector_t *self = actor_state(me);
    why_t why;
    if (tag == TIMER_HELLO) {
        if (self->is_open && !self->was_up) try_again(self, me, "connected, but no answer");
    } else if (tag == TIMER_RETRY && !self->is_open && open_all(self, me, &why)) {
        try_again(self, me, why.text);
    }
}

// ---- life ---------------------------------------------------------------------------------------
static err_t carry(actor_t *me, envelope_t **env) { return link_carry(actor_state(me), env); }
static void changed(actor_t *me, const notice_t *notice) { link_changed(actor_state(me), notice); }
static const gateway_t gateway = {.carry = carry, .changed = changed};

static err_t start(actor_t *me, const void *args_at, why_t *why) {
    connector_t *self = actor_state(me);
    const link_args_t *args = args_at;
    self->is_tcp = has_prefix(args->connect.endpoint, "tcp:");
    link_init(&self->link, me, args, lose);
    actor_set_gateway(me, &gateway);
    err_t e = open_all(self, me, why); // wrong keys and endpoints are the start's failure
    if (!e) actor_settle_again(me);
    return e;
}

static void stop(actor_t *me) {
    connector_t *self = actor_state(me);
    close_all(self, me, "the link has ended");
    link_done(&self->link);
}

const actor_def_t link_connect_actor = {
    .role = "link",
    .state_size = sizeof(connector_t),
    .start = start,
    .settle = settle,
    .on_timer = on_timer,
    .on_fd = on_fd,
    .stop = stop,
};
