// When backups are due on virtual time.
#include "runtime/api/helpers/troupe/backup_schedule.h"
#include <criterion/criterion.h>

#define MINUTE INT64_C(60000)
#define HOUR   (60 * MINUTE)
#define DAY    (24 * HOUR)
#define START  (20000 * DAY) // midnight in UTC

// As in Berlin: on day 10, 2:00 becomes 3:00. On day 20, 3:00 becomes 2:00.
static int64_t berlin(const void *zone, int64_t wall_ms) {
    return wall_ms >= START + 10 * DAY + HOUR && wall_ms < START + 20 * DAY + HOUR ? 2 * HOUR
                                                                                   : HOUR;
}

static backup_schedule_t daily(int64_t hour, int64_t now_wall_ms) {
    return (backup_schedule_t){
        .interval_ms = DAY, .hour = hour, .now_wall_ms = now_wall_ms, .utc_offset_ms = berlin};
}

static int64_t due_in(backup_schedule_t s, int64_t last_wall_ms) {
    return backup_schedule_due_in_ms(&s, last_wall_ms);
}

Test(backup_schedule, each_day_has_one_backup_also_when_summer_time_begins_and_ends)
{
    for (int64_t hour = 2; hour <= 3; hour++) {
        int64_t last = START - HOUR, day = 0;
        for (int64_t now = START; now < START + 30 * DAY; now += 10 * MINUTE) {
            if (due_in(daily(hour, now), last)) continue;
            const int64_t wanted_hour = day == 10 ? 3 : hour;
            cr_assert_eq(now + berlin(nullptr, now), START + day * DAY + wanted_hour * HOUR,
                         "day %d", (int)day);
            const backup_schedule_t s = daily(hour, now + HOUR);
            cr_assert_not(backup_schedule_is_overdue(&s, last));
            last = now;
            day++;
        }
        cr_expect_eq(day, 30);
    }
}

Test(backup_schedule, a_machine_that_was_off_catches_up_once_and_returns_to_the_hour)
{
    const int64_t evening = START + 3 * DAY + 19 * HOUR;
    cr_expect_eq(due_in(daily(3, evening), START + 2 * HOUR), 0);
    cr_expect_eq(due_in(daily(3, evening), evening), 7 * HOUR);
    cr_expect_eq(due_in(daily(BACKUP_ANY_HOUR, evening), evening), DAY);
    cr_expect_eq(due_in(daily(3, evening), 0), 0);
}

Test(backup_schedule, a_clock_that_jumps_costs_one_backup)
{
    cr_expect_eq(due_in(daily(3, START + 400 * DAY), START), 0);
    cr_expect_eq(due_in(daily(3, START), START + 400 * DAY), 0);
    cr_expect_eq(due_in(daily(23, 2000), 1000), 22 * HOUR - 2000, "a clock that is not set");
}

Test(backup_schedule, a_shorter_interval_counts_from_the_hour)
{
    backup_schedule_t s = daily(3, START + 3 * HOUR);
    s.interval_ms = 6 * HOUR;
    cr_expect_eq(due_in(s, START + 2 * HOUR), 5 * HOUR);
}

Test(backup_schedule, a_backup_is_overdue_an_hour_after_its_time)
{
    backup_schedule_t s = daily(BACKUP_ANY_HOUR, START);
    cr_expect(backup_schedule_is_overdue(&s, START - 26 * HOUR));
    cr_expect_not(backup_schedule_is_overdue(&s, START - 25 * HOUR));
    cr_expect_not(backup_schedule_is_overdue(&s, 0), "a new cluster has none yet");
    s.interval_ms = 0;
    cr_expect_not(backup_schedule_is_overdue(&s, START - 26 * HOUR), "the schedule is off");
}
