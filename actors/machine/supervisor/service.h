// service - starts Troupe on this machine so that it also starts with the machine: by systemd where
// that runs, else in the background.
#pragma once
#include "actors/machine/supervisor/cluster.h"

// CONFIG/topology.yaml, anew if something runs already. Returns when it serves and its node is
// registered. ERR_TIMEOUT: it runs, but does not serve after three minutes.
err_t service_start(const topology_vars_t *vars, why_t *why) MUST_USE;
// The same for any topology that the data folder's last start names. With `enables` false, systemd
// starts it only if the unit is enabled already.
err_t service_start_topology(const topology_vars_t *vars, const char *topology, bool enables,
                             why_t *why) MUST_USE;
// Stops it, and kills it after `wait_s`. Containers continue to run.
err_t service_stop_within(const topology_vars_t *vars, int64_t wait_s, why_t *why) MUST_USE;
constexpr int64_t SERVICE_STOP_WAIT_S = 30;
err_t service_stop(const topology_vars_t *vars, why_t *why) MUST_USE; // within that time
// Stops it, and systemd starts it no more. Removes the unit if service_start has written it.
err_t service_remove(const topology_vars_t *vars, why_t *why) MUST_USE;
bool service_runs(const topology_vars_t *vars);
// Does it run, and has the last service_start succeeded?
bool service_has_started(const topology_vars_t *vars);

// Does systemd's unit do this start in the background? It does if it is enabled and the command has
// no options that the unit lacks; in that last case a note is printed.
bool service_is_by_unit(const cluster_options_t *o);
// Starts the unit, and returns as `troupe up -d` does without it.
err_t service_up(arena_t *arena, const cluster_options_t *o, why_t *why) MUST_USE;
// Stops a unit whose start waits (start_wait.h). It would take over after a start without the unit.
err_t service_end_wait(arena_t *arena, const topology_vars_t *vars, why_t *why) MUST_USE;
