// node_cleanup - removes what pods and services have left on this machine.
//
// It works on what the machine shows, not on what a kubelet remembers, so it also cleans up after a
// crash. The order is that in which things hold each other: processes, mounts, cgroups, network.
#pragma once
#include "actors/machine/setup/data_remove.h"
#include "actors/machine/topology/vars.h"

typedef struct {
    const topology_vars_t *vars;
    const char *cgroup_root, *root_dir; // the kubelet's
    const char *bridge;                 // empty: cni0
    bool leaves_cluster;
    data_reset_t scope;
} node_cleanup_t;

// Adds a line with the counts to `done`, also after most errors. Troupe must not run.
[[nodiscard]] err_t node_cleanup(arena_t *arena, const node_cleanup_t *r, text_t *done, why_t *why);
// Deletes the logs of pods, and the links to them. With `log_links` empty these are at the default.
void node_cleanup_logs(const char *data, const char *pod_logs, const char *log_links);
