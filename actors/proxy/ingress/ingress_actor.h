// ingress_actor - serves the Ingresses of Troupe's class on ports 80 and 443 of this node, and its
// Gateways, with HAProxy. It is a child of the proxy.
//
// Asks apiserver: Watch, Get of Secrets, events about this node's failures. Tells apiserver:
// EndpointsSynced, so that a terminating pod gets no request after its TERM.
#pragma once
#include "actors/proxy/parts.h"

extern const proxy_part_t ingress_part;

// Ends HAProxy and deletes its files.
void ingress_remove(const char *run_dir);
