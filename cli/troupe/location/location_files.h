// location_files - stores the files of `troupe backup` in the location, and reads them back.
#pragma once
#include "actors/kubelet/steps/restic/restic_snapshots.h"
#include "cli/troupe/location/location.h"

// Fails if this master cannot read the location, or if the settings have a likely mistake. It
// writes nothing there.
err_t location_files_try(const location_t *l, why_t *why) MUST_USE;
// It refuses a location that has the backups of another cluster. A file is stored only once.
err_t location_files_put(const location_t *l, const char *path, restic_retention_t keep,
                         why_t *why) MUST_USE;
// Returns the whole ones that are not after `before_ms`. It fails if there is none.
err_t location_files_list(const location_t *l, int64_t before_ms, restic_snapshots_t *ret,
                          why_t *why) MUST_USE;
// Reads one into memory. *ret_fd is returned.
err_t location_files_get(const location_t *l, const char *id, int *ret_fd, why_t *why) MUST_USE;
