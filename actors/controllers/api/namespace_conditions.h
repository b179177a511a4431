// namespace_conditions - what a namespace that is being deleted says about the objects that are
// left in it. Pure.
#pragma once
#include "actors/controllers/api/namespace_served.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/kinds.h"
#include "runtime/client/record.h"

typedef struct {
    const kind_t *kind;
    records_t objects; // that are left
} namespace_rest_t;

// The status with its conditions; NULL: it says so already.
Core__NamespaceStatus *namespace_conditions(const Core__Namespace *ns,
                                            const namespace_rest_t *rests, size_t len,
                                            const served_pass_t *served, int64_t now_wall_ms,
                                            arena_t *arena);
