// external_ips - keeps the externalIPs of a tenant's Service away from the cluster's own addresses
// and ports. Every node would send that traffic to the tenant's pods, also its link to the masters.
//
// A user who may write the status of Services can claim any address anyway, and is not limited.
#include "actors/apiserver/admission/plugins.h"
#include "actors/apiserver/decision/cluster_ports.h"
#include "actors/shared/network/api_address.h"
#include "actors/shared/network/cluster_ranges.h"
#include "k8s/networking_v1.pb-c.h"
#include "runtime/api/helpers/network_settings.h"

static bool has_same_addresses(const Core__ServiceSpec *spec, const Core__ServiceSpec *old) {
    if (!old || spec->n_externalips != old->n_externalips || spec->n_ports != old->n_ports)
        return false;
    for (size_t i = 0; i < spec->n_externalips; i++)
        if (!streq(spec->externalips[i], old->externalips[i])) return false;
    for (size_t i = 0; i < spec->n_ports; i++)
        if (spec->ports[i]->port != old->ports[i]->port) return false;
    return true;
}

static bool is_cluster_port(const alloc_ranges_t *ranges, int32_t port) {
    return cluster_ports_have(port) || (port >= ranges->port_first && port <= ranges->port_last);
}

typedef struct {
    cidr_t *at;
    size_t len;
} cluster_cidrs_t;

static void add_range(cluster_cidrs_t *all, const char *text) {
    if (cidr_parse_sloppy(text, &all->at[all->len])) all->len++;
}

// Returns the ranges of pods and Services. A ServiceCIDR that is being deleted still has Services.
static cluster_cidrs_t find_cluster_ranges(const deciding_t *d) {
    enum { FIXED_RANGES = 5, FAMILIES = 2 };
    found_t further = decide_list(d, &servicecidr_kind, "");
    network_settings_t settings = network_settings_of(
        decide_find(d, &configmap_kind, NETWORK_SETTINGS_NAMESPACE, NETWORK_SETTINGS_NAME));
    cluster_cidrs_t all = {
        .at = ARENA_ARRAY(d->arena, cidr_t, FIXED_RANGES + FAMILIES * further.len)};
    all.at[all.len++] = d->world->ranges.services;
    if (settings.pod_range_ipv6.bits) all.at[all.len++] = settings.pod_range_ipv6;
    if (settings.service_range_ipv6.bits) all.at[all.len++] = settings.service_range_ipv6;
    add_range(&all, CLUSTER_POD_RANGE_IPV6);
    add_range(&all, cluster_pod_range(CLUSTER_POD_RANGE,
                                      decide_find(d, &service_kind, "default", "kubernetes")));
    for (size_t i = 0; i < further.len; i++) {
        const Networking__ServiceCIDR *one = (const Networking__ServiceCIDR *)further.at[i];
        for (size_t k = 0; one->spec && k < one->spec->n_cidrs && k < FAMILIES; k++)
            add_range(&all, one->spec->cidrs[k]);
    }
    return all;
}

static bool is_cluster_address(const cluster_cidrs_t *ranges, ip_t ip) {
    for (size_t i = 0; i < ranges->len; i++)
        if (cidr_contains(ranges->at[i], ip)) return true;
    return false;
}

static bool has_port(const Core__ServiceSpec *spec, long port) {
    for (size_t i = 0; i < spec->n_ports; i++)
        if (spec->ports[i]->port == port) return true;
    return false;
}

static bool has_address(const Core__ServiceSpec *spec, const char *address) {
    const ip_t ip = ip_parse(address);
    for (size_t i = 0; ip.family && i < spec->n_externalips; i++)
        if (!ip_compare(ip_parse_sloppy(spec->externalips[i]), ip)) return true;
    return false;
}

// Returns the "ADDRESS:PORT" of the API that the Service would take, or NULL. A port that
// gateway.yaml sets, such as 443, stays free at other addresses.
static const char *find_taken_gateway(const deciding_t *d, const Core__ServiceSpec *spec) {
    const char *common =
        api_address_of(decide_find(d, &configmap_kind, API_ADDRESS_NAMESPACE, API_ADDRESS_NAME))
            .host;
    for (const char **gateway = cluster_ports_list_gateways(d); *gateway; gateway++) {
        const char *holder = *gateway, *colon = strrchr(holder, ':');
        if (!has_port(spec, strtol(colon + 1, NULL, 10))) continue;
        if (has_address(spec, arena_strndup(d->arena, holder, (size_t)(colon - holder))))
            return holder;
        if (has_address(spec, common)) return arena_printf(d->arena, "%s%s", common, colon);
    }
    return NULL;
}

bool external_ips_validate(deciding_t *d) {
    bool is_written = d->change == CHANGE_CREATE || d->change == CHANGE_UPDATE;
    if (!is_written || d->r->stored != &service_kind) return true;
    const Core__ServiceSpec *spec = ((const Core__Service *)d->obj)->spec;
    const Core__ServiceSpec *old = d->old ? ((const Core__Service *)d->old)->spec : NULL;
    if (!spec || !spec->n_externalips || has_same_addresses(spec, old) || cluster_ports_may_take(d))
        return true;
    const cluster_cidrs_t ranges = find_cluster_ranges(d);
    const char *taken = NULL;
    for (size_t i = 0; !taken && i < spec->n_ports; i++)
        if (is_cluster_port(&d->world->ranges, spec->ports[i]->port))
            taken = arena_printf(d->arena, "port %d", spec->ports[i]->port);
    for (size_t i = 0; !taken && i < spec->n_externalips; i++)
        if (is_cluster_address(&ranges, ip_parse_sloppy(spec->externalips[i])))
            taken = arena_printf(d->arena, "the address %s", spec->externalips[i]);
    if (!taken) taken = find_taken_gateway(d, spec);
    return !taken || plugin_forbid(d, arena_printf(d->arena,
                                                   "externalIPs: the cluster uses %s; that needs "
                                                   "the right to patch services/status",
                                                   taken));
}
