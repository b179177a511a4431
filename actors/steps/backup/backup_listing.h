// backup_listing - the verbs that compare the backup repository with its catalog, and change
// nothing.
#pragma once
#include "actors/machine/admin/store_ops.h"
#include "actors/machine/backup/location.h"
#include "troupe/operations.pb-c.h"

// Prints the backups, and then the problems. `part` is NULL, "NAMESPACE" or "NAMESPACE/CLAIM".
err_t backup_listing_print(const location_t *l, const char *part, why_t *why) MUST_USE;
// Shows what is lost, asks, and adds those repositories to the spec.
err_t backup_listing_confirm_loss(const location_t *l, const store_ops_t *ops,
                                  Operations__BackupSpec *spec, why_t *why) MUST_USE;
