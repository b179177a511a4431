// gateway_api_hosts - lists the hostnames that Gateways use on the nodes' addresses, and finds the
// routes that lose one to another Gateway.
#include "actors/shared/routing/gateway_api/gateway_api_inner.h"

const char *gateway_api_wider_host(arena_t *arena, const char *host) {
    if (!*host) return NULL;
    const char *parent = strchr(host + (has_prefix(host, "*.") ? 2 : 0), '.');
    return parent ? arena_printf(arena, "*%s", parent) : "";
}

void gateway_api_add_host(gateway_api_planner_t *p, gateway_api_host_t host) {
    const gateway_api_listener_t *l = host.listener;
    if (!l->is_beside_ingresses) return;
    if (host.route_ns) {
        const char *key = arena_printf(p->arena, "%s|%s", l->id, host.name);
        if (map_put(&p->hosts, key, p)) return;
        if (!gateway_api_serves(l))
            vec_push(&p->plan.rows, ((gateway_api_row_t){.key = key, .value = "closed"}));
    }
    vec_push(&p->plan.hosts, host);
}

const gateway_api_listener_t *gateway_api_find_rival(gateway_api_planner_t *p,
                                                     const gateway_api_listener_t *l,
                                                     const char *host) {
    for (; !streq(host, l->host); host = gateway_api_wider_host(&p->scratch, host)) {
        const gateway_api_listener_t *other = gateway_api_find_owner(p, l, host);
        if (other && !other->parent->gateway->is_forbidden)
            return other->parent->gateway == l->parent->gateway ? NULL : other;
    }
    return NULL;
}
