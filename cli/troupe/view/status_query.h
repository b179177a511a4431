// status_query - asks the store and the API server, and reads files, for `status` and `upgrade`.
#pragma once
#include "cli/troupe/admin/store_ops.h"
#include "cli/troupe/view/cluster_status.h"

// Fails only if no member of the store answers. All in the arena.
err_t status_query(const store_ops_t *o, arena_t *arena, cluster_status_t *ret,
                   why_t *why) MUST_USE;
