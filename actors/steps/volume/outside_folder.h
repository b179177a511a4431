// outside_folder - opens the folder of a volume that is not built in: a joined folder, the mount of
// a driver, or the imported images.
//
// A pod may be able to change the way to a joined folder. So no link on it is followed, and all
// further work uses the descriptor. `index` is that of a volume in the request.
#pragma once
#include "actors/shared/operations/node_step.h"

typedef struct {
    const char *path; // for people, and for the table of mounts
    int fd;           // it stays open until the process ends; -1: the folder is missing
    bool is_mount;
} outside_folder_t;

// Refuses a joined folder whose disk is not mounted, or that overlaps Troupe's own folders. For a
// MOUNT, call it after volume_stage_enter: the driver then cannot unmount it before this step ends.
[[nodiscard]] err_t outside_folder_open(const node_step_t *step, size_t index,
                                        outside_folder_t *ret, why_t *why);
// Returns a path that leads to the descriptor's folder.
const char *outside_folder_files(arena_t *arena, int fd);
// Returns the file that exists while a restore exchanges the entries of that folder.
const char *outside_folder_filling_mark(const node_step_t *step, size_t index);
// Returns false if the folder is missing or half restored. folder_content.h has the other cases.
bool outside_folder_has_data(const node_step_t *step, size_t index, const outside_folder_t *folder);
// Returns the mount points below a path, each once, and nullptr behind them. They are at most 20.
[[nodiscard]] err_t outside_folder_find_mounts(arena_t *arena, const char *path, const char ***ret,
                                               why_t *why);
// Returns the paths of the links at the top of a folder, in the same form.
const char **outside_folder_find_links(arena_t *arena, const outside_folder_t *folder);
// Returns the places outside a joined folder to which links lead the mounts of its pods, likewise.
const char **outside_folder_find_linked(const node_step_t *step, size_t index);
