#include "actors/kubelet/pod/plan/pod_annotations.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/pod/plan/pod_shim.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/repeated.h"
#include "runtime/api/values/quantity.h"

static bool is_bandwidth(const char *key) {
    return streq(key, "kubernetes.io/ingress-bandwidth") ||
           streq(key, "kubernetes.io/egress-bandwidth");
}

static bool is_rate(const char *value) {
    enum { TEXT_MAX_BYTES = 32 };
    const int64_t min = 1000, max = 1000000000000000; // bits a second; the limits of containerd
    quantity_t rate;
    return strlen(value) <= TEXT_MAX_BYTES && !quantity_parse(value, &rate) &&
           quantity_value(rate) >= min && quantity_value(rate) <= max;
}

// Only Troupe sets the first three. The last is a copy of the whole pod.
static bool is_withheld(const char *key) {
    return streq(key, ANNOTATION_DATA_GRACE) || streq(key, ANNOTATION_WORKLOAD) ||
           streq(key, ANNOTATION_SHIM_GROUP) ||
           streq(key, "kubectl.kubernetes.io/last-applied-configuration");
}

void pod_annotations_put(Cri__PodSandboxConfig *config, const char *key, const char *value,
                         arena_t *arena) {
    Cri__PodSandboxConfig__AnnotationsEntry *entry =
        msg_new(arena, &cri__pod_sandbox_config__annotations_entry__descriptor);
    entry->key = key;
    entry->value = value;
    REPEATED_ADD(arena, config, annotations, entry);
}

void pod_annotations_add(const Core__Pod *pod, Cri__PodSandboxConfig *config, arena_t *arena) {
    size_t left_bytes = POD_ANNOTATIONS_MAX_BYTES;
    for (size_t i = 0; i < pod->metadata->n_annotations; i++) {
        const char *key = or_empty(pod->metadata->annotations[i]->key);
        const char *value = or_empty(pod->metadata->annotations[i]->value);
        size_t bytes = is_bandwidth(key) ? 0 : strlen(key) + strlen(value);
        bool fits = bytes <= left_bytes && config->n_annotations < POD_ANNOTATIONS_MAX;
        if (is_bandwidth(key) ? !is_rate(value) : !fits || is_withheld(key)) continue;
        left_bytes -= bytes;
        pod_annotations_put(config, key, value, arena);
    }
}

const char *pod_annotations_bad_bandwidth(const Core__Pod *pod) {
    for (size_t i = 0; i < pod->metadata->n_annotations; i++) {
        const char *key = or_empty(pod->metadata->annotations[i]->key);
        if (is_bandwidth(key) && !is_rate(or_empty(pod->metadata->annotations[i]->value)))
            return key;
    }
    return NULL;
}
