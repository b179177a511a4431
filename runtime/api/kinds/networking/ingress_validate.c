// ingress_validate - the rules of an Ingress.
#include "runtime/api/helpers/ingress_costs.h"
#include "runtime/api/kinds/networking/ingress.h"

#define CLASS_KEY "kubernetes.io/ingress.class" // older than the field
#define TEXT_WILDCARD                                                                         \
    "a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, " \
    "which must consist of lower case alphanumeric characters, '-' or '.' and end with an "   \
    "alphanumeric character (e.g. '*.example.com', regex used for validation is "             \
    "'\\*\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"

// ---- hosts --------------------------------------------------------------------------------------
static rule_errors_t rule_wildcard(arena_t *arena, const char *value) {
    rule_errors_t faults = {0};
    if (!has_prefix(value, "*.") || !rule_holds(rule_dns_subdomain, value + 2))
        faults.at[faults.len++] = TEXT_WILDCARD;
    return faults;
}

static void check_host(field_errors_t *e, const path_t *path, const char *host) {
    check_rule(e, path, host, strchr(host, '*') ? rule_wildcard : rule_dns_subdomain);
}

void check_domain_path(field_errors_t *e, const path_t *path, const char *value) {
    static const char in_paths[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"
                                   "/-._~%!$&'()*+,;=:";
    const char *slash = strchr(value, '/');
    if (!*value) {
        tell_required(e, path, NULL);
    } else if (!slash || slash == value || !slash[1]) {
        tell_invalid(e, path, value, "must be a domain-prefixed path (such as \"acme.io/foo\")");
    } else {
        const char *host = arena_strndup(e->arena, value, (size_t)(slash - value));
        check_rule(e, path, host, rule_dns_subdomain);
        if (slash[1 + strspn(slash + 1, in_paths)])
            tell_invalid(e, path, slash + 1,
                         "Invalid path (regex used for validation is "
                         "'[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+')");
    }
}

// ---- backends -----------------------------------------------------------------------------------
void check_typed_reference(field_errors_t *e, const path_t *path, const char *group,
                           const char *kind, const char *name) {
    if (group) check_rule(e, PATH(path, "apiGroup"), group, rule_dns_subdomain);
    if (is_empty(kind))
        tell_required(e, PATH(path, "kind"), "kind is required");
    else
        check_rule(e, PATH(path, "kind"), kind, rule_path_segment);
    if (is_empty(name))
        tell_required(e, PATH(path, "name"), "name is required");
    else
        check_rule(e, PATH(path, "name"), name, rule_path_segment);
}

static void check_service(field_errors_t *e, const path_t *path,
                          const Networking__IngressServiceBackend *service) {
    static const Networking__ServiceBackendPort none = {
        .base.descriptor = &networking__service_backend_port__descriptor};
    const Networking__ServiceBackendPort *port = service->port ? service->port : &none;
    const path_t *at = PATH(path, "service"), *port_path = PATH(at, "port");
    check_required_rule(e, PATH(at, "name"), service->name, rule_dns_label);
    if (!is_empty(port->name) && port->number)
        tell_invalid(e, path, "", "cannot set both port name & port number");
    else if (!is_empty(port->name))
        check_rule(e, PATH(port_path, "name"), port->name, rule_port_name);
    else if (port->number)
        check_port(e, PATH(port_path, "number"), port->number);
    else
        tell_required(e, path, "port name or number is required");
}

static void check_backend(field_errors_t *e, const path_t *path,
                          const Networking__IngressBackend *backend) {
    const Core__TypedLocalObjectReference *resource = backend ? backend->resource : NULL;
    if (resource && backend->service)
        tell_invalid(e, path, "", "cannot set both resource and service backends");
    else if (resource)
        check_typed_reference(e, PATH(path, "resource"), resource->apigroup, resource->kind,
                              resource->name);
    else if (backend && backend->service)
        check_service(e, path, backend->service);
    else
        tell_invalid(e, path, "", "resource or service backend is required");
}

// ---- rules --------------------------------------------------------------------------------------
static void check_absolute(field_errors_t *e, const path_t *path, const char *value) {
    static const char *const within[] = {"//", "/./", "/../", "%2f", "%2F"};
    static const char *const at_end[] = {"/..", "/."};
    if (*value != '/') tell_invalid(e, path, value, "must be an absolute path");
    for (size_t i = 0; i < LENGTH_OF(within); i++)
        if (strstr(value, within[i]))
            tell_invalid(e, path, value,
                         arena_printf(e->arena, "must not contain '%s'", within[i]));
    for (size_t i = 0; i < LENGTH_OF(at_end); i++)
        if (has_suffix(value, at_end[i]))
            tell_invalid(e, path, value, arena_printf(e->arena, "cannot end with '%s'", at_end[i]));
}

static void check_http_path(field_errors_t *e, const path_t *path,
                            const Networking__HTTPIngressPath *p) {
    static const char *const types[] = {"Exact", "ImplementationSpecific", "Prefix", NULL};
    const char *value = or_empty(p->path);
    if (!p->pathtype) {
        tell_required(e, PATH(path, "pathType"), "pathType must be specified");
        return;
    }
    if (!is_one_of(p->pathtype, types))
        tell_not_supported(e, PATH(path, "pathType"), p->pathtype, types);
    else if (!streq(p->pathtype, "ImplementationSpecific"))
        check_absolute(e, PATH(path, "path"), value);
    else if (*value && *value != '/')
        tell_invalid(e, PATH(path, "path"), value, "must be an absolute path");
    check_backend(e, PATH(path, "backend"), p->backend);
}

static void check_ingress_rule(field_errors_t *e, const path_t *path,
                               const Networking__IngressRule *rule) {
    const path_t *host = PATH(path, "host"), *paths = PATH(PATH(path, "http"), "paths");
    if (!is_empty(rule->host)) {
        if (ip_parse_sloppy(rule->host).family != IP_NONE)
            tell_invalid(e, host, rule->host, "must be a DNS name, not an IP address");
        check_host(e, host, rule->host);
    }
    const Networking__HTTPIngressRuleValue *http =
        rule->ingressrulevalue ? rule->ingressrulevalue->http : NULL;
    if (http && !http->n_paths) tell_required(e, paths, NULL);
    for (size_t i = 0; http && i < http->n_paths; i++)
        check_http_path(e, PATH_AT(paths, i), http->paths[i]);
}

static void check_tls(field_errors_t *e, const path_t *path, const Networking__IngressTLS *tls) {
    for (size_t i = 0; i < tls->n_hosts; i++)
        check_host(e, PATH_AT(PATH(path, "hosts"), i), tls->hosts[i]);
    if (!is_empty(tls->secretname))
        check_rule(e, PATH(path, "secretName"), tls->secretname, rule_dns_subdomain);
}

// A stored Ingress that is too large may stay so, for example while a finalizer is removed.
static void check_size(field_errors_t *e, const ProtobufCMessage *obj,
                       const ProtobufCMessage *old) {
    share_item_t now = ingress_costs_of((const Networking__Ingress *)obj);
    for (size_t k = 0; k < INGRESS_COSTS; k++) {
        if (now.costs[k] <= ingress_limits[k].max ||
            (old && now.costs[k] <= ingress_costs_of((const Networking__Ingress *)old).costs[k]))
            continue;
        return tell_forbidden(e, PATH(ROOT, "spec"),
                              arena_printf(e->arena, "it has %llu %s, and a node has room for %llu",
                                           (unsigned long long)now.costs[k], ingress_limits[k].what,
                                           (unsigned long long)ingress_limits[k].max));
    }
}

void ingress_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old, field_errors_t *e) {
    static const Networking__IngressSpec empty = {.base.descriptor =
                                                      &networking__ingress_spec__descriptor};
    const Networking__IngressSpec *spec = ((const Networking__Ingress *)obj)->spec;
    const path_t *path = PATH(ROOT, "spec");
    check_meta(e, obj, old, true, rule_dns_subdomain);
    if (!spec) spec = &empty;
    if (!spec->n_rules && !spec->defaultbackend)
        tell_invalid_raw(e, path, "null", "either `defaultBackend` or `rules` must be specified");
    if (spec->defaultbackend) check_backend(e, PATH(path, "defaultBackend"), spec->defaultbackend);
    for (size_t i = 0; i < spec->n_rules; i++)
        check_ingress_rule(e, PATH_AT(PATH(path, "rules"), i), spec->rules[i]);
    for (size_t i = 0; i < spec->n_tls; i++)
        check_tls(e, PATH_AT(PATH(path, "tls"), i), spec->tls[i]);
    check_size(e, obj, old);
    if (spec->ingressclassname)
        check_rule(e, PATH(path, "ingressClassName"), spec->ingressclassname, rule_dns_subdomain);
    const char *class = object_annotation(obj, CLASS_KEY);
    if (!old && class && spec->ingressclassname && !streq(class, spec->ingressclassname))
        tell_invalid(e, PATH_KEY(PATH(PATH(ROOT, "metadata"), "annotations"), CLASS_KEY), class,
                     "must match `ingressClassName` when both are specified");
}

void ingress_validate_status(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                             field_errors_t *e) {
    const Networking__IngressStatus *status = ((const Networking__Ingress *)obj)->status;
    const path_t *path = PATH(PATH(PATH(ROOT, "status"), "loadBalancer"), "ingress");
    const Networking__IngressLoadBalancerStatus *balancer = status ? status->loadbalancer : NULL;
    check_meta(e, obj, old, true, rule_dns_subdomain);
    for (size_t i = 0; balancer && i < balancer->n_ingress; i++) {
        const Networking__IngressLoadBalancerIngress *one = balancer->ingress[i];
        const path_t *at = PATH_AT(path, i), *host = PATH(at, "hostname");
        if (!is_empty(one->ip)) check_ip(e, PATH(at, "ip"), one->ip);
        if (is_empty(one->hostname)) continue;
        check_rule(e, host, one->hostname, rule_dns_subdomain);
        if (ip_parse_sloppy(one->hostname).family != IP_NONE)
            tell_invalid(e, host, one->hostname, "must be a DNS name, not an IP address");
    }
}
