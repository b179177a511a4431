// machine_watch - follows the machine's address and clock for the parent process.
//
// The kernel reports changes of addresses and routes. When a detected address has changed
// (node_address.h), or the wall clock has jumped, the watch updates the files that depend on them
// and the parent restarts its children. That renews listening sockets, certificates, tokens and
// deadlines at once. Containers keep running.
//
//     DATA/last-start.yaml           the address, for the next start
//     CONFIG/machines/NODE.cert      a master's or witness's own entry, if it had the old address
//     RUN/kubeconfig, CONFIG/admin.conf   these also follow a rotation of the CA, without a restart
//
// The children also restart when a closed master has got its topology.yaml (machine_ports.h).
#pragma once
#include "actors/machine/topology/topology.h"

typedef struct machine_watch machine_watch_t;

// Updates the files for this start. `*topology_file` is a path or "@name". Both are borrowed, and
// machine_watch_look changes them; the array of processes stays in its place.
machine_watch_t *machine_watch_new(topology_t *topology, const char **topology_file,
                                   bool writes_kubeconfig) MUST_USE;
void machine_watch_destroy(machine_watch_t **watch);

int machine_watch_fd(const machine_watch_t *w); // -1: none
void machine_watch_read(machine_watch_t *w);    // when the descriptor is readable
// Call it after every wake-up, at *ret_due_ms at the latest. True: restart the children.
bool machine_watch_look(machine_watch_t *w, int64_t *ret_due_ms);
