// mounts - mounts and unmounts where the container runtime sees it.
//
// Where / is not shared, containerd runs in a mount namespace of its own (containerd.h). A thread
// can enter that namespace for one call, so no child process is needed. The first call for another
// namespace takes the thread's working directory and file mode mask apart from those of the
// process.
#pragma once
#include "runtime/base/why.h"
#include <sys/types.h>

// `pid`: a process in whose mount namespace this is to happen; 0: in the caller's. A process
// in a container is refused.

// Runs `call` there. ERR_PERMISSION, ERR_UNAVAILABLE: the namespace cannot be entered.
err_t mounts_call(pid_t pid, err_t (*call)(void *arg, why_t *why), void *arg, why_t *why) MUST_USE;
// Gives that namespace and ours the same mount at `path`; a runtime that starts later inherits
// ours. `mount_it` runs in ours, and must do nothing if the mount is there.
err_t mounts_share(pid_t pid, const char *path, err_t (*mount_it)(void *arg, why_t *why), void *arg,
                   why_t *why) MUST_USE;
// Is a file system mounted at this folder, in the caller's namespace?
bool mounts_has(const char *path);
// Unmounts `path` and everything below it, the newest mount first.
void mounts_remove(pid_t pid, const char *path);
// Returns true if the device is mounted at `path`, or with NULL anywhere. It waits for no disk.
bool mounts_has_device(pid_t pid, dev_t device, const char *path);
void mounts_remove_device(pid_t pid, dev_t device); // all its mounts
// Has this process another mount namespace than we?
bool mounts_differ(pid_t pid);

// Returns the path as mountinfo has it; the caller frees it. Its last part is not resolved: it may
// be a link that a pod has made, or a mount that does not answer.
char *mounts_resolve(const char *path);
bool mounts_is_at_or_below(const char *path, const char *folder);
