// cgroup_version - says where the machine has its cgroups, and of which version they are.
#pragma once

#define HOST_CGROUPS "/sys/fs/cgroup"

bool host_has_cgroup_v2(void);
