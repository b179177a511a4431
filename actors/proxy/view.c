#include "actors/proxy/view.h"
#include "actors/shared/routing/load_balancer.h"
#include "runtime/api/kinds/core/service_ranges.h"
#include "runtime/api/suspect.h"
#include "runtime/base/map.h"
#include "runtime/base/vec.h"
#include "runtime/format/ip.h"

#define SERVICE_LABEL  "kubernetes.io/service-name"
#define PROXY_LABEL    "service.kubernetes.io/service-proxy-name"
#define HEADLESS_LABEL "service.kubernetes.io/headless"

// A slice with its ports, sorted by name and protocol: it may have thousands.
typedef struct {
    const Discovery__EndpointSlice *slice;
    const Discovery__EndpointPort *const *ports;
} indexed_slice_t;
typedef VEC(indexed_slice_t) slices_t;

// Returns the address in its canonical form, or NULL if it is none of the view's family.
static const char *address_of(const proxy_objects_t *o, const char *text, arena_t *arena) {
    ip_t ip = ip_parse(text);
    if (ip.family != (o->is_ipv6 ? IP_V6 : IP_V4)) return NULL;
    return o->is_ipv6 ? ip_print(arena, ip) : text;
}

static const char *lower(arena_t *arena, const char *text) {
    char *copy = arena_strdup(arena, text);
    for (char *p = copy; *p; p++)
        if (*p >= 'A' && *p <= 'Z') *p = (char)(*p - 'A' + 'a');
    return copy;
}

// ---- endpoints ---------------------------------------------------------------------------------

typedef enum { USE_READY, USE_TERMINATING } use_t;

static bool gets_traffic(const Discovery__EndpointConditions *c, use_t use) {
    if (!c) return use == USE_READY; // no word about readiness means ready
    if (use == USE_READY) return !c->has_ready || c->ready;
    return c->has_serving && c->serving && c->has_terminating && c->terminating;
}

static int slice_port_order(const void *left, const void *right) {
    const Discovery__EndpointPort *a = *(const Discovery__EndpointPort *const *)left;
    const Discovery__EndpointPort *b = *(const Discovery__EndpointPort *const *)right;
    int order = strcmp(or_empty(a->name), or_empty(b->name));
    return order ? order
                 : strcmp(is_empty(a->protocol) ? "TCP" : a->protocol,
                          is_empty(b->protocol) ? "TCP" : b->protocol);
}

static indexed_slice_t index_slice(arena_t *arena, const Discovery__EndpointSlice *slice) {
    void *ports = slice->ports;
    if (slice->n_ports > 1) {
        ports = arena_dup(arena, ports, slice->n_ports * sizeof(void *));
        qsort(ports, slice->n_ports, sizeof(void *), slice_port_order);
    }
    return (indexed_slice_t){slice, ports};
}

static const Discovery__EndpointPort *find_port(const indexed_slice_t *in,
                                                const Core__ServicePort *wanted) {
    const Discovery__EndpointPort like = {.name = wanted->name, .protocol = wanted->protocol};
    const Discovery__EndpointPort *key = &like, *const *found =
        in->slice->n_ports
            ? bsearch(&key, in->ports, in->slice->n_ports, sizeof(void *), slice_port_order)
            : NULL;
    return found ? *found : NULL;
}

static int endpoint_order(const void *va, const void *vb) {
    const proxy_endpoint_t *a = va, *b = vb;
    int order = ip_compare(ip_parse(a->ip), ip_parse(b->ip));
    return order ? order : (a->port > b->port) - (a->port < b->port);
}

typedef enum { HINT_NODE, HINT_ZONE, HINT_KINDS } hint_kind_t;
typedef enum { HINT_MISSING, HINT_OTHERS, HINT_OURS } hint_t;

static hint_t hint_of(const proxy_objects_t *o, const Discovery__Endpoint *e, hint_kind_t kind) {
    size_t len = !e->hints ? 0 : kind == HINT_NODE ? e->hints->n_fornodes : e->hints->n_forzones;
    for (size_t i = 0; i < len; i++)
        if (kind == HINT_NODE ? streq(or_empty(e->hints->fornodes[i]->name), o->node)
                              : streq(or_empty(e->hints->forzones[i]->name), or_empty(o->zone)))
            return HINT_OURS;
    return len ? HINT_OTHERS : HINT_MISSING;
}

// `sources` has the object of each endpoint. Returns how many are left.
static size_t apply_hints(const proxy_objects_t *o, const Discovery__Endpoint *const *sources,
                          proxy_endpoint_t *at, size_t len) {
    for (hint_kind_t kind = 0; kind < HINT_KINDS; kind++) {
        size_t seen[HINT_OURS + 1] = {0}, kept = 0;
        for (size_t i = 0; i < len; i++) seen[hint_of(o, sources[i], kind)]++;
        if (seen[HINT_MISSING] || !seen[HINT_OURS]) continue;
        for (size_t i = 0; i < len; i++) {
            at[i].only_local = hint_of(o, sources[i], kind) != HINT_OURS;
            if (!at[i].only_local || at[i].is_local) at[kept++] = at[i];
        }
        return kept;
    }
    return len;
}

static size_t collect(const proxy_objects_t *o, const slices_t *slices,
                      const Core__ServicePort *port, use_t use, arena_t *arena,
                      const proxy_endpoint_t **ret) {
    VEC(proxy_endpoint_t) found = {0};
    VEC(const Discovery__Endpoint *) sources = {0};
    for (size_t s = 0; slices && s < slices->len; s++) {
        const Discovery__EndpointSlice *slice = slices->at[s].slice;
        const Discovery__EndpointPort *target = find_port(&slices->at[s], port);
        if (!target || !target->has_port || target->port < 1 || target->port > UINT16_MAX) continue;
        for (size_t e = 0; e < slice->n_endpoints; e++) {
            const Discovery__Endpoint *endpoint = slice->endpoints[e];
            if (!gets_traffic(endpoint->conditions, use) || endpoint->n_addresses == 0) continue;
            const char *ip = address_of(o, endpoint->addresses[0], arena);
            bool is_local = streq(or_empty(endpoint->nodename), o->node);
            if (!ip) continue;
            vec_push(&sources, endpoint);
            vec_push(&found, ((proxy_endpoint_t){ip, (uint16_t)target->port, is_local,
                                                 .may_be_local =
                                                     is_local || is_empty(endpoint->nodename)}));
        }
    }
    if (use == USE_READY) found.len = apply_hints(o, sources.at, found.at, found.len);
    vec_done(&sources);
    // Slices may overlap while endpoints move from one to another: each address counts once.
    if (found.len) qsort(found.at, found.len, sizeof *found.at, endpoint_order);
    size_t len = 0;
    for (size_t i = 0; i < found.len; i++)
        if (i == 0 || endpoint_order(&found.at[i], &found.at[len - 1]) != 0)
            found.at[len++] = found.at[i];
        else
            found.at[len - 1].only_local &= found.at[i].only_local;
    *ret = arena_dup(arena, found.at, len * sizeof *found.at);
    vec_done(&found);
    return len;
}

// Traffic that a Local policy keeps on this node finds a pod that still serves when none is ready
// here, whatever other nodes have.
static void add_local_terminating(const proxy_objects_t *o, const slices_t *slices,
                                  const Core__ServicePort *p, arena_t *arena, proxy_port_t *port) {
    for (size_t i = 0; i < port->endpoints_len; i++)
        if (port->endpoints[i].is_local) return;
    const proxy_endpoint_t *leaving;
    size_t leaving_len = collect(o, slices, p, USE_TERMINATING, arena, &leaving),
           len = port->endpoints_len;
    proxy_endpoint_t *all = ARENA_ARRAY(arena, proxy_endpoint_t, len + leaving_len + 1);
    if (len) memcpy(all, port->endpoints, len * sizeof *all);
    for (size_t i = 0; i < leaving_len; i++) {
        if (!leaving[i].is_local) continue;
        all[len] = leaving[i];
        all[len++].only_local = true;
    }
    qsort(all, len, sizeof *all, endpoint_order);
    port->endpoints = all;
    port->endpoints_len = len;
}

// ---- services ----------------------------------------------------------------------------------

bool proxy_view_has_rules(const Core__Service *s) {
    return s->spec && s->metadata && !streq(or_empty(s->spec->type), "ExternalName") &&
           !streq(or_empty(s->spec->clusterip), "None") && !object_label(&s->base, PROXY_LABEL) &&
           !object_label(&s->base, HEADLESS_LABEL);
}

// Returns NULL if the service gets no rules.
static const char *cluster_ip_of(const proxy_objects_t *o, const Core__Service *s, arena_t *arena) {
    if (!proxy_view_has_rules(s)) return NULL;
    const char *ip = address_of(o, s->spec->clusterip, arena);
    return ip || s->spec->n_clusterips < 2 ? ip : address_of(o, s->spec->clusterips[1], arena);
}

// Returns the name of the port if the nodes serve it on their addresses, else NULL.
static const char *port_on_nodes(const Core__Service *s, const Core__ServicePort *p,
                                 bool keeps_ports, arena_t *arena) {
    if (!load_balancer_is_on_nodes(s)) return NULL;
    const char *name = load_balancer_port_name(arena, p->port, p->protocol);
    return keeps_ports || load_balancer_lists_port(s, name) ? name : NULL;
}

static bool is_taken(const proxy_objects_t *o, const char *key) {
    return o->taken_ports && map_get(o->taken_ports, key);
}

// A load balancer with the mode Proxy must see the traffic itself.
static void fill_external_ips(const proxy_objects_t *o, const Core__Service *s,
                              const char *port_name, arena_t *arena, proxy_port_t *port) {
    const Core__LoadBalancerStatus *balancer = s->status ? s->status->loadbalancer : NULL;
    size_t ingress_len = balancer ? balancer->n_ingress : 0, len = 0;
    const char **ips = ARENA_ARRAY(arena, const char *,
                                   s->spec->n_externalips + ingress_len + o->other_ips_len + 1);
    for (size_t i = 0; i < s->spec->n_externalips; i++)
        if ((ips[len] = address_of(o, s->spec->externalips[i], arena))) len++;
    size_t own_len = len;
    for (size_t i = 0; i < ingress_len; i++)
        if (!streq(or_empty(balancer->ingress[i]->ipmode), "Proxy") &&
            (ips[len] = address_of(o, balancer->ingress[i]->ip, arena)))
            len++;
    if (port_name && !is_taken(o, port_name) && (ips[len] = address_of(o, o->node_ip, arena)))
        len++;
    for (size_t i = 0; port_name && i < o->other_ips_len; i++)
        if (!is_taken(o, arena_printf(arena, "%s %s", o->other_ips[i], port_name)) &&
            (ips[len] = address_of(o, o->other_ips[i], arena)))
            len++;
    port->external_ips = ips;
    port->external_ips_len = len;
    port->balancer_ips_len = len - own_len;
}

// A list without a valid range of this family admits no client of it. The exception is 0.0.0.0/0,
// which means "all clients" to Kubernetes.
static void fill_source_ranges(const proxy_objects_t *o, const Core__Service *s, arena_t *arena,
                               proxy_port_t *port) {
    service_ranges_t written = service_ranges_of(arena, s);
    const char **ranges = ARENA_ARRAY(arena, const char *, written.len + 1);
    bool admits_all = !written.len;
    for (size_t i = 0; i < written.len; i++) {
        cidr_t range;
        if (!cidr_parse_sloppy(written.at[i], &range)) continue;
        admits_all |= range.ip.family == IP_V4 && range.bits == 0;
        if ((range.ip.family == IP_V6) != o->is_ipv6) continue;
        ranges[port->source_ranges_len++] = cidr_print(arena, cidr_masked(range));
        port->ranges_have_node |= cidr_contains(range, ip_parse(o->node_ip));
    }
    // No client has the unspecified address.
    if (!port->source_ranges_len && !admits_all)
        ranges[port->source_ranges_len++] = o->is_ipv6 ? "::/128" : "0.0.0.0/32";
    port->source_ranges = ranges;
}

// Returns the fields that all ports of the Service have in common. It may have thousands of ports,
// and its source ranges may be long texts.
static proxy_port_t view_service(const proxy_objects_t *o, const Core__Service *s, arena_t *arena) {
    enum { AFFINITY_DEFAULT_SECONDS = 10800 };
    const Core__ServiceSpec *spec = s->spec;
    proxy_port_t port = {.object = &s->base,
                         .ns = s->metadata->namespace_,
                         .service = s->metadata->name,
                         .cluster_ip = cluster_ip_of(o, s, arena)};
    port.local_external = streq(or_empty(spec->externaltrafficpolicy), "Local");
    port.local_internal = streq(or_empty(spec->internaltrafficpolicy), "Local");
    if (streq(or_empty(spec->sessionaffinity), "ClientIP")) {
        const Core__ClientIPConfig *config =
            spec->sessionaffinityconfig ? spec->sessionaffinityconfig->clientip : NULL;
        port.affinity = AFFINITY_CLIENT_IP;
        port.affinity_seconds = config && config->has_timeoutseconds ? config->timeoutseconds
                                                                     : AFFINITY_DEFAULT_SECONDS;
    }
    fill_source_ranges(o, s, arena, &port);
    return port;
}

static proxy_port_t view_port(const proxy_objects_t *o, const Core__Service *s,
                              const proxy_port_t *common, const Core__ServicePort *p,
                              bool keeps_ports, const slices_t *slices, arena_t *arena) {
    proxy_port_t port = *common;
    port.port_name = or_empty(p->name);
    port.protocol = lower(arena, is_empty(p->protocol) ? "TCP" : p->protocol);
    port.port = (uint16_t)p->port;
    port.node_port = p->nodeport > 0 && p->nodeport <= UINT16_MAX ? (uint16_t)p->nodeport : 0;
    fill_external_ips(o, s, port_on_nodes(s, p, keeps_ports, arena), arena, &port);
    port.endpoints_len = collect(o, slices, p, USE_READY, arena, &port.endpoints);
    if (!port.endpoints_len)
        port.endpoints_len = collect(o, slices, p, USE_TERMINATING, arena, &port.endpoints);
    if (port.local_external || port.local_internal)
        add_local_terminating(o, slices, p, arena, &port);
    return port;
}

static int port_order(const void *va, const void *vb) {
    const proxy_port_t *a = va, *b = vb;
    int order = strcmp(a->ns, b->ns);
    if (!order) order = strcmp(a->service, b->service);
    if (!order) order = strcmp(a->port_name, b->port_name);
    return order ? order : strcmp(a->protocol, b->protocol);
}

// Sorts only when a Service needs them: the slices of one that is left out may be large.
static const slices_t *index_slices(arena_t *arena, slices_t *slices) {
    for (size_t i = 0; slices && i < slices->len; i++)
        slices->at[i] = index_slice(arena, slices->at[i].slice);
    return slices;
}

static void group_slices(const proxy_objects_t *o, arena_t *arena, map_t *groups) {
    for (size_t i = 0; i < o->slices_len; i++) {
        const Discovery__EndpointSlice *slice = o->slices[i];
        const char *service = object_label(&slice->base, SERVICE_LABEL);
        if (!service || object_label(&slice->base, HEADLESS_LABEL) ||
            !streq(or_empty(slice->addresstype), o->is_ipv6 ? "IPv6" : "IPv4"))
            continue;
        const char *key = arena_printf(arena, "%s/%s", slice->metadata->namespace_, service);
        slices_t *group = map_get(groups, key);
        if (!group) map_put(groups, key, group = ARENA_NEW(arena, slices_t));
        vec_push(group, ((indexed_slice_t){slice}));
    }
}

// ---- health checks -----------------------------------------------------------------------------

static bool needs_health_check(const Core__ServiceSpec *spec) {
    return streq(or_empty(spec->type), "LoadBalancer") &&
           streq(or_empty(spec->externaltrafficpolicy), "Local") && spec->healthchecknodeport > 0 &&
           spec->healthchecknodeport <= UINT16_MAX;
}

// Pods, not ports: one that has two of the service's ports counts once.
static size_t count_local(const proxy_objects_t *o, const slices_t *slices) {
    map_t ips = {0};
    for (size_t s = 0; slices && s < slices->len; s++)
        for (size_t e = 0; e < slices->at[s].slice->n_endpoints; e++) {
            const Discovery__Endpoint *endpoint = slices->at[s].slice->endpoints[e];
            if (gets_traffic(endpoint->conditions, USE_READY) && endpoint->n_addresses &&
                streq(or_empty(endpoint->nodename), o->node))
                map_put(&ips, endpoint->addresses[0], (void *)endpoint);
        }
    size_t len = map_len(&ips);
    map_done(&ips);
    return len;
}

static int check_order(const void *va, const void *vb) {
    const health_check_t *a = va, *b = vb;
    return (a->port > b->port) - (a->port < b->port);
}

void proxy_view(const proxy_objects_t *o, arena_t *arena, proxy_view_t *ret_view) {
    map_t groups = {0};
    VEC(proxy_port_t) ports = {0};
    health_check_t *checks = ARENA_ARRAY(arena, health_check_t, o->services_len + 1);
    size_t checks_len = 0;
    group_slices(o, arena, &groups);
    for (size_t i = 0; i < o->services_len; i++) {
        const Core__Service *s = o->services[i];
        SUSPECT_MARK(suspect_of("proxy", &service_kind, &s->base));
        if (!cluster_ip_of(o, s, arena)) continue;
        const char *key = arena_printf(arena, "%s/%s", s->metadata->namespace_, s->metadata->name);
        const slices_t *slices = index_slices(arena, map_get(&groups, key));
        if (needs_health_check(s->spec))
            checks[checks_len++] =
                (health_check_t){s->metadata->namespace_, s->metadata->name,
                                 (uint16_t)s->spec->healthchecknodeport, count_local(o, slices)};
        bool keeps_ports = load_balancer_keeps_ports(arena, s);
        const proxy_port_t common = view_service(o, s, arena);
        for (size_t p = 0; p < s->spec->n_ports; p++)
            if (s->spec->ports[p]->port > 0 && s->spec->ports[p]->port <= UINT16_MAX)
                vec_push(&ports,
                         view_port(o, s, &common, s->spec->ports[p], keeps_ports, slices, arena));
    }
    if (ports.len) qsort(ports.at, ports.len, sizeof *ports.at, port_order);
    qsort(checks, checks_len, sizeof *checks, check_order);
    *ret_view = (proxy_view_t){.cluster_cidr = or_empty(o->cluster_cidr),
                               .service_cidr = or_empty(o->service_cidr),
                               .ports = arena_dup(arena, ports.at, ports.len * sizeof *ports.at),
                               .ports_len = ports.len,
                               .checks = checks,
                               .checks_len = checks_len,
                               .dns_ip = o->dns_ip,
                               .is_ipv6 = o->is_ipv6};
    vec_done(&ports);
    size_t at = 0;
    void *group;
    while (map_next(&groups, &at, NULL, &group)) vec_done((slices_t *)group);
    map_done(&groups);
}
