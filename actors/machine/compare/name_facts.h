// name_facts - the addresses that the DNS server of a node gives for the names of Services. Pure.
//
// A server cannot list its names. So the node is asked for those that the API has.
#pragma once
#include "actors/machine/compare/node_wanted.h"

#define DNS_FACT "DNS server" // a key of FACTS_ADDRESSES

// Returns "NAME.NAMESPACE.svc"; NULL: the name of this Service is not compared.
const char *name_facts_name(arena_t *arena, const wanted_world_t *world,
                            const Core__Service *service);
void name_facts_want(const node_wanted_t *w);
// Adds the addresses in a DNS message that answers a query for `name`.
void name_facts_read(const char *name, bytes_t answer, state_facts_t *facts);
