#include "runtime/client/network_follow.h"

informer_spec_t network_follow_spec(uint64_t tag) {
    return (informer_spec_t){.kind = &configmap_kind,
                             .namespace_ = NETWORK_SETTINGS_NAMESPACE,
                             .field_selector = "metadata.name=" NETWORK_SETTINGS_NAME,
                             .tag = tag,
                             .shared = true};
}

bool network_follow_is_known(const informer_t *informer) {
    return informer_is_synced(informer) || informer_is_refused(informer);
}

network_settings_t network_follow_settings(const informer_t *informer) {
    const record_t *record =
        informer_get(informer, NETWORK_SETTINGS_NAMESPACE, NETWORK_SETTINGS_NAME);
    return network_settings_of(record ? RECORD_AS(Core__ConfigMap, record) : NULL);
}
