// service_facts - the service rules and the addresses of load balancers that a node must have.
// Pure.
#pragma once
#include "actors/machine/compare/node_wanted.h"

#define BALANCER_FACT "load balancers" // a key of FACTS_ADDRESSES

void service_facts_want(const node_wanted_t *w);
// Adds GIVEN_LISTENER for the sockets in a file such as /proc/net/tcp.
void service_facts_read_listeners(const char *sockets, const char *protocol, state_facts_t *facts);
