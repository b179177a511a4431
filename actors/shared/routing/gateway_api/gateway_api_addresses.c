// gateway_api_addresses - finds the Service of each Gateway, and opens listeners at its addresses.
#include "actors/shared/routing/gateway_api/gateway_api_inner.h"
#include "actors/shared/routing/load_balancer.h"
#include "runtime/api/check.h"
#include "runtime/api/kinds/core/service_ranges.h"
#include "runtime/format/ip.h"

// ---- the Service --------------------------------------------------------------------------------

static void read_wanted_address(gateway_api_planner_t *p, gateway_api_parent_t *gateway) {
    gateway->wanted_address = "";
    GATEWAY_API_EACH(one, gateway->spec, "addresses") {
        const char *value = gateway_api_text(one, "value", "");
        if (!streq(gateway_api_text(one, "type", "IPAddress"), "IPAddress") ||
            (*value && !ip_parse(value).family))
            gateway_api_fail(p, &gateway->refusal, "UnsupportedAddress",
                             "an address must be an IP address");
        else if (*value && !p->view->has_pool)
            gateway_api_fail(p, &gateway->unassigned, "AddressNotUsable",
                             "Gateways share the addresses of all nodes; remove spec.addresses, or "
                             "set a range with `troupe config set loadBalancer=RANGE`");
        else if (*value && *gateway->wanted_address)
            gateway_api_fail(p, &gateway->unassigned, "AddressNotUsable",
                             "a Gateway can ask for one address only");
        else if (*value)
            gateway->wanted_address = ip_print(p->arena, ip_parse(value));
    }
    gateway->has_unusable_address = gateway->unassigned.reason;
}

static const Core__LoadBalancerStatus *addresses_of(const Core__Service *service) {
    static const Core__LoadBalancerStatus none = CORE__LOAD_BALANCER_STATUS__INIT;
    const Core__ServiceStatus *status = service ? service->status : NULL;
    return status && status->loadbalancer ? status->loadbalancer : &none;
}

static void find_service(gateway_api_planner_t *p, gateway_api_parent_t *gateway) {
    const gateway_api_object_t *object = &gateway->object;
    gateway->service_name = arena_printf(p->arena, "%s-troupe", object->name);
    if (!rule_holds(rule_dns1035_label, gateway->service_name))
        gateway->service_name =
            arena_printf(p->arena, "troupe-%s", gateway_api_hash(p->arena, object->name));
    const char *key = arena_printf(&p->scratch, "%s/%s", object->ns, gateway->service_name);
    const Core__Service *service = p->view->find_service(p->view->arg, key);
    const Meta__OwnerReference *owner = service ? object_controller(&service->base) : NULL;
    gateway->is_orphan = service && !owner && load_balancer_has_gateway_label(service);
    if (gateway->is_orphan ||
        (owner && streq(or_empty(owner->uid), or_empty(object_meta_read(object->message)->uid))))
        gateway->service = service;
    gateway->is_name_taken = service && !gateway->service;
    const char *problem =
        service || !p->view->service_problem ? NULL : p->view->service_problem(p->view->arg, key);
    gateway->is_forbidden =
        problem || gateway->is_name_taken ||
        (!service && gateway_api_published(p->view->published, GATEWAY_API_FORBIDDEN,
                                           or_empty(object_meta_read(object->message)->uid)));
    if (!service)
        gateway_api_fail(p, &gateway->unassigned, "AddressNotAssigned", "Service %s: %s", key,
                         problem ? problem : "it does not exist; see the events of the Gateway");
    if (gateway->service && service_ranges_of(&p->scratch, service).len)
        gateway_api_fail(p, &gateway->unassigned, "Invalid",
                         "Troupe cannot limit the clients of a Gateway; remove the source ranges "
                         "of Service %s",
                         key);
    const Meta__Condition *state = gateway->service ? load_balancer_condition(service) : NULL;
    const char *wanted = gateway->wanted_address;
    bool has_address = false;
    for (size_t i = 0; state && i < addresses_of(service)->n_ingress; i++)
        has_address |= !*wanted || streq(or_empty(addresses_of(service)->ingress[i]->ip), wanted);
    if (has_address && (load_balancer_is_shared(service) || *load_balancer_announcer(service)))
        return;
    const char *cause = gateway->is_name_taken ? "it belongs to something else; delete it"
                        : !state ? "it has no address yet; the setting loadBalancer must not be off"
                        : streq(or_empty(state->status), "True") ? "no node can serve it"
                                                                 : or_empty(state->message);
    gateway_api_fail(p, &gateway->unassigned,
                     *wanted && state ? "AddressNotUsable" : "AddressNotAssigned", "Service %s: %s",
                     key, cause);
}

void gateway_api_read_addresses(gateway_api_planner_t *p, gateway_api_parent_t *gateway) {
    read_wanted_address(p, gateway);
    find_service(p, gateway);
}

// ---- sites --------------------------------------------------------------------------------------

static void add_row(gateway_api_planner_t *p, map_t *keys, const char *key, const char *value) {
    if (!map_put(keys, key, keys))
        vec_push(&p->plan.rows, ((gateway_api_row_t){.key = key, .value = value}));
}

// Adds the rows of an owner. Its hostname is closed unless it serves.
static void add_rows(gateway_api_planner_t *p, const gateway_api_listener_t *l, const char *address,
                     map_t *keys) {
    const char *site = arena_printf(p->arena, "%s:%d", address, l->port);
    if (l->is_open || p->view->has_pool) add_row(p, keys, site, gateway_api_modes[l->mode].site);
    add_row(p, keys, arena_printf(p->arena, "%s|%s", site, l->host),
            arena_printf(p->arena, "%s,%s", l->id,
                         gateway_api_serves(l) ? gateway_api_modes[l->mode].name : "closed"));
}

static bool may_open(gateway_api_planner_t *p, const gateway_api_listener_t *l) {
    const Core__Service *service = l->parent->gateway->service;
    return l->is_accepted && !p->view->is_partial && !l->parent->gateway->has_unusable_address &&
           service && load_balancer_is_of_gateway(service) &&
           !service_ranges_of(&p->scratch, service).len;
}

static void place_on_nodes(gateway_api_planner_t *p, gateway_api_listener_t *l, map_t *keys) {
    const Core__Service *service = l->parent->gateway->service;
    if (may_open(p, l)) {
        const Meta__Condition *state = load_balancer_condition(service);
        l->is_open =
            load_balancer_shares_port(service, load_balancer_port_name(&p->scratch, l->port, ""));
        if (!l->is_open && state)
            l->closed_cause =
                arena_printf(p->arena,
                             "Service %s lacks this port: %s; see the events of the Gateway",
                             l->parent->gateway->service_name, or_empty(state->message));
    }
    if (l->parent->gateway->is_forbidden) return;
    add_rows(p, l, "*", keys);
    l->is_beside_ingresses = l->port == GATEWAY_API_HTTP_PORT || l->port == GATEWAY_API_HTTPS_PORT;
    gateway_api_add_host(p, (gateway_api_host_t){.listener = l, .name = l->host});
    for (const char *host = l->host; (host = gateway_api_wider_host(&p->scratch, host));) {
        gateway_api_listener_t *wider = gateway_api_find_owner(p, l, host);
        if (wider) wider->has_rival |= wider->parent->gateway != l->parent->gateway;
    }
}

static bool has_own_addresses(const Core__Service *service) {
    return service && load_balancer_is_of_gateway(service) && !load_balancer_is_shared(service) &&
           !load_balancer_is_on_nodes(service);
}

static void place_at_addresses(gateway_api_planner_t *p, gateway_api_listener_t *l, map_t *keys) {
    const Core__Service *service = l->parent->gateway->service;
    if (!has_own_addresses(service)) return;
    bool has_port = false;
    for (size_t i = 0; i < service->spec->n_ports; i++)
        has_port |= service->spec->ports[i]->port == l->port;
    for (size_t i = 0; has_port && i < addresses_of(service)->n_ingress; i++) {
        ip_t ip = ip_parse(addresses_of(service)->ingress[i]->ip);
        if (!ip.family) continue;
        l->is_open = may_open(p, l);
        add_rows(p, l, ip_print(p->arena, ip), keys);
    }
}

// An address of its own is served by one node.
static void note_taken_port(gateway_api_planner_t *p, gateway_api_listener_t *l) {
    if (!l->is_open || !p->view->find_taken_port) return;
    const char *node =
        p->view->find_taken_port(p->view->arg, load_balancer_announcer(l->parent->gateway->service),
                                 l->port);
    if (node)
        l->closed_cause = arena_printf(
            p->arena,
            "another program has this port on node %s; choose another port, or stop it "
            "and run `sudo troupe accept ports` there",
            node);
}

// Keeps the Ingresses from the addresses of a Gateway's Service, whatever has become of the
// Gateway.
static void reserve_addresses(gateway_api_planner_t *p, const Core__Service *service, map_t *keys) {
    for (size_t i = 0; has_own_addresses(service) && i < addresses_of(service)->n_ingress; i++) {
        const ip_t ip = ip_parse(addresses_of(service)->ingress[i]->ip);
        if (!ip.family) continue;
        const char *address = ip_print(&p->scratch, ip);
        add_row(p, keys, arena_printf(p->arena, "%s:%d", address, GATEWAY_API_HTTP_PORT), "http");
        add_row(p, keys, arena_printf(p->arena, "%s:%d", address, GATEWAY_API_HTTPS_PORT), "tls");
    }
}

// A listener is served only at a port that the load balancer has given to its Gateway.
void gateway_api_open_listeners(gateway_api_planner_t *p) {
    CLEANUP(map_done) map_t keys = {0};
    for (size_t i = 0; i < p->plan.owners.len; i++) {
        (p->view->has_pool ? place_at_addresses : place_on_nodes)(p, p->plan.owners.at[i], &keys);
        note_taken_port(p, p->plan.owners.at[i]);
    }
    for (size_t i = 0; p->view->has_pool && i < p->view->services.len; i++)
        reserve_addresses(p, (const Core__Service *)p->view->services.at[i], &keys);
}
