// separation - divides the one process of a machine by the rights that its actors need. Pure.
//
//     a master                                        a worker
//     NAME        control plane, all links   control  NAME       kubelet, proxy, all links  root
//     NAME/agent  kubelet, proxy; upgrader   root
//     NAME/edge   dns, port                  edge     NAME/edge  dns, port                  edge
//
// The process that keeps the name is the hub of the other two (runtime/link/link.h). The division
// follows from the topology at each start, so the files of earlier releases get it, too.
#pragma once
#include "actors/machine/topology/topology.h"

// Returns false for a topology that runs as it is written: it has `separate: false`, several
// processes, several kubelets, or an ipc link to a process of another topology.
bool separation_is_possible(const topology_t *t);
// Changes a topology for which it is possible. `control_gid` and `edge_gid` may connect to the
// hub's sockets for them. In the arena.
void separation_apply(arena_t *arena, topology_t *t, gid_t control_gid, gid_t edge_gid);
// Returns the link by which a process with root becomes a part of `hub`.
connect_options_t separation_agent_link(arena_t *arena, const topology_t *t, const char *hub);
topology_user_t separation_user_of(const char *role); // `informers` and `machines`: as their hub
