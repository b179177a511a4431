// own_kubeconfig - RUN/kubeconfig: an administrator's configuration for kubectl, which `troupe up`
// writes for the user who ran it. That user owns the command line's socket too, so gains no right.
// The user's own ~/.kube/config is not touched: it may be for other clusters.
#pragma once
#include "actors/machine/topology/topology.h"

const char *own_kubeconfig_path(arena_t *arena, const topology_vars_t *vars);
// For the topology's first gateway; without one an old file is removed.
err_t own_kubeconfig_write(arena_t *arena, const topology_t *topology, why_t *why) MUST_USE;

// Writes CONFIG/admin.conf anew, for the API at `host`.
err_t own_kubeconfig_admin(arena_t *arena, const topology_vars_t *vars, const char *host,
                           why_t *why) MUST_USE;
// Returns the host of the server in that file; "": it has none.
const char *own_kubeconfig_host(arena_t *arena, const topology_vars_t *vars);
// These three change single values in that file, and keep what its
// user has added. A missing file is no error.
// Replaces `old_ip` as the server's address by vars->node_ip. NULL stands for any address.
err_t own_kubeconfig_follow(arena_t *arena, const topology_vars_t *vars, const char *old_ip,
                            why_t *why) MUST_USE;
// Replaces the apiPort of the last start by the present one.
err_t own_kubeconfig_follow_port(arena_t *arena, const topology_t *t, why_t *why) MUST_USE;
// Replaces a client certificate that is not valid now, or ends soon. Corrects the dates of the CA
// first (pki.h).
err_t own_kubeconfig_renew(arena_t *arena, const topology_vars_t *vars, why_t *why) MUST_USE;
