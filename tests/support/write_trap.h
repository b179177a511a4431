// write_trap - gives one write of the simulated controllers and scheduler the faults of `troupe dev
// explore`. The cluster is that of cluster_new.
#pragma once
#include "tests/support/api_rig.h"
#include "troupe/explore.pb-c.h"

typedef struct {
    api_rig_t *rig;
    size_t nth;      // the write that is hit, from 1; 0: none
    uint32_t faults; // a bit for each Explore__Fault__Kind but BEHIND
    // These are results.
    size_t writes;    // so far, without Events and Leases
    const char *text; // "Create pods", once that write has come
    // These are private.
    Api__Resource resource;
    const char *sender;
    uint64_t ask, sender_incarnation;
    int64_t held_until_ms;
    bool wants_conflict, wants_kill;
} write_trap_t;

// The trap must outlive the rig.
void write_trap_set(write_trap_t *trap);
void write_trap_run_for(write_trap_t *trap, int64_t ms);
