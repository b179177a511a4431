#include "actors/proxy/ingress/certificate_names.h"
#include "runtime/base/map.h"

// The keys of `offered` are "NAMESPACE/NAME". The names of the default certificate are covered.
static void index_names(arena_t *arena, const ingress_certificate_t *one, const char *names,
                        map_t *offered, map_t *covered) {
    int namespace_len = (int)strcspn(one->secret_key, "/");
    for (char *rest = arena_strdup(arena, names), *name; !is_empty(name = strsep(&rest, " "));) {
        const char *key = arena_printf(arena, "%.*s/%s", namespace_len, one->secret_key, name);
        if (!*one->host) map_put(covered, name, covered);
        if (!map_get(offered, key)) map_put(offered, key, (void *)one->secret_key);
    }
}

static void *find_for_host(arena_t *arena, const map_t *map, const char *prefix, const char *host) {
    void *exact = map_get(map, arena_printf(arena, "%s%s", prefix, host));
    const char *parent = strchr(host, '.');
    return exact || !parent ? exact : map_get(map, arena_printf(arena, "%s*%s", prefix, parent));
}

void certificate_names_apply(arena_t *arena, ingress_plan_t *plan, certificate_names_fn *names_of,
                             void *arg) {
    CLEANUP(map_done) map_t offered = {0}, covered = {0}, seen = {0};
    for (size_t i = 0; i < plan->certificates.len; i++) {
        const ingress_certificate_t *one = &plan->certificates.at[i];
        map_put(&covered, one->host, &covered);
        if (!*one->host) plan->default_names = names_of(arg, one->secret_key);
        if (!map_put(&seen, one->secret_key, &seen) || !*one->host)
            index_names(arena, one, names_of(arg, one->secret_key), &offered, &covered);
    }
    for (size_t i = 0; map_len(&offered) && i < plan->routes.len; i++) {
        const ingress_route_t *route = &plan->routes.at[i];
        if (!*route->host || map_put(&seen, route->host, &seen) ||
            find_for_host(arena, &covered, "", route->host))
            continue;
        const char *prefix = arena_printf(arena, "%s/", route->ingress->metadata->namespace_);
        const char *key = find_for_host(arena, &offered, prefix, route->host);
        if (key) vec_push(&plan->certificates, ((ingress_certificate_t){route->host, key}));
    }
}
