// shared_hosts - divides hosts between Ingresses and the listeners on the nodes' ports 80 and 443.
// Pure.
//
// An Ingress takes a TLS name from a TLS listener of its own namespace only if it asks for TLS for
// that name. An HTTPS listener passes requests on, so it loses a name only to a certificate of a
// `tls` entry.
// gateway_api.lua applies these rows:
//
//     named|HOST      an Ingress has rules for the host. "named|" exists while any one has rules
//     secure|HOST     that Ingress goes before a TLS listener
//     ingress|HOST    the certificate of the Ingresses goes before all listeners
//     PORT|HOST       an exact host of a Gateway, which goes before the wildcard of an Ingress
#pragma once
#include "runtime/gateway_api/gateway_api_plan.h"

typedef struct shared_hosts_loss {
    const gateway_api_listener_t *listener;
    const char *message;
    const struct shared_hosts_loss *next;
} shared_hosts_loss_t;

typedef struct {
    const char *rows;                  // lines of the table
    const shared_hosts_loss_t *losses; // the first few of each listener
} shared_hosts_t;

// The plan must have Gateways.
shared_hosts_t shared_hosts_divide(arena_t *arena, const ingress_plan_t *plan);
