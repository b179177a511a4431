// fetch_mark - notices that a folder from the location is older than the location's copies.
//
// A trial restore leaves the folders that it has fetched, while the real cluster goes on making
// copies. A later restore on that machine would keep them, and its first backup would make them the
// newest copies. So the mark has the time of the newest copy, until this node makes one itself.
#pragma once
#include "cli/troupe/restic/restic_snapshots.h"
#include "cli/troupe/restic/volume_steps.h"

// Call it before `fetched` becomes the folder of the volume. `all` are the volume's snapshots.
err_t fetch_mark_write(const volume_step_t *step, const node_t *volume, const char *fetched,
                       restic_snapshots_t all, why_t *why) MUST_USE;
bool fetch_mark_exists(const volume_step_t *step, const node_t *volume);
// Returns ERR_CONFLICT if another machine has made a copy since the fetch.
err_t fetch_mark_check(const volume_step_t *step, const node_t *volume, restic_snapshots_t all,
                       why_t *why) MUST_USE;
void fetch_mark_remove(const volume_step_t *step, const node_t *volume);
