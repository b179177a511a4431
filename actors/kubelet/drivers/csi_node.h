// csi_node - what the API says about the CSI drivers of a node: its CSINode object, and labels and
// an annotation of its Node object. Pure.
#pragma once
#include "k8s/storage_v1.pb-c.h"
#include "plugins/csi.pb-c.h"
#include "runtime/base/arena.h"

#define CSI_NODE_IDS "csi.volume.kubernetes.io/nodeid"

typedef struct {
    const char *name;
    const Csi__NodeGetInfoResponse *info;
} csi_node_driver_t;

// Returns why a plugin with this name and these versions cannot register, or NULL.
const char *csi_offer_refusal(arena_t *arena, const char *name, const char *const *versions,
                              size_t versions_len);
// Returns why the node cannot publish what the driver reports, or NULL.
const char *csi_info_refusal(arena_t *arena, const Csi__NodeGetInfoResponse *info,
                             const Core__Node *node);

typedef struct {
    const Core__Node *node;
    const Storage__CSINode *stored; // NULL: there is none
    const csi_node_driver_t *drivers;
    size_t drivers_len;
    bool keeps_others; // drivers that are only in `stored` may still register after a restart
} csi_node_view_t;

typedef struct {
    enum {
        CSI_NODE_IS_CURRENT,
        CSI_NODE_PATCH_NODE,
        CSI_NODE_CREATE,
        CSI_NODE_UPDATE,
        CSI_NODE_DELETE, // it belongs to an earlier Node object
    } step;
    const char *patch;
    const Storage__CSINode *object;
} csi_node_plan_t;

// Returns the next write. Labels come first, because provisioners read them for a CSINode's keys.
csi_node_plan_t csi_node_plan(arena_t *arena, const csi_node_view_t *view);
