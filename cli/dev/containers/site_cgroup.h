// site_cgroup - divides a delegated cgroup (version 2) among the machines of a site.
//
//     OWN/dev           `troupe dev`, its command, and the site
//     OWN/node-1/init   Troupe and containerd of that machine; its pods are beside this cgroup
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"
#include <sys/types.h>

// Moves this process into OWN/dev, and returns OWN. Returns NULL, and changes nothing, unless this
// is the only process of a cgroup that it may change and that has the controller memory.
const char *site_cgroup_take(arena_t *arena);
// Makes the machine's cgroup anew, and moves its first process there.
err_t site_cgroup_add(const char *own, const char *machine, pid_t pid, why_t *why) MUST_USE;
// For that process, once it has mounted the cgroup as its root.
err_t site_cgroup_leave_root(why_t *why) MUST_USE;
void site_cgroup_remove(const char *own, const char *machine);
