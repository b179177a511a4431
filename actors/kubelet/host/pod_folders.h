// pod_folders - lists the pods that have a folder on this machine.
//
// A pod's folder is removed after its cgroup and its logs. So this list has every pod with
// leftovers, also one that neither the API nor the container runtime has any more.
#pragma once
#include "actors/kubelet/kubelet.h"
#include "troupe/node.pb-c.h"

// Namespace and name come from the pod's log folder; without one they are "unknown".
Node__HostListPodsReply *pod_folders_list(const kubelet_args_t *args, arena_t *arena);
