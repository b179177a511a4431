#include "actors/shared/operations/backup_policy_plan.h"
#include "actors/shared/operations/operation_phases.h"
#include "actors/shared/previous/worded_status.h"
#include "actors/shared/steps/step_result.h"
#include "runtime/api/message/msg.h"
#include <time.h>

constexpr int64_t POLICY_PAUSE_MS = INT64_C(10) * 60 * 1000;
constexpr int64_t POLICY_SKEW_MS = INT64_C(60) * 60 * 1000; // a former leader's clock may be ahead
constexpr int POLICY_DOUBLINGS_MAX = 4;

// ---- the Backups --------------------------------------------------------------------------------
// Returns 0 for a time from a clock that was wrong.
static int64_t policy_time_ms(const backup_policy_view_t *v, const Meta__Time *time) {
    const int64_t wall_ms = time_wall_ms(time);
    return wall_ms > v->now_wall_ms + POLICY_SKEW_MS ? 0 : wall_ms;
}

static const Operations__OperationStep *
policy_step(const backup_policy_view_t *v, const Operations__Backup *backup, step_id_t id) {
    return step_key_find(previous_status_read(v->arena, operation_status((const void *)backup)),
                         STEP_KEY(id));
}

// A Backup of one master that has written no file for the repository is that master's matter.
static bool policy_counts(const backup_policy_view_t *v, const Operations__Backup *backup) {
    const Operations__StepResult *file = step_result(policy_step(v, backup, STEP_ID_WRITE_FILE));
    const char *place = STEP_RESULT(file, write).repository;
    const char *outcome = or_empty(operation_status((const void *)backup)->outcome);
    if (backup->spec->verifyonly || backup->spec->localonly || streq(outcome, OPERATION_ABANDONED))
        return false;
    if (is_empty(place)) return is_empty(backup->spec->node);
    return streq(place, or_empty(object_annotation(&v->policy->base, BACKUP_POLICY_PLACE)));
}

static bool policy_has_sent(const backup_policy_view_t *v, const Operations__Backup *backup) {
    return step_has_succeeded(policy_step(v, backup, STEP_ID_UPLOAD_FILE));
}

static bool policy_is_news(const backup_policy_view_t *v, const Operations__Backup *backup,
                           const Operations__BackupOutcome *last) {
    const int64_t ended_ms = policy_time_ms(v, backup->status->completiontime);
    const int64_t last_ms = last ? policy_time_ms(v, last->completiontime) : 0;
    if (!last_ms || ended_ms != last_ms) return ended_ms > last_ms;
    return strcmp(backup->metadata->name, or_empty(last->name)) > 0;
}

static Operations__BackupOutcome *policy_outcome(const backup_policy_view_t *v,
                                                 const Operations__Backup *backup) {
    const Operations__OperationStatus *s = backup->status;
    Operations__BackupOutcome *o = msg_new(v->arena, &operations__backup_outcome__descriptor);
    const backup_result_t result = backup_result(previous_status_read(v->arena, s));
    o->name = backup->metadata->name;
    o->node = s->node;
    o->phase = result.is_done ? OPERATION_SUCCEEDED : s->phase;
    o->message = result.is_done ? nullptr : s->message;
    o->has_lackscopies = o->lackscopies = result.lacks_copies;
    o->completiontime = s->completiontime;
    return o;
}

// ---- the status ---------------------------------------------------------------------------------
static void policy_take(const backup_policy_view_t *v, const Operations__Backup *backup,
                        Operations__BackupPolicyStatus *s) {
    Meta__Time *began = backup->metadata->creationtimestamp;
    const bool has_sent = policy_has_sent(v, backup);
    if (has_sent && policy_time_ms(v, began) > policy_time_ms(v, s->lastsenttime)) {
        s->lastsenttime = began;
        s->has_failures = s->failures = 0;
    }
    if (!operation_has_ended((const void *)backup) || !policy_is_news(v, backup, s->last)) return;
    s->last = policy_outcome(v, backup);
    if (streq(s->last->phase, OPERATION_SUCCEEDED)) s->lastsuccessfultime = began;
    if (has_sent) return;
    s->has_failures = true;
    s->failures++;
}

static const Operations__RetentionChange *policy_change(const Operations__BackupPolicyStatus *s,
                                                        const char *field) {
    for (size_t i = 0; s && i < s->n_retention; i++)
        if (streq(or_empty(s->retention[i]->field), field)) return s->retention[i];
    return nullptr;
}

int64_t backup_policy_plan_changed_ms(const Operations__BackupPolicy *policy,
                                      backup_policy_number_t number) {
    const Operations__RetentionChange *known = policy_change(policy->status, number.field);
    const char *repository = object_annotation(&policy->base, BACKUP_POLICY_REPOSITORY);
    if (!known || !streq(or_empty(policy->status->repository), or_empty(repository))) return 0;
    return known->value == number.value ? known->timemillis : 0;
}

static void policy_note_retention(const backup_policy_view_t *v,
                                  Operations__BackupPolicyStatus *s) {
    const backup_policy_retention_t numbers = backup_policy_retention(v->policy->spec);
    Operations__RetentionChange **all =
        ARENA_ARRAY(v->arena, Operations__RetentionChange *, LENGTH_OF(numbers.at));
    for (size_t i = 0; i < LENGTH_OF(numbers.at); i++) {
        const Operations__RetentionChange *known = policy_change(s, numbers.at[i].field);
        all[i] = msg_new(v->arena, &operations__retention_change__descriptor);
        all[i]->field = numbers.at[i].field;
        all[i]->value = numbers.at[i].value;
        all[i]->has_value = all[i]->has_timemillis = true;
        if (known)
            all[i]->timemillis = known->value == all[i]->value ? known->timemillis : v->now_wall_ms;
    }
    s->retention = all;
    s->n_retention = LENGTH_OF(numbers.at);
}

// Another repository begins without backups.
static Operations__BackupPolicyStatus *policy_next_status(const backup_policy_view_t *v) {
    const Operations__BackupPolicyStatus *old = v->policy->status;
    const char *repository =
        or_empty(object_annotation(&v->policy->base, BACKUP_POLICY_REPOSITORY));
    Operations__BackupPolicyStatus *s =
        old && streq(or_empty(old->repository), repository)
            ? msg_dup(v->arena, &old->base)
            : msg_new(v->arena, &operations__backup_policy_status__descriptor);
    s->repository = repository;
    for (size_t i = 0; i < v->backups.len; i++)
        if (policy_counts(v, (const void *)v->backups.at[i]))
            policy_take(v, (const void *)v->backups.at[i], s);
    policy_note_retention(v, s);
    return s;
}

// ---- the next Backup ----------------------------------------------------------------------------
static int64_t policy_pause_ms(const backup_schedule_t *schedule, int doublings) {
    const int64_t pause_ms =
        POLICY_PAUSE_MS << (doublings < POLICY_DOUBLINGS_MAX ? doublings : POLICY_DOUBLINGS_MAX);
    return pause_ms < schedule->interval_ms ? pause_ms : schedule->interval_ms;
}

// Returns the time until it is due, or -1 while another one works. One that only waits for a node
// to release something may do so for good.
static int64_t policy_due_in_ms(const backup_policy_view_t *v, const backup_schedule_t *schedule,
                                const Operations__BackupPolicyStatus *s) {
    int64_t last_ms = policy_time_ms(v, s->lastsenttime);
    for (size_t i = 0; i < v->backups.len; i++) {
        const operation_t *op = (const operation_t *)v->backups.at[i];
        const int64_t began_ms = policy_time_ms(v, op->metadata->creationtimestamp);
        if (operation_has_ended(op)) continue;
        if (!streq(operation_phase(op), OPERATION_RELEASING)) return -1;
        if (began_ms > last_ms) last_ms = began_ms;
    }
    if (last_ms > v->now_wall_ms) last_ms = v->now_wall_ms;
    const int64_t due_ms = backup_schedule_due_in_ms(schedule, last_ms);
    int64_t wait_ms = policy_pause_ms(schedule, 0) - v->known_ms;
    if (s->failures > 0 && s->last) {
        const int64_t retry_ms = policy_time_ms(v, s->last->completiontime) +
                                 policy_pause_ms(schedule, s->failures - 1) - v->now_wall_ms;
        if (retry_ms > wait_ms) wait_ms = retry_ms;
    }
    return wait_ms > due_ms ? wait_ms : due_ms;
}

static const Operations__Backup *policy_new_backup(const backup_policy_view_t *v) {
    Operations__Backup *backup = msg_new(v->arena, &operations__backup__descriptor);
    char name[sizeof "schedule-20270104-130000"] = "";
    struct tm utc;
    (void)strftime(name, sizeof name, "schedule-%Y%m%d-%H%M%S",
                   gmtime_r(&(time_t){v->now_wall_ms / 1000}, &utc));
    object_meta(v->arena, &backup->base)->name = arena_strdup(v->arena, name);
    object_set_label(v->arena, &backup->base, OPERATION_CREATOR, "schedule");
    backup->spec = msg_new(v->arena, &operations__backup_spec__descriptor);
    backup->spec->has_scheduled = backup->spec->scheduled = true;
    return backup;
}

// The wall clock may jump during a long wait.
backup_policy_plan_t backup_policy_plan(const backup_policy_view_t *v) {
    const Operations__BackupPolicyStatus *status = policy_next_status(v);
    const backup_schedule_t schedule = backup_policy_schedule(v->policy, v->zone, v->now_wall_ms);
    if (!v->policy->status || !msg_equal(&status->base, &v->policy->status->base))
        return (backup_policy_plan_t){.status = status};
    const int64_t due_ms = schedule.interval_ms ? policy_due_in_ms(v, &schedule, status) : -1;
    if (due_ms < 0) return (backup_policy_plan_t){};
    if (!due_ms) return (backup_policy_plan_t){.backup = policy_new_backup(v)};
    return (backup_policy_plan_t){.again_ms = due_ms < POLICY_PAUSE_MS ? due_ms : POLICY_PAUSE_MS};
}
