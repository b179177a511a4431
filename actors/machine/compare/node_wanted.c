#include "actors/machine/compare/node_wanted.h"
#include "actors/machine/compare/ingress_facts.h"
#include "actors/machine/compare/name_facts.h"
#include "actors/machine/compare/pod_facts.h"
#include "actors/machine/compare/policy_facts.h"
#include "actors/machine/compare/route_facts.h"
#include "actors/machine/compare/service_facts.h"
#include "actors/proxy/routes.h"
#include "actors/shared/network/cluster_ranges.h"

// ---- the cluster --------------------------------------------------------------------------------
const char *wanted_key_of(arena_t *arena, const ProtobufCMessage *object) {
    const Meta__ObjectMeta *meta = object_meta_read(object);
    return arena_printf(arena, "%s/%s", or_empty(meta->namespace_), or_empty(meta->name));
}

void wanted_world_index(wanted_world_t *world) {
    CLEANUP(arena_done) arena_t arena = {0};
    world->settings = network_settings_of(wanted_world_system_map(world, NETWORK_SETTINGS_NAME));
    for (size_t i = 0; i < world->services.len; i++)
        map_put(&world->services_by_key, wanted_key_of(&arena, world->services.at[i]),
                world->services.at[i]);
    for (size_t i = 0; i < world->slices.len; i++) {
        const Discovery__EndpointSlice *slice = (const void *)world->slices.at[i];
        const char *service = object_label(&slice->base, "kubernetes.io/service-name");
        if (!service) continue;
        const char *key = arena_printf(&arena, "%s/%s", slice->metadata->namespace_, service);
        wanted_slices_t *slices = map_get(&world->slices_by_service, key);
        if (!slices) map_put(&world->slices_by_service, key, slices = NEW(wanted_slices_t));
        vec_push(slices, slice);
    }
}

void wanted_world_done(wanted_world_t *world) {
    void *slices;
    for (size_t at = 0; map_next(&world->slices_by_service, &at, NULL, &slices);) {
        vec_done((wanted_slices_t *)slices);
        free(slices);
    }
    map_done(&world->slices_by_service);
    map_done(&world->services_by_key);
}

const Core__Service *wanted_world_service(const wanted_world_t *world, const char *key) {
    return map_get(&world->services_by_key, key);
}

wanted_slices_t wanted_world_slices(const wanted_world_t *world, const char *service_key) {
    const wanted_slices_t *slices = map_get(&world->slices_by_service, service_key);
    return slices ? *slices : (wanted_slices_t){0};
}

const Core__ConfigMap *wanted_world_system_map(const wanted_world_t *world, const char *name) {
    for (size_t i = 0; i < world->system_maps.len; i++)
        if (streq(object_meta_read(world->system_maps.at[i])->name, name))
            return (const Core__ConfigMap *)world->system_maps.at[i];
    return NULL;
}

// ---- the node -----------------------------------------------------------------------------------
const char *node_wanted_ip(const node_wanted_t *w, ip_family_t family) {
    const char *configured = state_facts_given(w->real, GIVEN_NODE_IP);
    if (ip_parse(configured).family == family) return configured;
    return ip_print(w->wanted->arena, routes_node_of(w->node).ips[family]);
}

// `first` is the cluster's range of its first family, and `ipv6` that of dual stack.
static const char *range_in(const node_wanted_t *w, ip_family_t family, const char *first,
                            cidr_t ipv6) {
    if (cidr_parse_family(first) == family) return first;
    return family == IP_V6 && ipv6.bits ? cidr_print(w->wanted->arena, ipv6) : "";
}

const char *node_wanted_pod_range(const node_wanted_t *w, ip_family_t family) {
    const char *first = cluster_pod_range(or_empty(state_facts_given(w->real, GIVEN_POD_RANGE)),
                                          wanted_world_service(w->world, "default/kubernetes"));
    return range_in(w, family, first, w->world->settings.pod_range_ipv6);
}

const char *node_wanted_service_range(const node_wanted_t *w, ip_family_t family) {
    const char *first =
        cluster_service_range(or_empty(state_facts_given(w->real, GIVEN_SERVICE_RANGE)),
                              wanted_world_service(w->world, "default/kubernetes"));
    return range_in(w, family, first, w->world->settings.service_range_ipv6);
}

const char *node_wanted_dns_ip(const node_wanted_t *w) {
    const Core__Service *dns = wanted_world_service(w->world, "kube-system/kube-dns");
    if (!dns || !dns->spec || dns->spec->n_selector || !state_facts_given(w->real, GIVEN_DNS))
        return NULL;
    return ip_parse(dns->spec->clusterip).family ? dns->spec->clusterip : NULL;
}

// The jumps to KUBE-FIREWALL stay with any proxy.
static void accept_localnet_guard(const node_wanted_t *w) {
    static const char *const keys[] = {"iptables chain INPUT of table filter",
                                       "iptables chain OUTPUT of table filter",
                                       "ip6tables chain INPUT of table filter",
                                       "ip6tables chain OUTPUT of table filter"};
    for (size_t i = 0; i < LENGTH_OF(keys); i++)
        state_facts_accept(w->wanted, w->real, FACTS_SERVICES, keys[i]);
}

void node_wanted_add(const node_wanted_t *w) {
    pod_facts_want(w);
    name_facts_want(w);
    if (!state_facts_given(w->real, GIVEN_POD_RANGE)) return;
    if (w->world->settings.service_mode != SERVICE_MODE_OFF)
        service_facts_want(w);
    else
        accept_localnet_guard(w);
    policy_facts_want(w);
    route_facts_want(w);
    ingress_facts_want(w);
}
