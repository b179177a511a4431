// listener_ports - decides on which ports HAProxy listens while there are Gateways.
//
// One port that another program has would prevent every reload. So it is left out, and taken only
// when it has been free for some time (port_wait.h).
#pragma once
#include "actors/proxy/ingress/haproxy_process.h"

typedef struct {
    const char *folder;           // borrowed
    const own_ports_t *own_ports; // borrowed
    imap_t states;                // by port; owned
    int64_t again_ms;             // the time until the next update; 0: none is needed
} listener_ports_t;

// Returns a map, in which each port that HAProxy cannot have is a key. *returned*
imap_t listener_ports_update(listener_ports_t *self, const ingress_plan_t *plan, int64_t now_ms);
// Notes the other ports for the proxy. Returns true if they have changed.
bool listener_ports_note(const listener_ports_t *self, arena_t *arena, const imap_t *closed);
// Makes the next update check all ports again, as after a failed start.
void listener_ports_doubt(listener_ports_t *self);
void listener_ports_done(listener_ports_t *self);
