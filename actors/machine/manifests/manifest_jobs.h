// manifest_jobs - remembers the Jobs of the manifests that delete themselves after their end. Pure.
//
// The record has a line `HASH NAMESPACE/NAME` for each. Earlier releases wrote only the hash.
#pragma once
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/manifests/manifest_inventory.h"

// Returns the line of a manifest, or "" unless it is such a Job.
const char *manifest_jobs_line(arena_t *arena, const manifest_t *m, const inventory_item_t *item);
bool manifest_jobs_has(const char *record, const char *line);
// Adds the lines of `before` to `record` whose Jobs stay in the inventory, but have no line yet.
// Their file may be missing, empty or broken for a moment.
void manifest_jobs_keep(text_t *record, const char *before, const inventory_t *inventory);
