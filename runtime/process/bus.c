// A parcel goes through ZeroMQ: a kind, a pointer whose ownership goes with it, and its sender.
//
//   port A: out[B] chains ─┐
//   any thread: bus_order ─┴─► port B's PUSH, under its mutex ─► inproc ─► its PULL ─► stage_deliver
//
// A counter says how many parcels the pipe has, and its reader never asks for more. So ZeroMQ never
// takes the reader for asleep, and sends no commands: each costs five system calls. A sleeping
// thread is woken by one write to its eventfd instead.
//
// A port has at most BUS_CHAINS_MAX parcels under way to another one, and keeps the rest. So two
// dispatchers that flood each other never wait for each other. Orders from outside are few and
// must not fail: they have no limit. Orders of a port's own thread stand in the queue
// behind the envelopes it has sent: nobody hears of a death before the last words.
#include "runtime/process/bus.h"
#include "runtime/actor/own_pid.h"
#include "runtime/base/vec.h"
#include <errno.h>
#include <pthread.h>
#include <sys/eventfd.h>
#include <unistd.h>
#include <zmq.h>

// TSan does not see the fences inside libzmq: say that what was written before a send is seen
// after its receive.
#ifdef __SANITIZE_THREAD__
void __tsan_release(void *at);
void __tsan_acquire(void *at);
#define HAND_OVER(at) __tsan_release(at)
#define TAKE_OVER(at) __tsan_acquire(at)
#else
#define HAND_OVER(at) ((void)0)
#define TAKE_OVER(at) ((void)0)
#endif

typedef enum { PARCEL_CHAIN, PARCEL_ORDER } parcel_kind_t;
typedef struct {
    parcel_kind_t kind;
    void *at;
    struct bus_port *from; // NULL: an order from outside
} parcel_t;

typedef struct {
    parcel_t parcel; // owned
    size_t len;      // its envelopes
} closed_t;

// What one port has for another.
typedef struct {
    VEC(closed_t) closed;       // goes first: orders, and chains that stand before one
    envelope_t *first, *last;   // the open chain; owned
    size_t len, chain_len;      // envelopes: all, in the open chain
    bool dirty;                 // in the port's list
    _Atomic uint32_t under_way; // parcels that the other port has not taken yet
} out_t;

struct bus_port {
    bus_t *bus;
    uint32_t number;
    void *inbox;         // PULL
    int bell;            // eventfd; never read
    out_t *out;          // [BUS_PORTS_MAX]
    VEC(uint32_t) dirty; // those with a chain to send
    uint64_t received;   // parcels
    // What senders write has cache lines of its own; a waiting receiver polls the first.
    alignas(64) _Atomic uint64_t pushed; // parcels
    atomic_bool is_asleep;
    alignas(64) pthread_mutex_t entrance_lock;
    void *entrance; // PUSH
};

struct bus {
    void *context;
    pthread_mutex_t lock; // for adding a port
    bus_port_t *ports[BUS_PORTS_MAX];
    _Atomic uint32_t len;
};

// ---- life --------------------------------------------------------------------------------------

bus_t *bus_new(void) {
    own_pid_remember();
    bus_t *bus = NEW(bus_t);
    bus->context = zmq_ctx_new();
    assert(bus->context);
    zmq_ctx_set(bus->context, ZMQ_MAX_SOCKETS, 1 << 16);
    pthread_mutex_init(&bus->lock, NULL);
    return bus;
}

void *bus_context(const bus_t *bus) { return bus->context; }
uint32_t bus_ports(bus_t *bus) { return atomic_load(&bus->len); }

// Returns an inproc socket without a high-water mark. Closing it drops its queued messages.
static void *socket_new(const bus_t *bus, int type) {
    void *socket = zmq_socket(bus->context, type);
    assert(socket); // out of sockets or memory: nothing can go on
    int zero = 0;
    zmq_setsockopt(socket, ZMQ_LINGER, &zero, sizeof zero);
    zmq_setsockopt(socket, ZMQ_SNDHWM, &zero, sizeof zero);
    zmq_setsockopt(socket, ZMQ_RCVHWM, &zero, sizeof zero);
    return socket;
}

bus_port_t *bus_port_new(bus_t *bus) {
    pthread_mutex_lock(&bus->lock);
    uint32_t number = atomic_load(&bus->len);
    bus_port_t *port = NULL;
    if (number < BUS_PORTS_MAX) {
        port = aligned_alloc(alignof(bus_port_t), sizeof *port);
        assert(port);
        *port = (bus_port_t){0};
        port->bus = bus;
        port->number = number;
        port->out = mem_new(BUS_PORTS_MAX * sizeof *port->out);
        port->inbox = socket_new(bus, ZMQ_PULL);
        port->entrance = socket_new(bus, ZMQ_PUSH);
        port->bell = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
        pthread_mutex_init(&port->entrance_lock, NULL);
        char endpoint[32];
        snprintf(endpoint, sizeof endpoint, "inproc://port-%u", number);
        bool failed = zmq_bind(port->inbox, endpoint) || zmq_connect(port->entrance, endpoint);
        assert(!failed && port->bell >= 0);
        bus->ports[number] = port;
        atomic_store(&bus->len, number + 1);
    }
    pthread_mutex_unlock(&bus->lock);
    return port;
}

uint32_t bus_port_number(const bus_port_t *port) { return port->number; }
int bus_port_fd(const bus_port_t *port) { return port->bell; }

static void ring(const bus_port_t *port) { eventfd_write(port->bell, 1); }

static void chain_destroy(envelope_t *first) {
    while (first) {
        envelope_t *env = first;
        first = env->next;
        envelope_destroy(&env);
    }
}

// Call it only if bus_has_mail.
static parcel_t receive(bus_port_t *port) {
    parcel_t parcel;
    int size;
    do size = zmq_recv(port->inbox, &parcel, sizeof parcel, 0);
    while (size < 0 && errno == EINTR);
    assert(size == sizeof parcel);
    TAKE_OVER(parcel.at);
    port->received++;
    bus_port_t *from = parcel.from;
    if (from && atomic_fetch_sub(&from->out[port->number].under_way, 1) == BUS_CHAINS_MAX)
        ring(from);
    return parcel;
}

static void parcel_drop(const parcel_t *parcel) {
    bus_order_t *order = parcel->at;
    if (parcel->kind == PARCEL_CHAIN)
        chain_destroy(parcel->at);
    else
        order->run(order, NULL);
}

static void port_drain(bus_port_t *port) {
    while (bus_has_mail(port)) {
        parcel_t parcel = receive(port);
        parcel_drop(&parcel);
    }
}

static void port_destroy(bus_port_t *port) {
    for (size_t i = 0; i < BUS_PORTS_MAX; i++) {
        out_t *out = &port->out[i];
        for (size_t k = 0; k < out->closed.len; k++) parcel_drop(&out->closed.at[k].parcel);
        vec_done(&out->closed);
        chain_destroy(out->first);
    }
    zmq_close(port->entrance);
    zmq_close(port->inbox);
    close(port->bell);
    pthread_mutex_destroy(&port->entrance_lock);
    vec_done(&port->dirty);
    free(port->out);
    free(port);
}

void bus_destroy(bus_t **bus) {
    bus_t *b = x_steal(bus);
    if (!b) return;
    uint32_t len = bus_ports(b);
    for (uint32_t i = 0; i < len; i++) port_drain(b->ports[i]); // all, before any is closed
    for (uint32_t i = 0; i < len; i++) port_destroy(b->ports[i]);
    zmq_ctx_term(b->context);
    pthread_mutex_destroy(&b->lock);
    free(b);
}

// ---- in ----------------------------------------------------------------------------------------

static size_t deliver_chain(stage_t *stage, envelope_t *first) {
    size_t len = 0;
    for (; first; len++) {
        envelope_t *env = first;
        first = env->next;
        env->next = NULL;
        stage_deliver(stage, &env);
    }
    return len;
}

// A sender counts after it has sent, so each counted parcel is in the pipe.
bool bus_has_mail(const bus_port_t *port) { return atomic_load(&port->pushed) != port->received; }

// This thread sets is_asleep and then reads `pushed`. A sender raises `pushed` and then reads
// is_asleep. So either this thread finds the message, or the sender wakes it.
bool bus_may_sleep(bus_port_t *port) {
    atomic_store(&port->is_asleep, true);
    return !bus_has_mail(port);
}

static size_t deliver(const parcel_t *parcel, stage_t *stage) {
    if (parcel->kind == PARCEL_CHAIN) return deliver_chain(stage, parcel->at);
    bus_order_t *order = parcel->at;
    order->run(order, stage);
    return 1;
}

void bus_receive(bus_port_t *port, stage_t *stage, size_t envelopes_max) {
    if (atomic_load(&port->is_asleep)) atomic_store(&port->is_asleep, false);
    for (size_t done = 0; done < envelopes_max && bus_has_mail(port);) {
        parcel_t parcel = receive(port);
        done += deliver(&parcel, stage);
    }
}

// ---- out ---------------------------------------------------------------------------------------

static void mark_dirty(bus_port_t *port, uint32_t to) {
    if (port->out[to].dirty) return;
    port->out[to].dirty = true;
    vec_push(&port->dirty, to);
}

bool bus_send(bus_port_t *port, uint32_t to, envelope_t **env) {
    assert(to < BUS_PORTS_MAX && to != port->number);
    out_t *out = &port->out[to];
    if (out->len >= BUS_QUEUE_MAX) return false;
    envelope_t *e = x_steal(env);
    e->next = NULL;
    *(out->last ? &out->last->next : &out->first) = e;
    out->last = e;
    out->chain_len++;
    out->len++;
    mark_dirty(port, to);
    return true;
}

static void close_chain(out_t *out) {
    if (!out->first) return;
    vec_push(&out->closed, ((closed_t){{PARCEL_CHAIN, out->first}, out->chain_len}));
    out->first = out->last = NULL;
    out->chain_len = 0;
}

static void push(bus_port_t *to, parcel_t parcel) {
    HAND_OVER(parcel.at);
    pthread_mutex_lock(&to->entrance_lock);
    int size;
    do size = zmq_send(to->entrance, &parcel, sizeof parcel, 0);
    while (size < 0 && errno == EINTR);
    assert(size == sizeof parcel); // no high-water mark, and the inbox lives as long as the bus
    atomic_fetch_add(&to->pushed, 1);
    pthread_mutex_unlock(&to->entrance_lock);
    if (atomic_load(&to->is_asleep) && atomic_exchange(&to->is_asleep, false)) ring(to);
}

// Returns false at the limit. The receiver rings when it takes the next parcel.
static bool push_within_limit(bus_port_t *port, uint32_t to, parcel_t parcel) {
    _Atomic uint32_t *under_way = &port->out[to].under_way;
    if (atomic_load(under_way) == BUS_CHAINS_MAX) return false;
    atomic_fetch_add(under_way, 1);
    parcel.from = port;
    push(port->bus->ports[to], parcel);
    return true;
}

static bool flush_one(bus_port_t *port, uint32_t to) {
    out_t *out = &port->out[to];
    size_t sent = 0;
    for (; sent < out->closed.len; sent++) {
        if (!push_within_limit(port, to, out->closed.at[sent].parcel)) break;
        out->len -= out->closed.at[sent].len;
    }
    vec_remove_first(&out->closed, sent);
    if (out->closed.len) return false;
    if (!out->first) return true;
    if (!push_within_limit(port, to, (parcel_t){PARCEL_CHAIN, out->first})) return false;
    out->first = out->last = NULL;
    out->len = out->chain_len = 0;
    return true;
}

void bus_flush(bus_port_t *port) {
    size_t kept = 0;
    for (size_t i = 0; i < port->dirty.len; i++) {
        uint32_t to = port->dirty.at[i];
        if (flush_one(port, to))
            port->out[to].dirty = false;
        else
            port->dirty.at[kept++] = to;
    }
    port->dirty.len = kept;
}

static thread_local bus_port_t *own; // the calling thread's

void bus_port_enter(bus_port_t *port) { own = port; }

void bus_order(bus_t *bus, uint32_t to, bus_order_t *order) {
    parcel_t parcel = {PARCEL_ORDER, order};
    if (own && own->bus == bus && own->number != to) {
        out_t *out = &own->out[to];
        close_chain(out);
        vec_push(&out->closed, ((closed_t){parcel, 0}));
        mark_dirty(own, to);
        return;
    }
    assert(to < bus_ports(bus));
    push(bus->ports[to], parcel);
}
