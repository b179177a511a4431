// volume_steps - the steps of steps.proto that copy and fetch volumes.
#pragma once
#include "actors/kubelet/volumes/volume_mirror.h"
#include "actors/kubelet/volumes/volume_restore.h"
#include "actors/shared/operations/node_step.h"
#include "actors/shared/restic/restic_snapshots.h"

#define VOLUME_HOST "troupe" // in a volume's snapshots, whatever its node

err_t volume_step_copy(const node_step_t *step, why_t *why) MUST_USE;
err_t volume_step_finish(const node_step_t *step, why_t *why) MUST_USE;
err_t volume_step_fetch(const node_step_t *step, why_t *why) MUST_USE;
[[nodiscard]] err_t volume_step_fetch_folder(const node_step_t *step, why_t *why);

// Chooses the copy that the request's `fetch` names.
[[nodiscard]] err_t volume_step_choose_copy(const node_step_t *step, restic_snapshots_t all,
                                            restic_snapshot_t *ret, why_t *why);
// Returns 0 if the size is not known. `mode` is that of `restic stats`.
int64_t volume_step_copy_size(const restic_t *restic, const char *id, const char *mode);
// `index` is that of a volume in the request.
restic_t volume_step_restic(const node_step_t *step, size_t index);
const char *volume_step_folder(const node_step_t *step, size_t index);
// Returns the claim that gets the data of the first volume.
volume_target_t volume_step_target(const node_step_t *step);
// Returns what the step may still take of the volumes' disk. It is negative when the step must
// stop, which is before the node deletes its trash or evicts pods.
mirror_size_t volume_step_room(const node_step_t *step);
// The same for a local copy, which must not push unused images out either.
mirror_size_t volume_step_room_for_copy(const node_step_t *step);
