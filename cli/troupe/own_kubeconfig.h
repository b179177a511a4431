// own_kubeconfig - RUN/kubeconfig: an administrator's configuration for kubectl, which `troupe up`
// writes for the user who ran it. That user owns the command line's socket too, so gains no right.
// The user's own ~/.kube/config is not touched: it may be for other clusters.
#pragma once
#include "cli/troupe/topology.h"

const char *own_kubeconfig_path(arena_t *arena, const topology_vars_t *vars);
// For the topology's first gateway; without one an old file is removed.
err_t own_kubeconfig_write(arena_t *arena, const topology_t *topology, why_t *why) MUST_USE;
