#include "actors/shared/network/cluster_ranges.h"
#include "runtime/api/kinds.h"

static const char *choose(const char *configured, const char *usual, const char *usual_ipv6,
                          const Core__Service *service, const char *key) {
    if (!service || !configured || !(streq(configured, usual) || streq(configured, usual_ipv6)))
        return configured;
    const char *published = or_empty(object_annotation(&service->base, key));
    // The text becomes a part of iptables rules, so it must have nothing but the range.
    if (!published[strspn(published, "0123456789abcdef:./")] && cidr_parse_family(published))
        return published;
    return service->spec && ip_is_v6(service->spec->clusterip) ? usual_ipv6 : usual;
}

const char *cluster_pod_range(const char *configured, const Core__Service *kubernetes) {
    return choose(configured, CLUSTER_POD_RANGE, CLUSTER_POD_RANGE_IPV6, kubernetes,
                  CLUSTER_POD_RANGE_KEY);
}

const char *cluster_service_range(const char *configured, const Core__Service *kubernetes) {
    return choose(configured, CLUSTER_SERVICE_RANGE, CLUSTER_SERVICE_RANGE_IPV6, kubernetes,
                  CLUSTER_SERVICE_RANGE_KEY);
}

bool cluster_lacks_a_range(const Core__Service *was, const Core__Service *is) {
    static const char *const keys[] = {CLUSTER_POD_RANGE_KEY, CLUSTER_SERVICE_RANGE_KEY};
    for (size_t i = 0; was && i < LENGTH_OF(keys); i++)
        if (object_annotation(&was->base, keys[i]) && !object_annotation(&is->base, keys[i]))
            return true;
    return false;
}

int cluster_node_bits(cidr_t pod_range, int64_t configured) {
    enum { PARTS_BITS_USUAL = 8, PARTS_BITS_MAX = 16, HOST_BITS_MIN = 2, IPV6_NETWORK_BITS = 64 };
    int64_t bits = configured, most = pod_range.bits + PARTS_BITS_MAX;
    if (pod_range.ip.family == IP_V6 && configured == CLUSTER_NODE_BITS) {
        int64_t least = pod_range.bits + PARTS_BITS_USUAL;
        bits = most < IPV6_NETWORK_BITS    ? most
               : least > IPV6_NETWORK_BITS ? least
                                           : IPV6_NETWORK_BITS;
    }
    bool has_hosts = bits + HOST_BITS_MIN <= 8 * (int64_t)ip_len(pod_range.ip);
    return bits > pod_range.bits && bits <= most && has_hosts ? (int)bits : 0;
}
