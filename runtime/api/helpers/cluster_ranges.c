#include "runtime/api/helpers/cluster_ranges.h"
#include "runtime/api/kinds.h"
#include "runtime/format/ip.h"

static const char *choose(const char *configured, const char *usual, const Core__Service *service,
                          const char *key) {
    if (!service || !configured || !streq(configured, usual)) return configured;
    const char *published = or_empty(object_annotation(&service->base, key));
    cidr_t range;
    // The text becomes a part of iptables rules, so it must have nothing but the range.
    bool is_valid =
        !published[strspn(published, "0123456789./")] && cidr_parse_v4(published, &range);
    return is_valid ? published : configured;
}

const char *cluster_pod_range(const char *configured, const Core__Service *kubernetes) {
    return choose(configured, CLUSTER_POD_RANGE, kubernetes, CLUSTER_POD_RANGE_KEY);
}

const char *cluster_service_range(const char *configured, const Core__Service *kubernetes) {
    return choose(configured, CLUSTER_SERVICE_RANGE, kubernetes, CLUSTER_SERVICE_RANGE_KEY);
}
