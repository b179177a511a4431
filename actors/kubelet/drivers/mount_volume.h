// mount_volume - a volume of a driver on this node, as the files of the module MOUNTS share it.
//
//     mount_manager.c   the volumes, the pods that wait for them, the node's volumesInUse
//     mount_job.c       performs one step of mount_plan.h
//     mount_usage.c     how full the volumes are
#pragma once
#include "actors/kubelet/drivers/csi_drivers.h"
#include "actors/kubelet/drivers/mount_plan.h"
#include "actors/kubelet/kubelet_state.h"

typedef struct mount_job mount_job_t;

typedef struct {
    uint64_t number;
    char *key;    // "kubernetes.io/csi/DRIVER^HANDLE"; otherwise the path of its only mount
    char *driver; // "": NFS, or a local device
    bool is_inline;
    mount_state_t state;
    mount_job_t *job; // NULL: no step is in progress
    blob_t *usage;    // NodeGetVolumeStatsResponse; NULL: not measured
    int64_t measured_ms;
    bool is_measuring;
} mount_volume_t;

// The tags of a volume's asks. A timer has the number 0.
enum { MOUNT_TAG_JOB, MOUNT_TAG_USAGE, MOUNT_TAGS };
static inline uint64_t mount_tag(const mount_volume_t *v, uint64_t what) {
    return module_tag(MODULE_MOUNTS, v->number * MOUNT_TAGS + what);
}

// ---- mount_manager.c ----------------------------------------------------------------------------
mount_volume_t *mounts_volume(actor_t *me, uint64_t tag); // NULL: it is gone
// Iterates over the volumes; `*at` begins as 0. Returns NULL at the end.
mount_volume_t *mounts_next(actor_t *me, size_t *at);
// Steps of this driver that have failed are tried again at once. NULL: of all drivers.
void mounts_driver_changed(actor_t *me, const char *driver);
void mounts_step_ended(actor_t *me);
void mounts_fail_pod(actor_t *me, const char *uid, err_t err, const char *why);
const Core__Pod *mounts_pod(actor_t *me, const mount_t *mount); // NULL: the node has it no longer
// Returns the PersistentVolume as it is now, or else as the pod has sent it.
const Core__PersistentVolume *mounts_source(actor_t *me, const mount_t *mount);
bool mounts_need_attachment(actor_t *me, const mount_volume_t *volume);

// ---- mount_job.c --------------------------------------------------------------------------------
void mount_job_start(actor_t *me, mount_volume_t *volume, const mount_plan_t *plan,
                     int64_t wanted_bytes);
void mount_job_on_reply(mount_job_t *job, const void *body);
void mount_job_on_failure(mount_job_t *job, err_t err, const char *why);
void mount_job_destroy(mount_job_t **job);

// ---- mount_usage.c ------------------------------------------------------------------------------
void mount_usage_measure(actor_t *me, mount_volume_t *volume); // unless the figures are recent
void mount_usage_on_reply(actor_t *me, mount_volume_t *volume, const Node__HostMountReply *reply);
