// backup_timer - starts `troupe backup` from the parent process of a master, when one is due.
//
// A program of its own makes the backup, so its memory, its hook and its faults touch no actor.
#pragma once
#include "actors/machine/topology/topology.h"
#include <sys/types.h>

typedef struct {
    const topology_vars_t *vars;
    int64_t due_ms;      // the next look at the folder, or the deadline of `pid`
    pid_t pid;           // 0: no backup is being written
    int64_t interval_ms; // as in the last valid backup.yaml; 0: none
} backup_timer_t;

// `topology` is borrowed.
backup_timer_t backup_timer_init(const topology_t *topology);
// Call it after every wake-up. Returns when to call it again, on the monotonic clock.
int64_t backup_timer_look(backup_timer_t *t);
void backup_timer_done(backup_timer_t *t); // kills a backup that is being written
