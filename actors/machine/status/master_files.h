// master_files - finds the problems in this master's own files: keys, settings, backups, and the
// reports of its jobs in the run folder.
#pragma once
#include "actors/machine/admin/store_ops.h"
#include "actors/shared/status/cluster_status.h"

// Appends to status->own, and sets the fields about backups and lost members. It needs the store,
// the machines and the volumes of `status`.
void master_files_read(const store_ops_t *o, arena_t *arena, cluster_status_t *status);
// Replaces `why` if a start was refused for a lost file. That leaves no socket, and "start it"
// would be wrong advice.
void master_files_explain_refusal(arena_t *arena, const topology_vars_t *vars, err_t err,
                                  why_t *why);
