// image_volume - mounts an image that containerd has as a read-only folder, for volumes of the type
// `image`.
//
// CRI can do that only from containerd 2.1 on, so containerd's program `ctr` is used. It makes a
// snapshot, which keeps the layers while the pod exists, also if the image is deleted. The snapshot
// is named after its mount point, and that folder is made first and removed last.
#pragma once
#include "runtime/base/why.h"
#include <sys/types.h>

typedef struct {
    const char *socket; // containerd's
    pid_t mounts_of;    // as in mounts.h
} image_runtime_t;

// Does nothing if the folder is a mount point already.
err_t image_volume_mount(const image_runtime_t *runtime, const char *image_id, const char *folder,
                         why_t *why) MUST_USE;
// Unmounts all image volumes in a pod's folder, and deletes their snapshots.
err_t image_volumes_remove(const image_runtime_t *runtime, const char *pod_folder,
                           why_t *why) MUST_USE;
