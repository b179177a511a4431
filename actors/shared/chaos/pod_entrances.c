#include "actors/shared/chaos/pod_entrances.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/text.h"
#include "runtime/base/vec.h"

typedef VEC(Api__PodEntrance *) entrance_list_t;

// `address` NULL: every address.
static void add_entrance(arena_t *arena, entrance_list_t *all, const char *address,
                         const char *protocol, int32_t port) {
    if (!port || (address && !*address)) return;
    Api__PodEntrance *one = MSG_NEW(arena, Api__PodEntrance, api__pod_entrance__descriptor);
    one->address = or_empty(address);
    one->protocol = is_empty(protocol) ? "TCP" : protocol;
    one->port = (uint32_t)port;
    vec_push(all, one);
}

// ---- Services -----------------------------------------------------------------------------------

static bool may_lead_to(const Core__Service *service, const Core__Pod *pod) {
    return pod_matches_service(&pod->base, service->spec) &&
           streq(service->metadata->namespace_, pod->metadata->namespace_);
}

static bool may_lead_to_any(const Core__Service *service, const pod_entrances_view_t *view) {
    for (size_t i = 0; service->spec && i < view->pods_len; i++)
        if (may_lead_to(service, view->pods[i])) return true;
    return false;
}

// A node port is open at each address of each node.
static void add_service(arena_t *arena, entrance_list_t *all, const Core__Service *service) {
    const Core__ServiceSpec *spec = service->spec;
    const Core__LoadBalancerStatus *status = service->status ? service->status->loadbalancer : NULL;
    for (size_t i = 0; i < spec->n_ports; i++) {
        const Core__ServicePort *port = spec->ports[i];
        add_entrance(arena, all, NULL, port->protocol, port->nodeport);
        for (size_t k = 0; k < spec->n_externalips; k++)
            add_entrance(arena, all, spec->externalips[k], port->protocol, port->port);
        for (size_t k = 0; status && k < status->n_ingress; k++)
            add_entrance(arena, all, or_empty(status->ingress[k]->ip), port->protocol, port->port);
    }
}

// ---- host ports ---------------------------------------------------------------------------------

static void add_host_ports(arena_t *arena, entrance_list_t *all, const Core__PodStatus *status,
                           const Core__Container *container) {
    for (size_t i = 0; i < container->n_ports; i++) {
        const Core__ContainerPort *port = container->ports[i];
        add_entrance(arena, all, or_empty(port->hostip), port->protocol, port->hostport);
        for (size_t k = 0; k < status->n_hostips; k++)
            add_entrance(arena, all, or_empty(status->hostips[k]->ip), port->protocol,
                         port->hostport);
    }
}

static void add_pod(arena_t *arena, entrance_list_t *all, const Core__Pod *pod) {
    for (size_t i = 0; pod->spec && i < pod->spec->n_initcontainers; i++)
        add_host_ports(arena, all, pod->status, pod->spec->initcontainers[i]);
    for (size_t i = 0; pod->spec && i < pod->spec->n_containers; i++)
        add_host_ports(arena, all, pod->status, pod->spec->containers[i]);
}

void pod_entrances_find(arena_t *arena, const pod_entrances_view_t *view, Api__PodFault *fault) {
    entrance_list_t all = {0};
    for (size_t i = 0; i < view->services_len; i++)
        if (may_lead_to_any(view->services[i], view)) add_service(arena, &all, view->services[i]);
    for (size_t i = 0; i < view->pods_len; i++) add_pod(arena, &all, view->pods[i]);
    fault->entrances = ARENA_ARRAY(arena, Api__PodEntrance *, all.len + 1);
    for (size_t i = 0; i < all.len; i++) fault->entrances[fault->n_entrances++] = all.at[i];
    vec_done(&all);
}
