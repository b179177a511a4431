// location_backup - has the nodes copy the cluster's built-in volumes to the location.
//
// The volumes that a pod uses together are one group, and are copied in one freeze. Annotations of
// each PersistentVolume have the outcome. A group that fails does not stop the others.
#pragma once
#include "cli/troupe/location/location.h"
#include "cli/troupe/settings/backup_options.h"

// It leaves out groups that were copied in the last `fresh_ms`, as by another master.
err_t location_backup_volumes(const location_t *l, const backup_config_t *config, int64_t fresh_ms,
                              why_t *why) MUST_USE;
