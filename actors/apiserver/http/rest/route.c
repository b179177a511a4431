#include "actors/apiserver/http/rest/route.h"

enum { PARTS_MAX = 12 };
typedef struct {
    const char *at[PARTS_MAX + 1]; // behind the last part stands ""
    size_t len;
} route_parts_t;

// Slashes at both ends do not count. Between two others stands an empty part.
static route_parts_t split(arena_t *arena, const char *path) {
    route_parts_t parts = {0};
    for (const char *at = path + strspn(path, "/"); *at && parts.len < PARTS_MAX;) {
        size_t len = strcspn(at, "/");
        parts.at[parts.len++] = arena_strndup(arena, at, len);
        at += len;
        size_t slashes = strspn(at, "/");
        at += at[slashes] ? 1 : slashes;
    }
    for (size_t i = parts.len; i <= PARTS_MAX; i++) parts.at[i] = "";
    return parts;
}

// Subresources of a namespace; any other word behind its name is a resource inside it.
static bool is_namespace_sub(const char *word) {
    return streq(word, "status") || streq(word, "finalize");
}

static void read_objects(const route_parts_t *parts, size_t i, rest_route_t *route) {
    const char *const *at = parts->at;
    if (streq(at[i], "watch")) {
        route->is_watch = true;
        i++;
    }
    // An empty namespace means all of them. It must never make the next word a namespace's name.
    if (streq(at[i], "namespaces") && *at[i + 2] && !is_namespace_sub(at[i + 2])) {
        route->ns = at[i + 1];
        i += 2;
    }
    route->plural = at[i];
    route->name = *at[i] ? at[i + 1] : "";
    route->sub = *route->name ? at[i + 2] : "";
    // Only the path of a proxy goes on behind the subresource.
    size_t used = i + 1 + (*route->name != 0) + (*route->sub != 0);
    bool is_too_long = parts->len > used && !streq(route->sub, "proxy");
    bool is_whole = *route->plural && *route->version && !is_too_long;
    route->kind = is_whole ? ROUTE_OBJECTS : ROUTE_UNKNOWN;
}

static bool is_health(const char *word) {
    return streq(word, "healthz") || streq(word, "livez") || streq(word, "readyz");
}

rest_route_t route_parse(arena_t *arena, const char *path) {
    route_parts_t parts = split(arena, path);
    const char *const *at = parts.at;
    rest_route_t route = {ROUTE_UNKNOWN, "", "", "", "", "", "", false};
    if (is_health(at[0])) {
        route.kind = ROUTE_HEALTH;
    } else if (streq(at[0], "version") && parts.len == 1) {
        route.kind = ROUTE_VERSION;
    } else if (!parts.len) {
        route.kind = ROUTE_ROOT;
    } else if (streq(at[0], "metrics") && parts.len == 1) {
        route.kind = ROUTE_METRICS;
    } else if (streq(at[0], "openapi") && streq(at[1], "v2") && parts.len == 2) {
        route.kind = ROUTE_OPENAPI_2;
    } else if (streq(at[0], "openapi") && streq(at[1], "v3")) {
        route.kind = ROUTE_OPENAPI;
        bool is_core = streq(at[2], "api") && parts.len == 4;
        if (is_core || (streq(at[2], "apis") && parts.len == 5)) {
            route.group = is_core ? "" : at[3];
            route.version = is_core ? at[3] : at[4];
        } else {
            for (size_t i = 2; i < parts.len; i++)
                route.name = arena_printf(arena, "%s%s%s", route.name, i > 2 ? "/" : "", at[i]);
        }
    } else if (streq(at[0], "cluster") && streq(at[1], "join") && parts.len == 3) {
        route.kind = ROUTE_JOIN;
        route.name = at[2];
    } else if (streq(at[0], "cluster") && streq(at[1], "replace") && parts.len == 4) {
        route.kind = ROUTE_REPLACE;
        route.name = arena_printf(arena, "%s/%s", at[2], at[3]);
    } else if (streq(at[0], "api")) {
        route.version = at[1];
        route.kind = parts.len == 1 ? ROUTE_CORE : ROUTE_RESOURCES;
        if (parts.len > 2) read_objects(&parts, 2, &route);
    } else if (streq(at[0], "apis") && (parts.len == 1 || *at[1])) {
        route.group = at[1];
        route.version = at[2];
        route.kind = parts.len == 1 ? ROUTE_GROUPS : parts.len == 2 ? ROUTE_GROUP : ROUTE_RESOURCES;
        if (parts.len > 3) read_objects(&parts, 3, &route);
    }
    return route;
}

const char *route_proxied_name(arena_t *arena, const char *target) {
    const char *colon = strchr(target, ':');
    const char *name = colon && strchr(colon + 1, ':') ? colon + 1 : target;
    return arena_strndup(arena, name, strcspn(name, ":"));
}
