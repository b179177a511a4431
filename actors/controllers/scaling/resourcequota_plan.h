// resourcequota_plan - the status of a ResourceQuota: its limits, and what the objects of its
// namespace use of each. Pure.
#pragma once
#include "actors/shared/devices/device_usage.h"
#include "runtime/api/helpers/usage.h"
#include "runtime/client/record.h"

typedef struct {
    const kind_t *kind;
    records_t objects; // of the quota's namespace
} quota_objects_t;

typedef struct {
    const Core__ResourceQuota *quota;
    const quota_objects_t *kinds; // those that the quota limits
    size_t kinds_len;
    int64_t now_wall_ms;
    device_usage_find_fn *find;
    void *find_arg;
} quota_view_t;

// NULL: the status is right as it is.
Core__ResourceQuotaStatus *resourcequota_plan(const quota_view_t *view, arena_t *arena);
