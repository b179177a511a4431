// volume_sweep - keeps DATA/volumes in line with the PersistentVolumes of this node. It writes the
// records, fills and empties the trash, and gives data back to their claims. All of it may block,
// and can be repeated.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"
#include "troupe/node.pb-c.h"
#include <sys/types.h>

// `mounts_of` is as in mounts.h. The reply is in the arena, and shares parts of the request.
err_t volume_sweep_run(arena_t *arena, const Node__HostSweep *request, const char *data_dir,
                       pid_t mounts_of, Node__HostSweepReply **ret_reply, why_t *why) MUST_USE;
// Runs before a pod uses the volume at `path`. A volume without a folder gets the data that wait
// for its claim. ERR_UNAVAILABLE: only the next sweep shows whether some do.
err_t volume_sweep_prepare(const char *path, const Node__LocalVolume *volume, why_t *why) MUST_USE;
// Fails if the folder is a copy of a replicated volume. A restore of a backup from before `troupe
// volume move --replicate` gives that folder to a volume of the former class.
err_t volume_sweep_check_not_copy(const char *root, const char *name, why_t *why) MUST_USE;
