// node_reading - reads the real facts of this node, as a process of its own that has no caches.
// The calls block. A subject that cannot be read is a fact, too.
#pragma once
#include "actors/machine/compare/state_facts.h"
#include "actors/machine/topology/topology.h"

// Reads all subjects but the names. ERR_NOT_FOUND: the topology has no kubelet called `node`.
err_t node_reading_add(const topology_t *t, const char *node, state_facts_t *facts,
                       why_t *why) MUST_USE;
// Asks the node's DNS server. `names` are separated by commas, and lack the cluster's domain.
void node_reading_add_names(const topology_t *t, const char *node, const char *names,
                            state_facts_t *facts);
