#include "actors/shared/network/network_follow.h"

informer_spec_t network_follow_spec(uint64_t tag) {
    return (informer_spec_t){.kind = &configmap_kind,
                             .namespace_ = NETWORK_SETTINGS_NAMESPACE,
                             .field_selector = "metadata.name=" NETWORK_SETTINGS_NAME,
                             .tag = tag,
                             .shared = true};
}

static const Core__ConfigMap *map_of(const informer_t *informer) {
    const record_t *record =
        informer_get(informer, NETWORK_SETTINGS_NAMESPACE, NETWORK_SETTINGS_NAME);
    return record ? RECORD_AS(Core__ConfigMap, record) : NULL;
}

network_settings_t network_follow_settings(const informer_t *informer) {
    return network_settings_of(map_of(informer));
}

network_settings_t network_follow_held(network_held_t *held, const informer_t *informer) {
    const Core__ConfigMap *map = map_of(informer);
    held->settings =
        held->has_seen_map ? network_settings_over(held->settings, map) : network_settings_of(map);
    held->has_seen_map |= map != NULL;
    return held->settings;
}
