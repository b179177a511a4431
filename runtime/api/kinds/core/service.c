// service - Service; its preparation and its validation fill files of their own.
#include "runtime/api/kinds/core/service.h"
#include "runtime/api/kinds/kind.h"
#include "runtime/base/str_list.h"

// ---- defaults -----------------------------------------------------------------------------------
enum { AFFINITY_SECONDS_DEFAULT = 10800 };

static bool service_is_any(const Core__ServiceSpec *spec, const char *a, const char *b,
                           const char *c) {
    const char *type = or_empty(spec->type);
    return streq(type, a) || streq(type, b) || (c && streq(type, c));
}

static void affinity_defaults(arena_t *arena, Core__ServiceSpec *spec) {
    FILL_STR(spec->sessionaffinity, "None");
    if (streq(spec->sessionaffinity, "None")) spec->sessionaffinityconfig = NULL;
    if (!streq(spec->sessionaffinity, "ClientIP")) return;
    FILL_MSG(arena, spec->sessionaffinityconfig, Core__SessionAffinityConfig,
             core__session_affinity_config__descriptor);
    Core__SessionAffinityConfig *config = spec->sessionaffinityconfig;
    FILL_MSG(arena, config->clientip, Core__ClientIPConfig, core__client_ipconfig__descriptor);
    FILL_PTR(config->clientip, timeoutseconds, AFFINITY_SECONDS_DEFAULT);
}

static bool has_target_port(const Intstr__IntOrString *v) {
    return v && (intstr_is_str(v) ? !is_empty(v->strval) : v->intval != 0);
}

static void service_defaults(arena_t *arena, ProtobufCMessage *obj) {
    Core__Service *service = (Core__Service *)obj;
    object_meta(arena, obj);
    FILL_MSG(arena, service->spec, Core__ServiceSpec, core__service_spec__descriptor);
    FILL_MSG(arena, service->status, Core__ServiceStatus, core__service_status__descriptor);
    Core__ServiceSpec *spec = service->spec;
    affinity_defaults(arena, spec);
    FILL_STR(spec->type, "ClusterIP");
    for (size_t i = 0; i < spec->n_ports; i++) {
        Core__ServicePort *port = spec->ports[i];
        FILL_STR(port->protocol, "TCP");
        if (!has_target_port(port->targetport)) port->targetport = intstr_int(arena, port->port);
    }
    bool external = service_is_any(spec, "NodePort", "LoadBalancer", NULL) ||
                    (streq(spec->type, "ClusterIP") && spec->n_externalips > 0);
    if (external) FILL_STR(spec->externaltrafficpolicy, "Cluster");
    if (service_is_any(spec, "ClusterIP", "NodePort", "LoadBalancer"))
        FILL_STR(spec->internaltrafficpolicy, "Cluster");
    if (!streq(spec->type, "LoadBalancer")) return;
    FILL_PTR(spec, allocateloadbalancernodeports, true);
    const Core__LoadBalancerStatus *balancer = service->status->loadbalancer;
    for (size_t i = 0; balancer && i < balancer->n_ingress; i++)
        if (!is_empty(balancer->ingress[i]->ip)) FILL_STR_PTR(balancer->ingress[i]->ipmode, "VIP");
}

// ---- columns ------------------------------------------------------------------------------------
CELL(service_type, Core__Service) { return o->spec ? o->spec->type : NULL; }

CELL(service_cluster_ip, Core__Service) {
    if (!o->spec) return "<none>";
    if (o->spec->n_clusterips) return or_none(o->spec->clusterips[0]);
    return or_none(o->spec->clusterip);
}

// Where a load balancer lets traffic in, each once and sorted; "" when it has not said yet.
static const char *balancer_text(arena_t *a, const Core__Service *service) {
    const Core__LoadBalancerStatus *balancer =
        service->status ? service->status->loadbalancer : NULL;
    if (!balancer || !balancer->n_ingress) return "";
    const char **at = ARENA_ARRAY(a, const char *, balancer->n_ingress);
    size_t len = 0, unique = 0;
    for (size_t i = 0; i < balancer->n_ingress; i++) {
        const Core__LoadBalancerIngress *in = balancer->ingress[i];
        const char *text = is_empty(in->ip) ? or_empty(in->hostname) : in->ip;
        if (*text) at[len++] = text;
    }
    str_list_sort(at, len);
    for (size_t i = 0; i < len; i++)
        if (!unique || !streq(at[unique - 1], at[i])) at[unique++] = at[i];
    return cell_joined(a, at, unique);
}

CELL(service_external_ip, Core__Service) {
    const Core__ServiceSpec *spec = o->spec;
    if (!spec) return "<unknown>";
    const char *type = or_empty(spec->type);
    if (streq(type, "ExternalName")) return or_empty(spec->externalname);
    bool balanced = streq(type, "LoadBalancer");
    if (!balanced && !streq(type, "ClusterIP") && !streq(type, "NodePort")) return "<unknown>";
    const char *given = cell_joined(a, spec->externalips, spec->n_externalips);
    if (!balanced) return or_none(given);
    const char *in = balancer_text(a, o);
    if (*in && *given) return arena_printf(a, "%s,%s", in, given);
    if (*in || *given) return *in ? in : given;
    return "<pending>";
}

CELL(service_ports, Core__Service) {
    text_t out = {.arena = a};
    for (size_t i = 0; o->spec && i < o->spec->n_ports; i++) {
        const Core__ServicePort *port = o->spec->ports[i];
        text_addf(&out, "%s%d", i ? "," : "", port->port);
        if (port->nodeport) text_addf(&out, ":%d", port->nodeport);
        text_addf(&out, "/%s", or_empty(port->protocol));
    }
    return or_none(text_str(&out));
}

CELL(service_selector, Core__Service) {
    return o->spec ? cell_entries(a, o->spec->selector, o->spec->n_selector) : "<none>";
}

static const column_t service_columns[] = {
    COLUMN_NAME,
    {"Type", "How the service is exposed.", 0, service_type},
    {"Cluster-IP", "The service's address inside the cluster.", 0, service_cluster_ip},
    {"External-IP", "Addresses from outside of the cluster.", 0, service_external_ip},
    {"Port(s)", "Ports, with their node ports.", 0, service_ports},
    COLUMN_AGE,
    {"Selector", "Labels of the pods behind the service.", 1, service_selector},
    COLUMNS_END,
};

// ---- description --------------------------------------------------------------------------------
// The addresses behind one port of the service, by the port's name.
static const char *endpoints_text(const page_t *page, const char *port_name) {
    const Core__Endpoints *endpoints = page->extra->endpoints;
    text_t out = {.arena = page->arena};
    size_t count = 0;
    for (size_t i = 0; endpoints && i < endpoints->n_subsets; i++) {
        const Core__EndpointSubset *subset = endpoints->subsets[i];
        for (size_t p = 0; p < subset->n_ports; p++) {
            if (!streq(or_empty(subset->ports[p]->name), port_name)) continue;
            for (size_t a = 0; a < subset->n_addresses; a++) {
                const char *ip = or_empty(subset->addresses[a]->ip);
                if (count++ >= LISTED_MAX) continue;
                text_addf(&out, strchr(ip, ':') ? "%s[%s]:%d" : "%s%s:%d", count > 1 ? "," : "", ip,
                          subset->ports[p]->port);
            }
        }
    }
    if (count > LISTED_MAX) text_addf(&out, " + %zu more...", count - LISTED_MAX);
    return or_none(text_str(&out));
}

static void add_port(page_t *page, const Core__ServicePort *port) {
    const char *name = is_empty(port->name) ? "<unset>" : port->name;
    const char *protocol = or_empty(port->protocol);
    page_add(page, 0, "Port:\t%s\t%d/%s\n", name, port->port, protocol);
    page_add(page, 0, "TargetPort:\t%s/%s\n", intstr_text(page->arena, port->targetport), protocol);
    if (port->nodeport) page_add(page, 0, "NodePort:\t%s\t%d/%s\n", name, port->nodeport, protocol);
    page_add(page, 0, "Endpoints:\t%s\n", endpoints_text(page, or_empty(port->name)));
}

static void add_addresses(page_t *page, const Core__Service *service) {
    const Core__ServiceSpec *spec = service->spec;
    if (!is_empty(spec->ipfamilypolicy))
        page_add(page, 0, "IP Family Policy:\t%s\n", spec->ipfamilypolicy);
    page_add(page, 0, "IP Families:\t%s\n",
             or_none(page_joined(page, spec->ipfamilies, spec->n_ipfamilies, ",")));
    page_add(page, 0, "IP:\t%s\n", or_empty(spec->clusterip));
    page_add(page, 0, "IPs:\t%s\n",
             or_none(page_joined(page, spec->clusterips, spec->n_clusterips, ",")));
    if (spec->n_externalips)
        page_add(page, 0, "External IPs:\t%s\n",
                 page_joined(page, spec->externalips, spec->n_externalips, ","));
    if (!is_empty(spec->loadbalancerip))
        page_add(page, 0, "Desired LoadBalancer IP:\t%s\n", spec->loadbalancerip);
    if (!is_empty(spec->externalname))
        page_add(page, 0, "External Name:\t%s\n", spec->externalname);
    const Core__LoadBalancerStatus *balancer =
        service->status ? service->status->loadbalancer : NULL;
    for (size_t i = 0; balancer && i < balancer->n_ingress; i++)
        page_add(page, 0, "%s\t%s\n", i ? "" : "LoadBalancer Ingress:",
                 is_empty(balancer->ingress[i]->ip) ? or_empty(balancer->ingress[i]->hostname)
                                                    : balancer->ingress[i]->ip);
}

static void describe_service(page_t *page, const ProtobufCMessage *obj) {
    static const Core__ServiceSpec no_spec = {.base.descriptor = &core__service_spec__descriptor};
    Core__Service whole = *(const Core__Service *)obj;
    if (!whole.spec) whole.spec = (Core__ServiceSpec *)&no_spec;
    const Core__ServiceSpec *spec = whole.spec;
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    page_head(page, obj);
    page_labels(page, "Labels", meta->labels, meta->n_labels);
    page_annotations(page, "Annotations", meta);
    text_t selector = {.arena = page->arena};
    for (size_t i = 0; i < spec->n_selector; i++)
        text_addf(&selector, "%s%s=%s", i ? "," : "", or_empty(spec->selector[i]->key),
                  or_empty(spec->selector[i]->value));
    page_add(page, 0, "Selector:\t%s\n", or_none(text_str(&selector)));
    page_add(page, 0, "Type:\t%s\n", or_empty(spec->type));
    add_addresses(page, &whole);
    for (size_t i = 0; i < spec->n_ports; i++) add_port(page, spec->ports[i]);
    page_add(page, 0, "Session Affinity:\t%s\n", or_empty(spec->sessionaffinity));
    if (!is_empty(spec->externaltrafficpolicy))
        page_add(page, 0, "External Traffic Policy:\t%s\n", spec->externaltrafficpolicy);
    if (!is_empty(spec->internaltrafficpolicy))
        page_add(page, 0, "Internal Traffic Policy:\t%s\n", spec->internaltrafficpolicy);
    if (spec->healthchecknodeport)
        page_add(page, 0, "HealthCheck NodePort:\t%d\n", spec->healthchecknodeport);
    if (spec->n_loadbalancersourceranges)
        page_add(page, 0, "LoadBalancer Source Ranges:\t%s\n",
                 page_joined(page, spec->loadbalancersourceranges, spec->n_loadbalancersourceranges,
                             ","));
    page_events(page);
}

// ---- the row ------------------------------------------------------------------------------------
static void service_warn(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                         warnings_t *warnings) {
    const Core__ServiceSpec *spec = ((const Core__Service *)obj)->spec;
    if (!spec) return;
    const bool is_name = streq(or_empty(spec->type), "ExternalName");
    const bool is_headless = streq(or_empty(spec->clusterip), "None");
    if (!is_empty(spec->externalname) && !is_name)
        warnings_add(warnings,
                     "spec.externalName is ignored when spec.type is not \"ExternalName\"");
    if (spec->n_externalips)
        warnings_add(warnings, "spec.externalIPs is %s",
                     is_name ? "ignored when spec.type is \"ExternalName\""
                     : is_headless
                         ? "ignored for headless services"
                         : "deprecated and may no longer be implemented in some clusters");
    if (streq(or_empty(spec->trafficdistribution), "PreferClose"))
        warnings_add(warnings, "spec.trafficDistribution: \"PreferClose\" is deprecated; use "
                               "\"PreferSameZone\"");
}

static const subresource_t service_subresources[] = {
    {.name = "proxy", .verbs = PROXY_VERBS, .is_stream = true, .options = "ServiceProxyOptions"},
    {.name = "status", .verbs = STATUS_VERBS},
    {0},
};

const kind_t service_kind = {
    .group = "",
    .version = "v1",
    .name = "Service",
    .plural = "services",
    .singular = "service",
    .short_names = "svc",
    .categories = "all",
    .verbs = ALL_VERBS,
    .namespaced = true,
    .strategy = WITH_STATUS | STRATEGY_CREATE_ON_UPDATE | STRATEGY_RETURNS_DELETED,
    .type = &core__service__descriptor,
    .list_type = &core__service_list__descriptor,
    .storage_prefix = "services",
    .subresources = service_subresources,
    .pod_selector = ".spec.selector",
    .defaults = service_defaults,
    .prepare_create = service_prepare_create,
    .prepare_update = service_prepare_update,
    .prepare_status = keep_spec,
    .selectable_fields = "spec.clusterIP spec.type",
    .columns = service_columns,
    .validate = service_validate,
    .warn = service_warn,
    .validate_status = service_validate_status,
    .describe = describe_service,
};
