// When backups are due on virtual time, and which master sends them.
#include "actors/shared/operations/backup_schedule.h"
#include "actors/shared/steps/step_result.h"
#include "runtime/api/message/msg.h"
#include <criterion/criterion.h>

#define MINUTE INT64_C(60000)
#define HOUR   (60 * MINUTE)
#define DAY    (24 * HOUR)
#define START  (20000 * DAY) // midnight in UTC

static arena_t arena;
static void tear_down(void) { arena_done(&arena); }
TestSuite(backup_schedule, .fini = tear_down);

// As in Berlin: on day 10, 2:00 becomes 3:00. On day 20, 3:00 becomes 2:00.
static int64_t berlin(int64_t wall_ms) {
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
        const backup_config_t config = {.interval_ms = DAY, .hour = hour};
        for (int64_t now = START; now < START + 30 * DAY; now += 10 * MINUTE) {
            if (due_in(daily(hour, now), last)) continue;
            const int64_t wanted_hour = day == 10 ? 3 : hour;
            cr_assert_eq(now + berlin(now), START + day * DAY + wanted_hour * HOUR, "day %d",
                         (int)day);
            cr_assert_leq(now - last, backup_schedule_gap_ms(&config));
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

// ---- which master -------------------------------------------------------------------------------
#define THREE (START + DAY + 2 * HOUR)

static operation_t *backup(const char *node, int64_t wall_ms, const char *phase,
                           const char *place) {
    operation_t *op = msg_new(&arena, &operations__backup__descriptor);
    Operations__BackupSpec *spec = msg_new(&arena, &operations__backup_spec__descriptor);
    Operations__OperationStep *step = msg_new(&arena, &operations__operation_step__descriptor);
    object_meta(&arena, &op->base)->creationtimestamp = time_new(&arena, wall_ms);
    op->metadata->name = node;
    spec->localonly = !*place;
    op->spec = &spec->base;
    op->status = msg_new(&arena, &operations__operation_status__descriptor);
    op->status->node = node;
    op->status->phase = phase;
    if (!has_suffix(phase, "ing")) op->status->completiontime = time_new(&arena, wall_ms);
    op->status->steps = arena_dup(&arena, &step, sizeof(void *));
    op->status->n_steps = 1;
    step->result = msg_new(&arena, &operations__step_result__descriptor);
    STEP_RESULT_EDIT(&arena, step->result, write)->repository = place;
    return op;
}

// The master m2 decides a minute after three.
static int turn(const operation_t *op, int64_t file_wall_ms, int64_t sent_wall_ms, bool repeats) {
    const backup_schedule_t s = daily(3, THREE + MINUTE);
    const backup_turn_view_t view = {.node = "m2",
                                     .place = "here",
                                     .file_wall_ms = file_wall_ms,
                                     .sent_wall_ms = sent_wall_ms,
                                     .repeats = repeats,
                                     .backups = &op,
                                     .backups_len = op != NULL};
    return backup_schedule_turn(&s, &view).action;
}

Test(backup_schedule, a_master_sends_unless_another_one_does_or_has_done_so)
{
    static const struct {
        int64_t wall_ms;
        const char *phase, *place;
        bool sends;
    } rows[] = {{THREE, "Succeeded", "here", false},
                {THREE, "Sending", "here", false},
                {THREE + 5 * MINUTE, "Succeeded", "here", false},
                {THREE + 9 * DAY, "Succeeded", "here", true},
                {THREE - MINUTE, "Succeeded", "here", true},
                {THREE - DAY, "Copying", "here", true},
                {THREE, "Failed", "here", true},
                {THREE, "Cancelled", "here", true},
                {THREE, "Succeeded", "elsewhere", true},
                {THREE, "Writing", "", true}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const operation_t *op = backup("m1", rows[i].wall_ms, rows[i].phase, rows[i].place);
        cr_expect_eq(turn(op, THREE - DAY, THREE - DAY, false),
                     rows[i].sends ? BACKUP_TURN_SEND : BACKUP_TURN_LOCAL, "row %zu", i);
        cr_expect_eq(turn(op, THREE, THREE - DAY, false),
                     rows[i].sends ? BACKUP_TURN_SEND : BACKUP_TURN_NONE, "row %zu", i);
    }
}

Test(backup_schedule, a_failure_makes_no_further_backups_without_end)
{
    operation_t *op = backup("m1", THREE, "Failed", "here");
    cr_expect_eq(turn(op, THREE, THREE, false), BACKUP_TURN_NONE, "it has tried itself");
    cr_expect_eq(turn(NULL, THREE, THREE, false), BACKUP_TURN_NONE, "the objects are deleted");
    op->status->n_volumes = 1;
    cr_expect_eq(turn(op, THREE, 0, false), BACKUP_TURN_NONE, "only a volume has failed");
}

Test(backup_schedule, a_repetition_sends_only_a_file_that_was_meant_for_the_location)
{
    cr_expect_eq(turn(backup("m2", THREE, "Failed", ""), THREE, THREE, true), BACKUP_TURN_LOCAL);
    cr_expect_eq(turn(backup("m2", THREE, "Failed", "here"), THREE, THREE, true), BACKUP_TURN_SEND);
    cr_expect_eq(turn(backup("m1", THREE, "Failed", ""), THREE, THREE, true), BACKUP_TURN_SEND);
}
