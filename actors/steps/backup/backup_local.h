// backup_local - writes this master's file and runs its hook, without an object and without the
// backup repository. So it also works while the store refuses writes.
#pragma once
#include "actors/machine/topology/vars.h"

typedef enum {
    BACKUP_LOCAL_TYPED,
    BACKUP_LOCAL_SCHEDULED,
    BACKUP_LOCAL_HOOK, // it only repeats the hook with the last file
} backup_local_t;

// Records the outcome for `troupe status`. *ret_summary is in the arena, and may be "".
[[nodiscard]] err_t backup_local_run(arena_t *arena, const topology_vars_t *vars,
                                     backup_local_t kind, const char **ret_summary, why_t *why);
