// simulate_agreement - compares what each simulated node really does with the API.
//
// The API's side is listed anew. The node's side is read from its runtime, its iptables and its
// routing table, and never from an actor's cache. Simulated nodes have no policies and no DNS.
#pragma once
#include "actors/simulate/simulate_rules.h"
#include "runtime/linux/netlink.h"
#include "runtime/sim/sim.h"

typedef struct {
    const char *name;
    tables_fake_t *tables; // both NULL: the node has no proxy
    netlink_t *routes;
} simulate_machine_t;

// Returns all differences, with "; " between them, in the arena; NULL: there is none. Runs the
// simulation until the lists have arrived.
const char *simulate_differences(sim_t *sim, const simulate_machine_t *machines, size_t len,
                                 arena_t *arena);
