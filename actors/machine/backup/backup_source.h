// backup_source - records the backup that has given a machine its configuration:
// CONFIG/data-folders/.restored-from. Only `reset --set-aside` removes it. No backup has it.
//
// A master keeps its configuration in a restore. If that is from an earlier backup of the lost
// master, its manifests and settings would silently undo later changes.
#pragma once
#include "actors/machine/topology/vars.h"

// Call it for a machine without a configuration of its own.
err_t backup_source_write(const topology_vars_t *vars, int64_t backup_ms, uint64_t cluster_id,
                          why_t *why) MUST_USE;
err_t backup_source_forget(const topology_vars_t *vars, why_t *why) MUST_USE; // ERR_NOT_FOUND
// Returns ERR_CONFLICT for a backup that is later than the recorded one, unless the restored
// cluster has made it. `cluster_id` is that of the backup.
err_t backup_source_check(const topology_vars_t *vars, int64_t backup_ms, uint64_t cluster_id,
                          why_t *why) MUST_USE;
