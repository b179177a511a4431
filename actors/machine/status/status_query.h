// status_query - asks the store and the API server, and reads this master's files, for `status`,
// `metrics` and `upgrade`.
#pragma once
#include "actors/machine/admin/store_ops.h"
#include "actors/shared/status/cluster_status.h"

// Fails only if no member of the store answers. Each other source that cannot be read is a
// problem in ret->own. All in the arena.
err_t status_query(const store_ops_t *o, arena_t *arena, cluster_status_t *ret,
                   why_t *why) MUST_USE;
// The same for a command line: it completes o->vars, also for a cluster of `troupe dev`. It fills
// *ret_problems even if it fails.
err_t status_query_problems(store_ops_t *o, arena_t *arena, cluster_status_t *ret,
                            problems_t *ret_problems, why_t *why) MUST_USE;
// Reads only the faults and the actors. status->own needs its arena.
void status_query_actors(client_t *client, arena_t *arena, cluster_status_t *status);
