#include "runtime/api/kinds/disabled.h"
#include "runtime/api/kinds/podspec/podspec.h"

// ---- pod specs ----------------------------------------------------------------------------------
static void find_stop_signal(void *is_found, const path_t *path, const Core__Container *c) {
    *(bool *)is_found |= c->lifecycle && c->lifecycle->stopsignal;
}

static void drop_stop_signal(void *arg, const path_t *path, const Core__Container *c) {
    Core__Lifecycle *lifecycle = c->lifecycle;
    if (!lifecycle || !lifecycle->stopsignal) return;
    lifecycle->stopsignal = NULL;
    if (!lifecycle->poststart && !lifecycle->prestop) ((Core__Container *)c)->lifecycle = NULL;
}

// Returns whether a volume projects a ClusterTrustBundle. With `drops`, none does afterwards.
static bool find_trust_bundles(const Core__PodSpec *spec, bool drops) {
    bool is_found = false;
    for (size_t i = 0; i < spec->n_volumes; i++) {
        const Core__VolumeSource *source = spec->volumes[i]->volumesource;
        for (size_t k = 0; source && source->projected && k < source->projected->n_sources; k++) {
            Core__VolumeProjection *one = source->projected->sources[k];
            if (!one->clustertrustbundle) continue;
            is_found = true;
            if (drops) one->clustertrustbundle = NULL;
        }
    }
    return is_found;
}

static const Core__PodSpec *pod_spec_of(const kind_t *k, const ProtobufCMessage *obj) {
    if (obj && k == &pod_kind) return ((const Core__Pod *)obj)->spec;
    return obj && (k->pod_template || k == &podtemplate_kind) ? template_pod_spec(obj) : NULL;
}

static void drop_from_pod_spec(const Core__PodSpec *spec, const Core__PodSpec *old) {
    bool had_signal = false;
    if (old) podspec_visit_containers(ROOT, old, find_stop_signal, &had_signal);
    if (!had_signal) podspec_visit_containers(ROOT, spec, drop_stop_signal, NULL);
    if (!old || !find_trust_bundles(old, false)) find_trust_bundles(spec, true);
}

// ---- nodes --------------------------------------------------------------------------------------
// A kubelet could once get its configuration from a ConfigMap.
static void drop_from_node(Core__Node *node, const Core__Node *old) {
    if (node->spec && !(old && old->spec && old->spec->configsource))
        node->spec->configsource = NULL;
    if (node->status && !(old && old->status && old->status->config)) node->status->config = NULL;
}

void disabled_fields_drop(const kind_t *k, ProtobufCMessage *obj, const ProtobufCMessage *old) {
    const Core__PodSpec *spec = pod_spec_of(k, obj);
    if (spec) drop_from_pod_spec(spec, pod_spec_of(k, old));
    if (k == &node_kind) drop_from_node((Core__Node *)obj, (const Core__Node *)old);
}
