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

bool backup_policy_is_held(const Operations__BackupPolicy *policy) {
    return policy && policy->spec->suspend &&
           streq(or_empty(object_annotation(&policy->base, BACKUP_POLICY_RESTORED)), "true");
}
