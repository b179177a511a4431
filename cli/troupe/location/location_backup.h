// location_backup - has the nodes copy the cluster's built-in volumes to the location.
//
// The volumes that a pod uses together are one group, and are copied in one freeze. Annotations of
// each PersistentVolume have the outcome. A group that fails does not stop the others.
#pragma once
#include "cli/troupe/location/location.h"
#include "cli/troupe/settings/backup_options.h"

// It leaves out groups that were copied after `fresh_wall_ms`, as by another master. It also
// leaves out volumes that are newer than the file of `made_wall_ms`: no restore would find their
// claims. ERR_IO: copies have failed. Another error: some were cut off, or not tried.
err_t location_backup_volumes(const location_t *l, const backup_config_t *config,
                              int64_t fresh_wall_ms, int64_t made_wall_ms, why_t *why) MUST_USE;
