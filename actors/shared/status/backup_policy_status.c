#include "actors/shared/status/backup_policy_status.h"
#include "actors/shared/problems/problem_table.h"
#include "runtime/api/helpers/troupe/operation.h"
#include "runtime/api/print/table.h"

static const Operations__BackupPolicyStatus *status_of(const Operations__BackupPolicy *policy) {
    static const Operations__BackupPolicyStatus none = {};
    return policy->status ? policy->status : &none;
}

bool backup_policy_status_has_failed(const Operations__BackupPolicy *policy) {
    const Operations__BackupOutcome *last = status_of(policy)->last;
    return last && !streq(or_empty(last->phase), OPERATION_SUCCEEDED);
}

void backup_policy_status_find_problems(const Operations__BackupPolicy *policy, bool copies_explain,
                                        int64_t now_wall_ms, problems_t *out) {
    const Operations__BackupPolicyStatus *s = status_of(policy);
    const char *node = s->last && !is_empty(s->last->node) ? s->last->node : BACKUP_POLICY_NAME;
    const backup_schedule_t schedule = backup_policy_schedule(policy, nullptr, now_wall_ms);
    const Meta__Time *since =
        s->lastsenttime ? s->lastsenttime : policy->metadata->creationtimestamp;
    if (backup_policy_is_held(policy))
        PROBLEMS_REPORT(out, PROBLEM_BACKUPS_HELD);
    else if (policy->spec->suspend)
        PROBLEMS_REPORT(out, PROBLEM_BACKUPS_SUSPENDED);
    if (s->last && backup_policy_status_has_failed(policy)) {
        if (!(s->last->lackscopies && copies_explain))
            PROBLEMS_REPORT(out, PROBLEM_BACKUP_FAILED, .name = node,
                            .cause = or_empty(s->last->message));
    } else if (backup_schedule_is_overdue(&schedule, time_wall_ms(since))) {
        PROBLEMS_REPORT(out, PROBLEM_BACKUP_OVERDUE, .name = node);
    }
}

const char *backup_policy_status_describe(arena_t *arena, const Operations__BackupPolicy *policy,
                                          int64_t now_wall_ms) {
    const int64_t sent_ms = time_wall_ms(status_of(policy)->lastsenttime);
    const char *repository =
        problem_escape(arena, or_empty(object_annotation(&policy->base, BACKUP_POLICY_REPOSITORY)));
    if (!sent_ms) return arena_printf(arena, "none yet in %s", repository);
    return arena_printf(arena, "%s old, in %s",
                        human_duration(arena, now_wall_ms > sent_ms ? now_wall_ms - sent_ms : 0),
                        repository);
}
