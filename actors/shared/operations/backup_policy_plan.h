// backup_policy_plan - decides the status of the BackupPolicy from the Backups, and when the next
// one begins. Pure.
//
// Each Backup that goes to the policy's repository counts, also a typed one. The status outlasts
// the objects, of which only the last few stay. A Backup that has not stored its objects there is
// repeated, after ten minutes at first. One whose volumes have failed is not, since they would fail
// again.
#pragma once
#include "actors/shared/operations/operation_view.h"
#include "runtime/api/helpers/troupe/backup_policy.h"

typedef struct {
    arena_t *arena;
    const Operations__BackupPolicy *policy;
    const time_zone_t *zone; // that of its spec
    object_list_t backups;
    int64_t now_wall_ms;
    // Since this leader has first seen the policy. Nodes need time after a boot, and a restore to
    // hold the policy.
    int64_t known_ms;
} backup_policy_view_t;

typedef struct {
    const Operations__BackupPolicyStatus *status; // to store; NULL: it has not changed
    const Operations__Backup *backup;             // to create, or NULL
    int64_t again_ms;                             // 0: only after a change
} backup_policy_plan_t;

backup_policy_plan_t backup_policy_plan(const backup_policy_view_t *view);
// Returns when the retention's field has got its present value, or 0 if that is not known.
int64_t backup_policy_plan_changed_ms(const Operations__BackupPolicy *policy,
                                      backup_policy_number_t number);
