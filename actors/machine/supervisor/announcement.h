// announcement - sends the new address of a master or witness to the other ones.
//
// Of two members only one connects to the other, so a member that has moved may have no link at
// all. While its own file in the folder of machines has `moved-from`, it therefore connects to all
// others. It does so as a separate peer, NODE/moved, since two links between the same two
// processes would remove each other's entries from the directory.
#pragma once
#include "actors/machine/membership/moved_actor.h"
#include "actors/machine/topology/topology.h"

// In the data folder. After a restore on a new address, the cluster confirms that address before
// the old masters know it. With this file the announcement goes on until all of them are linked.
#define ANNOUNCEMENT_MARK "announce-address"

typedef struct {
    process_t *process; // NULL: there is nothing to announce
    machine_links_t *links;
    moved_args_t news; // its address is owned
    int64_t end_ms;    // 0: the cluster has not confirmed the address yet
    arena_t arena;
} announcement_t;

// Begins or ends the announcement, as the folder t->folder requires. Call it when the folder has
// changed, and every few seconds. Only from the thread that opened the folder.
void announcement_follow(announcement_t *a, const topology_t *t, const topology_process_t *of,
                         const process_t *main_process);
// Not NULL: this machine is a copy, and its process must exit with this reason.
const char *announcement_refusal(const announcement_t *a);
void announcement_done(announcement_t *a);
