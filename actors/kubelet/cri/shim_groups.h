// shim_groups - chooses the shim of a new sandbox, and remembers the choices. Pure.
//
// A group has the pods of one namespace, so that no pod can delay those of another (pod_shim.h),
// and one replica of each workload. It takes new pods only while one of its sandboxes runs: two
// starts or an exit at the same moment could leave two shims with one socket. A start that
// takes long may wait for the shim's lock, so its group takes no further pod.
#pragma once
#include "runtime/base/vec.h"
#include <stdint.h>

typedef struct {
    char *group, *namespace_name, *workload;
    char *id;      // NULL: its start is in progress
    uint64_t call; // the number of that start
    int64_t began_ms;
} shim_member_t;
typedef VEC(shim_member_t) shim_groups_t;

typedef struct {
    const char *namespace_name, *workload;
    const char *prefix; // the groups of the present version of the shim have it
    size_t pods_max;
    int64_t now_ms;
} shim_request_t;

// Returns the group that the sandbox shall join, or NULL if it needs a new one. Borrowed.
const char *shim_groups_choose(const shim_groups_t *groups, const shim_request_t *request);
// Adds a sandbox that runs, with its `id`, or one that starts, with NULL and its `call`.
void shim_groups_add(shim_groups_t *groups, const char *group, const shim_request_t *request,
                     const char *id, uint64_t call);
// `id` NULL: the start has failed.
void shim_groups_end_start(shim_groups_t *groups, uint64_t call, const char *id);
// `id` NULL: all sandboxes that run.
void shim_groups_remove(shim_groups_t *groups, const char *id);
const char *shim_groups_find(const shim_groups_t *groups, const char *id); // NULL: it has no group
// Returns whether a sandbox of any group is being created.
bool shim_groups_has_start(const shim_groups_t *groups);
void shim_groups_done(shim_groups_t *groups);
