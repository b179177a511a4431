// host - what a pod needs of its machine beside the runtime: folders, files, memory-backed folders,
// cgroups; and their removal. All of it may block; host_actor.c calls it on a thread of its own.
#pragma once
#include "actors/kubelet/host/removal.h"
#include "actors/shared/host/cgroup_version.h"
#include "runtime/base/text.h"
#include "runtime/base/why.h"
#include "troupe/node.pb-c.h"
#include <sys/types.h>

#define HOST_TRASH   "pods/.removed" // below the data folder

// `mounts_of`: a process in whose mount namespace file systems are mounted (containerd's, when it
// has one of its own); 0: ours. Steps are done in order; the first failure ends it.
err_t host_prepare(const Node__HostPrepare *wanted, pid_t mounts_of, why_t *why) MUST_USE;
// Removes the cgroups, and then the paths from the last to the first, with the mounts below them.
// Returns false, and keeps the paths, while a cgroup has processes (cgroup_removal.h).
// What is below the data folder is moved to the trash folder of `later`, for removal_step; all else
// is deleted when this returns. `later` may be NULL.
bool host_remove(const Node__HostRemove *wanted, removal_t *later, pid_t mounts_of);
// Everything below the folder, however much that is, then the folder.
void host_remove_folder(const char *path);
// At most `max_bytes` of the file, from its start or its end. ERR_NOT_FOUND.
err_t host_read(const char *path, size_t max_bytes, bool tail, text_t *out) MUST_USE;
// Does the same with an open file. `fd` may be -1.
err_t host_read_fd(int fd, size_t max_bytes, bool tail, text_t *out) MUST_USE;
// Reads a file of a volume that containers can write. Links cannot lead out of the volume.
err_t host_read_in_volume(const char *volume, const char *path, size_t max_bytes,
                          text_t *out) MUST_USE;
bool host_has_memory_cgroup(void);
