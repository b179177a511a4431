// pod_logs - makes and removes what lies in the folder of the pods' logs. May block.
//
// Pods that collect logs can often write to that folder, so no link below it is followed.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"
#include "troupe/node.pb-c.h"

// Returns the rest of a path below the folder, or NULL.
const char *pod_logs_rest(const char *log_dir, const char *path);
// Performs the steps whose paths are below the folder, and takes them out of `wanted`.
err_t pod_logs_prepare(arena_t *arena, const char *log_dir, Node__HostPrepare *wanted,
                       why_t *why) MUST_USE;
// Removes the paths that are below the folder, and takes them out of `wanted`. Returns false if
// there was none.
bool pod_logs_remove(arena_t *arena, const char *log_dir, Node__HostRemove *wanted);
