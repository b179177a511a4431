// backuppolicy - the kind BackupPolicy: the schedule, retention and outcome of a cluster's backups.
#include "runtime/api/helpers/troupe/backup_policy.h"
#include "runtime/api/helpers/troupe/operation.h"
#include "runtime/api/kinds/kind.h"
#include "runtime/format/time_zone.h"

// ---- preparation --------------------------------------------------------------------------------
static void backuppolicy_prepare_create(arena_t *arena, ProtobufCMessage *obj) {
    plain_prepare_create(arena, obj);
    ((Operations__BackupPolicy *)obj)->status = nullptr;
}

// `kubectl replace` would drop these, and a manifest may have older ones.
static void backuppolicy_prepare_update(arena_t *arena, ProtobufCMessage *obj,
                                        const ProtobufCMessage *old) {
    static const char *const kept[] = {BACKUP_POLICY_REPOSITORY, BACKUP_POLICY_PLACE,
                                       BACKUP_POLICY_SET_UP};
    static const char *const growing[] = {BACKUP_POLICY_RESTORED, BACKUP_POLICY_RESUMED};
    keep_status(arena, obj, old);
    for (size_t i = 0; i < LENGTH_OF(kept); i++)
        if (object_annotation(old, kept[i]) && !object_annotation(obj, kept[i]))
            object_set_annotation(arena, obj, kept[i], object_annotation(old, kept[i]));
    for (size_t i = 0; i < LENGTH_OF(growing); i++)
        if (object_annotation(old, growing[i]) &&
            backup_policy_number((const void *)obj, growing[i]) <
                backup_policy_number((const void *)old, growing[i]))
            object_set_annotation(arena, obj, growing[i], object_annotation(old, growing[i]));
}

// ---- validation ---------------------------------------------------------------------------------
// A zone that the server knew when it was set stays.
static void backuppolicy_check_zone(const Operations__BackupPolicySpec *spec,
                                    const Operations__BackupPolicy *old, field_errors_t *e) {
    const char *name = or_empty(spec->timezone);
    const time_zone_t *zone;
    why_t why;
    if (old && streq(name, or_empty(old->spec->timezone))) return;
    if (time_zone_load(e->arena, name, &zone, &why))
        tell_invalid(e, PATH(PATH(ROOT, "spec"), "timeZone"), name, "unknown time zone");
}

// The retention has no defaults, since a missing number would delete backups.
static void backuppolicy_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                  field_errors_t *e) {
    const Operations__BackupPolicy *policy = (const Operations__BackupPolicy *)obj;
    const Operations__BackupPolicySpec *spec = policy->spec;
    const path_t *path = PATH(ROOT, "spec");
    const char *name = or_empty(object_meta_read(obj)->name);
    check_meta(e, obj, old, false, rule_dns_subdomain);
    if (!streq(name, BACKUP_POLICY_NAME))
        tell_invalid(e, PATH(PATH(ROOT, "metadata"), "name"), name,
                     "must be \"" BACKUP_POLICY_NAME "\"");
    if (!object_annotation(obj, BACKUP_POLICY_PLACE))
        tell_forbidden(e, PATH(ROOT, "metadata"), "`sudo troupe backup --set-up` makes the policy");
    if (backup_policy_interval_ms(spec) < 0)
        tell_invalid(e, PATH(path, "interval"), or_empty(spec->interval),
                     "must be a duration such as 24h, or 0s");
    if (spec->has_hour && (spec->hour < 0 || spec->hour > 23))
        tell_invalid_int(e, PATH(path, "hour"), spec->hour, "must be between 0 and 23");
    backuppolicy_check_zone(spec, (const Operations__BackupPolicy *)old, e);
    const backup_policy_retention_t numbers = backup_policy_retention(spec);
    const bool is_given[] = {spec->has_keep, spec->has_keepdaily, spec->has_keepweekly,
                             spec->has_keepmonthly, spec->has_keepdeleted};
    static_assert(LENGTH_OF(is_given) == LENGTH_OF(numbers.at));
    for (size_t i = 0; i < LENGTH_OF(numbers.at); i++) {
        const backup_policy_number_t n = numbers.at[i];
        if (!is_given[i])
            tell_required(e, PATH(path, n.field), "");
        else if (n.value < (i ? 0 : 1) || n.value > BACKUP_POLICY_KEEP_MAX)
            tell_invalid_int(e, PATH(path, n.field), n.value,
                             i ? "must be between 0 and 10000" : "must be between 1 and 10000");
    }
}

// ---- the row ------------------------------------------------------------------------------------
CELL(policy_repository, Operations__BackupPolicy) {
    return or_none(object_annotation(&o->base, BACKUP_POLICY_REPOSITORY));
}
CELL(policy_times, Operations__BackupPolicy) {
    if (!o->spec) return nullptr;
    if (backup_policy_is_held(o)) return "held since a restore";
    if (o->spec->suspend) return "suspended";
    if (!o->spec->has_hour) return or_empty(o->spec->interval);
    return arena_printf(a, "%s from %d:00 %s", or_empty(o->spec->interval), o->spec->hour,
                        is_empty(o->spec->timezone) ? "UTC" : o->spec->timezone);
}
CELL(policy_last, Operations__BackupPolicy) {
    return or_none(o->status && o->status->last ? o->status->last->phase : nullptr);
}

static const column_t backuppolicy_columns[] = {
    COLUMN_NAME,
    {"Repository", "Where the backups go.", 0, policy_repository},
    {"Schedule", "When they are made.", 0, policy_times},
    {"Last", "How the last one has ended.", 0, policy_last},
    COLUMN_AGE,
    COLUMNS_END,
};

const kind_t backuppolicy_kind = {
    .group = OPERATION_GROUP,
    .version = "v1",
    .name = "BackupPolicy",
    .plural = "backuppolicies",
    .singular = "backuppolicy",
    .verbs = ALL_VERBS,
    .strategy = WITH_STATUS,
    .subresources = with_status,
    .type = &operations__backup_policy__descriptor,
    .list_type = &operations__backup_policy_list__descriptor,
    .storage_prefix = OPERATION_GROUP "/backuppolicies",
    .columns = backuppolicy_columns,
    .defaults = spec_defaults,
    .prepare_create = backuppolicy_prepare_create,
    .prepare_update = backuppolicy_prepare_update,
    .prepare_status = keep_spec,
    .validate = backuppolicy_validate,
    .validate_status = backuppolicy_validate,
};
