// port_plan - decides which ports of a site the user's computer forwards, and to which address.
// Pure.
#pragma once
#include "actors/machine/admin/admin_api.h"
#include "actors/shared/chaos/dev_switch.h"

typedef struct {
    admin_list_t nodes, services, slices, ingresses, pods;
    const dev_switch_t *machines; // they are current; the objects may be old
} port_view_t;

typedef struct {
    const char *key;  // names the port and its owner; stays when the address changes
    const char *what; // "service default/web, node port"
    bool is_udp;
    int port;
    const char *address; // "": no machine serves it now, and it keeps its port of the computer
} port_wanted_t;

typedef VEC(port_wanted_t) ports_wanted_t;

// Adds the ports of Ingresses, of load balancers, node ports and host ports. Texts are in the
// arena.
void port_plan(arena_t *arena, const port_view_t *view, ports_wanted_t *wanted);
// Returns the port that the user's computer tries at this attempt, from 0; 0: there is no other.
// An ordinary user cannot listen on 80, and gets 8080.
int port_plan_host_port(int port, int attempt);
