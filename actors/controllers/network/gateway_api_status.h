// gateway_api_status - turns the plan of the Gateway API into merge patches. Pure.
//
// Each function returns NULL if the object is as wanted. Conditions and entries of other
// controllers stay. `now` is a time as in RFC 3339.
#pragma once
#include "runtime/gateway_api/gateway_api_plan.h"

const char *gateway_api_status_of_class(arena_t *arena, const gateway_api_result_t *class,
                                        const char *now);
const char *gateway_api_status_of_parent(arena_t *arena, const gateway_api_parent_t *parent,
                                         const char *now);
// For a ListenerSet without a Gateway. It takes back only what Troupe has written.
const char *gateway_api_status_of_other_set(arena_t *arena, const gateway_api_object_t *set,
                                            const char *now);
// For routes and policies.
const char *gateway_api_status_of_links(arena_t *arena, const gateway_api_result_t *result,
                                        const char *now);
// Returns the Gateway's Service if it has none, else a patch. The Gateway must own a port.
const char *gateway_api_status_service(arena_t *arena, const gateway_api_plan_t *plan,
                                       const gateway_api_parent_t *gateway);
// Returns a patch for the status of that Service, which must exist (load_balancer.h).
const char *gateway_api_status_mark(arena_t *arena, const gateway_api_parent_t *gateway,
                                    const char *now);
