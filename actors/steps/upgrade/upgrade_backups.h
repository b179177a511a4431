// upgrade_backups - finds backups of release 0.4.0 that do not go to one repository. This release
// schedules them for only one, so a person must choose it before the upgrade.
#pragma once
#include "actors/machine/admin/admin_api.h"

// Adds a line for each finding.
[[nodiscard]] err_t upgrade_backups_check(client_t *client, arena_t *arena,
                                          const topology_vars_t *vars, text_t *findings,
                                          why_t *why);
