// gateway_api_listeners - decides which listener owns a port and hostname, and then which ones are
// accepted. The first step ignores all that may refuse a listener or its parent in the second. So a
// mistake in a Gateway closes its hosts, and never gives them to another Gateway.
#include "actors/shared/routing/gateway_api/gateway_api_inner.h"

enum { CERTIFICATES_MAX = 16 }; // for each listener

const gateway_api_mode_info_t gateway_api_modes[] = {
    [GATEWAY_API_MODE_NONE] = {"", "", 0},
    [GATEWAY_API_MODE_HTTP] = {"http", "http", 1U << GATEWAY_API_HTTP | 1U << GATEWAY_API_GRPC},
    [GATEWAY_API_MODE_HTTPS] = {"https", "tls", 1U << GATEWAY_API_HTTP | 1U << GATEWAY_API_GRPC},
    [GATEWAY_API_MODE_TERMINATE] = {"terminate", "tls", 1U << GATEWAY_API_TLS},
    [GATEWAY_API_MODE_PASSTHROUGH] = {"passthrough", "tls", 1U << GATEWAY_API_TLS},
    [GATEWAY_API_MODE_TCP] = {"tcp", "tcp", 1U << GATEWAY_API_TCP},
};

// ---- one listener -------------------------------------------------------------------------------

gateway_api_allowed_t gateway_api_read_allowed(gateway_api_planner_t *p, const node_t *rule,
                                               const char *fallback) {
    const node_t *namespaces = node_get(rule, "namespaces");
    gateway_api_allowed_t allowed = {.from = gateway_api_text(namespaces, "from", fallback)};
    if (node_get(namespaces, "selector"))
        allowed.selector = gateway_api_read_selector(p->arena, node_get(namespaces, "selector"));
    return allowed;
}

static bool terminates(const node_t *spec) {
    return streq(gateway_api_text(node_get(spec, "tls"), "mode", "Terminate"), "Terminate");
}

static gateway_api_mode_t mode_of(const node_t *spec) {
    const char *protocol = gateway_api_text(spec, "protocol", "");
    if (streq(protocol, "HTTP")) return GATEWAY_API_MODE_HTTP;
    if (streq(protocol, "HTTPS")) return GATEWAY_API_MODE_HTTPS;
    if (streq(protocol, "TLS"))
        return terminates(spec) ? GATEWAY_API_MODE_TERMINATE : GATEWAY_API_MODE_PASSTHROUGH;
    return streq(protocol, "TCP") ? GATEWAY_API_MODE_TCP : GATEWAY_API_MODE_NONE;
}

static void read_kinds(gateway_api_planner_t *p, gateway_api_listener_t *l, const node_t *rule) {
    if (gateway_api_first(rule, "kinds")) l->kinds = 0;
    GATEWAY_API_EACH(one, rule, "kinds") {
        const char *name = gateway_api_text(one, "kind", "");
        unsigned bit = 0;
        for (gateway_api_kind_t k = 0; k < GATEWAY_API_KINDS; k++)
            if (streq(name, gateway_api_names[k].name) &&
                streq(gateway_api_text(one, "group", GATEWAY_API_GROUP), GATEWAY_API_GROUP))
                bit = gateway_api_modes[l->mode].kinds & 1U << k;
        l->kinds |= bit;
        if (!bit)
            gateway_api_fail(p, &l->unresolved, "InvalidRouteKinds",
                             "this listener cannot serve the kind %.100s", name);
    }
}

static void add_certificate(gateway_api_planner_t *p, gateway_api_listener_t *l,
                            const node_t *reference, size_t number) {
    const char *key = NULL;
    if (gateway_api_names_core(reference, "Secret", "Secret"))
        key = gateway_api_resolve(p, &l->parent->object, reference, "Secret", &l->unresolved);
    else
        gateway_api_fail(p, &l->unresolved, "InvalidCertificateRef",
                         "a certificate must be a Secret");
    if (!key) return;
    const char *problem = p->view->secret_problem(p->view->arg, key), *used = problem ? NULL : key;
    if (problem)
        gateway_api_fail(p, &l->unresolved, "InvalidCertificateRef", "Secret %.400s: %s", key,
                         problem);
    if (p->view->choose_secret)
        used = p->view->choose_secret(p->view->arg,
                                      arena_printf(&p->scratch, "%s %zu", l->id, number), key);
    if (used) l->secret_keys[l->secrets_len++] = arena_strdup(p->arena, used);
}

// A listener serves with the usable ones, so that a new site does not take the others down.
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
    size_t number = 0;
    for (const node_t *one = first; one; one = one->next) add_certificate(p, l, one, number++);
    l->lacks_certificate = !l->secrets_len;
}

// On the nodes' addresses, Gateways share ports 80 and 443 with the Ingresses.
static void read_port(gateway_api_planner_t *p, gateway_api_listener_t *l, int64_t port) {
    const char *site = gateway_api_modes[l->mode].site;
    if (gateway_api_is_reserved_port(port))
        gateway_api_fail(p, &l->refusal, "PortUnavailable",
                         "the nodes keep port %lld for another use; choose another one",
                         (long long)port);
    else
        l->port = (int)port;
    if (!p->view->has_pool && ((port == GATEWAY_API_HTTP_PORT && !streq(site, "http")) ||
                               (port == GATEWAY_API_HTTPS_PORT && !streq(site, "tls"))))
        gateway_api_fail(p, &l->refusal, "PortUnavailable",
                         "port 80 of the nodes is for HTTP, and port 443 for HTTPS and TLS");
}

static void read_claim(gateway_api_planner_t *p, gateway_api_listener_t *l, const node_t *spec) {
    const gateway_api_object_t *owner = &l->parent->object;
    l->name = gateway_api_text(spec, "name", "");
    l->mode = mode_of(spec);
    l->host = l->mode == GATEWAY_API_MODE_TCP ? "" : gateway_api_text(spec, "hostname", "");
    l->allowed = gateway_api_read_allowed(p, node_get(spec, "allowedRoutes"), "Same");
    l->kinds = gateway_api_modes[l->mode].kinds;
    if (!l->mode)
        gateway_api_fail(p, &l->refusal, "UnsupportedProtocol",
                         "Troupe serves HTTP, HTTPS, TLS and TCP");
    read_port(p, l, gateway_api_number(spec, "port", 0));
    if (*l->host && !gateway_api_is_host(l->host))
        gateway_api_fail(p, &l->refusal, "UnsupportedValue", "the hostname is not valid");
    l->id = gateway_api_hash(p->arena, arena_printf(&p->scratch, "%d %s/%s %d %s", owner->kind,
                                                    owner->ns, owner->name, l->port, l->host));
}

static void read_settings(gateway_api_planner_t *p, gateway_api_listener_t *l, const node_t *spec) {
    static const char *const known[] = {"name", "hostname",      "port", "protocol",
                                        "tls",  "allowedRoutes", NULL};
    static const char *const of_tls[] = {"mode", "certificateRefs", "options", NULL};
    gateway_api_check_protection(p, &l->refusal, &l->parent->object, l->name);
    gateway_api_check_fields(p, &l->refusal, "UnsupportedValue", spec, known);
    gateway_api_check_fields(p, &l->refusal, "UnsupportedValue", node_get(spec, "tls"), of_tls);
    if (l->mode == GATEWAY_API_MODE_HTTPS && !terminates(spec))
        gateway_api_fail(p, &l->refusal, "UnsupportedProtocol", "HTTPS needs tls.mode Terminate");
    if (gateway_api_has_members(node_get(spec, "tls"), "options"))
        gateway_api_fail(p, &l->refusal, "UnsupportedValue", "Troupe has no tls.options");
    read_certificates(p, l, node_get(spec, "tls"));
    read_kinds(p, l, node_get(spec, "allowedRoutes"));
}

// ---- claims -------------------------------------------------------------------------------------

static void check_conflict(gateway_api_planner_t *p, gateway_api_listener_t *l,
                           const gateway_api_listener_t *other) {
    if (!other || other == l || other->port != l->port || !other->is_owner) return;
    const gateway_api_object_t *owner = &other->parent->object;
    bool is_same_site = streq(gateway_api_modes[l->mode].site, gateway_api_modes[other->mode].site);
    if (is_same_site && !streq(l->host, other->host)) return;
    gateway_api_fail(p, &l->refusal, is_same_site ? "HostnameConflict" : "ProtocolConflict",
                     "listener %.253s of %s %s/%s has this %s%s", other->name,
                     gateway_api_names[owner->kind].name, owner->ns, owner->name,
                     is_same_site ? "port and hostname" : "port with another protocol",
                     other->parent->gateway == l->parent->gateway ? "" : GATEWAY_API_RANGE_ADVICE);
}

static const char *port_key(gateway_api_planner_t *p, const gateway_api_listener_t *l) {
    const gateway_api_object_t *gateway = &l->parent->gateway->object;
    return p->view->has_pool
               ? arena_printf(&p->scratch, "%s/%s %d", gateway->ns, gateway->name, l->port)
               : arena_printf(&p->scratch, "%d", l->port);
}

static const char *host_key(gateway_api_planner_t *p, const gateway_api_listener_t *l,
                            const char *host) {
    return arena_printf(&p->scratch, "%s|%s", port_key(p, l), host);
}

gateway_api_listener_t *gateway_api_find_owner(gateway_api_planner_t *p,
                                               const gateway_api_listener_t *l, const char *host) {
    return map_get(&p->claims, host_key(p, l, host));
}

// The most specific listener gets a request, so it would take hosts from a wider one.
static void check_wider(gateway_api_planner_t *p, gateway_api_listener_t *l) {
    for (const char *host = l->host; (host = gateway_api_wider_host(&p->scratch, host));) {
        const gateway_api_listener_t *other = gateway_api_find_owner(p, l, host);
        const gateway_api_object_t *owner = other ? &other->parent->gateway->object : NULL;
        if (owner && !streq(owner->ns, l->parent->gateway->object.ns))
            gateway_api_fail(
                p, &l->refusal, "HostnameConflict",
                "listener %.253s of Gateway %s/%s includes this hostname" GATEWAY_API_RANGE_ADVICE,
                other->name, owner->ns, owner->name);
    }
}

// The first owner on a port decides its protocol.
static void add_owner(gateway_api_planner_t *p, gateway_api_listener_t *l) {
    gateway_api_parent_t *gateway = l->parent->gateway;
    const char *own =
        arena_printf(&p->scratch, "%s/%s:%d", gateway->object.ns, gateway->object.name, l->port);
    l->is_owner = true;
    l->is_in_service = map_get(&p->claims, own) || gateway->ports_len < GATEWAY_API_PORTS_MAX;
    if (l->is_in_service) gateway->ports_len += !map_put(&p->claims, own, l);
    if (!map_get(&p->claims, port_key(p, l))) map_put(&p->claims, port_key(p, l), l);
    map_put(&p->claims, host_key(p, l, l->host), l);
    l->number = p->plan.owners.len;
    vec_push(&p->plan.owners, l);
}

// A Gateway that gets no Service keeps no other one from a host.
static void read_incumbent(gateway_api_planner_t *p, gateway_api_listener_t *l) {
    const gateway_api_parent_t *gateway = l->parent->gateway;
    if (p->view->has_pool || gateway->is_forbidden) return;
    l->claim =
        gateway_api_hash(p->arena,
                         arena_printf(&p->scratch, "%s %d %s %s",
                                      or_empty(object_meta_read(gateway->object.message)->uid),
                                      l->port, gateway_api_modes[l->mode].site, l->host));
    l->is_incumbent = map_get(&p->granted, l->claim);
}

void gateway_api_read_claims(gateway_api_planner_t *p, gateway_api_parent_t *parent) {
    parent->listeners =
        ARENA_ARRAY(p->arena, gateway_api_listener_t, gateway_api_count_claims(parent) + 1);
    GATEWAY_API_EACH(spec, parent->spec, "listeners") {
        if (parent->claims_len == GATEWAY_API_LISTENERS_MAX) break;
        gateway_api_listener_t *l = &parent->listeners[parent->claims_len++];
        l->parent = parent;
        read_claim(p, l, spec);
        read_incumbent(p, l);
    }
}

// If two listeners of one call conflict, the parent still has both claims. An incumbent was there
// before any wider listener of another namespace.
void gateway_api_claim(gateway_api_planner_t *p, gateway_api_parent_t *parent, bool of_incumbents) {
    gateway_api_listener_t *const end = parent->listeners + parent->claims_len;
    for (gateway_api_listener_t *l = parent->listeners; l < end; l++) {
        if (l->refusal.reason || l->is_incumbent != of_incumbents) continue;
        check_conflict(p, l, map_get(&p->claims, port_key(p, l)));
        check_conflict(p, l, gateway_api_find_owner(p, l, l->host));
        if (!l->is_incumbent) check_wider(p, l);
    }
    for (gateway_api_listener_t *l = parent->listeners; l < end; l++)
        if (!l->refusal.reason && l->is_incumbent == of_incumbents) add_owner(p, l);
}

size_t gateway_api_count_claims(const gateway_api_parent_t *parent) {
    size_t len = 0;
    GATEWAY_API_EACH(spec, parent->spec, "listeners") len += len < GATEWAY_API_LISTENERS_MAX;
    return len;
}

// ---- accepting ----------------------------------------------------------------------------------

// Listeners of a Gateway have no precedence over each other. In a ListenerSet the earlier one wins.
static void accept_listener(gateway_api_planner_t *p, gateway_api_listener_t *l, map_t *ids) {
    const gateway_api_parent_t *parent = l->parent;
    const size_t rivals_len =
        parent == parent->gateway ? parent->listeners_len : (size_t)(l - parent->listeners);
    for (size_t k = 0; k < rivals_len; k++) check_conflict(p, l, &parent->listeners[k]);
    if (!l->is_in_service)
        gateway_api_fail(p, &l->refusal, "TooManyListeners", "a Gateway has at most %d ports",
                         GATEWAY_API_PORTS_MAX);
    // HAProxy would not start with two sockets of one name.
    if (map_get(ids, l->id))
        gateway_api_fail(p, &l->refusal, "UnsupportedValue",
                         "an older listener has the same hash; rename the %s",
                         gateway_api_names[parent->object.kind].name);
    if (l->refusal.reason) return;
    map_put(ids, l->id, l);
    l->is_accepted = true;
    vec_push(&p->plan.listeners, l);
}

// A ListenerSet needs a listener that can serve. A Gateway may wait for its certificates.
void gateway_api_accept_listeners(gateway_api_planner_t *p, gateway_api_parent_t *parent,
                                  map_t *ids) {
    GATEWAY_API_EACH(spec, parent->spec, "listeners")
        read_settings(p, &parent->listeners[parent->listeners_len++], spec);
    for (size_t i = 0; i < parent->listeners_len; i++)
        accept_listener(p, &parent->listeners[i], ids);
    bool is_set = parent != parent->gateway, has_valid = false;
    for (size_t i = 0; i < parent->listeners_len; i++)
        has_valid |= !parent->listeners[i].refusal.reason &&
                     !(is_set && parent->listeners[i].lacks_certificate);
    if (!has_valid)
        gateway_api_fail(p, &parent->refusal, "ListenersNotValid", "no listener is valid");
    parent->gateway->sets_len += is_set && has_valid;
}
