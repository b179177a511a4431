#include "actors/chaos/client_route.h"
#include "actors/shared/routing/ingress_plan.h"
#include "actors/shared/routing/load_balancer.h"
#include "runtime/actor/targets.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/troupe/experiment.h"
#include "runtime/api/message/msg.h"
#include <strings.h>

enum { POD_FAULT_LATE_MS = 1000 }; // a pod's fault begins a little after its order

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

static bool is_endpoint(const Core__Service *service, const Core__Pod *pod) {
    if (!pod_matches_service(&pod->base, service->spec)) return false;
    const Core__PodCondition *ready = pod_condition(pod, "Ready");
    return streq(pod->metadata->namespace_, service->metadata->namespace_) &&
           (service->spec->publishnotreadyaddresses ||
            (ready && streq(or_empty(ready->status), "True")));
}

// With the policy Local, a node leads only its own packets to the pods of other nodes.
static bool is_dropped_by_master(const client_route_view_t *view, const Core__Service *service) {
    if (!streq(or_empty(service->spec->externaltrafficpolicy), "Local") ||
        !service->spec->n_selector)
        return false;
    for (size_t i = 0; i < view->pods_len; i++) {
        const Core__Pod *pod = view->pods[i];
        if (streq(or_empty(pod->spec->nodename), view->master) && is_endpoint(service, pod))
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

// ---- clients that stay with one pod -------------------------------------------------------------

static bool has_cluster_ip(const Core__Service *service, ip_t ip) {
    for (size_t i = 0; i < service->spec->n_clusterips; i++)
        if (!ip_compare(ip_parse(service->spec->clusterips[i]), ip)) return true;
    return false;
}

// Returns 0 if the pod has no port of that name.
static int32_t find_target_port(const Core__ServicePort *port, const Core__Pod *pod) {
    const Intstr__IntOrString *target = port->targetport;
    if (!target || !target->type) return target && target->intval ? target->intval : port->port;
    const Core__PodSpec *spec = pod->spec;
    for (size_t i = 0; i < spec->n_containers + spec->n_initcontainers; i++) {
        const Core__Container *c = i < spec->n_containers
                                       ? spec->containers[i]
                                       : spec->initcontainers[i - spec->n_containers];
        for (size_t k = 0; k < c->n_ports; k++)
            if (streq(or_empty(c->ports[k]->name), or_empty(target->strval)))
                return c->ports[k]->containerport;
    }
    return 0;
}

// Returns the place of the pod's latest fault among the hits, from 1. 0: it has none now.
static size_t find_pod_fault(const client_route_view_t *view, const Core__Pod *pod,
                             int64_t late_ms) {
    CLEANUP(free_charp)
    char *target =
        str_printf(EXPERIMENT_PODS "%s/%s", pod->metadata->namespace_, pod->metadata->name);
    for (size_t i = view->hits_len; i > 0; i--)
        if (view->now_ms < view->hits[i - 1].end_ms + late_ms &&
            streq(view->hits[i - 1].target, target))
            return i;
    return 0;
}

static bool gets_clients(const Core__Service *service, const Core__Pod *pod) {
    return is_endpoint(service, pod) && !pod->metadata->deletiontimestamp && pod->status &&
           !is_empty(pod->spec->nodename);
}

static bool has_affinity(const Core__Service *service) {
    return streq(or_empty(service->spec->sessionaffinity), "ClientIP");
}

// Returns true if the choice of a pod depends on who the client is, or where it is.
static bool ties_clients(const Core__Service *service, bool is_inside) {
    const Core__ServiceSpec *spec = service->spec;
    return has_affinity(service) ||
           (is_inside && streq(or_empty(spec->internaltrafficpolicy), "Local")) ||
           !is_empty(spec->trafficdistribution) ||
           object_annotation(&service->base, "service.kubernetes.io/topology-mode") ||
           object_annotation(&service->base, "service.kubernetes.io/topology-aware-hints");
}

// The master stands for all clients only if the Service treats them alike. Otherwise the route is
// that of a client whose pod has a fault. It must not avoid an entrance that may be down.
static url_route_t follow_hit_pod(const client_route_view_t *view, const Core__Service *service,
                                  const Core__ServicePort *port, bool is_inside,
                                  url_route_t route) {
    const Core__ServiceSpec *spec = service->spec;
    // With this policy a client gets only the pods of its entrance, but that node itself gets all.
    const bool is_local = !is_inside && streq(or_empty(spec->externaltrafficpolicy), "Local");
    const char *entrance = find_node_with(view, route.ip);
    if (!*entrance) entrance = load_balancer_announcer(service);
    const bool differs =
        ties_clients(service, is_inside) || (is_local && streq(entrance, view->master));
    if (!differs || !spec->n_selector || route.closed) return route;
    const bool needs_entrance = !is_inside && has_fault(view, "", false);
    size_t worst = 0;
    for (size_t i = 0; i < view->pods_len; i++) {
        const Core__Pod *pod = view->pods[i];
        if (!gets_clients(service, pod) ||
            (is_local && *entrance && !streq(pod->spec->nodename, entrance)))
            continue;
        const size_t rank = has_fault(view, pod->spec->nodename, false) ? SIZE_MAX
                            : needs_entrance ? 0
                                             : find_pod_fault(view, pod, POD_FAULT_LATE_MS);
        const uint16_t number = (uint16_t)find_target_port(port, pod);
        for (size_t k = 0; rank > worst && number && k < pod->status->n_podips; k++) {
            const ip_t ip = ip_parse(or_empty(pod->status->podips[k]->ip));
            if (ip.family != route.ip.family) continue;
            route = (url_route_t){.ip = ip, .port = number};
            worst = rank;
        }
    }
    return route;
}

// ---- the ingress --------------------------------------------------------------------------------

static bool is_backend(const Networking__IngressBackend *backend, const Core__Service *service) {
    return backend && backend->service &&
           streq(or_empty(backend->service->name), service->metadata->name);
}

// `host` may have a port.
static bool covers_host(const char *pattern, const char *host) {
    if (*pattern == '*') {
        pattern++;
        host += strcspn(host, ".");
    }
    const size_t len = strlen(pattern);
    return !len || (len == strcspn(host, ":") && !strncasecmp(pattern, host, len));
}

// Also counts a rule that a narrower one overrides.
static bool may_route_to(const client_route_view_t *view, const Networking__Ingress *ingress,
                         const Core__Service *service) {
    const Networking__IngressSpec *spec = ingress->spec;
    if (!spec || !streq(ingress->metadata->namespace_, service->metadata->namespace_)) return false;
    CLEANUP(arena_done) arena_t scratch = {0};
    for (size_t i = 0; i < spec->n_rules; i++) {
        const Networking__IngressRuleValue *value = spec->rules[i]->ingressrulevalue;
        if (!value || !value->http || !covers_host(or_empty(spec->rules[i]->host), view->host))
            continue;
        for (size_t k = 0; k < value->http->n_paths; k++) {
            const Networking__HTTPIngressPath *one = value->http->paths[k];
            if (is_backend(one->backend, service) &&
                has_prefix(ingress_normal_path(&scratch, view->path, INGRESS_EXACT),
                           ingress_normal_path(&scratch, or_empty(one->path), INGRESS_PREFIX)))
                return true;
        }
    }
    return is_backend(spec->defaultbackend, service);
}

// The routes of Gateways are not known here, so one with that port may lead to any Service.
static bool may_be_behind_url(const client_route_view_t *view, const Core__Service *service,
                              uint16_t port) {
    for (size_t i = 0; i < view->ingresses_len; i++)
        if (may_route_to(view, view->ingresses[i], service)) return true;
    for (size_t i = 0; i < view->services_len; i++)
        for (size_t k = 0; k < view->services[i]->spec->n_ports; k++)
            if (view->services[i]->spec->ports[k]->port == port &&
                load_balancer_has_gateway_label(view->services[i]))
                return true;
    return false;
}

// The ingress gives the master always the same pod, and cannot be asked for another one.
static bool has_hit_pod_behind_ingress(const client_route_view_t *view, uint16_t port) {
    for (size_t i = 0; i < view->services_len; i++) {
        const Core__Service *service = view->services[i];
        if (!has_affinity(service) || !service->spec->n_selector) continue;
        bool is_hit = false;
        for (size_t k = 0; !is_hit && k < view->pods_len; k++) {
            const Core__Pod *pod = view->pods[k];
            is_hit = gets_clients(service, pod) &&
                     (has_fault(view, pod->spec->nodename, false) || find_pod_fault(view, pod, 0));
        }
        if (is_hit && may_be_behind_url(view, service, port)) return true;
    }
    return false;
}

// ---- the plan -----------------------------------------------------------------------------------

url_route_t client_route_plan(const client_route_view_t *view, ip_t ip, uint16_t port,
                              char **announcer) {
    const url_route_t direct = {.ip = ip, .port = port};
    if (has_fault(view, view->master, true))
        return (url_route_t){.closed = "the master that measures is unplugged"};
    const char *holder = find_node_with(view, ip);
    for (size_t i = 0; i < view->services_len; i++) {
        const Core__Service *service = view->services[i];
        if (object_label(&service->base, LOAD_BALANCER_PROXY_LABEL)) continue; // it has no rules
        for (size_t k = 0; k < service->spec->n_ports; k++) {
            const Core__ServicePort *one = service->spec->ports[k];
            if (!is_empty(one->protocol) && !streq(one->protocol, "TCP")) continue;
            const bool is_inside = one->port == port && has_cluster_ip(service, ip);
            url_route_t route = direct;
            if (one->port == port && is_translated(service, ip))
                route = *holder ? enter_at(view, service, one, holder, direct)
                                : enter_at_announcer(view, service, one, direct, announcer);
            else if (*holder && (one->nodeport == port ||
                                 (one->port == port && load_balancer_is_on_nodes(service))))
                route = streq(holder, view->master) ? enter_at(view, service, one, holder, direct)
                                                    : direct;
            else if (!is_inside)
                continue;
            return follow_hit_pod(view, service, one, is_inside, route);
        }
    }
    if (has_hit_pod_behind_ingress(view, port))
        return (url_route_t){.closed = "the ingress may tie clients to a pod with a fault; "
                                       "use the address of its Service to measure them"};
    return direct;
}
