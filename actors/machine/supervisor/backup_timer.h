// backup_timer - writes a master's file when it is due, from its parent process. With a backup
// repository it also keeps the BackupPolicy up to date, whose controller schedules the rest.
//
// A program of its own makes the backup, so its memory, its hook and its faults touch no actor.
#pragma once
#include "actors/machine/topology/topology.h"
#include <sys/types.h>

typedef struct {
    const topology_vars_t *vars;
    int64_t due_ms;      // the next look at the folder
    int64_t sync_ms;     // the next one at the policy
    int64_t deadline_ms; // that of `pid`
    bool is_syncing;     // `pid` does the latter
    bool has_given_time; // the file was due at the last look
    pid_t pid;           // 0: no backup is being written
    int64_t interval_ms; // as in the last valid backup.yaml; 0: none
} backup_timer_t;

// `topology` is borrowed.
backup_timer_t backup_timer_init(const topology_t *topology);
// Call it after every wake-up. Returns when to call it again, on the monotonic clock.
int64_t backup_timer_look(backup_timer_t *t);
void backup_timer_done(backup_timer_t *t); // kills a backup that is being written
