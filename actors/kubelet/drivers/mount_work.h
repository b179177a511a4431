// mount_work - performs the requests of host/NODE that touch volumes of drivers, on a side thread
// and in the mount namespace of the container runtime.
#pragma once
#include "actors/kubelet/host/side_threads.h"
#include "troupe/mounts.pb-c.h"

const char *mount_work_key(arena_t *arena, const Node__HostMount *request);
err_t mount_work_run(side_work_t *work); // HostMount
