#include "actors/kubelet/pod/plan/pod_shim.h"
#include "actors/kubelet/pod/plan/pod_admit.h"
#include "actors/kubelet/pod/plan/pod_storage.h"
#include "runtime/api/kinds.h"

static bool has_only_own_volumes(const Core__PodSpec *spec) {
    for (size_t i = 0; i < spec->n_volumes; i++) {
        const Core__VolumeSource *s = spec->volumes[i]->volumesource;
        if (s && !s->emptydir && !s->configmap && !s->secret && !s->projected && !s->downwardapi &&
            !s->image)
            return false;
    }
    return true;
}

static bool runs_command(const Core__Probe *probe) {
    return probe && probe->handler && probe->handler->exec;
}

static bool has_exec_probe(Core__Container *const *containers, size_t len) {
    for (size_t i = 0; i < len; i++)
        if (runs_command(containers[i]->livenessprobe) ||
            runs_command(containers[i]->readinessprobe) ||
            runs_command(containers[i]->startupprobe))
            return true;
    return false;
}

// Without a namespace of its own for pids, the shim kills a container's rest under its lock.
static bool needs_own_shim(const Core__Pod *pod) {
    const Core__PodSpec *spec = pod->spec;
    return pod_is_static(pod) || spec->priority >= POD_SYSTEM_PRIORITY_MIN ||
           !is_empty(spec->runtimeclassname) || spec->hostpid || spec->shareprocessnamespace ||
           spec->n_resourceclaims || !has_only_own_volumes(spec) ||
           has_exec_probe(spec->containers, spec->n_containers) ||
           has_exec_probe(spec->initcontainers, spec->n_initcontainers);
}

// The ReplicaSets of a Deployment have its name and the hash of their template.
const char *pod_shim_workload(const Core__Pod *pod, arena_t *arena) {
    if (needs_own_shim(pod)) return NULL;
    const Meta__OwnerReference *owner = object_controller(&pod->base);
    if (!owner) return or_empty(pod->metadata->uid);
    const char *name = or_empty(owner->name), *dash = strrchr(name, '-');
    const bool has_hash =
        dash && streq(dash + 1, or_empty(object_label(&pod->base, "pod-template-hash")));
    return arena_printf(arena, "%s/%.*s", or_empty(owner->kind),
                        (int)(has_hash ? (size_t)(dash - name) : strlen(name)), name);
}
