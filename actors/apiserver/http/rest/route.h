// route - what a request of Kubernetes' HTTP API asks for, from its method and path. Pure.
//
//     GET /apis/apps/v1/namespaces/default/deployments/web/scale
//          → get, group apps, version v1, namespace default, plural deployments, name web, sub
//          scale
#pragma once
#include "runtime/base/arena.h"

typedef enum {
    ROUTE_UNKNOWN,   // 404
    ROUTE_ROOT,      // /
    ROUTE_METRICS,   // /metrics
    ROUTE_HEALTH,    // /healthz, /livez, /readyz and what is below them
    ROUTE_VERSION,   // /version
    ROUTE_CORE,      // /api
    ROUTE_GROUPS,    // /apis
    ROUTE_GROUP,     // /apis/GROUP
    ROUTE_RESOURCES, // /api/VERSION, /apis/GROUP/VERSION
    ROUTE_OPENAPI,   // /openapi/v3, a group and version below it, or another document: `name`
    ROUTE_OPENAPI_2, // /openapi/v2
    ROUTE_JOIN,      // /cluster/join/ROLE: `name` is the role
    ROUTE_REPLACE,   // /cluster/replace/ROLE/NAME: `name` is "ROLE/NAME"
    ROUTE_OBJECTS,   // a collection, an object or a subresource
} route_kind_t;

// All texts are "" where the path has none, never NULL.
typedef struct {
    route_kind_t kind;
    const char *group, *version, *ns, *plural, *name, *sub;
    bool is_watch; // the old form /api/v1/watch/…
} rest_route_t;

rest_route_t route_parse(arena_t *arena, const char *path);
// Returns the object's name in the target of a proxy: NAME, NAME:PORT or SCHEME:NAME:PORT.
const char *route_proxied_name(arena_t *arena, const char *target);
