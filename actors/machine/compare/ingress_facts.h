// ingress_facts - the routes, servers and certificates of a node's HAProxy. Pure.
#pragma once
#include "actors/machine/compare/node_wanted.h"

// These read the answers to "show map", "show servers state" and "show ssl crt-list".
void ingress_facts_read_routes(const char *answer, state_facts_t *facts);
// Reads HAProxy's table of the Gateways.
void ingress_facts_read_table(const char *answer, state_facts_t *facts);
void ingress_facts_read_servers(const char *answer, state_facts_t *facts);
void ingress_facts_read_certificates(const char *answer, state_facts_t *facts);
void ingress_facts_want(const node_wanted_t *w);
