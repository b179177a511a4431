// catalog_steps - a master's steps that change the catalog of the backup repository.
#pragma once
#include "actors/machine/backup/location.h"
#include "actors/machine/settings/backup_options.h"
#include "actors/shared/operations/node_step.h"

// Returns true if copies expire even without a new backup, by this master's last catalog, or if
// its last prune was interrupted.
bool catalog_step_can_make_room(const location_t *l, const backup_config_t *config);
// MAKE_ROOM deletes those, since a full repository takes no new backup.
err_t catalog_step_make_room(const node_step_t *step, const location_t *l,
                             const backup_config_t *config, why_t *why) MUST_USE;
// RECORD_COPIES: reads the new copies back, stores the catalog, and then deletes what has expired.
err_t catalog_step_record(const node_step_t *step, const location_t *l,
                          const backup_config_t *config, why_t *why) MUST_USE;
// VERIFY_COPIES. With `is_held` it writes nothing to the repository.
err_t catalog_step_verify(const node_step_t *step, const location_t *l,
                          const backup_config_t *config, bool is_held, why_t *why) MUST_USE;
