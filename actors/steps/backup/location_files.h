// location_files - stores the files of `troupe backup` in the location, and reads them back.
#pragma once
#include "actors/machine/backup/location.h"
#include "actors/shared/catalog/catalog_choice.h"
#include "actors/shared/restic/restic_snapshots.h"

// Fails if this master cannot read the location, or if the settings have a likely mistake. It
// writes nothing there.
err_t location_files_try(const location_t *l, why_t *why) MUST_USE;
// Returns true after a definite "not found" for the cluster's repository.
bool location_files_are_missing(const location_t *l);
typedef struct {
    bool accepts_loss;     // a missing repository is created again, and a clone may have used it
    bool keeps_encryption; // no plain file follows an encrypted one
} location_put_t;
// It refuses a location that has the backups of another cluster, or whose last one is from a clone
// (backup_writer.h). A file is stored only once.
err_t location_files_put(const location_t *l, const char *path, location_put_t how,
                         why_t *why) MUST_USE;
// Returns those that the choice allows, the newest first. It fails if there is none.
// `ret_encrypts` may be NULL; see catalog_encrypts.
err_t location_files_list(const location_t *l, catalog_choice_t choice, restic_snapshots_t *ret,
                          bool *ret_encrypts, why_t *why) MUST_USE;
// Reads one into memory. *ret_fd is returned.
err_t location_files_get(const location_t *l, const char *id, int *ret_fd, why_t *why) MUST_USE;
