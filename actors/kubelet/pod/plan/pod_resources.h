// pod_resources - from requests and limits to what cgroups enforce, for a pod and for one
// container.
//
// Pure. The pod's cgroup must have room for whatever runs at one time (KEP-753):
//
//     largest of  each init container + the sidecars that were started before it
//                 all containers + all sidecars                                    + overhead
//
// An amount in spec.resources replaces that of the containers (KEP-2837).
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/check.h"

enum { CFS_PERIOD_US = 100 * 1000 };

typedef struct {
    int64_t cpu_shares;
    int64_t cpu_quota_us; // per CFS_PERIOD_US; 0: no limit
    int64_t memory_bytes; // 0: no limit
} cgroup_limits_t;

int64_t cpu_shares_of(int64_t cpu_milli);
int64_t cpu_quota_us_of(int64_t cpu_milli); // 0: no limit
// A limit of the pod exists only if spec.resources or every container declares one.
cgroup_limits_t pod_cgroup_limits(const Core__Pod *pod);
// Returns each container's equal share of the memory that only spec.resources requests, in bytes.
int64_t pod_memory_share(const Core__Pod *pod);
bool cgroup_limits_equal(const cgroup_limits_t *a, const cgroup_limits_t *b);
