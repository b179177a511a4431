// check_host - checks this machine for a topology that does not run yet
// (actors/shared/host/host_check.h).
#pragma once
#include "actors/machine/topology/topology.h"
#include "actors/shared/host/host_check.h"

// Appends what the topology's node would find. A topology without a real node has no findings.
void check_host(arena_t *arena, const topology_t *t, host_findings_t *findings);
// ERR_CONFLICT: a range that this topology defines overlaps a network of this machine.
err_t check_host_ranges(arena_t *arena, const topology_t *t, why_t *why) MUST_USE;
