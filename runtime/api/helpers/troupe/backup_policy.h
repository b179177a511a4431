// backup_policy - the names in the cluster's one BackupPolicy, and its numbers. Pure.
#pragma once
#include "runtime/api/helpers/troupe/backup_schedule.h"
#include "runtime/api/kinds.h"
#include "runtime/format/time_zone.h"
#include "troupe/operations.pb-c.h"

#define BACKUP_POLICY_NAME       "cluster"
// Annotations that a master sets from the set-up of backups:
#define BACKUP_POLICY_REPOSITORY "troupe.io/repository"      // its address, without a password
#define BACKUP_POLICY_PLACE      "troupe.io/backup-location" // a hash of that, as Backups have it
#define BACKUP_POLICY_SET_UP     "troupe.io/set-up"          // what was last taken from it, as JSON
// The number of the last hold (actors/machine/backup/backup_hold.h), and of the last one that has
// ended. No update lowers them, so an older manifest ends no hold.
#define BACKUP_POLICY_RESTORED   "troupe.io/restored"
#define BACKUP_POLICY_RESUMED    "troupe.io/resumed"

constexpr int32_t BACKUP_POLICY_KEEP_MAX = 10000;

typedef struct {
    const char *field;
    int32_t value;
} backup_policy_number_t;

typedef struct {
    backup_policy_number_t at[5];
} backup_policy_retention_t;

backup_policy_retention_t backup_policy_retention(const Operations__BackupPolicySpec *spec);
int64_t backup_policy_interval_ms(const Operations__BackupPolicySpec *spec); // -1: it is invalid
// `policy` may be NULL in these two. The first returns one of those two annotations, or 0.
int64_t backup_policy_number(const Operations__BackupPolicy *policy, const char *key);
bool backup_policy_is_held(const Operations__BackupPolicy *policy);
// Its interval is 0 while the policy is suspended or held. `zone` is that of the spec; NULL: UTC.
backup_schedule_t backup_policy_schedule(const Operations__BackupPolicy *policy,
                                         const time_zone_t *zone, int64_t now_wall_ms);
