// backup_schedule - decides when a backup is due: that of the cluster, or a master's file. Pure.
//
// With an hour, the local time is cut into intervals that begin at that hour. A backup is due if
// the last one lies in an earlier interval, so a machine that was off catches up once.
#pragma once
#include <stdint.h>

enum { BACKUP_ANY_HOUR = -1 };

typedef struct {
    int64_t interval_ms; // 0: none is scheduled
    int64_t hour;        // BACKUP_ANY_HOUR: only the interval counts
    int64_t now_wall_ms;
    int64_t (*utc_offset_ms)(const void *zone, int64_t wall_ms);
    const void *zone;
} backup_schedule_t;

// Returns the time until the next backup; 0: it is due. `last_wall_ms` 0: there was none.
int64_t backup_schedule_due_in_ms(const backup_schedule_t *schedule, int64_t last_wall_ms);
// Returns whether a backup that was due has not come for an hour. Without a last one it has not.
bool backup_schedule_is_overdue(const backup_schedule_t *schedule, int64_t last_wall_ms);
