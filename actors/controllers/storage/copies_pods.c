#include "actors/controllers/storage/copies_pods.h"
#include "actors/shared/liveness/not_ready.h"
#include "runtime/api/helpers/placement.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/format/number.h"

// Admission gives this toleration to each pod that has none of its own.
enum { DEFAULT_TOLERATION_S = 300, MS_PER_S = 1000 };

// The node controller delays NoExecute, or leaves it out, when many nodes are lost. That protects
// pods whose nodes are only cut off. A failover is safe even then, so NoSchedule counts as well.
// A node that restarts has that taint, too, but stays Ready and keeps its pods.
const Core__Taint *copies_lost_taint(const Core__Node *node) {
    static const Core__Taint lost[] = {
        {.key = "node.kubernetes.io/unreachable", .effect = "NoExecute"},
        {.key = "node.kubernetes.io/not-ready", .effect = "NoExecute"}};
    if (node_is_ready(node->status)) return NULL;
    for (size_t k = 0; k < LENGTH_OF(lost); k++)
        for (size_t i = 0; node->spec && i < node->spec->n_taints; i++)
            if (streq(or_empty(node->spec->taints[i]->key), lost[k].key)) return &lost[k];
    return NULL;
}

int64_t copies_pod_patience_ms(const Core__Pod *pod, const Core__Taint *taint) {
    int64_t least_s = INT32_MAX;
    bool tolerates = false;
    for (size_t i = 0; !pod->metadata->deletiontimestamp && i < pod->spec->n_tolerations; i++) {
        Core__Toleration *toleration = pod->spec->tolerations[i];
        if (!pod_tolerates(&(Core__PodSpec){.n_tolerations = 1, .tolerations = &toleration}, taint))
            continue;
        tolerates = true;
        if (toleration->has_tolerationseconds && toleration->tolerationseconds < least_s)
            least_s = toleration->tolerationseconds;
    }
    if (!tolerates || least_s == DEFAULT_TOLERATION_S) return COPIES_FAILOVER_MS;
    return least_s == INT32_MAX ? COPIES_NEVER : least_s > 0 ? least_s * MS_PER_S : 0;
}

// A node that is lost meanwhile gets another reason.
int64_t copies_pod_shutdown_ms(const Core__Pod *pod, const Core__Node *node) {
    const Core__NodeCondition *ready = node_condition(node->status, "Ready");
    if (!ready || !streq(or_empty(ready->status), "False") ||
        !not_ready_has_reason(ready, NOT_READY_SHUTTING_DOWN))
        return 0;
    bool runs = false;
    for (size_t i = 0; pod->status && i < pod->status->n_containerstatuses; i++) {
        const Core__ContainerState *state = pod->status->containerstatuses[i]->state;
        runs |= state && state->running;
    }
    return runs ? number_duration_ms(pod->spec->terminationgraceperiodseconds) + COPIES_FAILOVER_MS
                : 0;
}

bool copies_pod_accepts(const Core__Pod *pod, const Core__Node *node) {
    if (!node_is_ready(node->status) || !pod_selects_node(pod->spec, node)) return false;
    for (size_t i = 0; node->spec && i < node->spec->n_taints; i++) {
        const Core__Taint *taint = node->spec->taints[i];
        if (!streq(or_empty(taint->effect), "PreferNoSchedule") && !pod_tolerates(pod->spec, taint))
            return false;
    }
    return !node->spec || !node->spec->unschedulable;
}

bool copies_pod_fits(arena_t *arena, const copies_pod_t *p, const Core__Node *node) {
    if (!node || !copies_pod_accepts(p->pod, node)) return false;
    for (size_t i = 0; i < p->volumes_len; i++) {
        const char *name = node->metadata->name;
        verdict_t v;
        if (verdict_of(arena, p->volumes[i], &v)
                ? !streq(v.primary.node, name) && !(v.is_whole && streq(v.second.node, name))
                : !node_is_selected(volume_nodes(p->volumes[i]), node))
            return false;
    }
    return true;
}

const Core__PersistentVolume *copies_pod_first_volume(const copies_pod_t *p) {
    for (size_t i = 0; i < p->volumes_len; i++)
        if (volume_is_replicated(p->volumes[i])) return p->volumes[i];
    return NULL;
}

bool copies_pod_is_refused(const Core__Pod *pod) {
    const Core__PodCondition *scheduled = pod->status ? pod_condition(pod, "PodScheduled") : NULL;
    return is_empty(pod->spec->nodename) && scheduled &&
           streq(or_empty(scheduled->reason), "Unschedulable");
}

// If it fits both nodes, all its volumes follow the first one.
bool copies_pod_wants_second(arena_t *arena, const copies_pod_t *p, const Core__Node *primary,
                             const Core__Node *second) {
    if (!second) return false;
    if (!is_empty(p->pod->spec->nodename))
        return streq(p->pod->spec->nodename, second->metadata->name);
    if (!copies_pod_fits(arena, p, second)) return false;
    if (!copies_pod_fits(arena, p, primary)) return true;
    const Core__PersistentVolume *volume = copies_pod_first_volume(p);
    verdict_t first;
    return volume && verdict_of(arena, volume, &first) &&
           streq(first.primary.node, second->metadata->name);
}
