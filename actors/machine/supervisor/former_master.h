// former_master - stops masters of the cluster before a restore or a recovery, if they return.
//
// No link leads to such a machine if another one has its name, if its Machine is deleted, or if it
// connects to an address that this master has left. So a separate peer, NODE/successor, connects to
// its former address with its former key. Its Hello names the clusters that this one replaces
// (actors/store/successor.c). The master whose name and key this machine got from a backup ignores
// that, and gets a message (successor_actor.h).
//
// A lost machine may return at any time. So the peer tries each address until that master is
// linked, or another machine of the cluster has the address.
#pragma once
#include "actors/machine/membership/folder_plan.h"
#include "actors/machine/topology/topology.h"
#include "store/lineage.h"
#include "troupe/moved.pb-c.h"

// In the data folder. Only a restore or a recovery writes them.
#define FORMER_MASTER_FILE  "former-master"  // the address that this machine's name had
#define FORMER_MASTERS_FILE "former-masters" // NAME ADDRESS KEY, a line for each other master

typedef struct {
    process_t *process; // NULL: it has nothing to connect to
    lineage_t lineage;
    Moved__Replaced news;
    uint64_t targets_hash;
    arena_t arena;
} former_peer_t;

typedef struct {
    former_peer_t to_namesake, to_others;
    uint64_t folder_version; // for which they were planned, plus 1; 0: not yet
    bool awaits_member;      // they are planned at each call, since a link may end the wait
} former_master_t;

// Adds the other masters among these machines to the file.
err_t former_masters_record(const topology_vars_t *vars, const known_machine_t *machines,
                            size_t len, why_t *why) MUST_USE;
// Starts or ends the peers. Call it as announcement_follow is called.
void former_master_follow(former_master_t *f, const topology_t *t, const topology_process_t *of,
                          const process_t *main_process);
void former_master_done(former_master_t *f);
