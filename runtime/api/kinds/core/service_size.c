#include "runtime/api/kinds/core/service_size.h"
#include "runtime/api/kinds/core/service_ranges.h"

// A load balancer has at least one: it waits for it, or it uses the node's own address.
static uint64_t count_balancer_addresses(const Core__Service *service) {
    if (!streq(or_empty(service->spec->type), "LoadBalancer")) return 0;
    const Core__LoadBalancerStatus *status = service->status ? service->status->loadbalancer : NULL;
    uint64_t count = 0;
    for (size_t i = 0; status && i < status->n_ingress; i++)
        count += !streq(or_empty(status->ingress[i]->ipmode), "Proxy");
    return count ? count : 1;
}

service_size_t service_size_of(arena_t *arena, const Core__Service *service) {
    const Core__ServiceSpec *spec = service->spec;
    if (!spec || streq(or_empty(spec->clusterip), "None")) return (service_size_t){0};
    uint64_t balancers = count_balancer_addresses(service);
    uint64_t ranges = service_ranges_of(arena, service).len;
    uint64_t addresses = spec->n_externalips + balancers;
    return (service_size_t){.addresses = addresses,
                            .address_rules = spec->n_ports * (addresses + balancers * ranges),
                            .range_lists = ranges ? spec->n_ports * balancers : 0};
}
