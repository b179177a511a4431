// pod_mount_options - interprets the mountOptions of the PersistentVolumes of a pod.
//
// A volume is a folder that the runtime mounts, and CRI has only one option for that: read-only.
// Pure.
#pragma once
#include "actors/kubelet/pod/plan/pod_config.h"

// Returns whether the pod's claim or the option "ro" of its PersistentVolume forbids writing.
bool pod_volume_is_read_only(const pod_scene_t *scene, const Core__Volume *volume, arena_t *arena);
// Returns the options that have no effect, separated by commas, or NULL.
const char *pod_volume_ignored_options(const pod_scene_t *scene, const Core__Volume *volume,
                                       arena_t *arena);
