// pod_storage - how much disk space a pod may use, and which of its limits it exceeds.
//
// Pure. Limits are the `sizeLimit` of emptyDir volumes, and `ephemeral-storage` of containers. The
// latter counts for each container (logs and writable layer), and their sum for the whole pod
// (volumes, too). A pod that exceeds one is evicted, as by Kubernetes' kubelet.
#pragma once
#include "actors/kubelet/pod/plan/pod_config.h"

// A folder of the pod: an emptyDir volume, or the logs of a container. The other name is NULL.
// Without a name it holds files that count only for the whole pod.
typedef struct {
    const char *path, *volume, *container;
} storage_folder_t;

// Is it a static pod, or one of system priority?
bool pod_is_never_evicted(const Core__Pod *pod);
// Any pod of the API can have the annotation of a static pod, but it also has a resourceVersion.
bool pod_is_static(const Core__Pod *pod);
// Returns true if it is a pod of the API with a claim, a `hostPath` or an NFS volume.
bool pod_has_lasting_data(const Core__Pod *pod);
// The folders that must be measured to check the pod's limits. 0: it has none, or it is never
// evicted.
size_t pod_storage_folders(const pod_scene_t *scene, arena_t *arena,
                           storage_folder_t **ret_folders);
// The folders that count as its ephemeral storage, with or without a limit.
size_t pod_storage_all_folders(const pod_scene_t *scene, arena_t *arena,
                               storage_folder_t **ret_folders);
// Must the writable layers of the containers be known, too?
bool pod_limits_layers(const Core__PodSpec *spec, arena_t *arena);
// `bytes`: used by each folder. `layers`: NULL if they need not be known.
// Returns Kubernetes' message about the first limit that is exceeded; NULL: none.
const char *pod_storage_excess(const Core__PodSpec *spec, const storage_folder_t *folders,
                               const int64_t *bytes, size_t len,
                               const Cri__ListContainerStatsResponse *layers, arena_t *arena);
