// shutdown - asks the kubelet of this machine to stop all containers (kubelet_shutdown.c).
#pragma once
#include "actors/machine/topology/topology.h"

// Returns when they have ended. ERR_NOT_FOUND: no node runs here.
err_t shutdown_pods(arena_t *arena, const topology_vars_t *vars, why_t *why) MUST_USE;
// Syncs the sized volumes. They stay mounted, and a copy of their files must have the last writes.
void shutdown_sync_volumes(arena_t *arena, const char *data);
// Removes the request. Call it before the kubelet starts.
void shutdown_forget(arena_t *arena, const topology_vars_t *vars);
