// csi_requests - builds the requests to a CSI driver, and those for NFS and local devices. Pure.
#pragma once
#include "k8s/storage_v1.pb-c.h"
#include "runtime/base/arena.h"
#include "runtime/base/why.h"
#include "troupe/mounts.pb-c.h"

typedef enum { // the numbers are CSI's
    CSI_CAN_STAGE = 1,
    CSI_CAN_MEASURE = 2,
    CSI_CAN_EXPAND = 3,
    CSI_CAN_SHARE_ON_NODE = 5,
    CSI_CAN_SET_GROUP = 6,
} csi_capability_t;
static inline bool csi_can(uint32_t capabilities, csi_capability_t one) {
    return capabilities >> one & 1;
}

typedef struct {
    const Node__Mount *mount;
    const Core__PersistentVolume *volume; // as it is now
    const Core__Pod *pod;
    uint32_t capabilities;
    const Storage__CSIDriverSpec *driver;        // NULL: it has no CSIDriver object
    const Storage__VolumeAttachment *attachment; // may be NULL, like the next two
    const Core__Secret *secret;
    const char *tokens;       // JSON
    const char *staging_path; // "": the volume is not staged
} csi_inputs_t;

// Returns the record of the staging folder for a pod's mount.
Node__MountRecord *csi_stage_record(arena_t *arena, const char *root_dir,
                                    const Node__MountRecord *target);
// Returns why the driver does not serve this kind of volume, or NULL.
const char *csi_mode_refusal(arena_t *arena, const csi_inputs_t *in);
// Returns why the Secret cannot be sent, or NULL.
const char *csi_secret_refusal(arena_t *arena, const Core__Secret *secret);
Csi__NodeStageVolumeRequest *csi_stage_request(arena_t *arena, const csi_inputs_t *in);
Csi__NodePublishVolumeRequest *csi_publish_request(arena_t *arena, const csi_inputs_t *in);
Csi__NodeExpandVolumeRequest *csi_expand_request(arena_t *arena, const csi_inputs_t *in,
                                                 int64_t bytes);
// Returns whether the node must give the volume's files to the pod's fsGroup.
bool csi_needs_group(const csi_inputs_t *in);
// Returns whether a call that failed with this gRPC code has certainly ended.
bool csi_error_is_final(int code);

// Fills the source and the options.
err_t own_mount_request(arena_t *arena, const csi_inputs_t *in, Node__HostMount *request,
                        why_t *why) MUST_USE;
