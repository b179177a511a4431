// gateway_api_backends - resolves backendRefs, and applies BackendTLSPolicies to them.
#include "actors/shared/routing/gateway_api/gateway_api_inner.h"
#include "runtime/api/check.h"

enum { ANCESTORS_MAX = 16 };
// For one policy. HAProxy adds them to each server, in a time that grows with their square.
enum { AUTHORITIES_MAX = 200 };

// The authorities of all policies are in one ConfigMap.
static const share_limit_t authority_limit = {.what = "bytes of certificate authorities",
                                              .max = 512 << 10};

// A Service or one of its ports.
typedef struct {
    gateway_api_policy_t *policy;                        // the oldest one for it
    const gateway_api_parent_t *gateways[ANCESTORS_MAX]; // whose routes use it
    size_t gateways_len;
} gateway_api_target_t;

// ---- policies -----------------------------------------------------------------------------------

// Returns NULL if the reference names no Service.
static const char *target_key(gateway_api_planner_t *p, const gateway_api_policy_t *policy,
                              const node_t *reference) {
    if (!gateway_api_names_core(reference, "Service", "")) return NULL;
    return arena_printf(&p->scratch, "%s/%s|%s", policy->result.object.ns,
                        gateway_api_text(reference, "name", ""),
                        gateway_api_text(reference, "sectionName", ""));
}

// Returns NULL unless the reference names a port that its Service lacks. The ancestors of such a
// policy are the Gateways that use any port of the Service.
static gateway_api_target_t *find_unknown_section(gateway_api_planner_t *p, const char *key) {
    const char *bar = strrchr(key, '|');
    if (!bar[1]) return NULL;
    const char *name = arena_strndup(&p->scratch, key, (size_t)(bar - key));
    gateway_api_target_t *target = map_get(&p->sections, name);
    const Core__Service *service = target ? NULL : p->view->find_service(p->view->arg, name);
    if (service) map_put(&p->sections, name, target = ARENA_NEW(p->arena, gateway_api_target_t));
    for (size_t i = 0; service && service->spec && i < service->spec->n_ports; i++)
        map_put(&p->sections,
                arena_printf(&p->scratch, "%s|%s", name, or_empty(service->spec->ports[i]->name)),
                target);
    return map_get(&p->sections, key) ? NULL : target;
}

static void add_target(gateway_api_planner_t *p, gateway_api_policy_t *policy,
                       const node_t *reference) {
    const char *key = target_key(p, policy, reference);
    if (!key) return;
    if (find_unknown_section(p, key))
        gateway_api_fail(p, &policy->result.refusal, "TargetNotFound",
                         "Service %.253s has no port with the name %.100s",
                         gateway_api_text(reference, "name", ""),
                         gateway_api_text(reference, "sectionName", ""));
    const gateway_api_target_t *known = map_get(&p->targets, key), added = {.policy = policy};
    if (!known)
        map_put(&p->targets, key, arena_dup(p->arena, &added, sizeof added));
    else if (known->policy != policy)
        gateway_api_fail(p, &policy->result.refusal, "Conflicted",
                         "the older policy %s has the same target",
                         known->policy->result.object.name);
}

static size_t add_bundle(text_t *pem, const char *bundle) {
    if (pem && bundle) text_add(pem, bundle);
    return strlen(or_empty(bundle));
}

// Returns their bytes, or 0 if they are not usable. `pem` NULL: they are only counted.
static size_t read_authorities(gateway_api_planner_t *p, gateway_api_policy_t *policy,
                               text_t *pem) {
    gateway_api_result_t *result = &policy->result;
    const char *uid = or_empty(object_meta_read(result->object.message)->uid);
    if (!p->view->find_bundle)
        return add_bundle(pem,
                          gateway_api_published(p->view->published, GATEWAY_API_AUTHORITY, uid));
    size_t bytes = 0;
    GATEWAY_API_EACH(one, node_get(policy->spec, "validation"), "caCertificateRefs") {
        const char *key = arena_printf(&p->scratch, "%s/%s", result->object.ns,
                                       gateway_api_text(one, "name", ""));
        const char *bundle = NULL;
        if (!gateway_api_names_core(one, "ConfigMap", ""))
            gateway_api_fail(p, &result->unresolved, "InvalidKind",
                             "a certificate authority must be a ConfigMap");
        else if (!(bundle = p->view->find_bundle(p->view->arg, key)))
            gateway_api_fail(p, &result->unresolved, "InvalidCACertificateRef",
                             "ConfigMap %.400s is missing, or has no certificate in ca.crt", key);
        bytes += add_bundle(pem, bundle);
    }
    return result->unresolved.reason ? 0 : bytes;
}

// Returns the bytes of its authorities, or 0.
static size_t read_policy(gateway_api_planner_t *p, gateway_api_policy_t *policy) {
    static const char *const known[] = {"targetRefs", "validation", "options", NULL};
    static const char *const of_validation[] = {"caCertificateRefs", "hostname", "subjectAltNames",
                                                "wellKnownCACertificates", NULL};
    size_t bytes = 0;
    const node_t *validation = node_get(policy->spec, "validation");
    gateway_api_fault_t *refusal = &policy->result.refusal;
    gateway_api_check_fields(p, refusal, "Invalid", policy->spec, known);
    gateway_api_check_fields(p, refusal, "Invalid", validation, of_validation);
    if (refusal->reason || gateway_api_first(validation, "subjectAltNames") ||
        *gateway_api_text(validation, "wellKnownCACertificates", "") ||
        gateway_api_has_members(policy->spec, "options"))
        gateway_api_fail(p, refusal, "Invalid",
                         "Troupe does not implement subjectAltNames, wellKnownCACertificates and "
                         "options");
    else if (!rule_holds(rule_dns_subdomain, gateway_api_text(validation, "hostname", "")))
        gateway_api_fail(p, refusal, "Invalid", "the hostname is not valid");
    else if (!(bytes = read_authorities(p, policy, NULL)))
        gateway_api_fail(p, refusal, "NoValidCACertificate", "caCertificateRefs is not usable");
    GATEWAY_API_EACH(one, policy->spec, "targetRefs") add_target(p, policy, one);
    return bytes;
}

static void admit_policy(gateway_api_planner_t *p, gateway_api_policy_t *policy) {
    text_t pem = {.arena = p->arena};
    const char *host = node_get_str(node_get(policy->spec, "validation"), "hostname");
    read_authorities(p, policy, &pem);
    for (const char *at = text_str(&pem); (at = strstr(at, "-----BEGIN")); at++)
        policy->certificates_len++;
    if (policy->certificates_len > AUTHORITIES_MAX) {
        gateway_api_fail(p, &policy->result.refusal, "Invalid",
                         "caCertificateRefs has %zu certificates; at most %d are allowed",
                         policy->certificates_len, AUTHORITIES_MAX);
        return;
    }
    policy->pem = pem.at;
    policy->id = gateway_api_hash(p->arena, arena_printf(&p->scratch, "%s %s", host, pem.at));
}

void gateway_api_add_policies(gateway_api_planner_t *p) {
    size_t len;
    const gateway_api_object_t *all =
        gateway_api_by_age(p, GATEWAY_API_POLICIES, GATEWAY_API_POLICIES, &len);
    share_item_t *items = ARENA_ARRAY(&p->scratch, share_item_t, len + 1);
    for (size_t i = 0; i < len; i++) {
        gateway_api_policy_t *policy = ARENA_NEW(p->arena, gateway_api_policy_t);
        policy->result.object = all[i];
        policy->spec = gateway_api_spec(p->arena, &all[i]);
        vec_push(&p->plan.policies, policy);
        items[i] = shares_item_of(object_meta_read(all[i].message));
        items[i].costs[0] = p->plan.parents.len ? read_policy(p, policy) : 0;
        items[i].is_exempt = false;
    }
    shares_divide(items, len, &authority_limit, 1);
    for (size_t i = 0; i < len; i++)
        if (items[i].exceeded)
            gateway_api_fail_share(p, &p->plan.policies.at[i]->result.refusal, &items[i]);
        else if (items[i].costs[0])
            admit_policy(p, p->plan.policies.at[i]);
}

static void add_ancestor(gateway_api_planner_t *p, gateway_api_policy_t *policy,
                         const gateway_api_parent_t *gateway) {
    gateway_api_link_t **end = &policy->result.links;
    for (size_t len = 1; *end; end = &(*end)->next, len++)
        if ((*end)->gateway == gateway || len == ANCESTORS_MAX) return;
    *end = ARENA_NEW(p->arena, gateway_api_link_t);
    (*end)->gateway = gateway;
    (*end)->reference = json_printf(p->arena,
                                    "{'group':'" GATEWAY_API_GROUP
                                    "','kind':'Gateway','namespace':'%s','name':'%s'}",
                                    gateway->object.ns, gateway->object.name);
}

void gateway_api_add_ancestors(gateway_api_planner_t *p) {
    for (size_t i = 0; i < p->plan.policies.len; i++) {
        gateway_api_policy_t *policy = p->plan.policies.at[i];
        GATEWAY_API_EACH(one, policy->spec, "targetRefs") {
            const char *key = target_key(p, policy, one);
            const gateway_api_target_t *target = map_get(&p->targets, or_empty(key));
            if (target && find_unknown_section(p, key)) target = find_unknown_section(p, key);
            for (size_t k = 0; target && k < target->gateways_len; k++)
                add_ancestor(p, policy, target->gateways[k]);
        }
    }
}

static void note_gateway(gateway_api_target_t *target, const gateway_api_parent_t *gateway) {
    for (size_t i = 0; i < target->gateways_len; i++)
        if (target->gateways[i] == gateway) return;
    if (target->gateways_len < ANCESTORS_MAX) target->gateways[target->gateways_len++] = gateway;
}

static void note_route(gateway_api_target_t *target, const gateway_api_result_t *route) {
    for (const gateway_api_link_t *link = route->links; target && link; link = link->next)
        if (!link->refusal.reason) note_gateway(target, link->gateway);
}

// A policy for the port goes before one for the whole Service.
static gateway_api_policy_t *find_policy(gateway_api_planner_t *p,
                                         const gateway_api_result_t *route,
                                         const ingress_upstream_t *backend) {
    const char *const sections[] = {"", or_empty(backend->port->name)};
    gateway_api_policy_t *best = NULL;
    for (size_t i = 0; map_len(&p->targets) && i < LENGTH_OF(sections); i++) {
        gateway_api_target_t *target =
            map_get(&p->targets,
                    arena_printf(&p->scratch, "%s|%s", backend->service_key, sections[i]));
        if (target) best = target->policy;
        note_route(target, route);
    }
    note_route(map_get(&p->sections, backend->service_key), route);
    return best;
}

// ---- Services -----------------------------------------------------------------------------------

static bool find_port(gateway_api_planner_t *p, gateway_api_result_t *route,
                      const node_t *reference, ingress_upstream_t *backend) {
    gateway_api_fault_t *fault = &route->unresolved;
    if (!gateway_api_names_core(reference, "Service", "Service"))
        return gateway_api_fail(p, fault, "InvalidKind", "a backend must be a Service");
    const char *key = gateway_api_resolve(p, &route->object, reference, "Service", fault);
    if (!key) return false;
    const Core__Service *service = p->view->find_service(p->view->arg, key);
    if (!service || !service->spec)
        return gateway_api_fail(p, fault, "BackendNotFound", "Service %.400s does not exist", key);
    if (streq(or_empty(service->spec->type), "ExternalName"))
        return gateway_api_fail(p, fault, "InvalidKind",
                                "Service %s is of type ExternalName; use one with an EndpointSlice",
                                key);
    int64_t wanted = gateway_api_number(reference, "port", 0);
    for (size_t i = 0; i < service->spec->n_ports; i++) {
        const Core__ServicePort *port = service->spec->ports[i];
        if (port->port != wanted || (!is_empty(port->protocol) && !streq(port->protocol, "TCP")))
            continue;
        *backend = (ingress_upstream_t){.service_key = key, .service = service, .port = port};
        return true;
    }
    return gateway_api_fail(p, fault, "BackendNotFound", "Service %s has no TCP port %lld", key,
                            (long long)wanted);
}

// Only appProtocol counts, not the name or number of the port.
static ingress_protocol_t protocol_of(gateway_api_kind_t kind, const Core__ServicePort *port) {
    const char *app = or_empty(port->appprotocol);
    if (kind >= GATEWAY_API_TLS) return INGRESS_PROTOCOL_TCP;
    if (strcasecmp(app, "https") == 0 || streq(app, "kubernetes.io/wss"))
        return INGRESS_PROTOCOL_TLS;
    return kind == GATEWAY_API_GRPC || streq(app, "kubernetes.io/h2c") || streq(app, "h2c") ||
                   streq(app, "grpc")
               ? INGRESS_PROTOCOL_H2C
               : INGRESS_PROTOCOL_HTTP;
}

// The suffix of a name gives its protocol, as for the Ingresses that choose one.
const ingress_upstream_t *gateway_api_find_backend(gateway_api_planner_t *p,
                                                   gateway_api_result_t *route,
                                                   const node_t *reference, bool is_terminated) {
    ingress_upstream_t backend = {0};
    if (!find_port(p, route, reference, &backend) || !backend.port) return NULL;
    backend.protocol = protocol_of(route->object.kind, backend.port);
    const char *suffix = ingress_protocol_suffix(backend.protocol);
    const bool is_stream = backend.protocol == INGRESS_PROTOCOL_TCP;
    gateway_api_policy_t *policy =
        is_stream && !is_terminated ? NULL : find_policy(p, route, &backend);
    if (policy && !policy->pem) {
        gateway_api_fail(p, &route->unresolved, "UnsupportedProtocol",
                         "BackendTLSPolicy %s of Service %s is not usable; see its status",
                         policy->result.object.name, backend.service_key);
        return NULL;
    }
    if (policy) {
        if (!is_stream) backend.protocol = INGRESS_PROTOCOL_TLS;
        backend.authority = policy->pem;
        backend.authority_len = policy->certificates_len;
        backend.server_name = node_get_str(node_get(policy->spec, "validation"), "hostname");
        suffix = is_stream ? arena_printf(&p->scratch, "%s_%s", suffix, policy->id) : policy->id;
    }
    const Meta__ObjectMeta *meta = backend.service->metadata;
    const char *name = arena_printf(&p->scratch, "%s_%s_%d_%s", meta->namespace_, meta->name,
                                    backend.port->port, suffix);
    ingress_upstream_t *known = map_get(&p->found, name);
    if (known) return known;
    backend.name = arena_strdup(p->arena, name);
    backend.service_key = arena_strdup(p->arena, backend.service_key);
    backend.server_name = arena_strdup(p->arena, backend.server_name);
    if (policy) backend.authority_id = strrchr(backend.name, '_') + 1;
    map_put(&p->found, name, known = arena_dup(p->arena, &backend, sizeof backend));
    return known;
}
