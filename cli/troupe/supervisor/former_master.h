// former_master - stops the master whose name and key this machine got from a backup, if it
// returns.
//
// No link leads to that machine, since the folder of machines has this one under the name. So a
// separate peer, NODE/successor, connects to the former address, with the same key at both ends.
// A lost machine may return at any time: the peer runs for as long as the file exists.
#pragma once
#include "cli/troupe/topology/topology.h"
#include "store/lineage.h"
#include "troupe/moved.pb-c.h"

#define FORMER_MASTER_FILE "former-master" // in the data folder; it holds the address

typedef struct {
    process_t *process; // NULL: there is no former master
    const char *address;
    lineage_t lineage;
    Moved__Replaced news;
    bool has_read; // the file, which only a restore writes
    arena_t arena;
} former_master_t;

// Starts or ends the peer. Call it as announcement_follow is called.
void former_master_follow(former_master_t *f, const topology_t *t, const topology_process_t *of);
void former_master_done(former_master_t *f);
