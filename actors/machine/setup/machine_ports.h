// machine_ports - opens the ports 6440 and 6441 of a closed master (closed_master.h).
//
// The master gets the files that `troupe init --workload` writes. The parent process then restarts
// its children with the new topology (machine_watch.h). The parent itself and all containers keep
// running, so this also works in the foreground and under systemd. Each step may be repeated:
//
//     checks ─► CONFIG/keys ─► Machine ─► admin.conf ─► topology.yaml ─► last-start.yaml ─► wait
#pragma once
#include "actors/machine/admin/admin_api.h"

// Returns ERR_OK if other machines can connect to the cluster now. `*client` is replaced after a
// restart, and may be NULL after an error. The error for a cluster without Machine objects names
// `troupe init`.
err_t machine_ports_open(client_t **client, arena_t *arena, const topology_vars_t *vars,
                         why_t *why) MUST_USE;
// Refuses to open a closed master whose HTTPS API other machines cannot reach.
err_t machine_ports_check_join(arena_t *arena, const topology_vars_t *vars, why_t *why) MUST_USE;
