// backup_file - a master's steps of a backup: the file, the backup repository, the hook, the
// outcome.
#pragma once
#include "actors/machine/admin/store_ops.h"
#include "actors/shared/operations/node_step.h"

// Does one of the steps WRITE_BACKUP to VERIFY_COPIES. It waits while another backup of this master
// is in such a step.
err_t backup_file_step(const node_step_t *step, const topology_vars_t *vars, why_t *why) MUST_USE;
// Writes one file, without hook, retention and repository. *ret_summary is in the arena.
// `waits`: it waits for another backup of this master, and does not fail.
err_t backup_file_write_named(arena_t *arena, const store_ops_t *ops, const char *path, bool waits,
                              const char **ret_summary, why_t *why) MUST_USE;
// Records the outcome of a backup for `troupe status`. `failure` is "" after a success.
void backup_file_record(const topology_vars_t *vars, const char *failure);
