// upgrade_check - says what a restart of this machine with this program would do. It changes
// nothing.
#pragma once
#include "actors/machine/admin/store_ops.h"

// ERR_OK: this program would start with the machine's configuration and data. It adds the lines of
// warnings to `warnings`, and the findings that are too long for `why`.
err_t upgrade_check_start(arena_t *arena, const topology_vars_t *vars, text_t *warnings,
                          why_t *why) MUST_USE;
// Fails while a master has an older release, and else prints that the worker may be restarted.
err_t upgrade_check_worker(const topology_t *t, arena_t *arena, why_t *why) MUST_USE;
// Prints that, and whether the cluster can do without this machine now.
err_t upgrade_check_machine(const store_ops_t *o, arena_t *arena, why_t *why) MUST_USE;
