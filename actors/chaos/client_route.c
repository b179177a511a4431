#include "actors/chaos/client_route.h"
#include "runtime/actor/targets.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/msg.h"
#include "runtime/client/load_balancer.h"

// `node` "": any machine. A machine that boots is down until its kubelet reports.
static bool has_fault(const client_route_view_t *view, const char *node, bool only_unplug) {
    for (const hit_t *hit = view->hits; hit < view->hits + view->hits_len; hit++) {
        if (!hit->is_of_machine || (only_unplug && hit->has_boot)) continue;
        if (*node && !streq(hit->target + strlen("node/"), node)) continue;
        if (view->now_ms < hit->end_ms || (hit->has_boot && hit->is_down)) return true;
    }
    return false;
}

// A node's proxy takes an address. It shares its process with the kubelet.
static bool is_proxy_disturbed(const client_route_view_t *view, const char *node) {
    CLEANUP(arena_done) arena_t scratch = {0};
    const Actor__ActorInfo proxy = {.address = arena_printf(&scratch, "proxy/%s", node),
                                    .role = "proxy",
                                    .process = "",
                                    .host = arena_strdup(&scratch, node)};
    for (const hit_t *hit = view->hits; hit < view->hits + view->hits_len; hit++) {
        if (view->now_ms >= hit->end_ms) continue;
        if (!hit->is_of_bus && !streq(or_empty(hit->action), "pause")) continue;
        if (target_means(hit->target, &proxy)) return true;
        if (has_prefix(hit->target, "process/") && streq(or_empty(hit->node), node)) return true;
    }
    return false;
}

// ---- nodes --------------------------------------------------------------------------------------

// Returns "" if no node has the address.
static const char *find_node_with(const client_route_view_t *view, ip_t ip) {
    for (size_t i = 0; i < view->nodes_len; i++) {
        const Core__NodeStatus *status = view->nodes[i]->status;
        for (size_t k = 0; status && k < status->n_addresses; k++)
            if (!ip_compare(ip_parse(status->addresses[k]->address), ip))
                return view->nodes[i]->metadata->name;
    }
    return "";
}

static ip_t find_address_of(const client_route_view_t *view, const char *node, ip_family_t family) {
    for (size_t i = 0; i < view->nodes_len; i++) {
        const Core__NodeStatus *status = view->nodes[i]->status;
        if (!status || !streq(view->nodes[i]->metadata->name, node)) continue;
        for (size_t k = 0; k < status->n_addresses; k++) {
            const ip_t ip = ip_parse(status->addresses[k]->address);
            if (ip.family == family && streq(or_empty(status->addresses[k]->type), "InternalIP"))
                return ip;
        }
    }
    return (ip_t){0};
}

// ---- Services -----------------------------------------------------------------------------------

static bool is_listed(const Core__Service *service, ip_t ip) {
    const Core__LoadBalancerStatus *status = service->status ? service->status->loadbalancer : NULL;
    for (size_t i = 0; status && i < status->n_ingress; i++)
        if (!ip_compare(ip_parse(status->ingress[i]->ip), ip) &&
            !streq(or_empty(status->ingress[i]->ipmode), "Proxy"))
            return true;
    return false;
}

// Returns true if each node has a rule for that address of the Service.
static bool is_translated(const Core__Service *service, ip_t ip) {
    for (size_t i = 0; i < service->spec->n_externalips; i++)
        if (!ip_compare(ip_parse(service->spec->externalips[i]), ip)) return true;
    return !load_balancer_is_on_nodes(service) && is_listed(service, ip);
}

static bool selects(const Core__Service *service, const Core__Pod *pod) {
    for (size_t i = 0; i < service->spec->n_selector; i++) {
        const char *value = object_label(&pod->base, service->spec->selector[i]->key);
        if (!value || !streq(value, or_empty(service->spec->selector[i]->value))) return false;
    }
    return streq(pod->metadata->namespace_, service->metadata->namespace_);
}

// With the policy Local, a node leads only its own packets to the pods of other nodes.
static bool is_dropped_by_master(const client_route_view_t *view, const Core__Service *service) {
    if (!streq(or_empty(service->spec->externaltrafficpolicy), "Local") ||
        !service->spec->n_selector)
        return false;
    for (size_t i = 0; i < view->pods_len; i++) {
        const Core__Pod *pod = view->pods[i];
        if (!streq(or_empty(pod->spec->nodename), view->master) || !selects(service, pod)) continue;
        const Core__PodCondition *ready = pod_condition(pod, "Ready");
        if (service->spec->publishnotreadyaddresses ||
            (ready && streq(or_empty(ready->status), "True")))
            return false;
    }
    return true;
}

// `node` is where a client enters; "": that is not known.
static url_route_t enter_at(const client_route_view_t *view, const Core__Service *service,
                            const Core__ServicePort *port, const char *node, url_route_t route) {
    const ip_t via = find_address_of(view, node, route.ip.family);
    if (streq(node, view->master)) {
        if (is_dropped_by_master(view, service))
            route.closed = "the master has no pod for externalTrafficPolicy Local";
    } else if (via.family && port->nodeport) {
        route = (url_route_t){.ip = via, .port = (uint16_t)port->nodeport};
    } else if (has_fault(view, node, false)) {
        route.closed = "a machine is down, and the master cannot take a client's way";
    }
    return route;
}

// The status names the new node at once. Its node port answers, even if it has not taken the
// address.
static url_route_t enter_at_announcer(const client_route_view_t *view, const Core__Service *service,
                                      const Core__ServicePort *port, url_route_t route,
                                      char **announcer) {
    const char *node = load_balancer_announcer(service);
    if (!streq(node, or_empty(*announcer))) {
        if (*node && is_proxy_disturbed(view, node))
            return (url_route_t){.closed = "the address has moved to a node that may not take it"};
        free(*announcer);
        *announcer = str_dup(node);
    }
    return enter_at(view, service, port, node, route);
}

url_route_t client_route_plan(const client_route_view_t *view, ip_t ip, uint16_t port,
                              char **announcer) {
    const url_route_t direct = {.ip = ip, .port = port};
    if (has_fault(view, view->master, true))
        return (url_route_t){.closed = "the master that measures is unplugged"};
    const char *holder = find_node_with(view, ip);
    const bool is_own = streq(holder, view->master);
    for (size_t i = 0; i < view->services_len; i++) {
        const Core__Service *service = view->services[i];
        if (object_label(&service->base, LOAD_BALANCER_PROXY_LABEL)) continue; // it has no rules
        for (size_t k = 0; k < service->spec->n_ports; k++) {
            const Core__ServicePort *one = service->spec->ports[k];
            if (!is_empty(one->protocol) && !streq(one->protocol, "TCP")) continue;
            if (one->port == port && is_translated(service, ip))
                return *holder ? enter_at(view, service, one, holder, direct)
                               : enter_at_announcer(view, service, one, direct, announcer);
            if (is_own && (one->nodeport == port ||
                           (one->port == port && load_balancer_is_on_nodes(service))))
                return enter_at(view, service, one, holder, direct);
        }
    }
    return direct;
}
