#include "actors/machine/backup/backup_schedule.h"
#include "actors/machine/backup/backup_folder.h"
#include "actors/shared/steps/step_result.h"

enum { HOUR_MS = 3600 * 1000, CLOCK_SKEW_MS = HOUR_MS };

// ---- when ---------------------------------------------------------------------------------------
// Counts local time from the hour, two days before 1970, so that it is never negative.
static int64_t schedule_local_ms(const backup_schedule_t *s, int64_t wall_ms) {
    return wall_ms + s->utc_offset_ms(wall_ms) + (2 * 24 - s->hour) * HOUR_MS;
}

int64_t backup_schedule_due_in_ms(const backup_schedule_t *s, int64_t last_wall_ms) {
    assert(s->interval_ms > 0);
    if (s->hour == BACKUP_ANY_HOUR || !last_wall_ms || last_wall_ms > s->now_wall_ms)
        return backup_due_in_ms(last_wall_ms, s->interval_ms, s->now_wall_ms);
    const int64_t next_ms =
        (schedule_local_ms(s, last_wall_ms) / s->interval_ms + 1) * s->interval_ms;
    const int64_t left_ms = next_ms - schedule_local_ms(s, s->now_wall_ms);
    return left_ms > 0 ? left_ms : 0;
}

// The day on which summer time ends has 25 hours.
int64_t backup_schedule_gap_ms(const backup_config_t *config) {
    const bool follows_local_time = config->interval_ms && config->hour != BACKUP_ANY_HOUR;
    return config->interval_ms + (follows_local_time ? HOUR_MS : 0);
}

// ---- which master -------------------------------------------------------------------------------
static const Operations__BackupSpec *schedule_spec(const operation_t *op) {
    return (const Operations__BackupSpec *)op->spec;
}

// Another master's clock may be a little ahead.
static int64_t schedule_created_ms(const backup_schedule_t *s, const operation_t *op) {
    const int64_t wall_ms = time_wall_ms(op->metadata->creationtimestamp);
    const bool is_ahead = wall_ms > s->now_wall_ms && wall_ms <= s->now_wall_ms + CLOCK_SKEW_MS;
    return is_ahead ? s->now_wall_ms : wall_ms;
}

// A volume that fails would fail for another master, too.
static bool schedule_has_sent(const operation_t *op, const char *place) {
    const Operations__OperationStatus *status = operation_status(op);
    const Operations__StepResult *file = status->n_steps ? status->steps[0]->result : NULL;
    if (!file || !streq(or_empty(STEP_RESULT(file, write).repository), place)) return false;
    return streq(operation_phase(op), OPERATION_SUCCEEDED) ||
           (streq(operation_phase(op), OPERATION_FAILED) && status->n_volumes);
}

// Returns true if this master's last file was never meant for the location.
static bool schedule_has_local_file(const backup_turn_view_t *view) {
    const operation_t *last = NULL;
    for (size_t i = 0; i < view->backups_len; i++) {
        const operation_t *op = view->backups[i];
        if (streq(or_empty(operation_status(op)->node), view->node) && operation_has_ended(op) &&
            !schedule_spec(op)->verifyonly && (!last || operation_is_later(op, last)))
            last = op;
    }
    return last && schedule_spec(last)->localonly;
}

backup_turn_t backup_schedule_turn(const backup_schedule_t *s, const backup_turn_view_t *view) {
    backup_turn_t turn = {.sent_wall_ms = view->sent_wall_ms};
    if (view->repeats) {
        turn.action = schedule_has_local_file(view) ? BACKUP_TURN_LOCAL : BACKUP_TURN_SEND;
        return turn;
    }
    bool is_sending = false;
    if (turn.sent_wall_ms > s->now_wall_ms) turn.sent_wall_ms = 0; // the clock was set back
    for (size_t i = 0; i < view->backups_len; i++) {
        const operation_t *op = view->backups[i];
        const int64_t created_ms = schedule_created_ms(s, op);
        if (schedule_spec(op)->localonly || schedule_spec(op)->reusefile ||
            schedule_spec(op)->verifyonly || !backup_schedule_due_in_ms(s, created_ms))
            continue;
        is_sending |= !operation_has_ended(op);
        if (schedule_has_sent(op, view->place) && created_ms > turn.sent_wall_ms)
            turn.sent_wall_ms = created_ms;
    }
    if (!is_sending && !backup_schedule_due_in_ms(s, turn.sent_wall_ms))
        turn.action = BACKUP_TURN_SEND;
    else if (!backup_schedule_due_in_ms(s, view->file_wall_ms))
        turn.action = BACKUP_TURN_LOCAL;
    return turn;
}
