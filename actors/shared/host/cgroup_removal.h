// cgroup_removal - removes the cgroup of a pod, and kills the processes that are still in it.
//
// A start that was interrupted can leave a process there that the runtime has no record of.
#pragma once
#include "runtime/base/arena.h"
#include "troupe/node.pb-c.h"

// Removes `path` and the cgroups below it, in every hierarchy. Returns false if one of them still
// has processes. They are killed, so a later call can succeed.
bool cgroup_remove(const char *path);
// Returns the names of the children of `path` that are ids of containers or sandboxes.
Node__HostListCgroupsReply *cgroup_list_containers(const char *path, arena_t *arena);
