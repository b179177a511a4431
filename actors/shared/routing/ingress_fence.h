// ingress_fence - refuses all requests that a protected path might match. Pure.
//
// Troupe refuses the requests of an Ingress whose protection it does not implement. The controller
// that the Ingress was written for may match more than Troupe does: it reads the path as a regular
// expression, ignores the case, or lets /admin match /admin.php. Without a fence, these requests
// would reach the same pods through a public route such as "/".
//
//     /admin(/|$)(.*)   ─►   every path that begins with /admin, in any case
#pragma once
#include "actors/shared/routing/ingress_plan.h"

// Returns the text with which every match of `path` begins; at least "/".
const char *ingress_fence_start(arena_t *arena, const char *path);
bool ingress_fence_is_pattern(const char *path);

// Sets `is_fenced` for each route that lies behind a fence of its own namespace, and whose path is
// not longer than the fence's text or pattern. Other controllers try the longer text first. The
// same holds for a route with a lower priority in Traefik. A route of another namespace never leads
// to the protected pods, and stays.
void ingress_fence_mark_routes(arena_t *arena, ingress_plan_t *plan);
