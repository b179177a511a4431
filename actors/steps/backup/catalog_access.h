// catalog_access - adds to the result of GRANT_ACCESS what a node needs to know from the catalog.
#pragma once
#include "actors/machine/backup/location.h"
#include "actors/machine/settings/backup_options.h"
#include "actors/shared/operations/node_step.h"

// Says which repositories must not be created.
void catalog_access_for_copy(const node_step_t *step, const location_t *l);
// Chooses the copy that a Restore takes.
void catalog_access_for_fetch(const node_step_t *step, const location_t *l);
