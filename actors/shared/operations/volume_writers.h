// volume_writers - finds the pods that may write to a claim or to a joined folder. Pure.
//
// An `owner` is "NAMESPACE/CLAIM", or "NODE:/PATH" (joined_folder.h).
#pragma once
#include "actors/shared/operations/operation_view.h"
#include "troupe/steps.pb-c.h"

// Returns true if the pod names the claim. For a folder, a container must mount a path at, above or
// below it, and not read-only: by a hostPath, or by the claim of a `hostPath` or `local` volume.
bool volume_writers_has(arena_t *arena, const cluster_objects_t *cluster, const char *owner,
                        const Core__Pod *pod);
// Returns such a pod that runs on a Ready node, or nullptr.
const Core__Pod *volume_writers_find_running(arena_t *arena, const cluster_objects_t *cluster,
                                             const char *owner);
// Sets the `pods` of a step's volume, by its `claim`. Pods that wait for their volumes are left
// out.
void volume_writers_add_to(arena_t *arena, const cluster_objects_t *cluster, Steps__Volume *volume);
// Returns true if a container of the pod has been started, and the pod has not ended.
bool volume_writers_is_active(const Core__Pod *pod);
