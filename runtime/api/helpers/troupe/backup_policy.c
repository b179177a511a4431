#include "runtime/api/helpers/troupe/backup_policy.h"
#include "runtime/base/text.h"
#include "runtime/format/duration.h"

backup_policy_retention_t backup_policy_retention(const Operations__BackupPolicySpec *spec) {
    return (backup_policy_retention_t){{{.field = "keep", .value = spec->keep},
                                        {.field = "keepDaily", .value = spec->keepdaily},
                                        {.field = "keepWeekly", .value = spec->keepweekly},
                                        {.field = "keepMonthly", .value = spec->keepmonthly},
                                        {.field = "keepDeleted", .value = spec->keepdeleted}}};
}

int64_t backup_policy_interval_ms(const Operations__BackupPolicySpec *spec) {
    const char *text = or_empty(spec->interval);
    int64_t nanos;
    return duration_parse(text, strlen(text), &nanos) || nanos < 0 ? -1 : nanos / 1000 / 1000;
}

int64_t backup_policy_number(const Operations__BackupPolicy *policy, const char *key) {
    return policy ? strtoll(or_empty(object_annotation(&policy->base, key)), nullptr, 10) : 0;
}

bool backup_policy_is_held(const Operations__BackupPolicy *policy) {
    const int64_t restored = backup_policy_number(policy, BACKUP_POLICY_RESTORED);
    return restored && restored != backup_policy_number(policy, BACKUP_POLICY_RESUMED);
}

static int64_t policy_offset_ms(const void *zone, int64_t wall_ms) {
    return time_zone_offset_s(zone, wall_ms / 1000) * INT64_C(1000);
}

backup_schedule_t backup_policy_schedule(const Operations__BackupPolicy *policy,
                                         const time_zone_t *zone, int64_t now_wall_ms) {
    const Operations__BackupPolicySpec *spec = policy->spec;
    const bool is_off = spec->suspend || backup_policy_is_held(policy);
    const int64_t interval_ms = backup_policy_interval_ms(spec);
    return (backup_schedule_t){.interval_ms = is_off || interval_ms < 0 ? 0 : interval_ms,
                               .hour = spec->has_hour ? spec->hour : BACKUP_ANY_HOUR,
                               .now_wall_ms = now_wall_ms,
                               .utc_offset_ms = policy_offset_ms,
                               .zone = zone};
}
