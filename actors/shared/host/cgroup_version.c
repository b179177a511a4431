#include "actors/shared/host/cgroup_version.h"
#include <linux/magic.h>
#include <sys/vfs.h>

bool host_has_cgroup_v2(void) {
    struct statfs fs;
    return statfs(HOST_CGROUPS, &fs) == 0 && fs.f_type == CGROUP2_SUPER_MAGIC;
}
