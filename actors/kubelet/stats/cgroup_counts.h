// cgroup_counts - reads the kernel's counters of a cgroup: processor, memory, disks, processes, and
// the network interfaces of its first process. For cgroups of version 1 and 2.
#pragma once
#include "runtime/base/arena.h"
#include "troupe/node.pb-c.h"

#define CGROUP_OF_TROUPE "/.self" // as a path: the cgroup of the process that reads

// `root`: where the hierarchies are mounted. `path` is that of the cgroup below it: "/" is the
// whole machine. All files are read anew. The result lives in the arena.
Node__CgroupCounts *cgroup_counts(arena_t *arena, const char *root, const char *path,
                                  bool has_network);
// Measures the file system that holds the folder.
Node__VolumeCounts *volume_counts(arena_t *arena, const char *folder);
// Returns the memory that the kernel cannot easily reclaim.
int64_t cgroup_working_set(const Node__CgroupCounts *counts);
// The interfaces of a text like /proc/net/dev; loopback and the ends of other pods' links are left
// out, as cAdvisor does. For tests.
void interface_counts(arena_t *arena, const char *text, Node__CgroupCounts *counts);
