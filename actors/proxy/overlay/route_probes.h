// route_probes - decides from echo requests whether the direct route to a peer's pods works. Pure.
//
// Clouds drop packets with an address that is not the machine's own, also within one segment. A
// round sends two requests by the direct route: one to the peer's bridge, which has an address of
// its pod range, and one to the peer's own address. The peer's kernel answers both, so the peer may
// have any release. The route is blocked if only the second is answered, several times in a row.
#pragma once
#include "actors/proxy/routes.h"
#include "runtime/base/vec.h"

enum { ROUTE_PROBES_ROUND_MAX = 16, ROUTE_PROBES_MISSES_MAX = 4 };

typedef struct {
    ip_t address, bridge; // IPv4
    route_state_t state;
    bool has_offer;       // of VXLAN
    unsigned misses;      // rounds in a row in which only `address` has answered
    unsigned rounds_left; // that are due at once
    bool is_asked;        // in the last round, whose answers follow
    bool has_node_answered, has_bridge_answered, lacks_bridge;
} route_probe_t;

typedef struct {
    VEC(route_probe_t) peers;
    size_t next;     // the peer with which the next round begins
    ip_t address;    // of this node
    bool has_bridge; // this node
} route_probes_t;

// Makes the peers equal to the view's nodes in attached networks; NULL: there are none. A new peer
// is blocked if this node's published offer says so: a restart keeps the tunnel.
void route_probes_follow(route_probes_t *self, const routes_view_t *view, arena_t *arena);
void route_probes_done(route_probes_t *self);
bool route_probes_are_urgent(const route_probes_t *self);
// Begins a round: sets `is_asked` of the urgent peers, or of the next ones in turn if none is.
void route_probes_begin_round(route_probes_t *self);
// Notes an answer to the request for `asked`. `is_echo` false: an ICMP error.
void route_probes_note(route_probes_t *self, ip_t asked, bool is_echo);
// Ends the round. Returns true if the state of a route has changed.
bool route_probes_end_round(route_probes_t *self);
// Puts the states into the view.
void route_probes_describe(const route_probes_t *self, arena_t *arena, routes_view_t *view);
