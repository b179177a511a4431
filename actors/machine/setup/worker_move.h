// worker_move - handles a worker that types the line of another cluster than its own.
//
// A worker that kept the files of both clusters' masters would stay in its former cluster. So the
// line is refused while one of its masters runs. Otherwise the worker forgets these masters.
#pragma once
#include "actors/machine/topology/vars.h"

// Returns true if `troupe join` has set this machine up as a worker.
bool worker_move_is_worker(arena_t *arena, const topology_vars_t *vars);
// Returns true if this machine is such a worker, and has recorded another cluster. A restore
// keeps the UID. It is "" if the line has none.
bool worker_move_is_due(arena_t *arena, const topology_vars_t *vars, const char *cluster_uid);
// Returns ERR_CONFLICT if one of its masters runs, other than that at HOST:PORT `master`.
err_t worker_move_check(arena_t *arena, const topology_vars_t *vars, const char *master,
                        why_t *why) MUST_USE;
// Stops Troupe, and removes the files of all other machines and the mark. It can be repeated.
err_t worker_move_leave(arena_t *arena, const topology_vars_t *vars, why_t *why) MUST_USE;
