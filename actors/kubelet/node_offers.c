#include "actors/kubelet/node_offers.h"
#include "runtime/api/kinds/podspec/restart_rules.h"
#include "runtime/api/message/msg.h"

// Kubernetes' names, sorted. A pod that needs a feature is placed only on a node that has it.
static const char *declared_features[] = {"InPlacePodLevelResourcesVerticalScaling",
                                          "InPlacePodVerticalScalingInitContainers",
                                          FEATURE_RESTART_ALL};

static Core__NodeDaemonEndpoints *endpoints_of(int32_t port, arena_t *arena) {
    Core__NodeDaemonEndpoints *all =
        MSG_NEW(arena, Core__NodeDaemonEndpoints, core__node_daemon_endpoints__descriptor);
    all->kubeletendpoint = MSG_NEW(arena, Core__DaemonEndpoint, core__daemon_endpoint__descriptor);
    all->kubeletendpoint->has_port = true;
    all->kubeletendpoint->port = port;
    return all;
}

static Core__NodeRuntimeHandler *handler_of(const Cri__RuntimeHandler *from, arena_t *arena) {
    Core__NodeRuntimeHandler *h =
        MSG_NEW(arena, Core__NodeRuntimeHandler, core__node_runtime_handler__descriptor);
    h->name = from->name;
    h->features = MSG_NEW(arena, Core__NodeRuntimeHandlerFeatures,
                          core__node_runtime_handler_features__descriptor);
    h->features->has_recursivereadonlymounts = h->features->has_usernamespaces = true;
    h->features->recursivereadonlymounts =
        from->features && from->features->recursive_read_only_mounts;
    h->features->usernamespaces = from->features && from->features->user_namespaces;
    return h;
}

static int by_name(const void *a, const void *b) {
    return strcmp((*(Core__NodeRuntimeHandler *const *)a)->name,
                  (*(Core__NodeRuntimeHandler *const *)b)->name);
}

// containerd 1 reports neither handlers nor features.
static void add_runtime(const Cri__StatusResponse *runtime, Core__NodeStatus *s, arena_t *arena) {
    s->features = MSG_NEW(arena, Core__NodeFeatures, core__node_features__descriptor);
    s->features->has_supplementalgroupspolicy = true;
    s->features->supplementalgroupspolicy =
        runtime->features && runtime->features->supplemental_groups_policy;
    s->runtimehandlers =
        ARENA_ARRAY(arena, Core__NodeRuntimeHandler *, runtime->n_runtime_handlers + 1);
    for (size_t i = 0; i < runtime->n_runtime_handlers; i++)
        s->runtimehandlers[s->n_runtimehandlers++] =
            handler_of(runtime->runtime_handlers[i], arena);
    qsort(s->runtimehandlers, s->n_runtimehandlers, sizeof(Core__NodeRuntimeHandler *), by_name);
}

void node_offers(const node_state_t *state, const Core__NodeStatus *old, Core__NodeStatus *s,
                 arena_t *arena) {
    s->declaredfeatures = declared_features;
    s->n_declaredfeatures = LENGTH_OF(declared_features);
    if (state->port > 0) s->daemonendpoints = endpoints_of(state->port, arena);
    if (state->port < 0 && old) s->daemonendpoints = old->daemonendpoints;
    if (state->runtime) {
        add_runtime(state->runtime, s, arena);
    } else if (old) {
        s->features = old->features;
        s->runtimehandlers = old->runtimehandlers;
        s->n_runtimehandlers = old->n_runtimehandlers;
    }
}
