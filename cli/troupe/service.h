// service - starts Troupe on this machine so that it also starts with the machine: by systemd where
// that runs, else in the background.
#pragma once
#include "cli/troupe/topology.h"

// CONFIG/topology.yaml, anew if something runs already. Returns when it serves, or says after ten
// seconds that it does not yet.
err_t service_start(const topology_vars_t *vars, why_t *why) MUST_USE;
// Stops it, and systemd starts it no more. Removes the unit if service_start has written it.
err_t service_remove(const topology_vars_t *vars, why_t *why) MUST_USE;
bool service_runs(const topology_vars_t *vars);
