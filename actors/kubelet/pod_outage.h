// pod_outage - finds the containers that have ended while the runtime is down. Pure.
//
// Only the runtime knows how a container has ended. Its cgroup shows whether it still runs, and
// that decides whether the pod stays in its services.
#pragma once
#include "actors/kubelet/pod/plan/pod_config.h"
#include "runtime/base/map.h"

// Adds the cgroups of the containers that the pod's status shows as ready.
void pod_outage_add_cgroups(const pod_scene_t *scene, arena_t *arena, Node__HostCount *request);
// `counts` maps the paths of cgroups to Node__CgroupCounts. Returns a copy of the pod in which it
// and its ended containers are not ready, or NULL if none has ended.
Core__Pod *pod_outage_mark(const pod_scene_t *scene, const map_t *counts, int64_t now_ms,
                           arena_t *arena);
