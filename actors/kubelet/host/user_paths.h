// user_paths - performs the requests of host/NODE that touch a path of a user, on a side thread.
//
// Such a path may lie on a server that is down: a hostPath, a persistent volume, a sub-path, or a
// folder of the node's logs. Image volumes wait for a program. The folders of pods and the cgroups
// are the node's own.
#pragma once
#include "actors/kubelet/host/side_threads.h"
#include "actors/kubelet/kubelet.h"
#include "troupe/node.pb-c.h"

// Returns true if files and mounts are so many that one side thread for the namespace makes them.
bool user_paths_has_many_files(const Node__HostPrepare *all);
// Divides the steps, and keeps their order. No step of `ret_own` depends on one of `ret_of_user`.
void user_paths_divide(arena_t *arena, const Node__HostPrepare *all, const char *data_dir,
                       Node__HostPrepare *ret_own, Node__HostPrepare *ret_of_user);
// Returns the same key for each attempt at one preparation of a pod or a container.
const char *user_paths_prepare_key(arena_t *arena, const char *sender,
                                   const Node__HostPrepare *all);
// Returns whether a path is a volume, or has mounts of sub-paths or images below it.
bool user_paths_are_removed(const Node__HostRemove *request, const kubelet_args_t *args);

err_t user_paths_prepare(side_work_t *work);   // HostPrepare; `reply` is given
err_t user_paths_remove(side_work_t *work);    // HostRemove, without cgroups
err_t user_paths_sweep(side_work_t *work);     // HostSweep
err_t user_paths_count(side_work_t *work);     // HostCount: adds the volumes to the given `reply`
err_t user_paths_set_group(side_work_t *work); // HostMeasure with `gives_to`
err_t user_paths_read_log(side_work_t *work);  // HostReadLog
