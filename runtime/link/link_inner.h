// link_inner - what the two kinds of links share: connections and peers. Private to link_*.c.
#pragma once
#include "runtime/link/lane.h"
#include "runtime/link/link.h"
#include "runtime/link/twin.h"
#include "runtime/actor/link_cluster.h"
#include "runtime/link/wire.h"
#include "runtime/base/map.h"
#include "runtime/base/vec.h"
#include <zmq.h>

typedef enum { LANE_CONTROL, LANE_BULK, LANES } lane_kind_t;

typedef struct link link_t;
typedef struct peer peer_t;

// A socket says by its descriptor that libzmq has news for it, and any call on it may swallow that.
// So it is looked at when its descriptor rang and after a send, until there is nothing: each look
// costs two system calls, and at most links most of them would be in vain.
typedef struct {
    void *socket,
        *monitor; // monitor: the PAIR that reports the socket's events; only received from
    int fd, monitor_fd;
    bool look, look_monitor;
    int64_t timeout_ms; // of its heartbeats; 0: ipc
} link_socket_t;
// ZeroMQ reads a socket's timeouts only when it binds or connects: other ones need a new socket.
bool link_socket_is_outdated(const actor_t *me, const link_socket_t *s);
#define LINK_OUTDATED "the cluster's timeouts were changed"

// One ZeroMQ connection, seen from our end.
typedef struct {
    link_t *link;
    peer_t *peer;          // NULL before its Hello (listening side), and after its end
    link_socket_t *socket; // borrowed
    uint8_t id[5];         // ROUTER: its routing id; DEALER: id_len is 0
    size_t id_len;
    int fd;        // ROUTER: the connection's descriptor, as the monitor names it
    uint64_t born; // ROUTER: the settle that saw it first
    lane_kind_t kind;
    lane_t lane;
    name_t *principal; // owned; who the other side proved to be
    char *machine;     // ROUTER: address it comes from; owned; NULL over ipc
    char *proof; // ROUTER: role and key, if it is a machine of machine_folder.h; owned; else NULL
    char *key;   // ROUTER: the public key, if it is from another folder of keys; owned; else NULL
    name_t *to, *from, *type; // owned; of the last message: the next one often has the same
    envelope_t *hello;        // owned; ours, until the socket takes it
    bool greeted;             // its Hello is here
    bool lost;                // nothing is sent on it nor taken from it any more
    bool is_blocked;          // stands in link->blocked
} conn_t;

typedef struct {
    name_t *address;
    uint64_t incarnation;
} peer_actor_t;

enum { LINK_REFUSALS = 16, LINK_REFUSAL_AGAIN_MS = 60 * 1000 };
enum { PEER_BURIED = 256 }; // a message that its sender's end overtook is that young

struct peer {
    char *process;
    uint64_t boot_id, session;
    name_t *name, *host, *principal; // owned
    conn_t *lanes[LANES];
    peer_actor_t buried[PEER_BURIED]; // a ring of those that were told gone; names owned
    size_t buried_at;
    map_t actors;        // address → peer_actor_t *, owned
    Actor__Hello *hello; // control lane's, until the peer is up; borrowed from hello_arena
    arena_t hello_arena;
    link_claim_t cluster; // joined with (link_cluster.h); id 0: not joined
    era_mark_t mark;      // the last one that it has sent
    bool up;              // its actors are in the directory
    bool talks;           // greeted on both lanes: it knows our actors, too
};

struct link {
    actor_t *me;
    const link_args_t *args;
    conn_t *own[LANES];          // connecting side: its two connections; else NULL
    map_t peers;                 // process → peer_t *, owned
    map_t carriers;              // address → peer_t *
    VEC(conn_t *) blocked;       // with a queue: tried again in each settle
    VEC(Actor__ActorEntry) news; // of this process, not told yet; addresses owned
    bool is_greeting;            // connecting: what changes since its Hello waits for an answer
    uint64_t cluster_version;    // of link_cluster, when the peers were last compared with it
    uint64_t machines_version;   // the same of the folder of machines
    uint64_t eras_version;       // and of the eras
    int64_t marked_ms, marked_revision; // when the peers last got our mark, and its revision
    struct {
        uint64_t hash;
        int64_t logged_ms;
    } refusals[LINK_REFUSALS]; // the last ones logged, so that a retry does not log the same again
    size_t refusals_at;
    twin_refusals_t twin;
    // A connection must end: the listening side stops hearing it, the connecting side starts anew.
    void (*lose)(link_t *l, conn_t *c);
};

void link_init(link_t *l, actor_t *me, const link_args_t *args, void (*lose)(link_t *l, conn_t *c));
void link_done(link_t *l); // every peer is gone; connections are the caller's

void conn_init(conn_t *c, link_t *l, link_socket_t *socket, const char *principal);
void conn_done(conn_t *c);
// Our Hello. The control lane's lists our actors.
void conn_greet(conn_t *c, lane_kind_t kind, uint64_t session);
// Two frames arrived.
void conn_receive(conn_t *c, bytes_t head, bytes_t body);
// The connection is over, or has to be: its peer is gone.
void conn_lose(conn_t *c, const char *reason);
// As conn_lose, for a peer that breaks the rules; it is told why.
void conn_refuse(conn_t *c, const char *reason);
void conn_refuse_as(conn_t *c, err_t err, const char *process, const char *reason);

// The connecting side makes its Hellos: what it was not told yet is in them.
void link_greets(link_t *l);
// Tells news, sends what waits. True: a socket did not take it; look again in LINK_STUCK_MS (the
// socket's own signal may have been read already, by another call).
bool link_settle(link_t *l);
enum { LINK_STUCK_MS = 5 };
err_t link_carry(link_t *l, envelope_t **env);
void link_changed(link_t *l, const notice_t *notice);
bool link_peer_is_up(const link_t *l, const conn_t *c);

// ---- peers that are machines of the cluster (link_machines.c) -----------------------------------
#define LINK_PROOF "Machine"                // name of the proof in ZAP's metadata
bool link_is_for_machines(const link_t *l); // it listens, for the machines of the folder
// Why this machine may not connect with a process of this name; NULL: it may.
const char *link_machine_mistake(const conn_t *c, const char *process);
void link_drop_machines(link_t *l); // lets go peers whose machine was removed or changed

// ---- peers of another history (link_eras.c) -----------------------------------------------------
Actor__EraMark *link_own_mark(const link_t *l); // in the actor's arena; NULL: there is none
bool link_excludes(const conn_t *c, const Actor__Hello *hello);
// Returns false if it has refused the sender of this first Hello. `is_excluded`: link_excludes.
bool link_check_mark(conn_t *c, const Actor__Hello *hello, bool is_excluded);
void link_note_mark(conn_t *c, const Actor__Hello *hello); // may end the connection
void link_drop_histories(link_t *l);                       // after our own era has changed
bool link_take_new_mark(link_t *l); // returns true if the peers must get our mark now

// ---- hubs and their parts (link_relay.c) --------------------------------------------------------
bool link_is_local(const name_t *principal); // its socket is open only to processes of this machine
bool link_lists(const link_t *l, const place_t *place); // are the link's peers told of this actor?
// Is this the name of the peer's process, of one of its parts, or of one that its hub knows?
bool link_has_process(const conn_t *c, const char *process);
// May a message that came over a link go on over this one?
bool link_may_relay(const link_t *l, const envelope_t *env);

// ---- sockets -----------------------------------------------------------------------------------
// Socket with limits, watched by the actor; not yet bound or connected. `domain`: who may connect.
err_t link_socket_open(actor_t *me, const link_process_t *of, int type, bool has_heartbeats,
                       link_socket_t *ret, why_t *why) MUST_USE;
void link_socket_close(actor_t *me, link_socket_t *s);
// One message of two frames (behind the routing id, of a ROUTER). The frames are inited, and the
// caller closes them whatever the answer is.
typedef enum { LINK_RECEIVED, LINK_NOTHING, LINK_GARBAGE } link_received_t;
typedef struct {
    zmq_msg_t id, head, body;
} link_frames_t;
void link_frames_init(link_frames_t *f);
void link_frames_done(link_frames_t *f);
link_received_t link_socket_receive(link_socket_t *s, bool is_router, link_frames_t *ret);
// ZMQ_POLLIN, ZMQ_POLLOUT: what could be done now. Asked before a sleep: sends swallow signals.
int link_socket_events(link_socket_t *s);
// The next event of the monitor: false when there is none.
bool link_socket_event(link_socket_t *s, uint16_t *ret_event, uint32_t *ret_value);
// Did this descriptor of ours ring for the monitor?
bool link_socket_rang(link_socket_t *s, int fd);

err_t link_curve_server(void *socket, const listen_options_t *o, why_t *why) MUST_USE;
err_t link_curve_client(void *socket, const connect_options_t *o, why_t *why) MUST_USE;
