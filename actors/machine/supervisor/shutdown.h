// shutdown - asks the kubelet of this machine to stop all containers (kubelet_shutdown.c).
#pragma once
#include "actors/machine/topology/topology.h"

// Returns when they have ended. ERR_NOT_FOUND: no node runs here.
err_t shutdown_pods(arena_t *arena, const topology_vars_t *vars, why_t *why) MUST_USE;
// Removes the request. Call it before the kubelet starts.
void shutdown_forget(arena_t *arena, const topology_vars_t *vars);
