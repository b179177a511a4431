// backup_policy_status - what `troupe status`, the metrics and the page say of the BackupPolicy.
// Pure.
#pragma once
#include "actors/shared/problems/problem.h"
#include "runtime/api/helpers/troupe/backup_policy.h"

bool backup_policy_status_has_failed(const Operations__BackupPolicy *policy); // its last backup
// `copies_explain`: other problems say why copies of volumes have failed.
void backup_policy_status_find_problems(const Operations__BackupPolicy *policy, bool copies_explain,
                                        int64_t now_wall_ms, problems_t *out);
const char *backup_policy_status_describe(arena_t *arena, const Operations__BackupPolicy *policy,
                                          int64_t now_wall_ms);
