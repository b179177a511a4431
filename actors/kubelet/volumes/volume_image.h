// volume_image - compares the file of a sized volume with the one that is mounted.
//
// What pods write to a file that has been deleted or replaced is lost when the mount ends.
#pragma once
#include "actors/kubelet/volumes/volume_use.h"
#include "runtime/base/why.h"

// ERR_INVALID: the image or its mount point is a link, which could lead to another volume.
err_t volume_image_check_links(const char *folder, why_t *why) MUST_USE;
// Returns the path of the block device of a mount, or "".
const char *volume_image_device(arena_t *arena, const char *mount);
// Returns true if the node's mount in this folder has another file than the folder.
bool volume_image_is_other(const char *folder);
// ERR_CONFLICT: that is so, or a pod still has a deleted file of this volume.
err_t volume_image_check(const char *folder, const volume_loops_t *loops, why_t *why) MUST_USE;
