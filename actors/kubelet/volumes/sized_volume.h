// sized_volume - a volume of the class local-sized: an ext4 file system in a file, on a loop
// device.
//
//     DATA/volumes/NAME/disk.img   is mounted at   DATA/volumes/NAME/mount
//
// All blocks of the file are allocated at once: a write that finds the disk below it full would
// damage the file system. It stays mounted until the volume is deleted. Both calls can be repeated.
// e2fsck checks it before each mount. After an error it is mounted anew for the first pod that
// finds it unused.
#pragma once
#include "runtime/base/why.h"
#include "troupe/node.pb-c.h"
#include <sys/types.h>

// Creates the file if there is none, and mounts it. `mounts_of` is as in host.h. Of a replicated
// volume it only checks that it is mounted.
err_t sized_volume_put(const Node__HostStep *step, pid_t mounts_of, why_t *why) MUST_USE;
// Enlarges it while it is mounted. ERR_NOT_FOUND: it is not mounted.
err_t sized_volume_grow(const Node__HostStep *step, why_t *why) MUST_USE;

// These two only make the folder and its file, and enlarge that file.
err_t sized_volume_create(const Node__HostStep *step, pid_t mounts_of, why_t *why) MUST_USE;
err_t sized_volume_enlarge_file(const Node__HostStep *step, why_t *why) MUST_USE;
// Reserves the blocks again that `fstrim` has freed in the file. A failure is logged.
void sized_volume_fill_holes(const Node__HostStep *step);
