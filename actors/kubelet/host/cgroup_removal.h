// cgroup_removal - removes the cgroup of a pod, and kills the processes that are still in it.
//
// A start that was interrupted can leave a process there that the runtime has no record of.
#pragma once
#include "runtime/base/check.h"

// Removes `path` and the cgroups below it, in every hierarchy. Returns false if one of them still
// has processes. They are killed, so a later call can succeed.
bool cgroup_remove(const char *path);
// Does the same for each child of `path` whose name is the id of a container, but not a known one.
bool cgroup_remove_unknown(const char *path, const char *const *known, size_t known_len);
