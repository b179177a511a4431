// backup_schedule - decides when a backup is due, and which master sends it. Pure.
//
// With backupHour, the local time is cut into intervals that begin at that hour. A backup is due if
// the last one lies in an earlier interval, so a machine that was off catches up once.
//
// With the cluster's location, the same rule is applied twice: to the master's last file, and to
// the last backup that any master has sent. The Backup objects show the second one.
#pragma once
#include "actors/machine/settings/backup_options.h"
#include "runtime/api/helpers/troupe/operation.h"

typedef struct {
    int64_t interval_ms, hour; // as in backup_config_t; the interval is not 0
    int64_t now_wall_ms;
    int64_t (*utc_offset_ms)(int64_t wall_ms); // gives the time zone at that moment
} backup_schedule_t;

// Returns the time until the next backup; 0: it is due. `last_wall_ms` 0: there was none.
int64_t backup_schedule_due_in_ms(const backup_schedule_t *schedule, int64_t last_wall_ms);
// Returns the longest regular time between two backups; 0: none is scheduled.
int64_t backup_schedule_gap_ms(const backup_config_t *config);

typedef struct {
    const char *node, *place; // this master; volume_coverage_place of the cluster's location
    int64_t file_wall_ms;     // the time of its last file; 0: none
    int64_t sent_wall_ms;     // its last attempt to send, or the last success that it has seen
    bool repeats;             // its last file lacks the hook or the location
    const operation_t *const *backups;
    size_t backups_len;
} backup_turn_view_t;

typedef struct {
    enum { BACKUP_TURN_NONE, BACKUP_TURN_LOCAL, BACKUP_TURN_SEND } action;
    int64_t sent_wall_ms; // that of the view, or a later success of any master
} backup_turn_t;

backup_turn_t backup_schedule_turn(const backup_schedule_t *schedule,
                                   const backup_turn_view_t *view);
