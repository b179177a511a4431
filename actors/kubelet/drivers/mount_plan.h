// mount_plan - the next step for one volume of a driver on this node. Pure.
//
//     attached ─► STAGE ─► PUBLISH for each pod ─► EXPAND
//     UNPUBLISH, FORGET, DROP for each pod ─► UNSTAGE, FORGET ─► DROP_VOLUME
//
// A volume has one step in progress at a time, as CSI demands. Each step can be repeated. A call
// whose result is unknown counts as a mount that may exist, and is undone later.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/vec.h"
#include "troupe/mounts.pb-c.h"

enum {
    MOUNT_RETRY_FIRST_MS = 500,
    MOUNT_RETRY_MAX_MS = 60 * 1000, // also the period of requiresRepublish
};

typedef enum {
    MOUNT_KEPT, // found on the disk; its pod has neither asked for it nor ended
    MOUNT_WANTED,
    MOUNT_RELEASED,
} mount_want_t;

typedef struct {
    int64_t at_ms, pause_ms;
} mount_retry_t;

// The target of one pod, or the staging folder.
typedef struct {
    arena_t arena; // holds the next two
    const Node__MountRecord *record;
    const Node__Mount *wish; // NULL until a pod has asked
    mount_want_t want;
    bool is_saved;  // its record may be on the disk
    bool may_exist; // the driver may have mounted it
    bool is_done;   // the driver has confirmed that
    bool needs_group;
    mount_retry_t retry; // of a mount that is done: when it is published again
} mount_t;

typedef struct {
    mount_t stage; // its record is NULL until the first STAGE
    VEC(mount_t *) pods;
    int64_t bytes;       // the size that the node has made the volume
    int64_t tried_bytes; // the size that it has last tried
    mount_retry_t growth;
} mount_state_t;

typedef struct {
    int64_t now_ms;
    bool is_known; // the driver has registered, and its CSIDriver object is known
    bool stages, expands, republishes;
    bool awaits_attachment; // the node's status does not show it as attached and in use
    bool checks_limit;      // an attachment may fail because the node has too many
    int64_t wanted_bytes;   // the PersistentVolume's capacity
} mount_view_t;

typedef enum {
    MOUNT_STEP_NONE,
    MOUNT_STEP_CHECK_LIMIT,
    MOUNT_STEP_STAGE, // for this pod's mount
    MOUNT_STEP_PUBLISH,
    MOUNT_STEP_EXPAND,
    MOUNT_STEP_UNPUBLISH,
    MOUNT_STEP_UNSTAGE,
    MOUNT_STEP_FORGET,
    MOUNT_STEP_DROP,
    MOUNT_STEP_DROP_VOLUME,
} mount_step_t;

typedef struct {
    mount_step_t step;
    mount_t *mount;
    int64_t wake_ms; // with NONE; INT64_MAX: never
} mount_plan_t;

mount_plan_t mount_plan(mount_state_t *state, const mount_view_t *view);
// Returns whether the pod may start. It waits for one attempt to expand the volume.
bool mount_is_ready(const mount_state_t *state, const mount_t *mount, const mount_view_t *view);
void mount_retry_later(mount_retry_t *retry, int64_t now_ms);
