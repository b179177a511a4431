// volume_history - stores the history of a volume's folder (copy_history.h), and refuses a folder
// that is older than its copies.
//
// The history is an extended attribute of the folder with the files. So it goes wherever they go:
// into the trash, to another node, to a second copy, and back in time with a disk. No pod can see
// it. volume_folders.h has the marks beside the folder. `index` is that of a volume in the request,
// and `files` is the folder with its files.
#pragma once
#include "actors/shared/operations/node_step.h"
#include "actors/shared/restic/restic_snapshots.h"

// Returns ERR_CONFLICT with the ways out if the folder is older. The kubelet then reports that,
// until a check succeeds or the folder is replaced.
err_t volume_history_check(const node_step_t *step, size_t index, const char *files,
                           restic_snapshots_t all, why_t *why) MUST_USE;
// Call it after a check and before each copy. Returns the tag for that copy. NULL: the history
// cannot be stored, so the copy gets none.
const char *volume_history_advance(const node_step_t *step, size_t index, const char *files,
                                   restic_snapshots_t all);

// Gives fetched files the history of the whole repository, whichever copy they are from.
void volume_history_begin(arena_t *arena, const char *files, restic_snapshots_t all);
// Afterwards the files continue the history of their place.
void volume_history_forget(const char *files);
// Call it before `fetched` becomes the folder of the first volume.
err_t volume_history_mark_fetched(const node_step_t *step, const char *fetched,
                                  restic_snapshots_t all, why_t *why) MUST_USE;
// Returns true if the folder is from a fetch, and has not been copied since.
bool volume_history_is_fetched(arena_t *arena, const char *folder);
