#include "runtime/api/helpers/ingress_costs.h"
#include "runtime/api/kinds.h"
#include "runtime/base/map.h"

// HAProxy needs 8 KiB for a backend.
const share_limit_t ingress_limits[INGRESS_COSTS] = {
    [INGRESS_COST_ENTRIES] = {.what = "paths and hosts", .max = 50000},
    [INGRESS_COST_BYTES] = {.what = "bytes of paths and hosts", .max = 4 << 20},
    [INGRESS_COST_BACKENDS] = {.what = "backends", .max = 10000},
};

static void add_entries(share_item_t *item, uint64_t len, uint64_t bytes) {
    item->costs[INGRESS_COST_ENTRIES] += len;
    item->costs[INGRESS_COST_BYTES] += bytes;
}

// The key is no hash: a tenant could choose names with the same one, and pay for one backend.
static void note_backend(map_t *backends, const Networking__IngressBackend *backend) {
    const Networking__IngressServiceBackend *to = backend ? backend->service : NULL;
    if (!to || !to->port) return;
    char *key CLEANUP(free_charp) =
        str_printf("%s %s %d", or_empty(to->name), or_empty(to->port->name), to->port->number);
    map_put(backends, key, backends);
}

share_item_t ingress_costs_of(const Networking__Ingress *ingress) {
    const Networking__IngressSpec *spec = ingress->spec;
    share_item_t item = shares_item_of(object_meta_read(&ingress->base));
    if (!spec) return item;
    CLEANUP(map_done) map_t backends = {0};
    uint64_t rules_len = spec->n_rules ? spec->n_rules : 1, hosts_bytes = 0;
    note_backend(&backends, spec->defaultbackend);
    for (size_t i = 0; i < spec->n_rules; i++) {
        const Networking__IngressRuleValue *value = spec->rules[i]->ingressrulevalue;
        size_t host_bytes = strlen(or_empty(spec->rules[i]->host));
        hosts_bytes += host_bytes;
        for (size_t k = 0; value && value->http && k < value->http->n_paths; k++) {
            const Networking__HTTPIngressPath *path = value->http->paths[k];
            add_entries(&item, 1, host_bytes + strlen(or_empty(path->path)));
            note_backend(&backends, path->backend);
        }
    }
    add_entries(&item, rules_len, hosts_bytes);
    for (size_t i = 0; i < spec->n_tls; i++) {
        if (!spec->tls[i]->n_hosts) add_entries(&item, rules_len, hosts_bytes);
        for (size_t k = 0; k < spec->tls[i]->n_hosts; k++)
            add_entries(&item, 1, strlen(or_empty(spec->tls[i]->hosts[k])));
    }
    item.costs[INGRESS_COST_BACKENDS] = map_len(&backends);
    return item;
}
