#include "actors/controllers/network/zone_hints.h"
#include "actors/controllers/nodes/nodelife_plan.h"
#include "runtime/api/kinds.h"
#include "runtime/api/values/quantity.h"

bool zone_hints_are_wanted(const Core__Service *service) {
    const char *mode =
        object_annotation(&service->base, "service.kubernetes.io/topology-aware-hints");
    if (!mode) mode = object_annotation(&service->base, "service.kubernetes.io/topology-mode");
    return mode && (streq(mode, "Auto") || streq(mode, "auto"));
}

static int64_t cpu_of(const Core__NodeStatus *status) {
    enum { CPU_MILLI_MAX = 1 << 24 }; // sums and products must not overflow
    quantity_t amount;
    for (size_t i = 0; i < status->n_allocatable; i++)
        if (streq(or_empty(status->allocatable[i]->key), "cpu") && status->allocatable[i]->value &&
            !quantity_parse(or_empty(status->allocatable[i]->value->string), &amount))
            return quantity_milli(amount) < CPU_MILLI_MAX ? quantity_milli(amount) : CPU_MILLI_MAX;
    return 0;
}

zone_share_t zone_share_of(const Core__Node *node) {
    if (!nodelife_is_ready(node) ||
        object_label(&node->base, "node-role.kubernetes.io/control-plane") ||
        object_label(&node->base, "node-role.kubernetes.io/master"))
        return (zone_share_t){0};
    return (zone_share_t){or_empty(object_label(&node->base, "topology.kubernetes.io/zone")),
                          cpu_of(node->status)};
}

// Returns `zones.len` if there is no such zone.
static size_t position_of(zone_shares_t zones, const char *name) {
    size_t at = 0;
    while (at < zones.len && !streq(zones.at[at].name, name)) at++;
    return at;
}

zone_shares_t zone_shares_of(arena_t *arena, const Core__Node *const *nodes, size_t len) {
    zone_share_t *list = ARENA_ARRAY(arena, zone_share_t, len + 1);
    zone_shares_t zones = {list, 0};
    for (size_t i = 0; i < len; i++) {
        zone_share_t share = zone_share_of(nodes[i]);
        if (!share.name) continue;
        if (!*share.name || share.cpu_milli <= 0) return (zone_shares_t){0};
        size_t at = position_of(zones, share.name);
        if (at == zones.len) list[zones.len++].name = share.name;
        list[at].cpu_milli += share.cpu_milli;
    }
    return zones;
}

// Returns the number of endpoints for each zone, or NULL if there are too few.
static size_t *quotas_of(arena_t *arena, zone_shares_t zones, size_t len) {
    enum { LOAD_MAX_PERCENT = 120 };
    size_t *quotas = ARENA_ARRAY(arena, size_t, zones.len + 1), given = 0;
    int64_t total = 0;
    for (size_t z = 0; z < zones.len; z++) total += zones.at[z].cpu_milli;
    for (size_t z = 0; z < zones.len; z++) {
        int64_t load = zones.at[z].cpu_milli * (int64_t)len * 100, most = total * LOAD_MAX_PERCENT;
        given += quotas[z] = (size_t)((load + most - 1) / most);
    }
    for (; given < len; given++) { // the rest goes where the load for each endpoint is highest
        size_t worst = 0;
        for (size_t z = 1; z < zones.len; z++)
            if (zones.at[z].cpu_milli * (int64_t)quotas[worst] >
                zones.at[worst].cpu_milli * (int64_t)quotas[z])
                worst = z;
        quotas[worst]++;
    }
    return given == len ? quotas : NULL;
}

bool zone_hints_assign(arena_t *arena, zone_shares_t zones, const char **endpoints, size_t len) {
    size_t *quotas = zones.len > 1 && len ? quotas_of(arena, zones, len) : NULL;
    if (!quotas) return false;
    for (size_t i = 0; i < len; i++) {
        if (!endpoints[i]) return false;
        size_t own = position_of(zones, endpoints[i]);
        if (quotas[own])
            quotas[own]--;
        else
            endpoints[i] = NULL;
    }
    for (size_t i = 0, z = 0; i < len; i++) {
        if (endpoints[i]) continue;
        while (!quotas[z]) z++;
        quotas[z]--;
        endpoints[i] = zones.at[z].name;
    }
    return true;
}
