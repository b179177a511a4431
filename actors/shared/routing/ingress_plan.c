#include "actors/shared/routing/ingress_plan.h"
#include "actors/shared/routing/ingress_annotations.h"
#include "actors/shared/routing/ingress_fence.h"
#include "actors/shared/routing/ingress_shares.h"
#include "actors/shared/routing/object_age.h"
#include "runtime/api/check.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/suspect.h"
#include "runtime/base/map.h"
#include "runtime/format/percent.h"

enum { INGRESS_WARNINGS_MAX = 10 }; // of one Ingress
enum { HTTPS_PORT = 443 };

// The first Ingress that asks for a route or a certificate gets it.
typedef struct {
    const Networking__Ingress *owner;
    const char *target; // the backend or the Secret
    size_t route;       // its place in the plan
    ingress_entry_t entry;
} ingress_claim_t;

typedef struct {
    arena_t *arena;
    const ingress_view_t *view;
    ingress_plan_t plan;
    map_t claims, backends;
    map_t found;            // name -> ingress_upstream_t: a Service may have thousands of ports
    map_t services;         // key -> ingress_annotations_t
    map_t left_out_secrets; // key -> share_limit_t
    map_t share_events;     // namespace -> size_t: the warnings about such Secrets
    imap_t closed;          // the Ingresses beyond their share
    map_t closed_hosts;     // those of the Ingresses that are set aside
    map_t host_owners;      // host -> the only Ingress with rules for it, or the planner
    // The Ingress that is being read:
    bool is_closed;
    const Networking__Ingress *ingress;
    ingress_annotations_t annotations;
    map_t hosts_with_patterns;
    size_t first_warning, claims_len;
} ingress_planner_t;

static const Meta__ObjectMeta *meta_of(const Networking__Ingress *ingress) {
    return object_meta_read(&ingress->base);
}

static const char *key_beside(ingress_planner_t *p, const char *name) {
    return arena_printf(p->arena, "%s/%s", or_empty(meta_of(p->ingress)->namespace_), name);
}

static void warn(ingress_planner_t *p, const char *reason, const char *format, ...)
    PRINTF_LIKE(3, 4);
static void warn(ingress_planner_t *p, const char *reason, const char *format, ...) {
    if (p->plan.warnings.len - p->first_warning >= INGRESS_WARNINGS_MAX) return;
    text_t message = {.arena = p->arena};
    va_list args;
    va_start(args, format);
    text_addv(&message, format, args);
    va_end(args);
    for (size_t i = p->first_warning; i < p->plan.warnings.len; i++)
        if (streq(p->plan.warnings.at[i].message, text_str(&message))) return;
    vec_push(&p->plan.warnings, ((ingress_warning_t){p->ingress, reason, text_str(&message)}));
}

static const char *claim_key(ingress_planner_t *p, const char *what, const char *scheme) {
    return scheme ? arena_printf(p->arena, "%s %s", scheme, what) : what;
}

// Returns true if `what` was free. `what` also names it in the warning. A route for both schemes
// counts once.
static bool claim(ingress_planner_t *p, const char *what, const char *scheme, const char *target) {
    const char *key = claim_key(p, what, scheme);
    const ingress_claim_t *first = map_get(&p->claims, key);
    if (first) {
        if (!streq(first->target, target))
            warn(p, "Conflict", "%.300s is taken by Ingress %s/%s", what,
                 or_empty(meta_of(first->owner)->namespace_),
                 or_empty(meta_of(first->owner)->name));
        return false;
    }
    p->claims_len += !streq(or_empty(scheme), "https");
    if (p->claims_len > INGRESS_CLAIMS_MAX) {
        warn(p, "TooLarge", "only the first %d paths and hosts are served; split the Ingress",
             INGRESS_CLAIMS_MAX);
        return false;
    }
    const ingress_claim_t taken = {.owner = p->ingress,
                                   .target = target,
                                   .route = p->plan.routes.len,
                                   .entry = p->annotations.entry};
    map_put(&p->claims, key, arena_dup(p->arena, &taken, sizeof taken));
    return true;
}

// Returns the schemes of the present Ingress's routes, ended by "".
static const char *const *schemes_of(const ingress_planner_t *p) {
    static const char *const any[] = {NULL, ""}, *const both[] = {"http", "https", ""},
                             *const plain[] = {"http", ""};
    if (!p->plan.has_schemes) return any;
    return p->annotations.entry == INGRESS_ENTRY_WEB && !p->annotations.redirects ? plain : both;
}
#define EACH_SCHEME(p, s) for (const char *const *s = schemes_of(p); !*s || **s; s++) // NOLINT

// The API server validates hosts, too. They become part of a configuration, so nothing relies on
// it.
static bool is_valid_host(ingress_planner_t *p, const char *host) {
    if (!*host || rule_holds(rule_dns_subdomain, host + (has_prefix(host, "*.") ? 2 : 0)))
        return true;
    warn(p, "InvalidRule", "a host is no DNS name");
    return false;
}

// ---- backends -----------------------------------------------------------------------------------

static const Core__ServicePort *find_port(const Core__Service *service,
                                          const Networking__ServiceBackendPort *wanted) {
    for (size_t i = 0; service && service->spec && i < service->spec->n_ports; i++) {
        const Core__ServicePort *port = service->spec->ports[i];
        if (!is_empty(port->protocol) && !streq(port->protocol, "TCP")) continue;
        if (is_empty(wanted->name) ? port->port == wanted->number
                                   : streq(or_empty(port->name), wanted->name))
            return port;
    }
    return NULL;
}

static const Core__ServicePort *find_port_once(ingress_planner_t *p, ingress_upstream_t backend,
                                               const Networking__ServiceBackendPort *wanted) {
    const ingress_upstream_t *known = map_get(&p->found, backend.name);
    if (known) return known->port;
    backend.port = find_port(backend.service, wanted);
    map_put(&p->found, backend.name, arena_dup(p->arena, &backend, sizeof backend));
    return backend.port;
}

static bool is_service(const ingress_planner_t *p, const Networking__IngressServiceBackend *to) {
    return to && to->port && rule_holds(rule_dns_label, or_empty(to->name)) &&
           rule_holds(rule_dns_label, or_empty(meta_of(p->ingress)->namespace_)) &&
           (is_empty(to->port->name) || rule_holds(rule_dns_label, to->port->name));
}

static const ingress_annotations_t *service_annotations(ingress_planner_t *p,
                                                        ingress_upstream_t backend) {
    ingress_annotations_t *found = map_get(&p->services, backend.service_key);
    if (found) return found;
    map_put(&p->services, backend.service_key, found = ARENA_NEW(p->arena, ingress_annotations_t));
    *found = ingress_annotations_of_service(p->arena, backend.service);
    return found;
}

// Traefik uses TLS for the port 443 and for names that begin with "https". Earlier releases used
// HTTP there, so the pod's port decides for Ingresses that were not written for Traefik.
static ingress_protocol_t protocol_of_port(const Core__ServicePort *port, bool is_of_traefik) {
    const char *app = or_empty(port->appprotocol), *name = or_empty(port->name);
    if (streq(app, "kubernetes.io/h2c") || streq(app, "h2c") || streq(app, "grpc"))
        return INGRESS_PROTOCOL_H2C;
    if (strcasecmp(*app ? app : name, "https") == 0 || streq(app, "kubernetes.io/wss"))
        return INGRESS_PROTOCOL_TLS;
    if (*app || (port->port != HTTPS_PORT && !has_prefix(name, "https")))
        return INGRESS_PROTOCOL_HTTP;
    return is_of_traefik ? INGRESS_PROTOCOL_TLS : INGRESS_PROTOCOL_BY_PORT;
}

const char *ingress_protocol_suffix(ingress_protocol_t protocol) {
    static const char *const suffixes[] = {[INGRESS_PROTOCOL_HTTP] = "http",
                                           [INGRESS_PROTOCOL_TLS] = "tls",
                                           [INGRESS_PROTOCOL_H2C] = "h2c",
                                           [INGRESS_PROTOCOL_BY_PORT] = "auto",
                                           [INGRESS_PROTOCOL_TCP] = "tcp"};
    return suffixes[protocol];
}

// A protocol that depends on the Ingress is part of the name: another Ingress may want another one.
static ingress_upstream_t choose_protocol(ingress_planner_t *p, ingress_upstream_t backend) {
    const ingress_annotations_t *own = service_annotations(p, backend);
    if (*own->ignored)
        warn(p, "IgnoredAnnotation", "these annotations of Service %s have no effect: %s",
             backend.service_key, own->ignored);
    if (*own->protecting) {
        warn(p, "UnsupportedProtection",
             "requests for Service %s are refused, because Troupe does not implement its "
             "annotations %s",
             backend.service_key, own->protecting);
        return (ingress_upstream_t){0};
    }
    ingress_protocol_t usual =
        own->protocol ? own->protocol : protocol_of_port(backend.port, false);
    backend.protocol = p->annotations.protocol ? p->annotations.protocol : own->protocol;
    if (!backend.protocol)
        backend.protocol = protocol_of_port(backend.port, streq(ingress_class_name(p->ingress),
                                                                INGRESS_CLASS_K3S));
    if (backend.protocol != usual)
        backend.name = arena_printf(p->arena, "%s_%s", backend.name,
                                    ingress_protocol_suffix(backend.protocol));
    return backend;
}

// The name is NULL if requests for this backend are refused.
static ingress_upstream_t find_backend(ingress_planner_t *p,
                                       const Networking__IngressBackend *wanted) {
    const Networking__IngressServiceBackend *to = wanted ? wanted->service : NULL;
    if (*p->annotations.protecting || p->is_closed) return (ingress_upstream_t){0};
    if (!is_service(p, to)) {
        warn(p, "InvalidBackend", "only a Service can be a backend");
        return (ingress_upstream_t){0};
    }
    const char *port =
        is_empty(to->port->name) ? arena_printf(p->arena, "%d", to->port->number) : to->port->name;
    ingress_upstream_t backend = {arena_printf(p->arena, "%s_%s_%s",
                                               meta_of(p->ingress)->namespace_, to->name, port),
                                  key_beside(p, to->name)};
    backend.service = p->view->find_service(p->view->arg, backend.service_key);
    if (!backend.service)
        warn(p, "InvalidBackend", "Service %s does not exist", backend.service_key);
    else if (backend.service->spec && streq(or_empty(backend.service->spec->type), "ExternalName"))
        warn(p, "InvalidBackend",
             "Service %s is of type ExternalName; use a Service with an EndpointSlice",
             backend.service_key);
    else if (!(backend.port = find_port_once(p, backend, to->port)))
        warn(p, "InvalidBackend", "Service %s has no TCP port %s", backend.service_key, port);
    return backend.port ? choose_protocol(p, backend) : backend;
}

// ---- routes -------------------------------------------------------------------------------------

static const char *route_name(arena_t *arena, const ingress_route_t *route) {
    text_t name = {.arena = arena};
    if (route->match == INGRESS_DEFAULT) text_add(&name, "the default backend");
    if (route->match == INGRESS_EXACT) text_add(&name, "the path ");
    if (route->match == INGRESS_PREFIX)
        text_add(&name, *route->path ? "the prefix " : "the prefix /");
    percent_encode(&name, route->path, strlen(route->path), "/-._~");
    text_addf(&name, " of %s", *route->host ? route->host : "all hosts");
    return text_str(&name);
}

// For Traefik, a namespace may have one Ingress for each entry point with the same path. Port 80
// belongs to that for "web". If Troupe must refuse it, the other one's redirect is better: the
// middleware of such an Ingress usually is a redirect.
static ingress_route_t *find_twin(ingress_planner_t *p, const char *what, const char *scheme) {
    const ingress_claim_t *first = map_get(&p->claims, claim_key(p, what, scheme));
    if (!first || !streq(or_empty(scheme), "http") || !first->entry || !p->annotations.entry ||
        first->entry == p->annotations.entry ||
        !streq(or_empty(meta_of(first->owner)->namespace_),
               or_empty(meta_of(p->ingress)->namespace_)))
        return NULL;
    return &p->plan.routes.at[first->route];
}

static bool place_route(ingress_planner_t *p, ingress_route_t route) {
    const char *what = route_name(p->arena, &route);
    ingress_route_t *twin = find_twin(p, what, route.scheme);
    if (twin) {
        bool wins =
            p->annotations.entry == INGRESS_ENTRY_WEB ? route.backend != NULL : !twin->backend;
        if (wins) *twin = route;
        return wins;
    }
    const char *target = arena_printf(p->arena, "%s %d", or_empty(route.backend), route.redirects);
    if (!claim(p, what, route.scheme, target)) return false;
    vec_push(&p->plan.routes, route);
    return true;
}

static void add_route(ingress_planner_t *p, ingress_route_t route,
                      const Networking__IngressBackend *wanted) {
    ingress_upstream_t backend = find_backend(p, wanted);
    route.ingress = p->ingress;
    route.backend = backend.name;
    route.redirects = p->annotations.redirects;
    route.priority = p->annotations.priority;
    EACH_SCHEME(p, scheme) {
        route.scheme = *scheme;
        if (place_route(p, route) && backend.name && !map_put(&p->backends, backend.name, p))
            vec_push(&p->plan.backends, backend);
    }
}

const char *ingress_normal_path(arena_t *arena, const char *path, ingress_match_t match) {
    char *normal = percent_decode(arena_strdup(arena, path), PERCENT_PATH);
    size_t len = 0;
    for (const char *c = normal; *c; c++)
        if (*c != '/' || !len || normal[len - 1] != '/') normal[len++] = *c;
    if (match == INGRESS_PREFIX && len && normal[len - 1] == '/') len--;
    normal[len] = 0;
    return normal;
}

// Fences do not count as claims: a path that is not served must still be refused.
static void add_fence(ingress_planner_t *p, const char *host, const char *start,
                      size_t pattern_len) {
    start = ingress_normal_path(p->arena, start, INGRESS_EXACT);
    ingress_fence_t fence = {.host = host,
                             .start = arena_printf(p->arena, "%.*s", INGRESS_PATH_MAX_BYTES, start),
                             .pattern_len = pattern_len,
                             .ingress = p->ingress,
                             .priority = p->annotations.priority};
    EACH_SCHEME(p, scheme) {
        fence.scheme = *scheme;
        vec_push(&p->plan.fences, fence);
    }
}

static bool is_protected(ingress_planner_t *p, const Networking__IngressBackend *wanted) {
    if (*p->annotations.protecting) return true;
    if (!wanted || !is_service(p, wanted->service)) return false;
    ingress_upstream_t backend = {.service_key = key_beside(p, wanted->service->name)};
    backend.service = p->view->find_service(p->view->arg, backend.service_key);
    return backend.service && *service_annotations(p, backend)->protecting;
}

static void add_path(ingress_planner_t *p, const char *host,
                     const Networking__HTTPIngressPath *path) {
    const char *text = or_empty(path->path), *type = or_empty(path->pathtype);
    bool is_pattern = ingress_fence_is_pattern(text);
    bool is_left_out = strlen(text) > INGRESS_PATH_MAX_BYTES || p->claims_len >= INGRESS_CLAIMS_MAX;
    bool is_exact = streq(type, "Exact") && !is_pattern && !map_get(&p->hosts_with_patterns, host);
    if (is_left_out || (!is_exact && is_protected(p, path->backend)))
        add_fence(p, host, ingress_fence_start(p->arena, text), is_pattern ? strlen(text) : 0);
    if (strlen(text) > INGRESS_PATH_MAX_BYTES) {
        warn(p, "InvalidRule", "a path is longer than %d bytes", INGRESS_PATH_MAX_BYTES);
        return;
    }
    if (strpbrk(text, "*(") && streq(type, "ImplementationSpecific"))
        warn(p, "InvalidRule", "a path looks like a pattern, but is compared as a plain prefix");
    ingress_match_t match = streq(type, "Exact") ? INGRESS_EXACT : INGRESS_PREFIX;
    add_route(p, (ingress_route_t){host, ingress_normal_path(p->arena, text, match), match},
              path->backend);
}

static void add_default(ingress_planner_t *p, const char *host) {
    const Networking__IngressBackend *backend = p->ingress->spec->defaultbackend;
    if (backend) add_route(p, (ingress_route_t){host, "", INGRESS_DEFAULT}, backend);
}

static void add_rules(ingress_planner_t *p) {
    const Networking__IngressSpec *spec = p->ingress->spec;
    if (!spec->n_rules) add_default(p, "");
    for (size_t i = 0; i < spec->n_rules; i++) {
        const char *host = or_empty(spec->rules[i]->host);
        const Networking__IngressRuleValue *value = spec->rules[i]->ingressrulevalue;
        if (!is_valid_host(p, host)) continue;
        // One route is cheaper than thousands, if no other Ingress needs a part of the host.
        if (p->is_closed && *host && map_get(&p->host_owners, host) == p->ingress) {
            add_route(p, (ingress_route_t){.host = host, .path = "", .match = INGRESS_PREFIX},
                      nullptr);
            continue;
        }
        add_default(p, host);
        if (p->annotations.protects_hosts) add_fence(p, host, "/", SIZE_MAX);
        for (size_t k = 0; value && value->http && k < value->http->n_paths; k++)
            add_path(p, host, value->http->paths[k]);
    }
}

// ---- certificates -------------------------------------------------------------------------------

static const char *certificate_name(arena_t *arena, const char *host) {
    return *host ? arena_printf(arena, "the certificate of %s", host) : "the default certificate";
}

static void add_certificate(ingress_planner_t *p, const char *host, const char *secret_key) {
    if (p->view->choose_secret) {
        const char *slot =
            arena_printf(p->arena, "%s %s", or_empty(meta_of(p->ingress)->uid), host);
        secret_key = p->view->choose_secret(p->view->arg, slot, secret_key);
        if (!secret_key) return;
        secret_key = arena_strdup(p->arena, secret_key);
    }
    if (is_valid_host(p, host) && claim(p, certificate_name(p->arena, host), NULL, secret_key))
        vec_push(&p->plan.certificates, ((ingress_certificate_t){host, secret_key, p->ingress}));
}

static void warn_of_share(ingress_planner_t *p, const char *key, const share_limit_t *limit) {
    const char *ns = or_empty(meta_of(p->ingress)->namespace_);
    size_t *count = map_get(&p->share_events, ns);
    if (!count) map_put(&p->share_events, ns, count = ARENA_NEW(p->arena, size_t));
    if (++*count > SHARE_EVENTS_PER_NAMESPACE) return;
    warn(p, SHARE_EVENT_REASON,
         "Secret %s is not used: namespace %s exceeds its share of the nodes' %llu %s", key, ns,
         (unsigned long long)limit->max, limit->what);
}

static void add_tls(ingress_planner_t *p, const Networking__IngressTLS *tls) {
    const Networking__IngressSpec *spec = p->ingress->spec;
    if (is_empty(tls->secretname)) return;
    const char *key = key_beside(p, tls->secretname);
    const share_limit_t *exceeded = map_get(&p->left_out_secrets, key);
    if (exceeded) return warn_of_share(p, key, exceeded);
    const char *problem = p->view->secret_problem(p->view->arg, key);
    if (problem && !p->view->choose_secret) {
        if (*problem) warn(p, "InvalidCertificate", "Secret %s: %s", key, problem);
        return;
    }
    for (size_t i = 0; i < tls->n_hosts; i++) add_certificate(p, or_empty(tls->hosts[i]), key);
    if (tls->n_hosts) return;
    if (!spec->n_rules) add_certificate(p, "", key);
    for (size_t i = 0; i < spec->n_rules; i++)
        add_certificate(p, or_empty(spec->rules[i]->host), key);
}

// ---- the plan -----------------------------------------------------------------------------------

static void begin(ingress_planner_t *p, const Networking__Ingress *ingress) {
    p->ingress = ingress;
    p->annotations = ingress_annotations_read(p->arena, ingress);
    p->is_closed = imap_get(&p->closed, (uintptr_t)ingress);
    p->first_warning = p->plan.warnings.len;
    p->claims_len = 0;
}

static void keep_certificate(ingress_planner_t *p, const char *host) {
    if (is_valid_host(p, host)) claim(p, certificate_name(p->arena, host), nullptr, "");
}

// Only its hosts are read. They are refused for all namespaces, because it may have had or
// protected any of their paths. No newer Ingress gets its certificates or its default backend.
static void add_set_aside(ingress_planner_t *p) {
    const Networking__IngressSpec *spec = p->ingress->spec;
    if (!spec->n_rules) add_default(p, "");
    if (!spec->n_rules && spec->n_tls) keep_certificate(p, "");
    for (size_t i = 0; i < spec->n_rules; i++) {
        const char *host = or_empty(spec->rules[i]->host);
        if (!is_valid_host(p, host)) continue;
        add_fence(p, host, "/", SIZE_MAX);
        map_put(&p->closed_hosts, host, p);
        if (spec->n_tls) keep_certificate(p, host);
    }
    for (size_t i = 0; i < spec->n_tls; i++)
        for (size_t k = 0; k < spec->tls[i]->n_hosts; k++)
            keep_certificate(p, or_empty(spec->tls[i]->hosts[k]));
}

static void add_ingress(ingress_planner_t *p, const Networking__Ingress *ingress) {
    SUSPECT_MARK(suspect_of("ingress", &ingress_kind, &ingress->base));
    begin(p, ingress);
    if (p->annotations.is_set_aside) return add_set_aside(p);
    if (p->annotations.is_canary)
        return warn(p, "NotServed",
                    "Troupe does not divide requests between Ingresses, so this canary gets none");
    if (*p->annotations.protecting)
        warn(p, "UnsupportedProtection",
             "all requests are refused, because these annotations may restrict access and Troupe "
             "does not implement them: %s; remove them or install their controller",
             p->annotations.protecting);
    if (*p->annotations.ignored)
        warn(p, "IgnoredAnnotation", "these annotations have no effect: %s",
             p->annotations.ignored);
    add_rules(p);
    for (size_t i = 0; i < ingress->spec->n_tls; i++) add_tls(p, ingress->spec->tls[i]);
}

// An Ingress with hosts also gives its default backend to all other hosts, unless they have one.
static void add_last_default(ingress_planner_t *p) {
    const char *what = route_name(p->arena, &(ingress_route_t){"", "", INGRESS_DEFAULT});
    const char *last = claim_key(p, what, p->plan.has_schemes ? "https" : NULL);
    size_t warnings_len = p->plan.warnings.len;
    for (size_t i = 0; i < p->plan.served.len && !map_get(&p->claims, last); i++) {
        if (!p->plan.served.at[i]->spec->defaultbackend) continue;
        begin(p, p->plan.served.at[i]);
        if (!*p->annotations.protecting && !p->annotations.is_canary) add_default(p, "");
    }
    p->plan.warnings.len = warnings_len; // the backend's warnings were given before
}

// The routes of an Ingress follow each other, so each Ingress gets one warning.
static void refuse_fenced_routes(ingress_planner_t *p) {
    const Networking__Ingress *warned = NULL;
    ingress_fence_mark_routes(p->arena, &p->plan);
    for (size_t i = 0; i < p->plan.routes.len; i++) {
        ingress_route_t *route = &p->plan.routes.at[i];
        if (!route->is_fenced && map_get(&p->closed_hosts, route->host)) route->backend = NULL;
        if (!route->is_fenced) continue;
        route->backend = NULL;
        if (route->ingress == warned) continue;
        begin(p, warned = route->ingress);
        warn(p, "Conflict",
             "%.300s is refused, because it may overlap with an Ingress of this namespace that has "
             "the event UnsupportedProtection",
             route_name(p->arena, route));
    }
}

// Notes the annotations and hosts that change how other Ingresses are read.
static void survey(ingress_planner_t *p, const Networking__Ingress *ingress) {
    const ingress_annotations_t found = ingress_annotations_read(p->arena, ingress);
    p->plan.has_schemes |= found.entry == INGRESS_ENTRY_WEB;
    for (size_t i = 0; i < ingress->spec->n_rules; i++) {
        const char *host = or_empty(ingress->spec->rules[i]->host);
        if (found.has_patterns) map_put(&p->hosts_with_patterns, host, p);
        if (!imap_len(&p->closed)) continue;
        const void *owner = map_get(&p->host_owners, host);
        map_put(&p->host_owners, host, !owner || owner == ingress ? (void *)ingress : p);
    }
}

static int age_order(const void *left, const void *right) {
    return object_age_compare(meta_of(*(const Networking__Ingress *const *)left),
                              meta_of(*(const Networking__Ingress *const *)right));
}

ingress_plan_t ingress_plan(arena_t *arena, const ingress_view_t *view) {
    ingress_planner_t p = {.arena = arena, .view = view};
    for (size_t i = 0; i < view->ingresses_len; i++)
        if (view->ingresses[i]->spec && ingress_class_serves(view->classes, view->ingresses[i]))
            vec_push(&p.plan.served, view->ingresses[i]);
    if (p.plan.served.len) qsort(p.plan.served.at, p.plan.served.len, sizeof(void *), age_order);
    ingress_shares_divide(arena, view, &p.plan, &p.closed);
    if (view->secret_bytes)
        ingress_shares_divide_secrets(arena, view, &p.plan, &p.left_out_secrets);
    for (size_t i = 0; i < p.plan.served.len; i++) survey(&p, p.plan.served.at[i]);
    for (size_t i = 0; i < p.plan.served.len; i++) add_ingress(&p, p.plan.served.at[i]);
    add_last_default(&p);
    refuse_fenced_routes(&p);
    map_done(&p.hosts_with_patterns);
    imap_done(&p.closed);
    map_done(&p.closed_hosts);
    map_done(&p.host_owners);
    map_done(&p.claims);
    map_done(&p.backends);
    map_done(&p.found);
    map_done(&p.services);
    map_done(&p.left_out_secrets);
    map_done(&p.share_events);
    return p.plan;
}

void ingress_plan_done(ingress_plan_t *plan) {
    vec_done(&plan->served);
    vec_done(&plan->routes);
    vec_done(&plan->fences);
    vec_done(&plan->backends);
    vec_done(&plan->certificates);
    vec_done(&plan->warnings);
}
