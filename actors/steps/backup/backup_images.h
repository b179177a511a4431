// backup_images - puts the imported images of a backup back into a master's images folder.
//
// It needs no running cluster, so a whole restore does it before any pod starts.
#pragma once
#include "actors/machine/backup/location.h"
#include "actors/shared/catalog/catalog_choice.h"

// Adds the files that the folder lacks, and counts them. It does nothing if the backup has no
// images.
[[nodiscard]] err_t backup_images_restore(const location_t *l, catalog_choice_t choice,
                                          const char *images_dir, size_t *ret_added, why_t *why);
