// alloc_reserve - keeps the last node ports and cluster IPs for namespaces that hold few. Pure.
//
// The reserve is a 32nd of a range, so a range of fewer than 32 has none. A namespace gets a part
// of it only while it holds less than what is still free. kube-system may take all.
#pragma once
#include "actors/apiserver/decision/allocs.h"

// Adds an error if the service may not have what the plan takes.
void alloc_reserve_check(arena_t *arena, const alloc_ranges_t *ranges, const allocs_t *held,
                         const Meta__ObjectMeta *service, const alloc_plan_t *plan,
                         field_errors_t *errors);
