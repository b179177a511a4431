#include "runtime/api/helpers/service.h"
#include "runtime/api/kinds.h"

bool service_selector_matches(const Core__ServiceSpec *spec, const ProtobufCMessage *pod) {
    for (size_t i = 0; i < spec->n_selector; i++) {
        const char *value = object_label(pod, or_empty(spec->selector[i]->key));
        if (!value || !streq(value, or_empty(spec->selector[i]->value))) return false;
    }
    return true;
}
