// gateway_api_status - turns the plan of the Gateway API into merge patches. Pure.
//
// Each function returns NULL if the object is as wanted. Conditions and entries of other
// controllers stay. `now` is a time as in RFC 3339.
#pragma once
#include "actors/shared/routing/gateway_api/gateway_api_plan.h"

const char *gateway_api_status_of_class(arena_t *arena, const gateway_api_result_t *class,
                                        const char *now);
const char *gateway_api_status_of_parent(arena_t *arena, const gateway_api_parent_t *parent,
                                         const char *now);
// For an object of `plan.others`. It takes back only what Troupe has written.
const char *gateway_api_status_of_other(arena_t *arena, const gateway_api_object_t *object,
                                        const char *now);
// Returns a patch for the class itself. It has a finalizer while it has Gateways and `may_hold`.
const char *gateway_api_status_finalizer(arena_t *arena, const gateway_api_plan_t *plan,
                                         const gateway_api_object_t *class, bool may_hold);
// For routes and policies.
const char *gateway_api_status_of_links(arena_t *arena, const gateway_api_result_t *result,
                                        const char *now);
// Returns the Gateway's Service if it has none, else a patch. The Gateway must own a port.
const char *gateway_api_status_service(arena_t *arena, const gateway_api_plan_t *plan,
                                       const gateway_api_parent_t *gateway);
// Returns a patch for the status of that Service, which must exist (load_balancer.h).
const char *gateway_api_status_mark(arena_t *arena, const gateway_api_parent_t *gateway,
                                    const char *now);
