#include "runtime/api/helpers/troupe/backup_schedule.h"
#include <assert.h>

constexpr int64_t SCHEDULE_HOUR_MS = INT64_C(3600) * 1000;

// Counts local time from the hour, two days before 1970, so that it is never negative.
static int64_t schedule_local_ms(const backup_schedule_t *s, int64_t wall_ms) {
    return wall_ms + s->utc_offset_ms(s->zone, wall_ms) + (48 - s->hour) * SCHEDULE_HOUR_MS;
}

int64_t backup_schedule_due_in_ms(const backup_schedule_t *s, int64_t last_wall_ms) {
    assert(s->interval_ms > 0);
    if (!last_wall_ms || last_wall_ms > s->now_wall_ms) return 0; // the clock was set back
    int64_t left_ms = last_wall_ms + s->interval_ms - s->now_wall_ms;
    if (s->hour != BACKUP_ANY_HOUR)
        left_ms = (schedule_local_ms(s, last_wall_ms) / s->interval_ms + 1) * s->interval_ms -
                  schedule_local_ms(s, s->now_wall_ms);
    return left_ms > 0 ? left_ms : 0;
}

// The day on which summer time ends has 25 hours.
bool backup_schedule_is_overdue(const backup_schedule_t *s, int64_t last_wall_ms) {
    const int64_t late_ms = (s->hour == BACKUP_ANY_HOUR ? 1 : 2) * SCHEDULE_HOUR_MS;
    return s->interval_ms && last_wall_ms &&
           s->now_wall_ms - last_wall_ms > s->interval_ms + late_ms;
}
