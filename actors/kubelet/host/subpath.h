// subpath - makes and mounts the sub-path of a volume.
//
// Containers can change the volume between any two system calls. So each part of the path is opened
// below the descriptor of its parent without following links, and the result is mounted by
// descriptor. Nothing is changed by name after it was made.
#pragma once
#include "runtime/base/why.h"
#include "troupe/node.pb-c.h"
#include <sys/types.h>

// `step` is of kind SUBPATH. `mounts_of` is as in mounts.h.
err_t subpath_mount(const Node__HostStep *step, pid_t mounts_of, why_t *why) MUST_USE;
