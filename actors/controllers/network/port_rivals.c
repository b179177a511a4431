#include "actors/controllers/network/port_rivals.h"

// Fills a map from names such as "80/TCP" to what HAProxy serves there on the nodes' addresses.
static void find_ports(arena_t *arena, const balancer_view_t *view, map_t *ports) {
    bool serves_ingresses = view->has_ingresses;
    for (size_t i = 0; i < view->services_len; i++) {
        const Core__Service *s = view->services[i];
        serves_ingresses &= !load_balancer_has_web_port(s);
        for (size_t k = 0; load_balancer_is_shared(s) && k < s->spec->n_ports; k++) {
            const char *name = load_balancer_port_name(arena, s->spec->ports[k]->port, "TCP");
            if (load_balancer_shares_port(s, name)) map_put(ports, name, (void *)"a Gateway");
        }
    }
    if (!serves_ingresses) return;
    map_put(ports, "80/TCP", (void *)"the Ingresses");
    map_put(ports, "443/TCP", (void *)"the Ingresses");
}

static const char *judge_pod(arena_t *arena, const map_t *ports, const Core__Pod *pod) {
    if (is_empty(pod->spec->nodename)) return nullptr;
    for (size_t c = 0; c < pod->spec->n_containers; c++)
        for (size_t i = 0; i < pod->spec->containers[c]->n_ports; i++) {
            const Core__ContainerPort *port = pod->spec->containers[c]->ports[i];
            const char *name = load_balancer_port_name(arena, port->hostport, port->protocol);
            const char *loser = map_get(ports, name);
            if (loser)
                return arena_printf(
                    arena, "hostPort %s takes that port of node %s from %s; choose another port",
                    name, pod->spec->nodename, loser);
        }
    return nullptr;
}

static bool is_served_at(const balancer_view_t *view, ip_t ip) {
    if (!ip.family) return false;
    for (size_t i = 0; i < view->nodes_len; i++)
        if (!ip_compare(view->nodes[i].ip, ip) || !ip_compare(view->nodes[i].ipv6, ip) ||
            !ip_compare(view->nodes[i].external, ip))
            return true;
    return !ip_compare(view->settings.ingress.address, ip);
}

static const char *judge_service(arena_t *arena, const balancer_view_t *view, const map_t *ports,
                                 const Core__ServiceSpec *spec) {
    const char *address = nullptr;
    for (size_t i = 0; spec && !address && i < spec->n_externalips; i++)
        if (is_served_at(view, ip_parse_sloppy(spec->externalips[i])))
            address = spec->externalips[i];
    for (size_t i = 0; address && i < spec->n_ports; i++) {
        const char *name =
            load_balancer_port_name(arena, spec->ports[i]->port, spec->ports[i]->protocol);
        const char *loser = map_get(ports, name);
        if (loser)
            return arena_printf(
                arena, "externalIPs takes port %s of %s from %s; choose another port or address",
                name, address, loser);
    }
    return nullptr;
}

port_rivals_t port_rivals_find(arena_t *arena, const balancer_view_t *view) {
    CLEANUP(map_done) map_t ports = {};
    port_rivals_t found = {};
    find_ports(arena, view, &ports);
    if (!map_len(&ports)) return found;
    for (size_t i = 0; i < view->pods_len; i++) {
        const port_rival_t one = {.kind = &pod_kind,
                                  .object = &view->pods[i]->base,
                                  .message = judge_pod(arena, &ports, view->pods[i])};
        if (one.message) vec_push(&found, one);
    }
    for (size_t i = 0; i < view->services_len; i++) {
        const Core__Service *s = view->services[i];
        const port_rival_t one = {.kind = &service_kind,
                                  .object = &s->base,
                                  .message = judge_service(arena, view, &ports, s->spec)};
        if (one.message) vec_push(&found, one);
    }
    return found;
}
