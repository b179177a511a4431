// backup_groups - chooses the volumes that a backup copies next. Pure.
//
// The volumes that a pod uses together are one group, and are copied in one freeze. Pods come and
// go during a backup. Groups only grow, and one that has grown is copied again.
#pragma once
#include "actors/shared/operations/operation_view.h"

typedef struct {
    const char *repository; // see BACKUP_PLACE_KEY
    int64_t file_wall_ms;   // later volumes are left out: no restore would find their claims
    int64_t fresh_wall_ms;  // a group with copies after this time is left out; 0: none is
} backup_scope_t;

typedef struct {
    const Core__PersistentVolume **at;
    size_t len; // 0: all groups are done
    const Core__Node
        *node; // NULL: it is deleted, or not clear; or no pod has the volume of a driver
} backup_group_t;

// Returns a group that `view->op` has not tried yet, by `status`. Namespaces take turns, and the
// oldest copy goes first. Groups whose last copy has failed follow, then those of absent nodes.
backup_group_t backup_groups_next(const operation_view_t *view,
                                  const Operations__OperationStatus *status, backup_scope_t scope);
// Returns the volumes that were left out for their recent copies.
backup_group_t backup_groups_fresh(const operation_view_t *view,
                                   const Operations__OperationStatus *status, backup_scope_t scope);
// Returns the time for the group of this "NAMESPACE/CLAIM". The namespaces that wait share the rest
// of one day equally. It is at least an hour, or a part of that after failures in the namespace.
int64_t backup_groups_share_ms(const operation_view_t *view,
                               const Operations__OperationStatus *status, backup_scope_t scope,
                               const char *claim);
// Returns a volume whose annotation differs from the choice of its claim, or NULL. The volume keeps
// that choice, since it may outlast the claim. `*at` begins as 0.
const Core__PersistentVolume *backup_groups_next_choice(const operation_view_t *view, size_t *at);
