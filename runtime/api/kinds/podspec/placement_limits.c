// placement_limits - how large the rules may be that say where a pod runs. Kubernetes has no such
// limits. The scheduler evaluates these rules for each node and for each class of other pods.
#include "runtime/api/kinds/podspec/podspec.h"

enum {
    SPREAD_CONSTRAINTS_MAX = 64,
    RESOURCE_CLAIMS_MAX = 1024, // the scheduler serves no more requests for one pod
    POD_RULES_MAX_BYTES = 16 * 1024,
    NODE_RULES_MAX_BYTES = 128 * 1024,
};

static size_t pod_rules_bytes(const Core__PodSpec *spec) {
    Core__Affinity affinity = CORE__AFFINITY__INIT;
    if (spec->affinity) affinity = *spec->affinity;
    affinity.nodeaffinity = NULL;
    Core__PodSpec rules = CORE__POD_SPEC__INIT;
    rules.affinity = &affinity;
    rules.topologyspreadconstraints = spec->topologyspreadconstraints;
    rules.n_topologyspreadconstraints = spec->n_topologyspreadconstraints;
    return msg_packed_size(&rules.base);
}

static size_t node_rules_bytes(const Core__PodSpec *spec) {
    Core__Affinity affinity = CORE__AFFINITY__INIT;
    if (spec->affinity) affinity.nodeaffinity = spec->affinity->nodeaffinity;
    Core__PodSpec rules = CORE__POD_SPEC__INIT;
    rules.affinity = &affinity;
    rules.nodeselector = spec->nodeselector;
    rules.n_nodeselector = spec->n_nodeselector;
    rules.tolerations = spec->tolerations;
    rules.n_tolerations = spec->n_tolerations;
    return msg_packed_size(&rules.base);
}

static bool grows_beyond(size_t measure(const Core__PodSpec *), const Core__PodSpec *spec,
                         const Core__PodSpec *old, size_t max) {
    size_t size = measure(spec);
    return size > max && (!old || size > measure(old));
}

void check_placement_limits(field_errors_t *e, const path_t *path, const Core__PodSpec *spec,
                            const Core__PodSpec *old) {
    if (!old && spec->n_topologyspreadconstraints > SPREAD_CONSTRAINTS_MAX)
        tell_too_many(e, PATH(path, "topologySpreadConstraints"), spec->n_topologyspreadconstraints,
                      SPREAD_CONSTRAINTS_MAX);
    if (spec->n_resourceclaims > RESOURCE_CLAIMS_MAX &&
        (!old || spec->n_resourceclaims > old->n_resourceclaims))
        tell_too_many(e, PATH(path, "resourceClaims"), spec->n_resourceclaims, RESOURCE_CLAIMS_MAX);
    if (grows_beyond(pod_rules_bytes, spec, old, POD_RULES_MAX_BYTES))
        tell_forbidden(e, path,
                       "podAffinity, podAntiAffinity and topologySpreadConstraints together may "
                       "not have more than 16 KiB");
    if (grows_beyond(node_rules_bytes, spec, old, NODE_RULES_MAX_BYTES))
        tell_forbidden(e, path,
                       "nodeSelector, nodeAffinity and tolerations together may not have more than "
                       "128 KiB");
}
