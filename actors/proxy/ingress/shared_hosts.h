// shared_hosts - divides names between Ingresses and the listeners on the nodes' ports 80 and 443.
// Pure. gateway_api.lua only looks the result up.
//
// Requests go to exact hosts first and to Ingresses without a host last. Otherwise Ingresses go
// before Gateways. A TLS connection has one owner, which depends on its server name:
//
//     ingress    an Ingress has a certificate for the name in its `tls`. Or it serves HTTPS there,
//                and its namespace has not given the name to the listener
//     lent       an Ingress serves HTTPS there, but only the HTTPS listener has a certificate
//     free       no route has the name, so the Ingresses without a host get it
//     listener   all other names
//
// The table gets these rows. A class without a row has the owner of the next wider one:
//
//     tls|CLASS   "-" (no server name), "a.b.c", ".b.c" (one more label), "*.b.c", "*.c", or ""
//     PORT|HOST   an exact host of a Gateway, which goes before the wildcard of an Ingress
#pragma once
#include "actors/shared/routing/gateway_api/gateway_api_plan.h"

typedef struct shared_hosts_loss {
    const gateway_api_listener_t *listener;
    const Networking__Ingress *ingress; // it has lost to the listener; NULL: the listener has lost
    const char *message;
    const struct shared_hosts_loss *next;
} shared_hosts_loss_t;

typedef struct {
    const char *rows;                  // lines of the table
    const shared_hosts_loss_t *losses; // the first few for each listener
} shared_hosts_t;

// The plan must have Gateways.
shared_hosts_t shared_hosts_divide(arena_t *arena, const ingress_plan_t *plan);
