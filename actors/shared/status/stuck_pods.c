#include "actors/shared/status/stuck_pods.h"
#include "actors/shared/problems/problem_table.h"
#include "actors/shared/status/cluster_status.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/volumes.h"

static bool has_data(arena_t *arena, const Core__Pod *pod) {
    for (size_t i = 0; i < pod->spec->n_volumes; i++) {
        const Core__Volume *v = pod->spec->volumes[i];
        if (pod_claim_name(arena, pod, v) || (v->volumesource && v->volumesource->hostpath))
            return true;
    }
    return false;
}

static bool has_long_lacked(const Core__Pod *pod, const char *type, int64_t now_wall_ms) {
    const Core__PodCondition *c = pod_condition(pod, type);
    return c && streq(or_empty(c->status), "False") && c->lasttransitiontime &&
           now_wall_ms - time_wall_ms(c->lasttransitiontime) >= STUCK_PODS_AFTER_MS;
}

static bool cannot_create_container(const Core__PodStatus *status) {
    for (size_t i = 0; i < status->n_containerstatuses; i++) {
        const Core__ContainerState *state = status->containerstatuses[i]->state;
        if (state && state->waiting &&
            streq(or_empty(state->waiting->reason), "CreateContainerError"))
            return true;
    }
    return false;
}

// A sandbox is made after the volumes are mounted, and before images are pulled. At the restart of
// a container, its volumes are checked again.
static bool is_stuck(const Core__Pod *pod, int64_t now_wall_ms) {
    if (!pod->status || pod_has_ended(pod) || pod->metadata->deletiontimestamp) return false;
    return has_long_lacked(pod, "PodReadyToStartContainers", now_wall_ms) ||
           (cannot_create_container(pod->status) &&
            has_long_lacked(pod, "ContainersReady", now_wall_ms));
}

void stuck_pods_find(ProtobufCMessage *const *pods, size_t len,
                     const ProtobufCMessage *const *nodes, size_t nodes_len, int64_t now_wall_ms,
                     problems_t *out) {
    for (size_t i = 0; i < len; i++) {
        const Core__Pod *pod = (const Core__Pod *)pods[i];
        const Meta__ObjectMeta *meta = pod->metadata;
        const char *node = or_empty(pod->spec->nodename);
        if (is_stuck(pod, now_wall_ms) && has_data(out->arena, pod) &&
            status_ready_node(nodes, nodes_len, node))
            PROBLEMS_REPORT(out, PROBLEM_POD_STUCK,
                            .name = arena_printf(out->arena, "%s/%s", meta->namespace_, meta->name),
                            .node = node, .object = meta->name, .value = meta->namespace_);
    }
}
