// volume_stage - shows the files of a volume to restic, at "data" in the working folder.
//
// That mount follows no link and has no other mounts. So neither a pod nor a forged snapshot can
// lead restic out of the volume. Only this process and its children see it.
#pragma once
#include "actors/shared/operations/node_step.h"

#define VOLUME_STAGE  "data"
#define VOLUME_SOURCE "source"
#define VOLUME_COPIES "/volumes/.copies" // below the data folder, for unfinished work

// Takes the node's lock, and empties VOLUME_COPIES. The lock ends with the process.
err_t volume_stage_lock(arena_t *arena, const step_node_t *node, why_t *why) MUST_USE;
// Later mounts of this process stay private.
err_t volume_stage_enter(arena_t *arena, const step_node_t *node, why_t *why) MUST_USE;
// Replaces what is shown. NULL: nothing.
err_t volume_stage_show(const char *folder, why_t *why) MUST_USE;
// The same at VOLUME_SOURCE, for a volume whose local copy is shown.
err_t volume_stage_show_source(const char *folder, why_t *why) MUST_USE;
// Shows a file or folder of the source in place of the entry with that path. "" is the top.
err_t volume_stage_lend(arena_t *arena, const char *path, why_t *why) MUST_USE;
// Mounts the file system of a sized volume, and returns the folder of its files. With `bytes`, a
// missing one is made.
err_t volume_stage_mount_sized(arena_t *arena, const char *folder, int64_t bytes,
                               const char **ret_files, why_t *why) MUST_USE;

// Makes restic read the files again that have changed since then. A write through mmap changes a
// file's times only if its page was clean. Call it before the last pass, and also after it if
// the pods run on.
err_t volume_stage_mark_changed(int64_t since_wall_ms, why_t *why) MUST_USE;
// Returns true if a file or folder was changed after that time.
bool volume_stage_has_changed(int64_t since_wall_ms);

typedef struct {
    bool is_still;      // all was read, and nothing has changed since shortly before the flush
    uint8_t digest[32]; // of the names, inodes and times of all below the top
    int64_t hole_bytes;
} volume_survey_t;

// Call it after a flush, so that a later write through mmap changes a ctime.
volume_survey_t volume_stage_survey(int64_t flush_wall_ms);
// Returns a text that any later change of the volume changes, or NULL if it was not still. It
// adds the present state of the top, which is `folder`.
const char *volume_stage_digest(arena_t *arena, const volume_survey_t *survey, const char *folder);

// Returns true if the path of a folder ends with `suffix`. It searches only the upper levels.
bool volume_stage_has_folder(const char *suffix);
// Deletes names until each file has only one.
err_t volume_stage_delete_linked(why_t *why) MUST_USE;
