#include "actors/kubelet/pod_outage.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/conditions.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/repeated.h"

// Counts sidecars first. Returns NULL after the last one.
static Core__ContainerStatus *container_at(const Core__PodStatus *status, size_t at) {
    if (!status) return NULL;
    if (at < status->n_initcontainerstatuses) return status->initcontainerstatuses[at];
    at -= status->n_initcontainerstatuses;
    return at < status->n_containerstatuses ? status->containerstatuses[at] : NULL;
}

// Other runtime handlers, such as gVisor, may have no cgroup for each container.
static bool has_container_cgroups(const pod_scene_t *scene) {
    return is_empty(scene->pod->spec->runtimeclassname);
}

// Returns NULL unless the container is shown as running and ready.
static const char *cgroup_of(const pod_scene_t *scene, const Core__ContainerStatus *container,
                             arena_t *arena) {
    const char *id = strrchr(or_empty(container->containerid), '/');
    if (!id || !container->ready || !container->state || !container->state->running) return NULL;
    return arena_printf(arena, "%s%s", pod_cgroup(scene, arena),
                        has_container_cgroups(scene) ? id : "");
}

void pod_outage_add_cgroups(const pod_scene_t *scene, arena_t *arena, Node__HostCount *request) {
    const Core__ContainerStatus *container;
    for (size_t i = 0; (container = container_at(scene->pod->status, i)); i++) {
        Node__CgroupRef *cgroup = MSG_NEW(arena, Node__CgroupRef, node__cgroup_ref__descriptor);
        cgroup->path = cgroup_of(scene, container, arena);
        if (cgroup->path) REPEATED_ADD(arena, request, cgroups, cgroup);
    }
}

static bool has_ended(const pod_scene_t *scene, const Node__CgroupCounts *cgroup) {
    if (!cgroup) return false;
    return !cgroup->is_found ||
           (has_container_cgroups(scene) && !cgroup->processes && !cgroup->threads);
}

static void set_false(Core__PodCondition *condition, int64_t now_ms, arena_t *arena) {
    if (!condition || streq(or_empty(condition->status), "False")) return;
    condition->status = "False";
    condition->reason = "ContainersNotReady";
    condition->message = "a container has ended, and the container runtime is down";
    condition->lasttransitiontime = time_new(arena, now_ms);
}

Core__Pod *pod_outage_mark(const pod_scene_t *scene, const map_t *counts, int64_t now_ms,
                           arena_t *arena) {
    Core__Pod *marked = NULL;
    const Core__ContainerStatus *container;
    for (size_t i = 0; (container = container_at(scene->pod->status, i)); i++) {
        const char *cgroup = cgroup_of(scene, container, arena);
        if (!cgroup || !has_ended(scene, map_get(counts, cgroup))) continue;
        if (!marked) marked = msg_dup(arena, &scene->pod->base);
        container_at(marked->status, i)->ready = false;
    }
    if (!marked) return NULL;
    set_false(CONDITION_OF(marked->status, "Ready"), now_ms, arena);
    set_false(CONDITION_OF(marked->status, "ContainersReady"), now_ms, arena);
    return marked;
}
