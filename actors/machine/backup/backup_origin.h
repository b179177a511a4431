// backup_origin - decides whether a backup or snapshot is of this machine's cluster.
//
// A recovery or restore changes the cluster's id, and its CA can be replaced. So one match is
// enough.
#pragma once
#include "actors/machine/admin/snapshot_ops.h"

typedef enum {
    BACKUP_ORIGIN_OWN,
    BACKUP_ORIGIN_FOREIGN,
    BACKUP_ORIGIN_UNKNOWN, // this machine has nothing to compare the file with
} backup_origin_t;

backup_origin_t backup_origin(arena_t *arena, const topology_vars_t *vars,
                              const snapshot_content_t *content);
