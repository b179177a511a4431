// pod_freeze - stops the processes of pods by their cgroups, while a backup copies their volumes.
//
// RUN/frozen/UID has the end of the freeze, and the cgroup's control file. The freezing process
// locks it. The pods thaw in three ways: by that process, by a guard process when the first one
// exits or the time is over, and by the kubelet when the file is not locked.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/vec.h"
#include "runtime/base/why.h"
#include <sys/types.h>

typedef struct {
    const char *control; // freezer.state or cgroup.freeze
    int mark_fd;
} frozen_pod_t;

typedef struct {
    arena_t *arena;
    const char *run_dir;
    const char *parent;  // the cgroup of all pods
    int64_t deadline_ms; // monotonic
    VEC(frozen_pod_t) pods;
    pid_t guard;
    int guard_fd;
} pod_freeze_t;

// Returns once all are frozen. A pod without a cgroup has no processes, and is left out. The
// calling process must have one thread. Call pod_freeze_end also after an error.
err_t pod_freeze_begin(pod_freeze_t *freeze, const char *const *uids, size_t len,
                       why_t *why) MUST_USE;
// Thaws them. Returns false if one was thawed earlier.
bool pod_freeze_end(pod_freeze_t *freeze);

// Returns true if the pod was frozen at some time in the last `span_ms`.
bool pod_freeze_was_recent(const char *run_dir, const char *uid, int64_t span_ms);
// Thaws the pods whose freezing process has exited.
void pod_freeze_thaw_abandoned(const char *run_dir);
