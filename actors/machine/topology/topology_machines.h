// topology_machines - what the key `machines` of a topology means for links: they follow the folder
// of machines (runtime/io/machine_folder.h). For rights see topology_may_speak_as.
//
//     machines: ${config}/machines
//     processes:
//     - name: ${node}
//       mesh: machines        # a master or witness: links to the others
//       connect: machines     # a worker: links to every master
#pragma once
#include "actors/machine/topology/topology.h"
#include "runtime/link/machine_links.h"

// The links that a process of the topology wants. In the arena.
machine_links_options_t topology_machine_links(arena_t *arena, const topology_t *t,
                                               const topology_process_t *of);

// Before the start: the folder, the keys of this machine and, for a worker, a master are there. The
// topology has the key `machines`.
err_t topology_check_machines(const topology_t *t, why_t *why) MUST_USE;
// Checks only that the machine's secret key is there and sound, if the topology needs one.
err_t topology_check_own_key(const topology_t *t, why_t *why) MUST_USE;
// Returns ERR_NOT_FOUND, with the next step, if the folder has fewer members than the store has
// voters.
err_t topology_check_members(const topology_t *t, size_t voters, why_t *why) MUST_USE;
