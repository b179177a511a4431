// upgrade_network - finds the sites and addresses that 0.4.0 serves, and this release closes or
// routes in another way. Pure.
#pragma once
#include "actors/machine/compare/node_wanted.h"

// Returns a line for each object, with the step that keeps it working; "" if there is none.
//
// `world` is indexed, and has the pods of workloads (workload_pods.h) behind the real ones. The
// ConfigMap of 0.4.0 names no version of the kinds from GATEWAY_API_FIRST_FOREIGN on, so the caller
// finds these by discovery.
const char *upgrade_network_changes(arena_t *arena, const wanted_world_t *world);
