// pod_driver_volumes - the volumes of a pod that come from a CSI driver, NFS or a device. Pure.
//
// Their paths are those of Kubernetes, because drivers and backup tools rely on them:
//
//     ROOT/pods/UID/volumes/kubernetes.io~csi/NAME/mount
//     ROOT/pods/UID/volumes/kubernetes.io~nfs/NAME
//     ROOT/pods/UID/volumes/kubernetes.io~local-volume/NAME
//     ROOT/plugins/kubernetes.io/csi/volumeDevices/publish/NAME/UID
#pragma once
#include "actors/kubelet/pod/plan/pod_config.h"
#include "troupe/mounts.pb-c.h"

#define CSI_PLUGIN_FOLDER "plugins/kubernetes.io/csi"

// Returns NULL for a volume of another kind, and for a claim without a volume.
Node__Mount *pod_driver_volume(const pod_scene_t *scene, const Core__Volume *volume,
                               arena_t *arena);
// Returns those that containers use. A PersistentVolume that the pod names twice is listed once.
Node__PodMounts *pod_driver_volumes(const pod_scene_t *scene, arena_t *arena);
// Returns an error if the pod cannot use the volume in the way that its containers name it.
err_t pod_volume_check_use(const pod_scene_t *scene, const Core__Volume *volume, arena_t *arena,
                           why_t *why) MUST_USE;
// Adds the container's volumeDevices to its configuration.
err_t pod_add_volume_devices(const pod_scene_t *scene, const Core__Container *container,
                             Cri__ContainerConfig *config, arena_t *arena, why_t *why) MUST_USE;
