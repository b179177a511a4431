// link - a road to other processes: a ZeroMQ socket, who is behind it, and what may come over it.
//
// A link is an actor (gateway_t of actor.h) on a dispatcher of its own. A listening link owns one
// ROUTER and has any number of peers; a connecting link has one peer and two DEALERs, one for each
// lane. Peers greet each other on both lanes with actor.Hello: name, boot id, actors. From then on
// the directory knows the peer's actors, until one of its connections ends: then both do, and
// everything that was under way with it fails at once.
//
//      connecting side                                   listening side
//      control  ── Hello{process, boot, session, actors} ──►
//      bulk     ── Hello{…, session} ──────────────────────►   both here: its actors are known
//               ◄── Hello{process, boot, actors} ── control
//               ◄── Hello ──────────────────────── bulk
//               ◄── messages, LaneCredit ─────────────────►
//               ◄── Hello{changes} ─────────────── bulk ──►
//
// A process forwards messages only for its parts: processes of its machine that have no other link.
// As their hub it lists their actors among its own, and lists all that it knows to them. So a part
// needs no key, and other machines need no link to it.
//
//      m2 ◄── tcp ──► m1 (hub) ◄── ipc ──► m1/agent, m1/edge (parts)
//
// What a stranger may send is limited, checked and counted: a wrong frame costs it its connection,
// never us the process. `from` must be an address that the peer's principal may speak as.
#pragma once
#include "runtime/actor/actor.h"
#include "runtime/confine/keeper.h"
#include "runtime/process/process.h"

enum {
    LINK_PEERS_MAX = 8192,   // of one listening link
    LINK_HEARTBEAT_MS = 250, // tcp: a host that lost its power says nothing
    LINK_HELLO_CONNECTS = 6, // the Hellos may take so many times connect_ms of timeouts_t
    LINK_RETRY_FIRST_MS = 10,
    LINK_RETRY_MAX_MS = 400,
};

// Principals that no machine can have. A hub's messages may come from any of its peers, so actors
// do not trust it like "part". An edge may send only as dns/NODE and port/NODE.
#define LINK_PRINCIPAL_HUB  "part:hub"
#define LINK_PRINCIPAL_EDGE "part:edge"

// What every link of a process shares.
typedef struct {
    void *context;       // ZeroMQ's
    const char *process; // our name
    const char *host;    // our machine's
    uint64_t boot_id;
    bool (*may_speak_as)(void *arg, const char *principal, const char *address); // never NULL
    void *may_speak_as_arg;
    struct machine_folder *machines; // NULL: none
    const struct twin_policy *twin;  // NULL: the process never ends as a copy
} link_process_t;

typedef struct {
    link_process_t of;
    listen_options_t listen;   // link_listen_actor
    connect_options_t connect; // link_connect_actor
} link_args_t;

extern const actor_def_t link_listen_actor;  // link_args_t
extern const actor_def_t link_connect_actor; // link_args_t
// Says which CURVE keys may connect (RFC 27/ZAP): those in the `allowed` folder of the listening
// socket. One per process, before the first socket with keys. link_process_t
extern const actor_def_t link_zap_actor;

// Opens the listening socket of an ipc endpoint, or with a `number` of 0 removes its file. The
// subject is the endpoint, and `arg` its listen_options_t.
keeper_op_fn link_op_listen;

// The default of process_options_t.may_speak_as: "part" as anybody, "admin" as cli/… and admin/….
bool link_default_may_speak_as(void *arg, const char *principal, const char *address);
// How long the n-th attempt in a row waits at most before it connects; half of it is jitter, so
// that those whom one cable cut off do not come back in step.
int64_t link_retry_delay_ms(unsigned attempts);
// public-key or secret-key of a certificate file; Z85.
enum { LINK_KEY_TEXT = 41 };
err_t link_read_key(const char *path, const char *which, char ret[static LINK_KEY_TEXT],
                    why_t *why) MUST_USE;
