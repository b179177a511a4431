// attachments_plan - which volumes of CSI drivers are attached to one node, and which are detached.
//
//     a pod on the node ─► VolumeAttachment ─► the attacher: attached ─► status.volumesAttached
//     no pod, not in status.volumesInUse ─► not in volumesAttached ─► the attachment is deleted
//
// A kubelet mounts only what is in both lists, and each write of a list names the Node's version.
// So a volume is never detached and mounted at the same time. Pure; the texts are Kubernetes'.
#pragma once
#include "runtime/api/helpers/volumes.h"

enum {
    ATTACH_FORCE_MS = 6 * 60 * 1000, // then a node that is not Ready loses a volume that it uses
    ATTACH_TIMEOUT_MS = 2 * 60 * 1000,
};

// A volume that a pod of the node needs, or an attachment of the node, or both.
typedef struct {
    const char *name;                            // the name of the VolumeAttachment
    const Storage__VolumeAttachment *attachment; // NULL: there is none
    const Core__PersistentVolume *volume;        // NULL: no pod of the node needs it
    bool is_elsewhere;                           // it is attached to another node, or will be
    int64_t unneeded_ms;                         // for how long no pod has needed it
} attach_item_t;

typedef struct {
    const char *node_name;
    const Core__Node *node; // NULL: it is deleted
    const attach_item_t *items;
    size_t items_len;
    int64_t now_wall_ms;
} attach_view_t;

typedef struct {
    enum { ATTACH_KEEP, ATTACH_CREATE, ATTACH_DELETE } step;
    bool is_forced;
    // An event for the pods that need it; reason NULL: none.
    bool is_warning;
    const char *reason, *text;
} attach_action_t;

typedef struct {
    attach_action_t *actions;       // one for each item
    const Core__NodeStatus *status; // NULL: it stays as it is
    int64_t wait_ms;                // until time alone changes the plan; INT64_MAX: never
} attach_plan_t;

attach_plan_t attachments_plan(arena_t *arena, const attach_view_t *view);
Storage__VolumeAttachment *attachment_new(arena_t *arena, const attach_item_t *item,
                                          const char *node);
