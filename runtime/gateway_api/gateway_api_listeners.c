// gateway_api_listeners - decides which Gateways, ListenerSets and listeners are served, and where.
#include "runtime/api/check.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/kinds/core/service_ranges.h"
#include "runtime/client/load_balancer.h"
#include "runtime/format/ip.h"
#include "runtime/gateway_api/gateway_api_inner.h"

enum { LISTENERS_MAX = 64, HTTP_PORT = 80, HTTPS_PORT = 443 };
enum { CERTIFICATES_MAX = 16 }; // of a listener; HAProxy reads 64 words in a line

enum { COST_LISTENERS, COST_CERTIFICATES, COSTS };
static const share_limit_t limits[COSTS] = {
    [COST_LISTENERS] = {.what = "listeners", .max = 1000},
    [COST_CERTIFICATES] = {.what = "certificates of listeners", .max = 1000},
};

// Listeners can share a port if they have the same kind of site.
static const struct {
    const char *name, *site;
    unsigned kinds;
} modes[] = {
    [GATEWAY_API_MODE_NONE] = {"", "", 0},
    [GATEWAY_API_MODE_HTTP] = {"http", "http", 1U << GATEWAY_API_HTTP | 1U << GATEWAY_API_GRPC},
    [GATEWAY_API_MODE_HTTPS] = {"https", "tls", 1U << GATEWAY_API_HTTP | 1U << GATEWAY_API_GRPC},
    [GATEWAY_API_MODE_TERMINATE] = {"terminate", "tls", 1U << GATEWAY_API_TLS},
    [GATEWAY_API_MODE_PASSTHROUGH] = {"passthrough", "tls", 1U << GATEWAY_API_TLS},
    [GATEWAY_API_MODE_TCP] = {"tcp", "tcp", 1U << GATEWAY_API_TCP},
};

// ---- one listener -------------------------------------------------------------------------------

static gateway_api_allowed_t read_allowed(gateway_api_planner_t *p, const node_t *rule,
                                          const char *fallback) {
    const node_t *namespaces = node_get(rule, "namespaces");
    gateway_api_allowed_t allowed = {.from = gateway_api_text(namespaces, "from", fallback)};
    text_t json = {.arena = p->arena};
    void *message;
    why_t why;
    if (!node_get(namespaces, "selector")) return allowed;
    node_write_json(node_get(namespaces, "selector"), &json);
    if (json_read_msg(p->arena, &meta__label_selector__descriptor, json.at, json.len, true,
                      &message, &why) ||
        selector_from_message(p->arena, message, &allowed.selector, &why))
        allowed.selector = NULL;
    return allowed;
}

static gateway_api_mode_t mode_of(const node_t *spec) {
    const char *protocol = gateway_api_text(spec, "protocol", "");
    bool terminates =
        streq(gateway_api_text(node_get(spec, "tls"), "mode", "Terminate"), "Terminate");
    if (streq(protocol, "HTTP")) return GATEWAY_API_MODE_HTTP;
    if (streq(protocol, "HTTPS") && terminates) return GATEWAY_API_MODE_HTTPS;
    if (streq(protocol, "TLS"))
        return terminates ? GATEWAY_API_MODE_TERMINATE : GATEWAY_API_MODE_PASSTHROUGH;
    return streq(protocol, "TCP") ? GATEWAY_API_MODE_TCP : GATEWAY_API_MODE_NONE;
}

static void read_kinds(gateway_api_planner_t *p, gateway_api_listener_t *l, const node_t *rule) {
    l->kinds = gateway_api_first(rule, "kinds") ? 0 : modes[l->mode].kinds;
    GATEWAY_API_EACH(one, rule, "kinds") {
        const char *name = gateway_api_text(one, "kind", "");
        unsigned bit = 0;
        for (gateway_api_kind_t k = 0; k < GATEWAY_API_KINDS; k++)
            if (streq(name, gateway_api_names[k].name) &&
                streq(gateway_api_text(one, "group", GATEWAY_API_GROUP), GATEWAY_API_GROUP))
                bit = modes[l->mode].kinds & 1U << k;
        l->kinds |= bit;
        if (!bit)
            gateway_api_fail(p, &l->unresolved, "InvalidRouteKinds",
                             "this listener cannot serve the kind %.100s", name);
    }
}

static bool add_certificate(gateway_api_planner_t *p, gateway_api_listener_t *l,
                            const node_t *reference) {
    if (!gateway_api_names_core(reference, "Secret", "Secret"))
        return gateway_api_fail(p, &l->unresolved, "InvalidCertificateRef",
                                "a certificate must be a Secret");
    const char *key =
        gateway_api_resolve(p, &l->parent->object, reference, "Secret", &l->unresolved);
    if (!key) return false;
    const char *problem = p->view->secret_problem(p->view->arg, key);
    if (problem)
        return gateway_api_fail(p, &l->unresolved, "InvalidCertificateRef", "Secret %.400s: %s",
                                key, problem);
    l->secret_keys[l->secrets_len++] = arena_strdup(p->arena, key);
    return true;
}

static void read_certificates(gateway_api_planner_t *p, gateway_api_listener_t *l,
                              const node_t *tls) {
    if (l->mode != GATEWAY_API_MODE_HTTPS && l->mode != GATEWAY_API_MODE_TERMINATE) return;
    const node_t *first = gateway_api_first(tls, "certificateRefs");
    if (!first || node_len(node_get(tls, "certificateRefs")) > CERTIFICATES_MAX) {
        l->lacks_certificate = true;
        gateway_api_fail(p, &l->unresolved, "InvalidCertificateRef",
                         "tls.certificateRefs must name 1 to %d Secrets", CERTIFICATES_MAX);
        return;
    }
    l->secret_keys = ARENA_ARRAY(p->arena, const char *, CERTIFICATES_MAX);
    for (const node_t *one = first; one; one = one->next)
        l->lacks_certificate |= !add_certificate(p, l, one);
}

// On the nodes' addresses, Gateways share ports 80 and 443 with the Ingresses.
static void read_port(gateway_api_planner_t *p, gateway_api_listener_t *l, int64_t port) {
    const char *site = modes[l->mode].site;
    if (gateway_api_is_reserved_port(port))
        gateway_api_fail(p, &l->refusal, "PortUnavailable",
                         "the nodes keep port %lld for another use; choose another one",
                         (long long)port);
    else
        l->port = (int)port;
    if (!p->view->has_pool && ((port == HTTP_PORT && !streq(site, "http")) ||
                               (port == HTTPS_PORT && !streq(site, "tls"))))
        gateway_api_fail(p, &l->refusal, "PortUnavailable",
                         "port 80 of the nodes is for HTTP, and port 443 for HTTPS and TLS");
}

static bool has_members(const node_t *map) { return map && map->type == NODE_MAP && map->first; }

static void read_listener(gateway_api_planner_t *p, gateway_api_listener_t *l, const node_t *spec) {
    const node_t *rule = node_get(spec, "allowedRoutes");
    const gateway_api_object_t *owner = &l->parent->object;
    l->name = gateway_api_text(spec, "name", "");
    l->mode = mode_of(spec);
    l->host = l->mode == GATEWAY_API_MODE_TCP ? "" : gateway_api_text(spec, "hostname", "");
    l->allowed = read_allowed(p, rule, "Same");
    if (!l->mode)
        gateway_api_fail(p, &l->refusal, "UnsupportedProtocol",
                         "Troupe serves HTTP, HTTPS, TLS and TCP");
    read_port(p, l, gateway_api_number(spec, "port", 0));
    if (*l->host && !gateway_api_is_host(l->host))
        gateway_api_fail(p, &l->refusal, "UnsupportedValue", "the hostname is not valid");
    if (has_members(node_get(node_get(spec, "tls"), "options")))
        gateway_api_fail(p, &l->refusal, "UnsupportedValue", "Troupe has no tls.options");
    l->id = gateway_api_hash(p->arena, arena_printf(&p->scratch, "%d %s/%s %d %s", owner->kind,
                                                    owner->ns, owner->name, l->port, l->host));
    read_certificates(p, l, node_get(spec, "tls"));
    read_kinds(p, l, rule);
}

// ---- conflicts ----------------------------------------------------------------------------------

static void check_conflict(gateway_api_planner_t *p, gateway_api_listener_t *l,
                           const gateway_api_listener_t *other) {
    if (!other || other == l || other->port != l->port || !other->mode) return;
    const gateway_api_object_t *owner = &other->parent->object;
    bool is_same_site = streq(modes[l->mode].site, modes[other->mode].site);
    if (is_same_site && !streq(l->host, other->host)) return;
    gateway_api_fail(p, &l->refusal, is_same_site ? "HostnameConflict" : "ProtocolConflict",
                     "listener %.253s of %s %s/%s has this %s%s", other->name,
                     gateway_api_names[owner->kind].name, owner->ns, owner->name,
                     is_same_site ? "port and hostname" : "port with another protocol",
                     other->parent->gateway == l->parent->gateway
                         ? ""
                         : "; give each Gateway an address with `troupe config set "
                           "loadBalancer=RANGE`");
}

// The most specific listener gets a request, so it would take hosts from a wider one.
static void check_wider(gateway_api_planner_t *p, gateway_api_listener_t *l, const map_t *claims,
                        const char *port) {
    for (const char *rest = l->host; *rest;) {
        rest = strchrnul(rest + 1, '.');
        const gateway_api_listener_t *other =
            map_get(claims, arena_printf(&p->scratch, "%s|%s%s", port, *rest ? "*" : "", rest));
        const gateway_api_object_t *owner = other ? &other->parent->gateway->object : NULL;
        if (owner && !streq(owner->ns, l->parent->gateway->object.ns))
            gateway_api_fail(p, &l->refusal, "HostnameConflict",
                             "listener %.253s of Gateway %s/%s includes this hostname; give each "
                             "Gateway an address with `troupe config set loadBalancer=RANGE`",
                             other->name, owner->ns, owner->name);
    }
}

// Listeners of one Gateway have no precedence over each other. Otherwise the earlier one wins.
static void claim_ports(gateway_api_planner_t *p, gateway_api_parent_t *parent, map_t *claims) {
    for (size_t i = 0; i < parent->listeners_len; i++) {
        gateway_api_listener_t *l = &parent->listeners[i];
        for (size_t k = 0; parent == parent->gateway && k < parent->listeners_len; k++)
            check_conflict(p, l, &parent->listeners[k]);
        const gateway_api_object_t *gateway = &parent->gateway->object;
        const char *port = p->view->has_pool ? arena_printf(&p->scratch, "%s/%s %d", gateway->ns,
                                                            gateway->name, l->port)
                                             : arena_printf(&p->scratch, "%d", l->port);
        const char *host = arena_printf(&p->scratch, "%s|%s", port, l->host);
        check_conflict(p, l, map_get(claims, port));
        check_conflict(p, l, map_get(claims, host));
        check_wider(p, l, claims, port);
        const char *own =
            arena_printf(&p->scratch, "%s/%s:%d", gateway->ns, gateway->name, l->port);
        if (!map_get(claims, own) && parent->gateway->ports_len == GATEWAY_API_PORTS_MAX)
            gateway_api_fail(p, &l->refusal, "TooManyListeners", "a Gateway has at most %d ports",
                             GATEWAY_API_PORTS_MAX);
        if (l->refusal.reason) continue;
        parent->gateway->ports_len += !map_put(claims, own, l);
        map_put(claims, port, l);
        map_put(claims, host, l);
        vec_push(&p->plan.listeners, l);
    }
}

// A ListenerSet needs a listener that can serve. A Gateway may wait for its certificates.
static void read_listeners(gateway_api_planner_t *p, gateway_api_parent_t *parent, map_t *claims) {
    parent->listeners = ARENA_ARRAY(p->arena, gateway_api_listener_t,
                                    node_len(node_get(parent->spec, "listeners")) + 1);
    GATEWAY_API_EACH(spec, parent->spec, "listeners") {
        gateway_api_listener_t *l = &parent->listeners[parent->listeners_len++];
        l->parent = parent;
        read_listener(p, l, spec);
    }
    claim_ports(p, parent, claims);
    bool is_set = parent != parent->gateway, has_valid = false;
    for (size_t i = 0; i < parent->listeners_len; i++)
        has_valid |= !parent->listeners[i].refusal.reason &&
                     !(is_set && parent->listeners[i].lacks_certificate);
    if (!has_valid)
        gateway_api_fail(p, &parent->refusal, "ListenersNotValid", "no listener is valid");
    parent->gateway->sets_len += is_set && has_valid;
}

// ---- addresses ----------------------------------------------------------------------------------

static void read_addresses(gateway_api_planner_t *p, gateway_api_parent_t *gateway) {
    gateway->wanted_address = "";
    GATEWAY_API_EACH(one, gateway->spec, "addresses") {
        const char *value = gateway_api_text(one, "value", "");
        if (!streq(gateway_api_text(one, "type", "IPAddress"), "IPAddress") ||
            (*value && !ip_parse(value).family))
            gateway_api_fail(p, &gateway->refusal, "UnsupportedAddress",
                             "an address must be an IP address");
        else if (*value && *gateway->wanted_address)
            gateway_api_fail(p, &gateway->unassigned, "AddressNotUsable",
                             "a Gateway can ask for one address only");
        else if (*value)
            gateway->wanted_address = ip_print(p->arena, ip_parse(value));
    }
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
    if (owner && streq(or_empty(owner->uid), or_empty(object_meta_read(object->message)->uid)))
        gateway->service = service;
    gateway->is_name_taken = service && !gateway->service;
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
    if (has_address && (load_balancer_is_on_nodes(service) || *load_balancer_announcer(service)))
        return;
    const char *cause = gateway->is_name_taken ? "it belongs to something else; delete it"
                        : !state ? "it has no address yet; the setting loadBalancer must not be off"
                        : streq(or_empty(state->status), "True") ? "no node can serve it"
                                                                 : or_empty(state->message);
    gateway_api_fail(p, &gateway->unassigned,
                     *wanted && state ? "AddressNotUsable" : "AddressNotAssigned", "Service %s: %s",
                     key, cause);
}

static void add_row(gateway_api_planner_t *p, map_t *keys, const char *key, const char *value) {
    if (!map_put(keys, key, keys))
        vec_push(&p->plan.rows, ((gateway_api_row_t){.key = key, .value = value}));
}

static void open_site(gateway_api_planner_t *p, gateway_api_listener_t *l, const char *address,
                      map_t *keys) {
    const char *site = arena_printf(p->arena, "%s:%d", address, l->port);
    l->is_open = true;
    add_row(p, keys, site, modes[l->mode].site);
    add_row(p, keys, arena_printf(p->arena, "%s|%s", site, l->host),
            arena_printf(p->arena, "%s,%s", l->id,
                         l->lacks_certificate ? "closed" : modes[l->mode].name));
}

// A listener is served only at a port that the load balancer has given to its Gateway.
static void open_listener(gateway_api_planner_t *p, gateway_api_listener_t *l, map_t *keys) {
    const Core__Service *service = l->parent->gateway->service;
    if (!service || !load_balancer_is_of_gateway(service) ||
        service_ranges_of(&p->scratch, service).len)
        return;
    if (load_balancer_is_on_nodes(service)) {
        if (!p->view->has_pool &&
            load_balancer_lists_port(service, load_balancer_port_name(&p->scratch, l->port, "")))
            open_site(p, l, "*", keys);
        return;
    }
    bool has_port = false;
    for (size_t i = 0; i < service->spec->n_ports; i++)
        has_port |= service->spec->ports[i]->port == l->port;
    for (size_t i = 0; has_port && i < addresses_of(service)->n_ingress; i++) {
        ip_t ip = ip_parse(addresses_of(service)->ingress[i]->ip);
        if (ip.family) open_site(p, l, ip_print(p->arena, ip), keys);
    }
}

// ---- classes, Gateways and ListenerSets ---------------------------------------------------------

static void add_classes(gateway_api_planner_t *p) {
    size_t len;
    const gateway_api_object_t *all =
        gateway_api_by_age(p, GATEWAY_API_CLASSES, GATEWAY_API_CLASSES, &len);
    for (size_t i = 0; i < len; i++) {
        const node_t *spec = gateway_api_spec(&p->scratch, &all[i]);
        gateway_api_result_t class = {.object = all[i]};
        if (!streq(gateway_api_text(spec, "controllerName", ""), GATEWAY_API_CONTROLLER)) continue;
        if (node_get(spec, "parametersRef"))
            gateway_api_fail(p, &class.refusal, "InvalidParameters",
                             "Troupe has no parameters; remove parametersRef of the class");
        if (!p->view->is_on)
            gateway_api_fail(p, &class.refusal, "Pending",
                             "the setting ingress is off; run `troupe config set ingress=on`");
        vec_push(&p->plan.classes, class);
    }
}

// Returns false if the Gateway is of another controller.
static bool read_gateway(gateway_api_planner_t *p, gateway_api_parent_t *gateway) {
    const node_t *spec = gateway->spec;
    for (size_t i = 0; i < p->plan.classes.len; i++) {
        const gateway_api_result_t *class = &p->plan.classes.at[i];
        if (!streq(class->object.name, gateway_api_text(spec, "gatewayClassName", ""))) continue;
        gateway->gateway = gateway;
        gateway->refusal = class->refusal;
    }
    if (!gateway->gateway) return false;
    if (node_get(node_get(spec, "infrastructure"), "parametersRef"))
        gateway_api_fail(p, &gateway->refusal, "InvalidParameters",
                         "Troupe has no parameters; remove infrastructure.parametersRef");
    if (has_members(node_get(spec, "tls")))
        gateway_api_fail(p, &gateway->refusal, "Invalid",
                         "Troupe does not implement client certificates; remove spec.tls");
    gateway->allowed = read_allowed(p, node_get(spec, "allowedListeners"), "None");
    read_addresses(p, gateway);
    find_service(p, gateway);
    return true;
}

static bool read_set(gateway_api_planner_t *p, gateway_api_parent_t *set) {
    gateway_api_parent_t *gateway =
        gateway_api_find_parent(p, node_get(set->spec, "parentRef"), set->object.ns);
    if (!gateway || gateway != gateway->gateway) return false;
    set->gateway = gateway;
    if (!gateway_api_is_allowed(p, gateway->allowed, gateway->object.ns, set->object.ns))
        gateway_api_fail(p, &set->refusal, "NotAllowed",
                         "allowedListeners of the Gateway does not admit this namespace");
    return true;
}

static void add_parents(gateway_api_planner_t *p, gateway_api_kind_t kind) {
    size_t len;
    const gateway_api_object_t *all = gateway_api_by_age(p, kind, kind, &len);
    for (size_t i = 0; i < len; i++) {
        gateway_api_parent_t *parent = ARENA_NEW(p->arena, gateway_api_parent_t);
        parent->object = all[i];
        parent->spec = gateway_api_spec(p->arena, &all[i]);
        if (!(kind == GATEWAY_API_GATEWAYS ? read_gateway(p, parent) : read_set(p, parent)))
            continue;
        if (!gateway_api_first(parent->spec, "listeners") ||
            node_len(node_get(parent->spec, "listeners")) > LISTENERS_MAX)
            gateway_api_fail(p, &parent->refusal, "Invalid", "it must have 1 to %d listeners",
                             LISTENERS_MAX);
        vec_push(&p->plan.parents, parent);
        map_put(&p->parents,
                arena_printf(&p->scratch, "%s %s/%s", gateway_api_names[kind].name, all[i].ns,
                             all[i].name),
                parent);
    }
}

static void divide_shares(gateway_api_planner_t *p) {
    size_t len = p->plan.parents.len;
    share_item_t *items = ARENA_ARRAY(&p->scratch, share_item_t, len + 1);
    for (size_t i = 0; i < len; i++) {
        const gateway_api_parent_t *parent = p->plan.parents.at[i];
        items[i] = shares_item_of(object_meta_read(parent->object.message));
        if (parent->refusal.reason) continue;
        GATEWAY_API_EACH(spec, parent->spec, "listeners") {
            items[i].costs[COST_LISTENERS]++;
            GATEWAY_API_EACH(one, node_get(spec, "tls"), "certificateRefs")
                items[i].costs[COST_CERTIFICATES]++;
        }
    }
    shares_divide(items, len, limits, COSTS);
    for (size_t i = 0; i < len; i++)
        if (items[i].exceeded)
            gateway_api_fail_share(p, &p->plan.parents.at[i]->refusal, &items[i]);
}

// A ListenerSet is never older than its Gateway, and comes after it.
static int64_t claim_time(const gateway_api_parent_t *parent) {
    int64_t own = time_wall_ms(object_meta_read(parent->object.message)->creationtimestamp);
    int64_t of_gateway =
        time_wall_ms(object_meta_read(parent->gateway->object.message)->creationtimestamp);
    return own > of_gateway ? own : of_gateway;
}

// Compares pointers into plan.parents.
static int claim_order(const void *left, const void *right) {
    gateway_api_parent_t **a = *(gateway_api_parent_t * *const *)left;
    gateway_api_parent_t **b = *(gateway_api_parent_t * *const *)right;
    if (claim_time(*a) != claim_time(*b)) return claim_time(*a) < claim_time(*b) ? -1 : 1;
    return a < b ? -1 : 1;
}

void gateway_api_add_listeners(gateway_api_planner_t *p) {
    CLEANUP(map_done) map_t claims = {0}, keys = {0};
    add_classes(p);
    add_parents(p, GATEWAY_API_GATEWAYS);
    add_parents(p, GATEWAY_API_SETS);
    divide_shares(p);
    gateway_api_parent_t ***by_age =
        ARENA_ARRAY(&p->scratch, gateway_api_parent_t **, p->plan.parents.len + 1);
    for (size_t i = 0; i < p->plan.parents.len; i++) by_age[i] = &p->plan.parents.at[i];
    qsort(by_age, p->plan.parents.len, sizeof *by_age, claim_order);
    for (size_t i = 0; i < p->plan.parents.len; i++) {
        gateway_api_parent_t *parent = *by_age[i];
        if (parent->gateway->refusal.reason)
            gateway_api_fail(p, &parent->refusal, "ParentNotAccepted",
                             "its Gateway is not accepted");
        if (!parent->refusal.reason) read_listeners(p, parent, &claims);
    }
    for (size_t i = 0; i < p->plan.listeners.len; i++)
        open_listener(p, p->plan.listeners.at[i], &keys);
}
