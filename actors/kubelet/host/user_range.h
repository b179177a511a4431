// user_range - gives each pod with `hostUsers: false` user and group ids of its own on this node.
//
// The first id is kept in the pod's folder, so the range outlives the kubelet and is free again
// when the folder is removed. Ranges begin far above those that /etc/subuid usually has.
#pragma once
#include "actors/kubelet/kubelet.h"

enum { USER_RANGE_FIRST = 1 << 30 };

// Returns the first id of the pod whose folder this is. Other pods' folders are its siblings.
// Only one thread may call this.
err_t user_range_take(const char *pod_dir, uint32_t *ret_first, why_t *why) MUST_USE;
