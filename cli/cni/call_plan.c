#include "cli/cni/call_plan.h"
#include "runtime/base/str_list.h"

enum { MTU_DEFAULT = 1500, IPV4_BITS = 32, FIRST_POD = 2 };

static const node_t *only_item(const node_t *list) {
    return list && list->type == NODE_LIST && node_len(list) == 1 ? list->first : NULL;
}

static bool is_true(const node_t *map, const char *key) {
    return node_get(map, key) && node_get(map, key)->is_true;
}

static bool has_only(const node_t *map, const char *const *keys, size_t len) {
    for (const node_t *n = map->first; n; n = n->next)
        if (!str_list_has(keys, len, n->key)) return false;
    return true;
}

// A user may have copied the kubelet's configuration, and changed it.
static bool is_as_written(const node_t *config, const node_t *ipam, const node_t *range) {
    static const char *const keys[] = {"cniVersion",  "name",   "type",         "bridge",
                                       "isGateway",   "ipMasq", "forceAddress", "hairpinMode",
                                       "promiscMode", "mtu",    "ipam"};
    static const char *const ipam_keys[] = {"type", "dataDir", "ranges", "routes"};
    const node_t *route = only_item(node_get(ipam, "routes"));
    return node_get(range, "subnet") && node_len(range) == 1 &&
           streq(or_empty(node_get_str(route, "dst")), "0.0.0.0/0") && node_len(route) == 1 &&
           streq(or_empty(node_get_str(ipam, "type")), "host-local") &&
           has_only(config, keys, LENGTH_OF(keys)) &&
           has_only(ipam, ipam_keys, LENGTH_OF(ipam_keys)) && is_true(config, "isGateway") &&
           is_true(config, "hairpinMode") && !is_true(config, "ipMasq") &&
           !is_true(config, "promiscMode");
}

static bool read_network(arena_t *arena, const node_t *config, cni_network_t *ret) {
    const node_t *ipam = node_get(config, "ipam"), *mtu = node_get(config, "mtu");
    const node_t *range = only_item(only_item(node_get(ipam, "ranges")));
    const char *folder = node_get_str(ipam, "dataDir");
    int64_t bytes = MTU_DEFAULT;
    if ((mtu && !node_is_int(mtu, &bytes)) || !is_as_written(config, ipam, range)) return false;
    *ret = (cni_network_t){.bridge = node_get_str(config, "bridge"),
                           .leases = arena_printf(arena, "%s/troupe", or_empty(folder)),
                           .mtu = (uint32_t)bytes};
    return ret->bridge && folder && cidr_parse_v4(node_get_str(range, "subnet"), &ret->range) &&
           ret->range.bits > 0 && ret->range.bits < IPV4_BITS - 1;
}

static bool is_asked_for(const node_t *config, const char *capability) {
    const node_t *value = node_get(node_get(config, "runtimeConfig"), capability);
    return value && value->type != NODE_NULL && (value->type != NODE_LIST || value->first);
}

cni_call_t cni_call_plan(arena_t *arena, const char *plugin, const char *command,
                         const node_t *config, cni_network_t *ret) {
    const bool adds = streq(command, "ADD");
    if (!streq(or_empty(node_get_str(config, "name")), "troupe") ||
        !(adds || streq(command, "DEL")))
        return CNI_CALL_STANDARD;
    if (streq(plugin, "bridge"))
        return adds && read_network(arena, config, ret) ? CNI_CALL_CONNECT : CNI_CALL_STANDARD;
    if (is_asked_for(config, streq(plugin, "portmap") ? "portMappings" : "bandwidth"))
        return CNI_CALL_STANDARD;
    return !adds                            ? CNI_CALL_EMPTY
           : node_get(config, "prevResult") ? CNI_CALL_PASS
                                            : CNI_CALL_STANDARD;
}

ip_t cni_next_address(cidr_t range, ip_t last) {
    const ip_t first = ip_add(cidr_masked(range).ip, FIRST_POD);
    const bool has_next = cidr_contains(range, last) && ip_compare(last, first) >= 0 &&
                          cidr_contains(range, ip_add(last, 2)); // the last one is for broadcasts
    return has_next ? ip_add(last, 1) : first;
}
