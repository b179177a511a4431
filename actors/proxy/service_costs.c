#include "actors/proxy/service_costs.h"
#include "actors/proxy/view.h"
#include "runtime/api/kinds.h"
#include "runtime/api/kinds/core/service_size.h"

enum {
    ADDRESS_ENDPOINTS_MAX = 250000,
    NFT_RULES_MAX = 50000,
    IPTABLES_CHAINS_MAX = 100000, // iptables-restore must write them within its timeout
    AFFINITY_CHAINS = 20,         // the kernel searches all its lists of clients for each new one
    RANGE_LIST_RULES = 25, // such a rule has a set; the time for sets grows with their square
};

const share_limit_t service_limits[SERVICE_COSTS] = {
    [SERVICE_COST_PORTS] = {.what = "service ports", .max = PROXY_PORTS_MAX},
    [SERVICE_COST_ENDPOINTS] = {.what = "endpoints of service ports", .max = PROXY_ENDPOINTS_MAX},
    [SERVICE_COST_ADDRESS_RULES] = {.what = "rules for external addresses and source ranges",
                                    .max = SERVICE_ADDRESS_RULES_MAX},
    [SERVICE_COST_ADDRESS_ENDPOINTS] = {.what = "endpoints of external addresses",
                                        .max = ADDRESS_ENDPOINTS_MAX},
    [SERVICE_COST_NFT_RULES] = {.what = "nftables rules for session affinity and source ranges",
                                .max = NFT_RULES_MAX},
    [SERVICE_COST_IPTABLES_CHAINS] = {.what = "iptables chains for service ports and endpoints",
                                      .max = IPTABLES_CHAINS_MAX},
};

static uint64_t count_endpoints(const Core__ServiceSpec *spec,
                                const Discovery__EndpointSlice *const *slices, size_t len) {
    uint64_t v4 = 0, v6 = 0;
    for (size_t i = 0; i < len; i++) {
        uint64_t ports = slices[i]->n_ports < spec->n_ports ? slices[i]->n_ports : spec->n_ports;
        if (streq(or_empty(slices[i]->addresstype), "IPv4")) v4 += ports * slices[i]->n_endpoints;
        if (streq(or_empty(slices[i]->addresstype), "IPv6")) v6 += ports * slices[i]->n_endpoints;
    }
    return v4 > v6 ? v4 : v6;
}

static bool is_sticky(const Core__ServiceSpec *spec) {
    return streq(or_empty(spec->sessionaffinity), "ClientIP");
}

// Each endpoint has two rules for each way to it. The policy Local doubles the external ways.
static uint64_t count_affinity_rules(const Core__ServiceSpec *spec, uint64_t addresses,
                                     uint64_t endpoints) {
    if (!is_sticky(spec)) return 0;
    bool has_node_port = false;
    for (size_t i = 0; i < spec->n_ports; i++) has_node_port |= spec->ports[i]->nodeport != 0;
    uint64_t external = addresses + has_node_port;
    if (streq(or_empty(spec->externaltrafficpolicy), "Local")) external *= 2;
    return 2 * endpoints * (1 + external);
}

share_item_t service_costs_of(arena_t *arena, const Core__Service *service,
                              const Discovery__EndpointSlice *const *slices, size_t slices_len,
                              bool uses_nftables) {
    share_item_t item = shares_item_of_service(object_meta_read(&service->base));
    if (!proxy_view_has_rules(service)) return item;
    service_size_t size = service_size_of(arena, service);
    uint64_t endpoints = count_endpoints(service->spec, slices, slices_len);
    item.costs[SERVICE_COST_PORTS] = service->spec->n_ports;
    item.costs[SERVICE_COST_ENDPOINTS] = endpoints;
    item.costs[SERVICE_COST_ADDRESS_RULES] = size.address_rules;
    item.costs[SERVICE_COST_ADDRESS_ENDPOINTS] = size.addresses * endpoints;
    if (uses_nftables)
        item.costs[SERVICE_COST_NFT_RULES] =
            RANGE_LIST_RULES * size.range_lists +
            count_affinity_rules(service->spec, size.addresses, endpoints);
    else
        item.costs[SERVICE_COST_IPTABLES_CHAINS] =
            service->spec->n_ports + endpoints * (is_sticky(service->spec) ? AFFINITY_CHAINS : 1);
    return item;
}

uint64_t service_costs_weigh(arena_t *arena, const Core__Service *service,
                             const Discovery__EndpointSlice *const *slices, size_t slices_len) {
    share_item_t item = service_costs_of(arena, service, slices, slices_len, false);
    return item.costs[SERVICE_COST_IPTABLES_CHAINS] + item.costs[SERVICE_COST_ADDRESS_RULES];
}
