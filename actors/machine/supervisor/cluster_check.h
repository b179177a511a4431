// cluster_check - what keeps a cluster from serving: found before it starts, or said while it
// waits.
#pragma once
#include "actors/machine/supervisor/cluster.h"

// Placeholders of the files in configs/ that were not replaced, keys that are missing or cannot be
// read. Without this check the links would retry for ever.
err_t cluster_check_links(const topology_t *t, why_t *why) MUST_USE;

// An address given by --node-ip or nodeIP that the machine lacks: an error if the topology listens
// on it, else a warning in the log.
err_t cluster_check_node_ip(const topology_t *t, why_t *why) MUST_USE;
// Will this start create the cluster's certificate authority?
bool cluster_makes_ca(const topology_t *t);

// Does `run -d` wait until this process has reached an API server? Not if it runs only the store,
// nor if the topology has no API server and no link to another topology.
bool cluster_awaits_api(const topology_t *t, const topology_process_t *process);

// Why the started node does not serve yet: "master-1 runs, but …". In the arena.
const char *cluster_missing(arena_t *arena, const cluster_options_t *o);
// The same, but only if it cannot serve before other masters are started; else NULL.
const char *cluster_missing_masters(arena_t *arena, const cluster_options_t *o);
