// cpu_limit - finds how many processors the cgroups of a process allow it to use.
#pragma once
#include <stddef.h>

// Returns the smallest quota of a cgroup and its ancestors, rounded up; SIZE_MAX: there is none.
// `membership` is the text of /proc/PID/cgroup, and `mount` usually is /sys/fs/cgroup.
size_t cpu_limit_read(const char *membership, const char *mount);
// Returns that of this process. Only the first call reads files, so make it before entering a jail.
size_t cpu_limit_own(void);
