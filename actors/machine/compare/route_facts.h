// route_facts - the routes of a node to the pods of other nodes, and to services. Pure.
#pragma once
#include "actors/machine/compare/node_wanted.h"
#include "runtime/linux/netlink.h"

void route_facts_read_own(const route_t *route, state_facts_t *facts);
void route_facts_read_other(const route_t *route, state_facts_t *facts);
void route_facts_want(const node_wanted_t *w);
