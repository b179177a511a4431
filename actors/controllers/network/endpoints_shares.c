#include "actors/controllers/network/endpoints_shares.h"
#include "actors/controllers/network/endpoints_abandoned.h"
#include "runtime/api/kinds.h"

enum {
    ENTRY_BYTES = 64, // the memory of a label or a port, without its texts
    GROWTH_DIVISOR = 100,
};

const share_limit_t endpoints_limits[ENDPOINTS_COSTS] = {
    [ENDPOINTS_COST_ENDPOINTS] = {.what = "endpoints of service ports", .max = 500000},
    [ENDPOINTS_COST_LABEL_BYTES] = {.what = "bytes of labels and ports in EndpointSlices",
                                    .max = 32 << 20},
};

typedef struct {
    share_item_t item;
    int64_t report_due_ms;
    char namespace_name[];
} endpoints_share_t;

// ---- costs --------------------------------------------------------------------------------------

static uint64_t label_bytes(const Meta__ObjectMeta *meta) {
    uint64_t bytes = 0;
    for (size_t i = 0; i < meta->n_labels; i++)
        bytes += ENTRY_BYTES + strlen(or_empty(meta->labels[i]->key)) +
                 strlen(or_empty(meta->labels[i]->value));
    return bytes;
}

static void add_slice_costs(share_item_t *item, const Meta__ObjectMeta *meta, size_t endpoints,
                            size_t ports) {
    if (!endpoints) return;
    item->costs[ENDPOINTS_COST_ENDPOINTS] += endpoints * (ports ? ports : 1);
    item->costs[ENDPOINTS_COST_LABEL_BYTES] += label_bytes(meta) + ENTRY_BYTES * ports;
}

// Its slices stay as they were made, and the mirror controller makes one for each subset.
static share_item_t costs_of_abandoned(const endpoints_view_t *view) {
    share_item_t item = shares_item_of_service(object_meta_read(&view->service->base));
    const Core__Endpoints *e = view->endpoints;
    for (size_t i = 0; e && endpoints_are_managed(&e->base) && i < e->n_subsets; i++)
        add_slice_costs(&item, e->metadata,
                        e->subsets[i]->n_addresses + e->subsets[i]->n_notreadyaddresses,
                        e->subsets[i]->n_ports);
    for (size_t i = 0; i < view->slices_len; i++)
        add_slice_costs(&item, view->slices[i]->metadata, view->slices[i]->n_endpoints,
                        view->slices[i]->n_ports);
    return item;
}

static share_item_t costs_of(const endpoints_view_t *view) {
    if (view->service && service_is_abandoned(view->service)) return costs_of_abandoned(view);
    endpoints_size_t size = endpoints_size_of(view);
    uint64_t pods = size.pods;
    if (!pods) return (share_item_t){0};
    const Meta__ObjectMeta *meta = object_meta_read(&view->service->base);
    const Core__ServiceSpec *spec = view->service->spec;
    uint64_t repeated_bytes = label_bytes(meta);
    for (size_t i = 0; i < spec->n_ports; i++)
        repeated_bytes += ENTRY_BYTES + strlen(or_empty(spec->ports[i]->name)) +
                          strlen(or_empty(spec->ports[i]->appprotocol));
    share_item_t item = shares_item_of_service(meta);
    item.costs[ENDPOINTS_COST_ENDPOINTS] = pods * (spec->n_ports ? spec->n_ports : 1);
    item.costs[ENDPOINTS_COST_LABEL_BYTES] = repeated_bytes * (size.slices - 1);
    return item;
}

static bool is_beyond_limits(const endpoints_shares_t *self) {
    for (size_t k = 0; k < ENDPOINTS_COSTS; k++)
        if (self->totals[k] > endpoints_limits[k].max) return true;
    return false;
}

static endpoints_share_t *add_share(endpoints_shares_t *self, const char *key,
                                    const char *namespace_name) {
    size_t size = strlen(namespace_name) + 1;
    endpoints_share_t *share = mem_new(sizeof *share + size);
    memcpy(share->namespace_name, namespace_name, size);
    map_put(&self->services, key, share);
    return share;
}

bool endpoints_shares_set(endpoints_shares_t *self, const char *key, const endpoints_view_t *view) {
    share_item_t now = costs_of(view);
    endpoints_share_t *share = map_get(&self->services, key);
    bool has_costs = now.costs[ENDPOINTS_COST_ENDPOINTS];
    if (!share && !has_costs) return false;
    if (!share) share = add_share(self, key, now.namespace_name);
    bool has_changed = share->item.rank != now.rank;
    for (size_t k = 0; k < ENDPOINTS_COSTS; k++) {
        uint64_t before = share->item.costs[k];
        has_changed |= now.costs[k] != before;
        self->totals[k] += now.costs[k] - before;
        if (now.costs[k] > before && !share->item.exceeded)
            self->growths[k] += now.costs[k] - before;
    }
    now.namespace_name = share->namespace_name;
    now.exceeded = share->item.exceeded;
    share->item = now;
    if (!has_costs) {
        self->losers_len -= now.exceeded != NULL;
        free(map_remove(&self->services, key));
    }
    return has_changed && (self->losers_len || is_beyond_limits(self));
}

// ---- verdicts -----------------------------------------------------------------------------------

bool endpoints_shares_must_divide(const endpoints_shares_t *self) {
    for (size_t k = 0; k < ENDPOINTS_COSTS; k++)
        if (self->totals[k] > endpoints_limits[k].max &&
            self->growths[k] > endpoints_limits[k].max / GROWTH_DIVISOR)
            return true;
    return false;
}

void endpoints_shares_divide(endpoints_shares_t *self, void (*changed)(void *arg, const char *key),
                             void *arg) {
    size_t len = map_len(&self->services);
    const char **keys = map_sorted_keys(&self->services);
    share_item_t *items = mem_new((len + 1) * sizeof *items);
    for (size_t i = 0; i < len; i++)
        items[i] = ((const endpoints_share_t *)map_get(&self->services, keys[i]))->item;
    shares_divide(items, len, endpoints_limits, ENDPOINTS_COSTS);
    memset(self->growths, 0, sizeof self->growths);
    self->losers_len = 0;
    for (size_t i = 0; i < len; i++) {
        endpoints_share_t *share = map_get(&self->services, keys[i]);
        if (!share->item.exceeded != !items[i].exceeded) changed(arg, keys[i]);
        share->item.exceeded = items[i].exceeded;
        self->losers_len += items[i].exceeded != NULL;
    }
    free(items);
    free(keys);
}

bool endpoints_shares_serves(const endpoints_shares_t *self, const char *key) {
    const endpoints_share_t *share = map_get(&self->services, key);
    return !share || !share->item.exceeded;
}

bool endpoints_shares_report(endpoints_shares_t *self, int64_t now_ms,
                             void (*report)(void *arg, const char *key, const share_limit_t *limit),
                             void *arg) {
    if (!self->losers_len) return false;
    const char **keys = map_sorted_keys(&self->services), *namespace_name = "";
    size_t in_namespace = 0;
    for (size_t i = 0; i < map_len(&self->services); i++) {
        endpoints_share_t *share = map_get(&self->services, keys[i]);
        if (!share->item.exceeded) continue;
        in_namespace = streq(namespace_name, share->namespace_name) ? in_namespace + 1 : 1;
        namespace_name = share->namespace_name;
        if (in_namespace > SHARE_EVENTS_PER_NAMESPACE || now_ms < share->report_due_ms) continue;
        share->report_due_ms = now_ms + SHARE_REPORT_AGAIN_MS;
        report(arg, keys[i], share->item.exceeded);
    }
    free(keys);
    return true;
}

void endpoints_shares_done(endpoints_shares_t *self) {
    void *share;
    for (size_t at = 0; map_next(&self->services, &at, NULL, &share);) free(share);
    map_done(&self->services);
}
