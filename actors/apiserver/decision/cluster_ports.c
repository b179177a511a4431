#include "actors/apiserver/decision/cluster_ports.h"
#include "actors/shared/network/api_address.h"
#include "actors/shared/routing/load_balancer.h"
#include "k8s/coordination_v1.pb-c.h"
#include "runtime/api/helpers/network_settings.h"

enum { SSH_PORT = 22 };
static const int32_t default_ports[] = {6440, 6441, 6443, 8472, 10250, 51820};
static const int32_t ingress_ports[] = {80, 443};

bool cluster_ports_may_take(const deciding_t *d) {
    const access_t what = {.verb = "patch",
                           .group = "",
                           .plural = "services",
                           .subresource = "status",
                           .ns = d->r->ns,
                           .name = d->r->name};
    return !d->world->rights || rights_allow(d->world->rights, &d->r->who, &what);
}

bool cluster_ports_have(int32_t port) {
    for (size_t i = 0; i < LENGTH_OF(default_ports); i++)
        if (port == default_ports[i]) return true;
    return false;
}

const char **cluster_ports_list_gateways(const deciding_t *d) {
    const found_t leases = decide_list(d, &lease_kind, API_ADDRESS_NAMESPACE);
    const char **all = ARENA_ARRAY(d->arena, const char *, leases.len + 1);
    for (size_t i = 0, len = 0; i < leases.len; i++) {
        const Coordination__Lease *lease = (const Coordination__Lease *)leases.at[i];
        if (lease->spec && api_address_is_gateway_lease(&lease->base) &&
            strchr(or_empty(lease->spec->holderidentity), ':'))
            all[len++] = lease->spec->holderidentity;
    }
    return all;
}

static bool has_ports_of_nodes(const Core__Service *service) {
    return load_balancer_is_on_nodes(service) || load_balancer_is_shared(service);
}

static void reserve_balancer_ports(const deciding_t *d, alloc_ranges_t *ranges) {
    const world_t *w = d->world;
    if (!w->list_mentioning) return;
    const found_t found = w->list_mentioning(w->lookup_arg, &service_kind, LOAD_BALANCER_ON_NODES);
    const Core__Service *const *services = (const Core__Service *const *)found.at;
    size_t room = 1;
    for (size_t i = 0; i < found.len; i++)
        if (has_ports_of_nodes(services[i])) room += services[i]->spec->n_ports;
    alloc_balancer_port_t *all = ARENA_ARRAY(d->arena, alloc_balancer_port_t, room);
    ranges->balancer_ports = all;
    for (size_t i = 0; i < found.len; i++) {
        const Core__Service *s = services[i];
        if (!has_ports_of_nodes(s)) continue;
        const char *owner =
            arena_printf(d->arena, "%s/%s", s->metadata->namespace_, s->metadata->name);
        for (size_t k = 0; k < s->spec->n_ports; k++) {
            const Core__ServicePort *port = s->spec->ports[k];
            if (port->port >= ranges->port_first && port->port <= ranges->port_last)
                all[ranges->balancer_ports_len++] = (alloc_balancer_port_t){
                    .port = port->port, .protocol = or_empty(port->protocol), .owner = owner};
        }
    }
}

void cluster_ports_reserve(const deciding_t *d, alloc_ranges_t *ranges) {
    const network_settings_t settings = network_settings_of(
        decide_find(d, &configmap_kind, NETWORK_SETTINGS_NAMESPACE, NETWORK_SETTINGS_NAME));
    const char **gateways = cluster_ports_list_gateways(d);
    size_t len = 0, room = 1 + LENGTH_OF(default_ports) + LENGTH_OF(ingress_ports);
    for (const char **gateway = gateways; *gateway; gateway++) room++;
    int32_t *all = ARENA_ARRAY(d->arena, int32_t, room);
    all[len++] = SSH_PORT;
    for (size_t i = 0; i < LENGTH_OF(default_ports); i++) all[len++] = default_ports[i];
    for (size_t i = 0; settings.has_ingress && i < LENGTH_OF(ingress_ports); i++)
        all[len++] = ingress_ports[i];
    for (const char **gateway = gateways; *gateway; gateway++)
        all[len++] = (int32_t)strtol(strrchr(*gateway, ':') + 1, NULL, 10);
    ranges->reserved = all;
    ranges->reserved_len = len;
    ranges->may_name_reserved = cluster_ports_may_take(d);
    reserve_balancer_ports(d, ranges);
}
