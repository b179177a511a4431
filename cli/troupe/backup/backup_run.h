// backup_run - records a backup before it starts, so that one that never ends counts as failed.
//
// The record is the file DATA/last-backup.unfinished. The backup's process has a POSIX write lock
// on it. That lock ends with the process, no child inherits it, and no reader can take it.
#pragma once
#include "cli/troupe/topology/vars.h"

#define BACKUP_RUN_CUT_TEXT "it was interrupted before its end. Make a new one: sudo troupe backup"

typedef enum { BACKUP_RUN_NONE, BACKUP_RUN_ACTIVE, BACKUP_RUN_CUT } backup_run_state_t;
typedef enum { BACKUP_RUN_WAIT, BACKUP_RUN_START, BACKUP_RUN_RESEND } backup_run_next_t;

// The backup's own process must not call these two while it has the record.
backup_run_state_t backup_run_state(const topology_vars_t *vars);
// Returns the state. For a run that was cut, it writes BACKUP_FAILURE_FILE if that is missing.
backup_run_state_t backup_run_report(const topology_vars_t *vars);

// Writes the record, and returns the file descriptor with its lock; -1: it cannot be written. The
// caller must hold this machine's lock of backups.
int backup_run_begin(const topology_vars_t *vars);
// Removes the record. Call it before the file descriptor is closed.
void backup_run_end(const topology_vars_t *vars);

// Returns what the schedule does. `is_unsent`: the last file or its volumes have not reached the
// hook or the location. That file is sent again, since new ones would push out older backups. Pure.
backup_run_next_t backup_run_next(backup_run_state_t state, bool is_due, bool is_unsent);
