// host_supply - reads how much memory, disk space, inodes and process ids the machine has left,
// and keeps pods from taking the last of its memory.
#pragma once
#include "actors/kubelet/kubelet.h"
#include "troupe/node.pb-c.h"

// `args` are filled. The result lives in the arena.
Node__HostSupplyReply *host_supply(const kubelet_args_t *args, arena_t *arena);
// Sets memory.high of the classes BestEffort and Burstable (pressure_memory_high). It does nothing
// with cgroup v1. Without it a fast pod leaves Troupe no page cache to run an eviction in.
void host_throttle_pods(const kubelet_args_t *args, arena_t *arena);
// The same for a class that has no value yet. Under pressure, each renewal raises a value.
void host_throttle_new_classes(const kubelet_args_t *args, arena_t *arena);
// Returns how many threads the kernel and the cgroups above the pods allow; 0: not known.
int64_t host_pid_capacity(const char *cgroup_root);
// Both count threads, too, and ignore limits of cgroups.
int64_t host_pids_max(void);
int64_t host_pids_used(void);
