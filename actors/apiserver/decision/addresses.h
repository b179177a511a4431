// addresses - the IPAddress object of each cluster IP. The transaction that takes an address for a
// service writes it, and the one that gives the address back removes it. Pure.
#pragma once
#include "actors/apiserver/decision/decide.h"

// The address that a key of allocs.h is about; NULL: it is a node port.
const char *address_of_key(arena_t *arena, const char *alloc_key);
// The stored form of the object for the service `d->obj`; *returned*.
blob_t *address_stored(deciding_t *d, const char *ip);
// Gives a Service the cluster's first family, if it implies none. Call it before the kind's
// strategy.
void address_choose_family(deciding_t *d);
